"""Tests of check-kafka: the adapter's part in a command that runs without agents."""
from pathlib import Path

from kafka_fresh import CUT_OFF, STALE
from kafka_leftovers import overview
from kafka_stand_in import ORDERS, Adapter, Cluster, Json, Partition, expect, move

RATE = 32_000_000


class Command:
    """An adapter that has polled once, and has checked its rights."""

    def __init__(self, folder: Path, rate: int | None = None) -> None:
        self.adapter = Adapter(folder, "--bootstrap", "127.0.0.1:29091")
        self.first_poll = self.ask("poll")
        self.check = self.ask("check", rate=rate)

    def ask(self, step: str, **more: object) -> Json:
        return self.adapter.ask({"do": "standalone", "contract": 9, "step": step} | more)

    def throttle(self, *brokers: int, rate: int = RATE) -> Json:
        """Each of these brokers sends the partition of `orders`."""
        throttle = {"bytesPerSecond": rate, "groups": [{"key": ["orders"], "partition": 0}]}
        return self.ask("throttle", limits=[{"node": str(broker), "throttle": throttle} for broker in brokers])


def settings(cluster: Cluster) -> dict[str, str]:
    with cluster.change():
        return cluster.throttles


def polls_all_brokers(folder: Path, cluster: Cluster) -> None:
    """a command's poll has the progress of each copy, names a slow broker, and fails without the controller"""
    with cluster.change():
        cluster.partitions[ORDERS] = Partition([1, 2, 4, 3], [1, 2, 3], 1, [4], [3], bytes=50_000_000, copied=20_000_000)
    command = Command(folder)

    def orders(poll: Json) -> object:
        return next((group["members"]["4"], group["becomes"]) for group in poll["groups"] if group["key"] == ["orders"])

    expect("the copy", orders(command.first_poll), (30_000_000, ["1", "2", "4"]))
    with cluster.change():
        cluster.partitions[ORDERS].copied = 45_000_000
    expect("the copy, later", orders(command.ask("poll")), (5_000_000, ["1", "2", "4"]))
    with cluster.change():
        cluster.silent = [4]
    poll = command.ask("poll")
    expect("a receiver that does not respond", (poll["late"], orders(poll)), (["4"], (5_000_000, ["1", "2", "4"])))
    with cluster.change():
        cluster.has_controller = False
    expect("without the controller", command.ask("poll"), {
        "failed": "cannot list the running reassignments, because Kafka is not responding"})
    command.adapter.end()


def starts_as_a_move_ends(folder: Path, cluster: Cluster) -> None:
    """a command's first poll and its probe do not count the replicas of a reassignment that has just ended"""
    for what, step, replicas, stale in [
        ("a move that ends during the poll", "poll", [1, 2, 4], "1,2,4,3:1,2,3:1"),
        ("one that ends during a probe", "probe", [1, 2, 4], "1,2,4,3:1,2,3:2"),
        ("a broker that hears of the end much later", "poll", [1, 2, 4], "1,2,4,3:1,2,3:14"),
        ("a cancelled move to a dead broker", "poll", [1, 2, 3], "1,2,6,3:1,2,3:1"),
    ]:
        with cluster.change():
            cluster.partitions[ORDERS], cluster.facts = Partition(replicas, replicas, 1), {"stale.orders": stale}
        adapter = Adapter(folder, "--bootstrap", "127.0.0.1:29091")
        poll = adapter.ask({"do": "standalone", "contract": 9, "step": step, "nodes": ["2"]})
        group = next(group for group in poll["groups"] if group["key"] == ["orders"])
        expect(what, (group["wants"], group["members"]), (3, {str(replica): 0 for replica in replicas}))
        adapter.end()
    with cluster.change():
        cluster.partitions[ORDERS], cluster.facts = Partition([1, 2, 3, 4], [1, 2, 3], 1, copied=900), {}
    command = Command(folder)
    group = next(group for group in command.first_poll["groups"] if group["key"] == ["orders"])
    expect("a fourth replica that is really behind", (group["wants"], group["members"]["4"]), (4, 100))
    command.adapter.end()


def knows_racks_of_stopped_brokers(folder: Path, cluster: Cluster) -> None:
    """a command's poll has the racks of the brokers that are down"""
    cluster.kill(5)
    command = Command(folder)
    expect("at the start", command.first_poll["overview"]["stopped"], {"5": {"rack": "rack-5"}})
    cluster.kill(3)
    expect("later", command.ask("poll")["overview"]["stopped"], {"3": {"rack": "rack-3"}, "5": {"rack": "rack-5"}})
    command.adapter.end()


