"""The results of checks, stored under the hash of their inputs."""
import hashlib
import json
import os
import subprocess
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Literal

from check import Check, is_met

State = Literal["passed", "failed", "skipped", "stale", "not run"]
EMPTY_TREE = "4b825dc642cb6eb9a060e54bf8d69288fbee4904"


def git(folder: Path, *arguments: str) -> str:
    return subprocess.run(["git", "-C", folder, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout


@dataclass(frozen=True)
class Attempt:
    commit: str
    seconds: int
    failure: str
    """Empty if it passed."""
    files: dict[str, str]
    """The object names of its input files."""


class Results:
    """Each attempt has a folder `results/NAME/HASH/NUMBER`. `NAME` is a link to the last one for the current inputs."""

    def __init__(self, repository: Path, checks: list[Check], toolchain: str) -> None:
        self.repository = repository
        self.folder = repository / ".release-check"
        self.commit = git(repository, "rev-parse", "HEAD").strip()
        self.checks = {check.name: check for check in checks}
        self.files = {check.name: self.list_files(*check.inputs) for check in checks}
        self.hashes = {check.name: self.hash(check, toolchain) for check in checks}

    def list_files(self, *inputs: str) -> dict[str, str]:
        files = {}
        for pathspecs in inputs:
            words = git(self.repository, "diff-tree", "-r", "-z", EMPTY_TREE, self.commit, "--", *pathspecs.split()).split("\0")
            for entry, path in zip(words[:-1:2], words[1::2], strict=True):
                _, mode, _, name, _ = entry.split()
                files[path] = f"{mode} {name}"
        return files

    def hash(self, check: Check, toolchain: str) -> str:
        values = [os.environ.get(name, "") for name in check.variables]
        values = [hashlib.sha256(Path(value).read_bytes()).hexdigest() if Path(value).is_file() else value for value in values]
        inputs = [check.name, check.idle, check.command, toolchain, values, sorted(self.files[check.name].items())]
        return hashlib.sha256(json.dumps(inputs).encode()).hexdigest()[:16]

    def place(self, name: str, number: int) -> Path:
        return self.folder / "results" / name / self.hashes[name] / str(number)

    def attempts(self, name: str) -> list[Attempt]:
        found: list[Attempt] = []
        while (file := self.place(name, len(found) + 1) / "result.json").exists():
            found.append(Attempt(**json.loads(file.read_text())))
        return found

    def last_place(self, name: str) -> Path:
        return self.place(name, len(self.attempts(name)))

    def next_place(self, name: str) -> Path:
        return self.place(name, len(self.attempts(name)) + 1)

    def store(self, name: str, seconds: float, failure: str) -> None:
        file = self.next_place(name) / "result.new"
        file.write_text(json.dumps(asdict(Attempt(self.commit, round(seconds), failure, self.files[name]))))
        file.rename(file.with_suffix(".json"))
        self.link(name)

    def link(self, name: str) -> None:
        link = self.folder / name
        link.unlink(missing_ok=True)
        if self.attempts(name):
            link.symlink_to(self.last_place(name).relative_to(self.folder))

    def has_passed(self, name: str) -> bool:
        attempts = self.attempts(name)
        return bool(attempts) and not attempts[-1].failure

    def lack(self, name: str) -> str:
        """What this machine lacks for a check, or for one that it uses. Empty if nothing."""
        check = self.checks[name]
        if missing := [requirement.what for requirement in check.requires if not is_met(requirement)]:
            return f"needs {', and '.join(missing)}"
        return next(filter(None, (self.lack(used) for used in check.uses if not self.attempts(used))), "")

    def obstacle(self, name: str) -> str:
        """Why a check cannot run, or else an empty string."""
        if lack := self.lack(name):
            return lack
        for used in self.checks[name].uses:
            if not self.has_passed(used) and (self.attempts(used) or self.obstacle(used)):
                return f"needs {used} to pass"
        return ""

    def status(self, name: str) -> tuple[State, str]:
        if attempts := self.attempts(name):
            last, failures = attempts[-1], sum(bool(attempt.failure) for attempt in attempts)
            text = f"{last.seconds} s at {last.commit[:8]}"
            if len(attempts) > 1:
                text += f"; {failures} of {len(attempts)} attempts failed"
            return ("failed", f"{text}; {last.failure}") if last.failure else ("passed", text)
        if obstacle := self.obstacle(name):
            return "skipped" if self.lack(name) else "not run", obstacle
        if files := list(self.folder.glob(f"results/{name}/*/*/result.json")):
            return "stale", self.changes(name, Attempt(**json.loads(max(files, key=lambda file: file.stat().st_mtime_ns).read_text())))
        return "not run", "no result yet"

    def changes(self, name: str, earlier: Attempt) -> str:
        paths = sorted({path for path, _ in earlier.files.items() ^ self.files[name].items()})
        changed = ", ".join(paths[:2]) + f" and {len(paths) - 2} more" * (len(paths) > 2) or "the command, a variable or the toolchain"
        return f"{'failed' if earlier.failure else 'passed'} at {earlier.commit[:8]}; changed since: {changed}"

    def row(self, name: str) -> str:
        state, reason = self.status(name)
        return f"{name:{max(map(len, self.checks))}}  {state:7}  {reason}"
