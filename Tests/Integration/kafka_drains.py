"""`measure-moves MUSTER kafka --rounds N`: what a large drain does to a producer, with Muster and with Kafka's own tool."""
import argparse
import random
import statistics
import sys
import threading
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass
from functools import partial
from pathlib import Path
from typing import Any

from confluent_kafka import KafkaError, Message, Producer

from agents import Agents
from broker import Key, View
from children import stop
from kafka import Kafka
from kafka_tools import KafkaTools
from measuring import BODY, processor_seconds, start_agents
from own_tools import Placement, is_whole

NAMES = [f"n{number}" for number in range(1, 7)]
DRAINED = NAMES[-1]
WRITE_TIMEOUT = 30
# Seconds between two calls of `muster health`, and the pause in which the brokers delete the last drain's files.
HEALTH_INTERVAL, PAUSE = 2, 20
# How many times as long as Kafka's tool Muster may take.
MOST_RATIO = 2
TOOL, MUSTER, EARLIER = "Kafka's tool", "Muster", "earlier Muster"


@dataclass
class Drain:
    seconds: float
    writes: int
    failed_writes: int
    slowest_write_seconds: float
    false_alarms: int
    broker_cpu_seconds: float
    agent_cpu_seconds: float
    adapter_cpu_seconds: float

    def __str__(self) -> str:
        return (
            f"{self.seconds:.0f} s, {self.failed_writes} of {self.writes} writes failed, the slowest took "
            f"{self.slowest_write_seconds:.1f} s, {self.false_alarms} false alarms; CPU time: brokers {self.broker_cpu_seconds:.0f} s, "
            f"agents {self.agent_cpu_seconds:.0f} s, adapters {self.adapter_cpu_seconds:.0f} s")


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
        self.broker = Kafka(directory, NAMES, options.muster, adapters=options.adapters)
        self.tools = KafkaTools(self.broker)
        self.agents = Agents(options.muster, directory, self.broker, {"cluster": {"expected_members": len(NAMES)}})
        self.keys: list[Key] = []
        self.drains: dict[str, list[Drain]] = {}

    def run(self) -> dict[str, Any]:
        try:
            self.broker.start_all(NAMES)
            self.keys = self.broker.declare_many(self.options.groups)
            start = self.tools.placement(self.keys)
            for _ in range(self.options.rounds):
                goal = self.by_muster(MUSTER, self.options.muster, self.broker.adapters)
                self.restore(start)
                # The same moves.
                self.measure(TOOL, partial(self.tools.move, start, {key: goal[key] for key in start if DRAINED in start[key]}))
                self.restore(start)
                if self.options.against:
                    self.by_muster(EARLIER, self.options.against, self.options.old_adapters)
                    self.restore(start)
            return self.figures()
        finally:
            stop([*self.agents.children.values(), *self.broker.everything()])

    def by_muster(self, who: str, program: Path, adapters: Path) -> Placement:
        """Each drain has new agents, because an earlier release may not read the state of a later one."""
        self.agents.program, self.broker.environment["MUSTER_ADAPTERS"] = program, str(adapters)
        run = f"{who}-{len(self.drains.get(who, []))}"
        for name in NAMES:
            if (state := self.broker.hosts.state(name)).exists():
                state.rename(state.with_name(f"{state.name}-before-{run}"))
        start_agents(self.agents, NAMES)
        self.measure(who, lambda: self.agents.run("drain", DRAINED, at=NAMES[0]))
        self.agents.run("plan", "wait", "--timeout", "300s", at=NAMES[0])
        stop(list(self.agents.children.values()))
        self.agents.children.clear()
        return self.tools.placement(self.keys)

    def restore(self, start: Placement) -> None:
        self.tools.place(start)
        self.tools.wait("the first leaders", self.keys, lambda key, view: view.leader == start[key][0])

    def measure(self, who: str, begin: Callable[[], object]) -> None:
        producer = Producer(self.broker.settings(*NAMES) | {"acks": "all", "message.timeout.ms": WRITE_TIMEOUT * 1000})
        for topic, index in self.keys[::10]:
            producer.produce(topic, BODY, partition=int(index))
        producer.flush()
        time.sleep(PAUSE)
        writes: list[tuple[float, bool]] = []
        alarms: list[str] = []
        chance = random.Random(0)

        def note(began: float, error: KafkaError | None, _: Message) -> None:
            writes.append((time.monotonic() - began, error is None))

        def write() -> None:
            topic, index = chance.choice(self.keys)
            producer.produce(topic, BODY, partition=int(index), on_delivery=partial(note, time.monotonic()))
            producer.poll(0)

        def ask() -> None:
            if self.agents.children and (health := self.agents.attempt("health", at=NAMES[1])).returncode != 0:
                alarms.append(health.stdout.strip())

        def is_drained(_: Key, view: View) -> bool:
            return DRAINED not in view.members and is_whole(view)

        began, before = time.monotonic(), self.cpu_seconds()
        repeaters = [Repeater(write, 1 / self.options.writes_per_second), Repeater(ask, HEALTH_INTERVAL)]
        try:
            begin()
            self.tools.wait(f"the drain by {who}", self.keys, is_drained)
            seconds, used = time.monotonic() - began, [last - first for first, last in zip(before, self.cpu_seconds(), strict=True)]
        finally:
            for repeater in repeaters:
                repeater.stop()
        producer.flush()
        drain = Drain(seconds, len(writes), sum(not ok for _, ok in writes), max(time for time, _ in writes), len(alarms), *used)
        self.drains.setdefault(who, []).append(drain)
        print(f"{who}: {drain}", *sorted(set(alarms)), sep="\n    ", file=sys.stderr, flush=True)

    def cpu_seconds(self) -> tuple[float, float, float]:
        """Of the brokers, the agents and the adapters."""
        agents = [processor_seconds(child.process.pid) for child in self.agents.children.values()]
        brokers = sum(processor_seconds(child.process.pid)[0] for child in self.broker.children.values())
        return brokers, sum(own for own, _ in agents), sum(children for _, children in agents)

    def figures(self) -> dict[str, Any]:
        medians = {
            who: Drain(*(statistics.median_low(column) for column in zip(*(asdict(drain).values() for drain in drains), strict=True)))
            for who, drains in self.drains.items()}
        muster, tool = medians[MUSTER], medians[TOOL]
        targets = {
            f"more writes failed than with {TOOL}": muster.failed_writes <= tool.failed_writes,
            "there were false alarms": muster.false_alarms == 0,
            f"the drain took more than {MOST_RATIO} times as long as with {TOOL}": muster.seconds <= MOST_RATIO * tool.seconds}
        return {
            "medians": {who: asdict(drain) for who, drain in medians.items()}, "ratio": round(muster.seconds / tool.seconds, 2),
            "missed": [text for text, is_met in targets.items() if not is_met]}


def show(figures: dict[str, Any]) -> None:
    for who, drain in figures["medians"].items():
        print(f"{who}, median: {Drain(**drain)}")
    print(f"{MUSTER} took {figures['ratio']} times as long as {TOOL}")
    for miss in figures["missed"]:
        print(f"MISSED  {miss}")