def leaves_no_setting(folder: Path, cluster: Cluster) -> None:
    """a command throttles senders and their followers, leaves other tools' throttles alone, and removes all that it has set"""
    foreign = {"2": "5000000", "orders": "0:2"}
    with cluster.change():
        cluster.throttles = dict(foreign)
    command = Command(folder)
    expect("the warnings", [note.rpartition(" has set ")[2] for note in command.check["notes"]], [
        "leader.replication.throttled.rate of broker 2"])
    expect("the settings after the check", settings(cluster), foreign)
    expect("resumed", command.ask("claim").get("resumed"), None)
    command.throttle(1, 2)
    expect("the throttles", {key: value for key, value in settings(cluster).items() if key != "lease"}, {
        "1": "3196878", "2": "5000000", "3": "3196878", "orders": "0:2,0:001,0:003"})
    expect("the release", command.ask("release"), {"refusals": [], "notes": []})
    expect("the settings in the end", settings(cluster), foreign)
    command.adapter.end()


def takes_turns(folder: Path, cluster: Cluster) -> None:
    """a second command is refused while the first one runs, and cleans up after one that was killed"""
    first = Command(folder)
    first.ask("claim")
    first.throttle(1)
    second = Command(folder)
    expect("the second claim", second.ask("claim")["refusals"], ["another Muster command is changing this cluster"])
    expect("the first command", first.throttle(1)["refusals"], [])
    first.adapter.end()
    inspector = Adapter(folder, "--bootstrap", "127.0.0.1:29091")
    names = [(each["name"], each["state"]) for each in overview(cluster, inspector)["overview"]["throttles"]]
    expect("what inspect names", names, [
        *((f"the rate of broker {broker} (31996878 B/s)", "leftover") for broker in (1, 2, 3)),
        ("the throttled replicas of topic orders", "leftover"), ("the lease of a command", "leftover")])
    inspector.end()
    expect("resumed", second.ask("claim")["resumed"], [{"topic": "orders", "partition": 0}])
    second.throttle()
    expect("the settings", list(settings(cluster)), ["lease"])
    with cluster.change():
        cluster.throttles["lease"] = "68781" + 13 * "0"
    expect("a command that was suspended", second.throttle(1)["refusals"], ["another Muster command has taken over this cluster"])
    second.ask("release")
    expect("the other command's lease", settings(cluster), {"lease": "68781" + 13 * "0"})
    second.adapter.end()


def stays_displaced(folder: Path, cluster: Cluster) -> None:
    """a command that wakes after its successor has ended changes nothing"""
    command = Command(folder)
    command.ask("claim")
    with cluster.change():
        cluster.throttles, cluster.changes = {}, []
    reason = "another Muster command has taken over this cluster"
    expect("a change", command.adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4])), {"failed": reason})
    expect("a throttle", command.throttle(1)["refusals"], [reason])
    expect("a cordon", command.ask("cordon", nodes=["3"]), {"failed": reason})
    command.adapter.end()
    expect("the settings and the changes", (settings(cluster), cluster.changes), ({}, []))


def keeps_cordons_of_disks(folder: Path, cluster: Cluster) -> None:
    """a drain adds to an operator's cordon of one disk, and no printed command opens that disk"""
    with cluster.change():
        cluster.facts, cluster.throttles = {"disks.3": "/a:open:9000:5000,/b:open:9000:5000"}, {"cordon.3": "/b"}
    command = Command(folder)
    note = command.ask("cordon", nodes=["3"])["notes"][0]
    expect("the settings", settings(cluster), {"cordon.3": "/b,/a"})
    expect("how to undo it", note.rpartition("--entity-name=3 ")[2], "--add-config 'cordoned.log.dirs=[/b]'")
    expect("a list that keeps the broker", "are cordoned" in command.adapter.ask(move(ORDERS, [1, 2, 3], [2, 1, 3]))["refused"], True)
    command.adapter.end()
    command = Command(folder)
    expect("the next command's warning", [note.partition("; ")[2] for note in command.check["notes"]], [
        "to undo that, remove the directories that should get replicas from its cordoned.log.dirs"])
    expect("a second drain", command.ask("cordon", nodes=["3"])["notes"], ["broker 3 is cordoned already"])
    command.ask("claim")
    expect("a rollback", (len(command.ask("uncordon", nodes=["3"])["refusals"]), settings(cluster)["cordon.3"]), (1, "/b,/a"))
    command.adapter.end()


