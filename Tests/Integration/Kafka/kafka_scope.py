"""Tests of check-kafka: which topics a regular poll describes. The adapter's broker has `orders`, and brokers 2 and 5 have `carts`."""
import kafka_grace
from kafka_stand_in import CARTS, Adapter, Cluster, Partition, expect


class Polls:
    """Polls as an agent does that has the last answer."""

    def __init__(self, adapter: Adapter, known: str = "12345") -> None:
        self.adapter, self.known = adapter, list(known)
        self.mark = adapter.rules(known=self.known)["mark"]

    def changed(self, **more: object) -> list[str]:
        answer = self.adapter.rules(since=self.mark, known=self.known, **more)
        self.mark = answer["mark"]
        return list(answer["groups"])


def replace_carts(cluster: Cluster, partition: Partition) -> None:
    with cluster.change():
        cluster.partitions[CARTS] = partition


def leaves_topics_to_their_agents(cluster: Cluster, adapter: Adapter) -> None:
    """a topic at rest on other brokers is described only by a fresh poll, and once a minute"""
    polls = Polls(adapter)
    replace_carts(cluster, Partition([2, 5], [2, 5], 5))
    expect("a regular poll", polls.changed(), [])
    expect("a fresh one", polls.changed(fresh=True), ["carts"])
    replace_carts(cluster, Partition([2, 5], [2, 5], 2))
    kafka_grace.skip(cluster, 61)
    expect("a minute later", "carts" in polls.changed(), True)
    with cluster.change():
        del cluster.partitions[CARTS]
    expect("its deletion", adapter.rules(since=polls.mark, known=polls.known).get("gone"), [{"key": ["carts"], "partition": 0}])


def describes_what_may_concern_it(cluster: Cluster, adapter: Adapter) -> None:
    """a topic is described if one of its brokers has no agent or fails, until it has recovered, and once it has a replica here"""
    polls = Polls(adapter, known="1234")
    replace_carts(cluster, Partition([2, 5], [2, 5], 5))
    expect("beside a broker without an agent", polls.changed(), ["carts"])
    polls = Polls(adapter)
    cluster.kill(5)
    expect("after a failure", polls.changed(), ["carts"])
    replace_carts(cluster, Partition([2, 3], [2, 3], 2))
    expect("after the repair", polls.changed(), ["carts"])
    replace_carts(cluster, Partition([2, 1], [2, 1], 2))
    expect("with a replica here", polls.changed(), ["carts"])


TESTS = [leaves_topics_to_their_agents, describes_what_may_concern_it]
