"""The operator of an ordinary day, who types the recipes of tasks.md, trusts status 0, and sometimes presses Ctrl-C."""
import os
import random
import re
import signal
import subprocess
import tempfile
from collections.abc import Callable
from functools import partial

from cluster import Cluster
from history import NEVER, Answer, Chore
from plan import JOINER, NODES
from restarts import MANNERS, RestartCommand, restart
from witness import Witness

# As the manual prints them. The operator puts other names in place of n3 and n4, and another command after --exec.
RECIPES = {
    "roll": "roll --exec 'ssh {node} systemctl restart kafka'", "hand over": "ok-to-stop --self --hand-over --wait 10m",
    "take back": "ok-to-stop --self --cancel", "wait": "plan wait --timeout 10m", "maintenance": "maintenance --self --for 2h --wait",
    "uncordon": "uncordon n3", "drain": "drain n3 n4 --wait", "replace": "replace n3 n4 --wait", "voters": "voters set n1 n2 n4",
    "leave": "leave", "factor": "topics set orders --replicas 3 --wait"}
# No command takes this long, unless it hangs.
PATIENCE = 900
ROLL_TIMEOUT = "150s"


class Routine:
    """Each task returns whether its last command has succeeded."""

    def __init__(self, cluster: Cluster, witness: Witness, chance: random.Random, token: str) -> None:
        self.token = token
        self.cluster = cluster
        self.witness = witness
        self.chance = chance
        self.restarts = RestartCommand(cluster, witness, MANNERS)

    def type(self, recipe: str, at: str = NODES[0], **names: str) -> bool:
        """Runs a recipe. Where an answer says how to go on, the operator does that."""
        command = " ".join(names.get(word, word) for word in RECIPES[recipe].split(" "))
        if recipe == "roll":
            command = command.replace("ssh {node} systemctl restart kafka", self.restarts.text) + f" --timeout {ROLL_TIMEOUT}"
            command += "".join(f" --address {self.cluster.network.address(node)}" for node in NODES[:3])
        is_impatient = recipe in ("roll", "drain", "replace", "factor") and self.chance.random() < 0.5
        interruption = self.chance.uniform(2, 25) if is_impatient else NEVER
        for _ in range(5):
            answer = self.run(command, at, interruption)
            if self.cluster.note(answer):
                return True
            if answer.status in (130, -signal.SIGINT):
                command, interruption = command + " --resume" * ("--resume" in answer.text), NEVER
            elif answer.status == 4 and recipe == "roll" and self.restarts.excuses:
                self.restarts.excuses -= 1
                command += " --resume"
            elif flags := re.search(r"(--accept-[a-z -]+) allows that", answer.text):
                command += f" {flags[1]}"
            else:
                break
        return False

    def run(self, command: str, at: str, interruption: float) -> Answer:
        """Runs `muster`, restarts the brokers that it names, and presses Ctrl-C after some seconds."""
        cluster, begin = self.cluster, self.cluster.now()
        place = ["--socket", cluster.agents.path(at)] * ("--address" not in command)
        with tempfile.TemporaryFile("w+") as output, subprocess.Popen(
            [cluster.agents.program, *cluster.words(command), *place], env=os.environ | {"MUSTER_API_TOKEN": self.token},
            stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True,
        ) as process:
            while not cluster.wait(lambda: process.poll() is not None, 0.2):
                is_asked = bool(self.restarts.waiting())
                # Ctrl-C may come amid a restart, too. But without its roll, a broker that outlasts recover_after is rightly replaced.
                is_slow = is_asked and self.restarts.manner == "starts-slowly"
                if not is_slow and cluster.now() - begin + 10 * is_asked > min(interruption, PATIENCE):
                    os.killpg(process.pid, signal.SIGINT if interruption < PATIENCE else signal.SIGKILL)
                    interruption = NEVER
                if is_asked:
                    self.restarts.serve(process)
            output.seek(0)
            return Answer(command, at, begin, cluster.now(), process.returncode, cluster.shortened(output.read()))

    def restart(self, node: str, part: str = "broker") -> None:
        restart(self.cluster, self.witness, node, part)

    def some_nodes(self, count: int) -> list[str]:
        return self.chance.sample(self.cluster.working("agent"), count)

    def roll(self, chore: Chore) -> bool:
        """The command behaves in another way on each node."""
        return self.roll_with(self.chance.sample(MANNERS, len(MANNERS)))

    def reboot_hosts(self, chore: Chore) -> bool:
        """As with `shutdown -r +1`: the command returns at once, and agent and broker go down later."""
        return self.roll_with(["reboots"])

    def roll_with(self, manners: list[str]) -> bool:
        self.restarts = RestartCommand(self.cluster, self.witness, manners)
        # Only the roll keeps the replicas of a slow broker in their place.
        if not (self.set_recover_after("20s") and self.type("roll")):
            return False
        self.restarts.check_end(self.cluster.working("broker"))
        return self.set_recover_after("15m")

    def set_recover_after(self, time: str) -> bool:
        cluster = self.cluster
        cluster.agents.settings["placement"]["recover_after"] = time
        for node in cluster.working("agent"):
            cluster.agents.configure(node)
        return all(cluster.order("reload", node) for node in cluster.working("agent"))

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
    "raise-factor": Routine.raise_factor, "reboot-hosts": Routine.reboot_hosts}
