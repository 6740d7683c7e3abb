"""A follower stalls while its server answers: the routes of one account hold back its Raft traffic. On a cluster of its own."""
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

# The first import says where the others are.
from foreign_brokers import Check, Failure
from children import wait_until
from nats import NATS
from nats_client import Message
from nats_proxy import RouteProxy

ACCOUNT, BUSY, IDLE = "SHOP", "orders", "returns"
INTERVAL = 2
Ask = Callable[[dict[str, object]], dict[str, Any]]


def poll(ask: Ask, fresh: bool = False) -> dict[str, Any]:
    """The streams by their names."""
    return {group["key"][1]: group for group in ask({"do": "look", "contract": 9, "fresh": fresh})["groups"]}


class Cluster(NATS):
    """Three servers. The other streams make a listing so large that the adapter keeps it for 10 s."""

    queues = [(ACCOUNT, name) for name in (BUSY, IDLE, *(f"large{number}" for number in range(8)))]

    def set_up(self) -> None:
        super().set_up()
        self.proxies = {name: RouteProxy(self.routes[name]) for name in self.names}

    def configuration(self, name: str) -> str:
        """The account has routes of its own, which carry its Raft traffic. All routes go through the proxies."""
        text = super().configuration(name).replace("jetstream: enabled", "jetstream { cluster_traffic: owner }")
        for other, proxy in self.proxies.items():
            text = text.replace(f"nats://127.0.0.1:{self.routes[other]}", f"nats://127.0.0.1:{proxy.port}")
        return text.replace("name: demo,", f'name: demo, accounts: [{ACCOUNT}], advertise: "127.0.0.1:{self.proxies[name].port}",')

    def wish(self, queue: tuple[str, str]) -> Message:
        return super().wish(queue) | ({} if queue[1] in (BUSY, IDLE) else {"metadata": {"padding": "x" * 100_000}})


class FollowersCheck(Check):
    broker: Cluster

    def __init__(self, directory: Path, program: Path) -> None:
        directory.mkdir()
        self.broker = Cluster(directory, ["n1", "n2", "n3", "n4"], program)

    def start(self) -> None:
        # The servers wait for all but the last one, which never starts.
        self.broker.start_all(self.broker.names[:3])
        self.broker.declare(self.broker.queues)

    def stop(self) -> None:
        super().stop()
        for proxy in self.broker.proxies.values():
            proxy.close()

    def run(self) -> None:
        with self.program("n1") as ask:
            wait_until("the streams", lambda: all(
                list(group["members"].values()) == [0, 0, 0] for group in poll(ask, fresh=True).values()), 60)
            leaders = {key: group["leader"] for key, group in poll(ask, fresh=True).items()}
        follower = next(name for name in self.broker.names if name not in (leaders[BUSY], leaders[IDLE]))
        with self.program(leaders[BUSY]) as busy, self.program(leaders[IDLE]) as idle, self.program(leaders[BUSY]) as unused:
            for ask in (busy, idle, unused):
                poll(ask)
            for proxy in self.broker.proxies.values():
                proxy.held = [b'"route_account":"%s"' % ACCOUNT.encode(), b'"server_name":"%s"' % follower.encode()]
            self.publish(leaders[BUSY])
            for _ in range(2):
                time.sleep(INTERVAL)
                found = {"a busy stream": poll(busy)[BUSY], "an idle stream": poll(idle)[IDLE]}
            found["a fresh poll"] = poll(unused, fresh=True)[BUSY]
        behind = {what: [name for name, lag in group["members"].items() if lag != 0] for what, group in found.items()}
        if wrong := {what: found[what]["members"] for what in found if behind[what] != [follower]}:
            raise Failure(f"{follower} has stalled, and the adapter says {wrong}")
        print("a follower that stalls on a running server lags in the second poll, and in a fresh one", flush=True)

    def publish(self, name: str) -> None:
        with self.broker.client(ACCOUNT, name) as server:
            for _ in range(3):
                if "seq" not in (answer := server.ask(BUSY, {})):
                    raise Failure(f"NATS does not store a message: {answer}")


def check_followers(directory: Path, program: Path) -> None:
    """Accounts can carry their own Raft traffic since NATS 2.11."""
    version = subprocess.run(["nats-server", "--version"], check=True, capture_output=True, text=True).stdout
    if "v2.9." not in version and "v2.10." not in version:
        with FollowersCheck(directory / "followers", program).running() as check:
            check.run()
