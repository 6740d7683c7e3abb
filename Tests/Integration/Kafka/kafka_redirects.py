"""Tests of check-kafka: a new list replaces a running reassignment, and nothing is cancelled for it."""
from kafka_stand_in import ORDERS, Adapter, Cluster, Json, Partition, expect, move


def redirect(cluster: Cluster, before: Partition, replicas: list[int], added: int) -> Json:
    """Gives orders/0 a reassignment. Returns the request of an agent that has seen it, and wants another list."""
    with cluster.change():
        cluster.partitions[ORDERS], cluster.changes = before, []
    becomes = [str(broker) for broker in before.replicas if broker not in before.removing]
    return move(ORDERS, before.replicas, replicas) | {"becomes": becomes, "next": {"add": str(added)}}


def outcome(cluster: Cluster) -> tuple[Partition, int]:
    """orders/0, and how many calls have changed replicas. A cancel is a call of its own."""
    with cluster.change():
        return cluster.partitions[ORDERS], cluster.changes.count("replicas")


def finish(cluster: Cluster, adapter: Adapter, isr: list[int]) -> Partition:
    with cluster.change():
        cluster.partitions[ORDERS].isr = isr
    adapter.look()
    return cluster[ORDERS]


def takes_over(cluster: Cluster, adapter: Adapter) -> None:
    """a running copy replaces another member instead, whether that is alive or not"""
    for isr in ([1, 2, 3], [1, 3]):
        if 2 not in isr:
            cluster.kill(2)
        before = Partition([1, 2, 4, 3], isr, 1, [4], [3])
        request = redirect(cluster, before, [1, 3, 4], 4)
        expect("the answer for another goal", adapter.ask(request | {"becomes": ["1", "2", "5"]}), {
            "refused": "it is being reassigned to 1, 2, 4 already"})
        expect("the answer for other members", adapter.ask(request | {"now": ["1", "3", "4"]}), {
            "refused": "its replicas are on 1, 2, 4, 3 now"})
        expect("orders/0 after these", outcome(cluster), (before, 0))
        for what in ("the answer", "the same again"):
            expect(what, adapter.ask(request), {})
            expect(f"orders/0 with the ISR {isr}", outcome(cluster), (Partition([1, 3, 4, 2], isr, 1, [4], [2]), 1))
        expect("orders/0 in the end", finish(cluster, adapter, [*isr, 4]), Partition([1, 3, 4], [1, 3, 4], 1))


def adds_further_brokers(cluster: Cluster, adapter: Adapter) -> None:
    """a list with a further broker keeps partial and complete copies"""
    cluster.kill(5)
    for what, before, replicas, after in [
        ("a partial copy", Partition([1, 5, 4, 2], [1], 1, [4], [2]), [1, 4, 3], Partition([1, 4, 3, 2, 5], [1], 1, [3], [2, 5])),
        ("a complete copy", Partition([4, 5, 1, 2], [1, 2, 4], 4, [4, 5], [1, 2]), [4, 3],
         Partition([4, 3, 1, 2, 5], [1, 2, 4], 4, [3], [1, 2, 5])),
        ("the last copy", Partition([4, 5, 1, 2], [4], 4, [4, 5], [1, 2]), [4, 3], Partition([4, 3, 1, 2, 5], [4], 4, [3], [1, 2, 5])),
        ("a dead receiver", Partition([1, 2, 5, 4], [1, 2, 4], 1, [5], [4]), [1, 2, 3],
         Partition([1, 2, 3, 4, 5], [1, 2, 4], 1, [3], [4, 5])),
    ]:
        expect(f"the answer for {what}", adapter.ask(redirect(cluster, before, replicas, 3)), {})
        expect(what, outcome(cluster), (after, 1))
        expect(f"the replicas in the end, with {what}", finish(cluster, adapter, sorted({*after.isr, *replicas})).replicas, replicas)


def cancel_restores_the_count(cluster: Cluster, adapter: Adapter) -> None:
    """a cancel leaves as many replicas as there were, also after a list with a further broker, and of a reassignment that lowers them"""
    def cancel() -> Partition:
        running = cluster[ORDERS]
        becomes = [str(broker) for broker in running.replicas if broker not in running.removing]
        expect("the answer", adapter.ask(move(ORDERS, running.replicas, [1, 2]) | {"next": {"cancel": True}, "becomes": becomes}), {})
        adapter.look()
        return cluster[ORDERS]

    cluster.kill(5)
    for isr, replicas in [([1, 2, 4], [4, 1]), ([2, 4], [4, 2])]:
        expect("the answer", adapter.ask(redirect(cluster, Partition([4, 5, 1, 2], isr, 4, [4, 5], [1, 2]), [4, 3], 3)), {})
        expect(f"orders/0 with the ISR {isr}", cancel(), Partition(replicas, sorted(replicas), 4))
    with cluster.change():
        cluster.partitions[ORDERS] = Partition([1, 4, 2, 3], [1, 2, 3], 1, [4], [2, 3])
    expect("orders/0 if it was to lose a replica", cancel(), Partition([1, 2, 3], [1, 2, 3], 1))


def refuses_unreachable_lists(cluster: Cluster, adapter: Adapter) -> None:
    """a list that Kafka would never reach is refused, and is not taken for a cancel"""
    cluster.kill(5)
    endless = "Kafka would never complete a reassignment to {}, because it is still adding 5"
    for before, replicas, reason in [
        (Partition([1, 2, 5, 3], [1, 2, 3], 1, [5], [3]), [1, 2, 3], endless.format("1, 2, 3")),
        (Partition([4, 5, 1, 2], [4], 4, [4, 5], [1, 2]), [4, 1], endless.format("4, 1")),
        (Partition([1, 5, 4, 3], [1, 3], 1, [4], [3]), [1, 5, 4, 3, 2], "Kafka would still remove 3 from 1, 5, 4, 3, 2"),
    ]:
        request = redirect(cluster, before, replicas, replicas[-1]) | {"resizes": len(replicas) > len(before.replicas)}
        expect(f"the answer for {replicas}", adapter.ask(request), {"refused": f"{reason}: cancel the running reassignment first"})
        expect("orders/0", outcome(cluster), (before, 0))


TESTS = [takes_over, adds_further_brokers, cancel_restores_the_count, refuses_unreachable_lists]
