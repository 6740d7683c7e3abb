"""The end of a run while Muster avoids a node, on made-up histories. `make check-tools` runs this."""
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from test_judge import Day  # isort: skip (it sets the path)

import holds
from director import Director
from history import Answer, History, Hold, Notice
from judge import ENDS, is_conclusive


class AvoidedNode(Day):
    """The last fault ends at 10 s, so all has to be at rest at 190 s."""

    def setUp(self):
        super().setUp()
        self.history.calm = 10

    def announce(self, begin, until, rule="target-avoided", end=None, moves=0):
        """`status` shows a hold from `begin` until it expires, or until `end`."""
        shown = {each.time: each.holds for each in self.history.notices}
        added = range(begin, end or until or 201)
        self.history.notices = [
            Notice(time, shown.get(time, []) + [Hold(rule, "n3", until)] * (time in added), moves) for time in range(201)]

    def wait_ends_with(self, status):
        self.history.last_words[1] = Answer("plan wait --timeout 2s", "n1", 199, 200, status)

    def test_a_status_becomes_a_notice(self):
        shown = [{"rule": "flapping", "text": "n3", "remainingSeconds": 20}, {"rule": "paused", "text": "all"}]
        status = {"coordination": {"holds": shown}, "moves": {"waiting": 1, "running": 2, "done": 4}}
        self.assertEqual(holds.notice(status, 5), Notice(5, [Hold("flapping", "n3", 25), Hold("paused", "all", None)], 3))
        self.assertEqual(holds.notice({}, 5), Notice(5, [], 0))

    def test_an_announced_expiry_postpones_the_deadline(self):
        self.assertEqual(holds.deadline(self.history), 190)
        self.announce(65, 185)
        self.assertEqual(holds.deadline(self.history), 365)
        self.announce(65, 360, "flapping")
        self.assertEqual(holds.deadline(self.history), 540)

    def test_a_late_hold_or_a_long_one_or_another_kind_does_not(self):
        self.announce(101, 185)
        self.announce(20, 191)
        self.announce(20, 150, "recover-delay")
        self.announce(20, None)
        self.assertEqual(holds.deadline(self.history), 190)

    def test_plan_wait_may_wait_for_an_announced_hold(self):
        self.announce(100, 900)
        self.wait_ends_with(4)
        self.expect()
        self.wait_ends_with(7)
        self.expect((ENDS, 200, None))

    def test_it_may_not_wait_for_anything_else(self):
        self.wait_ends_with(4)
        for others in [{"begin": 101, "until": 1800}, {"begin": 20, "until": 900, "rule": "recover-delay"},
                {"begin": 20, "until": None}, {"begin": 20, "until": 900, "moves": 1}]:
            with self.subTest(**others):
                self.history.notices = []
                self.announce(20, 900)
                self.announce(**others)
                self.expect((ENDS, 200, None))

    def test_a_hold_that_is_renewed_or_does_not_expire_is_no_excuse(self):
        self.wait_ends_with(4)
        self.announce(20, 150, end=201)
        self.expect((ENDS, 200, None))
        self.history.notices = []
        self.announce(20, 150)
        self.announce(150, 900)
        self.expect((ENDS, 200, None))

    def test_a_hold_excuses_no_group_and_no_failing_status(self):
        self.announce(20, 900)
        self.history.last_words[0] = Answer("status", "n1", 199, 200, 5, "not healthy")
        self.expect((ENDS, 200, None))
        self.history.last_words[0] = Answer("status", "n1", 199, 200, 0)
        self.group(195, 201, leader="n2")
        self.expect((ENDS, 200, "orders"))
        self.group(150, 201, leader="n1", members=["n1", "n2"], in_sync=["n1", "n2"])
        self.expect((ENDS, 200, "orders"))

    def test_a_run_that_ends_during_an_announced_hold_counts(self):
        self.history.calm = 150
        self.announce(150, 900)
        self.wait_ends_with(4)
        self.fault("starve", "agent", "n3", 180, 195)
        self.assertTrue(is_conclusive(self.history))

    def test_notices_are_saved(self):
        self.announce(20, 900)
        with tempfile.TemporaryDirectory() as folder:
            self.history.save(path := Path(folder) / "history.json")
            self.assertEqual(History.load(path).notices, self.history.notices)

    def end_of_run(self, is_at_rest):
        """When the director ends the run. The brokers are at rest at the times for which `is_at_rest` is true."""
        history, notices, clock = self.history, self.history.notices, [self.history.calm]

        def sleep(seconds):
            clock[0] += seconds
            history.notices = [each for each in notices if each.time <= clock[0]]

        sleep(0)
        director = Director.__new__(Director)
        director.history, director.is_calm, director.forget, director.read_back = history, mock.Mock(), lambda: True, mock.Mock()
        director.cluster = mock.Mock(now=lambda: clock[0], working=lambda _: [], ask=lambda command, at: Answer(command, at, 0, 0, 0))
        with mock.patch("time.sleep", sleep), mock.patch("judge.unfinished", lambda _: not is_at_rest(clock[0])):
            return director.end(mock.Mock(), lambda: True).end

    def test_the_run_sees_the_rebalance_after_a_hold_to_its_end(self):
        self.announce(10, 185)
        self.assertEqual(self.end_of_run(lambda time: not 185 < time < 220), 220)

    def test_the_run_ends_although_the_rebalance_does_not(self):
        self.announce(10, 184)
        self.assertEqual(self.end_of_run(lambda time: time < 185), 364)

    def test_the_run_does_not_wait_for_a_long_hold(self):
        self.announce(10, 900)
        self.assertEqual(self.end_of_run(lambda time: time >= 30), 30)


if __name__ == "__main__":
    unittest.main()
