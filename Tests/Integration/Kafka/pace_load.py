"""Data for a drain, an application that writes meanwhile, and what that application suffers."""
import itertools
import threading
import time
from collections.abc import Iterable
from dataclasses import dataclass, field

from confluent_kafka import KafkaError, Message, Producer
from confluent_kafka.admin import AdminClient, NewTopic

from broker import Key
from children import Failure
from kafka import Kafka

NODES = ["n1", "n2", "n3", "n4"]
DRAINED = 4
# Every order of three of the four brokers: an even placement, which gives Muster nothing to balance.
PLACEMENT = [list(replicas) for replicas in itertools.permutations(range(1, len(NODES) + 1), 3)]
BYTES = 700_000_000
MESSAGES_PER_SECOND, MESSAGE_BYTES = 40, 1000
BULK = bytes(100_000)


def fill(kafka: Kafka, topic: str, count: int) -> list[Key]:
    """Creates the topic, and spreads ``BYTES`` over so many partitions of the broker that is to be drained. Returns all partitions."""
    admin = AdminClient(kafka.settings(*NODES))
    wish = NewTopic(topic, len(PLACEMENT), replica_assignment=PLACEMENT, config={"min.insync.replicas": "2"})
    admin.create_topics([wish])[topic].result(60)
    keys = [(topic, str(number)) for number in range(len(PLACEMENT))]
    large = [key for key, replicas in zip(keys, PLACEMENT, strict=True) if DRAINED in replicas][:count]
    write_bulk(kafka, itertools.islice(itertools.cycle(large), BYTES // len(BULK)))
    return keys


def write_bulk(kafka: Kafka, keys: Iterable[Key]) -> None:
    """Writes ``BULK`` to each of some partitions."""
    errors: list[KafkaError | None] = []
    producer = Producer(kafka.settings(*kafka.children) | {"enable.idempotence": True, "batch.size": 110_000})
    for topic, index in keys:
        producer.produce(topic, BULK, partition=int(index), on_delivery=lambda error, _: errors.append(error))
        while len(producer) > 500:
            producer.poll(0.05)
    if producer.flush(300) or any(errors):
        raise Failure(f"the topics cannot be filled: {next(filter(None, errors), 'no answer')}")


@dataclass
class Harm:
    """What happened to the writes of some time."""

    delays: list[float] = field(default_factory=list)
    """The seconds until each acknowledgement."""
    failed: int = 0
    fallen: set[tuple[Key, int]] = field(default_factory=set)
    """The partitions and brokers of the replicas that fell out of sync."""

    def percentile(self, percent: int) -> float:
        return sorted(self.delays)[len(self.delays) * percent // 100] if self.delays else float("inf")


class Application:
    """Writes to all partitions in turn with acks=all, without waiting for the answers, and watches which replicas are in sync."""

    def __init__(self, kafka: Kafka, keys: list[Key]) -> None:
        self.keys = keys
        self.harm = Harm()
        """A write counts for the time in which it was sent."""
        self.producer = Producer(kafka.settings(*kafka.children) | {"acks": "all", "linger.ms": 0, "message.timeout.ms": 120_000})
        self.admin = AdminClient(kafka.settings(*kafka.children))
        self.ends = threading.Event()
        self.threads = [threading.Thread(target=work, daemon=True) for work in (self.write, self.watch)]
        for thread in self.threads:
            thread.start()

    def begin(self) -> Harm:
        """Begins a new measurement."""
        self.harm = Harm()
        return self.harm

    def end(self) -> None:
        """Waits for the answers to all writes."""
        self.ends.set()
        for thread in self.threads:
            thread.join()
        self.producer.flush()

    def write(self) -> None:
        began = time.monotonic()
        for number in itertools.count():
            def note(error: KafkaError | None, message: Message, harm: Harm = self.harm) -> None:
                if error:
                    harm.failed += 1
                else:
                    harm.delays.append(message.latency())

            topic, index = self.keys[number * 7 % len(self.keys)]
            self.producer.produce(topic, bytes(MESSAGE_BYTES), partition=int(index), on_delivery=note)
            while (pause := began + number / MESSAGES_PER_SECOND - time.monotonic()) > 0:
                self.producer.poll(max(pause, 0.001))
            if self.ends.is_set():
                return

    def watch(self) -> None:
        """The brokers answer in turn, and may know different states. A replica counts once it has been in sync for five looks."""
        streaks: dict[tuple[Key, int], int] = {}
        while not self.ends.wait(0.5):
            topics = self.admin.list_topics(timeout=120).topics
            partitions = {key: topics[key[0]].partitions[int(key[1])] for key in self.keys}
            in_sync = {(key, broker): broker in each.isrs for key, each in partitions.items() for broker in each.replicas}
            self.harm.fallen |= {replica for replica, holds in in_sync.items() if not holds and streaks.get(replica, 0) >= 5}
            streaks = {replica: streaks.get(replica, 0) + 1 for replica, holds in in_sync.items() if holds}
