"""Tests of check-kafka: settings that Kafka accepts and ignores."""
from pathlib import Path

from kafka_disks import FACTS, RATE, VALUE, request, started, state, step
from kafka_grace import skip
from kafka_stand_in import ORDERS, Adapter, Cluster, Json, expect
from kafka_standalone import Command, settings
from kafka_throttles import OWN, copying, look, throttle

TWO = "/x/a:open:9000:auto,/x/b:open:9000:auto"


def configure(cluster: Cluster, facts: dict[str, object], configs: dict[str, str]) -> None:
    with cluster.change():
        cluster.facts, cluster.throttles, cluster.changes = facts, dict(configs), []


def cordoned(node: Json) -> list[str]:
    return [disk["path"] for disk in node["disks"]["list"] if disk.get("cordoned")]


def advice(spelling: str, first: str = "") -> str:
    return (
        f"Kafka ignores a cordon of /x/a on broker 1, because log.dirs spells it '{spelling}': {first}write '/x/a' in log.dirs, "
        "restart the broker, and repeat the drain")


def reads_back_cordons(folder: Path, cluster: Cluster) -> None:
    """a cordon that Kafka ignores for its spelling in log.dirs is not reported as done, and leaves no entry that has no effect"""
    command = Command(folder)
    risk = "warning: Kafka may place new partitions on broker 1. "
    for spelling in ("/x/a/", "/x//a", "a"):
        facts: dict[str, object] = {"disks.1": TWO, "log.dirs.1": f"{spelling},/x/b"}
        configure(cluster, facts, {})
        expect(f"a disk with {spelling}", (request(command.adapter, cordon=["/x/a"]), settings(cluster)), (
            {"refused": advice(spelling)}, {}))
        expect("both disks", (request(command.adapter, cordon=["/x/a", "/x/b"]), settings(cluster)), (
            {"refused": advice(spelling)}, {"cordon.1": "/x/b"}))
        expect("the broker, with that list", (command.ask("cordon", nodes=["1"])["notes"], settings(cluster)), (
            [risk + advice(spelling)], {"cordon.1": "/x/b"}))
        configure(cluster, facts, {})
        for _ in ("the first time", "again"):
            expect("the broker", (command.ask("cordon", nodes=["1"])["notes"], settings(cluster)), (
                [risk + advice(spelling)], {"cordon.1": "*"}))
    command.adapter.end()
    configure(cluster, {"disks.1": TWO, "log.dirs.1": "/x/a/,/x/b"}, {"cordon.1": "/x/a/"})
    command = Command(folder)
    expect("an operator's entry", command.check["notes"], ["warning: " + advice("/x/a/", "take that entry out of cordoned.log.dirs, ")])
    expect("its removal", (request(command.adapter, uncordon=["/x/a"]), settings(cluster)), ({}, {}))
    command.adapter.end()


def polls_tell_of_ignored_cordons(folder: Path, cluster: Cluster) -> None:
    """an agent's poll names each directory whose cordon Kafka would ignore, and tells a broker's cordon from a drain"""
    with started(folder, cluster) as adapter:
        configure(cluster, {"disks.1": TWO, "log.dirs.1": "/x/a/,/x/b"}, {})
        poll = adapter.rules(contract=10)
        expect("the advice", [disk.get("ignoresCordon") for disk in poll["disks"]["list"]], [advice("/x/a/"), None])
        expect("an open broker", poll.get("cordoned"), None)
        expect("an agent's cordon", (request(adapter, contract=10, cordon=["/x/a", "/x/b"]), settings(cluster)), ({}, {"cordon.1": "/x/b"}))
        configure(cluster, {"disks.1": TWO, "log.dirs.1": "/x/a/,b"}, {})
        expect("the advice for two", adapter.rules(contract=10)["disks"]["list"][0]["ignoresCordon"],
               advice("/x/a/") + ". Its other such entries need the same")
        configure(cluster, {"disks.1": TWO}, {"cordon.1": "*"})
        poll = adapter.rules(contract=10)
        expect("the advice for tidy paths", [disk.get("ignoresCordon") for disk in poll["disks"]["list"]], [None, None])
        expect("a cordoned broker", (poll["drained"], poll["cordoned"]), (True, True))


