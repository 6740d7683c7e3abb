"""The commands without agents, beside the mock of check-kafka."""
import os
import subprocess
import threading
import time
from pathlib import Path

import standalone_disks
import standalone_plans
import standalone_rolls
from foreign_brokers import ROOT
from kafka_stand_in import Cluster, Partition, expect, install_client, wait
from standalone_command import Run

DISKS = {f"disks.{broker}": f"/data:open:{10**12}:{9 * 10**11}" for broker in range(1, 31)}


class Mock:
    """Five brokers, of which the last one is empty. Copies end only while `copies` is set."""

    def __init__(self, muster: Path, folder: Path) -> None:
        subprocess.run([ROOT / "Sources/Adapters/kafka/build", folder / "out"], check=True)
        install_client(folder, "4.4.0")
        self.muster, self.cluster, self.copies = muster, Cluster(folder / "cluster"), threading.Event()
        self.lock = threading.Lock()
        """A file lock does not exclude the threads of one process."""
        self.environment = {
            "PATH": os.environ["PATH"], "KAFKA_HOME": str(folder / "home"), "KAFKA_OPTS": f"-Dcluster={folder}/cluster",
            "MUSTER_ADAPTERS": str(folder / "out")}
        self.is_over = threading.Event()
        self.copier = threading.Thread(target=self.copy, daemon=True)
        self.copier.start()

    def reset(self) -> None:
        self.copies.clear()
        with self.lock:
            self.cluster.reset()
            with self.cluster.change():
                self.cluster.facts = dict(DISKS)
                lists = [[(index + step) % 4 + 1 for step in range(3)] for index in range(8)]
                self.cluster.partitions = {
                    ("orders", index): Partition(each, list(each), each[0], bytes=10**8) for index, each in enumerate(lists)}

    def copy(self) -> None:
        while not self.is_over.wait(0.2):
            with self.lock, self.cluster.change():
                for partition in self.cluster.partitions.values():
                    if partition.adding and self.copies.is_set():
                        partition.finish()

    def stop_copying(self) -> None:
        self.is_over.set()
        self.copier.join()

    def state(self) -> tuple[list[Partition], dict[str, str]]:
        with self.lock, self.cluster.change():
            return [each for _, each in sorted(self.cluster.partitions.items())], self.cluster.throttles

    def run(self, *words: str) -> Run:
        return Run([self.muster, *words, "--bootstrap-server", "127.0.0.1:29091"], self.environment)

    def expect_result(self, emptied: int, settings: dict[str, str]) -> None:
        partitions, found = self.state()
        expect("unfinished partitions", [each for each in partitions if emptied in each.replicas or each.leader != each.replicas[0]], [])
        expect("the settings", found, settings)


def changes_nothing_unasked(mock: Mock) -> None:
    """a dry run, a refusal and a command without consent change nothing"""
    plan = mock.run("drain", "3", "--dry-run").expect(0)[0]
    expect("the replicas of broker 3", [plan["brokers"][2][time]["replicas"] for time in ("now", "planned")], [6, 0])
    mock.run("drain", "99").expect(3, "there is no broker 99")
    mock.run("remove", "3").expect(7, "broker 3 is running")
    mock.run("drain", "3", "--max-bytes", "100MB").expect(7, "more than --max-bytes")
    mock.run("drain", "3", "--exclude-topics", "ord*").expect(7, "3 cannot be drained")
    unasked = subprocess.run(
        [mock.muster, "drain", "3", "--bootstrap-server", "127.0.0.1:29091"], env=mock.environment, stdin=subprocess.DEVNULL, text=True,
        capture_output=True, check=False)
    expect("without a terminal", (unasked.returncode, "specify --yes" in unasked.stderr, "6 > 0" in unasked.stdout), (2, True, True))
    with mock.lock, mock.cluster.change():
        expect("the changes", mock.cluster.changes, [])


def continues_after_a_kill(mock: Mock) -> None:
    """a drain that is killed leaves its throttles, and the same command finishes it"""
    first = mock.run("drain", "3")
    first.read_until("progress", "running")
    first.kill()
    expect("a throttle is left", "orders" in mock.state()[1], True)
    mock.copies.set()
    expect("the last line", mock.run("drain", "3").expect(0)[-1], {"event": "done"})
    mock.expect_result(3, {"cordon.3": "*"})
    with mock.lock, mock.cluster.change():
        mock.cluster.facts["disks.3"] = DISKS["disks.3"].replace("open", "cordoned")
    lines = mock.run("rebalance", "--dry-run").expect(0)
    expect("a warning of the cordon", any("the cordoned broker 3" in line.get("text", "") for line in lines), True)


