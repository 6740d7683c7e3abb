"""Applications that publish and create queues during an event, and for how long that failed."""
import contextlib
import itertools
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass

from broker import Broker
from traffic import Traffic

Attempt = tuple[float, float, bool]


@dataclass
class Outcome:
    """In seconds."""

    took: float = 0
    writes: float = 0
    """How long writes failed for the queue that suffered most."""
    creations: float = 0


def failing(attempts: list[Attempt], since: float) -> float:
    """The time from the start of each failed attempt to the start of the next attempt."""
    starts = [(began, is_done) for began, _, is_done in attempts if began >= since] + [(time.monotonic(), True)]
    return sum(later - began for (began, is_done), (later, _) in itertools.pairwise(starts) if not is_done)


class Applications:
    def __init__(self, client: Broker) -> None:
        self.client = client
        self.traffic = Traffic(client, size=100, pause=0.2)
        self.creations: list[Attempt] = []
        self.is_over = threading.Event()
        self.traffic.begin(client.queues)
        threading.Thread(target=self.create, daemon=True).start()

    def create(self) -> None:
        """Creates a queue every few seconds, and deletes it again."""
        leftovers, pause = [], 0.0
        for number in itertools.count():
            if self.is_over.wait(pause):
                return
            began, node = time.monotonic(), self.client.turn(number)
            leftovers.append(self.client.spare(f"spare-{number}"))
            try:
                self.client.create_at(node, leftovers[-1])
                is_done, pause = True, 5
            except self.client.errors:
                is_done, pause = False, 0.5
            self.creations.append((began, time.monotonic(), is_done))
            with contextlib.suppress(*self.client.errors):
                while is_done and leftovers:
                    self.client.delete_at(node, leftovers[-1])
                    leftovers.pop()

    @contextlib.contextmanager
    def watch(self) -> Iterator[Outcome]:
        """The outcome is known when the block has ended."""
        outcome, start = Outcome(), time.monotonic()
        yield outcome
        outcome.took = time.monotonic() - start
        outcome.writes = max(failing(application.attempts, start) for application in self.traffic.applications)
        outcome.creations = failing(self.creations, start)

    def end(self) -> tuple[int, int]:
        """Reads everything back. Returns how many messages were confirmed, and how many of them are lost."""
        self.is_over.set()
        self.traffic.stop()
        return self.traffic.confirmed, self.traffic.read_back()[0]
