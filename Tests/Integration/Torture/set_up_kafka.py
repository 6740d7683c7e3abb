"""Kafka with its features."""
import os
import re
import shutil
import struct
from collections.abc import Callable, Iterator
from pathlib import Path

from confluent_kafka.admin import AdminClient, ConfigResource

import kafka_quirks
import log_dirs
from broker import TIMEOUT, Key
from children import Failure, output, wait_for_port
from fetchers import logged_failures
from history import Damage, Look
from kafka import JAVA, Kafka, ask
from network import DISK_BYTES, run
from plan import NODES
from set_up import Backlogs, Extra, SetUp
from traffic import Application

DELETE_RECORDS = (21, 1)
# Each host has an address of its own, so these are free.
AGENT_PORT, CONTROLLER_PORT = 9094, 9093
IDS = dict(zip(NODES, [0, 2, 10, 9, 1003, 2_000_000_000], strict=True))
COMPACTED = [("profiles", "0"), ("profiles", "1")]
SMALL_DISKS = (160 << 20, 160 << 20, 80 << 20)
MECHANISM, USER = "SCRAM-SHA-512", "muster"
# The rights that config/manual/kafka.md tells an operator to grant.
RIGHTS = {
    "--cluster": ["Describe", "Alter", "DescribeConfigs", "AlterConfigs"], "--topic=*": ["Describe", "DescribeConfigs", "AlterConfigs"]}


