"""Tests of check-kafka: what the adapter tells an operator to do."""
from kafka_stand_in import Adapter, Cluster, Json, expect

OVERVIEW = {"do": "look", "contract": 9, "overview": True}
SERVER = "--bootstrap-server 127.0.0.1:29091"


def procedures(adapter: Adapter, when: str) -> list[Json]:
    return [each for each in adapter.rules()["recovery"] if each["when"] == when]


def replaces_controllers(cluster: Cluster, adapter: Adapter) -> None:
    """a lost controller is removed and replaced, or recreated if the quorum is static"""
    expect("the advice for a static quorum", ["static" in each["action"] for each in procedures(adapter, "member-lost")], [True])
    expect("additions to a static quorum", procedures(adapter, "too-few"), [])
    voters = "1:9:9000:9000:one,2:9:9000:9000:two,3:5:10:10:three"
    removal = f"kafka-metadata-quorum.sh {SERVER} remove-controller --controller-id {{node}} --controller-directory-id=three"
    cluster.tell({"voters": voters, "observers": "3:5:10:10"})
    expect("the removal", [each["command"] for each in procedures(adapter, "member-lost") if each["node"] == "3"], [removal])
    expect("the addition", procedures(adapter, "too-few")[0]["action"].split()[-1], "add-controller")
    expect("commands for a controller that hangs", [each.get("command") for each in procedures(adapter, "member-stopped")], [None])
    cluster.tell({"voters": voters, "observers": "3:9:9000:9000"})
    expect("commands for one with a new disk", [each.get("command") for each in procedures(adapter, "member-stopped")], [removal, None])

    def wants(count: int, directory: str = ":disk") -> int:
        cluster.tell({"voters": ",".join(f"{voter}:1:1:1{directory}" for voter in range(count))})
        return int(adapter.rules()["watched"][0]["wants"])

    expect("the target sizes", [wants(count) for count in (1, 2, 3, 4, 3, 5, 4, 4, 3)], [1, 3, 3, 4, 3, 5, 5, 5, 3])
    expect("that of a static quorum", wants(2, ""), 2)


def recovers_partitions(cluster: Cluster, adapter: Adapter) -> None:
    """an unclean election is for one partition, names its risk, and comes before an empty broker"""
    election, empty = [each for each in adapter.rules()["recovery"] if each["when"] in ("quorum-lost", "all-lost")]
    expect(
        "the election", election.get("command"),
        f"kafka-leader-election.sh {SERVER} --election-type unclean --topic={{1}} --partition {{partition}}")
    expect("the risks", ("risk" in election, "risk" in empty), (True, True))


def elects_replica_on_new_disk(cluster: Cluster, adapter: Adapter) -> None:
    """a partition that stays leaderless on running brokers gets an election, but no unclean one"""
    expect(
        "the commands", [each.get("command") for each in procedures(adapter, "no-leader")],
        [f"kafka-leader-election.sh {SERVER} --election-type preferred --topic={{1}} --partition {{partition}}"])


def names_missing_access(cluster: Cluster, adapter: Adapter) -> None:
    """a missing login, TLS setting or ACL is named, and not taken for a broker that does not respond"""
    with cluster.change():
        cluster.brokers = []
    metrics = [f"metric.{name}-total" for name in ("connection-creation", "request", "response", "incoming-byte")]
    for case, totals, words in [
        ("SASL", (20, 40, 20, 9000), "requires a SASL login"), ("TLS", (9, 9, 0, 63), "requires TLS"),
        ("a closed port", (0, 0, 0, 0), "not responding"), ("a proxy without a broker", (9, 9, 0, 0), "not responding"),
        ("an overloaded broker", (3, 6, 3, 900), "not responding"), ("a wrong advertised host", (9, 18, 18, 9000), "not responding"),
    ]:
        cluster.tell(dict(zip(metrics, totals, strict=True)))
        failure = adapter.ask(OVERVIEW)["failed"]
        expect(f"whether '{failure}' fits {case}", words in failure, True)
    cluster.reset()
    cluster.tell({"denied": "Describe"})
    expect("the quorum", adapter.ask(OVERVIEW)["unseen"][-1], "the controller quorum, for lack of the Describe ACL on the cluster")

    check = {"do": "check", "contract": 9}
    cluster.tell({})
    expect("the check", adapter.ask(check), {"problems": []})
    for denied, warning in {
        "AlterConfigs": "reassignments will not be throttled: grant the adapter's user AlterConfigs on the cluster",
        "AlterConfigs.carts": "reassignments will not be throttled: grant the adapter's user AlterConfigs on topic carts",
        "DescribeConfigs.cluster":
            "'muster roll' cannot tell a restart from a hang: grant the adapter's user DescribeConfigs on the cluster",
    }.items():
        cluster.tell({"denied": denied})
        expect(f"the check without {denied}", adapter.ask(check), {"problems": [], "warnings": [warning]})


TESTS = [replaces_controllers, recovers_partitions, elects_replica_on_new_disk, names_missing_access]
