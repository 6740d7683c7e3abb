"""The faults of NATS. Every stream has a durable consumer. n1 always survives, and the operator's `nats` connects to it."""
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

from broker import ADAPTERS, Key
from children import Failure, wait_until
from nats import is_in_sync
from nats_client import Message
from plan import VOTERS
from row import Row
from set_up_nats import IN_MEMORY, Featured
from trial import Trial

ORDERS, PAIR = ("SHOP", "orders"), ("SHOP", "pair")


class Small(Featured):
    queues = [ORDERS, ("SHOP", "carts"), ("SHOP", "stock"), ("AUDIT", "orders")]
    founders = VOTERS

    def consumer(self, queue: Key) -> Message:
        """Its Raft group."""
        group: Message = self.ask(queue[0], f"CONSUMER.INFO.{queue[1]}.billing").get("cluster", {})
        return group


class WithPair(Small):
    """A stream of two replicas loses its majority with one host."""

    queues = [*Small.queues, PAIR]

    def set_up(self) -> None:
        super().set_up()
        self.sizes = {PAIR: 2}


class WithMemory(Small):
    queues = [ORDERS, IN_MEMORY]


def servers(trial: Trial) -> Small:
    assert isinstance(trial.broker, Small)
    return trial.broker


def prepare(trial: Trial) -> None:
    broker = servers(trial)
    for account, stream in broker.queues:
        wish = {"stream_name": stream, "config": {"durable_name": "billing", "ack_policy": "explicit"}}
        if not trial.retry(partial(broker.request_at, account=account, subject=f"CONSUMER.CREATE.{stream}.billing", request=wish), 30):
            raise Failure(f"NATS creates no consumer of {stream}")
    trial.environment["NATS_URL"] = broker.address("SYS", "n1")
    if not shutil.which("nats"):
        mock = ["env", f"PYTHONPATH={ADAPTERS / 'demo'}", sys.executable, "-B", str(Path(__file__).with_name("mock_nats_cli.py"))]
        (folder := broker.directory / "bin").mkdir()
        (folder / "nats").write_text(f'#!/bin/sh\nexec {shlex.join(mock)} "$@"\n')
        (folder / "nats").chmod(0o755)
        trial.environment["PATH"] += f":{folder}"


def verify(trial: Trial) -> str:
    broker, running = servers(trial), trial.working("broker")

    def is_whole(group: Message, size: int) -> bool:
        followers = group.get("replicas") or []
        return group.get("leader") in running and len(followers) == size - 1 and all(map(is_in_sync, followers))

    def has_consumers() -> bool:
        return all(is_whole(broker.consumer(queue), broker.sizes.get(queue, 3)) for queue in broker.queues)

    wait_until("fully replicated consumers", has_consumers, broker.two_looks)
    leader = broker.meta_leader("n1")
    wait_until("a complete meta group", lambda: is_whole(broker.monitor(leader, "jsz")["meta_cluster"], len(running)), broker.two_looks)
    return f"meta group of {len(running)} and all consumers in sync" + "; `nats` was a mock" * (not shutil.which("nats"))


def lose_member(queue: Key, trial: Trial) -> None:
    trial.victim = max(trial.groups()[queue].members)
    trial.lose(trial.victim)


def lose_consumer(trial: Trial) -> None:
    """A host is lost with the only replica of a durable consumer. Its stream waits for the operator."""
    broker = servers(trial)
    wish = {"stream_name": ORDERS[1], "config": {"durable_name": "lone", "ack_policy": "explicit", "num_replicas": 1}}
    with broker.connect(ORDERS[0]) as server:
        while (node := server.ask(f"$JS.API.CONSUMER.CREATE.{ORDERS[1]}.lone", wish, 20)["cluster"]["leader"]) == "n1":
            server.ask(f"$JS.API.CONSUMER.DELETE.{ORDERS[1]}.lone", {}, 20)
    trial.victim = node
    trial.lose(node)

    def is_named() -> bool:
        return any("orders/lone" in each["reason"]["text"] for each in trial.agents.status("n1")["refused"])

    wait_until("`status` to name the consumer", is_named, 120)
    if node not in trial.groups()[ORDERS].members:
        raise Failure(f"{node} has left the stream of its consumer")


def stop_replica(trial: Trial) -> None:
    view = trial.groups()[ORDERS]
    trial.victim = max(node for node in view.members if node != view.leader)
    trial.broker.stop_replica(trial.victim, ORDERS)


