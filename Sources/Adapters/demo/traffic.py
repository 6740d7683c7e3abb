"""Applications: each publishes to a queue of its own and waits for every confirm. At the end all is read back."""
import base64
import contextlib
import random
import threading
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from broker import Broker, Key, Publisher
from children import Failure

# The bytes of a large message.
BALLAST_MESSAGE = 250_000


@dataclass
class Application:
    """What became of the messages to one queue. Each has a number, and none is sent twice under the same one."""

    queue: Key
    ballast: int = 0
    """The bytes that it still has to send in large messages, before the ordinary ones."""
    ballast_message: int = BALLAST_MESSAGE
    is_random: bool = False
    """Whether its messages are random text, which no broker can compress for replication."""
    confirmed: set[int] = field(default_factory=set)
    consumed: set[int] = field(default_factory=set)
    attempts: list[tuple[float, float, bool]] = field(default_factory=list)
    """When each began and ended, and whether it was confirmed."""
    slowest: float = 0.0
    is_over: threading.Event = field(default_factory=threading.Event)
    threads: list[threading.Thread] = field(default_factory=list)


class Traffic:
    """All applications."""

    def __init__(self, broker: Broker, size: int | Callable[[], int], pause: float = 0.05) -> None:
        self.broker = broker
        self.size = size
        self.pause = pause
        self.applications: list[Application] = []

    def begin(self, queues: list[Key]) -> None:
        """Declares queues, and begins to publish to each."""
        self.broker.declare(queues)
        for queue in queues:
            self.add(Application(queue))

    def add(self, application: Application, consumes: bool = False) -> None:
        """Begins to publish to a queue that exists."""
        for work in [self.publish, self.consume] if consumes else [self.publish]:
            application.threads.append(threading.Thread(target=work, args=(application, len(self.applications)), daemon=True))
            application.threads[-1].start()
        self.applications.append(application)

    def publish(self, application: Application, turn: int) -> None:
        publisher: Publisher | None = None
        number, waits_since = 0, time.monotonic()
        while not application.is_over.is_set():
            size = min(application.ballast, application.ballast_message) or (self.size if isinstance(self.size, int) else self.size())
            began = time.monotonic()
            try:
                publisher = publisher or self.broker.publisher(self.broker.turn(turn), application.queue)
                publisher.publish(number, base64.b64encode(random.randbytes(size))[:size] if application.is_random else b"." * size)
            except self.broker.errors:      # whether that message arrived is unknown: the next has another number
                application.attempts.append((began, time.monotonic(), False))
                if publisher:
                    publisher.close()
                publisher, turn = None, turn + 1
                time.sleep(self.pause)
            else:
                application.confirmed.add(number)
                application.attempts.append((began, time.monotonic(), True))
                application.slowest = max(application.slowest, time.monotonic() - waits_since)
                application.ballast = max(0, application.ballast - size)
                time.sleep(0 if application.ballast else self.pause)
                waits_since = time.monotonic()
            number += 1
        if publisher:
            publisher.close()

    def consume(self, application: Application, turn: int) -> None:
        while not application.is_over.wait(0.5):
            turn += 1
            messages = self.broker.consume(self.broker.turn(turn), application.queue)
            with contextlib.suppress(*self.broker.errors), contextlib.closing(messages):
                for number in messages:
                    if number is not None:
                        application.consumed.add(number)
                    elif application.is_over.is_set():
                        break

    def interrupt(self) -> None:
        """Lets every application end after its present attempt."""
        for application in self.applications:
            application.is_over.set()

    def stop(self) -> None:
        """Waits until every application has ended."""
        self.interrupt()
        for application in self.applications:
            for thread in application.threads:
                thread.join(60)
                if thread.is_alive():
                    raise Failure(f"the application of {'/'.join(application.queue)} hangs for a minute")

    @property
    def confirmed(self) -> int:
        return sum(len(application.confirmed) for application in self.applications)

    @property
    def slowest(self) -> float:
        """The longest that an application waited for a confirm, further attempts included."""
        return max(application.slowest for application in self.applications)

    def missing(self, application: Application) -> tuple[set[int], int]:
        """Reads one queue. Returns the confirmed messages that are lost, and how many came twice."""
        due = application.confirmed if self.broker.keeps_consumed else application.confirmed - application.consumed
        seen = Counter(self.broker.read(application.queue, len(due)))
        return due - seen.keys(), seen.total() - len(seen)

    def read_back(self) -> tuple[int, int]:
        """Reads all queues. Returns how many confirmed messages are lost, and how many came twice."""
        results = [self.missing(application) for application in self.applications]
        return sum(len(lost) for lost, _ in results), sum(twice for _, twice in results)
