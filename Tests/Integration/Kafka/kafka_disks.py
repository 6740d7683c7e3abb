"""Tests of check-kafka: brokers with several log directories."""
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from kafka_leftovers import overview
from kafka_stand_in import CARTS, ORDERS, Adapter, Cluster, Json, Partition, expect, move, wait
from kafka_standalone import settings

DISKS = "/c:open:9000:auto,/a:open:9000:auto,/b:open:9000:auto"
FACTS: dict[str, object] = {"disks.1": DISKS, "disks.2": DISKS, "disks.4": DISKS, "diskSpeed": 0}
RATE, VALUE = 6_000_003, "0000007000000"
LEASE, KEY = "68781" + 13 * "0", "replica.alter.log.dirs.io.max.bytes.per.second"
OWN = (1, *ORDERS)


@contextmanager
def started(folder: Path, cluster: Cluster) -> Iterator[Adapter]:
    """Brokers 1, 2 and 4 have three disks. All replicas are on /c, and moves stand still."""
    cluster.tell(dict(FACTS))
    adapter = Adapter(folder, "--bootstrap", "127.0.0.1:29091")
    yield adapter
    adapter.end()


def request(adapter: Adapter, to: str | None = None, **more: object) -> Json:
    moves = [{"key": ["orders"], "partition": 0, "to": to}] if to else []
    return adapter.ask({"do": "disks", "contract": 9, "node": "1", "moves": moves} | more)


def step(adapter: Adapter, name: str) -> Json:
    return adapter.ask({"do": "standalone", "contract": 9, "step": name})


def state(cluster: Cluster) -> tuple[dict[str, str], list[str], list[str]]:
    """The configs, the targets of future replicas, and the changes since the last call."""
    with cluster.change():
        changes, cluster.changes = cluster.changes, []
        return cluster.throttles, [path for path, _ in cluster.futures.values()], changes


def reports_disks(folder: Path, cluster: Cluster) -> None:
    """a poll lists several disks, the replicas on them, and what makes moves unsafe or unthrottled"""
    with started(folder, cluster) as adapter:
        cluster.tell(FACTS | {"disks.1": f"/c:open:9000:auto,/a:failed:-1:-1,/b:cordoned:{2**63 - 1}:{2**60}", "deleteDelay": 7})
        look = adapter.rules()
        expect("the disks", look["disks"], {"deletesAfter": 7, "list": [
            {"path": "/a", "capacity": 0, "free": 0, "failed": True},
            {"path": "/b", "capacity": 2**53 - 1, "free": 2**53 - 1, "cordoned": True}, {"path": "/c", "capacity": 9000, "free": 8000}]})
        expect("the groups", {name: group.get("disks") for name, group in look["groups"].items()}, {"orders": {"1": 2}, "carts": None})
        for what, disks in [("one disk", "/c:open:9:5"), ("no sizes", "/c:open:-1:-1,/a:open:-1:-1")]:
            cluster.tell({"disks.1": disks})
            look = adapter.rules()
            expect(f"the keys with {what}", (look.get("disks"), look["groups"]["orders"].get("disks")), (None, None))
        for version, words in [("3.9", "Kafka 3"), ("4.1", "patch version"), ("4.2", "safe")]:
            cluster.tell(FACTS | {"version.1": version})
            risk = adapter.rules()["disks"].get("unsafe", "safe")
            expect(f"the risk with {version}: {risk}", words in risk and len(risk) < 200, True)
    for denied, words in [("AlterConfigs", "AlterConfigs"), ("DescribeConfigs.cluster", "DescribeConfigs")]:
        with started(folder, cluster) as adapter:
            cluster.tell(FACTS | {"denied": denied})
            disks = adapter.rules()["disks"]
            expect(f"without {denied}", (words in disks["unthrottled"], "unsafe" in disks), (True, denied != "AlterConfigs"))
            expect("a move", (request(adapter, "/a", rate=RATE), state(cluster)[:2]), ({}, ({}, ["/a"])))


def metadata_marks(disks: Json) -> dict[str, str]:
    return {disk["path"]: disk["metadata"] for disk in disks["list"] if "metadata" in disk}


