"""Compares the answers of `ok-to-stop` with what stopping those brokers does to four real ones, whose partitions are idle."""
import contextlib
import itertools
import subprocess
import time
from pathlib import Path

from confluent_kafka import KafkaError, KafkaException, Message, Producer
from confluent_kafka.admin import AdminClient, NewTopic

from foreign_brokers import ROOT
from kafka_stand_in import expect

# isort: split
import kafka_quirks
from children import keep_logs, stop, wait_until
from kafka import Kafka

NAMES = ["n1", "n2", "n3", "n4"]
# The replicas and the min ISR of each topic. The first three brokers are the controllers. Only their quorum forbids stopping 1 and 2
# together. Brokers 1 and 4 may stop, although `loose` and `wide` then have no majority.
TOPICS = {
    "single": ([3], 1), "capped": ([3], 2), "pair": ([2, 4], 1), "usual": ([2, 3, 4], 2), "loose": ([1, 4, 2], 1),
    "wide": ([4, 1, 2, 3], 2)}
NO, TIMED_OUT = 5, 4
# Longer than Kafka takes to fence a broker, and to elect leaders.
OUTAGE_SECONDS = 30


class Stops:
    def __init__(self, muster: Path, folder: Path, seed: int) -> None:
        self.muster, self.kafka, self.created = muster, Kafka(folder, NAMES, muster), itertools.count()
        self.kafka.report_seconds = 20
        self.kafka.offered_quirks = kafka_quirks.ALL
        self.kafka.vary(seed)

    def begin(self) -> None:
        self.kafka.start_all(NAMES)
        admin = AdminClient(self.kafka.settings(*NAMES))
        topics = [
            NewTopic(topic, 1, replica_assignment=[replicas], config={"min.insync.replicas": str(minimum)})
            for topic, (replicas, minimum) in TOPICS.items()]
        for result in admin.create_topics(topics, request_timeout=60).values():
            result.result()
        self.kafka.age()
        expect("the outages at the start", self.lasting_outages(), [])

    def ask(self, *words: str) -> tuple[int, str]:
        result = subprocess.run(
            [self.muster, "ok-to-stop", *words, "--bootstrap-server", ",".join(map(self.kafka.address, self.kafka.children))],
            env=self.kafka.environment | {"KAFKA_HOME": str(self.kafka.home)}, text=True, check=False, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=300)
        return result.returncode, result.stdout

    def halt(self, names: list[str]) -> None:
        """A broker waits for minutes to shut down if the controllers have lost their quorum."""
        children, deadline = [self.kafka.children.pop(name) for name in names], time.monotonic() + 20
        for child in children:
            child.process.terminate()
        for child in children:
            with contextlib.suppress(subprocess.TimeoutExpired):
                child.process.wait(max(0, deadline - time.monotonic()))
        stop(children)

    def restart(self, names: list[str]) -> None:
        self.kafka.start_all(names)
        wait_until("all replicas to be in the ISR", self.kafka.is_replicated, 180)
        # Brokers that lacked a controller may not have noticed any fault yet.
        expect("the outages after the restart", self.lasting_outages(), [])
        wait_until("all replicas to be in the ISR", self.kafka.is_replicated, 180)

    def outages(self) -> list[str]:
        """What fails now: writes with acks=all, leaders, or a new topic. A new topic has a replica everywhere, so it forbids no stop."""
        settings, found = self.kafka.settings(*self.kafka.children), set(TOPICS)
        admin, producer = AdminClient(settings), Producer(settings | {"acks": "all", "message.timeout.ms": 5000})

        def confirm(error: KafkaError | None, message: Message) -> None:
            if not error:
                found.remove(message.topic())

        for topic in TOPICS:
            producer.produce(topic, b"x", partition=0, on_delivery=confirm)
        new = NewTopic(f"new{next(self.created)}", 1, replica_assignment=[[1, 2, 3, 4]])
        creation = admin.create_topics([new], request_timeout=5)[new.topic]
        producer.flush(10)
        running = [self.kafka.numbers[name] for name in self.kafka.children]
        try:
            creation.result()
            topics = admin.list_topics(timeout=5).topics
            found |= {topic for topic in TOPICS if topics[topic].partitions[0].leader not in running}
        except KafkaException:
            found.add("a new topic")
        return sorted(found)

    def lasting_outages(self) -> list[str]:
        deadline = time.monotonic() + OUTAGE_SECONDS
        while (found := self.outages()) and time.monotonic() < deadline:
            time.sleep(1)
        return found

    def waits_in_vain(self) -> None:
        self.halt(["n4"])
        status, text = self.ask("2", "--wait", "20s")
        expect(f"the exit status of a wait beside a stopped broker:\n{text}", status, TIMED_OUT)
        print(f"with broker 4 stopped, ok-to-stop 2 --wait exits with {status}", flush=True)
        self.restart(["n4"])

    def proves(self, names: list[str]) -> bool:
        """Returns whether these brokers can stop."""
        numbers = [name[1:] for name in names]
        status, text = self.ask(*numbers)
        self.halt(names)
        outages = self.lasting_outages()
        print(f"{' '.join(numbers):6} exits with {status}; outages: {', '.join(outages) or 'none'}", flush=True)
        expect(f"the exit status for {numbers}:\n{text}", status, NO if outages else 0)
        self.restart(names)
        return not outages


def check(muster: Path, folder: Path, seed: int) -> None:
    stops = Stops(muster, folder, seed)
    try:
        stops.begin()
        stops.waits_in_vain()
        sets = [list(names) for count in (1, 2, 3) for names in itertools.combinations(NAMES, count)]
        expect("the sets that can stop", list(filter(stops.proves, sets)), [["n1"], ["n2"], ["n4"], ["n1", "n4"]])
    finally:
        stop(stops.kafka.everything())
        keep_logs(folder, ROOT / ".build/standalone")
