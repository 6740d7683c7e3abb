"""Tests of check-kafka: a cached answer expires while Kafka gives no new one."""
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from kafka_stand_in import CARTS, ORDERS, Adapter, Cluster, Partition, expect

# Runs ahead by as many seconds as the file beside the cluster has bytes. It may also be frozen between these jumps.
CLOCK = """package muster.kafka;

final class Clock {
    private static final java.io.File SKIPPED = new java.io.File(System.getProperty("cluster") + ".skipped");
    private static final boolean IS_FROZEN = new java.io.File(System.getProperty("cluster") + ".frozen").exists();

    static long now() { return (IS_FROZEN ? 0 : System.nanoTime()) + SKIPPED.length() * 1_000_000_000L; }
}
"""


def install_clock(folder: Path) -> None:
    """Gives the adapter in the folder a clock that `skip` can advance."""
    (work := folder / "clock").mkdir()
    (work / "Clock.java").write_text(CLOCK)
    subprocess.run(["javac", "-d", work, work / "Clock.java"], check=True)
    subprocess.run(["jar", "--update", "--file", folder / "out/kafka-adapter.jar", "-C", work, "muster"], check=True)


def skip(cluster: Cluster, seconds: int) -> None:
    with cluster.path.with_suffix(".skipped").open("a") as file:
        file.write("." * seconds)


@contextmanager
def frozen(cluster: Cluster) -> Iterator[None]:
    """For the adapters that start within, only `skip` lets time pass."""
    (mark := cluster.path.with_suffix(".frozen")).touch()
    try:
        yield
    finally:
        mark.unlink()


def forgets_the_cluster(cluster: Cluster, adapter: Adapter) -> None:
    """the cluster's id and its registered brokers expire after a minute"""
    adapter.rules()
    cluster.tell({"late": 1})
    for seconds, wanted in [(30, {"cluster", "nodes", "forget"}), (30, set())]:
        skip(cluster, seconds)
        expect("the keys", adapter.rules().keys() & {"cluster", "nodes", "forget"}, wanted)


def forgets_minimums(cluster: Cluster, adapter: Adapter) -> None:
    """min.insync.replicas of a topic or a broker is unseen after 150 s"""
    for name, title, needs in [("orders", "topic orders", None), ("3", "broker 3", 2)]:
        cluster.tell({f"minimum.{name}": 2})
        adapter.rules(fresh=True)
        cluster.tell({f"minimum.{name}": "-"})
        unseen = [f"min.insync.replicas of {title}, which Kafka did not report in time"]
        for seconds, wanted in [(120, (2, None)), (30, (needs, unseen))]:
            skip(cluster, seconds)
            look = adapter.rules()
            expect(f"needs and unseen for {title}", (look["groups"]["orders"].get("needs"), look.get("unseen")), wanted)
        cluster.tell({})
        expect("unseen after an answer", adapter.rules().get("unseen"), None)


def forgets_rights(cluster: Cluster, adapter: Adapter) -> None:
    """the right to set throttles expires after ten minutes"""
    adapter.rules()
    cluster.tell({"late": 1})
    for seconds, wanted in [(500, True), (100, False)]:
        skip(cluster, seconds)
        expect("throttles", adapter.rules()["throttles"], wanted)


def forgets_sizes(cluster: Cluster, adapter: Adapter) -> None:
    """the size that a copy's leader has reported expires after 30 s"""
    with cluster.change():
        cluster.partitions[ORDERS] = Partition([2, 1, 3], [2, 3], 2, copied=600)
    adapter.look()
    with cluster.change():
        cluster.silent = [2]
    for seconds, wanted in [(10, (1000, 400)), (20, (None, 1))]:
        skip(cluster, seconds)
        group = adapter.look()[ORDERS]
        expect("the size and the lag", (group.get("bytes"), group["members"]["1"]), wanted)


def forgets_counters(cluster: Cluster, adapter: Adapter) -> None:
    """a partition whose leader reports no offsets has no counter after 80 s"""
    with cluster.change():
        cluster.partitions[ORDERS].leader = 2
    adapter.rules()
    with cluster.change():
        cluster.silent = [2]
    for seconds, wanted in [(50, 0), (30, None)]:
        skip(cluster, seconds)
        expect("written", adapter.rules()["groups"]["orders"].get("written"), wanted)


def tolerates_a_slow_relay(cluster: Cluster, adapter: Adapter) -> None:
    """polls go on for a minute if only the broker that relays the question for reassignments is slow"""
    adapter.look()
    cluster.tell({"slowRelay": 1})
    for seconds, fails in [(0, False), (30, False), (31, True)]:
        skip(cluster, seconds)
        expect(f"whether a poll fails after {seconds} s more", "failed" in adapter.ask({"do": "look"}), fails)


def accepts_extra_replicas(cluster: Cluster, adapter: Adapter) -> None:
    """an extra replica in the ISR counts as stale metadata for 2 s"""
    adapter.look()
    with cluster.change():
        cluster.partitions[ORDERS] = Partition([1, 2, 3, 4], [1, 2, 3, 4], 1)
    for seconds, wanted in [(0, 3), (2, 4)]:
        skip(cluster, seconds)
        expect("the replication factor", adapter.look()[ORDERS]["wants"], wanted)


def spares_brokers_during_small_copies(cluster: Cluster, adapter: Adapter) -> None:
    """during small copies, leaders' sizes and other tools' throttles are read every 10 s, and narrow polls read no offsets"""
    def poll(size: int, **request: object) -> tuple[int, bool]:
        with cluster.change():
            cluster.partitions = {ORDERS: Partition([2, 1], [2], 2, bytes=size), CARTS: Partition([1, 4, 3], [1, 3], 1, [4], [3])}
        look = adapter.rules(**request)
        return look["groups"]["orders"]["bytes"], look["throttles"]

    poll(1000)
    expect("a fresh poll", poll(2000, fresh=True), (2000, True))
    with cluster.change():
        cluster.throttles = {"carts": "*"}
    expect("the next poll", poll(3000), (2000, True))
    skip(cluster, 10)
    for size in (9_000_000, 9_000_001):
        expect("a later poll", poll(size), (size, False))
    mark, calls = adapter.rules()["mark"], []
    for seconds in (10, 30):
        skip(cluster, seconds)
        cluster.count()
        mark = adapter.rules(since=mark, about=[{"key": ["carts"], "partition": 0}])["mark"]
        calls.append(cluster.count())
    expect("the calls of a narrow poll when offsets are due", calls[1], calls[0])


TESTS = [
    forgets_the_cluster, forgets_minimums, forgets_rights, forgets_sizes, forgets_counters, tolerates_a_slow_relay,
    accepts_extra_replicas, spares_brokers_during_small_copies]
