"""Tests of check-standalone: the disks of a broker."""
from collections import Counter
from typing import TYPE_CHECKING

from kafka_stand_in import Partition, expect
from standalone_plans import ask, expect_answer

if TYPE_CHECKING:
    from standalone_mock import Mock

FAST = "--max-rate=10GB/s"


def prepare(mock: "Mock", version: str = "4.3") -> None:
    """Broker 1 is alone, and its six replicas fill 60 % of the first of its three disks."""
    disks = ",".join(f"{path}:open:{10**9}:auto" for path in ("/a", "/b", "/c"))
    with mock.lock, mock.cluster.change():
        mock.cluster.brokers = [1]
        mock.cluster.facts = {"registered": 1, "disks.1": disks, "version.1": version, "deleteDelay": 0, "diskSpeed": 10**10}
        mock.cluster.partitions = {("orders", index): Partition([1], [1], 1, bytes=10**8) for index in range(6)}


def places(mock: "Mock") -> list[str]:
    with mock.lock, mock.cluster.change():
        expect("the future replicas", mock.cluster.futures, {})
        return [mock.cluster.places.get((1, *name), "/a") for name in sorted(mock.cluster.partitions)]


def expect_disks(mock: "Mock", counts: dict[str, int], settings: dict[str, str]) -> None:
    expect("the replicas on each disk, and the settings", (Counter(places(mock)), mock.state()[1]), (counts, settings))


def balances_and_drains_disks(mock: "Mock") -> None:
    """a rebalance evens out the disks of a broker, and the saved drain of one is rolled back"""
    path = str(mock.cluster.path.with_name("disk.json"))
    prepare(mock)
    mock.run("rebalance", FAST).expect(0)
    expect_disks(mock, {"/a": 2, "/b": 2, "/c": 2}, {})
    before = places(mock)
    lines = mock.run("drain", "1", "--disk", "/a", "--save", path, FAST).expect(0)
    expect_disks(mock, {"/b": 3, "/c": 3}, {"cordon.1": "/a"})
    expect("the advice", any("log.dirs" in line.get("text", "") for line in lines), True)
    mock.run("apply", path, "--rollback", FAST).expect(0)
    expect("the disks and the settings after the rollback", (places(mock), mock.state()[1]), (before, {}))


def keeps_the_metadata_log(mock: "Mock") -> None:
    """the drain of a disk that holds a controller's metadata log moves all replicas, and fails with the steps that keep the log"""
    prepare(mock)
    with mock.lock, mock.cluster.change():
        mock.cluster.facts["process.roles.1"] = "broker,controller"
    for _ in ("with replicas", "without"):
        lines = mock.run("drain", "1", "--disk", "/a", FAST).expect(7, "holds the metadata log")
        expect_disks(mock, {"/b": 3, "/c": 3}, {"cordon.1": "/a"})
        expect("the advice", any("cp -av /a/." in line.get("text", "") for line in lines), True)


def uncordons_one_disk(mock: "Mock") -> None:
    """uncordon --disk leaves the cordons of other disks"""
    prepare(mock)
    with mock.lock, mock.cluster.change():
        mock.cluster.throttles = {"cordon.1": "/a,/b"}
    expect_answer(ask(mock, "uncordon", "1", "--disk", "/a"), 0, "takes replicas again")
    expect_disks(mock, {"/a": 6}, {"cordon.1": "/b"})


def spares_an_unsafe_version(mock: "Mock") -> None:
    """no replica moves between the disks of a version for which that is unsafe"""
    prepare(mock, "3.9")
    mock.run("rebalance").expect(7, "--force")
    expect_disks(mock, {"/a": 6}, {})


TESTS = [balances_and_drains_disks, keeps_the_metadata_log, uncordons_one_disk, spares_an_unsafe_version]
