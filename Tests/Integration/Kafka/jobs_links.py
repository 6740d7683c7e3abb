"""What the links of the brokers carry during a job of measure-jobs."""
import itertools
import threading
import time
from dataclasses import dataclass
from pathlib import Path

from network import HEADER_BYTES

BYTES_PER_SECOND = 12_500_000
# A link counts as full from this share of its speed.
FULL = 0.9


@dataclass(frozen=True)
class Reading:
    at: float
    frames: list[int]
    """The bytes of each link so far, in each direction."""
    delivered: int
    """What all nodes have received so far, without the packets' headers."""


def read(names: list[str]) -> Reading:
    rows = {row[0].rstrip(":"): row[1:] for row in map(str.split, Path("/proc/net/dev").read_text().splitlines())}
    frames = [int(rows[name][column]) for name in names for column in (0, 8)]
    return Reading(time.monotonic(), frames, sum(int(rows[name][8]) - HEADER_BYTES * int(rows[name][9]) for name in names))


def load(first: Reading, last: Reading) -> float:
    """The share of its speed that the busiest link has carried between two readings."""
    return max(after - before for before, after in zip(first.frames, last.frames, strict=True)) / (last.at - first.at) / BYTES_PER_SECOND


class Meter:
    """Reads the counters of all links each second."""

    def __init__(self, names: list[str]) -> None:
        self.names = names
        self.readings = [read(names)]
        self.ends = threading.Event()
        self.thread = threading.Thread(target=self.run, daemon=True)
        self.thread.start()

    def run(self) -> None:
        while not self.ends.wait(1):
            self.readings.append(read(self.names))

    def end(self, at: float) -> None:
        """Keeps the readings up to the first one after a time."""
        self.ends.set()
        self.thread.join()
        self.readings.append(read(self.names))
        del self.readings[sum(each.at < at for each in self.readings) + 1:]

    def delivered(self) -> int:
        return self.readings[-1].delivered - self.readings[0].delivered

    def busiest(self) -> float:
        return load(self.readings[0], self.readings[-1])

    def loads(self) -> list[float]:
        """That of the busiest link in each second."""
        return list(itertools.starmap(load, itertools.pairwise(self.readings)))