def refuses_early(folder: Path, cluster: Cluster) -> None:
    """a command is refused for a missing right, and while agents throttle"""
    cluster.tell({"denied": "Alter"})
    with cluster.change():
        cluster.throttles = {"1": "6878", "orders": "0:001"}
    command = Command(folder)
    expect("the refusals", [text.partition(":")[0] for text in command.check["refusals"]], [
        "Kafka will reject every reassignment", "Muster agents are throttling topic orders"])
    command.adapter.end()


def cordons(folder: Path, cluster: Cluster) -> None:
    """a drained broker is cordoned if its version allows that"""
    cluster.tell({"version.4": "4.2"})
    command = Command(folder)
    done, impossible = command.ask("cordon", nodes=["3", "4"])["notes"]
    expect("the settings", settings(cluster), {"cordon.3": "*"})
    expect("how to undo it", done.rpartition(" --alter ")[2], "--entity-type brokers --entity-name=3 --delete-config cordoned.log.dirs")
    expect("an earlier broker", impossible.rpartition(": ")[2], "that needs Kafka 4.3")
    notes = command.ask("uncordon", nodes=["3", "4"])["notes"]
    expect("the undoing", notes, ["broker 3 is no longer cordoned", "broker 4 is not cordoned"])
    expect("the settings in the end", settings(cluster), {})
    command.adapter.end()


def uncordons_despite_torn_answers(folder: Path, cluster: Cluster) -> None:
    """a broker that reports its old cordon with the new source is asked again"""
    command = Command(folder)
    done = "broker 3 is no longer cordoned"
    cluster.tell({"tornCordon": "on", "disks.3": "/a:open:9000:5000,/b:open:9000:5000"})
    for static, notes, refusals in [
        ({}, [done], []), ({"staticCordon.3": "/a"}, [f"{done}, apart from /a"], []),
        ({"staticCordon.3": "*"}, [], ["broker 3 stays cordoned: remove cordoned.log.dirs from its server.properties"]),
    ]:
        with cluster.change():
            cluster.throttles = {"cordon.3": "*"} | static
        expect(f"the answer with {static}", command.ask("uncordon", nodes=["3"]), {"refusals": refusals, "notes": notes})
    with cluster.change():
        cluster.throttles = {}
    command.ask("cordon", nodes=["3"])
    expect("right after a cordon", command.ask("uncordon", nodes=["3"])["notes"], [done])
    command.ask("cordon", nodes=["3"])
    command.adapter.ask({"do": "disks", "contract": 9, "node": "3", "uncordon": ["/a"]})
    expect("one disk, right after a cordon", settings(cluster), {"cordon.3": "/b"})
    command.adapter.end()


def probes(folder: Path, cluster: Cluster) -> None:
    """a command's probe counts neither a dead broker that Kafka still lists, nor a stalled follower"""
    command = Command(folder)

    def lags() -> object:
        return next(group["members"] for group in command.ask("probe", nodes=["2"])["groups"] if group["key"] == ["orders"])

    expect("a healthy partition", lags(), {"1": 0, "2": 0, "3": 0})
    cluster.tell({"recent": "orders", "uncommitted": "orders"})
    expect("a record that stays uncommitted", lags(), {"1": 0, "2": 1, "3": 1})
    with cluster.change():
        cluster.silent = [3]
    expect("a broker that has just died", lags(), {"1": 0, "2": 0, "3": None})
    command.adapter.end()


def probes_the_whole_cluster(folder: Path, cluster: Cluster) -> None:
    """each probe of a command has all partitions, the present min ISR and quorum, and trusts no broker with stale metadata"""
    command = Command(folder)

    def probe() -> object:
        poll = command.ask("probe", nodes=["2"])
        groups = {group["key"][0]: (group["needs"], group["members"].get("3", "-")) for group in poll["groups"]}
        return groups, poll["watched"][0]["members"], poll.get("unseen"), "since" in poll

    expect("two probes of an idle cluster", [probe(), probe()], 2 * [({"carts": (1, "-"), "orders": (1, 0)}, {"9": 0}, None, False)])
    cluster.tell({"minimum.orders": 3, "minimum.5": 2, "voters": "9:5:9000:9000,8:2:10:10"})
    expect("after changes", probe(), ({"carts": (2, "-"), "orders": (3, 0)}, {"9": 0, "8": None}, None, False))
    cluster.tell(CUT_OFF[0])
    expect("with a broker that is cut off", probe(), ({"carts": (1, "-"), "orders": (1, None)}, {"9": 0}, STALE, False))
    command.adapter.end()


TESTS = [
    polls_all_brokers, starts_as_a_move_ends, knows_racks_of_stopped_brokers, leaves_no_setting, takes_turns, stays_displaced,
    keeps_cordons_of_disks, refuses_early, cordons, uncordons_despite_torn_answers, probes, probes_the_whole_cluster]
