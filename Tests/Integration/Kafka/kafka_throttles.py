"""Tests of check-kafka: the adapter beside broker 1 sets and removes Muster's throttles, and no others."""
import time
from concurrent.futures import ThreadPoolExecutor

from kafka_stand_in import CARTS, ORDERS, Adapter, Cluster, Json, Partition, expect, move, wait

# A little more than the seconds for which an idle throttle of the own broker stays.
GRACE = 2.2
# The rate with which Muster 0.8 pauses.
PAUSE = "6878"
OWN = {"1": "496878", "orders": "0:001"}
LAST_POLL = {"do": "look", "contract": 9, "last": True, "unthrottle": True}


def throttle(rate: int = 5_000_000, *names: tuple[str, int]) -> Json:
    return {"throttle": {"bytesPerSecond": rate, "groups": [{"key": [topic], "partition": number} for topic, number in names or [ORDERS]]}}


def look(cluster: Cluster, adapter: Adapter, request: Json | None = None) -> tuple[bool, dict[str, str], list[str]]:
    """Returns the look's `throttles`, Kafka's throttles after it, and what was changed since the last call."""
    answer = adapter.rules(unthrottle=True, **request or {})
    with cluster.change():
        changes, cluster.changes = cluster.changes, []
        return answer["throttles"], cluster.throttles, changes


def throttles(cluster: Cluster) -> dict[str, str]:
    with cluster.change():
        return cluster.throttles


def settle(cluster: Cluster, adapter: Adapter, request: Json | None = None) -> dict[str, str]:
    """Kafka's throttles after the own idle ones have had their time."""
    look(cluster, adapter, request)
    time.sleep(GRACE)
    return look(cluster, adapter, request)[1]


def copying(leader: int = 1) -> Partition:
    return Partition([1, 2, 4, 3], [1, 2, 3], leader, [4], [3])


def sets_throttles(cluster: Cluster, adapter: Adapter) -> None:
    """a throttle is set before its copy begins, follows the agent's rate, and is written only if it differs"""
    expect("a look without copies", look(cluster, adapter), (True, {}, []))
    expect("the answer", adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4]) | throttle()), {})
    expect("a look after the change", look(cluster, adapter, throttle()), (True, OWN, ["settings", "settings", "replicas"]))
    expect("the same again", look(cluster, adapter, throttle()), (True, OWN, []))
    with cluster.change():          # as Strimzi's Topic Operator does
        del cluster.throttles["orders"]
    expect("a look after another tool has deleted the list", look(cluster, adapter, throttle()), (True, OWN, ["settings"]))
    expect("another rate", look(cluster, adapter, throttle(8_000_000)), (True, OWN | {"1": "796878"}, ["settings"]))
    with cluster.change():
        cluster.partitions["orders", 1] = Partition([1, 2], [1, 2], 1)
        cluster.throttles["orders"] += ",7:002"
    request = {"do": "changes", "changes": [move(("orders", 1), [1, 2], [1, 4])]} | throttle(1, ORDERS, ("orders", 1))
    expect("the answers", adapter.ask(request), {"answers": [{}]})
    with cluster.change():
        expect("a second copy, beside that of another agent", cluster.throttles, {"1": "796878", "orders": "0:001,7:002,1:001"})
    expect("a copy that is no longer named", settle(cluster, adapter, throttle())["orders"], "0:001,7:002")
    expect("a rate of 0", adapter.ask({"do": "look", "contract": 9} | throttle(0)), {"failed": 'expected "bytesPerSecond" above 0'})
    cluster.reset()
    look(cluster, adapter)
    look(cluster, adapter)
    cluster.count()
    adapter.rules()
    calls = cluster.count()
    look(cluster, adapter)
    expect("the further calls of an idle poll with `unthrottle`", cluster.count() - calls, 0)


def evens_out(cluster: Cluster, adapter: Adapter) -> None:
    """Kafka's throttle permits what was sent within its window and what the rate has saved up"""
    def value(size: int, copied: int) -> str:
        with cluster.change():
            cluster.partitions[ORDERS] = Partition([1, 2, 4, 3], [1, 2, 3], 1, [4], [3], size, copied)
        return look(cluster, adapter, throttle())[1]["1"]

    expect("the value at first", value(900_000_000, 0), "496878")
    expect("the value at once after 15 MB", int(value(900_000_000, 15_000_000)) < 1_500_000, True)
    wait("the value when the bucket is full again", lambda: value(900_000_000, 15_000_000) == "1996878")
    wait("the value after 1 MB for each of two followers", lambda: value(901_000_000, 15_000_000) == "2196878")
    wait("the rate after 45 MB", lambda: value(901_000_000, 45_000_000) == "4996878")
    expect("more than the rate after 200 MB", int(value(901_000_000, 200_000_000)) > 10_000_000, True)
    wait("the value of a pause", lambda: value(901_000_000, 200_000_000) == "496878")


