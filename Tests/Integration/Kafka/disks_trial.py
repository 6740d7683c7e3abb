"""The tests of check-disks. Kafka and the file systems confirm each result."""
import contextlib
import json
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import kafka_survey
import log_dirs
from agents import Agents
from children import stop, wait_until
from disks_cluster import NAMES, TOPICS, Brokers, Meter, fewest_bytes
from disks_operator import Operator
from kafka_files import ToolFiles
from kafka_stand_in import Json, expect
from standalone_command import Run

RATE, SLOW, FAST = 6_000_000, "--max-rate=1MB/s", "--max-rate=30MB/s"


class Trial:
    def __init__(self, muster: Path, kafka: Brokers) -> None:
        self.muster, self.kafka = muster, kafka
        self.environment = kafka.environment | {"KAFKA_HOME": str(kafka.home)}
        self.misses: list[str] = []
        """The targets that were missed. They do not end the tests."""
        self.traffic = kafka.fill()
        self.agents = Agents(muster, kafka.directory, kafka, {
            "cluster": {"expected_members": len(NAMES)}, "placement": {"act": "on-events", "maximum_bytes_per_second": f"{RATE}B/s"}})
        self.operator, self.with_agents = Operator(muster, kafka), Operator(muster, kafka, self.agents)

    def end(self) -> None:
        self.traffic.interrupt()
        stop([*self.agents.children.values(), *self.kafka.everything()])

    def run(self, *words: str) -> Run:
        return Run([self.muster, *words, "--bootstrap-server", self.kafka.address("n1")], self.environment)

    def await_copy(self, name: str, command: Run) -> None:
        wait_until("a future replica", lambda: command.process.poll() is not None or any(
            size for disk in log_dirs.describe(self.kafka, name).values() for size in disk.futures.values()), 90)
        if command.process.poll() is not None:
            command.expect(0, "it still runs")

    def expect_rest(self, *emptied: str) -> None:
        expect("the leftovers", log_dirs.leftovers(self.kafka, NAMES), [])
        expect("other throttles", [text for text in self.kafka.group_settings("n1").values() if "throttled" in text], [])
        places = self.kafka.places()
        left = set(places.values()) & set(self.kafka.directories(*emptied))
        expect("the replicas", (len(places), left), (2 * len(self.kafka.queues), set()))

    def is_at_rest(self) -> bool:
        return not log_dirs.leftovers(self.kafka, NAMES) and "throttled" not in str(self.kafka.group_settings("n1"))

    def are_even(self) -> bool:
        return all(abs(each - sum(percents) / len(percents)) <= 5 for percents in map(self.kafka.percents, NAMES) for each in percents)

    @contextlib.contextmanager
    def measuring(self) -> Iterator[None]:
        before, fewest = [self.kafka.percents(name) for name in NAMES], fewest_bytes(self.kafka)
        with Meter(self.kafka) as meter:
            yield
        wait_until("even disks", self.are_even, self.kafka.deletes_after + 30)
        waste, pace = meter.copied / fewest, meter.rate / RATE
        print(
            f"  % used: {before} > {[self.kafka.percents(name) for name in NAMES]}, at most {meter.fullest}\n"
            f"  {meter.copied / 1e6:.0f} MB copied, {waste:.3f} times the fewest, at {pace:.2f} times the limit", flush=True)
        self.expect_rest()
        if waste > 1.1 or not 0.8 <= pace <= 1.2:
            self.misses.append(f"{waste:.3f} times the fewest bytes (target: 1.1), at {pace:.3f} times the limit (0.8 to 1.2)")

    # Without agents

    def balances(self) -> None:
        """a rebalance evens out the disks, and a second one does nothing although the old copies are still there"""
        with self.measuring():
            self.run("rebalance", f"--max-rate={RATE}B/s").expect(0)
            places = self.kafka.places()
            self.run("rebalance").expect(0)
            expect("the disks after the second run", self.kafka.places(), places)

    def applies_a_saved_plan(self) -> None:
        """the saved drain of a disk is applied and rolled back"""
        path, disk, before = str(self.kafka.directory / "plan.json"), self.kafka.disks("n3")[2], self.kafka.places()
        self.run("drain", "3", *self.kafka.disk_options(disk), "--dry-run", "--save", path).expect(0)
        self.operator.empty("n3", [disk], 0, "apply", path, FAST, "--yes")
        self.expect_rest(disk)
        self.run("apply", path, "--rollback", FAST).expect(0)
        self.expect_rest()
        expect("the disks and the cordon", (self.kafka.places(), "cordoned" in self.kafka.group_settings("n1")["3"]), (before, False))

    def applies_kafkas_files(self) -> None:
        """the proposal and the rollback file of Kafka's own tool are applied"""
        ToolFiles(self.kafka, lambda *words: self.run("apply", *words, FAST).expect(0)).check("third", NAMES[1:])
        self.expect_rest()

    def cancels_at_the_second_interrupt(self) -> None:
        """Ctrl-C twice cancels a move off a cordoned disk"""
        disks = self.kafka.disk_options(self.kafka.disks("n3")[0])
        drain = self.run("drain", "3", *disks, SLOW)
        self.await_copy("n3", drain)
        drain.interrupt()
        drain.interrupt()
        drain.expect(130)
        self.expect_rest()
        self.operator.run("uncordon", "3", *disks)

    def continues_after_a_restart_and_a_kill(self) -> None:
        """a drain outlives its broker's restart, and continues after a kill"""
        disk = self.kafka.disks("n2")[0]
        drain = self.run("drain", "2", *self.kafka.disk_options(disk), SLOW)
        self.await_copy("n2", drain)
        self.kafka.restart("n2")
        time.sleep(5)
        self.await_copy("n2", drain)
        drain.kill()
        self.operator.drain("n2", [disk], FAST)
        self.expect_rest(disk)

    def removes_a_disk(self) -> None:
        """the printed steps remove an empty disk"""
        disk = self.kafka.disks("n2")[0]
        self.operator.follow(self.operator.drain("n2", [disk]), "n2", disk, None)
        self.expect_rest(disk)

    def drains_to_other_brokers(self) -> None:
        """replicas that fit on no other disk go to other brokers"""
        first, _, third = self.kafka.disks("n1")
        with Meter(self.kafka) as meter:
            self.operator.drain("n1", [first, third], FAST)
        self.expect_rest(first, third)
        expect(f"no disk fills: {meter.fullest} %", meter.fullest < 95, True)
        self.operator.run("uncordon", "1", *self.kafka.disk_options(first, third))

    def can_drain_failed(self, disk: str) -> bool:
        is_known = any(each["state"] == "failed" for node in self.facts() for each in node.get("list", []))
        return is_known and self.agents.attempt("drain", "n3", *self.kafka.disk_options(disk), "--dry-run", at="n1").returncode == 0

    def replace_failed_disk(self, operator: Operator, successor: str, *options: str) -> None:
        disk = self.kafka.disks("n3")[2]
        self.kafka.fail("n3", disk)
        if operator.agents:
            wait_until("the agents to report the failure and its replicas", lambda: self.can_drain_failed(disk), 60)
        steps = operator.drain("n3", [disk], *options)
        if operator.agents:
            # The drain before this one has filled a disk of n2 to 85 %. Writes take it beyond that, and the agents relieve it.
            wait_until("the agents' moves and throttles to end", self.is_at_rest, 120)
        self.expect_rest(disk)
        operator.follow(steps, "n3", disk, successor)
        wait_until("even disks", self.are_even, 480 if operator.agents else self.kafka.deletes_after + 30)
        print(f"  % used: {[self.kafka.percents(name) for name in NAMES]}", flush=True)

    def replaces_a_failed_disk(self) -> None:
        """the replicas of a failed disk are rebuilt, and the printed steps replace and fill it"""
        self.replace_failed_disk(self.operator, "n3.new", FAST)
        self.expect_rest()

    def keeps_messages_and_retention(self) -> None:
        """Kafka has its topics, its quorum and every acknowledged message, and retention works for every replica"""
        kafka_survey.expect_whole(self.kafka)
        self.traffic.stop()
        expect("lost messages", self.traffic.read_back()[0], 0)
        print(f"  all {self.traffic.confirmed} acknowledged messages are there", flush=True)
        for topic in TOPICS:
            self.kafka.tool("kafka-configs.sh", "n1", "--alter", "--topic", topic, "--add-config", "retention.ms=1000")
        wait_until("retention to empty all replicas", lambda: not any(
            size for name in NAMES for disk in log_dirs.describe(self.kafka, name).values() for size in disk.replicas.values()), 90)

    # With agents

    def balances_with_agents(self) -> None:
        """agents even out the disks without approval, because one of each broker is over 85 % full"""
        with self.measuring():
            for name in NAMES:
                self.agents.start(name)
            self.agents.wait_for_report("n1")
            wait_until("the relief", self.are_even, 480)
            self.agents.run("plan", "wait", "--timeout", "5m", at="n1")

    def drains_with_agents(self) -> None:
        """agents drain two disks, partly to other brokers, although the broker and its agent restart"""
        first, _, third = self.kafka.disks("n2")
        self.agents.run("drain", "n2", *self.kafka.disk_options(first, third), at="n1")
        wait_until("a move", lambda: any(each.get("work") == "running" for each in self.facts()), 120)
        self.agents.children["n2"].kill()
        self.kafka.restart("n2")
        self.agents.start("n2")
        self.agents.wait_for_report("n2")
        self.with_agents.drain("n2", [first, third])
        wait_until("the throttles to go", lambda: "throttled" not in str(self.kafka.group_settings("n1")), 30)
        self.expect_rest(first, third)
        self.with_agents.run("uncordon", "n2", *self.kafka.disk_options(first, third))

    def replaces_with_agents(self) -> None:
        """agents rebuild the replicas of a failed disk, and fill a new one that has its path"""
        self.replace_failed_disk(self.with_agents, "n3.third")

    def facts(self) -> list[Json]:
        """What each agent says of its disks."""
        return [member.get("disks", {}) for member in json.loads(self.agents.attempt("members", "--json", at="n1").stdout)]


# For each cluster: the seconds after which it deletes an old copy, and its tests. Each goes on from the one before.
PARTS: dict[str, tuple[int, list[Callable[[Trial], None]]]] = {
    "commands": (60, [
        Trial.balances, Trial.applies_a_saved_plan, Trial.applies_kafkas_files, Trial.replaces_a_failed_disk,
        Trial.keeps_messages_and_retention]),
    "faults": (3, [
        Trial.balances, Trial.drains_to_other_brokers, Trial.cancels_at_the_second_interrupt, Trial.continues_after_a_restart_and_a_kill,
        Trial.removes_a_disk, Trial.keeps_messages_and_retention]),
    "agents": (3, [Trial.balances_with_agents, Trial.drains_with_agents, Trial.replaces_with_agents, Trial.keeps_messages_and_retention])}