def stop_consumer(trial: Trial) -> None:
    trial.victim = servers(trial).consumer(ORDERS)["replicas"][-1]["name"]
    servers(trial).stop_member(trial.victim, ORDERS[0], "CONSUMER", f"{ORDERS[1]}.billing")


def fill_disk(trial: Trial) -> None:
    trial.victim = node = max(trial.groups()[ORDERS].members)
    trial.network.shrink(node, 0)
    wait_until(f"{node} to disable JetStream", lambda: trial.broker.report(node).is_full, 60)


def free_disk(trial: Trial) -> None:
    trial.network.resize(trial.victim)
    trial.restart(trial.victim)


def return_replaced_server(trial: Trial) -> None:
    """A server returns with its data after its replicas were replaced, while applications write."""
    node = max(trial.groups()[IN_MEMORY].members)
    for part in ("broker", "agent"):
        trial.end(part, node, signal.SIGKILL)
    wait_until("the repair", lambda: not any(trial.shortfalls()), 120)
    # A move back would reset the voters.
    trial.order(f"cordon {node}", "n1")
    for part in ("broker", "agent"):
        trial.start(part, node)
    wait_until("a fourth voter", lambda: voter_counts(trial).get(memory_group(trial)) == 4, 60)


def restart_beside_stray_voter(trial: Trial) -> None:
    """The leader crashes. The vote of its empty successor would count only if all four voters responded."""
    return_replaced_server(trial)
    trial.end("broker", node := str(trial.groups()[IN_MEMORY].leader), signal.SIGKILL)
    trial.restart(node)
    if trial.wait(lambda: IN_MEMORY in trial.groups(), 15):
        raise Failure("the in-memory stream has elected a leader despite its stray voter")


def memory_group(trial: Trial) -> str:
    return str(servers(trial).streams("n1")[IN_MEMORY]["cluster"]["raft_group"])


def voter_counts(trial: Trial, node: str = "n1") -> dict[str, int]:
    """The size of each Raft group of a stream or consumer on a server."""
    groups = servers(trial).monitor(node, f"raftz?acc={IN_MEMORY[0]}").get(IN_MEMORY[0], {})
    return {name: group["size"] for name, group in groups.items()}


def verify_voters(trial: Trial) -> str:
    counts = {node: voter_counts(trial, node) for node in trial.working("broker")}
    if {size for sizes in counts.values() for size in sizes.values()} != {3}:
        raise Failure(f"not every Raft group has three voters: {counts}")
    return f"every Raft group has three voters; {verify(trial)}"


def select_account(trial: Trial, account: str) -> None:
    trial.environment["NATS_URL"] = servers(trial).address(account, "n1")


def has_stray_voters() -> bool:
    """Whether the nats-server in PATH takes former members back, and tells so."""
    said = subprocess.run(["nats-server", "--version"], capture_output=True, text=True, check=True).stdout
    return [2, 10, 26] <= [int(part) for part in re.findall(r"\d+", said)] < [2, 15]


def start_empty_servers(trial: Trial) -> None:
    """The meta group has no leader until all of them run. The new hosts get agents, too."""
    for node in trial.lost:
        trial.start("broker", node)
    for node in trial.lost:
        trial.broker.wait(node)
        trial.start("agent", node)
    trial.lost = []


MANUAL: dict[str, Callable[..., object]] = {
    r"add a node": Trial.add_node, r"restart (?:the broker on )?(n\d)": Trial.restart, r"start empty servers": start_empty_servers}
row = partial(Row, prepare=prepare, manual=MANUAL, verify=verify)
ROWS = [
    row("lost-host", Small, partial(lose_member, ORDERS)),
    row("lost-consumer", Small, lose_consumer),
    row("lost-majority", WithPair, partial(lose_member, PAIR)),
    row("lost-meta-majority", Small, lambda trial: trial.lose("n3", "n4")),
    row("dead-replica", Small, stop_replica, manual={}),
    row("dead-replica-without-spare", Small, stop_replica, nodes=3, spare_hosts=0),
    row("full-disk", Small, fill_disk, manual={r"(?:clear its cause|free up or repair its disk), and restart": free_disk}),
    row("lost-watched-member", Small, partial(lose_member, ORDERS), nodes=3),
    row("dead-watched-member", Small, stop_consumer),
]
if shutil.which("nats-server") and has_stray_voters():
    # This operator would follow advice to restart, too.
    stray = partial(row, manual=MANUAL | {r"# in the account (\w+)": select_account}, verify=verify_voters, spare_hosts=0)
    ROWS += [stray("stray-voter", WithMemory, return_replaced_server), stray("leaderless-memory", WithMemory, restart_beside_stray_voter)]
