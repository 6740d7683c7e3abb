"""An operator who does what `muster status` says, and nothing else."""
import re
import shlex
import time
from collections import Counter
from typing import Any

from children import Failure, output
from row import Row
from trial import Trial

Remedy = dict[str, Any]
# Seconds in which a fault must show, a remedy must disappear once it was followed, and the cluster must be healthy after a step.
NOTICE, EFFECT, RECOVERY = 120, 90, 240
# The same advice may be due again, for example for a second new node. More often is a loop.
REPEATS = 3


class Recovery:
    def __init__(self, trial: Trial, row: Row) -> None:
        self.trial = trial
        self.row = row
        self.steps: list[str] = []
        self.followed: Counter[str] = Counter()
        self.headline = ""
        self.is_victim_named = False

    @property
    def host(self) -> str:
        """Where the operator is logged in."""
        return self.trial.working("agent")[0]

    def run(self) -> None:
        """Returns once every agent reports a healthy cluster, and no remedy is left."""
        trial, deadline = self.trial, self.trial.now() + RECOVERY
        if not trial.wait(lambda: self.remedies() or trial.ask("health", self.host).status, NOTICE):
            raise Failure(f"`status` has not noticed the fault after {NOTICE} s")
        last_problem = trial.now()
        while trial.now() - last_problem < trial.broker.two_looks:
            if trial.now() > deadline:
                raise Failure(f"not recovered after {RECOVERY} s: {self.headline}")
            remedies = self.remedies()
            if remedy := next(filter(self.applies, remedies), None):
                self.follow(remedy)
                deadline = trial.now() + RECOVERY
            if remedies or not trial.is_healthy():
                last_problem = trial.now()
        if trial.victim and not self.is_victim_named:
            raise Failure(f"`status` has never named {trial.victim}")

    def remedies(self) -> list[Remedy]:
        """Reads the status after a pause."""
        time.sleep(2)
        status = self.trial.agents.status(self.host)
        remedies: list[Remedy] = status.get("remedies", [])
        if re.sub(r"\d+s", "", status["headline"]) != re.sub(r"\d+s", "", self.headline):
            self.trial.tell(status["headline"])
        self.headline = status["headline"]
        # An adapter whose polls fail has its advice in its error.
        if (broker := status.get("broker", {})).get("isTroubled") and (problem := broker.get("lastProblem")):
            remedies.append({"rule": "a failed poll", "text": problem, "condition": "none"})
        texts = [each["text"] for each in remedies] + [self.headline] * (not self.headline.startswith("healthy:"))
        self.is_victim_named |= any(re.search(rf"\b{self.trial.victim}\b", text) for text in texts)
        return remedies

    def applies(self, remedy: Remedy) -> bool:
        """Whether its condition holds, and the operator can do it. Nobody can start a lost host."""
        if remedy["condition"] == "nodes-lost" and not all(map(self.is_lost, remedy["nodes"])):
            return False
        return bool(command_line(remedy)) or any(re.search(pattern, remedy["text"]) for pattern in self.row.manual)

    def is_lost(self, name: str) -> bool:
        """A node without an agent has the broker's name for it."""
        broker = self.trial.broker
        return (name if name in broker.names else broker.node(name)) in self.trial.lost

    def follow(self, remedy: Remedy) -> None:
        trial, line = self.trial, command_line(remedy)
        printed = trial.agents.attempt("status", at=self.host).stdout
        if not self.is_offered(remedy):
            return
        if line not in printed:
            raise Failure(f"`status` does not print the command of its remedy: {line}")
        self.followed[remedy["text"]] += 1
        if self.followed[remedy["text"]] > REPEATS:
            raise Failure(f"`status` keeps recommending: {remedy['text']}")
        trial.tell(f"remedy for {remedy['rule']}: {remedy['text']}")
        for pattern, work in self.row.manual.items():
            if match := re.search(pattern, remedy["text"]):
                self.steps.append(f"({match[0]})")
                work(trial, *match.groups())
        if line:
            self.steps.append(line)
            self.execute(remedy)
        # Manual work may be needed twice before its remedy disappears.
        if not trial.wait(lambda: not self.is_offered(remedy), EFFECT if line else 2 * trial.broker.two_looks) and line:
            raise Failure(f"the remedy for {remedy['rule']} remains after: {line}")

    def is_offered(self, remedy: Remedy) -> bool:
        return any(command_line(each) == line if (line := command_line(remedy)) else each == remedy for each in self.remedies())

    def execute(self, remedy: Remedy) -> None:
        trial = self.trial
        if shell := remedy.get("shell"):
            said = output([*trial.network.enter(remedy.get("host") or self.host), "sh", "-c", shell], trial.environment, 300)
            trial.tell(f"  {said.strip()[-300:]}")
        # A refusal is right if the fault has just ended by itself.
        elif not trial.order(shlex.join(remedy["command"]), self.host) and self.is_offered(remedy):
            raise Failure(f"`{command_line(remedy)}` is refused: {trial.history.orders[-1].text}")


def command_line(remedy: Remedy) -> str:
    """Empty for manual work."""
    return shlex.join(["muster", *remedy["command"]]) if remedy.get("command") else remedy.get("shell") or ""
