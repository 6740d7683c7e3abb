"""One Muster agent beside each node of a broker."""
import contextlib
import json
import socket
import subprocess
import time
from pathlib import Path

from broker import Broker
from children import Child, Failure, free_ports, plain_environment


class Agents:
    """The agents of a cluster, which have the names of the nodes beside them."""

    def __init__(self, program: Path, directory: Path, broker: Broker, first: int) -> None:
        self.program = program
        self.directory = directory
        self.broker = broker
        self.first = first
        self.children: dict[str, Child] = {}
        self.ports = dict(zip(broker.names, free_ports(socket.SOCK_DGRAM, len(broker.names))))
        self.run("keys", "generate", str(directory / "keyring.json"))

    def start(self, name: str) -> None:
        """Starts an agent as the broker's `muster.yaml` describes it, but in more of a hurry."""
        voters = list(self.ports)[:3]
        seeds = [f'"127.0.0.1:{self.ports[voter]}"' for voter in voters if voter != name]
        configuration = self.directory / f"{name}.yaml"
        configuration.write_text(f"""\
cluster: {{name: demo, voters: [{", ".join(voters)}], expected_members: {self.first}, gossip_interval: 100ms}}
node:
  name: {name}
  bind: 127.0.0.1:{self.ports[name]}
  seeds: [{", ".join(seeds)}]
  state_directory: {name}.state
security: {{keyring: keyring.json}}
api: {{socket: {name}.sock}}
membership: {{probe_interval: 400ms, probe_timeout: 150ms, suspicion_multiplier: 3, join_interval: 200ms}}
placement: {{recover_after: 5s, stabilize: 1s, renew_interval: 500ms, stall_after: 20s}}
driver: {json.dumps(self.broker.driver(name))}
""")
        self.children[name] = Child(
            [self.program, "agent", "--config", configuration, "--stop-with-input"], self.directory / f"{name}.log",
            self.broker.environment)

    def socket(self, name: str) -> str:
        """Where an agent answers operators, which it does soon after its start."""
        path, deadline = str(self.directory / f"{name}.sock"), time.monotonic() + 60
        while time.monotonic() < deadline:
            self.children[name].check()
            with socket.socket(socket.AF_UNIX) as probe, contextlib.suppress(OSError):
                probe.connect(path)
                break
            time.sleep(0.1)
        return path

    def run(self, *arguments: str, at: str | None = None, allowed: tuple[int, ...] = (0,)) -> str:
        """Runs `muster` to its end, as an operator beside an agent would, and returns what it printed."""
        where = ["--socket", self.socket(at)] if at else []
        result = subprocess.run(
            [self.program, *arguments, *where], env=plain_environment(), capture_output=True, text=True, timeout=400)
        if result.returncode not in allowed:
            said = (result.stderr or result.stdout).strip()
            raise Failure(f"muster {' '.join(arguments)} ended with status {result.returncode}: {said[-2000:]}")
        return result.stdout