def finds_the_metadata_log(folder: Path, cluster: Cluster) -> None:
    """a poll of contract 10 marks the disks that hold the metadata log, or may hold it"""
    first, second = "/muster/b/kafka", "/muster/a/kafka"
    facts: dict[str, object] = {"disks.1": f"{first}:open:9000:auto,{second}:open:9000:auto", "process.roles.1": "broker,controller"}
    both, where = {first: "unknown", second: "unknown"}, "metadata.log.dir.1"
    with started(folder, cluster) as adapter:
        cluster.tell(facts | {"denied": "DescribeConfigs.cluster", "disks.1": f"{facts['disks.1']},/c:failed:-1:-1"})
        expect("without the right", metadata_marks(adapter.rules(contract=10)["disks"]), both)
        for more, wanted in [
            ({}, {first: "voter"}), ({"process.roles.1": "broker"}, {first: "copy"}), ({"process.roles.1": ""}, {}),
            ({"log.dirs.1": f"{second}/,{first}"}, {second: "voter"}), ({"log.dirs.1": "b/kafka,a/kafka/"}, {first: "voter"}),
            ({where: f"{second}/"}, {second: "voter"}), ({where: f"{second}/meta"}, {second: "voter"}),
            ({where: "./a/kafka", "log.dirs.1": f"b/kafka,{second}"}, {second: "voter"}), ({where: "a/kafka"}, both),
            ({where: "/muster/a/meta"}, {second: "unknown"}), ({where: "/muster/meta"}, {}), ({"log.dirs.1": f"/c,{first},{second}"}, both),
        ]:
            cluster.tell(facts | more)
            expect(f"the marks with {more}", metadata_marks(adapter.rules(contract=10)["disks"]), wanted)
        cluster.tell(facts)
        expect("the marks with contract 9", metadata_marks(adapter.rules(contract=9)["disks"]), {})
        for name in ("poll", "poll", "probe"):
            answer = adapter.ask({"do": "standalone", "contract": 10, "step": name, "nodes": []})
            expect(f"the marks in a command's {name}", metadata_marks(answer["overview"]["nodes"]["1"]["disks"]), {first: "voter"})


def follows_the_metadata_log_to_its_file_system(folder: Path, cluster: Cluster) -> None:
    """on the broker's host, a metadata directory outside the log directories marks the disk that it is on"""
    for name in ("data", "meta"):
        (folder / name).mkdir()
    (folder / "meta/meta.properties").write_text("node.id=1\ncluster.id=file\n")
    disks = f"/proc:open:0:0,{folder}/data:open:{shutil.disk_usage(folder).total}:auto"
    with started(folder, cluster) as adapter:
        cluster.tell({
            f"{key}.{broker}": value for broker in (1, 2)
            for key, value in [("disks", disks), ("metadata.log.dir", folder / "meta"), ("process.roles", "broker,controller")]})
        nodes = adapter.ask({"do": "standalone", "contract": 10, "step": "poll"})["overview"]["nodes"]
        expect("the marks of the local broker, and of another one", [metadata_marks(nodes[name]["disks"]) for name in "12"], [
            {f"{folder}/data": "voter"}, {f"{folder}/data": "unknown"}])


def follows_moves(folder: Path, cluster: Cluster) -> None:
    """a move is throttled before it starts, and narrow polls show its progress and its end together with its group"""
    with started(folder, cluster) as adapter:
        look = adapter.rules()

        def narrow() -> object:
            nonlocal look
            look = adapter.rules(since=look["mark"], about=[{"key": ["carts"], "partition": 0}])
            return look["disks"].get("moves"), [(group["disks"], group["bytes"]) for group in look["groups"].values()]

        expect("the request", (request(adapter, "/a", rate=RATE), state(cluster)), ({}, ({"disk.1": VALUE}, ["/a"], ["settings", "disks"])))
        expect("the same again", (request(adapter, "/a", rate=RATE), state(cluster)[2]), ({}, []))
        with cluster.change():
            cluster.futures[OWN], cluster.partitions[ORDERS].bytes = ("/a", 300), 2000
        running = [{"key": ["orders"], "partition": 0, "to": 0, "bytes": 300}], [({"1": 2}, 2000)]
        expect("the progress, twice", (narrow(), narrow(), look["disks"]["rate"]), (running, running, RATE))
        cluster.tell(FACTS | {"torn.1": True})
        expect("after a description that lacks the future replica", narrow(), running)
        with cluster.change():
            cluster.facts, cluster.partitions[ORDERS].bytes = FACTS | {"diskSpeed": 10**9}, 3000
        # The mock copies only when it is asked for something.
        wait("the end of the move", lambda: "node" in adapter.ask({"do": "describe"}) and not state(cluster)[1])
        expect("the end", narrow(), (None, [({"1": 0}, 3000)]))
        expect("the old copy takes space", [disk["free"] for disk in look["disks"]["list"]], [6000, 9000, 6000])
        expect("the next poll", narrow(), (None, []))
        expect("a request without a rate", (request(adapter), settings(cluster)), ({}, {}))
        expect("the rate afterwards", adapter.rules()["disks"].get("rate"), None)


