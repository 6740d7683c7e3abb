"""The followers that fail together with a dead replica of Kafka, as the broker's log reports them.

The replica's index cannot be written. Java throws that error a little later, anywhere in the thread that fetches from the partition's
leader. So the partition fails, or another one that the thread handles next, or the thread dies. The same can happen with each later leader.
"""
import itertools
import re

from broker import Key
from history import FetcherFailure, Look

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


def blocks_writes(failure: FetcherFailure, name: str, time: float, looks: list[Look]) -> bool:
    """Whether a partition's leader waits for the failed follower at some time, because that is still in the ISR."""
    looks = [look for look in looks if failure.time < look.time <= time]
    if failure.group not in (None, name) or not all(lasts(failure, look) for look in looks):
        return False
    waiting = list(itertools.takewhile(
        lambda look: (view := look.groups.get(name)) and view.leader == failure.leader and failure.node in view.in_sync, reversed(looks)))
    return bool(waiting) and time - waiting[-1].time <= ISR_SECONDS


def lasts(failure: FetcherFailure, look: Look) -> bool:
    """Kafka retries a partition when its leader changes. It replaces a dead thread only once that has no partition left."""
    return failure.node not in look.down and any(
        view.leader == failure.leader and failure.node in view.members
        for name, view in look.groups.items() if failure.group in (None, name))
