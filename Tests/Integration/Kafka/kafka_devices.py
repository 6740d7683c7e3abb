"""Tests of check-kafka: the devices of log directories."""
import os
import shutil
import tempfile
import time
from pathlib import Path

from kafka_disks import started
from kafka_grace import skip
from kafka_stand_in import Cluster, Json, expect, wait

OWNER = "node.id=1\ncluster.id=file\n"


def directory(path: Path, owner: str | None = OWNER, state: str = "open", surplus: int = 0) -> str:
    """Creates a log directory, and returns it as the fact `disks.BROKER` has it."""
    path.mkdir(parents=True, exist_ok=True)
    if owner:
        (path / "meta.properties").write_text(owner)
    return f"{path}:{state}:{shutil.disk_usage(path).total + surplus}:auto"


def devices(node: Json) -> dict[str, int]:
    return {disk["path"]: disk["device"] for disk in node["disks"]["list"] if "device" in disk}


def reports_devices(folder: Path, cluster: Cluster) -> None:
    """a poll of contract 10 has the devices of the directories that belong to that broker of that cluster"""
    here = folder / "devices"
    with tempfile.TemporaryDirectory(dir="/dev/shm") as memory, started(folder, cluster) as adapter:
        disks = ",".join([
            directory(here / "a"), directory(here / "b", state="cordoned"), directory(Path(memory)),
            directory(here / "zookeeper", OWNER.replace("node", "broker")), directory(here / "failed", state="failed"),
            directory(here / "foreign", OWNER.replace("file", "other")), directory(here / "empty", None),
            directory(here / "larger", surplus=1), f"{here}/missing:open:0:0"])
        wanted = {str(path): path.stat().st_dev for path in (here / "a", here / "b", here / "zookeeper", Path(memory))}
        cluster.tell({"disks.1": disks, "disks.2": disks})
        expect("an agent's poll", devices(adapter.rules(contract=10)), wanted)
        expect("contract 9", devices(adapter.rules(contract=9)), {})
        for answer in (adapter.rules(contract=10, overview=True), adapter.ask({"do": "standalone", "contract": 10, "step": "poll"})):
            nodes = answer["overview"]["nodes"]
            expect("the local broker, and one with the same paths and sizes", [devices(nodes[name]) for name in "12"], [wanted, {}])
        directory(here / "empty")
        skip(cluster, 60)
        expect("a minute after a disk was formatted", devices(adapter.rules(contract=10)).keys() - wanted.keys(), {f"{here}/empty"})


def passes_over_a_hung_disk(folder: Path, cluster: Cluster) -> None:
    """a directory that cannot be read in time has no device until it responds, and does not hold up polls"""
    good, hung = folder / "hanging/good", folder / "hanging/hung"
    with started(folder, cluster) as adapter:
        cluster.tell({"disks.1": f"{directory(good)},{directory(hung, None)}"})
        os.mkfifo(hung / "meta.properties")
        expect("the first poll", list(devices(adapter.rules(contract=10))), [str(good)])
        start = time.monotonic()
        for _ in range(10):
            skip(cluster, 60)
            adapter.rules(contract=10)
        expect("later polls wait for it", time.monotonic() - start >= 10, False)
        (hung / "meta.properties").write_text(OWNER)
        wait("its device", lambda: str(hung) in devices(adapter.rules(contract=10)))


TESTS = [reports_devices, passes_over_a_hung_disk]