def spares_other_tools(folder: Path, cluster: Cluster) -> None:
    """a move keeps another tool's disk throttle, and overrides only the lease"""
    with started(folder, cluster) as adapter:
        for found in ({"disk.1": "7000000"}, {"lease": "5000000"}, {"lease": LEASE}):
            is_lease = found == {"lease": LEASE}
            with cluster.change():
                cluster.throttles, cluster.futures = dict(found), {}
            expect(f"a move with {found}", (request(adapter, "/a", rate=RATE), state(cluster)[:2]), (
                {}, (found | {"disk.1": VALUE} if is_lease else found, ["/a"])))
            disks = adapter.rules()["disks"]
            expect("the poll", (disks.get("rate"), disks.get("unthrottled")), (
                (RATE, None) if is_lease else (None, f"another tool has set {KEY}")))
            expect("the removal", (request(adapter), settings(cluster)), ({}, found))
        cluster.tell(FACTS | {"policy": True})
        expect("a move under a policy", (request(adapter, "/b", rate=RATE), state(cluster)[1]), ({}, ["/b"]))
        expect("the poll", adapter.rules()["disks"]["unthrottled"], "Kafka rejected a throttle: the policy forbids it")


def cordons_disks(folder: Path, cluster: Cluster) -> None:
    """single disks are cordoned and uncordoned, and a cancellation lifts a cordon only for a moment"""
    with started(folder, cluster) as adapter:
        for before, change, after in [
            ({}, {"cordon": ["/a"]}, "/a"), ({"cordon.1": "/b"}, {"cordon": ["/a"]}, "/b,/a"), ({"cordon.1": "*"}, {"cordon": ["/a"]}, "*"),
            ({"cordon.1": "*"}, {"uncordon": ["/a"]}, "/c,/b"), ({"cordon.1": "/a"}, {"uncordon": ["/a"]}, None),
            ({"staticCordon.1": "/a"}, {"uncordon": ["/a"]}, ""),
        ]:
            with cluster.change():
                cluster.throttles = dict(before)
            expect(f"{change} after {before}", (request(adapter, None, **change), settings(cluster).get("cordon.1")), ({}, after))
        with cluster.change():
            cluster.throttles, cluster.changes = {"cordon.1": "/a"}, []
        expect("a cordoned target", request(adapter, "/a"), {"refused": "disk /a of broker 1 is cordoned"})
        expect("the order", (request(adapter, "/a", uncordon=["/a"], cordon=["/a"], rate=RATE), state(cluster)[1:]), (
            {}, (["/a"], ["settings", "settings", "disks", "settings"])))
        with cluster.change():
            cluster.throttles["cordon.1"] = "*"
        expect("a cancellation", (request(adapter, "/c"), state(cluster)[:2]), ({}, ({"cordon.1": "*"}, [])))
        cluster.reset()
        cluster.tell(FACTS | {"version.1": "4.2"})
        expect("Kafka 4.2", request(adapter, cordon=["/a"]), {"refused": "cordoning a disk needs Kafka 4.3"})


def refuses_moves(folder: Path, cluster: Cluster) -> None:
    """a failed disk blocks moves, but not their cancellation, and a partition that is gone is skipped"""
    with started(folder, cluster) as adapter:
        expect("a missing partition", (request(adapter, moves=[{"key": ["x"], "partition": 0, "to": "/a"}]), state(cluster)[2]), ({}, []))
        expect("bad requests", [list(request(adapter, "/a", **bad)) for bad in ({"rate": 0}, {"node": 1}, {"node": "9"})], [
            ["failed"], ["failed"], ["refused"]])
        expect("an unknown disk", list(request(adapter, "/x")), ["refused"])
        request(adapter, "/a")
        cluster.tell(FACTS | {"disks.1": DISKS.replace("/b:open", "/b:failed")})
        expect("the failed disk", request(adapter, "/b"), {"refused": "disk /b of broker 1 has failed"})
        expect("a cancellation", (request(adapter, "/c"), state(cluster)[1]), ({}, []))
        expect("another disk", request(adapter, "/a"), {"refused": "a failed disk blocks all moves within broker 1"})
        request(adapter, cordon=["/b"])
        expect("its cordon", adapter.rules()["disks"]["list"][1].get("cordoned"), True)


