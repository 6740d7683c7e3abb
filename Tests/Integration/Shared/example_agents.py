"""Agents with the example configuration that is shipped for their broker."""
import shutil
from pathlib import Path

from agents import Agents
from broker import Broker
from children import Child, Failure, stop

CONFIG = Path(__file__).resolve().parents[3] / "config"
# The examples call their members k1, k2 and so on.
PREFIXES = {"kafka": "k", "nats": "n", "rabbitmq": "mq"}


def check_example(kind: str, program: Path, broker: Broker) -> None:
    """Runs the file on every node until the cluster is healthy. Options replace only the member's name, addresses and paths."""
    folder = broker.directory / "example"
    folder.mkdir()
    file = shutil.copy(CONFIG / kind / "muster.yaml", folder)
    agents = Agents(program, folder, broker, {})
    try:
        for number, (name, address) in enumerate(agents.addresses.items(), 1):
            seeds = ",".join(other for other in agents.addresses.values() if other != address)
            agents.children[name] = Child(
                [program, "agent", "--config", file, "--node-name", f"{PREFIXES[kind]}{number}", "--node-bind", address,
                 "--node-advertise", address, "--node-seeds", seeds, "--node-state-directory", folder / name,
                 "--api-socket", agents.path(name), *broker.options(name)],
                broker.directory / f"example-{name}.log", broker.environment)
        for name in broker.names:
            agents.wait_for_report(name)
        agents.run("health", "--wait", "2m", at=broker.names[0])
        if (act := agents.status(broker.names[0])["act"]) != "on-events":
            raise Failure(f"config/{kind}/muster.yaml runs with act: {act}")
    finally:
        stop(list(agents.children.values()))
    print(f"config/{kind}/muster.yaml gives a healthy cluster", flush=True)
