"""How long partitions were without a leader, or without a majority in sync, as the brokers' own files tell."""
import contextlib
import fcntl
import json
import threading
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

# The bytes of a whole replica of the example broker.
WHOLE: int = 128 << 10
INTERVAL: float = 0.1


class Monitor(threading.Thread):
    """Looks ten times a second."""

    def __init__(self, groups: Path) -> None:
        super().__init__(daemon=True)
        self.groups: Path = groups
        self.leaderless: Counter[str] = Counter()
        self.endangered: Counter[str] = Counter()
        self.looks: int = 0

    def run(self) -> None:
        last: float = time.monotonic()
        while True:
            time.sleep(INTERVAL)
            now: float = time.monotonic()
            with contextlib.suppress(OSError, ValueError):
                self.look(now - last)
            last = now

    def look(self, elapsed: float) -> None:
        """Adds the time since the last look to what is amiss now."""
        groups: dict[str, dict] = json.loads((self.groups / "groups.json").read_text())
        brokers: set[str] = {node for group in groups.values() for node in group["voters"]}
        self.looks += 1
        living: set[str] = {node for node in brokers if self.is_alive(node)}
        for partition, group in groups.items():
            if group["leader"] not in living:
                self.leaderless[partition] += elapsed
            whole: list[str] = [node for node in group["voters"] if node in living and self.is_whole(partition, node)]
            if len(whole) <= len(group["voters"]) // 2:
                self.endangered[partition] += elapsed

    def is_alive(self, node: str) -> bool:
        """A living broker holds its lock."""
        with open(self.groups / f"{node}.lock") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                return True
        return False

    def is_whole(self, partition: str, node: str) -> bool:
        file: Path = self.groups / partition / node
        return file.exists() and file.stat().st_size == WHOLE

    @contextlib.contextmanager
    def watch(self, event: str, allowed: float = 0) -> Iterator[None]:
        """Prints how an event went. It fails if any partition was longer without a leader or a majority in sync than is allowed."""
        self.leaderless.clear()
        self.endangered.clear()
        self.looks = 0
        start: float = time.monotonic()
        yield
        if not self.looks:
            raise SystemExit(f"{event}: nothing was seen in {self.groups}")
        leaderless, endangered = (max(times.values(), default=0) for times in (self.leaderless, self.endangered))
        print(f"| {event} | {time.monotonic() - start:.0f} s | {leaderless:.1f} s | {endangered:.1f} s |", flush=True)
        if max(leaderless, endangered) > allowed:
            raise SystemExit(f"{event}: a partition was without a leader for {leaderless:.1f} s, without a majority in sync for {endangered:.1f} s")
