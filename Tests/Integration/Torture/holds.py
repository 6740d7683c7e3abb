"""Holds that keep replicas and leaders off a node for a time. When one expires they may return, so the end of a run depends on it."""
from typing import Any

from history import Answer, History, Hold, Notice

RULES = ("flapping", "target-avoided", "target-refused")
# The seconds after the last fault, or after an announced hold has expired, in which all has to end.
CALM = 180
# The seconds after the last fault in which `status` has to announce a hold: a copy stalls for 40 s before Muster gives it up.
ANNOUNCE_SECONDS = 90
TIMED_OUT = 4


def notice(status: dict[str, Any], time: float) -> Notice:
    """What an agent's status says that the coordinator waits for."""
    holds = [
        Hold(hold["rule"], hold["text"], time + hold["remainingSeconds"] if "remainingSeconds" in hold else None)
        for hold in status.get("coordination", {}).get("holds", [])]
    return Notice(time, holds, sum(status.get("moves", {}).get(state, 0) for state in ("waiting", "running")))


def expiries(history: History, begin: float, end: float) -> list[float]:
    """When the holds expire that `status` has shown between two times."""
    return sorted(
        hold.until for each in history.notices if begin <= each.time <= end
        for hold in each.holds if hold.rule in RULES and hold.until is not None)


def announced(history: History) -> list[float]:
    """A hold that begins or is extended later has no fault as its cause, and excuses nothing."""
    return expiries(history, history.calm, history.calm + ANNOUNCE_SECONDS)


def deadline(history: History) -> float:
    """When all has to be at rest. A hold that expires before that time postpones it. The run does not wait for a longer one."""
    time = history.calm + CALM
    for until in announced(history):
        if until <= time:
            time = max(time, until + CALM)
    return time


def awaits_expiry(history: History, since: float) -> bool:
    """Whether `status` has shown a hold since some time that expires before the deadline, so that the run has yet to see what follows."""
    return any(until <= deadline(history) for until in expiries(history, since, float("inf")))


def is_only_holding(history: History) -> bool:
    """Whether `status` last showed no moves, and only holds that it had announced and that outlast the run."""
    ends, last = announced(history), deadline(history)
    return any(
        each.holds and not each.moves and all(
            hold.rule in RULES and hold.until is not None and hold.until > last
            and any(abs(hold.until - end) <= history.habits.two_looks for end in ends) for hold in each.holds)
        for each in history.notices[-1:])


def objection(history: History) -> Answer | None:
    """The last answer by which Muster is not at rest. `plan wait` may wait for an announced hold."""
    for answer in history.last_words:
        is_waiting = answer.command.startswith("plan wait") and answer.status == TIMED_OUT
        if answer.status and not (is_waiting and is_only_holding(history)):
            return answer
    return None
