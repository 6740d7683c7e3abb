"""An operator who drains a disk, and then does only what Muster prints."""
import re
import subprocess
import time
from pathlib import Path

import kafka_cordons
import kafka_quirks
import log_dirs
from agents import Agents
from children import output
from disks_host import Mounted
from kafka import CLUSTER_ID, JAVA
from kafka_stand_in import expect

Steps = list[tuple[str, str]]
"""The text and the command of each step."""
HOLDS_A_VOTE = 7


class Operator:
    def __init__(self, muster: Path, kafka: Mounted, agents: Agents | None = None) -> None:
        self.muster, self.kafka, self.agents = muster, kafka, agents

    def run(self, *words: str, status: int = 0, on: str = "n1") -> str:
        """Runs a command of Muster's, and returns all that it prints."""
        access = ["--socket", self.agents.path(on)] if self.agents else ["--bootstrap-server", self.kafka.address("n1")]
        result = subprocess.run(
            [self.muster, *words, *access], env=self.kafka.environment | {"KAFKA_HOME": str(self.kafka.home)}, text=True, check=False,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=700)
        with (self.kafka.directory / "operator.log").open("a") as log:
            print("$ muster", *words, f"\n{result.stdout}", file=log)
        expect(f"the exit status of muster {' '.join(words)}, after:\n{result.stdout}", result.returncode, status)
        return result.stdout

    def target(self, name: str) -> str:
        return name if self.agents else str(self.kafka.numbers[name])

    def empty(self, name: str, disks: list[str], status: int, *words: str) -> str:
        """Runs a command that empties and cordons disks, and repeats it for as long as it has advice on their cordons."""
        printed = self.run(*words, status=status)
        deadline = time.monotonic() + 300
        while kafka_cordons.follow_advice(self.kafka, printed):
            expect(f"whether the advice ends in time:\n{printed}", time.monotonic() < deadline, True)
            self.run("health", "--wait", "2m")       # agents see the restarted broker only at their next poll
            printed = self.run(*words, status=status)
        if working := self.kafka.directories(*(disk for disk in disks if disk not in self.kafka.failed)):
            found = log_dirs.describe(self.kafka, name)
            expect("the replicas that are left", [queue for path in working for queue in found[path].replicas], [])
            kafka_cordons.expect_enforced(self.kafka, name, working)
        return printed

    def drain(self, name: str, disks: list[str], *options: str) -> Steps:
        kafka = self.kafka
        has_vote = name in kafka.controllers and kafka_quirks.METADATA_ON_DATA in kafka.quirks and kafka.disks(name)[0] in disks
        options += ("--wait", "--timeout", "6m") if self.agents else ("--yes",)
        words = ["drain", self.target(name), *kafka.disk_options(*disks), *options]
        printed = self.empty(name, disks, HOLDS_A_VOTE if has_vote else 0, *words)
        steps = re.findall(r"^\d\. (.*)(?:\n {3,}(.*))?", printed, re.MULTILINE)
        expect(f"whether there are steps in:\n{printed}", bool(steps), True)
        return steps

    def follow(self, steps: Steps, name: str, old: str, successor: str | None) -> None:
        """Replaces a disk by one with the label `successor`, or removes it. The broker starts without the old one."""
        kafka = self.kafka
        new = f"{kafka.directory}/{successor}"
        if successor and new != old:
            kafka.mount(successor)
        metadata = kafka.directories(new)[0] if successor else f"{kafka.directory}/{name}.metadata"
        controller = next((each for each in kafka.controllers if each != name), name)
        variables = kafka.environment | JAVA | {
            "PATH": f"{kafka.home}/bin:{kafka.environment['PATH']}", "LOG_DIR": str(kafka.directory / name), "CLUSTER_ID": CLUSTER_ID,
            "SERVER_PROPERTIES": str(kafka.configure(name)), "CONTROLLER": kafka.controller_address(controller), "NEW_DIR": metadata}
        if controller == name and "only controller, first" in steps[0][0]:
            steps = [steps[1], steps[0], *steps[2:]]
        for text, command in steps:
            if text.startswith("Stop the broker"):
                if controller != name:
                    self.run(*quoted_commands(text)[0], on=name)
                kafka.halt(name)
            if f"take {', '.join(kafka.directories(old))} out of log.dirs" in text:
                kafka.mounted[name].remove(old)
                kafka.unmount(old)
            if "set metadata.log.dir to NEW_DIR" in text:
                kafka.edits[name]["metadata.log.dir"] = metadata
            if text.startswith("For a new disk, append its directory to log.dirs"):
                if not successor:
                    continue
                kafka.mounted[name].append(kafka.mount(successor) if new == old else new)
                kafka.corrected.update(kafka.directories(new))
            kafka.configure(name)
            if text.startswith("Start the broker"):
                kafka.start_all([name])
            if text.startswith("If this lists a replica"):
                if old not in kafka.failed:
                    expect("the replicas on the old disk", output(["sh", "-c", command], variables), "")
            elif command.startswith("muster uncordon"):
                if new == old:
                    self.run(*command.split()[1:])
            elif command:
                output(["sh", "-c", f"cd / && {command}"], variables)       # the broker's working directory
        expect("the broker's directories", sorted(log_dirs.describe(kafka, name)), sorted(kafka.log_directories(name)))
        health, rebalance, *waits = quoted_commands(steps[-1][0])
        self.run(*health)
        if successor:
            for words in [[*rebalance, "--yes"], *waits]:
                self.run(*words)


def quoted_commands(step: str) -> list[list[str]]:
    return [command.split() for command in re.findall(r"'muster (.*?)'", step)]
