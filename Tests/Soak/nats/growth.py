"""Decides whether the figures of a long run stay flat."""
from dataclasses import dataclass
from statistics import median

Sample = dict[str, dict[str, float]]
"""By figure and node."""

FEWEST_SAMPLES = 8
# By how much each figure may rise: a share of its value, plus an amount. The allocator returns memory in steps, and a subscriber or a poll
# may have a descriptor open during a sample.
TOLERANCES = {
    "agent memory, KiB": (0, 256), "agent descriptors": (0, 2), "agent threads": (0, 2),
    "adapter memory, KiB": (0.05, 256), "adapter descriptors": (0, 2),
    "other state, bytes": (0.05, 128), "gossip, bytes/s": (0.1, 0), "metric series": (0.02, 0), "operations, bytes": (0, 0),
}
# Voters keep the last 4,096 ended operations, which a run of some hours does not reach. So their file grows with each replaced member.
RISES_PER_CYCLE = {"operations, bytes": 200}


@dataclass(frozen=True)
class Trend:
    figure: str
    node: str
    start: float
    end: float
    cycles: int
    """Between the two."""

    @property
    def grows(self) -> bool:
        share, amount = TOLERANCES[self.figure]
        return self.end > self.start * (1 + share) + amount + self.cycles * RISES_PER_CYCLE.get(self.figure, 0)

    @property
    def verdict(self) -> str:
        return "GROWS" if self.grows else "rises to a fixed limit" if self.figure in RISES_PER_CYCLE else "flat"


def trends(samples: list[Sample]) -> list[Trend]:
    """Compares the medians of the second and the last quarter. The first quarter is the warm-up."""
    # Odd and even cycles differ, so each quarter has as many of both.
    quarter = len(samples) // 8 * 2
    parts = samples[quarter:2 * quarter], samples[-quarter:]
    return [
        Trend(figure, node, *(median(sample[figure][node] for sample in part) for part in parts), len(samples) - 2 * quarter)
        for figure in TOLERANCES for node in samples[0][figure]]


def table(found: list[Trend]) -> str:
    rows = [f"{each.figure:22}{each.node:6}{each.start:10.0f}{each.end:10.0f}  {each.verdict}" for each in found]
    return "\n".join([f"{'':28}{'start':>10}{'end':>10}", *rows])
