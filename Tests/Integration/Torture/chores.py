"""The operator of an ordinary day, who types the recipes of tasks.md, trusts status 0, and sometimes presses Ctrl-C."""
import os
import random
import signal
import subprocess
import tempfile
from collections.abc import Callable
from functools import partial

from cluster import Cluster
from history import NEVER, Answer, Chore, Stop
from plan import JOINER, NODES
from witness import Witness

# As the manual prints them. The operator puts other names in place of n3 and n4, and another command after --exec.
RECIPES = {
    "roll": "roll --exec 'ssh {node} systemctl restart kafka'", "hand over": "ok-to-stop --self --hand-over --wait 10m",
    "take back": "ok-to-stop --self --cancel", "wait": "plan wait --timeout 10m", "maintenance": "maintenance --self --for 2h --wait",
    "uncordon": "uncordon n3", "drain": "drain n3 n4 --wait", "replace": "replace n3 n4 --wait", "voters": "voters set n1 n2 n4",
    "leave": "leave", "factor": "topics set orders --replicas 3 --wait"}
# No command takes this long, unless it hangs.
PATIENCE = 900


class Routine:
    """Each task returns whether its last command has succeeded."""

    def __init__(self, cluster: Cluster, witness: Witness, chance: random.Random) -> None:
        self.cluster = cluster
        self.witness = witness
        self.chance = chance
        self.asked = cluster.agents.directory / "restart"
        """A roll's command writes a name into this file, and ends once the file is gone."""

    def type(self, recipe: str, at: str = NODES[0], **names: str) -> bool:
        """Runs a recipe. Where an answer says how to go on, the operator does that."""
        command = " ".join(names.get(word, word) for word in RECIPES[recipe].split(" "))
        restart = f"echo {{node}} > {self.asked}; while [ -e {self.asked} ]; do sleep 0.2; done"
        command = command.replace("ssh {node} systemctl restart kafka", restart)
        is_impatient = recipe in ("roll", "drain", "replace", "factor") and self.chance.random() < 0.5
        interruption = self.chance.uniform(2, 25) if is_impatient else NEVER
        for _ in range(3):
            answer = self.run(command, at, interruption)
            if self.cluster.note(answer):
                return True
            if answer.status in (130, -signal.SIGINT):
                command, interruption = command + " --resume" * ("--resume" in answer.text), NEVER
            elif "--accept-stalls allows that" in answer.text:
                command += " --accept-stalls"
            else:
                break
        return False

    def run(self, command: str, at: str, interruption: float) -> Answer:
        """Runs `muster`, restarts the brokers that it names, and presses Ctrl-C after some seconds."""
        cluster, begin = self.cluster, self.cluster.now()
        with tempfile.TemporaryFile("w+") as output, subprocess.Popen(
            [cluster.agents.program, *cluster.words(command), "--socket", cluster.agents.path(at)], stdin=subprocess.DEVNULL,
            stdout=output, stderr=output, start_new_session=True,
        ) as process:
            while not cluster.wait(lambda: process.poll() is not None, 0.2):
                name = self.asked.read_text().strip() if self.asked.exists() else ""
                # Ctrl-C may come amid a restart, too.
                if cluster.now() - begin + 10 * bool(name) > min(interruption, PATIENCE):
                    os.killpg(process.pid, signal.SIGINT if interruption < PATIENCE else signal.SIGKILL)
                    interruption = NEVER
                if name:
                    self.restart(cluster.shortened(name))
                    self.asked.unlink()
            self.asked.unlink(missing_ok=True)
            output.seek(0)
            return Answer(command, at, begin, cluster.now(), process.returncode, cluster.shortened(output.read()))

    def restart(self, node: str, part: str = "broker") -> None:
        """As `systemctl restart` does. It returns once the process runs."""
        cluster = self.cluster
        look = self.witness.look()
        fault = cluster.fault("stop", part, node, is_drawn=False)
        if part == "broker":
            cluster.history.stops.append(Stop(node, fault.begin, look))
        cluster.end(part, node)
        cluster.start(part, node)
        if part == "broker":
            cluster.wait(partial(cluster.broker.is_up, node), 120)
        else:
            cluster.agents.wait(node)
        fault.end = cluster.now()

    def some_nodes(self, count: int) -> list[str]:
        return self.chance.sample(self.cluster.working("agent"), count)

    def roll(self, chore: Chore) -> bool:
        return self.type("roll")

    def restart_by_hand(self, chore: Chore) -> bool:
        for node in self.some_nodes(2):
            if not self.type("hand over", node):
                return False
            self.restart(node)
            if not (self.type("take back", node) and self.type("wait", node)):
                return False
        return True

    def restart_agents(self, chore: Chore) -> bool:
        for node in self.cluster.working("agent"):
            self.restart(node, "agent")
            if not self.type("wait", node):
                return False
        return True

    def maintenance(self, chore: Chore) -> bool:
        node, = self.some_nodes(1)
        if not self.type("maintenance", node):
            return False
        self.restart(node)
        return self.type("uncordon", n3=node)

    def drain(self, chore: Chore) -> bool:
        """Empties one node in each of two racks, and lets them fill again."""
        chore.moves = True
        return self.type("drain", n3="n2", n4="n4") and self.type("uncordon", n3="n2") and self.type("uncordon", n3="n4")

    def replace_a_voter(self, chore: Chore) -> bool:
        cluster, old = self.cluster, NODES[-2]
        chore.moves = True
        fault = cluster.fault("join", "both", JOINER, is_drawn=False)
        cluster.start("broker", JOINER)
        cluster.broker.wait(JOINER)
        cluster.start("agent", JOINER)
        cluster.agents.wait_for_report(JOINER)
        fault.end = cluster.now()
        if not (self.type("voters", n2="n3", n4=JOINER) and self.type("replace", n3=old, n4=JOINER)):
            return False
        cluster.keep_recording(old)
        agent = cluster.running.pop(("agent", old))        # it ends by itself
        fault = cluster.fault("leave", "both", old, is_drawn=False)
        if not self.type("leave", old):
            cluster.running["agent", old] = agent
            return False
        cluster.end("broker", old)
        cluster.history.gone.append(old)
        cluster.retry(partial(cluster.broker.forget, old), 60)
        fault.end = cluster.now()
        return True

    def raise_factor(self, chore: Chore) -> bool:
        """Kafka's topics q1 and q6 have two replicas, and so has one to which applications write."""
        topics = ["payments", "q1", "q6"]
        chore.replicas = {name: 3 for name in self.cluster.history.messages if name.partition("/")[0] in topics}
        return all(self.type("factor", orders=topic) for topic in topics)


CHORES: dict[str, Callable[[Routine, Chore], bool]] = {
    "roll": Routine.roll, "restart-by-hand": Routine.restart_by_hand, "restart-agents": Routine.restart_agents,
    "maintenance": Routine.maintenance, "drain": Routine.drain, "replace-a-voter": Routine.replace_a_voter,
    "raise-factor": Routine.raise_factor}
