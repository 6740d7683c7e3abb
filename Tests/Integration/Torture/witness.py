"""Asks the brokers what is true and Muster what it says, and notices when this machine starves either."""
import contextlib
import http.client
import itertools
import json
import socket
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import holds
from broker import Report, View
from cluster import Cluster, parts, title
from history import Answer, Event, Fault, FetcherFailure, Look
from subscriber import Subscriber

# A disk with fewer free bytes than this, beyond the broker's reserve, is full.
LAST_BYTES = 64 << 10
# The least seconds between two recordings of an alarm.
ALARM_INTERVAL = 15


def merge(reports: dict[str, Report], silent: list[str]) -> dict[str, View]:
    """Each group as its leader sees it. A member that is down, or that lacks the replica, is not in sync whatever the leader says."""
    groups = {}
    for key in {key for report in reports.values() for key in report.views}:
        views = {node: report.views[key] for node, report in reports.items() if key in report.views}
        newest = max(view.epoch for view in views.values())
        current = {node: view for node, view in views.items() if view.epoch == newest}
        if claims := [view for node, view in current.items() if view.leader == node]:
            view = max(claims, key=lambda view: len(view.in_sync))
        elif hearsay := [view for view in current.values() if view.leader in silent]:
            view = replace(hearsay[0], in_sync=hearsay[0].members)
        else:
            view = replace(next(iter(current.values())), leader=None, in_sync=[])
        groups[title(key)] = replace(view, in_sync=[node for node in view.in_sync if node in views or node in silent])
    return groups


def waits(process: int, with_children: bool) -> dict[str, float]:
    """For each thread of a process, the seconds that it has waited for a processor since it began."""
    result = {}
    with contextlib.suppress(OSError):
        for thread in Path(f"/proc/{process}/task").iterdir():
            with contextlib.suppress(OSError, IndexError):
                result[thread.name] = int((thread / "schedstat").read_text().split()[1]) / 1e9
                for child in (thread / "children").read_text().split() if with_children else []:
                    result |= waits(int(child), False)
    return result


