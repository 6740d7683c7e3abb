"""A small cluster with agents and applications, for one fault."""
import copy
import shutil
import signal
from collections.abc import Iterator
from pathlib import Path

from agents import Agents, Settings
from broker import Key, View
from children import Failure, wait_until
from cluster import Cluster, title
from set_up import SetUp
from traffic import Traffic

# Only waits differ from the defaults.
SETTINGS: Settings = {
    "placement": {"recover_after": "15s", "stall_after": "30s", "flap_window": "30s", "flap_quiet": "20s", "report_patience": "30s"}}


class Trial(Cluster):
    def __init__(self, broker: SetUp, muster: Path) -> None:
        agents = Agents(muster, broker.directory, broker, copy.deepcopy(SETTINGS))
        super().__init__(broker.hosts, broker, agents, Traffic(broker, 1_000, pause=0.4))
        self.lost: list[str] = []
        """The nodes that will not return."""
        self.forfeited = 0
        """How many acknowledged messages may have been only on them, and are not expected back."""
        self.victim = ""
        """A node that `status` has to name."""
        self.environment = dict(broker.environment)
        """The operator's shell, in which the broker's commands run."""

    def start_brokers(self, nodes: list[str]) -> None:
        self.broker.start_outsiders()
        for node in nodes:
            self.start("broker", node)
        for node in nodes:
            self.broker.wait(node)
        self.traffic.begin(self.broker.queues)

    def start_agents(self, nodes: list[str]) -> None:
        """Returns once both Muster and the broker call the cluster healthy."""
        self.agents.settings["cluster"] = {"expected_members": len(nodes)}
        for node in nodes:
            self.start("agent", node)
        for node in nodes:
            self.agents.wait_for_report(node)
        wait_until("the first messages", lambda: all(len(each.confirmed) >= 10 for each in self.traffic.applications), 120)
        wait_until("a healthy cluster", lambda: self.is_healthy() and not any(self.shortfalls()), 180)

    def is_healthy(self) -> bool:
        """Whether every running agent says so."""
        return all(self.ask("health", node).status == 0 for node in self.working("agent"))

    # Faults, and manual work

    def lose(self, *nodes: str) -> None:
        """Destroys hosts with their disks."""
        self.tell(f"losing {', '.join(nodes)}")
        for part in ("broker", "agent"):
            for node in nodes:
                self.end(part, node, signal.SIGKILL)
        for node in nodes:
            self.network.wipe(node)
            shutil.rmtree(self.network.state(node), ignore_errors=True)
        self.lost += nodes

    def restart(self, node: str) -> None:
        """Starts or restarts a broker."""
        self.end("broker", node)
        self.start("broker", node)
        self.broker.wait(node)

    def add_node(self) -> str:
        """Starts a broker and an agent on a new host, and returns its name."""
        node = next((name for name in self.broker.names if name not in self.broker.children), None)
        if node is None:
            raise Failure("no host is left for another node")
        self.restart(node)
        self.start("agent", node)
        self.agents.wait_for_report(node)
        return node

    # What the broker says

    def groups(self) -> dict[Key, View]:
        """The groups that have a leader, as that leader reports them."""
        reports = self.broker.reports(self.working("broker"))
        return {key: view for node, report in reports.items() for key, view in report.views.items() if view.leader == node}

    def shortfalls(self) -> Iterator[str]:
        """What keeps the applications' groups from being fully replicated on running nodes."""
        groups, running = self.groups(), set(self.working("broker"))
        for queue in (application.queue for application in self.traffic.applications):
            wants = self.broker.sizes.get(queue, 3)
            if not (view := groups.get(queue)):
                yield f"{title(queue)} has no leader"
            elif len(view.members) != wants or set(view.members) != set(view.in_sync) & running:
                yield f"{title(queue)} needs {wants} replicas, has {' '.join(view.members)}, and in sync are {' '.join(view.in_sync)}"

    def verify(self) -> str:
        """Fails unless all groups are fully replicated, accept writes and have their messages, and a new one can be created."""
        if not self.wait(lambda: not any(self.shortfalls()), self.broker.two_looks):
            raise Failure(f"Muster reports a healthy cluster, but {'; '.join(self.shortfalls())}")
        now = self.now()
        wait_until("every group to accept a write", lambda: self.last_write() > now, self.broker.failover)
        if not self.retry(lambda node: self.broker.create_at(node, self.broker.spare(f"new{self.now():.0f}")), self.broker.failover):
            raise Failure("the broker creates no new group")
        self.traffic.stop()
        lost, confirmed = self.traffic.read_back()[0], self.traffic.confirmed
        if lost:
            raise Failure(f"{lost} of {confirmed} acknowledged messages are lost")
        kept = f"{confirmed} messages kept, {self.forfeited} given up" if self.forfeited else f"all {confirmed} messages kept"
        return f"{len(self.traffic.applications)} {self.broker.kind} fully replicated and writable; {kept}"
