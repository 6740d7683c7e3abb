"""The processes of a run. All that is done to them, and all that Muster answers, goes into the history."""
import shlex
import signal
import subprocess
import sys
import time
from collections.abc import Callable

from agents import Agents
from broker import Key
from children import Child
from history import NEVER, Answer, Event, Fault, Habits, History
from network import Network
from set_up import SetUp
from traffic import Traffic

# Seconds between SIGTERM and SIGKILL.
STOP_TIMEOUT = 30


def parts(part: str) -> list[str]:
    return ["broker", "agent"] if part == "both" else [part]


def title(key: Key) -> str:
    return "/".join(key).lstrip("/")


class Cluster:
    """Only the main thread starts and stops processes."""

    def __init__(self, network: Network, broker: SetUp, agents: Agents, traffic: Traffic) -> None:
        self.network = network
        self.broker = broker
        self.agents = agents
        self.traffic = traffic
        self.history = History(self.habits(), broker.features)
        self.began = time.monotonic()
        self.running: dict[tuple[str, str], Child] = {}
        """By part and node: the processes that nothing has told to end."""
        self.paused: set[tuple[str, str]] = set()
        self.spares: list[Key] = []
        """Groups that may exist, and are to be deleted."""

    def habits(self) -> Habits:
        broker = self.broker
        return Habits(
            broker.two_looks, broker.failover, broker.names_leaders, broker.full_disk_blocks_all, broker.starters_win, broker.moves_elect,
            broker.moves_end_early)

    def now(self) -> float:
        return round(time.monotonic() - self.began, 3)

    def tell(self, text: str) -> None:
        print(f"{self.now():6.1f}s  {text}", file=sys.stderr, flush=True)

    def wait(self, condition: Callable[[], object], seconds: float) -> bool:
        deadline = self.now() + seconds
        while not condition():
            if self.now() > deadline:
                return False
            time.sleep(0.3)
        return True

    def fault(self, kind: str, part: str, *nodes: str, is_drawn: bool = True) -> Fault:
        """Notes a fault that begins now."""
        self.history.faults.append(fault := Fault(kind, part, list(nodes), self.now(), is_drawn=is_drawn))
        self.tell(str(fault))
        return fault

    def faults_under_way(self) -> list[Fault]:
        return [fault for fault in self.history.faults if fault.end == NEVER]

    def last_write(self) -> float:
        """The time since which every group has acknowledged a write."""
        return min(
            next((begin for begin, _, is_confirmed in reversed(application.attempts) if is_confirmed), 0)
            for application in self.traffic.applications) - self.began

    def works(self, part: str, node: str) -> bool:
        child = self.running.get((part, node))
        return child is not None and child.process.poll() is None and (part, node) not in self.paused

    def working(self, part: str) -> list[str]:
        return [node for node in self.broker.names if self.works(part, node)]

    def start(self, part: str, node: str) -> None:
        owner = self.broker if part == "broker" else self.agents
        self.history.events.append(Event("start", part, node, self.now()))
        owner.start(node)
        self.running[part, node] = owner.children[node]

    def end(self, part: str, node: str, number: int = signal.SIGTERM) -> None:
        """Ends a process, if it runs, as systemd does."""
        if child := self.running.pop((part, node), None):
            self.paused.discard((part, node))
            child.process.send_signal(self.broker.stop_signal if (part, number) == ("broker", signal.SIGTERM) else number)
            child.process.send_signal(signal.SIGCONT)
            self.wait(lambda: child.process.poll() is not None, STOP_TIMEOUT)
            child.kill()

    def pause(self, part: str, node: str) -> None:
        if self.works(part, node):
            self.paused.add((part, node))
            self.running[part, node].process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        while self.paused:
            if child := self.running.get(self.paused.pop()):
                child.process.send_signal(signal.SIGCONT)

    def ask(self, command: str, at: str, seconds: float = 20) -> Answer:
        """Runs `muster` on a node. The status is 124 if it hangs."""
        begin = self.now()
        try:
            result = self.agents.attempt(*self.words(command), at=at, seconds=seconds)
        except subprocess.TimeoutExpired:
            return Answer(command, at, begin, self.now(), 124)
        return Answer(command, at, begin, self.now(), result.returncode, self.shortened(result.stderr + result.stdout))

    def words(self, command: str) -> list[str]:
        """The arguments of `muster`, with the agents' names for those of their nodes."""
        return [self.agents.titles.get(word, word) for word in shlex.split(command)]

    def shortened(self, text: str) -> str:
        """The end of an answer, with the names of nodes for those of their agents."""
        for node, name in self.agents.titles.items():
            text = text.replace(name, node)
        return text.strip()[-6000:]

    def order(self, command: str, at: str) -> bool:
        """Runs one of the operator's commands, and returns whether it succeeded."""
        return self.note(self.ask(command, at, 120))

    def note(self, answer: Answer) -> bool:
        """Keeps the answer to one of the operator's commands, and returns whether that succeeded."""
        self.history.orders.append(answer)
        said = answer.text.splitlines()[-1][:200] if answer.text else ""
        self.tell(f"  {answer.at}$ muster {answer.command}  → {answer.status} {said}")
        return answer.status == 0

    def keep_recording(self, node: str) -> None:
        """An agent has its recording in memory only."""
        if self.works("agent", node):
            self.ask(f"debug bundle {self.agents.directory}/{node}.recording-{self.now():.0f}s.json --timeout 20s", node, 30)

    def retry(self, attempt: Callable[[str], None], seconds: float) -> bool:
        """Sends a request to one running broker after the other, until one accepts it."""
        deadline, turn = self.now() + seconds, int(self.now())
        while nodes := self.working("broker"):
            try:
                attempt(nodes[turn % len(nodes)])
                return True
            except self.broker.errors:
                if self.now() > deadline:
                    break
                turn += 1
                time.sleep(0.5)
        return False
