"""What the demonstration, the checks and `make torture` need of a broker. Each broker is one module beside this one."""
import importlib
from abc import ABC, abstractmethod
from collections.abc import Generator, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from children import Child, Failure, is_listening, plain_environment, wait_for_port
from hosts import Hosts

Key = tuple[str, str]
ADAPTERS = Path(__file__).resolve().parent.parent
# Seconds after which an application gives up a request, and tries another node.
TIMEOUT = 3


@dataclass(frozen=True)
class View:
    """A group, as one node knows it. Only the leader knows which members are in sync."""

    leader: str | None
    members: list[str]
    in_sync: list[str]
    wants: int
    needs: int
    """How many members must be in sync for writes."""
    epoch: int = 0
    """Grows with each election, if the broker tells it."""
    prefers: str | None = None
    """The member to which the broker gives the lead back by itself."""
    order: list[str] | None = None
    """The members in the order of failover, if the broker has one."""


@dataclass(frozen=True)
class Report:
    """What a node says when it is asked directly, without an adapter."""

    views: dict[Key, View]
    """The groups of which it runs a replica."""
    leads_quorum: bool
    """Whether it leads the group with which the broker creates groups."""
    is_full: bool = False
    """Whether it refuses to store more."""


class Publisher(ABC):
    """A connection for messages to one queue."""

    @abstractmethod
    def publish(self, number: int, body: bytes) -> None:
        """Returns once the broker has confirmed the message. Throws one of ``Broker.errors`` if that is not known."""

    @abstractmethod
    def close(self) -> None: ...


