"""A day without any fault: the operator does some tasks of the manual, while applications write, create and delete."""
import random
import secrets
import threading
import time

from alerts import Alerts
from chores import CHORES, Routine
from director import Director
from history import Chore, History
from plan import NODES, Round
from witness import Witness

GROUPS = 200
RACKS = dict(zip(NODES, ["eu-a", "eu-a", "eu-b", "eu-b", "eu-c", "eu-c"], strict=True))
# The seconds between two scrapes, as in config/prometheus/prometheus.yml.
SCRAPE_INTERVAL = 15


def draw(seed: int, broker: str, count: int) -> list[str]:
    """The tasks of a day. Only Kafka's replication factor can be raised."""
    names = [name for name in CHORES if broker == "kafka" or name != "raise-factor"]
    return random.Random(f"day of {seed}").sample(names, min(count, len(names)))


class OrdinaryDay(Director):
    def spend(self, names: list[str]) -> History:
        cluster, agents = self.cluster, self.cluster.agents
        # As `muster init` chooses them.
        agents.settings["placement"] = {"act": "on-events", "recover_after": "15m"}
        token = agents.directory / "api.token"
        token.touch(0o600)
        token.write_text(secrets.token_hex())
        agents.settings["api"] = {"listen": "0.0.0.0", "token_file": str(token)}        # each host has a network of its own
        agents.voters, agents.racks = NODES[::2], RACKS
        self.broker.racks = RACKS
        agents.titles = {node: f"ip-10-0-{number}-{40 + number}.eu-west-1.compute.internal" for number, node in enumerate(NODES, 1)}
        self.broker.sizes = {queue: [3, 2, 3, 1, 3][number // 10 % 5] for number, queue in enumerate(self.broker.many(self.idle))}
        witness = self.begin(Round((), 0, "watch", (), 0, act="on-events", balance="load"))
        self.rest()
        self.history.begin = cluster.now()
        threading.Thread(target=witness.repeat, args=(self.churn, 0), daemon=True).start()
        alerts = Alerts()
        scrape = lambda: alerts.note(self.scrapes(witness), cluster.now())  # noqa: E731
        threading.Thread(target=witness.repeat, args=(scrape, SCRAPE_INTERVAL), daemon=True).start()
        routine = Routine(cluster, witness, self.chance, token.read_text())
        for name in names:
            self.carry_out(name, routine, witness, alerts)
        return self.end(witness, lambda: True)

    def carry_out(self, name: str, routine: Routine, witness: Witness, alerts: Alerts) -> None:
        cluster, at = self.cluster, NODES[0]
        cluster.tell(f"task: {name}")
        before = self.broker.group_settings(at)
        self.history.chores.append(chore := Chore(name, cluster.now()))
        if not CHORES[name](routine, chore):
            last = self.history.orders[-1]
            chore.failure = f"`{last.command}` ends with {last.status}: {last.text[-300:]}"
        self.rest()
        after = self.broker.group_settings(at)
        chore.settings = [f"{owner} ({after[owner]})" for owner in before.keys() & after.keys() if before[owner] != after[owner]]
        earlier = self.scrapes(witness)
        chore.end = cluster.now()
        time.sleep(self.broker.two_looks)
        chore.alerts = alerts.take(earlier, self.scrapes(witness))

    def scrapes(self, witness: Witness) -> list[str]:
        return [witness.get("/metrics", node)[1].decode() for node in self.cluster.working("agent")]

    def rest(self) -> None:
        """Waits until Muster has nothing left to do, and the brokers have shown the result."""
        self.cluster.wait(lambda: self.cluster.order("plan wait --timeout 100s", NODES[0]), 300)
        time.sleep(self.broker.two_looks)
