"""Follows Muster's advice on a cordon that a real Kafka ignores, and tests whether a cordon has an effect."""
import re

from confluent_kafka.admin import AdminClient, NewTopic

import log_dirs
from children import wait_until
from kafka import Kafka
from kafka_stand_in import expect

ADVICE = re.compile(
    r"Kafka ignores a cordon of \S+ on broker (?P<broker>\d+), because log\.dirs spells it '(?P<spelling>\S+)': "
    r"write '(?P<path>\S+)' in log\.dirs, restart the broker, and repeat the drain")
PROBE = "cordon-probe"


def entries(kafka: Kafka, name: str) -> list[str]:
    return kafka.configuration(name)["log.dirs"].split(",")


def is_misspelled(kafka: Kafka, name: str) -> bool:
    return entries(kafka, name) != kafka.log_directories(name)


def follow_advice(kafka: Kafka, printed: str) -> bool:
    """Returns whether there was any. The caller then repeats its command."""
    advice = {(kafka.node(each["broker"]), each["spelling"], each["path"]) for each in ADVICE.finditer(" ".join(printed.split()))}
    for name, spelling, path in advice:
        expect(f"whether log.dirs of {name} has {spelling}", spelling in entries(kafka, name) and spelling != path, True)
        kafka.corrected.update(kafka.log_directories(name) if "Its other such entries need the same" in printed else [path])
        print(f"  as advised, {name} has {path} in place of {spelling}", flush=True)
    for name in sorted({name for name, _, _ in advice}):
        kafka.restart(name)
        wait_until("all replicas to be in the ISR", kafka.is_replicated, 180)
        kafka.tool("kafka-leader-election.sh", name, "--election-type", "preferred", "--all-topic-partitions")
    return bool(advice)


def expect_enforced(kafka: Kafka, name: str, paths: list[str]) -> None:
    """A new topic avoids these empty directories. Without a cordon, Kafka would fill them first."""
    def holders() -> list[tuple[str, str]]:
        disks = [(node, path, disk) for node in kafka.children for path, disk in log_dirs.describe(kafka, node).items()]
        return [(node, path) for node, path, disk in disks for topic, _ in disk.replicas if topic == PROBE]

    admin, count = AdminClient(kafka.settings(*kafka.children)), 2 * len(kafka.children)
    admin.create_topics([NewTopic(PROBE, count, 1)])[PROBE].result(60)
    wait_until("the partitions of a new topic", lambda: len(holders()) == count, 60)
    expect(f"the cordoned directories of {name} with new partitions", {path for node, path in holders() if node == name} & {*paths}, set())
    admin.delete_topics([PROBE])[PROBE].result(60)
    wait_until("the deletion of that topic", lambda: not holders(), 60)
