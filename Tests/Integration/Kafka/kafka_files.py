"""Feeds `muster apply` what a real kafka-reassign-partitions.sh has just printed."""
import json
from collections.abc import Callable

import log_dirs
from children import wait_until
from kafka import Kafka
from kafka_stand_in import expect

Assignment = dict[int, list[tuple[int, str]]]
"""For each partition, the broker and the log directory of each replica, in order."""


def documents(printed: str) -> list[str]:
    return [line for line in printed.splitlines() if line.startswith("{")]


class ToolFiles:
    def __init__(self, kafka: Kafka, apply: Callable[..., object]) -> None:
        """`apply` gets the arguments of that command, and fails unless it succeeds."""
        self.kafka, self.apply = kafka, apply

    def tool(self, *words: str) -> str:
        return self.kafka.tool("kafka-reassign-partitions.sh", self.kafka.names[0], *words)

    def save(self, name: str, text: str) -> str:
        (path := self.kafka.directory / name).write_text(text)
        return str(path)

    def assignment(self, topic: str) -> Assignment:
        kafka = self.kafka
        places = {
            (name, queue): path
            for name in kafka.children for path, disk in log_dirs.describe(kafka, name).items() for queue in disk.replicas}
        return {
            int(queue[1]): [(kafka.numbers[each], places.get((each, queue), "")) for each in view.order or []]
            for name, report in kafka.reports(list(kafka.children)).items()
            for queue, view in report.views.items() if queue[0] == topic and view.leader == name}

    def lists(self, topic: str) -> dict[int, list[int]]:
        return {index: [broker for broker, _ in replicas] for index, replicas in self.assignment(topic).items()}

    def check(self, topic: str, targets: list[str]) -> None:
        """Moves a topic to some brokers and back, twice."""
        before = self.assignment(topic)
        wish = self.save("topics.json", json.dumps({"version": 1, "topics": [{"topic": topic}]}))
        brokers = ",".join(str(self.kafka.numbers[name]) for name in targets)
        printed = self.tool("--generate", "--topics-to-move-json-file", wish, "--broker-list", brokers)
        generated, proposal = self.save("generated.txt", printed), documents(printed)[1]
        proposed = {each["partition"]: each["replicas"] for each in json.loads(proposal)["partitions"]}
        expect("whether Kafka proposes a change", proposed != self.lists(topic), True)

        self.apply(generated)
        expect("the replicas after the output of --generate", self.lists(topic), proposed)
        self.apply(generated, "--rollback")
        expect("the replicas and directories after its rollback", self.assignment(topic), before)

        printed = self.tool("--execute", "--reassignment-json-file", self.save("proposal.json", proposal))
        wait_until("Kafka's own reassignment", lambda: self.lists(topic) == proposed, 120)
        self.apply(self.save("rollback.json", documents(printed)[0]))
        expect("the replicas and directories after the rollback file of --execute", self.assignment(topic), before)
