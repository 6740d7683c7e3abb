"""What a check asks a real Kafka after it has removed something."""
import re
import time

from confluent_kafka.admin import AdminClient

from children import output, wait_until
from kafka import JAVA, Kafka
from kafka_stand_in import expect


def fetching_voters(kafka: Kafka) -> dict[int, str]:
    """The directory ID of each voter. One that has not fetched for 30 s is reported as silent."""
    lines = kafka.tool("kafka-metadata-quorum.sh", kafka.turn(0), "describe", "--replication").splitlines()[1:]
    return {
        int(words[0]): words[1] if time.time() - int(words[4]) / 1000 < 30 else "silent"
        for words in map(str.split, lines) if words[-1] != "Observer"}


def registered(kafka: Kafka) -> set[int]:
    command = [str(kafka.home / "bin/kafka-cluster.sh"), "list-endpoints", "--include-fenced-brokers", "-b", kafka.address(kafka.turn(0))]
    return set(map(int, re.findall(r"^\d+", output(command, kafka.environment | JAVA), re.MULTILINE)))


def expect_whole(kafka: Kafka) -> dict[int, str]:
    """Kafka has all partitions in sync and all controllers, and no broker that has gone. Returns the voters' directory IDs."""
    wait_until("all replicas to be in the ISR", kafka.is_replicated, 180)
    topics = AdminClient(kafka.settings(*kafka.children)).list_topics(timeout=30).topics
    found = [(topic, str(index)) for topic in topics if not topic.startswith("__") for index in topics[topic].partitions]
    expect("the partitions", sorted(found), sorted(kafka.queues))
    expect("the registered brokers", registered(kafka), {kafka.numbers[name] for name in kafka.children})
    voters = fetching_voters(kafka)
    expect(
        "the voters, and whether they fetch", {number: directory != "silent" for number, directory in voters.items()},
        {kafka.numbers[name]: True for name in kafka.controllers})
    return voters
