"""The judge, on made-up histories: each promise is broken once, and each excuse is tried at its edge. `make check-tools` runs this."""
import re
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from unittest import mock

sys.path.insert(1, str(Path(__file__).resolve().parents[3] / "Sources/Adapters/demo"))

import alerts  # noqa: E402
import chores  # noqa: E402
import features  # noqa: E402
import nats_accounts  # noqa: E402
import page  # noqa: E402
import plan  # noqa: E402
import remedies  # noqa: E402
import restarts  # noqa: E402
from broker import Report, View  # noqa: E402
from history import Answer, Chore, Copy, Damage, Event, Fault, Habits, History, Look, Messages, Stop, Subscription  # noqa: E402
from judge import ALARM, CAN_STOP, ENDS, GREEN, HARM, LOST, ROUTES, TRACE, breaches, is_conclusive  # noqa: E402
from witness import Witness, merge  # noqa: E402

WHOLE = View("n1", ["n1", "n2", "n3"], ["n1", "n2", "n3"], wants=3, needs=2)


class Day(unittest.TestCase):
    """200 seconds in which nothing happens to the group `orders`, until a test says so."""

    def setUp(self):
        self.history = History(
            Habits(two_looks=7, failover=20, names_leaders=True, full_disk_blocks_all=False),
            looks=[Look(second, {"orders": WHOLE}) for second in range(201)],
            messages={"orders": Messages([(tick / 4, tick / 4 + 0.01, True) for tick in range(800)])},
            calm=180, end=200, last_words=[Answer("status", "n1", 199, 200, 0), Answer("plan wait", "n1", 199, 200, 0)])

    def group(self, begin, end, **changes):
        for look in self.history.looks[begin:end]:
            look.groups["orders"] = replace(look.groups["orders"], **changes)

    def brokers(self, begin, end, **changes):
        self.history.looks[begin:end] = [replace(look, **changes) for look in self.history.looks[begin:end]]

    def outage(self, begin, end):
        messages = self.history.messages["orders"]
        messages.attempts = [(start, stop, is_confirmed and not begin <= start < end) for start, stop, is_confirmed in messages.attempts]

    def fault(self, kind, part, nodes, begin, end):
        self.history.faults.append(Fault(kind, part, nodes.split(), begin, end, is_drawn=kind != "starve"))

    def answer(self, command, time, status=0, at="n1"):
        self.history.answers.append(Answer(command, at, time, time + 0.1, status))

    def stop(self, node, time, could_create=True):
        self.history.faults.append(Fault("stop", "broker", [node], time, time + 30, is_drawn=False))
        self.history.stops.append(Stop(node, time, self.history.looks[time], could_create))

    def expect(self, *expected):
        found = breaches(self.history)
        self.assertEqual([(breach.promise, round(breach.second), breach.group) for breach in found], list(expected), found)


class RoutesFollowLeaders(Day):
    def told(self, *changes):
        self.history.events = [Event("start", "agent", node, 0) for node in WHOLE.members]
        self.history.subscriptions = [Subscription("n4", 0, 200, {"orders": [(1, "n1"), *changes]})]

    def test_a_new_leader_has_to_arrive_in_time_unless_a_link_is_cut(self):
        self.group(50, 201, leader="n2")
        self.told((77, "n2"))
        self.expect()
        self.told((80, "n2"))
        self.expect((ROUTES, 78, "orders"))
        self.fault("isolate", "link", "n4", 40, 60)
        self.expect()

    def test_only_a_fault_of_a_broker_excuses_a_dropped_leader(self):
        self.fault("stop", "agent", "n1", 50, 55)
        self.told((50, None), (55, "n1"))
        self.expect((ROUTES, 50, "orders"))
        self.fault("pause", "broker", "n1", 49, 50)
        self.expect()

    def test_a_leader_survives_its_agent_while_a_follower_has_one(self):
        self.fault("kill", "agent", "n1 n2", 50, 60)
        self.told((55, None), (61, "n1"))
        self.expect((ROUTES, 55, "orders"))
        self.fault("kill", "agent", "n3", 50, 60)
        self.expect()

    def test_a_restarting_follower_excuses_a_missing_leader_only_if_the_majority_needs_it(self):
        self.told((54, None), (70, "n1"))
        self.brokers(50, 70, silent=["n2", "n3"])
        self.fault("stop", "broker", "n2", 50, 70)
        self.expect((ROUTES, 62, "orders"))
        self.fault("stop", "broker", "n3", 50, 70)
        self.expect()

    def test_a_dead_leader_must_not_return(self):
        self.fault("kill", "both", "n1", 50, 100)
        self.brokers(50, 100, down=["n1"])
        self.group(50, 201, leader="n2")
        self.told((52, None), (58, "n2"))
        self.expect()
        self.told((52, None), (55, "n1"), (58, "n2"))
        self.expect((ROUTES, 55, "orders"))


