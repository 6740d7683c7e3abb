"""Kafka's own tools: kafka-reassign-partitions and kafka-leader-election."""
import json
from pathlib import Path

from confluent_kafka.admin import AdminClient, ConfigResource

from broker import Key, View
from kafka import Kafka
from own_tools import Placement, Tools


class KafkaTools(Tools):
    broker: Kafka

    def __init__(self, broker: Kafka) -> None:
        super().__init__(broker)
        broker.heap = "1g"

    def file(self, goal: Placement, has_replicas: bool) -> Path:
        path = self.broker.directory / "partitions.json"
        numbers = self.broker.numbers
        path.write_text(json.dumps({"version": 1, "partitions": [
            {"topic": topic, "partition": int(index)} | ({"replicas": [numbers[name] for name in names]} if has_replicas else {})
            for (topic, index), names in goal.items()]}))
        return path

    def move(self, now: Placement, goal: Placement) -> None:
        if goal:
            self.broker.tool("kafka-reassign-partitions.sh", self.first, "--execute", "--reassignment-json-file", self.file(goal, True))

    def lead(self, goal: Placement) -> None:
        if goal:
            self.move(goal, goal)
            self.broker.tool(
                "kafka-leader-election.sh", self.first, "--election-type", "preferred", "--path-to-json-file", self.file(goal, False))

    def groups(self) -> dict[Key, View]:
        """A follower knows as much as the leader, so one broker need not be asked."""
        reports = self.broker.reports([name for name in self.broker.names if name in self.broker.children][:-1])
        return {key: view for report in reports.values() for key, view in report.views.items() if view.leader}

    def settings(self) -> dict[str, str]:
        """All that are not Kafka's defaults, also empty ones."""
        admin = AdminClient(self.broker.settings(self.first))
        topics = [ConfigResource("topic", topic) for topic in admin.list_topics(timeout=60).topics]
        # Only a broker itself answers for its settings.
        brokers = {f"at {name}": ConfigResource("broker", str(self.broker.numbers[name])) for name in self.broker.children}
        answers = {f"of {topic.name}": answer for topic, answer in admin.describe_configs(topics).items()} | {
            where: admin.describe_configs([broker])[broker] for where, broker in brokers.items()}
        return {
            f"{entry.name}, {where}": str(entry.value)
            for where, answer in answers.items() for entry in answer.result(60).values() if not entry.is_default}
