"""The commands without agents, beside five real brokers with SASL and steady writes. Kafka itself confirms each result."""
import json
import secrets
import socket
import subprocess
import threading
import time
from collections import Counter
from pathlib import Path

from confluent_kafka import KafkaError, Producer

from foreign_brokers import ROOT
from kafka_stand_in import expect
from standalone_command import Run

# isort: split
import kafka_cordons
import kafka_quirks
import kafka_survey
from broker import Key, View
from children import free_ports, keep_logs, output, stop, wait_until
from kafka import JAVA, Kafka
from kafka_files import ToolFiles
from traffic import Application, Traffic

NAMES = [f"n{number}" for number in range(1, 6)]
# The bytes in each partition of `orders`, and a rate at which its copies take long enough to be interrupted.
# Kafka sends up to ten seconds' worth at once.
BALLAST, RATE = 12_000_000, "--max-rate=1MB/s"
# The restart is asked for on standard output. Like systemctl, it returns long before the broker serves.
ROLL = """
    for broker in $BROKERS; do
        "$@" "$broker" --wait 10m >&2 || exit
        echo "$broker" && read -r _
    done"""


class Brokers(Kafka):
    """Muster connects to a listener that demands a password. Only ann has all rights."""

    offered_quirks = kafka_quirks.ALL

    def set_up(self) -> None:
        super().set_up()
        self.password = secrets.token_hex()
        self.secured = dict(zip(NAMES, free_ports(socket.SOCK_STREAM, len(NAMES)), strict=True))

    def configuration(self, name: str) -> dict[str, str]:
        settings = super().configuration(name)
        return settings | {
            "listeners": f"{settings['listeners']},SASL_PLAINTEXT://{self.hosts.address(name)}:{self.secured[name]}",
            "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users": "User:ann;User:ANONYMOUS", "sasl.enabled.mechanisms": "PLAIN",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config":
                f'org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="{self.password}" user_bob="{self.password}";'}

    def login(self, user: str, password: str) -> list[str]:
        (file := self.directory / f"{user}-{password[:4]}.properties").write_text(
            "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config="
            f'org.apache.kafka.common.security.plain.PlainLoginModule required username="{user}" password="{password}";\n')
        return ["--bootstrap-server", f"{self.hosts.address('n1')}:{self.secured['n1']}", "--command-config", str(file)]


