"""What a search has found, and whether it was known."""
import re
import tomllib
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
KNOWN_FAULTS = ROOT / "Tests/KnownFaults/faults.toml"


@dataclass(frozen=True)
class Finding:
    subject: str
    """The scenario, fuzz target or broker."""
    failure: str
    command: str


class Report:
    """Prints each finding at once, and keeps it in a file, because a search is often interrupted."""

    def __init__(self, file: Path) -> None:
        self.file = file
        # A fault with `needs` may belong to another version of the broker, so it excuses no finding.
        self.faults = [fault for fault in tomllib.loads(KNOWN_FAULTS.read_text()).values() if "needs" not in fault]
        self.new = self.known = 0

    def is_known(self, finding: Finding) -> bool:
        """Whether every failure is that of a known fault with the same scenario."""
        patterns = [fault["shows"] for fault in self.faults if finding.subject in fault["command"].split()]
        return all(any(re.search(pattern, line) for pattern in patterns) for line in finding.failure.splitlines() or [""])

    def add(self, finding: Finding) -> None:
        is_known = self.is_known(finding)
        self.known += is_known
        self.new += not is_known
        failure = finding.failure.replace("\n", "\n    ")
        text = f"{'known' if is_known else 'FOUND'}  {finding.subject}\n    {failure}\n    $ {finding.command}"
        print(text, flush=True)
        with self.file.open("a") as file:
            print(text, file=file)
