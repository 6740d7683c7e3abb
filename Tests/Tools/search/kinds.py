"""The kinds of search. Each takes its time in seconds, reports its findings, and returns what it has tried."""
import itertools
import json
import os
import random
import re
import shlex
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from findings import ROOT, Finding, Report

FUZZER = ROOT / "Tests/Fuzz/run"
# A day cannot be cut short, so it begins only if this many seconds are left.
DAY_SECONDS = {"nats": 300, "kafka": 540, "rabbitmq": 540}
# The exit statuses of a day that are no finding: all guarantees hold, or the machine was too busy to tell.
HOLDS, TOO_BUSY = 0, 6
# How many scenarios run in one process, with one seed.
BATCH = 24


@dataclass
class Search:
    muster: Path
    folder: Path
    random: random.Random
    report: Report

    def new_seed(self) -> int:
        return self.random.randrange(1_000, 1 << 31)

    def command(self, *words: object) -> str:
        """A command for the root of the repository."""
        return shlex.join(str(word.relative_to(ROOT) if isinstance(word, Path) and word.is_relative_to(ROOT) else word) for word in words)

    def simulate(self, *arguments: object) -> tuple[list[dict[str, Any]], str]:
        """The lines of `muster sim … --json`, and its last words if it has crashed or refused."""
        result = subprocess.run([self.muster, "sim", *map(str, arguments), "--json"], cwd=ROOT, capture_output=True, text=True)
        lines = [json.loads(line) for line in result.stdout.splitlines() if line.endswith("}")]
        errors = [line for line in result.stderr.splitlines() if "error" in line.lower()]
        return lines, "" if result.returncode in (0, 1) else "\n".join([f"exit status {result.returncode}", *errors[:2]])


def run_scenarios(search: Search, seconds: float) -> str:
    end, runs = time.monotonic() + seconds, 0
    files = sorted((ROOT / "Simulations").rglob("*.yaml"))
    search.random.shuffle(files)
    queue = itertools.cycle(files)
    while time.monotonic() < end:
        batch, seed = list(itertools.islice(queue, BATCH)), search.new_seed()
        lines, crash = search.simulate("run", *batch, "--seed", seed)
        for run in (line for line in lines if "trace_hash" in line):
            runs += 1
            if failures := [f"{each['name']}: {each['detail']}" for each in run["expectations"] if not each["passed"]]:
                command = search.command(search.muster, "sim", "run", run["scenario"], "--seed", seed)
                search.report.add(Finding(run["scenario"], "\n".join(failures), command))
        if crash:
            search.report.add(Finding("scenarios", crash, search.command(search.muster, "sim", "run", *batch, "--seed", seed)))
    return f"{runs} runs of {min(runs, len(files))} scenarios"


def run_random_scenarios(search: Search, seconds: float) -> str:
    arguments = ("explore", "--seed", search.new_seed(), "--for", f"{seconds:.0f}s")
    lines, crash = search.simulate(*arguments, "--corpus", search.folder / "random")
    for line in (line for line in lines if "failure" in line):
        command = search.command(search.muster, "sim", "run", ROOT / line["file"])
        search.report.add(Finding("random scenario", f"{line['failure']}: {line['detail']}", command))
    if crash:
        search.report.add(Finding("random scenarios", crash, search.command(search.muster, "sim", *arguments)))
    return f"{sum(line.get('runs', 0) for line in lines)} random scenarios"


def run_both_modes(search: Search, seconds: float) -> str:
    explore = ("explore", "--both-modes", "--seed")
    arguments = (*explore, search.new_seed(), "--for", f"{seconds:.0f}s")
    lines, crash = search.simulate(*arguments)
    for line in (line for line in lines if "operation" in line and "reason" not in line):
        if "failure" in line:
            failure = f"{line['mode']}: {line['failure']}: {line['detail']}"
        else:
            failure = f"with agents: {line['with_agents']}; without: {line['without_agents']}"
        command = search.command(search.muster, "sim", *explore, line["seed"], "--runs", 1, "--corpus", search.folder / "modes")
        search.report.add(Finding("--both-modes", f"{line['operation']}, {failure} (count: {line['count']})", command))
    if crash:
        search.report.add(Finding("--both-modes", crash, search.command(search.muster, "sim", *arguments)))
    return f"{sum(line.get('runs', 0) for line in lines)} operations in both modes"


def build_fuzzer() -> None:
    if subprocess.run([ROOT / "Tests/Tools/briefly", FUZZER, "build"]).returncode:
        sys.exit("the fuzzer cannot be built; --kinds can leave it out")


def run_fuzzer(search: Search, seconds: float) -> str:
    result = subprocess.run([FUZZER, "fuzz", f"{seconds:.0f}"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    found = re.findall(r"^(\S+) +(FOUND.*?)\nreplay: ([^\n]*)", result.stdout, re.MULTILINE | re.DOTALL)
    for target, failure, command in found:
        search.report.add(Finding(f"fuzz target {target}", failure, command))
    if result.returncode and not found:
        search.report.add(Finding("fuzzer", result.stdout[-500:].strip(), search.command(FUZZER, "fuzz", f"{seconds:.0f}")))
    return f"{sum(map(int, re.findall(r'#([0-9]+)', result.stdout)))} inputs"


def installed_brokers() -> list[str]:
    return [
        *["nats"] * bool(shutil.which("nats-server")), *["kafka"] * bool(os.environ.get("KAFKA_HOME")),
        *["rabbitmq"] * bool(shutil.which("rabbitmq-server"))]


def run_days(search: Search, seconds: float) -> str:
    end, brokers = time.monotonic() + seconds, installed_brokers()
    if os.geteuid() != 0:
        return "skipped: needs root"
    if not brokers:
        return "skipped: needs nats-server or rabbitmq-server in PATH, or KAFKA_HOME"
    days: list[str] = []
    search.random.shuffle(brokers)
    while fitting := [broker for broker in brokers if time.monotonic() + DAY_SECONDS[broker] <= end]:
        # The brokers take turns.
        brokers.remove(fitting[0])
        brokers.append(fitting[0])
        days.append(run_day(search, fitting[0]))
    return "; ".join(days) or f"skipped: a day needs {min(DAY_SECONDS[broker] for broker in brokers)} s"


def run_day(search: Search, broker: str) -> str:
    seed, day = search.new_seed(), search.random.choice(["bad", "bad", "ordinary"])
    words = ["/usr/bin/python3", "-B", ROOT / "Tests/Integration/Torture", broker, "--seed", seed, "--day", day, "--muster", search.muster]
    result = subprocess.run([*map(str, words), "--output", str(search.folder)], cwd=ROOT, capture_output=True, text=True)
    if result.returncode not in (HOLDS, TOO_BUSY):
        lines = [line for line in (result.stdout + result.stderr).splitlines() if line.startswith(("BROKEN", "error"))]
        failure = "\n".join(lines[:5]) or f"exit status {result.returncode}"
        search.report.add(Finding(broker, failure, f"make torture BROKER={broker} SEED={seed} DAY={day}"))
    return f"{broker}, {day} day {seed}" + " (the machine was too busy)" * (result.returncode == TOO_BUSY)