class NothingIsLost(Day):
    def test_an_idle_group_has_no_outage_but_has_to_be_whole(self):
        self.history.messages["orders"].attempts = []
        self.expect()
        self.group(100, 201, members=["n1", "n2"], in_sync=["n1", "n2"])
        self.expect((ENDS, 200, "orders"))

    def test_a_quiet_day_holds(self):
        self.answer("health", 50)
        self.expect()

    def test_no_fault_excuses_a_lost_message(self):
        self.fault("wipe", "broker", "n1", 50, 60)
        self.history.messages["orders"].lost = 1
        self.expect((LOST, 200, "orders"))

    def test_a_group_in_memory_may_lose_messages_only_if_faults_end_most_of_its_brokers_at_once(self):
        self.history.messages["orders"] = replace(self.history.messages["orders"], lost=1, is_volatile=True)
        self.fault("kill", "broker", "n1", 50, 60)
        self.fault("pause", "broker", "n2", 50, 60)
        self.fault("kill", "broker", "n2", 61, 70)
        self.stop("n3", 55)
        self.expect((LOST, 200, "orders"))
        self.fault("kill", "both", "n2", 51, 60)
        self.expect()
        self.history.messages["orders"].is_volatile = False
        self.expect((LOST, 200, "orders"))

    def test_a_group_that_cannot_be_read_is_lost(self):
        self.history.messages["orders"].unread = "no answer"
        self.expect((LOST, 200, "orders"))


class GreenIsTrue(Day):
    def setUp(self):
        super().setUp()
        self.group(50, 90, in_sync=["n1", "n2"])

    def test_a_yes_after_two_looks_is_false_and_told_once(self):
        for second in range(58, 80):
            self.answer("health", second)
        self.answer("plan wait --timeout 1s", 70)
        self.expect((GREEN, 58, "orders"), (GREEN, 70, "orders"))

    def test_a_drain_leaves_only_the_groups_that_muster_never_moves(self):
        self.answer("drain n2 --wait", 120)
        self.expect((GREEN, 120, "orders"))
        self.history.messages["orders"].is_watched = True
        self.expect()

    def test_a_yes_within_two_looks_and_a_no_are_true(self):
        self.answer("health", 57)
        self.answer("health", 70, status=5)
        self.expect()

    def test_muster_may_learn_good_news_before_the_judge(self):
        self.answer("health", 89.5)
        self.expect()

    def test_different_members_that_lag_in_turn_are_no_lasting_trouble(self):
        self.group(55, 90, in_sync=["n1", "n3"])
        self.answer("health", 60)
        self.expect()

    def test_a_starved_agent_gets_the_time_that_it_lost_and_no_more(self):
        self.fault("starve", "agent", "n1", 52, 56)
        self.answer("health", 61)
        self.expect()
        self.answer("health", 63)
        self.expect((GREEN, 63, "orders"))

    def test_a_new_replica_beside_enough_old_ones_is_no_trouble(self):
        self.group(50, 90, members=["n1", "n2", "n3", "n4"], in_sync=WHOLE.members)
        self.answer("health", 70)
        self.expect()

    def test_an_alarm_contradicts_health_only(self):
        self.brokers(100, 130, alarms=["n4"])
        self.answer("health", 120)
        self.answer("plan wait", 120)
        self.expect((GREEN, 120, None))

    def test_a_drain_is_not_done_while_the_node_has_a_replica(self):
        self.answer("drain n4 --wait", 20)
        self.answer("drain n3", 25)
        self.answer("drain n3 --wait", 30)
        self.expect((GREEN, 30, "orders"))

    def test_an_agent_is_not_ready_before_its_broker_ever_ran(self):
        self.brokers(100, 140, down=["n4"])
        self.answer("/readyz", 120, at="n4")
        self.expect()
        self.history.events.append(Event("start", "agent", "n4", 110))
        self.expect((GREEN, 120, None))


