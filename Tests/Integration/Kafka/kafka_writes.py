"""Tests of check-kafka: the adapter beside broker 1 measures what is written to partitions."""
import threading
import time

from kafka_stand_in import Adapter, Cluster, Failure, Partition, expect, wait


def counts_writes(cluster: Cluster, adapter: Adapter) -> None:
    """the bytes written are counted every 30 s, whatever retention and compaction remove"""
    def written() -> dict[str, int | None]:
        return {topic: group.get("written") for topic, group in adapter.rules()["groups"].items()}

    # Each log begins with 10 messages in 1,000 bytes: then its offsets, its size, and what was written.
    logs = {
        "grown": ("0,12", 1700, 700), "trimmed": ("8,15", 700, 500), "replaced": ("90,110", 2000, 10_000), "compacted": ("0,10", 300, 0),
        "recreated": ("0,2", 200, 0)}
    with cluster.change():
        cluster.partitions = {(topic, 0): Partition([2, 1], [2, 1], 2) for topic in logs}
        cluster.partitions |= {("other", 0): Partition([2], [2], 2), ("copy", 0): Partition([2, 1], [2], 2)}
    first = {"other": None, "copy": None} | dict.fromkeys(logs, 0)
    expect("the first counters", written(), first)
    with cluster.change():
        for topic, (offsets, size, _) in logs.items():
            cluster.facts[f"offsets.{topic}"], cluster.partitions[topic, 0].bytes = offsets, size
        cluster.partitions["young", 0] = Partition([2, 1], [2, 1], 2)
    first["young"] = None
    time.sleep(5)
    expect("the counters soon after", written(), first)
    wait("new counters", lambda: written() != first)
    expect("the counters", written(), first | {"young": 0} | {topic: count for topic, (_, _, count) in logs.items()})


def measures_traffic(cluster: Cluster, adapter: Adapter) -> None:
    """an overview measures each partition's traffic, if its leader answers"""
    with cluster.change():
        cluster.partitions["silent", 0], cluster.silent = Partition([4], [4], 4), [4]
    threading.Timer(1, cluster.tell, [{"offsets.orders": "0,50"}]).start()
    groups = adapter.rules(overview=True)["groups"]
    expect("the traffic of the others", [groups[topic].get("traffic") for topic in ("carts", "silent")], [0, None])
    if not 1000 < groups["orders"]["traffic"] <= 2000:
        raise Failure(f"40 messages of 100 bytes in 2 s count as {groups['orders']['traffic']} bytes a second")


def measures_new_message_sizes(cluster: Cluster, adapter: Adapter) -> None:
    """an overview's traffic is the growth of a log, whatever size its earlier messages have, and however slow another broker is"""
    # Each log begins with 1,000 messages in 1 MB: then its offsets, its size, and what was written.
    logs = {"larger": ("0,1010", 1_200_000, 200_000), "smaller": ("0,2000", 1_050_000, 50_000), "trimmed": ("0,1100", 600_000, 100_000)}

    def write() -> None:
        with cluster.change():
            for topic, (offsets, size, _) in logs.items():
                cluster.facts[f"offsets.{topic}"], cluster.partitions[topic, 0].bytes = offsets, size

    adapter.rules(overview=True)
    with cluster.change():
        cluster.partitions = {(topic, 0): Partition([2, 1], [2, 1], 2, bytes=1_000_000) for topic in logs}
        cluster.facts = {f"offsets.{topic}": "0,1000" for topic in logs} | {"delay.1": 2000}
    threading.Timer(3, write).start()
    groups = adapter.rules(overview=True)["groups"]
    for topic, (_, _, count) in logs.items():
        seconds = 2 if topic == "trimmed" else 4        # the sizes are older than the offsets
        if not 0.6 < groups[topic]["traffic"] * seconds / count < 1.05:
            raise Failure(f"{count} bytes to the topic {topic} in {seconds} s count as {groups[topic]['traffic']} bytes a second")


TESTS = [counts_writes, measures_traffic, measures_new_message_sizes]
