"""The part `metadata` of check-disks: drains the disk with Kafka's metadata log, and follows the steps that Muster prints."""
import re
import subprocess
import time
from pathlib import Path

from confluent_kafka.admin import AdminClient

import log_dirs
from children import Failure, keep_logs, output, stop, wait_until
from kafka import JAVA, Kafka
from kafka_stand_in import expect
from network import run

# The kind of quorum, the number of controllers, and for each node whether its first disk is replaced or removed.
CLUSTERS = [
    ("dynamic", 1, {"n1": "remove"}), ("static", 1, {"n1": "replace"}), ("static", 3, {"n1": "replace", "n2": "remove", "n3": ""}),
    ("dynamic", 3, {"n1": "replace", "n2": "remove", "n3": "", "n4": "replace"})]
MESSAGES = 50


def properties(path: Path) -> dict[str, str]:
    return dict(line.split("=", 1) for line in path.read_text().splitlines() if "=" in line and not line.startswith("#"))


class Shipped(Kafka):
    """Nodes with Kafka's own sample configuration, and two disks each. Only for a process with a mount namespace of its own."""

    queues = [("orders", str(number)) for number in range(8)]
    heap, report_seconds = "512m", 20

    def prepare(self, quorum: str) -> None:
        self.quorum = quorum
        self.sizes["orders", "0"] = min(3, len(self.names))
        self.files = {name: self.sample(name) for name in self.names}

    def mount(self, name: str) -> str:
        run(f"mkdir {self.directory}/{name}", f"mount -t tmpfs -o size=400m tmpfs {self.directory}/{name}")
        return f"{self.directory}/{name}"

    def sample(self, name: str) -> dict[str, str]:
        """Only IDs, addresses and paths are replaced."""
        settings = properties(self.home / "config" / ("server.properties" if name in self.controllers else "broker.properties"))
        expect("metadata.log.dir in Kafka's sample", settings.get("metadata.log.dir"), None)
        own = super().configuration(name)
        settings |= {
            "node.id": own["node.id"], "listeners": own["listeners"], "advertised.listeners": own["listeners"],
            "log.dirs": f"{self.mount(f'{name}.first')},{self.mount(self.hosts.disk(name).name)}",
            "controller.quorum.bootstrap.servers": re.sub(r"\d+@", "", own["controller.quorum.voters"])}
        if self.quorum == "static":
            del settings["controller.quorum.bootstrap.servers"]
            settings["controller.quorum.voters"] = own["controller.quorum.voters"]
        return settings

    def configuration(self, name: str) -> dict[str, str]:
        return self.files[name]

    def start(self, name: str) -> None:
        voters = [f"{self.numbers[each]}@127.0.0.1:{port}:MusterDirectory0000{each}A" for each, port in self.controllers.items()]
        is_voter = self.quorum == "dynamic" and name in self.controllers
        self.children[name] = self.launch(name, *(["--initial-controllers", ",".join(voters)] if is_voter else []))

    def halt(self, name: str) -> None:
        process = self.children.pop(name).process
        process.terminate()
        process.wait(120)

    def voters(self) -> list[list[str]]:
        """The ID and the directory ID of each voter that is fetching."""
        lines = self.tool("kafka-metadata-quorum.sh", next(iter(self.children)), "describe", "--replication").splitlines()[1:]
        return sorted(
            words[:2] for words in map(str.split, lines) if words[-1] != "Observer" and time.time() - int(words[4]) / 1000 < 30)