def cancels_at_the_second_interrupt(mock: Mock) -> None:
    """the first Ctrl-C waits for the running copies, and the second one cancels them"""
    before = [sorted(each.replicas) for each in mock.state()[0]]
    run = mock.run("replace", "3", "5")
    run.read_until("progress", "running")
    run.interrupt()
    wait("a running copy", lambda: any(each.adding for each in mock.state()[0]))
    run.interrupt()
    run.expect(130, "interrupted")
    partitions, settings = mock.state()
    expect("the replicas and the settings", ([sorted(each.replicas) for each in partitions], settings), (before, {}))


def cancels_the_copies_of_a_killed_run(mock: Mock) -> None:
    """after a kill, Ctrl-C waits for the copies that the next run has taken over, and cancels them"""
    first = mock.run("drain", "3")
    first.read_until("progress", "running")
    first.kill()
    second = mock.run("drain", "3")
    second.read_until("progress", "running")
    second.interrupt()
    time.sleep(3)
    expect("the exit status while copies run", second.process.poll(), None)
    second.interrupt()
    second.expect(130, "interrupted")
    partitions, settings = mock.state()
    expect("the copies and the settings", ([each for each in partitions if each.adding], settings), ([], {}))


def names_what_it_cannot_do(mock: Mock) -> None:
    """a hidden topic refuses a drain, and a failed disk ends a rebalance"""
    with mock.lock, mock.cluster.change():
        mock.cluster.partitions["secret", 0] = Partition([3, 1], [3, 1], 3, state="denied")
    expect("the last line", mock.run("drain", "3").expect(7, "ACLs hide")[-1]["event"], "refused")
    with mock.lock, mock.cluster.change():
        mock.cluster.partitions["secret", 0] = Partition([1, 3], [1], 1)
        mock.cluster.facts["disks.3"] = f"{DISKS['disks.3']},/b:failed:-1:-1:secret"
    mock.run("rebalance").expect(7, "muster drain 3 --disk /b")


def rebalances_within_a_limit(mock: Mock) -> None:
    """a rebalance copies no more than --max-bytes"""
    mock.copies.set()
    mock.run("rebalance", "--max-bytes", "250MB").expect(0)
    expect("the replicas of the new broker", sum(5 in each.replicas for each in mock.state()[0]), 2)
    mock.expect_result(0, {})


def passes_on_variables(mock: Mock) -> None:
    """the adapter gets the variables that its client file refers to, and those of Kerberos"""
    file = mock.cluster.path.with_name("client.properties")
    file.write_text("config.providers.env.class=EnvVarConfigProvider\npassword=${env:LOGIN}\n")
    variables = {"LOGIN": "a", "KRB5CCNAME": "b", "OTHER": "c"}
    with mock.lock:
        mock.cluster.tell({**DISKS, "variable.LOGIN": "a", "variable.KRB5CCNAME": "b", "variable.OTHER": "null"})
    words = ["drain", "3", "--dry-run", "--bootstrap-server", "127.0.0.1:29091", "--command-config", str(file)]
    Run([mock.muster, *words], mock.environment | variables).expect(0)


def measure(muster: Path, folder: Path) -> None:
    """The figure includes the mock, which lives in the JVM."""
    mock = Mock(muster, folder)
    mock.stop_copying()
    with mock.cluster.change():
        mock.cluster.brokers = list(range(1, 31))
        mock.cluster.facts = {"registered": ",".join(map(str, mock.cluster.brokers)), **DISKS}
        for number in range(100_000):
            replicas = [(number + step * (1 + number // 30 % 14)) % 30 + 1 for step in range(3)]
            mock.cluster.partitions[f"topic{number // 100}", number % 100] = Partition(replicas, list(replicas), replicas[0], bytes=10**6)
    run = mock.run("drain", "30")
    for _ in range(3):
        run.read_until("progress", "running")
        with mock.cluster.change():
            for partition in mock.cluster.partitions.values():
                partition.finish()
    pid = run.process.pid
    processes = [pid, *(int(child) for path in Path(f"/proc/{pid}/task").glob("*/children") for child in path.read_text().split())]
    peaks = [int(Path(f"/proc/{each}/status").read_text().partition("VmHWM:")[2].split()[0]) >> 10 for each in processes]
    run.kill()
    print(f"peak memory in MiB: the command {peaks[0]}, the JVM {sum(peaks[1:])}")
    expect("within 1 GiB", sum(peaks) <= 1024, True)


def check(muster: Path, folder: Path) -> None:
    mock = Mock(muster, folder)
    try:
        for test in (
            changes_nothing_unasked, continues_after_a_kill, cancels_at_the_second_interrupt, cancels_the_copies_of_a_killed_run,
            names_what_it_cannot_do, rebalances_within_a_limit, passes_on_variables, *standalone_plans.TESTS, *standalone_disks.TESTS,
            *standalone_rolls.TESTS,
        ):
            mock.reset()
            test(mock)
            print(test.__doc__, flush=True)
    finally:
        mock.stop_copying()
