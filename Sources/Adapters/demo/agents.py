"""One Muster agent beside each node of a broker."""
import contextlib
import json
import socket
import subprocess
import time
from pathlib import Path
from typing import Any

from broker import Broker
from children import Child, Failure, free_ports, plain_environment, wait_until

Settings = dict[str, dict[str, object]]


class Agents:
    """The agents of a cluster, which have the names of the nodes beside them."""

    def __init__(self, program: Path, directory: Path, broker: Broker, settings: Settings) -> None:
        """`settings` has the keys of each section of the configuration that differ from the defaults."""
        self.program = program
        self.directory = directory
        self.broker = broker
        self.settings = settings
        self.voters = broker.names[:3]
        self.titles: dict[str, str] = {}
        """The agents that have another name than their node."""
        self.racks: dict[str, str] = {}
        self.children: dict[str, Child] = {}
        ports = zip(broker.names, free_ports(socket.SOCK_DGRAM, len(broker.names)), strict=True)
        self.addresses = {name: f"{broker.hosts.address(name)}:{port}" for name, port in ports}
        self.run("keys", "generate", str(directory / "keyring.json"))

    def start(self, name: str) -> None:
        self.children[name] = Child(
            [*self.broker.hosts.enter(name), self.program, "agent", "--config", self.configure(name), "--stop-with-input"],
            self.directory / f"{name}.log", self.broker.environment)

    def configure(self, name: str) -> Path:
        """Writes an agent's configuration, as the broker's `muster.yaml` describes it."""
        hosts = self.broker.hosts
        sections: Settings = {
            "cluster": {"name": "demo", "voters": [self.titles.get(voter, voter) for voter in self.voters]},
            "node": {
                "name": self.titles.get(name, name), "bind": self.addresses[name], "state_directory": str(hosts.state(name)),
                "seeds": [self.addresses[voter] for voter in self.voters if voter != name],
                **({"domain": [self.racks[name]]} if name in self.racks else {})},
            "security": {"keyring": "keyring.json"},
            "api": {"socket": self.path(name)},
            "driver": self.broker.driver(name)}
        configuration = self.directory / f"{name}.yaml"
        configuration.write_text("".join(
            f"{title}: {json.dumps(sections.get(title, {}) | self.settings.get(title, {}))}\n" for title in sections | self.settings))
        return configuration

    def path(self, name: str) -> str:
        """Where an agent answers operators."""
        return str(self.directory / f"{name}.sock")

    def check(self, name: str) -> subprocess.CompletedProcess[str]:
        """Runs `muster agent --check` beside a node."""
        return subprocess.run(
            [*self.broker.hosts.enter(name), self.program, "agent", "--config", self.configure(name), "--check"],
            env=self.broker.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120)

    def caveats(self, name: str) -> list[str]:
        """What that check has against the version of a node's broker."""
        return [line for line in self.check(name).stderr.splitlines() if "Muster moves nothing" in line]

    def wait(self, name: str) -> None:
        """Waits until an agent answers operators, which it does soon after its start."""
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            self.children[name].check()
            with socket.socket(socket.AF_UNIX) as probe, contextlib.suppress(OSError):
                probe.connect(self.path(name))
                return
            time.sleep(0.1)

    def wait_for_report(self, name: str) -> None:
        """Waits until an agent has heard from its broker."""
        self.wait(name)
        wait_until(f"the agent on {name} to report", lambda: self.status(name).get("broker", {}).get("state") == "reporting", 300)

    def attempt(self, *arguments: str, at: str | None = None, seconds: float = 400) -> subprocess.CompletedProcess[str]:
        """Runs `muster` to its end, as an operator beside an agent would."""
        where = ["--socket", self.path(at)] if at else []
        return subprocess.run(
            [self.program, *arguments, *where], env=plain_environment(), stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=seconds)

    def status(self, name: str) -> dict[str, Any]:
        """What `muster status --json` prints."""
        result = self.attempt("status", "--json", at=name)
        if not result.stdout:
            raise Failure(f"the agent on {name} returned no status: {result.stderr.strip()}")
        return dict(json.loads(result.stdout))

    def approve(self, name: str) -> bool:
        """Approves the current proposal. If there is none, it pauses, because the caller will try again."""
        if self.attempt("plan", "approve", at=name).returncode == 0:
            return True
        time.sleep(0.5)
        return False

    def run(self, *arguments: str, at: str | None = None) -> None:
        """Runs a command that has to succeed."""
        if at:
            self.wait(at)
        result = self.attempt(*arguments, at=at)
        if result.returncode != 0:
            said = (result.stderr or result.stdout).strip()
            raise Failure(f"muster {' '.join(arguments)} exited with status {result.returncode}: {said[-2000:]}")
