"""A run of a command without agents, for check-standalone."""
import json
import signal
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from foreign_brokers import Failure
from kafka_stand_in import Json


class Run:
    """It prints JSON lines, and needs no consent."""

    def __init__(self, command: Sequence[str | Path], environment: Mapping[str, str]) -> None:
        self.process = subprocess.Popen(
            [*command, "--json", "--yes"], env=environment, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE)
        self.environment = environment
        self.lines: list[Json] = []

    def read_until(self, event: str, key: str = "event") -> Json:
        """Returns the next such line in which the key has a value."""
        assert self.process.stdout and self.process.stderr
        for text in self.process.stdout:
            self.lines.append(line := json.loads(text))
            if line["event"] == event and line.get(key):
                return line
        raise Failure(
            f"{self.process.args} exited with {self.process.wait()} before {event}, {key}: {self.process.stderr.read()}"
            f"\n  last lines: {self.lines[-3:]}")

    def interrupt(self) -> None:
        self.process.send_signal(signal.SIGINT)
        self.read_until("note")

    def kill(self) -> None:
        self.process.kill()
        self.process.communicate()

    def undo_cordon(self) -> None:
        """Runs the command that it has printed for that."""
        command = next(line["text"] for line in self.lines if " is cordoned" in line.get("text", "")).partition("run: ")[2]
        subprocess.run(["sh", "-c", command], env=self.environment, check=True, stdout=subprocess.DEVNULL, timeout=120)

    def expect(self, status: int, text: str = "", seconds: int = 600) -> list[Json]:
        """Waits until it exits, with this status and this text in its message. Returns all lines."""
        assert self.process.stdout and self.process.stderr
        signal.signal(signal.SIGALRM, lambda *_: self.process.kill())
        signal.alarm(seconds)
        self.lines += map(json.loads, self.process.stdout)
        message = self.process.stderr.read()
        signal.alarm(0)
        if self.process.wait() != status or text not in message:
            raise Failure(
                f"{self.process.args}\n  exited with {self.process.returncode}: {message}\n  should exit with {status}: {text}"
                f"\n  last lines: {self.lines[-3:]}")
        return self.lines
