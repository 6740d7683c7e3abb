"""Tests of check-kafka: an overview lists Muster's throttles, and tells abandoned ones from those that an agent maintains."""
import shlex
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from kafka_grace import skip
from kafka_stand_in import ORDERS, Adapter, Cluster, Json, expect
from kafka_throttles import OWN, PAUSE, copying

TOOL = ["kafka-configs.sh", "--bootstrap-server", "127.0.0.1:29091", "--alter"]
RATE, LIST = "the rate of broker 1", "the throttled replicas of topic orders"


def overview(cluster: Cluster, adapter: Adapter, meanwhile: Callable[[], None] = lambda: None) -> Json:
    """Calls `meanwhile` a second into the adapter's observation, and then lets the rest of it pass quickly."""
    with ThreadPoolExecutor(1) as pool:
        look = pool.submit(adapter.rules, overview=True)
        time.sleep(3)       # the overview samples throughput for 2 s first
        with cluster.change():
            meanwhile()
        while not look.done():
            time.sleep(0.3)
            skip(cluster, 5)
        return look.result()


def states(look: Json) -> dict[str, str]:
    return {each["name"].split(" (")[0]: each["state"] for each in look["overview"].get("throttles", [])}


def lists_abandoned_throttles(cluster: Cluster, adapter: Adapter) -> None:
    """an overview lists paused and unused throttles, with commands that keep the entries of other tools"""
    with cluster.change():
        cluster.partitions[ORDERS] = copying()
        cluster.throttles = throttles = {"1": PAUSE, "2": "26878", "3": "1000000", "orders": "0:001", "carts": "0:2,0:002,1:5"}
    look = overview(cluster, adapter)
    expect("the states", states(look), {
        RATE: "paused", "the rate of broker 2": "leftover", "the throttled replicas of topic carts": "leftover", LIST: "leftover"})
    expect("the commands", [shlex.split(each["remove"]) for each in look["overview"]["throttles"]], [
        [*TOOL, "--entity-type", "brokers", "--entity-name=1", "--delete-config", "leader.replication.throttled.rate"],
        [*TOOL, "--entity-type", "brokers", "--entity-name=2", "--delete-config", "leader.replication.throttled.rate"],
        [*TOOL, "--entity-type", "topics", "--entity-name=carts", "--add-config", "leader.replication.throttled.replicas=[0:2,1:5]"],
        [*TOOL, "--entity-type", "topics", "--entity-name=orders", "--delete-config", "leader.replication.throttled.replicas"]])
    with cluster.change():
        expect("the configs afterwards", (cluster.throttles, cluster.changes), (throttles, []))


def spares_maintained_throttles(cluster: Cluster, adapter: Adapter) -> None:
    """a pause that ends, a throttle that is removed, and one whose reassignment begins are not abandoned"""
    adapter.look()
    active = {RATE: "active", LIST: "active"}
    with cluster.change():
        cluster.throttles = dict(OWN)
    expect("a removed throttle", states(overview(cluster, adapter, lambda: cluster.throttles.clear())), {})
    with cluster.change():
        cluster.throttles = dict(OWN)
    expect("a new reassignment", states(overview(cluster, adapter, lambda: cluster.partitions.update({ORDERS: copying()}))), active)
    with cluster.change():
        cluster.throttles["1"] = PAUSE
    expect("a pause that ends", states(overview(cluster, adapter, lambda: cluster.throttles.update(OWN))), active)
    cluster.tell({"denied": "DescribeConfigs.cluster"})
    expect("unseen, if the rate cannot be read", adapter.rules(overview=True)["unseen"], [
        "whether broker 1 still has Muster's throttle rate, because its configs cannot be read"])


TESTS = [lists_abandoned_throttles, spares_maintained_throttles]
