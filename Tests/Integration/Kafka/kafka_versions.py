"""Tests of check-kafka: the brokers' versions count, and not that of the client library."""
from kafka_stand_in import Adapter, Cluster, expect


def behavior(adapter: Adapter) -> tuple[bool, int]:
    """Whether copies get throttles, and how many replicas a partition needs that has two."""
    look = adapter.rules(contract=5, fresh=True)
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


TESTS = [follows_the_oldest_broker, remembers_stopped_brokers, assumes_no_version]
