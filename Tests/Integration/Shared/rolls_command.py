"""A run of `muster roll` for measure-rolls, and what its command does to the brokers."""
import shlex
import signal
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from children import Child, Failure
from rolls_cluster import PATIENCE, Cluster

Steps = Iterator[None]
"""Work that yields while it waits. Threads will not do, because a child dies with the thread that has started it."""
BY_RACK = ("--by", "rack")


def until(condition: Callable[[], object]) -> Steps:
    while not condition():
        yield


def after(seconds: float) -> Steps:
    end = time.monotonic() + seconds
    return until(lambda: time.monotonic() >= end)


def halt(cluster: Cluster, name: str) -> Steps:
    process = cluster.broker.children[name].process
    process.terminate()
    yield from until(lambda: process.poll() is not None)


def restart(cluster: Cluster, name: str, seconds: float) -> Steps:
    """Like `systemctl restart`, it ends once the new process runs."""
    yield from halt(cluster, name)
    yield from after(seconds)
    cluster.broker.start(name)


def pause(cluster: Cluster, name: str, seconds: float) -> Steps:
    process = cluster.broker.children[name].process
    process.send_signal(signal.SIGSTOP)
    yield from after(seconds)
    process.send_signal(signal.SIGCONT)


class Roll:
    """Its command creates a file for the node, and ends when this process has done the work and has removed the file."""

    def __init__(self, cluster: Cluster, work: Callable[[str], Steps], *options: str) -> None:
        self.cluster, self.work = cluster, work
        self.folder = Path(tempfile.mkdtemp(prefix="roll-", dir=cluster.directory))
        script = self.folder / "restart"
        script.write_text('touch "$0-$1"; while [ -e "$0-$1" ]; do sleep 0.1; done\n')
        self.asked: list[str] = []
        """The nodes for which the command was run."""
        self.too_early: list[str] = []
        """The commands that were run while a broker of another rack was down."""
        self.running: dict[str, Steps] = {}
        self.lines: list[str] = []
        cluster.tell(f"muster roll {' '.join(options)}")
        command = cluster.command("roll", "--exec", f"sh {shlex.quote(str(script))} {{node}}", *options, at=cluster.names[0])
        self.child = Child(command, self.folder.with_suffix(".log"), cluster.broker.environment)

    @property
    def status(self) -> int | None:
        return self.child.process.poll()

    def file(self, name: str) -> Path:
        return self.folder / f"restart-{self.cluster.title(name)}"

    def serve(self, steps: Steps) -> None:
        """Does the work of the commands while some steps last, or until the roll has exited."""
        deadline = time.monotonic() + len(self.cluster.names) * PATIENCE
        for _ in steps:
            has_exited = self.status is not None
            self.advance()
            if has_exited and not self.running:
                return
            if time.monotonic() > deadline:
                raise Failure(f"the roll does not end: see {self.child.log.name}")
            time.sleep(0.05)

    def finish(self) -> int | None:
        self.serve(until(lambda: False))
        self.cluster.tell(f"the roll has exited with {self.status}")
        return self.status

    def await_round(self) -> list[str]:
        """Returns the first rack, once the command runs for each of its brokers."""
        def has_begun() -> bool:
            return bool(self.asked) and sorted(self.asked) == self.cluster.rack_of(self.asked[0])

        self.serve(until(lambda: has_begun() or len(self.asked) > len(self.running)))
        if not has_begun():
            raise Failure(f"the first round is not a rack, but {self.asked}; the roll's status is {self.status}")
        return list(self.asked)

    def advance(self) -> None:
        lines = self.child.log.read_text(errors="replace").split("\n")[:-1]
        for line in lines[len(self.lines):]:
            self.cluster.tell(f"  {line}")
        self.lines = lines
        for name in self.cluster.names:
            if name not in self.running and self.file(name).exists():
                self.begin(name)
        for name, steps in list(self.running.items()):
            try:
                next(steps)
            except StopIteration:
                del self.running[name]
                self.file(name).unlink()

    def begin(self, name: str) -> None:
        cluster = self.cluster
        if down := [other for other in cluster.names if other not in cluster.rack_of(name) and not cluster.broker.is_up(other)]:
            self.too_early.append(f"{name} beside {', '.join(down)}")
        self.asked.append(name)
        self.running[name] = self.work(name)
