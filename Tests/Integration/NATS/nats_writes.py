"""What the adapter says of the bytes that are written to streams, on a cluster of its own."""
import time
from pathlib import Path

# The first import says where the others are.
from foreign_brokers import Check
from children import Failure
from nats import NATS
from written_bytes import Ask, Writes

KEY = ("SHOP", "orders")


class Cluster(NATS):
    queues = [KEY]

    def request(self, subject: str, **request: object) -> None:
        self.request_at("n1", KEY[0], subject, request)


class WritesCheck(Check):
    broker: Cluster

    def __init__(self, directory: Path, program: Path) -> None:
        directory.mkdir()
        self.broker = Cluster(directory, ["n1", "n2", "n3", "n4"], program)

    def run(self) -> None:
        self.wait("the stream", lambda: self.observer.are_whole(self.broker.names))
        with self.program("n2") as ask:
            self.with_limits(ask)
            self.always_empty(ask)
        print("written bytes are counted, whatever is removed and whichever server leads", flush=True)

    def with_limits(self, ask: Ask) -> None:
        writes = Writes(self.broker, KEY, ask)
        writes.publish(50)
        writes.expect("the first messages", 50)
        self.broker.request("STREAM.UPDATE.orders", name="orders", subjects=["orders"], num_replicas=3, max_msgs=10)
        writes.publish(50)
        writes.expect("with a limit of 10 messages", 50)
        writes.publish(50)
        self.broker.request("STREAM.PURGE.orders")
        writes.expect("before a purge", 50)
        writes.publish(50)
        leader = self.observer.groups[KEY].leader
        self.broker.request("STREAM.LEADER.STEPDOWN.orders")
        self.wait("another leader", lambda: self.observer.groups[KEY].leader not in (leader, None))
        writes.expect("before an election", 50)
        writes.expect_traffic()

    def always_empty(self, ask: Ask) -> None:
        """A stream that retains by interest, and has no consumer, stores nothing."""
        self.broker.request("STREAM.CREATE.unread", name="unread", subjects=["unread"], num_replicas=3, retention="interest")
        writes = Writes(self.broker, (KEY[0], "unread"), ask)
        writes.publish(50)
        time.sleep(0.5)
        if (counted := writes.counter()) != 50 * 1024:
            raise Failure(f"50 messages of an unknown size count as {counted} bytes")