class CanStopIsTrue(Day):
    def test_a_short_pause_of_writes_is_no_failure(self):
        self.stop("n3", 50)
        self.outage(50, 55)
        self.expect()

    def test_an_earlier_fault_is_no_excuse(self):
        self.fault("pause", "broker", "n2", 40, 80)
        self.stop("n3", 50)
        self.outage(50, 80)
        self.expect((CAN_STOP, 50, "orders"))

    def test_a_quick_restart_does_not_hide_a_lost_majority(self):
        self.group(40, 60, in_sync=["n1", "n3"])
        self.stop("n3", 50)
        self.outage(50, 54)
        self.expect((CAN_STOP, 50, "orders"))

    def block_publishers(self, begin, end):
        """The disk of n4 fills up before the stop at 50 s, and the broker raises its alarm only afterwards."""
        self.history.habits = replace(self.history.habits, full_disk_blocks_all=True)
        self.fault("fill", "disk", "n4", 45, end)
        self.brokers(begin, end, alarms=["n4"])
        self.stop("n3", 50)

    def test_an_alarm_that_blocks_all_publishers_is_no_effect_of_the_stop(self):
        self.block_publishers(53, 123)
        self.outage(53, 123)
        self.expect()
        self.history.habits = replace(self.history.habits, full_disk_blocks_all=False)
        self.expect((CAN_STOP, 50, "orders"), (HARM, 53, "orders"))

    def test_an_alarm_does_not_excuse_the_time_before_it(self):
        self.block_publishers(65, 123)
        self.outage(50, 123)
        self.expect((CAN_STOP, 50, "orders"))

    def test_an_alarm_does_not_excuse_the_time_after_it(self):
        self.block_publishers(53, 70)
        self.outage(53, 85)
        self.expect((CAN_STOP, 50, "orders"))

    def test_an_alarm_does_not_hide_a_lost_majority(self):
        self.group(40, 123, in_sync=["n1", "n3"])
        self.block_publishers(50, 123)
        self.outage(50, 123)
        self.expect((CAN_STOP, 50, "orders"))

    def test_an_alarm_does_not_hide_a_stopped_leader(self):
        self.group(0, 51, leader="n3")
        self.block_publishers(50, 123)
        self.outage(50, 123)
        self.expect((CAN_STOP, 50, "orders"))

    def test_a_later_fault_is_an_excuse(self):
        self.stop("n3", 50)
        self.fault("kill", "broker", "n2", 55, 80)
        self.outage(55, 80)
        self.expect()

    def test_a_group_that_was_down_before_is_not_harmed(self):
        self.fault("kill", "broker", "n1 n2", 40, 80)
        self.stop("n3", 50)
        self.outage(40, 80)
        self.expect()

    def test_a_leader_cannot_stop(self):
        self.stop("n1", 50)
        self.expect((CAN_STOP, 50, "orders"))

    def test_the_quorum_must_survive_if_it_was_there(self):
        self.stop("n4", 50, could_create=False)
        self.expect((CAN_STOP, 50, None))
        self.history.stops.clear()
        self.brokers(90, 110, has_quorum=False)
        self.stop("n4", 100, could_create=False)
        self.expect()


