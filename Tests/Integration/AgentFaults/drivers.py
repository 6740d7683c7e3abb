"""The kinds of broker that an agent can have."""
import fcntl
import json
import sys
from pathlib import Path

from debian_programs import ROOT

EXAMPLES = ROOT / "config/examples"
PARTITIONS, REPLICAS = 4, 3


class NoBroker:
    """Agents that only keep a member list."""

    partitions = 0
    outlives_agent = True
    """Whether the broker keeps its leaders while its agent is down."""
    controller: str | None = None
    """The leader of the broker's metadata quorum, which cannot step down."""

    def __init__(self, folder: Path, nodes: list[str]) -> None:
        self.folder = folder

    def sections(self, node: str) -> dict:
        """The sections of an agent's configuration."""
        return {}

    def command(self, node: str) -> list:
        """The broker's own process; empty if it has none."""
        return []

    def settings(self) -> dict:
        """What the broker itself has stored, by partition: its replicas and its leader."""
        return {}


class BuiltIn(NoBroker):
    partitions = PARTITIONS
    outlives_agent = False
    topics = {"topics": [{"name": "orders", "partitions": PARTITIONS, "replication_factor": REPLICAS}]}

    def sections(self, node: str) -> dict:
        directory = {"root": "replicas", "partition_bytes": "256KiB", "segment_bytes": "64KiB", "copy_rate": "128KiB/s"}
        return self.topics | {"driver": {"kind": "directory", "directory": directory}}


class Custom(NoBroker):
    """The example of the broker contract."""

    partitions = PARTITIONS
    outlives_agent = False

    def sections(self, node: str) -> dict:
        return BuiltIn.topics | {"driver": {"kind": "watch"}}

    def command(self, node: str) -> list:
        (self.folder / "replicas").mkdir(exist_ok=True)
        return [sys.executable, EXAMPLES / "broker.py", self.folder / f"{node}.sock", self.folder / "replicas"]


class Adapter(NoBroker):
    """The example of the adapter contract."""

    partitions = PARTITIONS

    def __init__(self, folder: Path, nodes: list[str]) -> None:
        self.file = folder / "groups.json"
        holders = [[nodes[(index + offset) % len(nodes)] for offset in range(REPLICAS)] for index in range(PARTITIONS)]
        groups = [
            {"key": [f"queue-{index}"], "wants": REPLICAS, "leader": names[0], "members": dict.fromkeys(names, 0)}
            for index, names in enumerate(holders)]
        self.controller = nodes[0]
        quorum = {"kind": "quorum", "key": ["controllers"], "leader": self.controller, "members": dict.fromkeys(nodes, 0), "relayed": True}
        self.file.write_text(json.dumps({"groups": groups, "watched": [quorum], "relays": True, "showsAll": True}))

    def sections(self, node: str) -> dict:
        command = [sys.executable, str(EXAMPLES / "adapter.py"), str(self.file), node]
        return {"driver": {"kind": "adapter", "adapter": {"command": command, "interval": "1s"}}}

    def settings(self) -> dict:
        with self.file.open() as file:
            fcntl.flock(file, fcntl.LOCK_SH)
            return {group["key"][0]: (sorted(group["members"]), group["leader"]) for group in json.load(file)["groups"]}


DRIVERS = {"none": NoBroker, "built-in": BuiltIn, "custom": Custom, "adapter": Adapter}
