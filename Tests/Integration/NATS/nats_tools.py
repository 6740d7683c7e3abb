"""The requests that NATS's command line sends to move a stream, to remove a peer, and to make a leader step down."""
import time

from children import Failure
from nats import NATS
from nats_client import Message
from own_tools import Placement, Tools


class NATSTools(Tools):
    broker: NATS

    def send(self, account: str, requests: dict[str, Message]) -> None:
        """Sends one after the other. A server that has just come is not counted on at once, so a refused one is repeated."""
        with self.broker.connect(account) as server:
            for subject, request in requests.items():
                deadline = time.monotonic() + 60
                while error := server.ask(f"$JS.API.{subject}", request, 60).get("error"):
                    if time.monotonic() > deadline:
                        raise Failure(f"NATS refuses {subject}: {error}")
                    time.sleep(0.5)

    def move(self, now: Placement, goal: Placement) -> None:
        self.send("SYS", {
            f"ACCOUNT.STREAM.MOVE.{'.'.join(key)}": {"server": min({*now[key]} - {*new}), "tags": [f"node:{min({*new} - {*now[key]})}"]}
            for key, new in goal.items()})

    def lead(self, goal: Placement) -> None:
        for account in {account for account, _ in goal}:
            self.send(account, {
                f"STREAM.LEADER.STEPDOWN.{name}": {"placement": {"preferred": members[0]}} if self.broker.names_leaders else {}
                for (owner, name), members in goal.items() if owner == account})

    def repair(self, dead: str, empty: str) -> None:
        """`nats server cluster peer-remove`"""
        self.send("SYS", {"SERVER.REMOVE": {"peer": dead}})