class NoHarm(Day):
    def test_damage_to_the_set_up_is_told_once(self):
        self.fault("kill", "broker", "n1", 40, 60)
        self.history.damages += [Damage("it has left its cluster", "orders", [], second) for second in (50, 52)]
        self.expect((HARM, 50, "orders"))

    def test_only_a_recent_fault_of_one_of_its_causes_excuses_damage(self):
        self.history.damages.append(Damage("the leaf node has lost its connection to n1", None, ["n1"], 100))
        self.fault("kill", "broker", "n2", 95, 105)
        self.fault("kill", "broker", "n1", 60, 69)
        self.fault("kill", "broker", "n1", 101, 110)
        self.expect((HARM, 100, None))
        self.fault("pause", "broker", "n1", 69, 70)
        self.expect()

    def test_an_outage_needs_a_fault_of_a_member(self):
        self.outage(50, 70)
        self.fault("kill", "broker", "n4", 49, 80)
        self.fault("kill", "agent", "n1", 49, 80)
        self.expect((HARM, 50, "orders"))
        self.fault("kill", "broker", "n1", 49, 80)
        self.expect()

    def test_one_lost_member_excuses_only_the_failover(self):
        self.fault("kill", "broker", "n1", 50, 120)
        self.outage(50, 100)
        self.expect((HARM, 50, "orders"))

    def test_a_lost_majority_excuses_all_of_its_time(self):
        self.fault("kill", "broker", "n1", 50, 120)
        self.fault("pause", "broker", "n2", 50, 120)
        self.outage(50, 135)
        self.expect()

    def test_a_replica_that_is_sent_to_a_dead_node_is_no_excuse(self):
        self.fault("kill", "broker", "n4", 20, 120)
        self.fault("kill", "broker", "n3", 20, 120)
        self.group(60, 130, members=["n1", "n3", "n4"])
        self.outage(60, 100)
        self.expect((HARM, 60, "orders"))

    def test_a_starved_member_is_an_excuse_and_a_starved_run_does_not_pass(self):
        self.outage(50, 70)
        self.fault("starve", "broker", "n1", 49, 66)
        self.expect()
        self.assertTrue(is_conclusive(self.history))
        self.fault("starve", "broker", "n2", 60, 80)
        self.assertTrue(is_conclusive(self.history))
        self.fault("starve", "agent", "n2", 100, 110)
        self.assertFalse(is_conclusive(self.history))

    def test_a_full_disk_excuses_other_groups_only_where_it_blocks_all(self):
        self.fault("fill", "disk", "n4", 50, 90)
        self.outage(50, 90)
        self.expect((HARM, 50, "orders"))
        self.history.habits = replace(self.history.habits, full_disk_blocks_all=True)
        self.expect()

    def flap(self, times):
        for number in range(times):
            self.group(60 + 2 * number, 201, leader=["n2", "n1"][number % 2])

    def test_a_dead_follower_does_not_excuse_a_storm_of_elections(self):
        self.fault("kill", "broker", "n3", 55, 120)
        self.flap(4)
        self.expect()
        self.flap(5)
        self.expect((HARM, 60, "orders"))

    def test_a_cut_link_does(self):
        self.fault("cut", "link", "n1 n2", 55, 120)
        self.flap(10)
        self.expect()

    def test_step_downs_count_once_if_a_new_member_wins_and_the_broker_cannot_name_it(self):
        self.history.habits = replace(self.history.habits, names_leaders=False)
        self.flap(8)
        self.expect((HARM, 60, "orders"))
        self.group(76, 201, leader="n3")
        self.expect()
        self.history.habits = replace(self.history.habits, names_leaders=True)
        self.expect((HARM, 60, "orders"))

    def test_the_move_of_a_leader_counts_once_if_the_broker_elects_on_the_way(self):
        for time, new in ((60, "n4"), (70, "n5")):
            self.group(time, 201, leader="n2", members=["n2", "n3", new], in_sync=["n2", "n3", new])
            self.group(time + 2, 201, leader=new)
        self.expect((HARM, 60, "orders"))
        self.history.habits = replace(self.history.habits, moves_elect=True)
        self.expect()
        # A member that stays could have been elected at once.
        self.group(62, 70, leader="n3")
        self.group(72, 201, leader="n3")
        self.expect((HARM, 60, "orders"))

    def test_elections_without_a_move_all_count(self):
        self.history.habits = replace(self.history.habits, moves_elect=True)
        self.flap(4)
        self.expect((HARM, 60, "orders"))

    def test_a_copy_must_not_fill_a_disk_that_muster_could_know(self):
        self.history.events.append(Event("start", "agent", "n4", 0))
        self.fault("small", "disk", "n4", 50, 100)
        self.group(60, 201, members=["n1", "n2", "n4"], in_sync=["n1", "n2", "n4"])
        self.expect()
        self.brokers(63, 100, full=["n4"])
        self.expect((HARM, 63, "orders"))
        self.history.faults[0].begin = 55
        self.expect()
        self.history.events[0] = Event("start", "agent", "n4", 56)
        self.expect((HARM, 63, "orders"))

    def test_a_copy_must_not_use_up_the_reserve(self):
        self.history.habits = replace(self.history.habits, full_disk_blocks_all=True)
        self.history.events.append(Event("start", "agent", "n4", 0))
        self.fault("fill", "disk", "n4", 50, 100)
        self.brokers(51, 100, full=["n4"])
        self.expect()
        self.group(60, 201, members=["n1", "n2", "n4"], in_sync=["n1", "n2", "n4"])
        self.expect((HARM, 51, "orders"))

    def test_only_its_own_full_disk_may_end_a_broker(self):
        self.history.events.append(Event("exit", "broker", "n4", 60, "status 1"))
        self.fault("fill", "disk", "n3", 50, 90)
        self.expect((HARM, 60, None))
        self.fault("fill", "disk", "n4", 50, 90)
        self.expect()