def places_new_replicas(folder: Path, cluster: Cluster) -> None:
    """a change names the disk of a new replica first, moves no existing one, and goes on if that fails"""
    with started(folder, cluster) as adapter:
        change = move(ORDERS, [1, 2, 3], [1, 2, 4]) | {"disks": {"4": "/b", "2": "/b"}}
        expect("the change", (adapter.ask(change), state(cluster)[1:]), ({}, ([], ["disks", "replicas"])))
        expect("the directories", cluster.places, {(4, *ORDERS): "/b"})
        expect("a repetition", (adapter.ask(change | {"disks": {"4": "/a"}}), state(cluster)[1:]), ({}, ([], [])))
        change = move(CARTS, [2, 5], [2, 4]) | {"disks": {"4": "/x"}}
        expect("an unknown disk", (adapter.ask(change), cluster[CARTS].adding), ({}, [4]))
        with cluster.change():
            cluster.partitions[CARTS], cluster.silent, cluster.changes = Partition([2, 5], [2, 5], 2), [4], []
        expect("a broker that does not list its replicas", (adapter.ask(change), state(cluster)[2]), ({}, ["replicas"]))


def serves_commands(folder: Path, cluster: Cluster) -> None:
    """a command follows the disks of all brokers, needs the lease to move, and removes idle disk throttles"""
    with started(folder, cluster) as adapter:
        def poll(name: str = "poll") -> object:
            look = adapter.ask({"do": "standalone", "contract": 9, "step": name, "nodes": []})
            group = next(group for group in look["groups"] if group["key"] == ["orders"])
            return {name: len(node["disks"].get("moves", [])) for name, node in look["overview"]["nodes"].items() if "disks" in node}, (
                group["disks"], group["bytes"])

        with cluster.change():
            cluster.throttles = {"disk.2": VALUE, "disk.4": "5000"}
        expect("the first poll", poll(), ({"1": 0, "2": 0, "4": 0}, ({"1": 2, "2": 2}, 1000)))
        expect("refusals for an idle throttle", step(adapter, "check")["refusals"], [])
        with cluster.change():
            cluster.futures[2, *ORDERS], cluster.partitions[ORDERS].bytes = ("/b", 0), 2000
        expect("a poll and a probe", [poll(), poll("probe")], 2 * [({"1": 0, "2": 1, "4": 0}, ({"1": 2, "2": 2}, 2000))])
        expect("refusals for one in use", [text.partition(":")[0] for text in step(adapter, "check")["refusals"]], [
            "Muster agents are throttling a move between the disks of broker 2"])
        with cluster.change():
            cluster.futures, cluster.places[2, *ORDERS], cluster.partitions[ORDERS].bytes = {}, "/b", 3000
        expect("the end of the move", poll(), ({"1": 0, "2": 0, "4": 0}, ({"1": 2, "2": 1}, 3000)))
        step(adapter, "claim")
        request(adapter, "/a", rate=RATE)
        expect("the notes of a release during a move", len(step(adapter, "release")["notes"]), 1)
        expect("the configs after it", list(settings(cluster)), ["disk.1", "disk.4", "lease"])
        expect("without the lease", request(adapter, "/c"), {"failed": "another Muster command has taken over this cluster"})
    with started(folder, cluster) as adapter:
        with cluster.change():
            cluster.futures = {}
            del cluster.throttles["lease"]
        for name in ("poll", "check", "claim", "release"):
            step(adapter, name)
        expect("the configs in the end", settings(cluster), {"disk.4": "5000"})


def removes_leftovers(folder: Path, cluster: Cluster) -> None:
    """an overview lists disk throttles, and an agent's last poll removes its own unless a move runs"""
    with started(folder, cluster) as adapter:
        with cluster.change():
            cluster.throttles, cluster.futures = {"disk.1": VALUE, "disk.2": VALUE, "disk.4": "5000"}, {OWN: ("/a", 0)}
        listed = overview(cluster, adapter)["overview"]["throttles"]
        expect("the throttles", [(each["name"], each["node"], each["state"], each["remove"].split()[-1]) for each in listed], [
            (f"the disk rate of broker {node} ({RATE} B/s)", node, use, KEY) for node, use in [("1", "active"), ("2", "leftover")]])
        last = {"do": "look", "contract": 9, "last": True, "unthrottle": True}
        expect("during a move", (adapter.ask(last), list(settings(cluster))), ({}, ["disk.1", "disk.2", "disk.4"]))
        with cluster.change():
            cluster.futures = {}
        expect("after it", (adapter.ask(last), list(settings(cluster))), ({}, ["disk.2", "disk.4"]))


TESTS = [
    reports_disks, finds_the_metadata_log, follows_the_metadata_log_to_its_file_system, follows_moves, spares_other_tools, cordons_disks,
    refuses_moves, places_new_replicas, serves_commands, removes_leftovers]
