"""Tests of check-kafka: the brokers' versions count, and not that of the client library."""
from kafka_stand_in import ORDERS, Adapter, Cluster, Partition, expect, move


def behavior(adapter: Adapter) -> tuple[bool, int]:
    """Whether copies get throttles, and how many replicas a partition needs that has two."""
    look = adapter.rules(fresh=True)
    return look["throttles"], look["groups"]["carts"]["needs"]


def follows_the_oldest_broker(cluster: Cluster, adapter: Adapter) -> None:
    """the oldest broker decides on throttles, on the cap of min.insync.replicas, and on the reported version"""
    for version, title, wanted in [
        ("3.2", "3.2 or earlier", (False, 3)), ("3.3", "3.3 to 3.6", (True, 3)), ("3.6", "3.3 to 3.6", (True, 3)),
        ("3.7", "3.7 or later", (True, 2)),
    ]:
        cluster.tell({"minimum.carts": 3, "version.5": version})
        expect(f"throttles and needs with a broker of {version}", behavior(adapter), wanted)
        expect("the version", adapter.ask({"do": "describe"})["broker"], f"Kafka {title}")


def remembers_stopped_brokers(cluster: Cluster, adapter: Adapter) -> None:
    """an old broker that is stopped counts until it holds no replicas"""
    cluster.tell({"minimum.carts": 3, "version.3": "3.2"})
    behavior(adapter)
    cluster.kill(3)
    expect("throttles and needs while it holds a replica", behavior(adapter), (False, 3))
    with cluster.change():
        cluster.partitions["orders", 0].replicas = [1, 2, 4]
    expect("throttles and needs after that", behavior(adapter), (True, 2))


def assumes_no_version(cluster: Cluster, adapter: Adapter) -> None:
    """without the brokers' settings there is no throttle, and only the settings of topics show a cap"""
    for version, needs in [("3.6", 3), ("3.8", 2)]:
        cluster.tell({"minimum.carts": 3, "version.1": version, "denied": "DescribeConfigs.cluster"})
        expect(f"throttles and needs with {version}", behavior(adapter), (False, needs))
    expect("the version", adapter.ask({"do": "describe"})["broker"], "Kafka")


def moves_nothing_beside_an_old_broker(cluster: Cluster, adapter: Adapter) -> None:
    """one broker before 3.3 stops all moves, and every kind of poll says why; leaders still change, and a cancel works"""
    def reasons() -> list[str | None]:
        polls = [adapter.rules(contract=10, fresh=True), adapter.rules(contract=10, overview=True)]
        polls += [adapter.ask({"do": "standalone", "contract": 10, "step": step, "nodes": ["1"]}) for step in ("poll", "probe")]
        return [poll.get("unsafeMoves") for poll in polls]

    reason = "Kafka before 3.3 reports no free space, and a throttle can keep it from starting; upgrade all brokers to 3.3 or later"
    cluster.tell({"version.5": "3.2"})
    expect("the key for contract 9", adapter.rules(contract=9).get("unsafeMoves"), None)
    expect("a move", adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4])), {"refused": reason})
    expect("a new leader", adapter.ask(move(ORDERS, [1, 2, 3], [2, 3, 1]) | {"next": {"lead": "2"}}), {})
    expect("orders/0", cluster[ORDERS], Partition([2, 3, 1], [1, 2, 3], 2))
    with cluster.change():
        cluster.partitions[ORDERS] = Partition([1, 2, 4, 3], [1, 2, 3], 1, [4], [3])
    expect("a cancel", adapter.ask(move(ORDERS, [1, 2, 4, 3], [1, 2, 3]) | {"next": {"cancel": True}, "becomes": ["1", "2", "4"]}), {})
    expect("the replicas after it", cluster[ORDERS].replicas, [1, 2, 3])
    cluster.tell({"version.5": "3.3"})
    expect("the key after the upgrade", adapter.rules(contract=10, fresh=True).get("unsafeMoves"), None)
    expect("a move after the upgrade", adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4])), {})
    cluster.tell({"version.5": "3.2"})
    expect("the polls", reasons(), [reason] * 4)


TESTS = [moves_nothing_beside_an_old_broker, follows_the_oldest_broker, remembers_stopped_brokers, assumes_no_version]