def ignores_existing_bytes(cluster: Cluster, adapter: Adapter) -> None:
    """what a replica held before the adapter first measured it does not raise the throttle"""
    def check(what: str, isr: list[int], copied: int) -> None:
        with cluster.change():
            cluster.partitions[ORDERS] = Partition([1, 2, 4, 3], isr, 1, [4], [3], 900_000_000, 400_000_000)
        flow = adapter.rules(**throttle(1_000_000))["flow"]
        expect(f"the value {what}, if it is above the rate", max(int(throttles(cluster)["1"]), 1_000_000), 1_000_000)
        expect(f"the bytes copied {what}", flow["copied"], copied)

    check("for a copy that began earlier", [1, 2, 3], 2_000_000)
    check("at the next look", [1, 2, 3], 2_000_000)
    check("after a follower has left the ISR", [1, 3], 4_000_000)
    cluster.kill(4)
    check("without the receiver", [1, 3], 4_000_000)
    with cluster.change():
        cluster.brokers.append(4)
    check("after its restart", [1, 3], 6_000_000)


def pauses_if_asked(cluster: Cluster, adapter: Adapter) -> None:
    """a look counts what was copied and written, and a copy pauses only when the agent asks, at a tenth of its rate"""
    pauses, flows = [], []
    for number, pause in enumerate([False, False, False, True, False]):
        with cluster.change():
            cluster.partitions[ORDERS] = Partition([1, 2, 4, 3], [1, 2, 3], 1, [4], [3], 9_000_000_000 + number * 500, number * 2_000_000)
        flows.append(adapter.rules(throttle=throttle(32_000_000)["throttle"] | {"pause": pause})["flow"])
        with cluster.change():
            pauses.append(int(cluster.throttles["1"]) < 3_300_000)
            expect("whether the rate is at least a tenth", int(cluster.throttles["1"]) > 3_100_000, True)
        time.sleep(0.55)
    expect("the pauses once the ramp has begun", pauses[2:], [False, True, False])
    expect("the counters", flows[-1], {"copied": 8_000_000, "written": 2_000})


def removes_own(cluster: Cluster, adapter: Adapter) -> None:
    """an agent that knows of no copy keeps the throttles of reassignments, until they end or another broker leads; no empty list stays"""
    with cluster.change():
        cluster.partitions |= {ORDERS: copying(), ("orders", 1): copying()}
        cluster.throttles = {"1": "496878", "orders": "0:001,1:001,2:001"}
    expect("the first look, which may meet a change", look(cluster, adapter)[2], [])
    expect("the throttles of two copies", settle(cluster, adapter), {"1": "496878", "orders": "0:001,1:001"})
    with cluster.change():
        cluster.partitions["orders", 1].leader = 2
    expect("those after a change of leader", settle(cluster, adapter), OWN)
    with cluster.change():
        cluster.throttles["1"] = PAUSE
    expect("those after a pause that an earlier run has left", look(cluster, adapter)[1], {"orders": "0:001"})
    cancel = move(ORDERS, [1, 2, 3, 4], [1, 2, 3]) | {"becomes": ["1", "2", "4"], "next": {"cancel": True}}
    expect("the answer to a cancel", adapter.ask(cancel), {})
    expect("those after it", settle(cluster, adapter), {"orders": ""})
    expect("the next look, while the topic has another copy", look(cluster, adapter), (True, {"orders": ""}, []))
    with cluster.change():
        cluster.partitions["orders", 1].finish()
    expect("a look when the moves are over", look(cluster, adapter), (True, {}, ["settings"]))
    with cluster.change():
        cluster.throttles = {"carts": ""}
    for request in ({"fresh": True}, {}):
        expect("a look beside an empty list of another tool", look(cluster, adapter, request), (True, {"carts": ""}, []))