class Witness:
    """Threads that add to the history about once a second."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.history = cluster.history
        self.is_over = threading.Event()
        self.waited: dict[tuple[str, str], tuple[float, dict[str, float]]] = {}
        self.turns = itertools.count()
        self.history.looks.append(self.look())
        self.threads = [
            threading.Thread(target=self.repeat, args=(work, seconds), daemon=True)
            for work, seconds in [
                (self.watch, 1), (self.question, 1), (self.ask_for_the_plan, 10), (self.doze, 0), (self.guard, 2),
                (self.record_alarm, ALARM_INTERVAL), (self.watch_fetchers, 1)]]
        self.subscribers = [Subscriber(cluster, node) for node in cluster.broker.names]
        self.threads += [threading.Thread(target=self.repeat, args=(each.follow, 1), daemon=True) for each in self.subscribers]
        for thread in self.threads:
            thread.start()

    def stop(self) -> None:
        self.is_over.set()
        for subscriber in self.subscribers:
            subscriber.stop()
        for thread in self.threads:
            thread.join()

    def repeat(self, work: Callable[[], None], seconds: float) -> None:
        while not self.is_over.is_set():
            began = time.monotonic()
            work()
            self.is_over.wait(began + seconds - time.monotonic())

    def look(self) -> Look:
        cluster, broker, now = self.cluster, self.cluster.broker, self.cluster.now()
        children = dict(broker.children)
        down = [node for node, child in children.items() if child.process.poll() is not None]
        # A paused broker would only hold up the look.
        reports = broker.reports([node for node in children if node not in down and ("broker", node) not in cluster.paused])
        silent = [node for node in children if node not in down and node not in reports]
        return Look(
            now, merge(reports, silent), down, silent, alarms=[node for node, report in reports.items() if report.is_full],
            full=[node for node in children if cluster.network.free(node) <= broker.reserve + LAST_BYTES],
            has_quorum=any(report.leads_quorum for report in reports.values()))

    def watch(self) -> None:
        look = self.look()
        self.history.looks.append(look)
        for part, node, since, share in self.hunger():
            # A broker that answers in time is not starved, however busy it is. Nothing independent tells that of an agent
            # and its adapters.
            is_starved = share > 0.75 if part == "agent" else share > 0.3 and node in look.silent
            # A process that boots is busy, and its fault has not ended yet.
            if is_starved and not any(node in fault.nodes and part in parts(fault.part) for fault in self.cluster.faults_under_way()):
                self.starved(part, [node], since)
        for (part, node), child in list(self.cluster.running.items()):
            if child.process.poll() is not None and self.cluster.running.get((part, node)) is child:
                self.cluster.running.pop((part, node), None)
                text = f"status {child.process.returncode}: {child.log.read_text(errors='replace')[-300:].strip()}"
                self.history.events.append(Event("exit", part, node, self.cluster.now(), text))
                self.cluster.tell(f"the {part} on {node} has ended by itself")

    def guard(self) -> None:
        """Asks for what the features of the set-up endanger."""
        broker = self.cluster.broker
        with contextlib.suppress(*broker.errors):
            for damage in broker.damage(self.history.looks[-1]):
                self.history.damages.append(replace(damage, time=self.cluster.now()))

    def watch_fetchers(self) -> None:
        """Records what a broker with a dead replica has logged since the last time."""
        known = self.history.fetcher_failures
        for node in sorted({fault.nodes[0] for fault in self.history.faults if fault.group}):
            for leader, queue in self.cluster.broker.fetcher_failures(node)[sum(each.node == node for each in known):]:
                known.append(FetcherFailure(node, leader, queue and title(queue), self.cluster.now()))
                self.cluster.tell(f"{node} no longer fetches {known[-1].group or 'anything'} from {leader}")

    def hunger(self) -> Iterator[tuple[str, str, float, float]]:
        """For each process: since when it was measured, and the largest share of that time that a thread waited for a processor."""
        for (part, node), child in list(self.cluster.running.items()):
            now, threads = self.cluster.now(), waits(child.process.pid, with_children=part == "agent")
            since, before = self.waited.get((part, node), (now, {}))
            self.waited[part, node] = now, threads
            if longest := max((threads[each] - before[each] for each in threads.keys() & before.keys()), default=0):
                yield part, node, since, longest / max(0.5, now - since)

    def doze(self) -> None:
        """If this process oversleeps, the applications have stood still, too."""
        since = self.cluster.now()
        time.sleep(0.2)
        if self.cluster.now() - since > 1:
            self.starved("both", self.cluster.broker.names, since)

    def starved(self, part: str, nodes: list[str], since: float) -> None:
        self.history.faults.append(Fault("starve", part, nodes, since, self.cluster.now(), is_drawn=False))

    def next_agent(self) -> str | None:
        nodes = self.cluster.working("agent")
        return nodes[next(self.turns) % len(nodes)] if nodes else None

    def get(self, path: str, node: str) -> tuple[int, bytes]:
        """The status and the body of an agent's answer. The status is 0 if none comes."""
        with contextlib.suppress(OSError, http.client.HTTPException), socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(2)
            connection.connect(self.cluster.agents.path(node))
            connection.sendall(f"GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".encode())
            with http.client.HTTPResponse(connection) as response:
                response.begin()
                return response.status, response.read()
        return 0, b""

    def question(self) -> None:
        """`muster health` only prints what the agent says. To start it every second would cost more than all agents together."""
        if node := self.next_agent():
            cluster, begin = self.cluster, self.cluster.now()
            code, body = self.get("/v1/status", node)
            status: dict[str, Any] = json.loads(body) if code == 200 else {"healthy": False}
            verdict = 0 if status["healthy"] else 5 if code else 1
            headline = cluster.shortened(status.get("headline", ""))
            rules = [fault["rule"] for fault in status.get("faults", [])]
            self.history.answers.append(Answer("health", node, begin, cluster.now(), verdict, headline, rules))
            if code == 200:
                self.history.notices.append(holds.notice(status, cluster.now()))
            begin, (code, _) = cluster.now(), self.get("/readyz", node)
            self.history.answers.append(Answer("/readyz", node, begin, cluster.now(), {200: 0, 0: 1}.get(code, 5)))

    def record_alarm(self) -> None:
        """On an ordinary day, saves the recording of an alarm that no stopped process explains. The agent may restart before the end."""
        history, since = self.history, self.cluster.now() - ALARM_INTERVAL
        alarms = [
            answer for answer in history.answers if answer.command == "health" and answer.status == 5 and answer.end >= since
            and not any(fault.begin <= answer.end and answer.begin - history.habits.two_looks <= fault.end for fault in history.faults)]
        if history.chores and alarms:
            self.cluster.keep_recording(alarms[-1].at)

    def ask_for_the_plan(self) -> None:
        if node := self.next_agent():
            self.history.answers.append(self.cluster.ask("plan wait --timeout 1s", node))
