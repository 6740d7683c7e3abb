"""A broker of the demonstration, set up with some features. Each broker's features are in a module set_up_NAME beside this one."""
import importlib
import signal
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from broker import Broker, Key, Report, find
from children import Child, wait_until
from features import OUTSIDERS
from history import Damage, Look, Messages
from network import Network
from plan import NODES
from traffic import Application

# The voters are in three racks.
RACKS = dict(zip(NODES, ["eu-a", "eu-b", "eu-c"] * 2, strict=True))


@dataclass(frozen=True)
class Extra:
    """A group that a feature adds. An application writes to it."""

    queue: Key
    megabytes: int = 0
    messages: Messages = field(default_factory=lambda: Messages([]))


class SetUp(Broker):
    """By itself it is the plain set-up."""

    hosts: Network
    stop_signal = signal.SIGTERM
    """What asks a node to end."""
    reason_to_forget: str | None = None
    """Words in `muster status` at which the operator takes a lost node out of the broker's cluster before its replicas are replaced."""

    def __init__(self, features: list[str], logs: Path, muster: Path, adapters: Path | None, nodes: list[str] = NODES) -> None:
        self.features = features
        self.outsiders = [name for feature in features for name in OUTSIDERS.get(feature, [])]
        self.outside: dict[str, Child] = {}
        self.racks = RACKS
        self.spread: dict[str, set[str]] = {}
        network = Network(logs, nodes + self.outsiders, self.domain())
        super().__init__(network.directory, nodes, muster, network, adapters)

    def domain(self) -> str:
        """What follows the name of a host."""
        return ""

    def start_outsiders(self) -> None:
        """Starts the processes of ``outside``. The nodes follow."""

    def furnish(self) -> list[Extra]:
        """Does what the features need once the nodes run, and creates their groups."""
        return []

    def proofs(self) -> dict[str, Callable[[], bool]]:
        """For each feature, a question to the broker whether it is in effect."""
        return {}

    def damage(self, look: Look) -> Iterator[Damage]:
        """Asks for what the features endanger. It may throw one of ``errors``."""
        for name, child in self.outside.items():
            if child.process.poll() is not None:
                yield Damage(f"the broker on {name} has ended")

    def leads_quorum_outside(self, name: str) -> bool:
        """Whether an outsider leads the group with which the broker creates groups."""
        return False

    def retire(self, name: str, manner: str, at: str) -> None:
        """Takes a running node out of the broker's cluster, without a word to Muster."""
        raise NotImplementedError

    def stop_replica(self, node: str, queue: Key) -> None:
        """Stops a follower while its broker keeps running. The broker does not start it again by itself."""
        raise NotImplementedError

    def fetcher_failures(self, node: str) -> list[tuple[str, Key | None]]:
        """What else ``stop_replica`` has stopped on a node so far, in order: each with its leader, and its group or None for all."""
        return []

    def release_replica(self, node: str, queue: Key) -> None:
        """Removes the cause, so that a restart of the broker brings the replica back."""

    def due(self, application: Application) -> set[int]:
        """The acknowledged messages that the group's own settings have not removed by now."""
        return application.confirmed

    def confirm(self, features: list[str]) -> None:
        """Fails unless these features are in effect."""
        def is_proven(feature: str) -> bool:
            try:
                return self.proofs()[feature]()
            except self.errors:
                return False

        for feature in features:
            wait_until(f"{self.title} to show the set-up {feature}", lambda: is_proven(feature), 90)  # noqa: B023

    def reports(self, names: list[str]) -> dict[str, Report]:
        def leads(name: str) -> bool:
            try:
                return self.leads_quorum_outside(name)
            except self.errors:
                return False

        outside = self.pool.map(leads, self.outside)
        reports = super().reports(names)
        return {name: replace(report, leads_quorum=True) for name, report in reports.items()} if any(outside) else reports

    def lost_racks(self, look: Look) -> Iterator[Damage]:
        """The groups that have come to rest in fewer racks than before, although a lost rack has two nodes."""
        for name, view in look.groups.items():
            if view.leader and len(view.members) == view.wants:
                before, self.spread[name] = self.spread.get(name, set()), {self.racks.get(node, node) for node in view.members}
                for rack in before - self.spread[name] if len(self.spread[name]) < len(before) else ():
                    if len(nodes := [node for node in list(self.children) if self.racks[node] == rack]) > 1:
                        yield Damage(f"it has no replica in the rack {rack} any more", name, nodes)


class Backlogs(SetUp):
    """The set-up of a slow day: two groups that shrink as they are consumed."""

    keeps_consumed = False

    def __init__(self, features: list[str], logs: Path, muster: Path, adapters: Path | None) -> None:
        self.queues, self.later = [self.spare("orders"), self.spare("invoices")], []
        super().__init__(features, logs, muster, adapters)

    def trim(self, leader: str, queue: Key) -> None:
        """Deletes the consumed messages, unless the broker does that by itself."""


def with_backlogs(name: str, features: list[str], logs: Path, muster: Path, adapters: Path | None) -> SetUp:
    kind: type[Backlogs] = importlib.import_module(f"set_up_{name}").Backlogged
    return kind(features, logs, muster, adapters)


def build(name: str, features: list[str], logs: Path, muster: Path, adapters: Path | None) -> SetUp:
    # Kafka's plain set-up has a static quorum, unlike its samples.
    is_plain = not features and name != "kafka"
    kind: type[SetUp] = type("Plain", (SetUp, find(name)), {}) if is_plain else importlib.import_module(f"set_up_{name}").Featured
    return kind(features, logs, muster, adapters)
