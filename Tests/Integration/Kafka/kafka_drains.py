"""`measure-moves MUSTER kafka --rounds N`: what a large drain does to a producer, with Muster and with Kafka's own tool."""
import argparse
import os
import random
import statistics
import sys
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from confluent_kafka import KafkaError, Message, Producer

from agents import Agents
from broker import Key
from children import Failure, output, stop
from kafka import Kafka
from kafka_tools import KafkaTools
from kafka_verdict import EARLIER, MOST_RATIO_WITHOUT_AGENTS, MUSTER, Drain, summary, table, turns
from measuring import BODY, peak_mebibytes, processor_seconds, start_agents
from own_tools import PATIENCE, Placement, is_whole
from standalone_command import Run

NAMES = [f"n{number}" for number in range(1, 7)]
DRAINED = NAMES[-1]
WRITE_TIMEOUT = 30
# Seconds between two calls of `muster health`, and between two requests for the drain's progress.
HEALTH_INTERVAL, PROGRESS_INTERVAL = 2, 0.5
# Seconds in which the brokers delete the last drain's files, and in which the host's idle share is then measured.
PAUSE, BASELINE = 10, 10


class Brokers(Kafka):
    def configuration(self, name: str) -> dict[str, str]:
        # By default, the files of one drain would be deleted a minute later, during the next one.
        return super().configuration(name) | {"log.segment.delete.delay.ms": "1000", "log.initial.task.delay.ms": "1000"}


class IdleMeter:
    """Measures the idle share of the CPUs that this process may use."""

    def __init__(self) -> None:
        self.start = self.ticks()

    @staticmethod
    def ticks() -> tuple[int, int]:
        """The idle ones, including those that wait for a disk, and all."""
        cpus = {f"cpu{number}" for number in os.sched_getaffinity(0)}
        rows = [list(map(int, row[1:9])) for row in map(str.split, Path("/proc/stat").read_text().splitlines()) if row[0] in cpus]
        return sum(row[3] + row[4] for row in rows), sum(map(sum, rows))

    def percent(self) -> float:
        idle, total = self.ticks()
        return 100 * (idle - self.start[0]) / (total - self.start[1])


class Repeater:
    """Repeats some work on a thread of its own."""

    def __init__(self, work: Callable[[], object], pause: float) -> None:
        self.is_over = threading.Event()

        def run() -> None:
            while not self.is_over.wait(pause):
                work()

        self.thread = threading.Thread(target=run, daemon=True)
        self.thread.start()

    def stop(self) -> None:
        self.is_over.set()
        self.thread.join()


