"""Three real brokers with three small disks each, for check-disks."""
import contextlib
import shutil
import threading
import time

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic

import kafka_quirks
import log_dirs
from broker import Key
from children import Failure, wait_until
from disks_host import DISK_BYTES, Mounted
from traffic import Application, Traffic

NAMES = ["n1", "n2", "n3"]
MESSAGE_BYTES = 2_000
# For each disk a topic, and the megabytes of its partitions. Each size occurs twice on each broker: 90, 40 and 10 %.
TOPICS = {"first": [47, 36, 30, 23, 18, 13, 8, 4], "second": [39, 25, 16], "third": [20]}


class Brokers(Mounted):
    """Unless the seed puts the metadata on the first disk, it is on a further one."""

    queues = [(topic, str(number)) for topic, sizes in TOPICS.items() for number in range(len(NAMES) * len(sizes))]
    two_replicas = set(TOPICS)
    quirks = frozenset[str]()
    deletes_after = 60
    """Kafka's default."""

    def set_up(self) -> None:
        super().set_up()
        self.controllers = {NAMES[0]: self.controllers[NAMES[0]]}
        for name in NAMES:
            self.mounted[name] = [self.mount(f"{name}.{topic}") for topic in TOPICS]

    def configuration(self, name: str) -> dict[str, str]:
        apart = {} if kafka_quirks.METADATA_ON_DATA in self.quirks else {"metadata.log.dir": str(self.hosts.disk(name))}
        return apart | super().configuration(name) | {
            "log.retention.check.interval.ms": "2000", "log.segment.delete.delay.ms": str(self.deletes_after * 1000)}

    def places(self) -> dict[tuple[str, Key], str]:
        """The log directory of each replica."""
        return {(name, queue): path for name in NAMES for path, disk in log_dirs.describe(self, name).items() for queue in disk.replicas}

    def percents(self, name: str) -> list[float]:
        return [round(100 * usage.used / usage.total, 1) for usage in map(shutil.disk_usage, self.disks(name))]

    def fill(self) -> Traffic:
        """Starts the brokers, puts each topic on its disk, and goes on writing."""
        self.start_all(NAMES)
        admin = AdminClient(self.settings(*NAMES))
        for topic, sizes in TOPICS.items():
            lists = [[number % 3 + 1, (number + 1) % 3 + 1] for number in range(3 * len(sizes))]
            admin.create_topics([NewTopic(topic, len(lists), replica_assignment=lists)])[topic].result(60)

        def home(name: str, queue: Key) -> str:
            paths = self.directories(f"{self.directory}/{name}.{queue[0]}")
            return paths[int(queue[1]) % len(paths)]

        def are_placed() -> bool:
            places = self.places()
            strays = [replica for replica, path in places.items() if path != home(*replica)]
            for name, queue in strays:
                log_dirs.move(self, name, queue, home(name, queue))
            return len(places) == 2 * len(self.queues) and not strays

        wait_until("the replicas to be on their disks", are_placed, 120)
        # Muster estimates writes from the mean size of a message, so all have the same one.
        producer, traffic = Producer(self.settings(*NAMES)), Traffic(self, MESSAGE_BYTES, pause=1)
        for topic, number in self.queues:
            for _ in range(TOPICS[topic][int(number) // 3] * 1_000_000 // MESSAGE_BYTES):
                producer.produce(topic, b"-1:".ljust(MESSAGE_BYTES), partition=int(number))
            if producer.flush(120):
                raise Failure("Kafka takes no messages")
        self.age()
        for queue in self.queues:
            traffic.add(Application(queue))
        return traffic


class Meter(contextlib.AbstractContextManager["Meter"]):
    """Measures what the brokers copy between their disks, without asking Muster."""

    def __init__(self, kafka: Brokers) -> None:
        self.kafka = kafka
        self.copied = 0
        self.times: list[float] = []
        """When a copy was seen to run or to end."""
        self.fullest = 0.0
        self.places = kafka.places()
        self.is_over = threading.Event()
        self.thread = threading.Thread(target=self.watch, daemon=True)
        self.thread.start()

    def __exit__(self, *_: object) -> None:
        self.is_over.set()
        self.thread.join()
        self.sample()

    def watch(self) -> None:
        while not self.is_over.wait(0.5):
            self.sample()

    def sample(self) -> None:
        for name in NAMES:
            self.fullest = max(self.fullest, *self.kafka.percents(name))
            with contextlib.suppress(OSError):      # it is restarting
                for path, disk in log_dirs.describe(self.kafka, name).items():
                    arrived = [queue for queue in disk.replicas if self.places.get((name, queue)) != path]
                    self.places |= {(name, queue): path for queue in arrived}
                    self.copied += sum(disk.replicas[queue] for queue in arrived)
                    if arrived or disk.futures:
                        self.times.append(time.monotonic())

    @property
    def rate(self) -> float:
        return self.copied / (self.times[-1] - self.times[0])


def fewest_bytes(kafka: Brokers) -> float:
    """A lower bound for the copies that bring all disks within five points of their broker's mean."""
    points = 0.0
    for percents in map(kafka.percents, NAMES):
        mean = sum(percents) / len(percents)
        points += max(sum(max(0, sign * (each - mean) - 5) for each in percents) for sign in (1, -1))
    return points / 100 * DISK_BYTES