class Operator:
    def __init__(self, muster: Path, kafka: Shipped) -> None:
        self.muster, self.kafka, self.sent = muster, kafka, 0
        self.environment = kafka.environment | {"KAFKA_HOME": str(kafka.home)}

    def command(self, *words: str) -> "subprocess.CompletedProcess[str]":
        return subprocess.run(
            [self.muster, *words, "--bootstrap-server", self.kafka.address("n1")], env=self.environment, text=True, check=False,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=600)

    def is_replicated(self) -> bool:
        reports = self.kafka.reports(self.kafka.names)
        views = [view for report in reports.values() for view in report.views.values()]
        return len(reports) == len(self.kafka.names) and bool(views) and all(view.leader and view.in_sync == view.members for view in views)

    def write(self) -> None:
        wait_until("all replicas to be in the ISR", self.is_replicated, 180)
        for queue in self.kafka.queues:
            sender = self.kafka.publisher("n1", queue)
            for number in range(self.sent, self.sent + MESSAGES):
                sender.publish(number, b"x" * 1000)
        self.sent += MESSAGES

    def drain(self, name: str, disk: str) -> list[tuple[str, str]]:
        """Returns the text and the command of each step."""
        expect("the place of the metadata log", Path(disk, "__cluster_metadata-0").is_dir(), True)
        expect("whether the disk has replicas", bool(log_dirs.describe(self.kafka, name)[disk].replicas), True)
        result = self.command("drain", name[1:], "--disk", disk, "--yes")
        expect(f"the exit status after:\n{result.stdout}", result.returncode, 7 if name in self.kafka.controllers else 0)
        expect("the replicas that are left", log_dirs.describe(self.kafka, name)[disk].replicas, {})
        return re.findall(r"^\d\. (.*)(?:\n {3,}(.*))?", result.stdout, re.MULTILINE)

    def follow(self, name: str, replaces: bool) -> None:
        """Does only what the steps say. The old disk is wiped before the start, so that the broker cannot still depend on it."""
        kafka, settings = self.kafka, self.kafka.files[name]
        old, kept = settings["log.dirs"].split(",")
        steps = self.drain(name, old)
        new = f"{kafka.mount(f'{name}.new')}/kafka" if replaces else f"{kafka.directory}/{name}.metadata"
        file = kafka.directory / name / "server.properties"
        controller = next((each for each in kafka.controllers if each != name), name)
        variables = kafka.environment | JAVA | {
            "PATH": f"{kafka.home}/bin:{kafka.environment['PATH']}", "LOG_DIR": str(file.parent), "SERVER_PROPERTIES": str(file),
            "CONTROLLER": f"127.0.0.1:{kafka.controllers[controller]}", "NEW_DIR": new,
            "CLUSTER_ID": properties(Path(kept, "meta.properties"))["cluster.id"]}
        if controller == name and "only controller, first stop its agent and do step 2" in steps[0][0]:
            steps[:2] = steps[1], steps[0]
        for text, command in steps:
            if text.startswith("Stop the broker"):
                if controller != name:
                    expect("ok-to-stop", self.command("ok-to-stop", name[1:], "--wait", "3m").returncode, 0)
                kafka.halt(name)
            if f"take {old} out of log.dirs" in text:
                settings["log.dirs"] = kept
            if "set metadata.log.dir to NEW_DIR" in text:
                settings["metadata.log.dir"] = new
            if text.startswith("For a new disk, append its directory to log.dirs"):
                if not replaces:
                    continue
                settings["log.dirs"] += f",{new}"
            file.write_text("".join(f"{key}={value}\n" for key, value in settings.items()))
            if text.startswith("Start the broker"):
                run(f"umount {old}")
                kafka.start_all([name])
            printed = output(["sh", "-c", command], variables) if command else ""
            if text.startswith("If this lists a replica"):
                expect("the replicas on the old disk", printed, "")
        expect("the broker's disks", sorted(log_dirs.describe(kafka, name)), sorted([kept, new] if replaces else [kept]))

    def check(self, actions: dict[str, str]) -> None:
        kafka = self.kafka
        kafka.start_all(kafka.names)
        kafka.declare(kafka.queues)
        self.write()
        voters, settings = kafka.voters(), kafka.group_settings("n1")
        expect("the number of voters", len(voters), len(kafka.controllers))
        for name, action in actions.items():
            if action:
                self.follow(name, action == "replace")
                expect("the topics", list(AdminClient(kafka.settings(name)).list_topics(timeout=30).topics), ["orders"])
                self.write()
                expect("the voters and the dynamic configs", (kafka.voters(), kafka.group_settings("n1")), (voters, settings))
        # The quorum then needs the votes of both changed controllers.
        if "n3" in kafka.children:
            kafka.halt("n3")
        kafka.sizes["later", "0"] = 1
        kafka.declare([("later", "0")])
        for queue in kafka.queues:
            if list(kafka.read(queue, self.sent)) != list(range(self.sent)):
                raise Failure(f"{'/'.join(queue)} lacks acknowledged messages")


def check(muster: Path, folder: Path, adapters: Path | None, logs: Path) -> None:
    for quorum, count, actions in CLUSTERS:
        began = time.monotonic()
        (directory := folder / f"{quorum}{count}").mkdir()
        kafka = Shipped(directory, list(actions), muster, adapters=adapters)
        kafka.prepare(quorum)
        operator = Operator(muster, kafka)
        try:
            operator.check(actions)
        except BaseException:
            keep_logs(directory, logs)
            raise
        finally:
            stop(kafka.everything())
        done = ", ".join(f"{action} on {name}" for name, action in actions.items() if action)
        print(
            f"{time.monotonic() - began:4.0f} s  a {quorum} quorum of {count} keeps its topics, its voters and "
            f"{operator.sent * len(kafka.queues)} messages: {done}", flush=True)
