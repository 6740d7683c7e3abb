"""Where the nodes of a cluster run."""
from pathlib import Path


class Hosts:
    """All nodes share this machine's loopback, and one directory."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory

    def address(self, name: str) -> str:
        """The address on which a node listens."""
        return "127.0.0.1"

    def hostname(self, name: str) -> str:
        """The name of that address."""
        return "localhost"

    def enter(self, name: str) -> list[str]:
        """The words before a command that make it run on a node's host."""
        return []

    def disk(self, name: str) -> Path:
        """The directory for the data of a node's broker."""
        return self.directory / f"{name}.data"

    def state(self, name: str) -> Path:
        """The state directory of a node's agent."""
        return self.directory / f"{name}.state"
