"""What the checks of brokers that others have written have in common: each tries several versions, one after the other."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Self

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "Sources/Adapters/demo")]

from broker import Broker  # noqa: E402
from children import Failure, stop  # noqa: E402
from observer import Observer  # noqa: E402

Install = Callable[[Path], Path | None]
"""Puts a version into a folder, unless it is there, and returns the folder with its programs; None: PATH has them."""


def need(tool: str, why: str) -> None:
    if not shutil.which(tool):
        raise Failure(f"{tool} is missing: {why}")


class Check(ABC):
    """Nodes without an agent, and what the adapter says of them."""

    broker: Broker
    observer: Observer
    muster: Path

    @abstractmethod
    def __init__(self, directory: Path) -> None:
        """Creates the broker; nothing runs yet."""

    @abstractmethod
    def run(self) -> None:
        """Tries everything, and prints what works."""

    def start(self) -> None:
        self.broker.start_all(self.broker.names)
        self.broker.declare(self.broker.queues)
        self.observer = Observer(self.broker, self.broker.names[0], print)

    @contextmanager
    def running(self) -> Iterator[Self]:
        """Starts the nodes, and stops them in the end."""
        try:
            self.start()
            yield self
        finally:
            self.stop()

    def hold_to_contract(self) -> None:
        """Runs `muster adapter check` on the adapter beside the first node."""
        self.wait("the groups", lambda: self.observer.are_whole(self.broker.names))
        command = [str(self.muster), "adapter", "check", "--", *self.broker.adapter(self.broker.names[0])]
        result = subprocess.run(command, env=self.broker.environment, capture_output=True, text=True, timeout=180)
        if result.returncode != 0:
            raise Failure(f"muster adapter check ends with status {result.returncode}:\n{result.stdout}{result.stderr}")
        print("the adapter passes muster adapter check", flush=True)

    def inspect(self, *options: str, **variables: str) -> dict[str, Any]:
        """The report of `muster inspect`."""
        result = subprocess.run(
            [self.muster, "inspect", "--json", *options], env=self.broker.environment | variables, capture_output=True, text=True,
            timeout=180)
        if result.returncode != 0:
            raise Failure(f"muster inspect ends with status {result.returncode}: {result.stderr}")
        return json.loads(result.stdout)

    def storing(self) -> list[str]:
        """The nodes that can hold replicas."""
        return self.broker.names

    def is_inspected(self) -> None:
        """Runs `muster inspect` with the settings of the first node's agent."""
        page = self.broker.directory / "inspection.html"
        nodes = self.inspect(*self.broker.options(self.broker.names[0]), "--html", str(page))["nodes"]
        if len(nodes) != len(self.storing()) or any(node["state"] != "up" or node["name"] not in page.read_text() for node in nodes):
            raise Failure(f"muster inspect shows the nodes {nodes}")
        print("muster inspect shows all nodes", flush=True)

    def stop(self) -> None:
        if hasattr(self, "observer"):
            self.observer.stop()
        stop(self.broker.everything())

    def wait(self, what: str, condition: Callable[[], bool]) -> None:
        everything = lambda: len(self.observer.groups) == len(self.broker.queues) and condition()  # noqa: E731
        self.observer.wait(what, everything, self.broker.everything(), 120)

    def ask(self, name: str, request: dict[str, object], patience: float = 60) -> dict[str, Any]:
        """What the adapter beside a node answers, started for this request alone."""
        result = subprocess.run(
            self.broker.adapter(name), env=self.broker.environment, input=json.dumps(request) + "\n", capture_output=True,
            text=True, timeout=patience)
        if result.returncode != 0:
            raise Failure(f"the adapter ended with status {result.returncode}: {result.stderr}")
        return json.loads(result.stdout)


    @contextmanager
    def program(self, name: str) -> Iterator[Callable[[dict[str, object]], dict[str, Any]]]:
        """The adapter beside a node, which goes on running. Yields what asks it."""
        program = subprocess.Popen(
            self.broker.adapter(name), env=self.broker.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert program.stdin and program.stdout
        requests, answers = program.stdin, program.stdout

        def ask(request: dict[str, object]) -> dict[str, Any]:
            print(json.dumps(request), file=requests, flush=True)
            return json.loads(answers.readline())

        try:
            yield ask
        finally:
            program.kill()
            program.communicate()


def check_with_agents(broker: str, program: Path) -> None:
    """Runs the short demonstration, and check-read-only."""
    for what, command in {
        "the demonstration": [ROOT / "Sources/Adapters/demo", broker, "--muster", program, "--short"],
        "check-read-only": [ROOT / "Tests/Integration/Shared/check-read-only", program, broker],
    }.items():
        if subprocess.run([sys.executable, "-B", *command]).returncode != 0:
            raise Failure(f"{what} failed")


def main(check: type[Check], versions: Mapping[str, Install]) -> int:
    """Tries the versions that the command line names, or all: first without an agent, then with agents. A folder names its programs."""
    tool, program = Path(sys.argv[0]).name, Path(sys.argv[1]).resolve()
    if unknown := [version for version in sys.argv[2:] if version not in versions and not Path(version).is_dir()]:
        print(f"{tool}: VERSION is {', '.join(versions)} or a folder, and not {unknown[0]}", file=sys.stderr)
        return 2
    broker, path, start = tool.removeprefix("check-"), os.environ["PATH"], time.monotonic()
    for version in sys.argv[2:] or versions:
        try:
            folder = versions[version](ROOT / f".build/{broker}-{version}") if version in versions else Path(version).resolve()
            os.environ["PATH"] = f"{folder}:{path}" if folder else path
            with tempfile.TemporaryDirectory(prefix=f"muster-{broker}.", ignore_cleanup_errors=True) as directory:
                with check(Path(directory)).running() as nodes:
                    nodes.muster = program
                    nodes.hold_to_contract()
                    nodes.is_inspected()
                    nodes.run()
            if nodes.broker.moves_safely:
                check_with_agents(broker, program)
        except (Failure, subprocess.SubprocessError) as error:
            print(f"{tool}, {version}: {error}", file=sys.stderr)
            return 1
    print(f"done after {time.monotonic() - start:.0f} s")
    return 0
