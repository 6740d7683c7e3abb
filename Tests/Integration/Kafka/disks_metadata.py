"""The part `metadata` of check-disks: drains the disk with Kafka's metadata log, and follows the steps that Muster prints."""
import time
from pathlib import Path

import kafka_survey
import log_dirs
from children import Failure, keep_logs, stop, wait_until
from disks_host import Mounted
from disks_operator import Operator
from kafka_stand_in import expect

# The kind of quorum, the number of controllers, and for each node whether its first disk is replaced or removed.
CLUSTERS = [
    ("dynamic", 1, {"n1": "remove"}), ("static", 1, {"n1": "replace"}), ("static", 3, {"n1": "replace", "n2": "remove", "n3": ""}),
    ("dynamic", 3, {"n1": "replace", "n2": "remove", "n3": "", "n4": "replace"})]
MESSAGES = 50


class TwoDisks(Mounted):
    queues = [("orders", str(number)) for number in range(8)]

    def set_up(self) -> None:
        super().set_up()
        self.sizes["orders", "0"] = min(3, len(self.names))
        for name in self.names:
            self.mounted[name] = [self.mount(f"{name}.first"), self.mount(f"{name}.second")]


class Trial:
    def __init__(self, muster: Path, kafka: TwoDisks) -> None:
        self.kafka, self.operator, self.sent = kafka, Operator(muster, kafka), 0

    def write(self) -> None:
        wait_until("all replicas to be in the ISR", self.kafka.is_replicated, 180)
        for queue in self.kafka.queues:
            sender = self.kafka.publisher("n1", queue)
            for number in range(self.sent, self.sent + MESSAGES):
                sender.publish(number, b"x" * 1000)
        self.sent += MESSAGES

    def change_first_disk(self, name: str, replaces: bool) -> None:
        kafka, disk = self.kafka, self.kafka.disks(name)[0]
        first = kafka.directories(disk)[0]
        expect("the place of the metadata log", Path(first, "__cluster_metadata-0").is_dir(), True)
        expect("whether the disk has replicas", bool(log_dirs.describe(kafka, name)[first].replicas), True)
        self.operator.follow(self.operator.drain(name, [disk]), name, disk, f"{name}.new" if replaces else None)

    def check(self, actions: dict[str, str]) -> None:
        kafka = self.kafka
        kafka.start_all(kafka.names)
        kafka.declare(kafka.queues)
        self.write()
        kafka.age()
        voters, settings = kafka_survey.expect_whole(kafka), kafka.group_settings("n1")
        for name, action in actions.items():
            if action:
                self.change_first_disk(name, action == "replace")
                self.write()
                now = kafka_survey.expect_whole(kafka), kafka.group_settings("n1")
                expect("the voters and the dynamic configs", now, (voters, settings))
        # The quorum then needs the votes of both changed controllers.
        if "n3" in kafka.children:
            kafka.halt("n3")
        kafka.sizes["later", "0"] = 1
        kafka.declare([("later", "0")])
        for queue in kafka.queues:
            if list(kafka.read(queue, self.sent)) != list(range(self.sent)):
                raise Failure(f"{'/'.join(queue)} lacks acknowledged messages")


def check(muster: Path, folder: Path, adapters: Path | None, logs: Path, seed: int) -> None:
    for quorum, count, actions in CLUSTERS:
        began = time.monotonic()
        (directory := folder / f"{quorum}{count}").mkdir()
        kafka = TwoDisks(directory, list(actions), muster, adapters=adapters)
        kafka.has_static_quorum = quorum == "static"
        kafka.vary(seed)
        trial = Trial(muster, kafka)
        try:
            trial.check(actions)
        except BaseException:
            keep_logs(directory, logs)
            raise
        finally:
            stop(kafka.everything())
        done = ", ".join(f"{action} on {name}" for name, action in actions.items() if action)
        print(
            f"{time.monotonic() - began:4.0f} s  a {quorum} quorum of {count} keeps its topics, its voters and "
            f"{trial.sent * len(kafka.queues)} messages: {done}", flush=True)