class Broker(ABC):
    """The nodes of a broker. Their settings and logs are in one directory."""

    title: str
    """What it is called."""
    kind: str
    """What it calls its replication groups."""
    errors: tuple[type[Exception], ...]
    """What a lost connection or a refused request throws."""
    queues: list[Key]
    """What applications declare before there is an agent."""
    later: list[Key]
    """What they declare when all runs."""
    ports: dict[str, int]
    """Where each node serves applications."""

    two_looks: float
    """The seconds in which an agent with default settings begins and ends two looks, and tells the others."""
    failover: float
    """The seconds that a group may refuse writes after it has lost a member, or has got its majority back."""
    reserve = 0
    """The free bytes at which a node counts its disk as full."""
    keeps_consumed = True
    """Whether a message that was consumed can be read again."""
    moves_elect = False
    """Whether a move of the leader's replica ends with an election whose winner no client can choose."""
    moves_end_early = False
    """Whether a move may remove the old replica before the new one is in sync."""
    starters_win = False
    """Whether a member that starts may win the election of a group that has a leader."""
    names_leaders = True
    """Whether the lead can be given to a named member. Otherwise leaders step down until that member wins."""
    moves_safely = True
    """Whether Muster moves replicas with this version. It is known once a node has started."""
    full_disk_blocks_all = False
    """Whether one full disk blocks the publishers of all nodes."""
    report_seconds = 1
    """How long a node may take for a report. Set it before the first one."""

    def __init__(
        self, directory: Path, names: list[str], muster: Path | None = None, hosts: Hosts | None = None, adapters: Path | None = None,
    ) -> None:
        """`adapters` is a folder like /usr/lib/muster. Without it, the adapter is that of this tree and of the program `muster`."""
        self.directory = directory
        self.names = names
        self.hosts = hosts or Hosts(directory)
        self.children: dict[str, Child] = {}
        self.sizes: dict[Key, int] = {}
        """The queues that are to have another number of replicas than usual."""
        self.adapters = adapters or directory / "adapters"
        self.environment = plain_environment() | {"MUSTER_ADAPTERS": str(self.adapters)}
        self.pool = ThreadPoolExecutor(2 * len(names))
        self.set_up()
        if not adapters:
            self.adapters.mkdir()
            self.pack(muster)

    @abstractmethod
    def set_up(self) -> None:
        """Finds the broker's programs, and chooses ports and passwords."""

    def vary(self, seed: int) -> None:  # noqa: B027
        """Draws how the installation is untidy, and prints that. Call it before the first start."""

    @abstractmethod
    def pack(self, muster: Path | None) -> None:
        """Puts the adapter into ``adapters``, as a package has it."""

    @abstractmethod
    def start(self, name: str) -> None:
        """Starts a node, which joins the others. A node that ran before finds its data again."""

    def wait(self, name: str) -> None:
        """Waits until a node takes connections."""
        wait_for_port(self.children[name], self.ports[name], f"{self.title} on {name}", 300, self.hosts.address(name))

    def start_all(self, names: list[str]) -> None:
        """Starts nodes, and waits for them."""
        for name in names:
            self.start(name)
        for name in names:
            self.wait(name)

    @abstractmethod
    def adapter(self, name: str) -> list[str]:
        """The command of the adapter program beside a node."""

    @abstractmethod
    def driver(self, name: str) -> dict[str, object]:
        """How an agent speaks to the node beside it: `driver` in its configuration."""

    def options(self, name: str) -> list[str]:
        """The same as options of `muster inspect`."""
        driver: dict[str, Any] = self.driver(name)
        return [
            f"--driver-{driver['kind']}-{key.replace('_', '-')}={','.join(value) if isinstance(value, list) else value}"
            for key, value in driver[driver["kind"]].items()]

    @abstractmethod
    def declare(self, queues: list[Key]) -> None:
        """Declares queues of three replicas, as an application does. Has patience with a cluster that has just started."""

    def many(self, count: int) -> list[Key]:
        """The keys of further queues."""
        return [self.spare(f"q{number}") for number in range(count)]

    def declare_many(self, count: int) -> list[Key]:
        """Declares these queues, and returns their keys."""
        queues = self.many(count)
        for number, queue in enumerate(queues):
            try:
                self.create_at(self.turn(number), queue)      # RabbitMQ's leaders then need not move
            except self.errors:
                self.declare([queue])
        return queues

    @abstractmethod
    def spare(self, name: str) -> Key:
        """The key for one more queue."""

    @abstractmethod
    def create_at(self, node: str, queue: Key) -> None:
        """Makes one attempt to create a queue of three replicas."""

    @abstractmethod
    def delete_at(self, node: str, queue: Key) -> None:
        """Makes one attempt to delete a queue, which need not exist."""

    @abstractmethod
    def publisher(self, node: str, queue: Key) -> Publisher:
        """Connects to a node."""

    @abstractmethod
    def consume(self, node: str, queue: Key) -> Generator[int | None, None, None]:
        """The numbers of messages that were not consumed before, and None after each wait. It acknowledges a message after its number."""

    @abstractmethod
    def read(self, queue: Key, expected: int) -> Iterator[int]:
        """The numbers of all messages in a queue, which should be so many at least."""

    @abstractmethod
    def report(self, name: str) -> Report:
        """Asks one node. Throws one of ``errors`` if it does not answer within about ``report_seconds``."""

    @abstractmethod
    def forget(self, name: str, at: str) -> None:
        """Makes one attempt to take a stopped node out of the broker's cluster, as the manual says."""

    def group_settings(self, node: str) -> dict[str, str]:
        """The settings that an adapter could change, by what they belong to."""
        return {}

    def could_not_write(self, name: str) -> bool:
        """Whether a node whose disk was full has run out of space."""
        return True

    def empty(self, name: str, at: str) -> None:  # noqa: B027
        """Does what the broker needs before a node returns with an empty disk."""

    def reports(self, names: list[str]) -> dict[str, Report]:
        """What these nodes say, all asked at once. A node that does not answer is left out."""
        def attempt(name: str) -> Report | None:
            try:
                return self.report(name)
            except self.errors:
                return None

        return {name: report for name, report in zip(names, self.pool.map(attempt, names), strict=True) if report}

    def is_up(self, name: str) -> bool:
        """Whether a node takes connections."""
        return is_listening(self.ports[name], self.hosts.address(name))

    def node(self, name: str) -> str:
        """The node that the adapter calls so."""
        return name

    def turn(self, number: int) -> str:
        """The node that an application tries in some attempt."""
        names = list(self.children)
        return names[number % len(names)]

    def everything(self) -> list[Child]:
        """All processes."""
        return list(self.children.values())


def find(name: str) -> type[Broker]:
    """The broker in the module with this name. Only that module needs what is installed for the broker."""
    if name.isidentifier() and Path(__file__).with_name(f"{name}.py").exists():
        for value in vars(importlib.import_module(name)).values():
            if isinstance(value, type) and issubclass(value, Broker) and value is not Broker:
                return value
    raise Failure(f"{name} is not a broker: specify a module of {Path(__file__).parent}, such as nats")
