"""A day on which nothing is broken and much is slow: a move and a catch-up over a shaped link, and reloads on a busy host."""
import contextlib
import os
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import judge
import set_up
from children import Child, Failure, stop
from cluster import title
from director import Director
from history import Copy, History
from plan import NODES, VOTERS, Round
from set_up import Backlogs
from traffic import Application

# What a slow link carries in a second, and for how long a backlog fills it.
LINK_BYTES, LINK_SECONDS = 1_000_000, 6 * judge.STALL_AFTER
MESSAGE_BYTES = 16_000
# The messages that are consumed in a second: a tenth of what the link carries.
CONSUMED = LINK_BYTES // MESSAGE_BYTES // 10
# Kafka's throttles leave a part of the link to clients.
COPY_TIMEOUT = 2.5 * LINK_SECONDS
# NATS resumes a copy 10 s after its route has broken, and calls the follower current meanwhile.
IDLE_SECONDS = 13
# The busy loops with which an agent and its adapters share one CPU.
HOGS = 4


class SlowDay(Director):
    broker: Backlogs
    build = staticmethod(set_up.with_backlogs)
    megabytes = (0, 0)

    def spend(self) -> History:
        cluster = self.cluster
        cluster.agents.settings["placement"] |= {"stall_after": f"{judge.STALL_AFTER}s", "recover_after": f"{judge.RECOVER_AFTER}s"}
        witness = self.begin(Round((), 0, "watch", (), 0, act="on-events"))
        self.history.begin = cluster.now()
        moved, lagging = self.traffic.applications
        self.move(moved)
        if self.history.copies[0].is_done:
            self.rest()
            self.reload(self.leader(moved))
            self.catch_up(lagging)
        return self.end(witness, lambda: True)

    def move(self, application: Application) -> None:
        """Drains a follower. The receiver's agent reloads during the copy."""
        self.fill(application)
        node, before = self.follower(application), self.members(application)
        with self.copying("move", application, node) as copy:
            if not self.cluster.order(f"drain {node}", VOTERS[0]):
                raise Failure(f"the drain of {node} is refused")
            if self.cluster.wait(lambda: self.members(application) - before, 60):
                copy.begin = self.cluster.now()
                self.reload(min(self.members(application) - before, default=node))
            self.finish(copy, lambda: node not in self.members(application))

    def catch_up(self, application: Application) -> None:
        """A follower misses a backlog while its broker restarts."""
        cluster, node = self.cluster, self.follower(application)
        outage = cluster.fault("stop", "broker", node)
        cluster.end("broker", node)
        self.fill(application)
        with self.copying("catch-up", application, node) as copy:
            cluster.start("broker", node)
            self.broker.wait(node)
            copy.begin = outage.end = cluster.now()
            self.finish(copy, lambda: True)

    def fill(self, application: Application) -> None:
        self.cluster.tell(f"writing a backlog of {LINK_BYTES * LINK_SECONDS / 1e6:.0f} MB to {title(application.queue)}")
        application.ballast_message, application.is_random = MESSAGE_BYTES, True
        application.ballast = LINK_BYTES * LINK_SECONDS
        if not self.cluster.wait(lambda: not application.ballast, 300):
            raise Failure(f"{self.broker.title} does not take the backlog")

    @contextlib.contextmanager
    def copying(self, kind: str, application: Application, node: str) -> Iterator[Copy]:
        """Slows down the links to all nodes that could get the backlog, counts their bytes, and consumes meanwhile."""
        cluster, network = self.cluster, self.network
        holders = self.members(application) - ({node} if kind == "catch-up" else set())
        before = {each: network.received(each) for each in NODES[:-1] if each not in holders}
        for each in before:
            network.shape(each, LINK_BYTES)
        copy = Copy(kind, title(application.queue), node, cluster.now(), LINK_BYTES * LINK_SECONDS, received=dict.fromkeys(before, 0))
        self.history.copies.append(copy)
        is_over = threading.Event()
        consumer = threading.Thread(target=self.consume, args=(application, self.leader(application), is_over), daemon=True)
        consumer.start()
        yield copy
        copy.received = {each: network.received(each) - count for each, count in before.items()}
        copy.consumed = len(application.consumed)
        for each in before:
            network.shape(each, None)
        is_over.set()
        consumer.join()

    def finish(self, copy: Copy, is_placed: Callable[[], bool]) -> None:
        """Waits until the partition is fully replicated and the links are idle. A leader may call a copy done that it has only queued."""
        cluster, copy.end = self.cluster, self.cluster.now()
        while not copy.is_done and cluster.now() < copy.begin + COPY_TIMEOUT:
            before = sum(map(self.network.received, copy.received))
            time.sleep(1)
            if sum(map(self.network.received, copy.received)) - before > LINK_BYTES / 4:
                copy.end = cluster.now()
            copy.is_done = cluster.now() - copy.end > IDLE_SECONDS and is_placed() and self.is_whole()
        copy.end = copy.end if copy.is_done else cluster.now()
        cluster.tell(f"the {copy.kind} has {'ended' if copy.is_done else 'not ended'} after {copy.end - copy.begin:.0f} s")

    def consume(self, application: Application, node: str, is_over: threading.Event) -> None:
        """Works off the backlog through a node whose link is fast."""
        while not is_over.wait(0.5):
            messages = self.broker.consume(node, application.queue)
            with contextlib.suppress(*self.broker.errors), contextlib.closing(messages):
                for number in messages:
                    if number is not None:
                        application.consumed.add(number)
                        if number % CONSUMED == 0:
                            self.broker.trim(self.leader(application), application.queue)
                    if is_over.wait(0 if number is None else 1 / CONSUMED):
                        break

    def reload(self, node: str) -> None:
        """Reloads an agent that shares its CPU with busy loops. Its new adapter inherits that CPU."""
        cluster, cpus = self.cluster, os.sched_getaffinity(0)
        agent, busy = cluster.running["agent", node].process.pid, cluster.fault("busy", "agent", node)
        hog = ["taskset", "--cpu-list", str(max(cpus)), "sh", "-c", "while :; do :; done"]
        hogs = [Child(hog, self.network.directory / "hogs.log", self.broker.environment) for _ in range(HOGS)]
        confine(agent, {max(cpus)})
        cluster.order("reload", node)
        time.sleep(self.broker.two_looks)
        stop(hogs)
        confine(agent, cpus)
        busy.end = cluster.now()
        time.sleep(self.broker.two_looks)

    def rest(self) -> None:
        self.cluster.order("plan wait --timeout 60s", VOTERS[0])
        time.sleep(self.broker.two_looks)

    def members(self, application: Application) -> set[str]:
        return set(judge.led_views(self.history.looks, title(application.queue))[-1].members)

    def leader(self, application: Application) -> str:
        return str(judge.led_views(self.history.looks, title(application.queue))[-1].leader)

    def follower(self, application: Application) -> str:
        return self.chance.choice(sorted(self.members(application) - {self.leader(application)}))


def confine(process: int, cpus: set[int]) -> None:
    """Sets the CPUs of a process and its descendants."""
    with contextlib.suppress(OSError):
        for thread in Path(f"/proc/{process}/task").iterdir():
            with contextlib.suppress(OSError):      # it has just ended
                os.sched_setaffinity(int(thread.name), cpus)
                for child in (thread / "children").read_text().split():
                    confine(int(child), cpus)
