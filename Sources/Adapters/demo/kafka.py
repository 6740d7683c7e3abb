"""Kafka brokers. The first three are its controllers, too (KRaft)."""
import contextlib
import os
import shlex
import shutil
import socket
import struct
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Generator, Iterator
from pathlib import Path
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic

import kafka_properties
import kafka_quirks
from broker import ADAPTERS, TIMEOUT, Broker, Key, Publisher, Report, View
from children import Child, Failure, free_ports, output, wait_until

# Requests that the client library lacks, or sends to a broker of its own choice: their keys and versions.
METADATA, DESCRIBE_QUORUM, UNREGISTER_BROKER = (3, 7), (55, 0), (64, 0)
NOT_REGISTERED = 102
# The sources of settings that can change while Kafka runs: those of a topic, of a broker, and of all brokers.
DYNAMIC = (1, 2, 3)
CLUSTER_ID = "MusterDemonstration0AA"
JAVA = {"KAFKA_JVM_PERFORMANCE_OPTS": "-XX:+UseSerialGC -XX:TieredStopAtLevel=1", "KAFKA_JMX_OPTS": "-Djava.net.preferIPv4Stack=true"}


class Kafka(Broker):
    """Brokers n1 and so on, with the numbers 1 and so on. KAFKA_HOME has their programs, and the samples of their configuration."""

    title, kind = "Kafka", "partitions"
    errors = (KafkaException, OSError)
    queues = [(topic, str(number)) for topic, count in [("orders", 6), ("payments", 4), ("audit.2026", 1)] for number in range(count)]
    later = [("refunds", "0"), ("refunds", "1")]
    # As many topics have it: Kafka needs no majority, and neither does a repair.
    two_replicas = {"payments"}
    two_looks, failover = 15, 25
    heap = "512m"
    has_static_quorum = False
    quirks = frozenset([kafka_quirks.METADATA_ON_DATA])
    """The samples set no `metadata.log.dir`."""
    offered_quirks = kafka_quirks.ALL - {kafka_quirks.RESTARTED}
    """Those that a seed can add. Only a check that calls ``age`` can offer restarts."""

    def set_up(self) -> None:
        self.home = Path(os.environ.get("KAFKA_HOME", "/opt/kafka")).absolute()
        if not (self.home / "bin/kafka-run-class.sh").exists():
            raise Failure(f"{self.home} has no Kafka: set KAFKA_HOME to its folder, the one with bin and libs")
        ports = iter(free_ports(socket.SOCK_STREAM, len(self.names) + 3))
        self.ports, self.controllers = ({name: next(ports) for name in names} for names in (self.names, self.names[:3]))
        self.numbers = {name: number for number, name in enumerate(self.names, 1)}
        self.offsets: dict[Key, int] = {}
        self.newcomers: set[str] = set()
        """The controllers that join a running quorum."""
        self.corrected: set[str] = set()
        """The log directories that an operator has written as Kafka reports them."""
        self.edits: dict[str, dict[str, str]] = {name: {} for name in self.names}
        """What else an operator has set in each broker's properties."""

    def vary(self, seed: int) -> None:
        self.quirks |= kafka_quirks.draw(seed, self.offered_quirks)
        print(f"seed {seed}: {', '.join(sorted(self.quirks)) or 'tidy'}", file=sys.stderr, flush=True)

    def pack(self, muster: Path | None) -> None:
        if not shutil.which("javac"):
            raise Failure("javac is not in PATH")
        subprocess.run([ADAPTERS / "kafka/build", self.adapters], check=True)

    def address(self, name: str) -> str:
        return f"{self.hosts.address(name)}:{self.ports[name]}"

    def controller_address(self, name: str) -> str:
        return f"{self.hosts.address(name)}:{self.controllers[name]}"

    def disks(self, name: str) -> list[str]:
        """The folders for a node's data. Each stands for a file system."""
        return [str(self.hosts.disk(name))]

    def directories(self, *disks: str) -> list[str]:
        """The log directories on some disks, as Kafka reports them."""
        return [disk + suffix for disk in disks for suffix in (["/a", "/b"] if kafka_quirks.SHARED in self.quirks else [""])]

    def log_directories(self, name: str) -> list[str]:
        return self.directories(*self.disks(name))

    def configuration(self, name: str) -> dict[str, str]:
        """A node's properties: Kafka's sample, with what a cluster of several nodes needs, and the quirks."""
        roles = {"broker": ("PLAINTEXT", self.ports), "controller": ("CONTROLLER", self.controllers)}
        listeners = {role: f"{kind}://{self.hosts.address(name)}:{ports[name]}" for role, (kind, ports) in roles.items() if name in ports}
        settings = kafka_properties.shipped(self.home, ",".join(listeners))
        settings.pop("advertised.listeners", None)      # Kafka then advertises `listeners`
        paths = [path if path in self.corrected else kafka_quirks.spell(path, self.quirks) for path in self.log_directories(name)]
        settings |= {"node.id": str(self.numbers[name]), "listeners": ",".join(listeners.values()), "log.dirs": ",".join(paths)}
        if self.has_static_quorum or "controller.quorum.voters" in settings:
            settings.pop("controller.quorum.bootstrap.servers", None)
            settings["controller.quorum.voters"] = ",".join(self.voters())
        else:
            settings["controller.quorum.bootstrap.servers"] = ",".join(map(self.controller_address, self.controllers))
        # The first consumer creates this topic. With 50 partitions, it would outnumber those of the applications.
        settings |= {"offsets.topic.replication.factor": "3", "offsets.topic.num.partitions": "1"}
        if kafka_quirks.DEAD_THROTTLES in self.quirks:
            settings |= kafka_quirks.THROTTLE_LINES
        return settings | self.edits.get(name, {})

    def voters(self) -> list[str]:
        return [f"{self.numbers[name]}@{self.controller_address(name)}" for name in self.controllers]

    def configure(self, name: str) -> Path:
        """Writes a node's properties, and returns their file."""
        (self.directory / name).mkdir(exist_ok=True)
        kafka_properties.write(file := self.directory / name / "server.properties", self.configuration(name))
        return file

    def formatting(self, name: str) -> list[str]:
        """The options of `kafka-storage.sh format`, apart from the properties. A recreated controller has its former directory ID."""
        options = ["--cluster-id", CLUSTER_ID]
        if name not in self.controllers or "controller.quorum.voters" in self.configuration(name):
            return options
        if name in self.newcomers:
            return [*options, "--no-initial-controllers"]
        voters = [f"{voter}:MusterController{index:04}AA" for index, voter in enumerate(self.voters())]
        return [*options, "--initial-controllers", ",".join(voters)]

    def start(self, name: str) -> None:
        self.children[name] = self.launch(name)

    def launch(self, name: str) -> Child:
        """Formats the disks first, if all are empty."""
        file, tools = self.configure(name), self.home / "bin"
        # The shell becomes the broker, so that its process id is the broker's.
        steps = ["cd /", shlex.join(["exec", f"{tools}/kafka-run-class.sh", "kafka.Kafka", str(file)])]
        if not any(Path(path, "meta.properties").exists() for path in self.log_directories(name)):
            steps.insert(1, shlex.join([f"{tools}/kafka-storage.sh", "format", "--config", str(file), *self.formatting(name)]))
        return Child(
            [*self.hosts.enter(name), "bash", "-c", " && ".join(steps)], file.with_name("output.log"),
            self.environment | {"KAFKA_HEAP_OPTS": f"-Xmx{self.heap} -Xms64m", "LOG_DIR": str(file.parent)} | JAVA)

    def halt(self, name: str) -> None:
        """A controlled shutdown."""
        process = self.children[name].process
        process.terminate()
        process.wait(120)
        del self.children[name]

    def restart(self, name: str) -> None:
        self.halt(name)
        self.start_all([name])

    def is_replicated(self) -> bool:
        """Whether all running brokers report a leader and a full ISR for each of their partitions."""
        reports = self.reports(list(self.children))
        views = [view for report in reports.values() for view in report.views.values()]
        return len(reports) == len(self.children) and bool(views) and all(view.leader and view.in_sync == view.members for view in views)

    def age(self) -> None:
        """Restarts each broker and restores its leaders, if the seed has drawn that. Call it once the topics exist."""
        if kafka_quirks.RESTARTED in self.quirks:
            for name in list(self.children):
                self.restart(name)
                wait_until("all replicas to be in the ISR", self.is_replicated, 180)
            self.tool("kafka-leader-election.sh", self.names[0], "--election-type", "preferred", "--all-topic-partitions")

    def tool(self, program: str, name: str, *arguments: str | Path) -> str:
        """Runs one of Kafka's tools against a broker."""
        return output(
            [self.home / "bin" / program, "--bootstrap-server", self.address(name), *arguments],
            self.environment | JAVA | {"LOG_DIR": str(self.directory / name)})

    def wait(self, name: str) -> None:
        super().wait(name)
        client, deadline = AdminClient(self.settings(name)), time.monotonic() + 300
        while self.numbers[name] not in client.list_topics(timeout=30).brokers:
            if time.monotonic() > deadline:
                raise Failure(f"Kafka's controller did not register {name}")
            time.sleep(0.2)

    def adapter(self, name: str) -> list[str]:
        return [
            str(self.adapters / "kafka"), "--home", str(self.home), "--broker", str(self.numbers[name]), "--bootstrap", self.address(name)]

    def driver(self, name: str) -> dict[str, object]:
        return {"kind": "kafka", "kafka": {"bootstrap": [self.address(name)], "home": str(self.home)}}

    def node(self, name: str) -> str:
        return next(node for node, number in self.numbers.items() if number == int(name))

    def settings(self, *names: str) -> dict[str, object]:
        """For a client that begins with these brokers."""
        return {"bootstrap.servers": ",".join(map(self.address, names)), "log_level": 0}

    def factor(self, topic: str) -> int:
        """The replicas with which a topic is created."""
        return self.sizes.get((topic, "0"), 2 if topic in self.two_replicas else 3)

    def needs(self, topic: str) -> int:
        """A topic's `min.insync.replicas`."""
        return max(1, self.factor(topic) - 1)

    def topic_settings(self, topic: str) -> dict[str, str]:
        return {"min.insync.replicas": str(self.needs(topic))}

    def create(self, names: list[str], queues: list[Key], seconds: float) -> None:
        wishes = [
            NewTopic(topic, count, self.factor(topic), config=self.topic_settings(topic))
            for topic, count in Counter(topic for topic, _ in queues).items()]
        admin = AdminClient(self.settings(*names))      # if it is closed, Kafka forgets what it was asked for
        for wish in admin.create_topics(wishes, request_timeout=seconds).values():
            wish.result(seconds + 1)

    def declare(self, queues: list[Key]) -> None:
        self.create(list(self.children), queues, 60)

    def many(self, count: int) -> list[Key]:
        return [(f"q{number // 10}", str(number % 10)) for number in range(count)]

    def declare_many(self, count: int) -> list[Key]:
        self.declare(queues := self.many(count))
        return queues

    def spare(self, name: str) -> Key:
        return name, "0"

    def create_at(self, node: str, queue: Key) -> None:
        self.create([node], [queue], TIMEOUT)

    def delete_at(self, node: str, queue: Key) -> None:
        admin = AdminClient(self.settings(node))
        try:
            admin.delete_topics([queue[0]], request_timeout=TIMEOUT)[queue[0]].result(TIMEOUT + 1)
        except KafkaException as error:
            if error.args[0].code() != KafkaError.UNKNOWN_TOPIC_OR_PART:
                raise

    def forget(self, name: str, at: str) -> None:
        answer = ask(self.hosts.address(at), self.ports[at], UNREGISTER_BROKER, struct.pack(">xix", self.numbers[name]), TIMEOUT)
        if (error := answer.take("x4xh")[0]) not in (0, NOT_REGISTERED):
            raise OSError(f"Kafka returned error {error}")

    def group_settings(self, node: str) -> dict[str, str]:
        admin = AdminClient(self.settings(node))
        cluster = admin.list_topics(timeout=30)
        requests = [[ConfigResource("topic", topic) for topic in cluster.topics]]
        requests += [[ConfigResource("broker", str(number))] for number in cluster.brokers]
        settings = {}
        for request in requests:
            for resource, answer in admin.describe_configs(request).items():
                with contextlib.suppress(KafkaException):       # a topic may just have been deleted
                    entries = answer.result(30).items()
                    settings[resource.name] = str(sorted((key, entry.value) for key, entry in entries if entry.source in DYNAMIC))
        return settings

    def report(self, name: str) -> Report:
        answer = ask(self.hosts.address(name), self.ports[name], METADATA, struct.pack(">i?", -1, False), self.report_seconds)
        views = {}
        for _ in range(answer.take("4xi")[0]):      # the brokers: number, host, port, rack
            answer.take("i"), answer.text(), answer.take("i"), answer.text()
        answer.text()
        for _ in range(answer.take("4xi")[0]):
            answer.take("h")
            topic = answer.text()
            for _ in range(answer.take("xi")[0]):
                index, leader, epoch = answer.take("2xiii")
                members, in_sync, _offline = ([self.node(each) for each in answer.take(f"{answer.take('i')[0]}i")] for _ in range(3))
                if name in members:
                    views[topic, str(index)] = View(
                        self.node(leader) if leader >= 0 else None, sorted(members), sorted(in_sync), self.factor(topic),
                        self.needs(topic), epoch, members[0], members)
        return Report(views, name in self.controllers and self.leads_quorum(name))

    def leads_quorum(self, name: str) -> bool:
        """Only the active controller describes the quorum without an error."""
        topic = b"\x13__cluster_metadata"
        request = b"\0\x02" + topic + struct.pack(">Bixxx", 2, 0)
        answer = ask(self.hosts.address(name), self.controllers[name], DESCRIBE_QUORUM, request, self.report_seconds)
        return answer.take("xh") == (0,) and answer.take(f"x{len(topic)}xx4xh") == (0,)

    def publisher(self, node: str, queue: Key) -> Publisher:
        return Sender(Producer(self.settings(node) | {
            "acks": "all", "enable.idempotence": True, "linger.ms": 0, "message.timeout.ms": TIMEOUT * 1000}), queue, self.key)

    def key(self, number: int) -> bytes | None:
        """The key of a message."""
        return None

    def consumer(self, *names: str) -> Consumer:
        return Consumer(self.settings(*names) | {"group.id": "demo", "enable.auto.commit": False})

    def consume(self, node: str, queue: Key) -> Generator[int | None, None, None]:
        with contextlib.closing(self.consumer(node)) as consumer:
            consumer.assign([TopicPartition(queue[0], int(queue[1]), self.offsets.get(queue, 0))])
            heard = time.monotonic()
            while time.monotonic() - heard < 2 * TIMEOUT:
                if (message := consumer.poll(1)) and not message.error():
                    yield int(message.value().partition(b":")[0])
                    heard, self.offsets[queue] = time.monotonic(), message.offset() + 1
                yield None

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        consumer = self.consumer(*self.children)
        first, end = consumer.get_watermark_offsets(TopicPartition(queue[0], int(queue[1])), timeout=30)
        consumer.assign([TopicPartition(queue[0], int(queue[1]), first)])
        offset = first - 1
        while offset + 1 < end:
            message = consumer.poll(30)
            if message is None:
                break
            if not message.error():
                offset = message.offset()
                yield int(message.value().partition(b":")[0])
        consumer.close()