class ItEnds(Day):
    def test_only_a_group_that_was_grown_by_hand_may_end_with_more_members(self):
        self.group(0, 201, members=["n1", "n2", "n3", "n4"], in_sync=["n1", "n2", "n3", "n4"])
        self.expect((ENDS, 200, "orders"))
        self.history.messages["orders"].grown_to = 4
        self.expect()

    def status(self, text):
        self.history.last_words[0] = Answer("status", "n1", 199, 200, 5, text)

    def test_status_has_to_name_the_node_that_hangs(self):
        self.group(150, 201, in_sync=["n1", "n2"])
        self.expect((ENDS, 200, "orders"))
        self.status("not healthy: the broker on n2 is silent\nmembers n1 n2 n3")
        self.expect((ENDS, 200, "orders"))
        self.status("not healthy: the broker on n3 is silent")
        self.expect()

    def test_a_replica_on_a_lost_node_is_excused_only_if_that_never_had_an_agent(self):
        self.history.gone.append("n3")
        self.group(150, 201, in_sync=["n1", "n2"])
        self.status("not healthy: n3 is dead")
        self.expect((ENDS, 200, "orders"))
        self.status("not healthy\nwarning  no-agent: no agent is running for n4")
        self.expect((ENDS, 200, "orders"))
        self.status("not healthy\nwarning  no-agent: no agent is running for n3")
        self.expect()

    def test_a_starved_calm_that_does_not_end_is_no_breach_and_no_pass(self):
        self.fault("starve", "agent", "n3", 185, 195)
        self.assertTrue(is_conclusive(self.history))
        self.status("not healthy: the broker on n3 is silent")
        self.expect()
        self.assertFalse(is_conclusive(self.history))

    def test_a_group_must_be_at_rest(self):
        self.group(195, 201, leader="n2")
        self.expect((ENDS, 200, "orders"))

    def test_muster_must_be_at_rest_if_the_brokers_are(self):
        self.history.last_words[1] = Answer("plan wait", "n1", 199, 200, 4, "1 move to go")
        self.expect((ENDS, 200, None))


class DeadReplicas(Day):
    def kill(self, until, alarm="a replica is down on n3"):
        self.history.faults.append(Fault("kill", "replica", ["n3"], 20, min(until, 145), group="orders"))
        self.history.answers.append(Answer("health", "n1", 30, 31, 5, alarm))
        self.group(20, until, in_sync=["n1", "n2"])

    def test_health_has_to_name_the_node(self):
        self.kill(60, "check the network")
        self.expect((ENDS, 20, "orders"))

    def test_it_has_to_be_rebuilt_in_time_after_the_last_other_fault(self):
        self.kill(170)
        self.expect((ENDS, 145, "orders"))
        self.fault("stop", "broker", "n4", 25, 50)
        self.expect()

    def test_it_excuses_an_outage_only_until_the_broker_notices_it(self):
        self.kill(139)
        self.expect()
        self.outage(25, 45)
        self.expect((HARM, 25, "orders"))
        self.group(20, 45, in_sync=WHOLE.members)
        self.expect()

    def test_its_round_follows_the_drawn_ones(self):
        rounds = plan.draw(7, 5)
        *same, last = features.adapt(rounds, [features.DEAD_REPLICA])
        self.assertEqual((same, [str(blow) for blow in last.blows]), (rounds, ["kill replica"]))


class Records(Day):
    def test_a_saved_history_is_the_same(self):
        self.stop("n1", 50)
        self.history.damages.append(Damage("it has left its cluster", "orders", [], 70))
        with tempfile.TemporaryDirectory() as folder:
            self.history.save(path := Path(folder) / "history.json")
            self.assertEqual(breaches(History.load(path)), breaches(self.history))
            self.assertEqual(History.load(path).stops, self.history.stops)

    def test_the_page_shows_a_breach_and_no_markup_from_a_name(self):
        self.history.messages["<b>"] = Messages([(1, 2, False)], lost=1)
        text = page.render("nats", self.history, breaches(self.history))
        self.assertIn("Nothing is lost: at 200 s, &lt;b&gt;", text)
        self.assertNotIn("<b>", text)


class Merging(unittest.TestCase):
    def merged(self, silent=(), **views):
        return merge({node: Report({("", "orders"): view} if view else {}, False) for node, view in views.items()}, list(silent))["orders"]

    def test_a_leader_is_not_believed_about_a_member_that_is_down_or_empty(self):
        self.assertEqual(self.merged(n1=WHOLE, n2=None).in_sync, ["n1"])
        self.assertEqual(self.merged(n1=WHOLE, silent=["n2"]).in_sync, ["n1", "n2"])

    def test_followers_are_not_believed_about_a_leader_that_is_down(self):
        self.assertIsNone(self.merged(n2=WHOLE, n3=WHOLE).leader)
        self.assertEqual(self.merged(n2=WHOLE, n3=WHOLE, silent=["n1"]), WHOLE)

    def test_a_later_epoch_wins(self):
        later = replace(WHOLE, leader="n2", in_sync=["n2", "n3"], epoch=1)
        self.assertEqual(self.merged(n1=WHOLE, n2=later, n3=later), later)


