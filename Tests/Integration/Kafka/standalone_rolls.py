"""`muster roll` without agents, beside the mock. Each restart command waits until the test has played its broker."""
import subprocess
from pathlib import Path
from typing import TYPE_CHECKING

from kafka_stand_in import expect, wait

if TYPE_CHECKING:
    from standalone_mock import Mock

ADDRESS = ("--bootstrap-server", "127.0.0.1:29091")


def begin(mock: "Mock", *words: str, brokers: str = "1,2") -> subprocess.Popen[str]:
    command = f"touch {mock.cluster.path}.{{node}}; while [ -e {mock.cluster.path}.{{node}} ]; do sleep 0.1; done"
    return subprocess.Popen(
        [mock.muster, "roll", brokers, "--exec", command, *words, *ADDRESS], env=mock.environment, text=True, stdin=subprocess.DEVNULL,
        stderr=subprocess.PIPE)


def expect_end(roll: subprocess.Popen[str], status: int, text: str) -> None:
    message = roll.communicate(timeout=120)[1]
    expect(f"the exit status, and '{text}' in:\n{message}", (roll.returncode, text in message), (status, True))


def await_command(mock: "Mock", broker: int) -> Path:
    """Returns the file whose deletion ends the command."""
    gate = Path(f"{mock.cluster.path}.{broker}")
    wait(f"the command for broker {broker}", gate.exists)
    return gate


def stop(mock: "Mock", broker: int) -> None:
    gate = await_command(mock, broker)
    with mock.lock:
        mock.cluster.kill(broker)
    gate.unlink()


def start(mock: "Mock", broker: int) -> None:
    with mock.lock, mock.cluster.change():
        mock.cluster.brokers = sorted([*mock.cluster.brokers, broker])
        mock.cluster.levels.pop(f"level.{broker}", None)
        for partition in mock.cluster.partitions.values():
            partition.finish()


def roll_stops_and_resumes(mock: "Mock") -> None:
    """a roll stops at a broker that does not come back, and its resume skips only those that were back"""
    roll = begin(mock, "--timeout", "10s")
    stop(mock, 1)
    start(mock, 1)
    stop(mock, 2)
    expect_end(roll, 4, "broker 2 has not recovered")
    expect_end(begin(mock, "--resume"), 5, "are down: broker 2")
    start(mock, 2)
    roll = begin(mock, "--resume")
    stop(mock, 2)
    start(mock, 2)
    expect_end(roll, 0, "1 broker restarted")
    mock.expect_result(0, {})
    expect("the marks", set(mock.cluster.levels.values()), {"INFO"})


def roll_excludes_other_stops(mock: "Mock") -> None:
    """a round refuses a second roll and a conflicting stop, and a command that restarts nothing fails it"""
    def ask() -> int:
        return subprocess.run([mock.muster, "ok-to-stop", "3", *ADDRESS], env=mock.environment, capture_output=True, check=False).returncode

    roll = begin(mock, "--timeout", "20s")
    gate = await_command(mock, 1)
    expect("the answer for another broker", ask(), 5)
    gate.unlink()
    expect_end(begin(mock), 7, "another Muster command")
    expect_end(roll, 4, "broker 1 did not restart")
    expect("the answer afterwards", ask(), 0)


def roll_follows_a_killed_one(mock: "Mock") -> None:
    """the marks of a killed roll do not block the next one"""
    roll = begin(mock)
    gate = await_command(mock, 1)
    roll.kill()
    gate.unlink()
    roll.communicate()
    roll = begin(mock, brokers="2,3")
    for broker in (2, 3):
        stop(mock, broker)
        start(mock, broker)
    expect_end(roll, 0, "2 brokers restarted")
    mock.expect_result(0, {})


TESTS = (roll_stops_and_resumes, roll_excludes_other_stops, roll_follows_a_killed_one)
