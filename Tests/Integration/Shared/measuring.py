"""What measure-cost and measure-moves have in common."""
import contextlib
import os
import re
import signal
import threading
import time
from collections.abc import Callable
from pathlib import Path

from agents import Agents
from broker import Broker, Key
from children import Failure

BODY = b"x" * 100
# Seconds between two messages to a group.
PERIOD = 2
Send = Callable[[list[Key]], None]


def sum_of_children(process: int, figures: Callable[[int], tuple[float, float]]) -> float:
    total = 0.0
    for thread in Path(f"/proc/{process}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):        # it has just ended
            total += sum(sum(figures(int(child))) for child in (thread / "children").read_text().split())
    return total


def processor_seconds(process: int) -> tuple[float, float]:
    """The processor time of a process, and that of all its descendants."""
    own, own_system, ended, ended_system = map(int, Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[11:15])
    ticks = os.sysconf("SC_CLK_TCK")
    return (own + own_system) / ticks, (ended + ended_system) / ticks + sum_of_children(process, processor_seconds)


def peak_mebibytes(process: int) -> tuple[float, float]:
    """The most memory that a process has had, and the sum of that for its living descendants."""
    peak = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{process}/status").read_text())
    return int(peak[1]) / 1024 if peak else 0, sum_of_children(process, peak_mebibytes)


def sender(broker: Broker, space: str) -> Send:
    """Writes a message to each of some groups, and waits for no acknowledgement."""
    if broker.title == "NATS":
        from nats import NATS
        assert isinstance(broker, NATS)
        server = broker.connect(space)

        def to_streams(keys: list[Key]) -> None:
            server.send(*(line for _, name in keys for line in (b"PUB %s %d" % (name.encode(), len(BODY)), BODY)), b"PING")
            server.line(time.monotonic() + 30)

        return to_streams
    if broker.title == "Kafka":
        from confluent_kafka import Producer
        from kafka import Kafka
        assert isinstance(broker, Kafka)
        producer = Producer(broker.settings(*broker.children) | {"enable.idempotence": True})

        def to_partitions(keys: list[Key]) -> None:
            for topic, index in keys:
                producer.produce(topic, BODY, partition=int(index))
            producer.poll(0)

        return to_partitions
    from rabbitmq import RabbitMQ
    assert isinstance(broker, RabbitMQ)
    channel = broker.connect(space)

    def to_queues(keys: list[Key]) -> None:
        for _, name in keys:
            channel.basic_publish("", name, BODY)

    return to_queues


def write(send: Send, keys: list[Key], seconds: float) -> float:
    """Writes to the groups in turn, in 20 parts. Returns the messages per second."""
    start, count, step = time.monotonic(), 0, 0
    while time.monotonic() - start < seconds:
        send(part := keys[step % 20::20])
        count, step = count + len(part), step + 1
        time.sleep(max(0, start + step * PERIOD / 20 - time.monotonic()))
    return count / (time.monotonic() - start)


def start_agents(agents: Agents, names: list[str]) -> None:
    """Returns when the cluster is healthy, and the first plan has ended."""
    for name in names:
        agents.start(name)
    agents.wait(names[0])
    deadline = time.monotonic() + 600
    while (health := agents.attempt("health", at=names[0])).returncode != 0:
        if time.monotonic() > deadline:
            raise Failure(f"the cluster does not become healthy: {health.stdout}")
        time.sleep(2)
    agents.run("plan", "wait", "--timeout", "300s", at=names[0])


def stop_with_input() -> None:
    """Interrupts this process when its standard input ends."""
    def watch() -> None:
        while os.read(0, 1024):
            pass
        os.kill(os.getpid(), signal.SIGINT)

    threading.Thread(target=watch, daemon=True).start()