class Drawing(unittest.TestCase):
    def test_a_seed_repeats_and_seeds_draw_everything(self):
        self.assertEqual(plan.draw(7, 6)[:2], plan.draw(7, 2))
        rounds = [each for seed in range(100) for each in plan.draw(seed, 6)]
        self.assertEqual({blow.kind for each in rounds for blow in each.blows}, {*plan.FAULTS, "no-agent"})
        self.assertEqual({each.task for each in rounds}, set(plan.TASKS))

    def test_modes_are_drawn_beside_the_same_faults(self):
        rounds = [each for seed in range(30) for each in plan.with_modes(plan.draw(seed, 5), seed)]
        self.assertEqual({(each.act, each.balance) for each in rounds}, {(act, by) for act in plan.ACTS for by in ("counts", "load")})
        self.assertEqual([each.blows for each in rounds[:5]], [each.blows for each in plan.draw(0, 5)])

    def test_data_is_destroyed_only_on_one_node_at_a_time_and_on_no_voter(self):
        for each in [each for seed in range(500) for each in plan.draw(seed, 20)]:
            for blow in each.blows:
                if blow.kind in ("wipe", "lose"):
                    self.assertEqual(each.blows, (blow,))
                    self.assertNotIn(blow.nodes[0], plan.VOTERS)


class SetUps(unittest.TestCase):
    manual = Path(__file__).resolve().parents[3] / "config/manual"

    def test_seeds_draw_every_feature_and_at_most_one_retirement(self):
        for broker, names in features.FEATURES.items():
            drawn = [features.draw(seed, broker) for seed in range(50)]
            self.assertEqual({name for each in drawn for name in each}, set(names))
            self.assertEqual([features.named(features.describe(each), broker, has_faults=True) for each in drawn], drawn)

    def test_features_leave_the_faults_and_tasks_of_a_seed_and_retire_a_node_that_is_there(self):
        for seed in range(200):
            rounds = plan.with_modes(plan.draw(seed, 5), seed)
            *same, last = features.adapt(rounds, ["grown", "reset"])
            self.assertEqual([replace(each, act="") for each in same], [replace(each, act="") for each in rounds])
            self.assertNotIn("always", [each.act for each in same])
            lost = [blow.nodes[0] for each in rounds for blow in each.blows if blow.kind == "lose"]
            self.assertNotIn(last.blows[0].nodes[0], [*lost, *plan.VOTERS, plan.JOINER])
            self.assertEqual(features.adapt(rounds, []), rounds)

    def test_a_set_up_that_cannot_be_had_is_refused(self):
        for text, has_faults in [("leaf", True), ("reset,forgotten", True), ("reset", False), ("plain,tls", True)]:
            self.assertRaises(ValueError, features.named, text, "rabbitmq", has_faults)

    def test_every_feature_is_documented(self):
        text = (Path(__file__).resolve().parents[2] / "Torture.md").read_text()
        for names in features.FEATURES.values():
            for name in names:
                self.assertIn(f"| `{name}` |", text)

    def test_the_rights_of_natss_users_are_those_of_the_manual(self):
        rows = re.findall(r"^\| of .* account \| (.*) \| (.*) \|$", (self.manual / "nats.md").read_text(), re.MULTILINE)
        told = [{"publish": re.findall("`(.*?)`", first), "subscribe": re.findall("`(.*?)`", second)} for first, second in rows]
        self.assertEqual(told, [nats_accounts.SYSTEM_RIGHTS, nats_accounts.ACCOUNT_RIGHTS])