def measures_tiered_replicas(folder: Path, cluster: Cluster) -> None:
    """a replica in the ISR that has only the newest segments is reported with its own size"""
    first, second, third = cluster[ORDERS].replicas
    with started(folder, cluster) as adapter:
        sizes: dict[str, object] = {
            f"size.orders.{first}": 50_000_000, f"size.orders.{second}": 49_000_000, f"size.orders.{third}": 800_000}
        configure(cluster, sizes, {})
        for _ in ("the first poll", "one that keeps the sizes"):
            groups = adapter.ask({"do": "standalone", "contract": 10, "step": "poll"})["groups"]
            orders = next(group for group in groups if (group["key"][0], group["partition"]) == ORDERS)
            expect("the sizes", (orders["bytes"], orders["sizes"]), (50_000_000, {str(third): 800_000}))


def reads_back_uncordons(folder: Path, cluster: Cluster) -> None:
    """an uncordon is refused if the broker goes on enforcing the cordon"""
    command = Command(folder)
    facts: dict[str, object] = {"disks.1": TWO.replace("a:open", "a:cordoned")}
    refusal = "broker 1 keeps the cordon of /x/a, although cordoned.log.dirs does not have it"
    configure(cluster, facts, {"cordon.1": "/x/a"})
    expect("a disk", request(command.adapter, uncordon=["/x/a"]).get("refused", "").partition(":")[0], refusal)
    configure(cluster, facts, {"cordon.1": "*"})
    expect("a broker", [text.partition(":")[0] for text in command.ask("uncordon", nodes=["1"])["refusals"]], [refusal])
    command.adapter.end()


def opens_a_whole_broker(folder: Path, cluster: Cluster) -> None:
    """the uncordon of `*` lifts every cordon, also that of a broker with one directory"""
    command = Command(folder)
    for facts, cordon in (({"disks.1": TWO}, "*"), ({"disks.1": TWO}, "/x/a,/x/b"), ({}, "*")):
        configure(cluster, dict(facts), {"cordon.1": cordon})
        expect(f"{cordon} with {facts}", (request(command.adapter, uncordon=["*"]), settings(cluster)), ({}, {}))
    command.adapter.end()


def sees_cordons_after_a_restart(folder: Path, cluster: Cluster) -> None:
    """a directory that cordoned.log.dirs names is cordoned although the broker does not flag it, until the poll after its uncordon"""
    with started(folder, cluster) as adapter:
        configure(cluster, FACTS, {"cordon.1": "/a", "restarted.1": "", "staticCordon.3": "*", "restarted.3": ""})
        expect("an agent's poll", cordoned(adapter.rules()), ["/a"])
        disks = adapter.rules(contract=10)["disks"]["list"]
        lapsed = [disk["path"] for disk in disks if disk.get("cordoned") and disk.get("awaitsCordon")]
        expect("the cordons without an effect", lapsed, ["/a"])
        nodes = step(adapter, "poll")["overview"]["nodes"]
        expect("a command's poll", (cordoned(nodes["1"]), nodes["3"].get("drained")), (["/a"], True))
        expect("a move there", request(adapter, "/a"), {"refused": "disk /a of broker 1 is cordoned"})
        expect("the changes", state(cluster)[2], [])
    cluster.reset()
    with started(folder, cluster) as adapter:
        for configs, wanted in [({}, None), ({"cordon.1": "*"}, True), ({"cordon.1": "*", "restarted.1": ""}, True), ({}, None)]:
            configure(cluster, {}, configs)
            expect(f"a broker with one directory and {configs}", adapter.rules().get("drained"), wanted)


