"""The hosts that a roll's command restarts, and the ways in which such a command behaves."""
import subprocess
import time
from collections.abc import Callable
from functools import partial

from cluster import Cluster, parts
from history import Damage, Stop
from witness import Witness

MANNERS = ["blocks", "returns-early", "reboots", "disconnects", "starts-slowly", "does-nothing", "hangs"]
# From the end of a command that returns early until its restart. A roll that believes the command goes on within this time.
DELAY = 20
# How long a broker is away that starts slowly, and a host that reboots.
SLOW_START, BOOT = 45, 8


def restart(cluster: Cluster, witness: Witness, node: str, part: str = "broker", meanwhile: Callable[[], object] = lambda: None) -> None:
    """As `systemctl restart` does. It returns once the processes run. The agent of a host stops first, and starts first."""
    look, order = witness.look(), sorted(parts(part))
    fault = cluster.fault("stop", part, node, is_drawn=False)
    if fault.hits_broker:
        cluster.history.stops.append(Stop(node, fault.begin, look))
    for each in order:
        cluster.end(each, node)
    meanwhile()
    for each in order:
        cluster.start(each, node)
    if "agent" in order:
        cluster.agents.wait(node)
    if "broker" in order:
        cluster.wait(partial(cluster.broker.is_up, node), 120)
    fault.end = cluster.now()


class RestartCommand:
    """The command appends its node to a file, and exits with the status that it then finds in another one."""

    def __init__(self, cluster: Cluster, witness: Witness, manners: list[str]) -> None:
        """Each call of the command has the next of `manners`."""
        self.cluster = cluster
        self.witness = witness
        self.manners = manners
        self.asked, self.status = cluster.agents.directory / "restart", cluster.agents.directory / "restart-status"
        self.asked.write_text("")
        self.text = (
            f"rm -f {self.status}; echo {{node}} >> {self.asked}; "
            f"until [ -s {self.status} ]; do sleep 0.2; done; exit $(cat {self.status})")
        self.served = 0
        self.restarted: list[str] = []
        self.excuses = 0
        """How often the roll may still fail at its timeout."""

    @property
    def manner(self) -> str:
        """That of the next call."""
        return self.manners[self.served % len(self.manners)]

    def waiting(self) -> list[str]:
        return [self.cluster.shortened(name) for name in self.asked.read_text().split()[self.served:]]

    def serve(self, roll: subprocess.Popen[bytes]) -> None:
        """Does what the next call of the command does."""
        node, manner = self.waiting()[0], self.manner
        self.served += 1
        self.cluster.tell(f"  the command for {node} {manner}")
        if manner in ("does-nothing", "hangs"):
            self.excuses += 1
        if manner in ("returns-early", "reboots", "starts-slowly", "does-nothing"):
            self.status.write_text("0")
        if manner == "does-nothing":
            return
        if manner in ("returns-early", "reboots"):
            time.sleep(DELAY)
        seconds = {"starts-slowly": SLOW_START, "reboots": BOOT}.get(manner, 0)
        restart(self.cluster, self.witness, node, "both" if manner == "reboots" else "broker", partial(self.stay_down, node, seconds, roll))
        self.restarted.append(node)
        if manner in ("blocks", "disconnects"):
            self.status.write_text("255" if manner == "disconnects" else "0")

    def stay_down(self, node: str, seconds: float, roll: subprocess.Popen[bytes]) -> None:
        time.sleep(seconds)
        if others := self.waiting():
            self.blame(f"the roll told {others[0]} to go down before {node} was back")
        if roll.poll() == 0:
            self.blame(f"the roll reported success before {node} was back")

    def check_end(self, nodes: list[str]) -> None:
        if sorted(self.restarted) != sorted(nodes):
            self.blame(f"a roll of {' '.join(nodes)} restarted {' '.join(self.restarted)}")

    def blame(self, text: str) -> None:
        self.cluster.history.damages.append(Damage(text, time=self.cluster.now()))
