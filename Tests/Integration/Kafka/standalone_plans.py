"""Tests of check-standalone: saved plans, and the check before a stop."""
import json
import signal
import subprocess
import time
from typing import TYPE_CHECKING

from kafka_stand_in import Partition, expect

if TYPE_CHECKING:
    from standalone_mock import Mock


def lists(mock: "Mock") -> list[list[int]]:
    return [each.replicas for each in mock.state()[0]]


def ask(mock: "Mock", *words: str) -> "subprocess.Popen[str]":
    """Starts a command that takes no --yes."""
    return subprocess.Popen(
        [mock.muster, *words, "--bootstrap-server", "127.0.0.1:29091"], env=mock.environment, text=True, stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def expect_answer(process: "subprocess.Popen[str]", status: int, text: str) -> None:
    output = process.communicate(timeout=300)[0]
    expect(f"{process.args!r} prints {output}", (process.returncode, text in output), (status, True))


def applies_and_rolls_back(mock: "Mock") -> None:
    """a saved drain is applied exactly and rolled back, and is refused once a partition has changed"""
    path, before = mock.cluster.path.with_name("plan.json"), lists(mock)
    mock.run("drain", "3", "--dry-run", "--save", str(path)).expect(0)
    saved = {each["partition"]: each["replicas"] for each in json.loads(path.read_text())["partitions"]}
    mock.copies.set()
    mock.run("apply", str(path)).expect(0)
    expect("the lists", lists(mock), [saved.get(index, each) for index, each in enumerate(before)])
    mock.expect_result(3, {"cordon.3": "*"})
    mock.run("drain", "3", "--dry-run", "--save", str(path)).expect(0)      # an empty plan must not replace it
    mock.run("apply", str(path), "--rollback").expect(0)
    expect("the lists after the rollback", lists(mock), before)
    mock.expect_result(0, {})
    with mock.lock, mock.cluster.change():
        mock.cluster.partitions["orders", 0] = Partition([3, 5], [3, 5], 3)
    mock.run("apply", str(path)).expect(7, "orders/0 is on 3,5")


def keeps_the_cordon_of_a_disk(mock: "Mock") -> None:
    """a rollback undoes a drain that has run, and leaves an operator's cordon of one disk"""
    path, before = mock.cluster.path.with_name("drain.json"), lists(mock)
    with mock.lock, mock.cluster.change():
        mock.cluster.facts["disks.3"] = f"{mock.cluster.facts['disks.3']},/old:open:{10**12}:{9 * 10**11}"
        mock.cluster.throttles = {"cordon.3": "/old"}
    mock.copies.set()
    mock.run("drain", "3", "--save", str(path)).expect(0)
    mock.expect_result(3, {"cordon.3": "/old,/data"})
    notes = [line["text"] for line in mock.run("apply", str(path), "--rollback").expect(0) if line["event"] == "note"]
    expect("the lists and the notes", (lists(mock), notes), (before, ["broker 3 is no longer cordoned, apart from /old"]))
    mock.expect_result(0, {"cordon.3": "/old"})


def applies_other_files(mock: "Mock") -> None:
    """another tool's file changes members, orders and factors, and a partly applied plan is not overwritten"""
    path, undo, before = mock.cluster.path.with_name("other.json"), mock.cluster.path.with_name("undo.json"), lists(mock)
    wanted = [[1, 3, 2], [4, 2, 3], [5, 1], [2, 5, 4, 1], [1, 2, 3], [5, 1, 4]]
    entries = [{"topic": "orders", "partition": index, "replicas": each} for index, each in enumerate(wanted)]
    path.write_text(json.dumps({"version": 1, "partitions": entries}, indent=2), encoding="utf-16", newline="\r\n")
    mock.run("apply", str(path), "--rollback").expect(2, "lacks former_replicas")
    first = mock.run("apply", str(path), "--save", str(undo))
    first.read_until("progress", "running")
    first.kill()
    mock.run("drain", "4", "--dry-run", "--save", str(undo)).expect(7, "partly done")
    mock.copies.set()
    mock.run("apply", str(undo)).expect(0)
    expect("the lists", lists(mock), wanted + before[6:])
    mock.run("apply", str(undo), "--rollback").expect(0)
    expect("the lists after the rollback", lists(mock), before)
    mock.expect_result(0, {})


def ends_cleanly_at_a_hang_up(mock: "Mock") -> None:
    """a closed terminal lets the running copies end, however often it is signalled"""
    run = mock.run("replace", "3", "5")
    run.read_until("progress", "running")
    run.process.send_signal(signal.SIGHUP)
    run.read_until("note")
    run.process.send_signal(signal.SIGHUP)
    time.sleep(2)
    mock.copies.set()
    progress = [line for line in run.expect(130, "interrupted") if line["event"] == "progress"][-1]
    moved = sum(5 in each for each in lists(mock))
    expect("the moves that are done", (progress["total"] - progress["left"], moved > 0), (moved, True))
    mock.expect_result(0, {})


def lifts_a_cordon(mock: "Mock") -> None:
    """uncordon clears a broker's cordon"""
    with mock.lock, mock.cluster.change():
        mock.cluster.throttles = {"cordon.5": "*"}
    expect_answer(ask(mock, "uncordon", "5"), 0, "broker 5 is no longer cordoned")
    mock.expect_result(0, {})


def checks_stops(mock: "Mock") -> None:
    """ok-to-stop judges brokers together by min ISR, waits for one that has just died, and changes nothing"""
    expect_answer(ask(mock, "ok-to-stop", "2", "3"), 0, "broker 3 can stop")
    with mock.lock, mock.cluster.change():
        mock.cluster.facts["minimum.orders"] = 2
    expect_answer(ask(mock, "ok-to-stop", "2", "5"), 0, "broker 5 can stop")
    expect_answer(ask(mock, "ok-to-stop", "2", "3"), 5, "because broker 3 is also stopping")
    expect_answer(ask(mock, "ok-to-stop", "99"), 3, "there is no broker 99")
    with mock.lock, mock.cluster.change():
        mock.cluster.silent = [3]
    waiting = ask(mock, "ok-to-stop", "2", "--wait", "4m")
    assert waiting.stdout
    expect("the cause", waiting.stdout.readline().rpartition("; ")[2], "down or not in sync: 3\n")
    with mock.lock, mock.cluster.change():
        mock.cluster.silent = []
        expect("the changes", mock.cluster.changes, [])
    expect_answer(waiting, 0, "broker 2 can stop")


def refuses_outages(mock: "Mock") -> None:
    """only --accept-stalls allows a stop or a drain that stops writes"""
    with mock.lock, mock.cluster.change():
        mock.cluster.facts["minimum.single"] = 2
        mock.cluster.partitions["single", 0] = Partition([5], [5], 5, bytes=10**8)
    expect_answer(ask(mock, "ok-to-stop", "5"), 5, "--accept-stalls")
    expect_answer(ask(mock, "ok-to-stop", "5", "--accept-stalls"), 0, "broker 5 can stop")
    mock.copies.set()
    mock.run("drain", "5", "--force").expect(7, "--accept-stalls")
    mock.run("drain", "5", "--accept-stalls").expect(0)
    mock.expect_result(5, {"cordon.5": "*"})


def ignores_bursts(mock: "Mock") -> None:
    """a rebalance shows the writes, and does not move replicas for them"""
    with mock.lock, mock.cluster.change():
        mock.cluster.partitions = {
            (f"job{index}", 0): Partition([index % 5 + 1], [index % 5 + 1], index % 5 + 1, bytes=10**8) for index in range(20)}
    run, end = mock.run("rebalance", "--dry-run"), 1000
    while run.process.poll() is None:
        end += 10
        with mock.lock, mock.cluster.change():
            mock.cluster.facts |= {f"offsets.job{index}": f"0,{end}" for index in (0, 5, 10)}
        time.sleep(0.2)
    plan = run.expect(0)[0]
    expect("the writes, and the moves", (plan["brokers"][0]["now"]["traffic"] > 10**6, plan["preflight"]["moves"]), (True, []))


TESTS = [
    applies_and_rolls_back, keeps_the_cordon_of_a_disk, applies_other_files, ends_cleanly_at_a_hang_up, lifts_a_cordon, checks_stops,
    refuses_outages, ignores_bursts]
