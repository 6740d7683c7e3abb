"""Tests the checker of the long run."""
import unittest
from collections.abc import Callable

import growth


def growing(figure: str, value: Callable[[int], float]) -> list[str]:
    """What the checker reports if one figure has these values in 40 cycles, and all others are constant."""
    samples = [{name: {"n1": value(cycle) if name == figure else 100} for name in growth.TOLERANCES} for cycle in range(40)]
    return [trend.figure for trend in growth.trends(samples) if trend.grows]


class GrowthTests(unittest.TestCase):
    def test_leaks_are_found(self) -> None:
        for figure, start, step in (("agent memory, KiB", 7000, 60), ("adapter descriptors", 9, 0.2), ("other state, bytes", 2000, 20)):
            self.assertEqual(growing(figure, lambda cycle, start=start, step=step: start + step * cycle), [figure])

    def test_a_slow_steady_rise_is_found(self) -> None:
        self.assertEqual(growing("agent memory, KiB", lambda cycle: 7000 + 15 * cycle), ["agent memory, KiB"])
        self.assertEqual(growing("gossip, bytes/s", lambda cycle: 8600 + 65 * cycle), ["gossip, bytes/s"])

    def test_operations_have_an_allowance_for_each_cycle(self) -> None:
        self.assertEqual(growing("operations, bytes", lambda cycle: 150 * cycle), [])
        self.assertEqual(growing("operations, bytes", lambda cycle: 250 * cycle), ["operations, bytes"])

    def test_the_warm_up_and_single_peaks_do_not_count(self) -> None:
        self.assertEqual(growing("agent memory, KiB", lambda cycle: 1000 * min(cycle, 10)), [])
        self.assertEqual(growing("agent descriptors", lambda cycle: 90 if cycle == 39 else 35), [])
        self.assertEqual(growing("gossip, bytes/s", lambda cycle: 7000 + 3000 * (cycle % 2)), [])


if __name__ == "__main__":
    unittest.main()