def removes_only_if_asked(cluster: Cluster, adapter: Adapter) -> None:
    """a poll removes nothing unless it is asked to"""
    with cluster.change():
        cluster.throttles = dict(OWN)
    for request, left in (({}, OWN), ({"unthrottle": True}, {})):
        for pause in (0, GRACE, 0):
            time.sleep(pause)
            adapter.rules(**request)
        with cluster.change():
            expect(f"the throttles after three looks with {request}", cluster.throttles, left)


def removes_orphans(cluster: Cluster, adapter: Adapter) -> None:
    """the idle throttles of other agents are removed later, and the rate of a dead broker when it is back"""
    left = {"2": "16878", "3": "26878", "4": "1000000", "5": "36878", "orders": "0:003,0:3,0:005", "carts": "0:002"}
    with cluster.change():
        cluster.partitions[CARTS] = Partition([2, 4, 3], [2], 2, [4], [3])
        cluster.throttles = dict(left)
    look(cluster, adapter)
    with cluster.change():
        cluster.brokers.remove(5)
    expect("the throttles while their agents may still act", settle(cluster, adapter), left)
    del left["3"]
    wait("the idle throttles to go", lambda: look(cluster, adapter)[1] == left | {"orders": "0:3"})
    with cluster.change():
        cluster.brokers.append(5)
    del left["5"]
    expect("the throttles when broker 5 is back", look(cluster, adapter)[1], left | {"orders": "0:3"})


def ends_pauses(cluster: Cluster, adapter: Adapter) -> None:
    """a copy goes on if the agent of its sender was killed during a pause"""
    with cluster.change():
        cluster.partitions[CARTS] = Partition([2, 4, 3], [2, 3], 2, [4], [3])
        cluster.throttles = {"2": PAUSE, "carts": "0:002"}
    expect("the throttles while that agent may still act", settle(cluster, adapter), {"2": PAUSE, "carts": "0:002"})
    wait("the pause to end", lambda: look(cluster, adapter)[1] == {"carts": "0:002"})


def removes_all_at_the_end(cluster: Cluster, adapter: Adapter) -> None:
    """the last poll removes the local broker's throttles at once, even those of running reassignments, and no others"""
    others = {"2": "16878", "carts": "0:2,0:002", "idle": ""}
    for rate in (PAUSE, "496878"):
        with cluster.change():
            cluster.partitions |= {ORDERS: copying(), ("idle", 0): Partition([1], [1], 1)}
            cluster.throttles = others | {"1": rate, "orders": "0:001,1:001", "carts": "0:2,1:001,0:002"}
        expect("the response", adapter.ask(LAST_POLL), {})
        with cluster.change():
            expect(f"the throttles after a rate of {rate}", cluster.throttles, others)
    with cluster.change():
        cluster.throttles = OWN | {"1": "1000000"}
    adapter.ask(LAST_POLL)
    with cluster.change():
        expect("an operator's rate", cluster.throttles, {"1": "1000000"})
        cluster.throttles, cluster.facts = dict(OWN), {"policy": "on"}
    expect("the response if Kafka refuses", adapter.ask(LAST_POLL), {"failed": "the policy forbids it"})
    with cluster.change():
        cluster.facts, cluster.silent = {}, [1]
    expect("the response if the broker hangs", adapter.ask(LAST_POLL), {"failed": "Kafka did not confirm that the throttles are removed"})


def removes_before_reading(cluster: Cluster, adapter: Adapter) -> None:
    """the last poll removes the entries that it knows even if no read is answered, but no rate that it could not read"""
    with cluster.change():
        cluster.partitions[ORDERS] = copying()
    expect("the throttles", look(cluster, adapter, throttle())[1], OWN)
    with cluster.change():      # an operator takes over
        cluster.throttles, cluster.facts = {"1": "1000000", "orders": "0:001,0:1"}, {"delays": 60_000}
    with ThreadPoolExecutor(1) as pool:
        response = pool.submit(adapter.ask, LAST_POLL)
        wait("the entry to go", lambda: throttles(cluster)["orders"] == "0:1")
        expect("whether it has waited for the reads", response.done(), False)
        expect("the response", response.result(), {"failed": "Kafka did not confirm that the throttles are removed"})
    expect("the throttles", throttles(cluster), {"1": "1000000", "orders": "0:1"})


