"""Applications: each publishes to a queue of its own and waits for every confirm. At the end all is read back."""
import threading
import time
from collections import Counter
from dataclasses import dataclass, field

from broker import Broker, Key, Publisher
from children import Failure


@dataclass
class Application:
    """What became of the messages to one queue. Each has a number, and none is sent twice under the same one."""

    queue: Key
    confirmed: set[int] = field(default_factory=set)
    slowest: float = 0.0
    thread: threading.Thread | None = None


class Traffic:
    """All applications."""

    def __init__(self, broker: Broker, size: int) -> None:
        self.broker = broker
        self.body = b"." * size
        self.applications: list[Application] = []
        self.is_over = threading.Event()

    def begin(self, queues: list[Key]) -> None:
        """Declares queues, and begins to publish to each."""
        self.broker.declare(queues)
        for queue in queues:
            application = Application(queue)
            application.thread = threading.Thread(
                target=self.publish, args=(application, len(self.applications)), daemon=True)
            self.applications.append(application)
            application.thread.start()

    def publish(self, application: Application, first: int) -> None:
        publisher: Publisher | None = None
        number, began = 0, time.monotonic()
        while not self.is_over.is_set():
            try:
                publisher = publisher or self.broker.publisher(application.queue, first)
                publisher.publish(number, self.body)
                application.confirmed.add(number)
                application.slowest = max(application.slowest, time.monotonic() - began)
                time.sleep(0.05)
                began = time.monotonic()
            except self.broker.errors:
                publisher, first = None, first + 1      # whether that message arrived is unknown: the next has another number
            number += 1
        if publisher:
            publisher.close()

    def stop(self) -> None:
        """Lets every application end after its last confirm."""
        self.is_over.set()
        for application in self.applications:
            assert application.thread
            application.thread.join(60)
            if application.thread.is_alive():
                raise Failure(f"no confirm from {'/'.join(application.queue)} for a minute")

    @property
    def confirmed(self) -> int:
        return sum(len(application.confirmed) for application in self.applications)

    @property
    def slowest(self) -> float:
        """The longest that an application waited for a confirm, further attempts included."""
        return max(application.slowest for application in self.applications)

    def read_back(self) -> tuple[int, int]:
        """Reads all queues. Returns how many confirmed messages are lost, and how many came twice."""
        lost = duplicated = 0
        for application in self.applications:
            seen = Counter(self.broker.read(application.queue, len(application.confirmed)))
            lost += len(application.confirmed - seen.keys())
            duplicated += seen.total() - len(seen)
        return lost, duplicated
