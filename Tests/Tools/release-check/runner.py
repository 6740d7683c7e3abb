"""Runs checks in clones of the commit: one command at a time, and one at idle priority beside it."""
import contextlib
import os
import shutil
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from check import Check
from results import Results, git

# They would change what make, the build or the tests do.
UNSET = ("MAKEFLAGS", "MFLAGS", "MAKELEVEL", "MAKEOVERRIDES", "CI", "LONG", "ONLY", "BROKER", "VERSION", "SEED")
# `nohup` and `&` pass on ignored signals, and some checks send these.
SHELL = ("env", "--default-signal=HUP,INT,QUIT", "bash", "-euo", "pipefail", "-c")
# A command that takes this long hangs. Idle work has no limit, because it may get no CPU time.
LIMIT_SECONDS = 3600


@dataclass
class Job:
    check: Check
    steps: dict[str, str]
    """The commands that have not started, by lane."""
    process: subprocess.Popen[bytes] | None = None
    lane: str = ""
    started: float = 0
    seconds: float = 0

    def blocks(self, other: "Job") -> bool:
        """Whether it occupies the lane or the build folder of the other's next step."""
        return bool(self.process) and (self.lane == next(iter(other.steps)) or self.check.clone == other.check.clone != "main")


class Runner:
    def __init__(self, results: Results, limit: float = LIMIT_SECONDS) -> None:
        self.results = results
        self.limit = limit
        self.jobs: list[Job] = []
        self.clones: set[str] = set()

    def run(self, names: list[str], repeated: list[str]) -> None:
        """Runs those of the named checks that have no result, the repeated ones, and what they use."""
        wanted = {*names, *repeated}
        for check in reversed(self.results.checks.values()):
            if check.name in repeated or check.name in wanted and not self.results.attempts(check.name):
                steps = {lane: command for lane, command in (("idle", check.idle), ("normal", check.command)) if command}
                self.jobs.insert(0, Job(check, steps))
                if not self.results.obstacle(check.name):
                    wanted.update(check.uses)
        try:
            while self.jobs:
                for job in list(self.jobs):
                    self.poll(job)
                for job in list(self.jobs):
                    self.advance(job)
                time.sleep(0.1)
        finally:
            for job in self.jobs:
                self.stop(job)

    def poll(self, job: Job) -> None:
        if job.process:
            if job.process.poll() is not None:
                self.finish(job, f"exit status {job.process.returncode}" if job.process.returncode else "")
            elif job.lane == "normal" and time.monotonic() - job.started > self.limit:
                self.finish(job, f"stopped after {self.limit:.0f} s")

    def advance(self, job: Job) -> None:
        if job.process or any(other.check.name in job.check.uses or other.blocks(job) for other in self.jobs):
            return
        if not job.lane and self.results.obstacle(job.check.name):
            self.jobs.remove(job)
        else:
            self.start(job)

    def start(self, job: Job) -> None:
        name, out = job.check.name, self.results.next_place(job.check.name)
        if not job.lane:
            shutil.rmtree(out, ignore_errors=True)      # of an attempt that was interrupted
            out.mkdir(parents=True)
        job.lane = next(iter(job.steps))
        command = job.steps.pop(job.lane)
        variables = {"OUT": str(out)} | {used.upper(): str(self.results.last_place(used)) for used in job.check.uses}
        inherited = {key: value for key, value in os.environ.items() if key not in UNSET and not key.startswith("MUSTER_")}
        # `nice` is not enough: as root, libdispatch gives its threads the normal priority again.
        priority = ["chrt", "--idle", "0"] if job.lane == "idle" else []
        print(f"{time.strftime('%T')}  {name} starts{' at idle priority' * bool(priority)}: {out / 'log'}", flush=True)
        clone = self.clone(job.check.clone)
        with (out / "log").open("a") as log:
            for line in (f"cd {clone}", *(f"{key}={value}" for key, value in variables.items()), command):
                print("$", line, file=log, flush=True)
            job.started, job.process = time.monotonic(), subprocess.Popen(
                [*priority, *SHELL, command], cwd=clone, env=inherited | variables, stdin=subprocess.DEVNULL,
                stdout=log, stderr=log, start_new_session=True)
        # With autogroups, Linux shares the CPU among sessions first. Brokers run in their own, and would get only half of it.
        if priority:
            with contextlib.suppress(OSError):
                Path(f"/proc/{job.process.pid}/autogroup").write_text("19")

    def finish(self, job: Job, failure: str) -> None:
        name = job.check.name
        self.stop(job)
        job.seconds += time.monotonic() - job.started
        if failure:
            last = (self.results.next_place(name) / "log").read_text(errors="replace").strip().splitlines()[-1]
            failure += f", see .release-check/{name}/log: {last[:160]}"
        if failure or not job.steps:
            self.results.store(name, job.seconds, failure)
            self.jobs.remove(job)
            print(f"{time.strftime('%T')}  {self.results.row(name)}", flush=True)

    @staticmethod
    def stop(job: Job) -> None:
        """Ends a command, and what it has left running."""
        if process := job.process:
            for number in (signal.SIGTERM, signal.SIGKILL):
                with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
                    os.killpg(process.pid, number)
                    process.wait(30)
            job.process = None

    def clone(self, name: str) -> Path:
        """A clone with only the files of the commit, and the build folder of earlier runs."""
        folder = self.results.repository / ".build/release-check" / name
        if name not in self.clones:
            self.clones.add(name)
            folder.mkdir(parents=True, exist_ok=True)
            git(folder, "init", "--quiet")
            git(folder, "fetch", "--quiet", "--update-shallow", str(self.results.repository), self.results.commit)
            git(folder, "checkout", "--quiet", "--force", "--detach", self.results.commit)
            git(folder, "clean", "--quiet", "--force", "-d")
        return folder
