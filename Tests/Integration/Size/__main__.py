"""What real agents with Kafka's defaults cost beside a large cluster, whose moves are complete at once. Needs root.

The agents start, idle, drain a broker and repair a dead one. Each phase prints a line of JSON. Processor time and gossip are the sum of all
agents, without their adapters; memory is that of the largest. The status is 5 if a phase does not end.
"""
import argparse
import json
import os
import shlex
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "Torture"))

import stand_in  # noqa: E402
from isolation import isolated  # noqa: E402

DRAINED, DEAD = "4", "5"
# Seconds between two calls of `muster health`.
HEALTH_INTERVAL = 2


class Agents:
    """One agent for each broker, in the current folder."""

    def __init__(self, options: argparse.Namespace) -> None:
        self.program = str(options.muster)
        subprocess.run([self.program, "keys", "generate", "keyring.json"], check=True, capture_output=True)
        command = [sys.executable, "-B", stand_in.__file__, os.path.abspath("journal"), str(options.brokers), str(options.partitions)]
        Path("kafka").write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        Path("kafka").chmod(0o755)
        self.processes = [self.start(broker, options.brokers) for broker in range(1, options.brokers + 1)]

    def start(self, broker: int, count: int) -> subprocess.Popen[bytes]:
        name = f"n{broker}"
        Path(f"{name}.yaml").write_text(json.dumps({
            "cluster": {"name": "size", "voters": ["n1", "n2", "n3"], "expected_members": count},
            "node": {
                "name": name, "broker": str(broker), "bind": f"127.0.0.1:{21000 + broker}", "seeds": ["127.0.0.1:21001", "127.0.0.1:21002"],
                "state_directory": name},
            "security": {"keyring": "keyring.json"}, "api": {"socket": f"{name}.sock"},
            "placement": {"act": "on-events", "balance": "load", "recover_after": "10s"}, "driver": {"kind": "kafka"}}))
        return self.spawn(f"{name}.log", "agent", "--config", f"{name}.yaml")

    def spawn(self, log: str, *words: str) -> subprocess.Popen[bytes]:
        with open(log, "w") as file:
            environment = os.environ | {"MUSTER_ADAPTERS": os.getcwd()}
            return subprocess.Popen([self.program, *words], stdout=file, stderr=subprocess.STDOUT, env=environment)

    def ask(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.program, *words, "--socket", "n2.sock"], capture_output=True, text=True, check=False)

    def processor_seconds(self) -> float:
        times = [Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()[11:13] for process in self.processes]
        return sum(int(own) + int(system) for own, system in times) / os.sysconf("SC_CLK_TCK")

    def mebibytes(self, key: str) -> list[int]:
        lines = [line for process in self.processes for line in Path(f"/proc/{process.pid}/status").read_text().splitlines()]
        return sorted(int(line.split()[1]) // 1024 for line in lines if line.startswith(key))


def bytes_sent() -> int:
    return next(int(line.split()[1]) for line in Path("/proc/net/dev").read_text().splitlines() if "lo:" in line)


def phase(name: str, agents: Agents, is_done: Callable[[], bool], patience: float, left: Callable[[], int] = lambda: 0) -> bool:
    """Waits for the end of a phase, and prints its figures. An alarm is false while all brokers run."""
    began, processor, sent, replicas = time.monotonic(), agents.processor_seconds(), bytes_sent(), left()
    alarms: list[str] = []
    asked = began
    while not (done := is_done()) and time.monotonic() - began < patience:
        time.sleep(0.5)
        if name in ("idle", "drain") and time.monotonic() > asked + HEALTH_INTERVAL:
            health, asked = agents.ask("health"), time.monotonic()
            alarms += [health.stdout + health.stderr] * (health.returncode != 0)
    events = Path("events").read_text() if Path("events").exists() else ""
    memory = agents.mebibytes("VmRSS")
    print(json.dumps({
        "phase": name, "done": done, "seconds": round(time.monotonic() - began, 1), "replicas": replicas, "moved": replicas - left(),
        "processor": round(agents.processor_seconds() - processor, 2), "gossip": bytes_sent() - sent, "memory": memory[-1],
        "usualMemory": memory[len(memory) // 2], "peakMemory": agents.mebibytes("VmHWM")[-1], "deaths": events.count('"died"'),
        "alarms": len(alarms), "says": (alarms[0] if alarms else "" if done else agents.ask("health").stdout)[:300]}), flush=True)
    return done


def run(options: argparse.Namespace) -> bool:
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    Path("journal").touch()
    cluster, agents = stand_in.Cluster("journal", options.brokers, options.partitions), Agents(options)

    def held_by(broker: str) -> int:
        cluster.read()
        return len(cluster.held_by(broker))

    def empty(name: str, broker: str) -> bool:
        return phase(name, agents, lambda: not held_by(broker), options.patience, lambda: held_by(broker))

    if not phase("start", agents, lambda: agents.ask("health").returncode == 0, options.patience):
        return False
    agents.spawn("events", "events", "--json", "--socket", "n2.sock")
    time.sleep(options.rest)
    end = time.monotonic() + options.rest
    phase("idle", agents, lambda: time.monotonic() > end, options.patience)
    agents.spawn("drain", "drain", f"n{DRAINED}", "--socket", "n2.sock")
    if not empty("drain", DRAINED):
        return False
    cluster.write({"dead": DEAD})
    return empty("repair", DEAD)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("muster", type=lambda path: Path(path).resolve(), help="a release build")
    parser.add_argument("brokers", type=int, choices=range(9, 101), metavar="brokers")
    parser.add_argument("partitions", type=int)
    parser.add_argument("--patience", type=int, default=240, help="seconds that a phase may take")
    parser.add_argument("--rest", type=int, default=30, help="seconds before the idle phase, and in it")
    parser.add_argument("--keep", type=lambda path: Path(path).resolve(), help="a new folder for the agents' files and logs")
    parser.add_argument("--isolated", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()

    def work() -> int:
        with tempfile.TemporaryDirectory(prefix="muster-size.", ignore_cleanup_errors=True) as folder:
            if options.keep:
                options.keep.mkdir()
            os.chdir(options.keep or folder)
            return 0 if run(options) else 5

    return isolated(work, 4 * options.patience + 2 * options.rest)


if __name__ == "__main__":
    sys.exit(main())