class Answer:
    """The bytes of a broker's answer that are not read yet."""

    def __init__(self, data: bytes) -> None:
        self.data = memoryview(data)

    def take(self, form: str) -> tuple[Any, ...]:
        size = struct.calcsize(f">{form}")
        if len(self.data) < size:
            raise ConnectionError("the broker's response is truncated")
        head, self.data = self.data[:size], self.data[size:]
        return struct.unpack(f">{form}", head)

    def text(self) -> str:
        return str(self.take(f"{max(0, self.take('h')[0])}s")[0].decode())


def ask(host: str, port: int, kind: tuple[int, int], body: bytes, seconds: float) -> Answer:
    """Sends one request to this very node. The bodies of newer requests and answers begin with the end of their header, a zero."""
    request = struct.pack(">hhih", *kind, 0, -1) + body
    with socket.create_connection((host, port), seconds) as connection, connection.makefile("rb") as stream:
        connection.sendall(struct.pack(">i", len(request)) + request)
        size, _ = Answer(stream.read(8)).take("ii")
        return Answer(stream.read(size - 4))


class Sender(Publisher):
    """Writes to one partition, and waits until all replicas that are in sync have each message."""

    def __init__(self, producer: Producer, queue: Key, key: Callable[[int], bytes | None]) -> None:
        self.producer = producer
        self.key = key
        self.topic, self.partition = queue[0], int(queue[1])

    def publish(self, number: int, body: bytes) -> None:
        errors: list[KafkaError | None] = []

        def take(error: KafkaError | None, message: Message) -> None:
            errors.append(error)

        self.producer.produce(self.topic, b"%d:%s" % (number, body), self.key(number), partition=self.partition, on_delivery=take)
        while not errors:
            self.producer.poll(1)
        if errors[0]:
            raise KafkaException(errors[0])

    def close(self) -> None:
        self.producer.purge()