class OrdinaryDay(Day):
    def setUp(self):
        super().setUp()
        self.history.chores.append(chore := Chore("roll", 50, 100))
        self.chore = chore

    def test_an_alarm_needs_a_lack(self):
        self.answer("health", 60, status=5)
        self.expect((ALARM, 60, None))
        self.group(52, 53, in_sync=["n1", "n2"])
        self.expect()

    def test_the_witness_records_an_alarm_with_the_names_of_nodes(self):
        witness = mock.Mock(history=self.history)
        witness.get.return_value = 200, '{"healthy": false, "headline": "lagging on host-4"}'
        witness.cluster.shortened = lambda text: text.replace("host-4", "n4")
        Witness.question(witness)
        self.assertEqual(self.history.answers[-2].text, "lagging on n4")

    def test_a_move_that_may_have_ended_early_excuses_only_under_replication(self):
        self.chore.moves = True
        self.group(55, 60, members=["n1", "n2", "n3", "n4"])
        self.group(60, 201, members=["n1", "n2", "n4"], in_sync=["n1", "n2", "n4"])
        text = "not healthy: 1 stream with too few replicas in sync (lagging on n4); 1 of 2 moves done"
        alarm = Answer("health", "n1", 60, 60.1, 5, text)
        self.history.answers = [alarm]
        self.expect((ALARM, 60, None))
        self.history.habits = replace(self.history.habits, moves_end_early=True)
        self.expect()
        for text in ("not healthy: 1 stream without a leader", alarm.text.replace("n4", "n2"), alarm.text.replace("1 stream", "2 streams")):
            self.history.answers = [replace(alarm, text=text)]
            self.expect((ALARM, 60, None))
        self.history.answers = [replace(alarm, begin=70, end=70.1)]
        self.expect((ALARM, 70, None))
        self.history.answers = [alarm]
        self.group(59, 60, in_sync=["n1", "n2", "n3", "n4"])
        self.expect((ALARM, 60, None))

    def test_a_stopped_process_excuses_an_alarm_for_two_looks(self):
        self.fault("stop", "agent", "n2", 55, 60)
        self.answer("health", 66, status=5)
        self.expect()
        self.answer("health", 68, status=5)
        self.expect((ALARM, 68, None))

    def test_alerts_are_read_from_metrics(self):
        quiet = 'muster_coordinator 1\nmuster_ready 1\nmuster_members{state="dead"} 0\nmuster_member_flaps_total 3\n'
        dead, watch = quiet.replace('"dead"} 0', '"dead"} 1'), alerts.Alerts()
        self.assertEqual(alerts.pending([quiet]), {})
        self.assertEqual(
            list(alerts.pending(["muster_coordinator 0\nmuster_coordinator_epoch 2\nmuster_ready 0\n", ""])),
            ["MusterNobodyCoordinates", "MusterAgentDown", "MusterAgentNotReady"])
        for second, scrape in [(0, dead), (45, dead), (50, quiet), (60, dead), (105, dead)]:
            watch.note([scrape], second)
        self.assertEqual(watch.take([quiet], [dead]), [])
        watch.note([dead], 120)
        self.assertEqual(watch.take([quiet], [quiet]), ['MusterMemberDead (muster_members{state="dead"} 1)'])
        warned = [quiet, 'muster_ready 1\nmuster_warnings{rule="unknown-voter"} 1\n']
        self.chore.alerts = watch.take(warned, warned)
        self.expect((ALARM, 100, None))

    def test_another_leader_is_a_trace_unless_moves_were_ordered(self):
        self.group(70, 201, leader="n2")
        self.expect((TRACE, 100, "orders"))
        self.chore.moves = True
        self.expect()

    def test_another_preferred_leader_is_a_trace_before_it_leads(self):
        self.group(70, 201, prefers="n2")
        self.expect((TRACE, 100, "orders"))

    def test_another_order_of_replicas_is_a_trace(self):
        self.group(70, 201, order=["n1", "n3", "n2"])
        self.expect((TRACE, 100, "orders"))

    def test_only_a_broker_that_is_starting_may_take_the_lead_by_itself(self):
        self.history.habits = replace(self.history.habits, starters_win=True)
        self.group(70, 201, leader="n2")
        self.fault("stop", "broker", "n2", 60, 65)
        self.expect((TRACE, 100, "orders"))
        self.history.faults[-1].end = 70
        self.expect()

    def test_the_number_of_replicas_is_the_ordered_one(self):
        self.chore.replicas = {"orders": 4}
        self.expect((TRACE, 100, "orders"), (ENDS, 200, "orders"))
        self.group(70, 201, members=["n1", "n2", "n3", "n4"], in_sync=["n1", "n2", "n3", "n4"])
        self.expect()

    def test_a_changed_setting_and_a_failed_recipe_are_told(self):
        self.chore.settings, self.chore.failure = ["orders"], "`roll` ends with 2"
        self.expect((ENDS, 100, None), (TRACE, 100, "orders"))

    def test_the_recipes_and_alerts_are_those_that_are_shipped(self):
        config = Path(__file__).resolve().parents[3] / "config"
        for recipe in chores.RECIPES.values():
            self.assertIn(f"muster {recipe}", (config / "manual/tasks.md").read_text())
        rules, waits = (config / "prometheus/rules.yml").read_text().split("- alert: ")[1:], {}
        for rule in rules:
            wait = re.search(r"for: (\d+)([mh])", rule)
            waits[rule.split()[0]] = int(wait[1]) * {"m": 60, "h": 3600}[wait[2]] if wait else 0
        unwatched = {"MusterAgentStarved": 600, "MusterAllAgentsDown": 120, "MusterAgentMissing": 600, "MusterCertificateExpiring": 600}
        self.assertEqual(alerts.WAITS | unwatched, waits)