def tolerates_slow_reads(cluster: Cluster, adapter: Adapter) -> None:
    """the last poll repeats any read that hangs, and also removes the throttles that no poll has seen"""
    adapter.look()
    for earlier in range(7):
        with cluster.change():
            cluster.throttles, cluster.facts = dict(OWN), {"delays": ",".join(["0"] * earlier + ["60000", "0"])}
        expect(f"the response if read {earlier + 1} hangs", adapter.ask(LAST_POLL), {})
        expect("the throttles", throttles(cluster), {})
    with cluster.change():      # the repeats are no faster
        cluster.throttles, cluster.facts = dict(OWN), {"delays": "0,0,0,2100"}
    adapter.ask(LAST_POLL)
    expect("the throttles if the reads of configs take over 2 s", set(throttles(cluster).values()) - {""}, set())


def outwaits_a_late_removal(cluster: Cluster, adapter: Adapter) -> None:
    """a removal that reaches the controller after its repetition leaves no empty list"""
    with cluster.change():
        cluster.partitions[ORDERS] = copying()
    look(cluster, adapter, throttle())
    with cluster.change():
        cluster.throttles, cluster.facts = {"orders": "0:001"}, {"lateChange": 3000}
    adapter.rules()     # the mock reads its facts
    expect("the response", adapter.ask(LAST_POLL), {})
    time.sleep(1)
    expect("the throttles", throttles(cluster), {})


def removes_lists_of_stopped_broker(cluster: Cluster, adapter: Adapter) -> None:
    """if the local broker has stopped first, the last poll removes its entries, so that its rate limits nothing"""
    look(cluster, adapter)
    with cluster.change():
        cluster.throttles = OWN | {"1": PAUSE}
    cluster.kill(1)
    expect("the response", adapter.ask(LAST_POLL), {})
    with cluster.change():
        expect("the throttles", cluster.throttles, {"1": PAUSE})


def respects_foreign(cluster: Cluster, adapter: Adapter) -> None:
    """a broker that another tool throttles gets no throttle from Muster"""
    for foreign in ({"1": "1000000"}, {"default": "16878"}, {"orders": "*"}, {"orders": "5:1"}, {"carts": "*"}):
        cluster.reset()
        with cluster.change():
            cluster.throttles = dict(foreign)
        expect(f"a look beside {foreign}", look(cluster, adapter, throttle() | {"fresh": True}), (False, foreign, []))
        if "carts" not in foreign:      # a change reads only its own topics
            expect("the answer", adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4]) | throttle()), {})
            expect(f"a change beside {foreign}", look(cluster, adapter)[1:], (foreign, ["replicas"]))
    with cluster.change():
        cluster.partitions[ORDERS], cluster.throttles = copying(), {"2": "1000000", "orders": "0:2,0:11"}
    expect("a look beside those of other brokers", look(cluster, adapter, throttle() | {"fresh": True})[:2], (
        True, {"1": "496878", "2": "1000000", "orders": "0:2,0:11,0:001"}))
    with cluster.change():
        cluster.throttles |= {"1": "2000000", "orders": "0:1,0:001"}
    expect("the throttles after an operator took over", settle(cluster, adapter, throttle()), {
        "1": "2000000", "2": "1000000", "orders": "0:1"})


def does_without(cluster: Cluster, adapter: Adapter) -> None:
    """without the right to set throttles a look says so, and checks, looks and moves go on"""
    for denied in ("AlterConfigs", "AlterConfigs.carts"):
        cluster.tell({"denied": denied})
        expect(f"a look without {denied}", look(cluster, adapter, throttle() | {"fresh": True}), (False, {}, []))
        check = adapter.ask({"do": "check", "contract": 9})
        expect("the problems, and the number of warnings", (check["problems"], len(check["warnings"])), ([], 1))
    cluster.tell({"policy": "on"})
    expect("a look that is refused", look(cluster, adapter, throttle() | {"fresh": True}), (False, {}, ["settings", "settings"]))
    expect("the next one", look(cluster, adapter, throttle()), (False, {}, []))
    expect("the answer", adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4]) | throttle()), {})
    expect("the reassignment", cluster[ORDERS], copying())
    cluster.tell({})
    expect("a look with the right", look(cluster, adapter, throttle() | {"fresh": True})[:2], (True, OWN))


TESTS = [
    sets_throttles, evens_out, ignores_existing_bytes, pauses_if_asked, removes_own, removes_only_if_asked, removes_orphans, ends_pauses,
    respects_foreign, removes_all_at_the_end, removes_before_reading, tolerates_slow_reads, outwaits_a_late_removal,
    removes_lists_of_stopped_broker, does_without]
