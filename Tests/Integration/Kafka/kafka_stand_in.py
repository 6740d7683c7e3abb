"""Kafka's adapter beside a cluster that is no more than a file, for check-kafka."""
import fcntl
import json
import os
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Any

from foreign_brokers import ROOT, Failure

Json = dict[str, Any]
Replica = tuple[int, str, int]
"""A broker, a topic and a partition."""


def expect(what: str, found: object, wanted: object) -> None:
    if found != wanted:
        raise Failure(f"{what}\n  is        {found}\n  should be {wanted}")


def wait(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 30
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"waited in vain for {what}")
        time.sleep(0.1)


@dataclass
class Partition:
    """A partition as the controller knows it."""

    replicas: list[int]
    isr: list[int]
    leader: int
    adding: list[int] = field(default_factory=list)
    removing: list[int] = field(default_factory=list)
    bytes: int = 1000
    copied: int = 0
    state: str = "listed"

    def finish(self) -> None:
        """The copies that are under way are done. The controller decides whether that ends a reassignment."""
        self.isr = list(self.replicas)


class Cluster:
    """The file that the adapter takes for a Kafka cluster; `Tests/Integration/Kafka/Mock` says what is in it."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.brokers = [1, 2, 3, 4, 5]
        self.has_controller = True
        self.calls = 0
        self.silent: list[int] = []
        self.facts: dict[str, object] = {}
        self.levels: dict[str, str] = {}
        """The facts `level.BROKER`, which the adapter changes."""
        self.throttles: dict[str, str] = {}
        """The rates of brokers, and the lists of topics."""
        self.changes: list[str] = []
        """What was changed, in order: "settings", "replicas" or "disks"."""
        self.places: dict[Replica, str] = {}
        """The directories of replicas, on brokers with the fact `disks.BROKER`."""
        self.futures: dict[Replica, tuple[str, int]] = {}
        """The directories and the sizes of future replicas."""
        self.disk_state: list[str] = []
        """The other words of `FileDisks`."""
        self.partitions: dict[tuple[str, int], Partition] = {}
        path.touch()

    @contextmanager
    def change(self) -> Iterator[None]:
        """What is changed within is there for the adapter after that, all of it at once."""
        with self.path.open("r+") as file:
            fcntl.lockf(file, fcntl.LOCK_EX)
            self.read(file)
            yield
            file.seek(0)
            file.truncate()
            self.write(file)

    def read(self, file: IO[str]) -> None:
        lines = file.read().splitlines()
        if not lines:
            return
        brokers, controller, calls, silent = lines[0].split(" ")
        self.silent = numbers(silent)
        self.brokers, self.has_controller, self.calls = numbers(brokers), controller == "up", int(calls)
        self.levels = {name: level for name, _, level in (word.partition("=") for word in lines[1].split(" ")) if name.startswith("level.")}
        self.throttles = dict(word.split("=") for word in lines[2].split(" ") if word != "#")
        self.changes = lines[3].split(" ")[1:]
        self.read_disks(lines[4].split(" ")[1:])
        self.partitions = {}
        for line in filter(None, lines[5:]):
            topic, number, replicas, isr, leader, adding, removing, size, copied, state = line.split(" ")
            self.partitions[topic, int(number)] = Partition(
                numbers(replicas), numbers(isr), int(leader), numbers(adding), numbers(removing), int(size), int(copied), state)

    def read_disks(self, words: list[str]) -> None:
        self.places, self.futures, self.disk_state = {}, {}, []
        for word in words:
            match word.replace("=", ":").split(":"):
                case ["place", broker, topic, number, path]:
                    self.places[int(broker), topic, int(number)] = path
                case ["future", broker, topic, number, path, size]:
                    self.futures[int(broker), topic, int(number)] = path, int(size)
                case _:
                    self.disk_state.append(word)

    def write(self, file: IO[str]) -> None:
        print(text(self.brokers), "up" if self.has_controller else "away", self.calls, text(self.silent), file=file)
        for values in (self.facts | self.levels, self.throttles):
            print(" ".join(f"{name}={value}" for name, value in values.items()) or "#", file=file)
        print("#", *self.changes, file=file)
        futures = (f"future:{broker}:{topic}:{number}={path}:{size}" for (broker, topic, number), (path, size) in self.futures.items())
        places = (f"place:{broker}:{topic}:{number}={path}" for (broker, topic, number), path in self.places.items())
        print("#", *self.disk_state, *futures, *places, file=file)
        for (topic, number), each in self.partitions.items():
            print(
                topic, number, text(each.replicas), text(each.isr), each.leader, text(each.adding), text(each.removing),
                each.bytes, each.copied, each.state, file=file)

    def __getitem__(self, name: tuple[str, int]) -> Partition:
        with self.change():
            return self.partitions[name]

    def reset(self) -> None:
        """Five brokers and two partitions, as each test finds them."""
        with self.change():
            self.brokers, self.has_controller, self.silent, self.facts, self.levels = [1, 2, 3, 4, 5], True, [], {}, {}
            self.throttles, self.changes, self.places, self.futures, self.disk_state = {}, [], {}, {}, []
            self.partitions = {ORDERS: Partition([1, 2, 3], [1, 2, 3], 1), CARTS: Partition([2, 5], [2, 5], 2)}

    def tell(self, facts: dict[str, object]) -> None:
        """Replaces the further facts."""
        with self.change():
            self.facts = facts

    def count(self) -> int:
        """How many calls there were since this was asked last."""
        with self.change():
            calls, self.calls = self.calls, 0
            return calls

    def kill(self, broker: int) -> None:
        """The brokers that stay take over from one that is gone."""
        with self.change():
            self.brokers.remove(broker)
            for each in self.partitions.values():
                if len(each.isr) > 1 and broker in each.isr:
                    each.isr.remove(broker)
                if each.leader == broker:
                    each.leader = each.isr[0] if each.isr[0] != broker else -1


def numbers(words: str) -> list[int]:
    return [] if words == "-" else [int(word) for word in words.split(",")]


def text(brokers: list[int]) -> str:
    return ",".join(map(str, brokers)) or "-"


class Adapter:
    """The program as the agent runs it."""

    def __init__(self, folder: Path, *arguments: str, wrapper: Sequence[str] = (), descriptors: Sequence[int] = ()) -> None:
        self.process = subprocess.Popen(
            [*wrapper, folder / "out/kafka", *arguments], text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, pass_fds=descriptors,
            env={"PATH": os.environ["PATH"], "KAFKA_HOME": str(folder / "home"), "KAFKA_OPTS": f"-Dcluster={folder}/cluster"})

    def ask(self, request: Json) -> Json:
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(json.dumps(request) + "\n")
        self.process.stdin.flush()
        answer = self.process.stdout.readline()
        if not answer:
            raise Failure(f"the adapter has ended with status {self.process.wait()} at {request}")
        return json.loads(answer)

    def look(self) -> dict[tuple[str, int], Json]:
        answer = self.ask({"do": "look"})
        if "failed" in answer:
            raise Failure(f"a look failed: {answer['failed']}")
        return {(group["key"][0], group["partition"]): group for group in answer["groups"]}

    def rules(self, **more: object) -> Json:
        """A poll of contract 9, unless `more` names another, with its groups by their topics."""
        answer = self.ask({"do": "look", "contract": 9} | more)
        if "failed" in answer:
            raise Failure(f"a look failed: {answer['failed']}")
        return answer | {"groups": {group["key"][0]: group for group in answer["groups"]}}

    def end(self) -> None:
        assert self.process.stdin
        self.process.stdin.close()
        expect("the adapter's status when its input ends", self.process.wait(10), 0)


def install_client(folder: Path, version: str) -> None:
    """Compiles what stands in for Kafka's client. That of 3.1 lacks the later methods."""
    work, libraries = folder / version, folder / "home/libs"
    (work / "classes/kafka").mkdir(parents=True)
    libraries.mkdir(parents=True, exist_ok=True)
    (work / "classes/kafka/kafka-version.properties").write_text(f"version={version}\n")
    for file in (ROOT / "Tests/Integration/Kafka/Mock").rglob("*.java"):
        lines = file.read_text().splitlines(keepends=True)
        (work / file.name).write_text("".join(line for line in lines if version != "3.1.0" or "// since " not in line))
    subprocess.run(["javac", "-d", work / "classes", *work.glob("*.java")], check=True)
    subprocess.run(["jar", "--create", "--file", libraries / "kafka-clients-0.jar", "-C", work / "classes", "."], check=True)


def move(name: tuple[str, int], now: list[int], replicas: list[int]) -> Json:
    """A change as the agent asks for it."""
    return {
        "do": "change", "key": [name[0]], "partition": name[1], "wants": len(now), "now": [str(each) for each in now],
        "replicas": [str(each) for each in replicas], "leader": str(replicas[0]), "next": {"add": str(replicas[-1])}}


ORDERS, CARTS = ("orders", 0), ("carts", 0)