class Featured(SetUp, Kafka):
    """With ACLs the agents have a listener of their own. All that comes through the other listeners is allowed."""

    offered_quirks = frozenset([kafka_quirks.SLASH, kafka_quirks.RELATIVE, kafka_quirks.DEAD_THROTTLES])

    def set_up(self) -> None:
        super().set_up()
        self.has_static_quorum = "dynamic-quorum" not in self.features
        if "id-gaps" in self.features:
            self.numbers = dict(IDS)
        if self.outsiders:
            self.controllers = dict.fromkeys(self.outsiders, CONTROLLER_PORT)
            self.numbers |= {name: number for number, name in enumerate(self.outsiders, 100)}
        for name in self.names if "two-disks" in self.features else []:
            run(f"mkdir {self.second_disk(name)}", f"mount -t tmpfs -o size={DISK_BYTES // 2} tmpfs {self.second_disk(name)}")
        self.password = "not-a-secret"
        self.login = self.directory / "client.properties"
        self.login.write_text(f"""\
security.protocol=SASL_PLAINTEXT
sasl.mechanism={MECHANISM}
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="{USER}" password="{self.password}";
""")

    def second_disk(self, name: str) -> str:
        """No fault makes it small."""
        return f"{self.hosts.disk(name)}2"

    def disks(self, name: str) -> list[str]:
        return super().disks(name) + [self.second_disk(name)] * ("two-disks" in self.features and name in self.names)

    def agent_address(self, name: str) -> str:
        return f"{self.hosts.address(name)}:{AGENT_PORT}"

    def configuration(self, name: str) -> dict[str, str]:
        settings, has, is_broker = super().configuration(name), self.features.__contains__, name in self.names
        if has("acls"):
            settings["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
            settings["super.users"] = "User:ANONYMOUS"
        if has("acls") and is_broker:
            settings["listeners"] += f",AGENTS://{self.agent_address(name)}"
            settings["listener.security.protocol.map"] += ",AGENTS:SASL_PLAINTEXT"
            settings |= {
                "sasl.enabled.mechanisms": MECHANISM,
                f"listener.name.agents.{MECHANISM.lower()}.sasl.jaas.config":
                    "org.apache.kafka.common.security.scram.ScramLoginModule required;"}
        if has("compacted"):
            settings |= {"log.cleaner.backoff.ms": "3000"}
        if has("racks") and is_broker:
            settings["broker.rack"] = self.racks[name]
        return settings

    def formatting(self, name: str) -> list[str]:
        user = ["--add-scram", f"{MECHANISM}=[name={USER},password={self.password}]"]
        return super().formatting(name) + user * ("acls" in self.features and name in self.controllers)

    def start_outsiders(self) -> None:
        """A broker gives up if it finds no controller within a minute."""
        self.outside = {name: self.launch(name) for name in self.outsiders}
        for name, child in self.outside.items():
            wait_for_port(child, CONTROLLER_PORT, f"the controller {name}", 300, self.hosts.address(name))

    def leads_quorum_outside(self, name: str) -> bool:
        return self.leads_quorum(name)

    def driver(self, name: str) -> dict[str, object]:
        if "acls" not in self.features:
            return super().driver(name)
        settings = {"bootstrap": [self.agent_address(name)], "home": str(self.home), "command_config": str(self.login)}
        return {"kind": "kafka", "kafka": settings}

    def empty(self, name: str, at: str) -> None:
        if "two-disks" in self.features:
            run(f"find {self.second_disk(name)} -mindepth 1 -delete")

    def stop_replica(self, node: str, queue: Key) -> None:
        """The broker has the index mapped, so its next entry fails, within 4 KiB of records. The follower then stops fetching."""
        for path in self.log_directories(node):
            for index in Path(path).glob(f"{'-'.join(queue)}/*.index"):
                os.truncate(index, 0)

    def fetcher_failures(self, node: str) -> list[tuple[str, Key | None]]:
        return [(self.node(leader), queue) for leader, queue in logged_failures(self.children[node].log.read_text(errors="replace"))]

    # Topics

    def topic_settings(self, topic: str) -> dict[str, str]:
        compaction = {"cleanup.policy": "compact", "segment.bytes": "1048576", "segment.ms": "20000", "min.cleanable.dirty.ratio": "0.001"}
        return super().topic_settings(topic) | (compaction if topic == COMPACTED[0][0] else {})

    def key(self, number: int) -> bytes | None:
        """All odd messages have the same one."""
        return b"odd" if number % 2 else b"%d" % number

    def furnish(self) -> list[Extra]:
        for resource, rights in RIGHTS.items() if "acls" in self.features else []:
            grants = [f"--operation={right}" for right in rights]
            self.tool("kafka-acls.sh", NODES[0], "--add", f"--allow-principal=User:{USER}", resource, *grants)
        if "compacted" not in self.features:
            return []
        self.declare(COMPACTED)
        return [Extra(queue, 8) for queue in COMPACTED]

    def due(self, application: Application) -> set[int]:
        return {number for number in application.confirmed if number % 2 == 0 or application.queue not in COMPACTED}

    # What is in effect, and what is damaged

    def proofs(self) -> dict[str, Callable[[], bool]]:
        first = NODES[0]
        return {
            "id-gaps": lambda: self.ids(first) == {IDS[each] for each in self.children},
            "controllers": lambda: self.setting(first, "process.roles") == "broker" and any(map(self.leads_quorum, self.outside)),
            "acls": self.refuses_an_agent,
            "two-disks": lambda: len(log_dirs.describe(self, first)) == 2,
            "compacted": self.has_compacted,
            "racks": lambda: self.setting(first, "broker.rack") == self.racks[first],
            "dynamic-quorum": lambda: bool(
                re.search(r"kraft\.version.*FinalizedVersionLevel: 1", self.tool("kafka-features.sh", first, "describe")))}

    def ids(self, name: str) -> set[int]:
        return set(AdminClient(self.settings(name)).list_topics(timeout=10).brokers)

    def setting(self, name: str, key: str) -> str:
        admin, broker = AdminClient(self.settings(name)), ConfigResource("broker", str(self.numbers[name]))
        return str(admin.describe_configs([broker])[broker].result(10)[key].value)

    def has_compacted(self) -> bool:
        numbers = list(self.read(COMPACTED[0], 0))
        return sum(number % 2 for number in numbers) + 4 < sum(1 - number % 2 for number in numbers)

    def refuses_an_agent(self) -> bool:
        """Whether the agents' user is let in, and may not create a topic."""
        command = [self.home / "bin/kafka-topics.sh", "--bootstrap-server", self.agent_address(NODES[0]), "--command-config", self.login]
        try:
            output([*map(str, command), "--create", "--topic", "forbidden"], self.environment | JAVA | {"LOG_DIR": str(self.directory)})
        except Failure as error:
            return "TopicAuthorizationException" in str(error) or "Authorization failed" in str(error)
        return False

    def damage(self, look: Look) -> Iterator[Damage]:
        yield from super().damage(look)
        if "racks" in self.features:
            yield from self.lost_racks(look)


class Backlogged(Backlogs, Kafka):
    """Kafka deletes only whole segments, and only when it checks the retention."""

    offered_quirks = Featured.offered_quirks

    def configuration(self, name: str) -> dict[str, str]:
        return super().configuration(name) | {"log.retention.check.interval.ms": "2000", "log.segment.bytes": "1048576"}

    def trim(self, leader: str, queue: Key) -> None:
        topic = queue[0].encode()
        request = struct.pack(f">ih{len(topic)}siiqi", 1, len(topic), topic, 1, int(queue[1]), self.offsets.get(queue, 0), 0)
        # It has no timeout, so Kafka does not wait for the followers.
        ask(self.hosts.address(leader), self.ports[leader], DELETE_RECORDS, request, TIMEOUT)


class SmallDisks(SetUp, Kafka):
    """The set-up of a disk day. Faults shrink only the first disk, which has the metadata, too."""

    has_static_quorum = True
    offered_quirks = frozenset([kafka_quirks.DEAD_THROTTLES])

    def set_up(self) -> None:
        super().set_up()
        self.moved: set[str] = set()
        """The folders of the future replicas that were seen. Each move has its own."""
        self.hosts.disk_bytes = SMALL_DISKS[0]
        for name in self.names:
            self.hosts.resize(name)
            for path, size in zip(self.disks(name)[1:], SMALL_DISKS[1:], strict=True):
                run(f"mkdir {path}", f"mount -t tmpfs -o size={size} tmpfs {path}")

    def disks(self, name: str) -> list[str]:
        return [f"{self.hosts.disk(name)}{suffix}" for suffix in ("", "2", "3")]

    def configuration(self, name: str) -> dict[str, str]:
        return super().configuration(name) | {"log.segment.delete.delay.ms": "5000"}

    def empty(self, name: str, at: str) -> None:
        run(*(f"find {path} -mindepth 1 -delete" for path in self.disks(name)[1:]))

    def held(self, name: str) -> dict[str, dict[Key, int]]:
        """The replicas on each disk; empty if the broker does not answer."""
        try:
            return {path: disk.replicas for path, disk in log_dirs.describe(self, name).items()}
        except self.errors:
            return {}

    def leftovers(self, names: list[str]) -> list[str]:
        try:
            return log_dirs.leftovers(self, names)
        except self.errors as error:
            return [f"the brokers do not describe their disks: {error}"]

    def damage(self, look: Look) -> Iterator[Damage]:
        """Reads the file systems, which answer during any fault. The judge has its own rule for a disk that a fault has shrunk."""
        for name in list(self.children):
            for path, size in zip(self.disks(name), SMALL_DISKS, strict=True):
                self.moved |= {future.name for future in Path(path).glob("*-future")}
                if (usage := shutil.disk_usage(path)).total == size and usage.free < size // 100:
                    yield Damage(f"the disk {path} is full")
