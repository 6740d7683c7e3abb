"""Six agents in three racks, with tags and a few topics, for the pictures of the status page."""
import json
import re
import signal
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from agents_on_loopback import Agents, Child, get, plain_environment, wait_for

NAMES = [f"broker-{number}" for number in range(1, 7)]
TOPICS = [("audit", 6), ("orders", 24), ("payments", 12)]
PARTITIONS = sum(count for _, count in TOPICS)


def settings(name: str) -> str:
    number = NAMES.index(name)
    return f", weight: 1, domain: [eu-west-1{'abc'[number % 3]}], tags: {{disk: {'ssd' if number < 4 else 'nvme'}}}"


class PageCluster:
    def __init__(self, program: Path, folder: Path, children: list[Child]) -> None:
        """Returns once all partitions are replicated. Rebalancing needs an approval."""
        self.program, self.folder, self.children = program, folder, children
        self.agents = Agents(
            program, folder, voters=", ".join(NAMES[:3]), names=NAMES, topics=TOPICS, node=settings, cluster="shop-eu",
            placement=", act: on-events, balance_after: 1s, maximum_bytes_per_second: 1GiB/s", directory="partition_bytes: 4MiB")
        children += self.agents.children.values()
        self.url = self.agents.url(NAMES[0], "/")
        wait_for("all partitions are replicated", children, lambda: (
            (status := self.ask("status"))["healthy"] and status["partitions"]["total"] == PARTITIONS))

    def ask(self, path: str) -> Any:
        return json.loads(get(f"{self.url}v1/{path}"))

    def run(self, *arguments: str) -> str:
        return subprocess.run(
            [self.program, *arguments, "--socket", self.folder / f"{NAMES[0]}.sock"], env=plain_environment(), stdout=subprocess.PIPE,
            text=True, timeout=180, check=True).stdout

    def configure(self, setting: str, value: str, names: Sequence[str] = NAMES) -> None:
        for name in names:
            file = self.folder / f"{name}.yaml"
            file.write_text(re.sub(rf"(?<= {setting}: )[^,}}]*", value, file.read_text()))
            self.agents.children[name].process.send_signal(signal.SIGHUP)

    def drain_slowly(self, name: str) -> None:
        """Each copy lasts long enough to have a rate."""
        self.configure("maximum_bytes_per_second", "512KiB/s")
        self.run("drain", name)

    def restart(self, name: str) -> None:
        """Also empties the agent's history. Returns once the cluster is healthy."""
        self.agents.children[name].process.terminate()
        self.agents.children[name].process.wait(60)
        self.children.remove(self.agents.children[name])
        file = self.folder / f"{name}.yaml"
        self.agents.children[name] = Child([self.program, "agent", "--config", file], file.with_suffix(".log"), plain_environment())
        self.children.append(self.agents.children[name])
        wait_for("the cluster is healthy", self.children, lambda: json.loads(get(self.agents.url(name, "/v1/status")))["healthy"])

    def kill(self, *names: str) -> None:
        for name in names:
            self.agents.children[name].kill()
            self.children.remove(self.agents.children[name])
