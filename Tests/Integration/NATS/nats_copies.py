"""A stream is moved again and again amid a flood of messages, on a cluster of its own. Old servers then make incomplete copies."""
import contextlib
import time
from pathlib import Path

# The first import says where the others are.
from foreign_brokers import Check, Failure
from children import wait_until
from nats import NATS

KEY = ("SHOP", "orders")
MOVES = 12
MOVE_IN_PROGRESS = 10124


class Cluster(NATS):
    queues = [KEY]

    def begin_move(self, old: str, new: str) -> bool:
        """Returns False while the meta group has not recorded the end of the previous move."""
        try:
            self.request_at(old, "SYS", f"ACCOUNT.STREAM.MOVE.{'.'.join(KEY)}", {"server": old, "tags": [f"node:{new}"]})
        except OSError as error:
            if str(MOVE_IN_PROGRESS) in str(error):
                return False
            raise
        return True

    def flood(self, seconds: float) -> None:
        """Publishes without waiting, so that messages share an entry of the Raft log with the end of a move."""
        deadline = time.monotonic() + seconds
        with self.connect(KEY[0]) as server:
            while time.monotonic() < deadline:
                server.send(*[b"PUB orders 1", b"."] * 40)
                time.sleep(0.0002)

    def first_message(self, name: str) -> int:
        """The sequence number of the first message that a server holds; 0 if it has none."""
        streams = [stream for account in self.monitor(name).get("account_details") or [] for stream in account.get("stream_detail") or []]
        return int(streams[0]["state"]["first_seq"]) if streams else 0


class CopiesCheck(Check):
    broker: Cluster

    def __init__(self, directory: Path, program: Path) -> None:
        directory.mkdir()
        self.broker = Cluster(directory, ["n1", "n2", "n3", "n4"], program)

    def run(self) -> None:
        self.wait("the stream", lambda: self.observer.are_whole(self.broker.names))
        for _ in range(MOVES):
            new = self.move()
            if (first := self.broker.first_message(new)) > 1:
                time.sleep(3)
                if self.observer.groups[KEY].members.get(new) == 0 and self.broker.first_message(new) > 1:
                    raise Failure(f"the replica on {new} begins with message {first}, and the adapter says that it is in sync")
                print(f"a copy that begins with message {first} is not in sync", flush=True)
                return
            if not self.observer.are_whole(self.broker.names):
                print("NATS does not end a copy amid a flood of messages, and the stream does not count as whole", flush=True)
                return
        print(f"{MOVES} copies amid a flood of messages begin with the first one", flush=True)

    def move(self) -> str:
        """Asks NATS itself for a move, as an operator might. Returns the new member."""
        group = self.observer.groups[KEY]
        old = max(name for name in group.members if name != group.leader)
        new = next(name for name in self.broker.names if name not in group.members)
        wait_until("NATS to end the previous move", lambda: self.broker.begin_move(old, new), 30)
        self.broker.flood(1.5)
        with contextlib.suppress(Failure):
            self.observer.wait("the copy", lambda: self.observer.are_whole([*group.members.keys() - {old}, new]), [], 30)
        return new
