"""One cluster of measure-jobs, in which Muster and Kafka's tool do the same jobs from the same placement."""
import argparse
import json
import random
import shutil
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from agents import Agents
from broker import Key
from children import Failure, stop, wait_until
from jobs_links import FULL, Meter
from kafka_drains import Brokers
from kafka_tools import KafkaTools
from measuring import start_agents
from network import Network
from own_tools import PATIENCE, Placement, is_whole
from pace_load import BULK, MESSAGE_BYTES, MESSAGES_PER_SECOND, Application, write_bulk

NAMES = [f"n{number}" for number in range(1, 9)]
FIRST = NAMES[:6]
JOBS = {"drain": FIRST[:-1], "add": NAMES}
"""The brokers that have replicas after each job."""
PARTITIONS = 120
# Kafka's throttle remembers 11 s.
CALM = 12


@dataclass(frozen=True)
class Result:
    seconds: float
    """From the first command until the last change of a replica or an ISR."""
    copies: int
    megabytes: float
    """What the links have delivered to the brokers, without the application's writes."""
    slowest_write_seconds: float
    failed_writes: int
    busiest_link_percent: float
    """Its load over the whole job."""
    full_link_percent: float
    """The share of the seconds in which any link was full."""
    most_replicas: int
    """On one broker, afterwards."""


class Trial:
    def __init__(self, options: argparse.Namespace, network: Network, directory: Path, has_racks: bool) -> None:
        self.options = options
        self.network = network
        self.kafka = Brokers(directory, NAMES, options.muster, hosts=network, adapters=options.adapters)
        for place, name in enumerate(NAMES if has_racks else []):
            self.kafka.edits[name] = {"broker.rack": "abc"[place % 3]}
        self.tools = KafkaTools(self.kafka)
        self.agents = Agents(options.muster, directory, self.kafka, {})
        self.keys: list[Key] = []

    def run(self) -> Iterator[tuple[str, str, Result]]:
        """Yields each job, who has done it, and the result."""
        try:
            self.network.limit_both(False)
            # A broker that starts before the controllers have a leader may never register.
            self.kafka.start_all(FIRST[:3])
            self.kafka.start_all(FIRST[3:])
            self.keys = self.kafka.declare_many(PARTITIONS)
            start = self.tools.placement(self.keys)
            self.fill()
            contenders = {"muster": self.by_agents, "tool": self.by_tool}
            for job in (job for job in JOBS if job in self.options.job):
                self.kafka.start_all([name for name in JOBS[job] if name not in self.kafka.children])
                for who in self.options.only or contenders:
                    self.tools.place(start)
                    yield job, who, contenders[who](job, start)
        finally:
            stop([*self.agents.children.values(), *self.kafka.everything()])

    def fill(self) -> None:
        """The sizes are log-normal: the largest tenth of the partitions has about two fifths of the bytes."""
        chance = random.Random(self.options.seed)
        weights = [chance.lognormvariate(0, 1) for _ in self.keys]
        messages = self.options.megabytes * 10 ** 6 * len(FIRST) // 3 // len(BULK)
        write_bulk(self.kafka, chance.choices(self.keys, weights, k=messages))

    def by_agents(self, job: str, start: Placement) -> Result:
        def work() -> None:
            self.agents.run(*(["drain", FIRST[-1]] if job == "drain" else ["rebalance", "--yes"]), at=NAMES[0])
            self.agents.run("plan", "wait", "--timeout", "390s", at=NAMES[0])

        running, settings = list(self.kafka.children), self.tools.settings()
        self.agents.settings = {"cluster": {"expected_members": len(running)}}
        for name in running:
            shutil.rmtree(self.network.state(name), ignore_errors=True)
        start_agents(self.agents, running)
        result = self.measure(job, start, work)
        # A throttle that the agents left would slow down the tool.
        wait_until("the agents to remove their throttles", lambda: self.tools.settings() == settings, 60)
        stop(list(self.agents.children.values()))
        self.agents.children.clear()
        return result

    def by_tool(self, job: str, start: Placement) -> Result:
        """As Kafka's documentation describes it: the tool generates a plan for all topics, and executes it. It gets no throttle."""
        def work() -> None:
            topics, plan = self.kafka.directory / "topics.json", self.kafka.directory / "plan.json"
            topics.write_text(json.dumps({"version": 1, "topics": [{"topic": name} for name in sorted(dict(self.keys))]}))
            brokers = ",".join(str(self.kafka.numbers[name]) for name in JOBS[job])
            plan.write_text(reassign("--generate", "--topics-to-move-json-file", str(topics), "--broker-list", brokers).split()[-1])
            reassign("--execute", "--reassignment-json-file", str(plan))

        def reassign(*arguments: str) -> str:
            return self.kafka.tool("kafka-reassign-partitions.sh", NAMES[0], *arguments)

        return self.measure(job, start, work)

    def measure(self, job: str, start: Placement, work: Callable[[], object]) -> Result:
        if any(set(names) != set(start[key]) for key, names in self.tools.placement(self.keys).items()):
            raise Failure("replicas have moved before the job")
        self.network.limit_both(True)
        application = Application(self.kafka, self.keys)
        time.sleep(CALM)
        harm, meter, began = application.begin(), Meter(NAMES), time.monotonic()
        ended = self.follow(work)
        meter.end(ended)
        application.end()
        self.network.limit_both(False)
        print("the busiest link in each second, %:", *(round(100 * load) for load in meter.loads()), file=sys.stderr, flush=True)
        end = self.tools.placement(self.keys)
        counts = Counter(name for names in end.values() for name in names)
        if set(counts) != set(JOBS[job]):
            raise Failure(f"after the job '{job}', the replicas are on {', '.join(sorted(counts))}")
        written = 3 * MESSAGE_BYTES * MESSAGES_PER_SECOND * (ended - began)
        return Result(
            seconds=ended - began, copies=sum(len(set(end[key]) - set(start[key])) for key in self.keys),
            megabytes=(meter.delivered() - written) / 1e6, slowest_write_seconds=max(harm.delays), failed_writes=harm.failed,
            busiest_link_percent=100 * meter.busiest(), most_replicas=max(counts.values()),
            full_link_percent=100 * sum(load >= FULL for load in meter.loads()) / len(meter.loads()))

    def follow(self, work: Callable[[], object]) -> float:
        """Runs the commands, and waits until no reassignment is left. Returns when the brokers last showed a change."""
        command, deadline = self.kafka.pool.submit(work), time.monotonic() + PATIENCE
        seen, changed = None, time.monotonic()
        while time.monotonic() < deadline:
            is_done, views = command.done(), self.tools.groups()
            if (now := {key: (view.members, view.in_sync) for key, view in views.items()}) != seen:
                seen, changed = now, time.monotonic()
            if is_done:
                command.result()
            # A broker may hear of the last command's reassignments a moment after it.
            if is_done and sum(map(is_whole, views.values())) == len(self.keys) and time.monotonic() - changed > 2:
                return changed
            time.sleep(0.5)
        raise Failure(f"the job has not ended after {PATIENCE} s")
