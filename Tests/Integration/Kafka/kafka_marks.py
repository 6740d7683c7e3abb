"""Tests of check-kafka: an agent that has a look is told only what has changed since."""
from kafka_stand_in import CARTS, ORDERS, Adapter, Cluster, Json, Partition, expect, move, wait

ABOUT_ORDERS = [{"key": ["orders"], "partition": 0}]
ALL = ["carts", "orders"]


class Agent:
    """Asks for the changes since its last look."""

    def __init__(self, adapter: Adapter) -> None:
        self.adapter = adapter
        self.last = adapter.rules(fresh=True)

    def look(self, **more: object) -> tuple[list[str], list[Json] | None]:
        """The topics of the groups in the answer, and its `gone`."""
        mark, self.last = self.last["mark"], self.adapter.rules(since=self.last["mark"], **more)
        expect("since", self.last.get("since"), mark)
        expect("whether the mark is new", self.last["mark"] != mark, True)
        return list(self.last["groups"]), self.last.get("gone")


def expect_whole(what: str, look: Json) -> None:
    expect(what, (list(look["groups"]), look.keys() & {"mark", "since", "gone"}), (ALL, {"mark"}))


def tells_changes(cluster: Cluster, adapter: Adapter) -> None:
    """a look since a mark has the groups that are new, changed or gone, and all other keys"""
    agent = Agent(adapter)
    expect_whole("the first look", first := agent.last)
    expect("a look when nothing has changed", agent.look(), ([], None))
    expect("its other keys", agent.last | {"groups": first["groups"], "mark": first["mark"]}, first | {"since": first["mark"]})
    adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4]))
    expect("a look after a change", agent.look(), (["orders"], None))
    expect("its goal", agent.last["groups"]["orders"]["becomes"], ["1", "2", "4"])
    with cluster.change():
        cluster.partitions |= {(topic, 0): Partition([2], [2], 2) for topic in ("a", "m", "z")}
    expect("a look with new topics", agent.look(), (["a", "m", "z"], None))
    with cluster.change():
        cluster.partitions = {name: cluster.partitions[name] for name in (CARTS, ORDERS)}
    expect("a look without them", agent.look(), ([], [{"key": [topic], "partition": 0} for topic in ("a", "m", "z")]))
    expect("the next look", agent.look(), ([], None))


def asks_about_some(cluster: Cluster, adapter: Adapter) -> None:
    """a look about some groups describes only their topics, unless it is fresh or a broker has gone"""
    def elect(orders: int, carts: int) -> None:
        with cluster.change():
            cluster.partitions[ORDERS].leader, cluster.partitions[CARTS].leader = orders, carts

    agent = Agent(adapter)
    with cluster.change():
        cluster.partitions[CARTS].state = "denied"      # Kafka would refuse to describe it
    elect(2, 5)
    expect("a look about orders", agent.look(about=ABOUT_ORDERS), (["orders"], None))
    with cluster.change():
        cluster.partitions[CARTS].state = "listed"
    expect("a look about nothing", agent.look(about=[]), ([], None))
    expect("a look about everything", agent.look(), (["carts"], None))
    elect(1, 2)
    expect("a fresh look about orders", agent.look(about=ABOUT_ORDERS, fresh=True), (ALL, None))
    cluster.kill(5)
    expect("a look about orders when a broker has gone", agent.look(about=ABOUT_ORDERS), (["carts"], None))
    with cluster.change():
        del cluster.partitions[ORDERS]
    expect("a look about a deleted topic", agent.look(about=ABOUT_ORDERS), ([], ABOUT_ORDERS))


def starts_again(cluster: Cluster, adapter: Adapter) -> None:
    """a look is whole after a stale mark or a failed look"""
    def look(mark: int) -> Json:
        return adapter.rules(since=mark, about=ABOUT_ORDERS)

    stale = Agent(adapter).last["mark"]
    look(stale)
    expect_whole("a look since a stale mark", last := look(stale))
    with cluster.change():
        cluster.silent = [1]
    expect("a look at a dead broker", list(adapter.ask({"do": "look", "contract": 9, "since": last["mark"]})), ["failed"])
    with cluster.change():
        cluster.silent = []
    expect_whole("a look after that", look(last["mark"]))


def reports_stored_bytes(cluster: Cluster, adapter: Adapter) -> None:
    """the local replica's size is reported outside the ISR, and is news even if its lag stays the same"""
    look = adapter.rules()
    expect("stored in the ISR", [group.get("stored") for group in look["groups"].values()], [None, None])
    for size in (2000, 3000):
        with cluster.change():
            cluster.partitions[ORDERS] = Partition([2, 1, 3], [2, 3], 2, copied=size)
        look = adapter.rules(since=look["mark"])
        expect("stored", look["groups"].get("orders", {}).get("stored"), size)


def keeps_stored_fresh(cluster: Cluster, adapter: Adapter) -> None:
    """every poll has the present size of a replica outside the ISR: a narrow one, and one whose leader is silent or missing"""
    with cluster.change():
        cluster.partitions[CARTS] = Partition([2, 1], [2], 2)
    look, size = adapter.rules(patience=10_000), 0
    for leader, silent in [(2, []), (2, [2]), (-1, [])]:
        for request in [{}, {}, {"about": ABOUT_ORDERS}, {"about": []}, {"fresh": True}]:
            size += 10
            with cluster.change():
                cluster.partitions[CARTS], cluster.silent = Partition([2, 1], [2], leader, copied=size), silent
            look = adapter.rules(patience=10_000, since=look["mark"], **request)
            expect(f"stored with leader {leader}, silent {silent} and {request}", look["groups"].get("carts", {}).get("stored"), size)


def does_not_wait_for_leaders(cluster: Cluster, adapter: Adapter) -> None:
    """a poll reports the local size without waiting for a slow leader, and a later one takes the leader's response"""
    with cluster.change():
        cluster.partitions[CARTS], cluster.facts = Partition([2, 1], [2], 2, bytes=7000, copied=10), {"delay.2": 3500}
    group = adapter.rules()["groups"]["carts"]
    expect("the local size, and the leader's", (group["stored"], group.get("bytes")), (10, None))
    wait("the leader's size", lambda: adapter.rules()["groups"]["carts"].get("bytes") == 7000)


TESTS = [tells_changes, asks_about_some, starts_again, reports_stored_bytes, keeps_stored_fresh, does_not_wait_for_leaders]
