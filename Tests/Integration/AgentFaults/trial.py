"""A cluster with everything that watches it, and the guarantees that hold during and after each fault."""
import json
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor

from children import Failure, stop
from cluster import AGENTS, EMBEDDED, MEMBERS, PATIENCE, PROXY, Cluster, address
from subscribers import Knowledge, Subscriber, subscribe

# The agent that all clients use, and the second address of those that have one.
VICTIM, SPARE = AGENTS[:2]
BYSTANDERS = AGENTS[1:]
# Seconds that a busy machine may add to a stated time.
SLACK = 8


def eventually(what: str, objection: Callable[[], str | None], seconds: float = PATIENCE, pause: float = 0.3) -> None:
    """Waits until nothing is against a condition."""
    deadline = time.monotonic() + seconds
    while reason := objection():
        if time.monotonic() > deadline:
            raise Failure(f"not within {seconds:.0f} s: {what}: {reason}")
        time.sleep(pause)


def first(objections: Iterable[str | None]) -> str | None:
    return next(filter(None, objections), None)


class Trial:
    def __init__(self, cluster: Cluster, begins_with_previous: bool) -> None:
        self.cluster = cluster
        self.places = {
            "the socket": cluster.socket(VICTIM), "TCP": cluster.remote(address(VICTIM)), "the proxy": cluster.remote(PROXY)}
        self.failovers = {
            "two addresses": cluster.remote(address(VICTIM), address(SPARE)),
            "the proxy and an address": cluster.remote(PROXY, address(SPARE))}
        self.subscribers: list[Subscriber] = []
        self.processes = []
        cluster.start(*MEMBERS, program=cluster.programs.previous if begins_with_previous else None)
        cluster.start_proxy(VICTIM)
        self.await_health()

    def run(self, fault: Callable[["Trial"], None]) -> None:
        """Afterwards health and every subscriber's state are those of a cluster without a fault."""
        if any(subscriber.latest.agent not in (VICTIM, EMBEDDED) for subscriber in self.subscribers) or not self.subscribers:
            self.subscribe()
        self.leaders, self.settings = self.await_agreement(), self.cluster.driver.settings()
        for subscriber in self.subscribers:
            del subscriber.history[:-1]
        fault(self)

    def subscribe(self) -> None:
        """Replaces the subscribers, so that all of them use the victim."""
        stop(self.processes)
        for child in self.processes:
            child.log.unlink()
        count = len(self.cluster.others)
        self.subscribers = subscribe(self.cluster, VICTIM, SPARE)
        self.processes = self.cluster.others[count:]

    # After a fault

    def await_health(self) -> None:
        def objection(name: str) -> str | None:
            self.cluster.members[name].check()
            result = self.cluster.attempt("status", "--json", *self.cluster.socket(name))
            status = json.loads(result.stdout or "{}")
            if result.returncode != 0 or not status["ready"]:
                return f"{name}: {status.get('headline')} {status.get('unreadyReason', '')} {result.stderr}"
            counts = (status["members"]["alive"], status["partitions"]["total"])
            return None if counts == (len(MEMBERS), self.cluster.driver.partitions) else f"{name} has {counts} members and partitions"

        eventually("a healthy cluster", lambda: first(map(objection, AGENTS)))
        if self.cluster.driver.partitions:
            self.cluster.run("plan", "wait", "--timeout", f"{PATIENCE}s", at=SPARE)

    def await_agreement(self) -> dict[str, str]:
        """Waits until every subscriber knows what its agent knows. Returns the leaders."""
        leaders: dict[str, str] = {}

        def objection(subscriber: Subscriber) -> str | None:
            known = subscriber.latest
            is_right = known.is_current and not self.loss(subscriber, known, MEMBERS, states=["alive"])
            return None if is_right and known.leaders in (leaders, None if subscriber.form == "partitions" else {}) else (
                f"{subscriber.name} knows {known}, and the leaders are {leaders}")

        def any_objection() -> str | None:
            partitions = self.cluster.get("partitions", at=VICTIM)
            leaders.update({f"{each['topic']}/{each['index']}": each.get("leader") for each in partitions})
            return first(map(objection, self.subscribers))

        eventually("the subscribers agree with the agent", any_objection)
        return leaders

    def recover(self, keeps_settings: bool = True) -> None:
        self.await_health()
        self.await_agreement()
        if keeps_settings and (now := self.cluster.driver.settings()) != self.settings:
            raise Failure(f"the broker had {self.settings}, and now has {now}")

    # A restart is invisible

    @staticmethod
    def loss(subscriber: Subscriber, known: Knowledge, names: list[str], states: list[str]) -> str | None:
        """Which of some members a subscriber lacks, or has without its tag."""
        for name in names:
            member = known.members.get(name)
            if not member or member["state"] not in states:
                return f"{name} is {member['state'] if member else 'missing'}"
            if subscriber.form != "embedded-changes" and member.get("tags", {}).get("service") != name:
                return f"{name} has no tag"
        return None

    def expect_nothing_lost(self, names: list[str], while_current: bool = False, leaders_of: list[str] | None = None) -> None:
        """No subscriber has missed these members, their tags, or the leaders on the nodes `leaders_of`.

        With `while_current`, it may have, as long as it knew that it was out of date."""
        if leaders_of is None:
            leaders_of = AGENTS if self.cluster.driver.outlives_agent else names
        for subscriber in self.subscribers:
            if while_current and not subscriber.notices_faults:
                continue
            for known in subscriber.history:
                if while_current and not known.is_current:
                    continue
                lost = self.loss(subscriber, known, names, states=["alive", "suspect"])
                for partition, leader in self.leaders.items() if subscriber.form == "partitions" else ():
                    if partition not in known.leaders or leader in leaders_of and not known.leaders[partition]:
                        lost = lost or f"{partition} has no leader"
                if lost:
                    raise Failure(f"for {subscriber.name}, {lost}: {known}")

    def expect_honest_answers(self, places: dict[str, list[str]], must_answer: bool) -> None:
        """`muster members` lists the bystanders as alive, or fails, or warns."""
        with ThreadPoolExecutor() as pool:
            results = pool.map(lambda options: self.cluster.attempt("members", "--json", *options), places.values())
        for place, result in zip(places, results, strict=True):
            if result.returncode != 0 or "out of date" in result.stderr:
                if must_answer:
                    raise Failure(f"muster members through {place}: {result.stderr}")
                continue
            listed = {member["name"] for member in json.loads(result.stdout) if member["state"] != "dead" and member["tags"]}
            if not listed.issuperset(BYSTANDERS):
                raise Failure(f"muster members through {place} lists only {sorted(listed)} as alive, without a warning")

    # An absence is visible

    def expect_noticed(self, seconds: float, nodes: list[str], can_move: bool = True) -> None:
        """Within a time, every subscriber of these nodes knows that it is out of date, or has moved if it can."""
        def objection(subscriber: Subscriber) -> str | None:
            known = subscriber.latest
            if subscriber.can_move and can_move:
                return None if known.is_current and known.agent == SPARE else f"{subscriber.name} has not moved"
            is_fooled = subscriber.notices_faults and known.is_current and known.agent in nodes
            return f"{subscriber.name} takes its view for current" if is_fooled else None

        eventually("the subscribers notice", lambda: first(map(objection, self.subscribers)), seconds + SLACK)
        if self.cluster.attempt("health", *self.cluster.socket(VICTIM)).returncode == 0:
            raise Failure(f"muster health passes on {VICTIM}")
        self.expect_honest_answers(self.places, must_answer=False)
        self.expect_honest_answers(self.failovers, must_answer=can_move)
