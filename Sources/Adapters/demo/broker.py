"""What the demonstration needs of a broker."""
from abc import ABC, abstractmethod
from collections.abc import Iterator
from pathlib import Path

from children import Child, plain_environment

Key = tuple[str, str]
ADAPTERS = Path(__file__).resolve().parent.parent


class Publisher(ABC):
    """A connection for messages to one queue."""

    @abstractmethod
    def publish(self, number: int, body: bytes) -> None:
        """Returns once the broker has confirmed the message. Throws one of ``Broker.errors`` if that is not known."""

    @abstractmethod
    def close(self) -> None: ...


class Broker(ABC):
    """The nodes of a broker on loopback, all files in one directory."""

    title: str
    """What it is called."""
    kind: str
    """What it calls its replication groups."""
    errors: tuple[type[Exception], ...]
    """What a lost connection throws."""
    queues: list[Key]
    """What applications declare before there is an agent."""
    later: list[Key]
    """What they declare when all runs."""

    def __init__(self, directory: Path, names: list[str]) -> None:
        self.directory = directory
        self.names = names
        self.children: dict[str, Child] = {}
        self.environment = plain_environment()

    @abstractmethod
    def start(self, name: str) -> None:
        """Starts a node, which joins the others."""

    @abstractmethod
    def wait(self, name: str) -> None:
        """Waits until a node takes connections."""

    @abstractmethod
    def adapter(self, name: str) -> list[str]:
        """The command of the adapter program beside a node."""

    @abstractmethod
    def declare(self, queues: list[Key]) -> None:
        """Declares queues of three replicas, as an application does."""

    @abstractmethod
    def publisher(self, queue: Key, first: int) -> Publisher:
        """Connects to the first node that answers, from some node on."""

    @abstractmethod
    def read(self, queue: Key, expected: int) -> Iterator[int]:
        """The numbers of all messages in a queue, which should be so many at least."""

    def driver(self, name: str) -> dict[str, object]:
        """How an agent speaks to the node beside it: `driver` in its configuration."""
        return {"kind": "adapter", "adapter": {
            "command": self.adapter(name), "environment": ["PATH", "ERL_EPMD_PORT"], "interval": "1s"}}

    def node(self, name: str) -> str:
        """The node that the adapter calls so."""
        return name

    def everything(self) -> list[Child]:
        """All processes."""
        return list(self.children.values())
