"""The tests of check-disks. Kafka and the file systems confirm each result."""
import contextlib
import json
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import log_dirs
from agents import Agents
from children import output, stop, wait_until
from disks_cluster import DISK_BYTES, NAMES, TOPICS, Brokers, Meter, fewest_bytes
from kafka import JAVA
from kafka_stand_in import Json, expect
from network import run
from standalone_command import Run

RATE, SLOW = 6_000_000, "--max-rate=1MB/s"


class Trial:
    def __init__(self, muster: Path, kafka: Brokers) -> None:
        self.muster, self.kafka = muster, kafka
        self.environment = kafka.environment | {"KAFKA_HOME": str(kafka.home)}
        self.misses: list[str] = []
        """The targets that were missed. They do not end the tests."""
        self.traffic = kafka.fill()
        self.agents = Agents(muster, kafka.directory, kafka, {
            "cluster": {"expected_members": len(NAMES)}, "placement": {"act": "on-events", "maximum_bytes_per_second": f"{RATE}B/s"}})

    def end(self) -> None:
        self.traffic.interrupt()
        stop([*self.agents.children.values(), *self.kafka.everything()])

    def run(self, *words: str) -> Run:
        return Run([self.muster, *words, "--bootstrap-server", self.kafka.address("n1")], self.environment)

    def restart(self, name: str) -> None:
        self.kafka.children[name].process.terminate()
        self.kafka.children[name].process.wait(120)
        self.kafka.start_all([name])

    def uncordon(self, broker: str, *disks: str) -> None:
        words = ["uncordon", broker, *(f"--disk={disk}" for disk in disks), "--bootstrap-server", self.kafka.address("n1")]
        output([self.muster, *words], self.environment)

    def fail(self, name: str, disk: str) -> None:
        """The broker's next checkpoint cannot be written."""
        run(f"mount -t tmpfs -o ro,size={DISK_BYTES} tmpfs {disk}")
        wait_until("the disk to fail", lambda: log_dirs.describe(self.kafka, name)[disk].has_failed, 60)

    def await_copy(self, name: str, command: Run) -> None:
        wait_until("a future replica", lambda: command.process.poll() is not None or any(
            size for disk in log_dirs.describe(self.kafka, name).values() for size in disk.futures.values()), 90)
        if command.process.poll() is not None:
            command.expect(0, "it still runs")

    def expect_rest(self, *emptied: str) -> None:
        expect("the leftovers", log_dirs.leftovers(self.kafka, NAMES), [])
        expect("other throttles", [text for text in self.kafka.group_settings("n1").values() if "throttled" in text], [])
        places = self.kafka.places()
        expect("the replicas", (len(places), set(places.values()) & set(emptied)), (2 * len(self.kafka.queues), set()))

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
        path, disk, before = str(self.kafka.directory / "plan.json"), self.kafka.disks["n3"][2], self.kafka.places()
        self.run("drain", "3", "--disk", disk, "--dry-run", "--save", path).expect(0)
        self.run("apply", path, "--max-rate=30MB/s").expect(0)
        self.expect_rest(disk)
        self.run("apply", path, "--rollback", "--max-rate=30MB/s").expect(0)
        self.expect_rest()
        expect("the disks and the cordon", (self.kafka.places(), "cordoned" in self.kafka.group_settings("n1")["3"]), (before, False))

    def cancels_at_the_second_interrupt(self) -> None:
        """Ctrl-C twice cancels a move off a cordoned disk"""
        disk = self.kafka.disks["n3"][0]
        drain = self.run("drain", "3", "--disk", disk, SLOW)
        self.await_copy("n3", drain)
        drain.interrupt()
        drain.interrupt()
        drain.expect(130)
        self.expect_rest()
        self.uncordon("3", disk)

    def continues_after_a_restart_and_a_kill(self) -> None:
        """a drain outlives its broker's restart, and continues after a kill"""
        disk = self.kafka.disks["n2"][0]
        drain = self.run("drain", "2", "--disk", disk, SLOW)
        self.await_copy("n2", drain)
        self.restart("n2")
        time.sleep(5)
        self.await_copy("n2", drain)
        drain.kill()
        self.run("drain", "2", "--disk", disk, "--max-rate=30MB/s").expect(0)
        self.expect_rest(disk)

    def removes_a_disk(self) -> None:
        """the advice for the removal of an empty disk works"""
        broker = self.kafka.children["n2"].process
        broker.terminate()
        broker.wait(120)
        output([
            self.kafka.home / "bin/kafka-configs.sh", "--bootstrap-controller", f"127.0.0.1:{self.kafka.controllers['n1']}", "--alter",
            "--entity-type", "brokers", "--entity-name", "2", "--delete-config", "cordoned.log.dirs"], self.kafka.environment | JAVA)
        removed = self.kafka.disks["n2"].pop(0)
        self.kafka.start_all(["n2"])
        self.expect_rest(removed)

    def drains_to_other_brokers(self) -> None:
        """replicas that fit on no other disk go to other brokers"""
        first, _, third = self.kafka.disks["n1"]
        with Meter(self.kafka) as meter:
            self.run("drain", "1", "--disk", first, "--disk", third, "--max-rate=30MB/s").expect(0)
        self.expect_rest(first, third)
        expect(f"no disk fills: {meter.fullest} %", meter.fullest < 95, True)
        self.uncordon("1", first, third)

    def rebuilds_a_failed_disk(self) -> None:
        """the replicas of a failed disk are rebuilt"""
        disk = self.kafka.disks["n3"][2]
        self.fail("n3", disk)
        self.run("drain", "3", "--disk", disk, "--max-rate=30MB/s").expect(0)
        self.expect_rest(disk)

    def keeps_messages_and_retention(self) -> None:
        """no acknowledged message is lost, and retention works for every replica"""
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
        first, _, third = self.kafka.disks["n2"]
        self.agents.run("drain", "n2", "--disk", first, "--disk", third, at="n1")
        wait_until("a move", lambda: any(each.get("work") == "running" for each in self.facts()), 120)
        self.agents.children["n2"].kill()
        self.restart("n2")
        self.agents.start("n2")
        self.agents.wait_for_report("n2")
        self.agents.run("drain", "n2", "--disk", first, "--disk", third, "--wait", "--timeout", "6m", at="n1")
        wait_until("the throttles to go", lambda: "throttled" not in str(self.kafka.group_settings("n1")), 30)
        self.expect_rest(first, third)
        self.agents.run("uncordon", "n2", "--disk", first, "--disk", third, at="n1")

    def rebuilds_with_agents(self) -> None:
        """agents rebuild the replicas of a failed disk"""
        disk = self.kafka.disks["n3"][2]
        self.fail("n3", disk)
        self.agents.run("drain", "n3", "--disk", disk, "--wait", "--timeout", "6m", at="n1")
        wait_until("the throttles to go", lambda: "throttled" not in str(self.kafka.group_settings("n1")), 30)
        self.expect_rest(disk)

    def facts(self) -> list[Json]:
        """What each agent says of its disks."""
        return [member.get("disks", {}) for member in json.loads(self.agents.attempt("members", "--json", at="n1").stdout)]


# For each cluster: the seconds after which it deletes an old copy, and its tests. Each goes on from the one before.
PARTS: dict[str, tuple[int, list[Callable[[Trial], None]]]] = {
    "commands": (60, [Trial.balances, Trial.applies_a_saved_plan, Trial.rebuilds_a_failed_disk, Trial.keeps_messages_and_retention]),
    "faults": (3, [
        Trial.balances, Trial.drains_to_other_brokers, Trial.cancels_at_the_second_interrupt, Trial.continues_after_a_restart_and_a_kill,
        Trial.removes_a_disk, Trial.keeps_messages_and_retention]),
    "agents": (3, [Trial.balances_with_agents, Trial.drains_with_agents, Trial.rebuilds_with_agents, Trial.keeps_messages_and_retention])}
