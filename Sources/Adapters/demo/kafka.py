"""Kafka brokers on loopback, with one controller (KRaft) that no agent stands beside."""
import os
import shutil
import socket
import subprocess
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from broker import ADAPTERS, Broker, Key, Publisher
from children import Child, Failure, free_ports, wait_for_port

CONTROLLER = "controller"


class Kafka(Broker):
    """Brokers n1 and so on, with the numbers 1 and so on. KAFKA_HOME has their programs."""

    title, kind = "Kafka", "partitions"
    errors = (KafkaException,)
    queues = [(topic, str(number)) for topic, count in [("orders", 6), ("payments", 4), ("audit.2026", 1)] for number in range(count)]
    later = [("refunds", "0"), ("refunds", "1")]
    # As many topics have it: Kafka needs no majority, and neither does a repair.
    two_replicas = {"payments"}

    def __init__(self, directory: Path, names: list[str]) -> None:
        super().__init__(directory, names)
        self.home = Path(os.environ.get("KAFKA_HOME", "/opt/kafka"))
        if not (self.home / "bin/kafka-run-class.sh").exists():
            raise Failure(f"{self.home} has no Kafka: set KAFKA_HOME to its folder, the one with bin and libs")
        if not shutil.which("javac"):
            raise Failure("javac is not in PATH")
        subprocess.run([ADAPTERS / "kafka/build", directory / "adapter"], check=True)
        self.environment["MUSTER_ADAPTERS"] = str(directory / "adapter")
        nodes = [*names, CONTROLLER]
        self.ports = dict(zip(nodes, free_ports(socket.SOCK_STREAM, len(nodes))))
        self.numbers = {name: number for number, name in enumerate(nodes, 1)}
        self.start(CONTROLLER)
        self.controller = self.children.pop(CONTROLLER)
        wait_for_port(self.controller, self.ports[CONTROLLER], "Kafka's controller", 300)

    def start(self, name: str) -> None:
        home, number, is_broker = self.directory / name, self.numbers[name], name != CONTROLLER
        home.mkdir()
        settings = home / "server.properties"
        settings.write_text(f"""\
process.roles={"broker" if is_broker else "controller"}
node.id={number}
controller.quorum.voters={self.numbers[CONTROLLER]}@127.0.0.1:{self.ports[CONTROLLER]}
controller.listener.names=CONTROLLER
listeners={"PLAINTEXT" if is_broker else "CONTROLLER"}://127.0.0.1:{self.ports[name]}
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
log.dirs={home}/data
auto.create.topics.enable=false
num.network.threads=1
num.io.threads=2
background.threads=2
log.cleaner.enable=false
""")
        # The shell becomes the broker, so that its process id is the broker's.
        run = 'bin=$1; "$bin/kafka-storage.sh" format -t "$2" -c "$3" && exec "$bin/kafka-run-class.sh" kafka.Kafka "$3"'
        self.children[name] = Child(
            ["sh", "-c", run, "sh", self.home / "bin", "MusterDemonstration0AA", settings], home / "output.log", self.environment | {
                "KAFKA_HEAP_OPTS": "-Xmx256m -Xms64m", "KAFKA_JVM_PERFORMANCE_OPTS": "-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
                "KAFKA_JMX_OPTS": "-Djava.net.preferIPv4Stack=true", "LOG_DIR": str(home)})

    def wait(self, name: str) -> None:
        wait_for_port(self.children[name], self.ports[name], f"Kafka on {name}", 300)
        client, deadline = self.admin(), time.monotonic() + 300
        while self.numbers[name] not in client.list_topics(timeout=30).brokers:
            if time.monotonic() > deadline:
                raise Failure(f"Kafka's controller does not let {name} in")
            time.sleep(0.2)

    def adapter(self, name: str) -> list[str]:
        return [
            str(self.directory / "adapter/kafka"), "--home", str(self.home), "--broker", str(self.numbers[name]),
            "--bootstrap", f"127.0.0.1:{self.ports[name]}"]

    def driver(self, name: str) -> dict[str, object]:
        return {
            "kind": "kafka", "kafka": {"bootstrap": [f"127.0.0.1:{self.ports[name]}"], "home": str(self.home)},
            # All of them start at once here, and no machine may have a core for each.
            "adapter": {"interval": "1s", "look_timeout": "90s", "change_timeout": "90s", "expire_after": "2m"}}

    def node(self, name: str) -> str:
        return self.names[int(name) - 1]

    def settings(self, first: int = 0) -> dict[str, object]:
        """For a client that begins with some broker."""
        addresses = [f"127.0.0.1:{self.ports[name]}" for name in self.children]
        first %= len(addresses)
        return {"bootstrap.servers": ",".join(addresses[first:] + addresses[:first]), "log_level": 0}

    def admin(self) -> AdminClient:
        return AdminClient(self.settings())

    def declare(self, queues: list[Key]) -> None:
        counts = Counter(topic for topic, _ in queues)
        wishes = [NewTopic(topic, count, 2 if topic in self.two_replicas else 3) for topic, count in counts.items()]
        admin = self.admin()        # if it is closed, Kafka forgets what it was asked for
        for wish in admin.create_topics(wishes).values():
            wish.result(60)

    def publisher(self, queue: Key, first: int) -> Publisher:
        return Sender(Producer(self.settings(first) | {
            "acks": "all", "enable.idempotence": True, "linger.ms": 0, "message.timeout.ms": 60_000}), queue)

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        consumer = Consumer(self.settings() | {"group.id": "demo", "enable.auto.commit": False})
        place = TopicPartition(queue[0], int(queue[1]), 0)
        _, end = consumer.get_watermark_offsets(place, timeout=30)
        consumer.assign([place])
        offset = -1
        while offset + 1 < end:
            message = consumer.poll(30)
            if message is None:
                break
            if not message.error():
                offset = message.offset()
                yield int(message.value().partition(b":")[0])
        consumer.close()

    def everything(self) -> list[Child]:
        return [*super().everything(), self.controller]


class Sender(Publisher):
    """Writes to one partition, and waits until all replicas that are in sync have each message."""

    def __init__(self, producer: Producer, queue: Key) -> None:
        self.producer = producer
        self.topic, self.partition = queue[0], int(queue[1])

    def publish(self, number: int, body: bytes) -> None:
        errors: list[KafkaError | None] = []

        def take(error: KafkaError | None, message: Message) -> None:
            errors.append(error)

        self.producer.produce(self.topic, b"%d:%s" % (number, body), partition=self.partition, on_delivery=take)
        while not errors:
            self.producer.poll(1)
        if errors[0]:
            raise KafkaException(errors[0])

    def close(self) -> None:
        self.producer.flush(10)