class Comparison:
    """One cluster, from which each contender drains the same broker in turn."""

    def __init__(self, options: argparse.Namespace, directory: Path) -> None:
        self.options = options
        self.broker = Brokers(directory, NAMES, options.muster, adapters=options.adapters)
        self.tools = KafkaTools(self.broker)
        self.agents = Agents(options.muster, directory, self.broker, {"cluster": {"expected_members": len(NAMES)}})
        self.keys: list[Key] = []
        self.drains: dict[str, list[Drain]] = {}

    def run(self) -> dict[str, Any]:
        try:
            self.broker.start_all(NAMES)
            self.keys = self.broker.declare_many(self.options.groups)
            self.tools.placement(self.keys)
            # The brokers' first drain also loads and compiles their code.
            start, goal = self.by_muster("warm-up", self.options.muster, self.broker.adapters)
            self.drains.clear()
            for who in turns(self.options.rounds, has_earlier=bool(self.options.against)):
                self.restore(start)
                if who == MUSTER:
                    start, goal = self.by_muster(who, self.options.muster, self.broker.adapters)
                elif who == EARLIER:
                    self.by_muster(who, self.options.against, self.options.old_adapters)
                else:       # the moves of Muster's last drain
                    self.measure(who, partial(self.tools.move, start, {key: goal[key] for key in start if DRAINED in start[key]}))
            return self.figures()
        finally:
            stop([*self.agents.children.values(), *self.broker.everything()])

    def figures(self) -> dict[str, Any]:
        return summary(self.drains)

    def by_muster(self, who: str, program: Path, adapters: Path) -> tuple[Placement, Placement]:
        """Returns the placements before and after. Each drain has new agents, because an earlier release may not read a later state."""
        self.agents.program, self.broker.environment["MUSTER_ADAPTERS"] = program, str(adapters)
        run = f"{who}-{len(self.drains.get(who, []))}"
        for name in NAMES:
            if (state := self.broker.hosts.state(name)).exists():
                state.rename(state.with_name(f"{state.name}-before-{run}"))
        start_agents(self.agents, NAMES)
        start = self.tools.placement(self.keys)     # the first plan may have rebalanced
        self.measure(who, lambda: self.agents.run("drain", DRAINED, at=NAMES[0]))
        self.agents.run("plan", "wait", "--timeout", "300s", at=NAMES[0])
        stop(list(self.agents.children.values()))
        self.agents.children.clear()
        return start, self.tools.placement(self.keys)

    def restore(self, start: Placement) -> None:
        self.tools.place(start)
        self.tools.wait("the first leaders", self.keys, lambda key, view: view.leader == start[key][0])

    def measure(self, who: str, begin: Callable[[], object]) -> None:
        producer = Producer(self.broker.settings(*NAMES) | {"acks": "all", "message.timeout.ms": WRITE_TIMEOUT * 1000})
        for topic, index in self.keys[::10]:
            producer.produce(topic, BODY, partition=int(index))
        producer.flush()
        writes: list[tuple[float, float, bool]] = []
        alarms: list[str] = []
        chance = random.Random(0)

        def note(began: float, error: KafkaError | None, _: Message) -> None:
            writes.append((began, time.monotonic(), error is None))

        def write() -> None:
            topic, index = chance.choice(self.keys)
            producer.produce(topic, BODY, partition=int(index), on_delivery=partial(note, time.monotonic()))
            producer.poll(0)

        def ask() -> None:
            if self.agents.children and (health := self.agents.attempt("health", at=NAMES[1])).returncode != 0:
                alarms.append(health.stdout.strip())

        repeaters = [Repeater(write, 1 / self.options.writes_per_second), Repeater(ask, HEALTH_INTERVAL)]
        try:
            time.sleep(PAUSE)
            meter = IdleMeter()
            time.sleep(BASELINE)
            idle_before, meter = meter.percent(), IdleMeter()
            began, before = time.monotonic(), self.cpu_seconds()
            first_move = self.follow(begin)
            ended, idle, after = time.monotonic(), meter.percent(), self.cpu_seconds()
        finally:
            for repeater in repeaters:
                repeater.stop()
        producer.flush()
        during = [(end - start, is_confirmed) for start, end, is_confirmed in writes if end >= began]
        drain = Drain(
            seconds=ended - began, first_move_seconds=first_move - began, writes=len(during), failed_writes=sum(not ok for _, ok in during),
            slowest_write_seconds=max((seconds for seconds, _ in during), default=0), false_alarms=len(alarms),
            idle_percent_before=idle_before, idle_percent=idle, broker_cpu_seconds=after[0] - before[0],
            agent_cpu_seconds=after[1] - before[1], adapter_cpu_seconds=after[2] - before[2],
            adapter_mib=max((peak_mebibytes(child.process.pid)[1] for child in self.agents.children.values()), default=0))
        self.drains.setdefault(who, []).append(drain)
        print(f"{who}: {drain}", *sorted(set(alarms)), sep="\n    ", file=sys.stderr, flush=True)

    def follow(self, begin: Callable[[], object]) -> float:
        """Runs a command, and waits until the broker is empty and all ISRs are full. Returns when the first reassignment showed."""
        def held() -> dict[Key, list[str]]:
            return {key: view.members for key, view in self.broker.report(DRAINED).views.items()}

        start = now = held()
        first_move = deadline = time.monotonic() + PATIENCE
        command = self.broker.pool.submit(begin)
        # Asking all brokers this often would slow the drain down.
        while now:
            time.sleep(PROGRESS_INTERVAL)
            if (now := held()) != start:
                first_move = min(first_move, time.monotonic())
            if command.done():
                command.result()
            if time.monotonic() > deadline:
                raise Failure(f"{DRAINED} still has {len(now)} replicas after {PATIENCE} s")
        self.tools.wait("full ISRs", self.keys, lambda _, view: DRAINED not in view.members and is_whole(view))
        return first_move

    def cpu_seconds(self) -> tuple[float, float, float]:
        """Of the brokers, the agents and the adapters."""
        agents = [processor_seconds(child.process.pid) for child in self.agents.children.values()]
        brokers = sum(processor_seconds(child.process.pid)[0] for child in self.broker.children.values())
        return brokers, sum(own for own, _ in agents), sum(children for _, children in agents)


class StandaloneComparison(Comparison):
    """The same with the command that needs no agents."""

    def __init__(self, options: argparse.Namespace, directory: Path) -> None:
        super().__init__(options, directory)
        self.environment = self.broker.environment | {"KAFKA_HOME": str(self.broker.home)}
        self.address = ["--bootstrap-server", self.broker.settings(NAMES[0])["bootstrap.servers"]]

    def drain(self, name: str, *words: str) -> Run:
        return Run([self.options.muster, "drain", str(self.broker.numbers[name]), *self.address, *words], self.environment)

    def by_muster(self, who: str, program: Path, adapters: Path) -> tuple[Placement, Placement]:
        def begin() -> None:
            runs.append(self.drain(DRAINED))
            runs[0].read_until("plan")      # it does not fit into the pipe, so the command waits until it is read

        runs: list[Run] = []
        start = self.tools.placement(self.keys)
        self.measure(who, begin)
        runs[0].expect(0)
        runs[0].undo_cordon()
        return start, self.tools.placement(self.keys)

    def figures(self) -> dict[str, Any]:
        plans, reports = [], []
        for _ in range(self.options.rounds):
            began, run = time.monotonic(), self.drain(NAMES[0], "--dry-run")
            run.read_until("plan")
            plans.append(time.monotonic() - began)
            run.expect(0)
            began = time.monotonic()
            output([self.options.muster, "inspect", *self.address], self.environment)
            reports.append(time.monotonic() - began)
        figures, ratio = summary(self.drains, MOST_RATIO_WITHOUT_AGENTS), statistics.median(plans) / statistics.median(reports)
        if ratio > MOST_RATIO_WITHOUT_AGENTS:
            figures["missed"].append(f"the plan took more than {MOST_RATIO_WITHOUT_AGENTS} times as long as inspect")
        return figures | {"plan": {"seconds": round(statistics.median(plans), 1), "ratio": round(ratio, 2)}}


def compare(options: argparse.Namespace, directory: Path) -> Comparison:
    return (StandaloneComparison if options.without_agents else Comparison)(options, directory)


def show(figures: dict[str, Any]) -> None:
    print(table(figures))
