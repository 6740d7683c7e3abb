"""What the checks of NATS and RabbitMQ expect of the keys `written` and `traffic`."""
import threading
import time
from collections.abc import Callable
from contextlib import closing
from typing import Any

from broker import Broker, Key
from children import Failure

Json = dict[str, Any]
Ask = Callable[[dict[str, object]], Json]
SIZE = 4000
# A broker stores a message with some bytes of its own.
OVERHEAD = 1.1


class Writes:
    """Writes to one group, and follows its counter in one adapter program."""

    def __init__(self, broker: Broker, key: Key, ask: Ask) -> None:
        self.broker = broker
        self.key = key
        self.ask = ask
        self.counted = self.counter()

    def group(self, **request: object) -> Json:
        look = self.ask({"do": "look", "contract": 9} | request)
        group: Json = next((group for group in look["groups"] if tuple(group["key"]) == self.key), {})
        return group

    def counter(self) -> int:
        """The counter, once the group has a leader."""
        deadline = time.monotonic() + 30
        while not (group := self.group(fresh=True)).get("leader") and time.monotonic() < deadline:
            time.sleep(0.2)
        if "written" not in group:
            raise Failure(f"a look has no counter: {group}")
        return int(group["written"])

    def publish(self, count: int) -> None:
        with closing(self.broker.publisher("n1", self.key)) as publisher:
            for number in range(count):
                publisher.publish(number, b"x" * SIZE)

    def expect(self, what: str, messages: int, most: int = 0) -> None:
        """The counter has risen by the bytes of so many messages since the last call, or of up to `most`."""
        before, self.counted = self.counted, self.counter()
        if not messages * SIZE <= self.counted - before <= max(messages, most) * SIZE * OVERHEAD:
            raise Failure(f"{what}: {messages * SIZE} bytes were written, and the counter rose by {self.counted - before}")

    def expect_traffic(self) -> None:
        """An overview shows about the bytes per second of a steady publisher."""
        is_over, times = threading.Event(), list[float]()

        def publish() -> None:
            with closing(self.broker.publisher("n1", self.key)) as publisher:
                while not is_over.wait(0.02):
                    publisher.publish(0, b"x" * SIZE)
                    times.append(time.monotonic())

        thread = threading.Thread(target=publish)
        thread.start()
        try:
            time.sleep(0.5)
            group = self.group(overview=True)
        finally:
            is_over.set()
            thread.join()
        rate = SIZE * (len(times) - 1) / (times[-1] - times[0])
        if "written" in group or not rate / 2 < group.get("traffic", 0) < rate * 2:
            raise Failure(f"{rate:.0f} bytes are written per second, and an overview has {group}")