class Day:
    def __init__(self, muster: Path, folder: Path, seed: int) -> None:
        self.muster, self.kafka = muster, Brokers(folder, NAMES, muster)
        self.kafka.report_seconds = 20
        self.kafka.vary(seed)
        self.environment = self.kafka.environment | {"KAFKA_HOME": str(self.kafka.home)}
        self.traffic = Traffic(self.kafka, 100, pause=0.25)
        self.login = self.kafka.login("ann", self.kafka.password)

    def run(self, *words: str, login: list[str] | None = None) -> Run:
        return Run([self.muster, *words, *(login or self.login)], self.environment)

    def empty(self, name: str, *words: str) -> Run:
        """Runs a command that empties and cordons a broker, and repeats it for as long as it has advice on that cordon."""
        while True:
            run = self.run(*words)
            notes = [line.get("text", "") for line in run.expect(0)]
            if not kafka_cordons.follow_advice(self.kafka, "\n".join(notes)):
                kafka_cordons.expect_enforced(self.kafka, name, self.kafka.log_directories(name))
                return run

    def undo_cordon(self, name: str, run: Run) -> None:
        """A repeated command finds the cordon, and so prints no undo."""
        if any("is cordoned already" in line.get("text", "") for line in run.lines):
            output([self.muster, "uncordon", name[1:], *self.login], self.environment)
        else:
            run.undo_cordon()

    def views(self) -> dict[Key, View]:
        reports = self.kafka.reports(list(self.kafka.children))
        return {key: view for node, report in reports.items() for key, view in report.views.items() if view.leader == node}

    def expect_result(self, emptied: str = "") -> None:
        views = self.views()
        expect("the partitions with a leader", sorted(views), sorted(self.kafka.queues))
        expect("unfinished partitions", {
            key: view for key, view in views.items()
            if emptied in view.members or view.members != view.in_sync or view.leader != view.prefers}, {})

    def expect_settings(self, cordoned: str = "") -> None:
        found = {name: text for name, text in self.kafka.group_settings("n1").items() if text != self.settings[name]}
        expect("the changed settings", {name: "cordoned.log.dirs" in text and "throttled" not in text for name, text in found.items()},
               {cordoned: True} if cordoned else {})
        expect("the defaults", "replica.alter" in self.configs("--describe", "--entity-default"), False)

    def configs(self, *words: str) -> str:
        return self.kafka.tool("kafka-configs.sh", "n1", "--entity-type", "brokers", *words)

    def begin(self) -> None:
        self.kafka.start_all(NAMES)
        self.kafka.declare(self.kafka.queues)
        self.kafka.age()
        for key in self.kafka.queues:
            self.traffic.add(Application(key, ballast=BALLAST if key[0] == "orders" else 0))
        wait_until("the first writes", lambda: all(each.confirmed and not each.ballast for each in self.traffic.applications), 300)
        self.settings = self.kafka.group_settings("n1")

    def names_bad_logins(self) -> None:
        """a wrong password and a missing ACL are named"""
        self.run("drain", "4", login=self.kafka.login("ann", "wrong")).expect(1, "Invalid username or password")
        check = subprocess.run(
            [self.muster, "ok-to-stop", "4", "--wait", *self.kafka.login("ann", "wrong")], env=self.environment, text=True,
            capture_output=True, check=False, timeout=120)
        expect("a stop check that would wait", (check.returncode, "Invalid username or password" in check.stderr), (1, True))
        self.run("drain", "4", login=self.kafka.login("bob", self.kafka.password)).expect(1, "ACL on the cluster")

    def continues_after_a_kill(self) -> None:
        """a drain refuses a second run, and continues after a kill; inspect names the leftovers"""
        first = self.run("drain", "4", RATE)
        first.read_until("progress", "running")
        self.run("rebalance").expect(7, "another Muster command")
        first.kill()
        expect("inspect", "the lease of a command" in output([self.muster, "inspect", "--json", *self.login], self.environment), True)
        second = self.empty("n4", "drain", "4")
        self.expect_result("n4")
        self.expect_settings(cordoned="4")
        self.undo_cordon("n4", second)

    def replaces(self) -> None:
        """a replacement stops at Ctrl-C, and continues"""
        first = self.run("replace", "5", "4", RATE)
        first.read_until("progress", "running")
        first.interrupt()
        first.expect(130)
        self.expect_result()
        self.expect_settings()
        second = self.empty("n5", "replace", "5", "4")
        self.expect_result("n5")
        self.undo_cordon("n5", second)

    def applies_a_saved_plan(self) -> None:
        """a saved drain is applied and rolled back, and Kafka's own tool accepts its file"""
        path, before = self.kafka.directory / "plan.json", {key: view.order for key, view in self.views().items()}
        self.run("drain", "2", "--dry-run", "--save", str(path)).expect(0)
        self.empty("n2", "apply", str(path))
        self.expect_result("n2")
        self.expect_settings(cordoned="2")
        verdicts = self.kafka.tool(
            "kafka-reassign-partitions.sh", "n1", "--verify", "--preserve-throttles", "--reassignment-json-file", path)
        expect("what Kafka's tool finds complete", verdicts.count("is completed"), len(json.loads(path.read_text())["partitions"]))
        self.run("apply", str(path), "--rollback").expect(0)
        expect("the lists", {key: view.order for key, view in self.views().items()}, before)
        self.expect_result()
        self.expect_settings()

    def applies_kafkas_files(self) -> None:
        """the proposal and the rollback file of Kafka's own tool are applied"""
        ToolFiles(self.kafka, lambda *words: self.run("apply", *words).expect(0)).check("orders", NAMES[1:])
        self.expect_result()
        self.expect_settings()

    def changes_the_factor(self) -> None:
        """a topic gets another replication factor"""
        for replicas in (3, 2):
            self.run("topics", "set", "payments", "--replicas", str(replicas)).expect(0)
            expect("the replicas", {len(view.members) for key, view in self.views().items() if key[0] == "payments"}, {replicas})
            self.expect_result()

    def rebalances(self) -> None:
        """a rebalance fills an empty broker"""
        self.run("rebalance", "--balance", "counts").expect(0)
        self.expect_result()
        counts = [sum(name in view.members for view in self.views().values()) for name in NAMES]
        expect(f"the spread of {counts}", max(counts) - min(counts) <= 1, True)
        self.expect_settings()

    def outlives_a_target(self) -> None:
        """a command whose target dies cancels that copy, remove rebuilds the dead broker's replicas, and it is unregistered"""
        run = self.run("replace", "4", "5", RATE)
        while not any("n5" in view.members and "n5" not in view.in_sync for view in self.views().values()):
            run.read_until("progress")
        self.kafka.children.pop("n5").kill()
        run.expect(7, "broker 5 is down")
        self.run("remove", "5").expect(0)
        self.expect_result("n5")
        self.expect_settings()
        output([self.kafka.home / "bin/kafka-cluster.sh", "unregister", "--id", "5", *self.login], self.environment | JAVA)
        kafka_survey.expect_whole(self.kafka)

    def rolls(self) -> None:
        """a shell loop around ok-to-stop restarts all brokers, and Kafka refuses no write for lack of replicas"""
        names, answers, is_over = sorted(self.kafka.children), Counter[str](), threading.Event()
        self.kafka.declare([("rolled", str(index)) for index in range(6)])
        producer = Producer(self.kafka.settings(*names) | {"acks": "all", "retries": 0})

        def count(error: KafkaError | None, _: object) -> None:
            answers[error.name() if error else ""] += 1

        def write() -> None:
            while not is_over.wait(0.05):
                for index in range(6):
                    producer.produce("rolled", b"x", partition=index, on_delivery=count)
                producer.poll(0)

        (writer := threading.Thread(target=write, daemon=True)).start()
        with subprocess.Popen(
            ["sh", "-c", ROLL, "sh", self.muster, "ok-to-stop", *self.login], text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            env=self.environment | {"BROKERS": " ".join(name[1:] for name in names)},
        ) as loop:
            assert loop.stdin and loop.stdout
            for number in loop.stdout:
                self.kafka.halt(name := f"n{number.strip()}")
                self.kafka.start(name)
                print(file=loop.stdin, flush=True)
        self.kafka.wait(names[-1])
        is_over.set()
        writer.join()
        producer.flush(60)
        print(f"{answers.pop('', 0)} writes were acknowledged during the roll; errors: {dict(answers)}")
        expect("the exit status, and the refusals", (loop.returncode, [name for name in answers if "NOT_ENOUGH" in name]), (0, []))


def check(muster: Path, folder: Path, seed: int) -> None:
    day, began = Day(muster, folder, seed), time.monotonic()
    try:
        day.begin()
        for test in (
            day.names_bad_logins, day.continues_after_a_kill, day.replaces, day.applies_a_saved_plan, day.applies_kafkas_files,
            day.changes_the_factor, day.rebalances, day.outlives_a_target, day.rolls,
        ):
            test()
            print(f"{time.monotonic() - began:4.0f} s  {test.__doc__}", flush=True)
        day.traffic.stop()
        expect("lost messages", day.traffic.read_back()[0], 0)
        print(f"all {day.traffic.confirmed} acknowledged messages are there")
    finally:
        day.traffic.interrupt()
        stop(day.kafka.everything())
        keep_logs(folder, ROOT / ".build/standalone")