class SlowDay(Day):
    """n3 is drained to n4 for 110 s."""

    def setUp(self):
        super().setUp()
        self.copy = Copy("move", "orders", "n3", 10, 1000, 120, is_done=True, received={"n4": 1100, "n5": 30}, consumed=5)
        self.history.copies.append(self.copy)
        self.group(10, 120, members=["n1", "n2", "n3", "n4"])
        self.group(120, 201, members=["n1", "n2", "n4"], in_sync=["n1", "n2", "n4"])

    def alarm(self, time, *rules):
        self.history.answers.append(Answer("health", "n1", time, time + 0.1, 5, "not healthy", list(rules)))

    def test_only_the_drained_node_may_lose_a_replica(self):
        self.expect()
        self.assertTrue(is_conclusive(self.history))
        self.group(50, 52, members=WHOLE.members)
        self.expect((HARM, 50, "orders"))

    def test_a_follower_that_has_missed_a_new_member_discards_nothing(self):
        self.group(50, 52, members=WHOLE.members)
        self.brokers(50, 52, silent=["n1"])
        self.expect()

    def test_a_tenth_more_than_planned_may_be_received(self):
        self.copy.received["n4"] += 1
        self.expect((HARM, 120, "orders"))

    def test_the_bytes_of_an_abandoned_receiver_count(self):
        self.group(10, 20, members=["n1", "n2", "n3", "n5"])
        self.expect((HARM, 20, "orders"), (HARM, 120, "orders"))

    def test_a_copy_has_to_end(self):
        self.copy.is_done = False
        self.expect((ENDS, 120, "orders"))

    def test_a_short_copy_or_one_without_a_consumer_does_not_count(self):
        for changes, counts in [({"end": 110}, True), ({"end": 109}, False), ({"consumed": 0}, False)]:
            self.history.copies = [replace(self.copy, **changes)]
            self.assertEqual(is_conclusive(self.history), counts, changes)

    def test_an_outage_near_the_recovery_delay_excuses_only_later_discards_and_does_not_count(self):
        self.fault("stop", "broker", "n2", 100, 183)
        self.group(50, 52, members=WHOLE.members)
        self.group(185, 187, members=["n1", "n4"])
        self.expect((HARM, 50, "orders"), (HARM, 185, "orders"))
        self.history.faults[0].end += 1
        self.expect((HARM, 50, "orders"))
        self.assertFalse(is_conclusive(self.history))

    def test_a_reload_on_a_busy_host_has_to_succeed(self):
        self.fault("busy", "agent", "n4", 20, 40)
        self.history.orders.append(Answer("reload", "n4", 20, 30, 1, "the new settings are rejected"))
        self.expect((ALARM, 30, None))

    def test_health_may_fail_after_a_reload_only_for_an_overdue_poll_or_a_real_lack(self):
        self.fault("busy", "agent", "n1", 140, 160)
        self.alarm(145, "poll-overdue")
        self.alarm(168, "broker-silent")
        self.expect()
        self.alarm(166, "poll-overdue", "under-replicated")
        self.expect((ALARM, 166, None))
        self.group(162, 164, in_sync=["n1", "n2"])
        self.expect()

    def test_health_may_fail_during_a_copy(self):
        self.fault("busy", "agent", "n4", 20, 40)
        self.alarm(30, "group-short")
        self.expect()

    def test_a_saved_history_has_the_copies(self):
        with tempfile.TemporaryDirectory() as folder:
            self.history.save(path := Path(folder) / "history.json")
            self.assertEqual(History.load(path).copies, [self.copy])


class Operations(unittest.TestCase):
    """The checks that the operator makes, with a mock for the cluster."""

    def setUp(self):
        self.cluster = mock.Mock(history=History(None, gone=["n4"]), wait=lambda condition, _: condition(), shortened=str)
        self.cluster.agents.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def damages(self):
        return [damage.text for damage in self.cluster.history.damages]

    def follow(self, node, is_accepted, is_cleared):
        status = {"remedies": [{"rule": "lost", "command": ["remove", node], "condition": "nodes-lost", "nodes": [node]}]}
        self.cluster.agents.status.side_effect = [status, {} if is_cleared else status]
        self.cluster.order.return_value = is_accepted
        return remedies.follow(self.cluster, "n1")

    def test_a_remedy_runs_only_if_its_condition_is_true(self):
        self.assertEqual([self.follow("n3", True, False), self.follow("n4", True, True)], [None, "remove n4"])
        self.assertEqual(self.damages(), [])

    def test_a_remedy_must_be_accepted_and_clear_its_fault(self):
        self.follow("n4", False, False)
        self.follow("n4", True, False)
        self.assertEqual([text.partition("and that ")[2] for text in self.damages()], ["is refused", "does not clear it"])

    def test_a_roll_must_wait_for_each_restart(self):
        command = restarts.RestartCommand(self.cluster, None, restarts.MANNERS)
        command.stay_down("n1", 0, mock.Mock(poll=lambda: None))
        self.assertEqual(self.damages(), [])
        command.asked.write_text("n2\n")
        command.stay_down("n1", 0, mock.Mock(poll=lambda: 0))
        command.check_end(["n1"])
        self.assertEqual(len(self.damages()), 3)


if __name__ == "__main__":
    unittest.main()
