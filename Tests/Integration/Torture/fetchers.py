"""The followers that fail together with a dead replica of Kafka, as the broker's log reports them.

The replica's index cannot be written. Java throws that error a little later, anywhere in the thread that fetches from the partition's
leader. So the partition fails, or another one that the thread handles next, or the thread dies. The same can happen with each later leader.
"""
import itertools
import re

from broker import Key
from history import NEVER, FetcherFailure, History, Look

# A leader removes a follower from the ISR after 1 to 1.5 times `replica.lag.time.max.ms`. The witness needs a moment to see that.
ISR_SECONDS = 45 + 2
ERROR = re.compile(
    r"ERROR \[(?:ReplicaFetcherThread-\d+-(?P<thread>\d+)\]: Error due to"
    r"|ReplicaFetcher replicaId=\d+, leaderId=(?P<leader>\d+), .* for partition (?P<topic>\S+)-(?P<index>\d+) at offset)"
    r".*\njava\.lang\.InternalError: a fault occurred in")


def logged_failures(log: str) -> list[tuple[str, Key | None]]:
    """For each: the leader's broker ID, and the partition, or None if the thread died. Errors with another cause are left out."""
    return [
        (error["thread"], None) if error["thread"] else (error["leader"], (error["topic"], error["index"]))
        for error in ERROR.finditer(log)]


def blocks_writes(history: History, failure: FetcherFailure, name: str, time: float) -> bool:
    """Whether a partition's leader waits for the failed follower at some time, because that is still in the ISR."""
    def waits(look: Look) -> bool:
        view = look.groups.get(name)
        return view is not None and view.leader == failure.leader and failure.node in view.in_sync

    if failure.group not in (None, name) or time >= next_start(history, failure):
        return False
    looks = [look for look in history.looks if failure.time < look.time <= time]
    waiting = list(itertools.takewhile(waits, reversed(looks)))
    # Kafka retries a failed partition after an election. A dead thread also blocks partitions that come to it later.
    if failure.group and len(waiting) < len(looks):
        return False
    return bool(waiting) and time - waiting[-1].time <= ISR_SECONDS


def has_dead_thread(history: History, node: str) -> bool:
    """Kafka may keep a dead thread even after its last replica is deleted, and then gives it the next partition of that leader."""
    return any(next_start(history, each) == NEVER for each in history.fetcher_failures if (each.node, each.group) == (node, None))


def next_start(history: History, failure: FetcherFailure) -> float:
    """When the broker was restarted after a failure."""
    starts = [each.time for each in history.events if (each.kind, each.part, each.node) == ("start", "broker", failure.node)]
    return min((time for time in starts if time > failure.time), default=NEVER)
