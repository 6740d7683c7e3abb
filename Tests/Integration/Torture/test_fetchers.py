"""Partitions that wait for a failed Kafka fetcher, on made-up histories. `make check-tools` runs this."""
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from test_judge import WHOLE, Day  # isort: skip (it sets the path)

from director import Director
from fetchers import logged_failures
from history import Event, Fault, FetcherFailure, History
from judge import CAN_STOP, HARM
from witness import Witness

INTERNAL = "java.lang.InternalError: a fault occurred in a recent unsafe memory access operation in compiled Java code\n\tat …\n"
PARTITION = (
    "[2027-01-04 15:55:45,396] ERROR [ReplicaFetcher replicaId=5, leaderId=4, fetcherId=0] Unexpected error occurred while processing data "
    "for partition brief-12-3 at offset 227 (kafka.server.ReplicaFetcherThread)\n")
THREAD = "[2027-01-04 15:56:36,093] ERROR [ReplicaFetcherThread-0-1003]: Error due to (kafka.server.ReplicaFetcherThread)\n"


class FailedFetchers(Day):
    """`orders`, which n1 leads, refuses writes from 50 s to 85 s. Then n3 leaves its ISR."""

    def setUp(self):
        super().setUp()
        self.outage(50, 85)
        self.group(85, 150, in_sync=["n1", "n2"])

    def logged(self, leader, group, time=50, node="n3"):
        self.history.fetcher_failures = [FetcherFailure(node, leader, group, time)]

    def test_a_dead_replica_alone_excuses_no_other_group(self):
        self.history.faults.append(Fault("kill", "replica", ["n3"], 20, 100, group="carts"))
        self.fault("stop", "agent", "n4", 25, 30)
        self.expect((HARM, 50, "orders"))

    def test_the_failure_of_the_partition_or_its_thread_excuses_it(self):
        for group in ("orders", None):
            self.logged("n1", group)
            self.expect()

    def test_another_partition_leader_or_node_does_not(self):
        for leader, group, node in [("n1", "carts", "n3"), ("n2", None, "n3"), ("n1", None, "n4")]:
            self.logged(leader, group, node=node)
            self.expect((HARM, 50, "orders"))

    def test_the_fault_may_follow_its_partition_to_the_next_leader(self):
        self.history.fetcher_failures = [FetcherFailure("n3", "n2", None, 20), FetcherFailure("n3", "n1", None, 50)]
        self.expect()

    def test_it_excuses_nothing_before_the_failure_or_after_the_isr_has_shrunk(self):
        self.logged("n1", None, time=65)
        self.expect((HARM, 50, "orders"))
        self.logged("n1", None)
        self.group(70, 150, in_sync=["n1", "n2"])
        self.expect((HARM, 50, "orders"))

    def test_it_excuses_only_as_long_as_kafka_takes_to_shrink_the_isr(self):
        self.logged("n1", None)
        self.group(0, 201, in_sync=WHOLE.members)
        self.outage(50, 105)
        self.expect()
        self.outage(50, 115)
        self.expect((HARM, 50, "orders"))

    def test_a_new_leader_may_end_the_wait_and_then_has_no_excuse(self):
        self.logged("n1", None)
        self.group(80, 201, leader="n2", in_sync=WHOLE.members)
        self.expect()
        self.outage(50, 95)
        self.expect((HARM, 50, "orders"))

    def test_only_a_dead_thread_blocks_a_partition_that_comes_later_and_only_until_a_restart(self):
        self.group(20, 50, leader="n2")
        self.logged("n1", "orders", time=5)
        self.expect((HARM, 50, "orders"))
        self.logged("n1", None, time=5)
        self.history.events = [Event("start", "broker", "n3", 0), Event("start", "agent", "n3", 30), Event("start", "broker", "n2", 30)]
        self.expect()
        self.history.events.append(Event("start", "broker", "n3", 30))
        self.expect((HARM, 50, "orders"))

    def test_a_stop_answers_for_a_fetcher_that_had_failed_but_not_for_one_that_fails_later(self):
        self.stop("n2", 45)
        self.logged("n1", None, time=51)
        self.expect()
        self.logged("n1", None, time=44)
        self.expect((CAN_STOP, 45, "orders"))

    def restarts(self):
        """The processes that the director ends once the dead replica is rebuilt."""
        director = mock.Mock(history=self.history)
        director.broker.queues = [("carts", "0")]
        Director.await_rebuild(director, Fault("kill", "replica", ["n3"], 20, group="carts/0"))
        self.assertEqual(director.heal.call_count, director.cluster.end.call_count)
        return [call.args for call in director.cluster.end.call_args_list]

    def test_a_broker_is_restarted_only_if_it_has_a_dead_thread(self):
        self.logged("n1", "orders")
        self.assertEqual(self.restarts(), [])
        self.logged("n1", None)
        self.assertEqual(self.restarts(), [("broker", "n3")])
        self.history.events.append(Event("start", "broker", "n3", 100))
        self.assertEqual(self.restarts(), [])

    def test_only_errors_of_the_truncated_index_count(self):
        other = "java.lang.IllegalStateException: Offset mismatch\n"
        log = PARTITION + INTERNAL + PARTITION + other + THREAD + other + THREAD + INTERNAL
        self.assertEqual(logged_failures(log), [("4", ("brief-12", "3")), ("1003", None)])

    def test_the_witness_records_each_failure_once_and_it_is_saved(self):
        self.history.faults.append(Fault("kill", "replica", ["n3"], 20, 100, group="carts"))
        witness = mock.Mock(history=self.history)
        witness.cluster.now.side_effect = [30, 50]
        first, second = ("n2", ("carts", "0")), ("n1", None)
        witness.cluster.broker.fetcher_failures.side_effect = [[first], [first], [first, second]]
        for _ in range(3):
            Witness.watch_fetchers(witness)
        with tempfile.TemporaryDirectory() as folder:
            self.history.save(path := Path(folder) / "history.json")
            saved = History.load(path).fetcher_failures
        self.assertEqual(saved, [FetcherFailure("n3", "n2", "carts/0", 30), FetcherFailure("n3", "n1", None, 50)])


if __name__ == "__main__":
    unittest.main()
