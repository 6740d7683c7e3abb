"""Tests of check-kafka: a replica leaves its broker while it is moving between disks (KAFKA-15082)."""
import time
from pathlib import Path

from kafka_disks import DISKS, FACTS, started, state, step
from kafka_stand_in import CARTS, ORDERS, Adapter, Cluster, Json, Partition, expect, move

LEAVE = move(ORDERS, [1, 2, 3], [4, 2, 3])


def prepare(cluster: Cluster, facts: dict[str, object] | None = None, configs: dict[str, str] | None = None) -> None:
    """Brokers 1 and 2 are moving their replicas of `orders` from /c, to /a and to /b."""
    cluster.reset()
    with cluster.change():
        cluster.facts, cluster.throttles = FACTS | (facts or {}), dict(configs or {})
        cluster.futures = {(1, *ORDERS): ("/a", 0), (2, *ORDERS): ("/b", 0)}


def timed(adapter: Adapter, request: Json, seconds: int) -> tuple[Json, bool]:
    start = time.monotonic()
    return adapter.ask(request), time.monotonic() - start < seconds


def cancels_disk_moves(folder: Path, cluster: Cluster) -> None:
    """a reassignment first cancels the move between disks of the replica that it removes, and no other"""
    with started(folder, cluster) as adapter:
        for what, facts, configs, changes in [
            ("an open disk", {}, {}, ["disks"]), ("a cordoned disk", {}, {"cordon.1": "/c"}, ["settings", "disks", "settings"]),
            ("a cordoned broker", {}, {"cordon.1": "*"}, ["settings", "disks", "settings"]),
            ("a third disk that has failed", {"disks.1": DISKS.replace("/b:open", "/b:failed")}, {}, ["disks"]),
            ("an unknown version", {"denied": "DescribeConfigs.cluster"}, {}, ["disks"]),
            ("a move that has just ended", {"endsMoves": True}, {}, ["disks", "disks"]),
        ]:
            prepare(cluster, facts, configs)
            expect(what, (adapter.ask(LEAVE), state(cluster)), ({}, (configs, ["/b"], [*changes, "replicas"])))
        prepare(cluster)
        expect("a refused change", (list(adapter.ask(move(ORDERS, [1, 2, 3], [9, 2, 3]))), state(cluster)[2]), (["refused"], []))
        expect("a new leader", (adapter.ask(move(ORDERS, [1, 2, 3], [2, 1, 3])), state(cluster)[1]), ({}, ["/a", "/b"]))
        prepare(cluster)
        for name in ("poll", "check", "claim"):
            step(adapter, name)
        expect("a command", (adapter.ask({"do": "changes", "changes": [LEAVE]}), state(cluster)[1]), ({"answers": [{}]}, ["/b"]))


def cancels_them_before_a_cancellation(folder: Path, cluster: Cluster) -> None:
    """cancelling a reassignment first cancels the moves between disks of the replicas that this removes"""
    cancel = {"do": "change", "key": ["orders"], "partition": 0, "now": [], "next": {"cancel": True}}
    with started(folder, cluster) as adapter:
        prepare(cluster)
        with cluster.change():
            cluster.partitions[ORDERS] = Partition([1, 3, 2], [2, 3], 2, [1], [2], copied=500)
        expect("a new replica", (adapter.ask(cancel | {"becomes": ["1", "3"]}), state(cluster)[1:]), ({}, (["/b"], ["disks", "replicas"])))
    with started(folder, cluster) as adapter:
        prepare(cluster)
        with cluster.change():
            cluster.partitions[ORDERS] = Partition([4, 5, 1, 2], [1, 2, 4], 1, [4, 5], [1, 2])
        adapter.look()
        with cluster.change():
            cluster.partitions[ORDERS] = Partition([4, 3, 1, 2, 5], [1, 2, 4], 1, [3], [1, 2, 5])
        expect("a surplus one", (adapter.ask(cancel | {"becomes": ["4", "3"]}), cluster[ORDERS].replicas, state(cluster)[1:]), (
            {}, [4, 1], (["/a"], ["disks", "replicas", "replicas"])))


def reassigns_anyway(folder: Path, cluster: Cluster) -> None:
    """a move between disks that cannot or should not be cancelled does not hold up the reassignment"""
    with started(folder, cluster) as adapter:
        for what, facts, configs in [
            ("Kafka 4.1", {"version.1": "4.1"}, {}), ("a failed source", {"disks.1": DISKS.replace("/c:open", "/c:failed")}, {}),
            ("a cordon that cannot be lifted", {"denied": "AlterConfigs"}, {"cordon.1": "/c"}), ("a hung broker", {"delay.1": 60_000}, {}),
        ]:
            prepare(cluster, facts, configs)
            expect(what, (timed(adapter, LEAVE, 10), cluster[ORDERS].adding, state(cluster)[:2]), (
                ({}, True), [4], (configs, ["/a", "/b"])))
        prepare(cluster, {"moveDelay": 60_000})
        expect("a cancellation that hangs", (timed(adapter, LEAVE, 15), cluster[ORDERS].adding), (({}, True), [4]))
        prepare(cluster)
        with cluster.change():
            cluster.silent = [5]
        both = {"do": "changes", "changes": [LEAVE, move(CARTS, [2, 5], [2, 3])]}
        expect("beside a broker that has just died", (adapter.ask(both), state(cluster)[1]), ({"answers": [{}, {}]}, ["/b"]))
        prepare(cluster)
        cluster.kill(1)
        cluster.count()
        expect("the calls for a broker that is down", (adapter.ask(LEAVE), cluster.count()), ({}, 4))


TESTS = [cancels_disk_moves, cancels_them_before_a_cancellation, reassigns_anyway]
