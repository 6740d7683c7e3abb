"""Tests of check-kafka: a fresh poll uses nothing cached, and does not trust the ISR."""
import time
from concurrent.futures import ThreadPoolExecutor

from kafka_stand_in import ORDERS, Adapter, Cluster, Partition, expect


def members(adapter: Adapter, fresh: bool = True) -> object:
    return adapter.rules(fresh=fresh)["groups"]["orders"]["members"]


def finds_hung_brokers(cluster: Cluster, adapter: Adapter) -> None:
    """a fresh poll reports a hung broker as unreachable while it is still in the ISR"""
    with cluster.change():
        cluster.silent = [3]
    expect("the members in a regular poll", members(adapter, fresh=False), {"1": 0, "2": 0, "3": 0})
    expect("the members in a fresh poll", members(adapter), {"1": 0, "2": 0, "3": None})


def finds_stalled_followers(cluster: Cluster, adapter: Adapter) -> None:
    """while a record stays uncommitted, a fresh poll counts only the followers whose logs grow"""
    in_sync = {"1": 0, "2": 0, "3": 0}
    cluster.tell({"size.orders.3": 700, "recent": "orders"})
    expect("logs of different sizes, if everything is committed", members(adapter), in_sync)
    cluster.tell({"size.orders.3": 700, "uncommitted": "orders"})
    expect("a follower that has not fetched a record", members(adapter), {"1": 0, "2": 1, "3": 300})
    cluster.tell({"recent": "orders", "uncommitted": "orders"})
    expect("a record that some follower has not acknowledged", members(adapter), {"1": 0, "2": 1, "3": 1})
    # The facts are in place before the poll begins, or it might read the sizes of the previous case.
    stalled = {"size.orders.3": 700, "uncommitted": "orders"}
    cluster.tell(stalled | {"size.orders.2": 0})
    with ThreadPoolExecutor(1) as pool:
        found, size = pool.submit(members, adapter), 0
        while not found.done():
            size += 1
            cluster.tell(stalled | {"size.orders.2": size})
            time.sleep(0.1)
        expect("one follower that keeps fetching", found.result(), in_sync | {"3": 300})
    cluster.tell({"size.orders.3": 700})
    with cluster.change():
        cluster.partitions[ORDERS].bytes = 0
    expect("a log that only the leader has emptied", members(adapter), in_sync)


def sees_the_isr_shrink(cluster: Cluster, adapter: Adapter) -> None:
    """a record that is committed during a fresh poll, because the ISR shrinks, does not vouch for the dropped follower"""
    adapter.rules()
    cluster.tell({"size.orders.3": 700, "uncommitted": "orders"})
    with ThreadPoolExecutor(1) as pool:
        found = pool.submit(members, adapter)
        # The poll waits a second for that record.
        time.sleep(0.6)
        with cluster.change():
            cluster.partitions[ORDERS], cluster.facts = Partition([1, 2, 3], [1, 2], 1, copied=700), {}
        expect("whether the dropped follower counts", found.result() == {"1": 0, "2": 0, "3": 0}, False)


# Broker 3 has stopped fetching the metadata log as an observer or as a voter, or is behind.
CUT_OFF: list[dict[str, object]] = [
    {"voters": "9:5:9000:9000", "observers": "3:2:10:10"}, {"voters": "9:5:9000:9000,3:2:10:10,1:5:9000:9000"},
    {"voters": "9:5:9000:9000", "observers": "3:2:9000:10"}]
STALE = ["the current ISRs, because broker 3 is not following the controller"]


def distrusts_stale_brokers(cluster: Cluster, adapter: Adapter) -> None:
    """a fresh poll vouches for nothing while the client may ask a broker that is cut off from the controller"""
    def poll(fresh: bool = True) -> object:
        look = adapter.rules(fresh=fresh)
        return look["groups"]["orders"]["members"]["3"], look.get("unseen")

    for facts in CUT_OFF:
        cluster.tell(facts)
        expect(f"a regular poll and a fresh one with {facts}", [poll(fresh=False), poll()], [(0, None), (None, STALE)])
    cluster.tell({"voters": "-"})
    expect("without the quorum", poll(), (0, ["the controller quorum, whose leader is not responding"]))
    cluster.kill(3)
    cluster.tell(CUT_OFF[0] | {"advertised": "1,2,3"})
    expect("a fenced broker that the client still knows", poll(), (None, STALE))
    cluster.tell(CUT_OFF[0] | {"advertised": "1,2"})
    expect("one that it has forgotten", poll(), (None, None))


def sees_a_roll_without_agents(cluster: Cluster, adapter: Adapter) -> None:
    """a fresh poll is in doubt while a roll without agents has marked a broker and holds the lease"""
    def doubts() -> list[bool]:
        return ["when broker 2 stops" in text for text in adapter.rules(fresh=True).get("unseen", [])]

    with cluster.change():
        cluster.levels = {"level.2": "FATAL"}
    expect("the doubts without the lease", doubts(), [])
    with cluster.change():
        cluster.throttles = {"lease": "68781" + 13 * "0"}
    expect("the doubts with it", doubts(), [True])


def uses_no_cached_sizes(cluster: Cluster, adapter: Adapter) -> None:
    """a fresh poll has the current sizes, or none"""
    adapter.rules()
    with cluster.change():
        cluster.partitions[ORDERS].bytes = 2000
    expect("the sizes", [adapter.rules(fresh=fresh)["groups"]["orders"]["bytes"] for fresh in (False, True)], [1000, 2000])
    with cluster.change():
        cluster.partitions[ORDERS] = Partition([2, 1, 3], [2, 3], 2, copied=600)
    adapter.rules()
    with cluster.change():
        cluster.silent = [2]
    expect("the size from a silent leader", adapter.rules(fresh=True)["groups"]["orders"].get("bytes"), None)


def uses_no_cached_answers(cluster: Cluster, adapter: Adapter) -> None:
    """a fresh poll omits what Kafka does not repeat, or lists it as unseen"""
    adapter.rules()
    cluster.tell({"late": 1})
    expect("the cluster's keys", adapter.rules(fresh=True).keys() & {"cluster", "nodes", "forget"}, set())
    cluster.tell({"minimum.3": "-"})
    expect("unseen without a broker's configs", adapter.rules(fresh=True).get("unseen"), [
        "min.insync.replicas of broker 3, which Kafka did not report in time"])
    with cluster.change():
        cluster.facts, cluster.has_controller = {}, False
    expect("unseen without a controller", [adapter.rules(fresh=fresh).get("unseen") for fresh in (False, True)], [
        None, ["the running reassignments, which Kafka did not report in time"]])


TESTS = [
    finds_hung_brokers, finds_stalled_followers, sees_the_isr_shrink, distrusts_stale_brokers, sees_a_roll_without_agents,
    uses_no_cached_sizes, uses_no_cached_answers]