def renews_cordons(folder: Path, cluster: Cluster) -> None:
    """agents that act and commands make a restarted broker enforce its cordon again, and leave the config as it was"""
    for configs in ({"cordon.1": "/a"}, {"cordon.1": "*"}, {"staticCordon.1": "/a,/b"}):
        lapsed = configs | {"restarted.1": ""}
        with started(folder, cluster) as adapter:
            configure(cluster, FACTS, lapsed)
            adapter.rules(unthrottle=True)
            expect(f"after an agent's poll with {configs}", state(cluster), (configs, [], ["settings", "settings"]))
            adapter.rules(unthrottle=True)
            expect("the changes of the next one", state(cluster)[2], [])
        configure(cluster, FACTS, lapsed)
        command = Command(folder)
        expect("before a command starts", settings(cluster), lapsed)
        expect("once it runs", (command.throttle()["notes"], settings(cluster)), ([], configs))
        command.adapter.end()
    configure(cluster, FACTS | {"policy": True}, lapsed)
    command = Command(folder)
    expect("the warnings under a policy", [len(command.throttle()["notes"]) for _ in range(2)], [1, 0])
    command.adapter.end()


def overrides_static_rates(folder: Path, cluster: Cluster) -> None:
    """the throttle rates of server.properties, which Kafka ignores, do not keep Muster from setting its own"""
    static = {"staticRate.1": "1000", "staticDisk.1": "1000"}
    facts = FACTS | {"staticFollower.1": 1000, "follower.orders": "0:1"}
    with started(folder, cluster) as adapter:
        configure(cluster, facts, static)
        expect("the obstacle for disks", adapter.rules()["disks"].get("unthrottled"), None)
        expect("a move between disks", (request(adapter, "/a", rate=RATE), settings(cluster)), ({}, static | {"disk.1": VALUE}))
        expect("its end", (request(adapter, "/c"), settings(cluster)), ({}, static))
        with cluster.change():
            cluster.partitions[ORDERS] = copying()
        expect("a reassignment", look(cluster, adapter, throttle())[:2], (True, static | OWN))
    configure(cluster, facts, static)
    command = Command(folder, rate=10**7)
    expect("a command with --max-rate", (command.check, command.throttle(1)), 2 * ({"refusals": [], "notes": []},))
    expect("its rate", "1" in settings(cluster), True)
    command.adapter.end()


def knows_its_rate_while_the_broker_applies_it(folder: Path, cluster: Cluster) -> None:
    """a broker that reports the rate of its server.properties with the source of Muster's new one has no throttle of another tool"""
    configure(cluster, {"tornRate": True}, {"staticRate.1": "1024"})
    with cluster.change():
        cluster.partitions[ORDERS] = copying()
    command = Command(folder, rate=10**7)
    expect("the first throttle", command.throttle(1), {"refusals": [], "notes": []})
    command.adapter.end()


def reads_back_rates(folder: Path, cluster: Cluster) -> None:
    """a rate that the broker does not apply ends a command with --max-rate, and an agent reports that it cannot throttle"""
    configure(cluster, {"deaf.1": True}, {})
    with cluster.change():
        cluster.partitions[ORDERS] = copying()
    command = Command(folder, rate=10**7)
    expect("the refusals", ["broker 1 has not applied" in text for text in command.throttle(1)["refusals"]], [True])
    command.adapter.end()
    configure(cluster, {"deaf.1": True}, {})
    adapter = Adapter(folder, "--bootstrap", "127.0.0.1:29091")
    expect("the first polls", [look(cluster, adapter, throttle())[0] for _ in range(2)], [True, True])
    skip(cluster, 10)
    expect("after 10 s", [look(cluster, adapter, wish)[0] for wish in (throttle(), None)], [False, False])
    cluster.tell({})
    skip(cluster, 60)
    expect("the next attempt", (look(cluster, adapter, throttle())[0], list(settings(cluster))), (True, list(OWN)))
    adapter.end()


TESTS = [
    reads_back_cordons, polls_tell_of_ignored_cordons, measures_tiered_replicas, reads_back_uncordons, opens_a_whole_broker,
    sees_cordons_after_a_restart, renews_cordons, overrides_static_rates, knows_its_rate_while_the_broker_applies_it, reads_back_rates]
