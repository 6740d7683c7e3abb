"""The cluster of measure-rolls: brokers in three racks, steady writes, and what the brokers report meanwhile."""
import contextlib
import sys
import threading
import time
from dataclasses import dataclass, field
from pathlib import Path

from agents import Agents
from broker import Broker, Key, find
from children import Failure, stop, wait_until
from measuring import start_agents
from own_tools import Placement, tools_for
from traffic import Application, Traffic

RACKS = "abc"
GROUPS_PER_BROKER = 2
# The seconds that anything may take on a busy machine.
PATIENCE = 300
# For a small heap, and for nine JVMs that start at once.
KAFKA_SETTINGS = {"log.cleaner.dedupe.buffer.size": "8000000", "initial.broker.registration.timeout.ms": str(PATIENCE * 1000)}


@dataclass
class Sample:
    """What the brokers have reported since the sample before."""

    began: float
    ended: float
    lacking: set[Key] = field(default_factory=set)
    """The groups with too few replicas for writes."""
    replicas: set[tuple[Key, str]] = field(default_factory=set)


class Cluster:
    """Every group has one replica in each rack."""

    def __init__(self, muster: Path, kind: str, size: int, has_agents: bool, directory: Path) -> None:
        self.muster, self.kind, self.has_agents, self.directory = muster, kind, has_agents, directory
        self.names = [f"n{number + 1}" for number in range(size)]
        # The first three are the voters and Kafka's controllers, so each rack has one.
        self.racks = {name: RACKS[number % len(RACKS)] for number, name in enumerate(self.names)}
        self.broker: Broker = find(kind)(directory, self.names, muster)
        self.tools = tools_for(kind, self.broker)
        self.broker.report_seconds = 3
        self.agents = Agents(muster, directory, self.broker, {"cluster": {"expected_members": size}})
        self.traffic = Traffic(self.broker, 100, pause=0.25)
        self.keys: list[Key] = []
        self.samples: list[Sample] = []
        self.is_over = threading.Event()
        self.began = time.monotonic()
        self.label_racks()

    def label_racks(self) -> None:
        """Only that broker's module needs what is installed for it."""
        if self.kind == "kafka":
            from kafka import Kafka
            assert isinstance(self.broker, Kafka)
            self.broker.heap = "256m"
            self.broker.environment["KAFKA_HOME"] = str(self.broker.home)
            for name, rack in self.racks.items():
                self.broker.edits[name] |= KAFKA_SETTINGS | {"broker.rack": rack}
        elif self.kind == "nats":
            from nats import NATS
            assert isinstance(self.broker, NATS)
            self.broker.zones = self.racks
        else:
            self.agents.racks = self.racks      # not every RabbitMQ has zones

    def tell(self, text: str) -> None:
        print(f"{time.monotonic() - self.began:5.0f}s  {text}", file=sys.stderr, flush=True)

    def start(self) -> None:
        self.broker.start_all(self.names)
        self.tell(f"{self.broker.title} runs")
        self.keys = self.broker.declare_many(GROUPS_PER_BROKER * len(self.names))
        for key in self.keys:
            self.traffic.add(Application(key))
        if self.has_agents:
            start_agents(self.agents, self.names)
            self.agents.run("rebalance", "--yes", at=self.names[0])     # RabbitMQ has placed its replicas without regard to racks
        for key, members in self.settle().items():
            if len({self.racks[name] for name in members}) < len(RACKS):
                raise Failure(f"{'/'.join(key)} is on {', '.join(members)}, which are not in all racks")
        threading.Thread(target=self.watch, daemon=True).start()

    def stop(self) -> None:
        self.is_over.set()
        self.traffic.interrupt()
        stop([*self.agents.children.values(), *self.broker.everything()])

    def settle(self) -> Placement:
        """Waits until nothing that has happened can count against what comes next."""
        self.tools.placement(self.keys)
        if self.has_agents:
            wait_until("a healthy cluster", lambda: self.agents.attempt("health", at=self.names[0]).returncode == 0, PATIENCE)
            self.agents.run("plan", "wait", "--timeout", f"{PATIENCE}s", at=self.names[0])
        now = time.monotonic()
        wait_until("a write to each group", lambda: all(
            any(is_confirmed and began > now for began, _, is_confirmed in each.attempts[-1:])
            for each in self.traffic.applications), PATIENCE)
        return self.tools.placement(self.keys)

    # How an operator names things

    def command(self, *arguments: str, at: str) -> list[str]:
        """Runs beside a node's agent, if there are agents."""
        servers = ",".join(f"{self.broker.hosts.address(name)}:{port}" for name, port in self.broker.ports.items())
        return [str(self.muster), *arguments, *(["--socket", self.agents.path(at)] if self.has_agents else ["--bootstrap-server", servers])]

    def title(self, name: str) -> str:
        """What Muster calls a node."""
        return name if self.has_agents else name.removeprefix("n")

    def rack_of(self, name: str) -> list[str]:
        return [other for other in self.names if self.racks[other] == self.racks[name]]

    # What the brokers say

    def watch(self) -> None:
        began = time.monotonic()
        while not self.is_over.wait(1):
            with contextlib.suppress(*self.broker.errors):
                self.samples.append(sample := self.sample(began))
                began = sample.ended

    def sample(self, began: float) -> Sample:
        reports = self.broker.reports(self.names)
        sample = Sample(began, time.monotonic())
        for key in self.keys:
            views = {name: report.views[key] for name, report in reports.items() if key in report.views}
            sample.replicas |= {(key, name) for name in views}
            # Raft accepts writes as soon as a majority runs. Kafka needs them in the ISR.
            counts = [len(views), *(len(view.in_sync) for name, view in views.items() if self.kind == "kafka" and view.leader == name)]
            if min(counts) < max((view.needs for view in views.values()), default=1):
                sample.lacking.add(key)
        return sample

    def failed_writes(self, since: float) -> list[tuple[Key, float, float]]:
        """For any reason, such as a connection to a broker that has stopped."""
        return [
            (each.queue, began, ended) for each in self.traffic.applications
            for began, ended, is_confirmed in list(each.attempts) if not is_confirmed and began >= since]

    def refused_writes(self, since: float) -> int:
        """Those that failed while their group lacked replicas."""
        return sum(
            any(key in sample.lacking and sample.began <= ended and began <= sample.ended for sample in self.samples)
            for key, began, ended in self.failed_writes(since))

    def logged_refusals(self) -> int:
        """Kafka's producer hides a short refusal by trying again, but the broker logs it."""
        return sum(child.log.read_text(errors="replace").count("NotEnoughReplicasException") for child in self.broker.children.values())

    def copied_replicas(self, since: float, before: Placement) -> int:
        seen = {replica for sample in list(self.samples) if sample.began >= since for replica in sample.replicas}
        return sum(name not in before[key] for key, name in seen)

    def lost_writes(self) -> int:
        """Ends the writes, and reads all back."""
        self.settle()
        self.traffic.stop()
        return self.traffic.read_back()[0]
