"""Kafka's faults. Its watched group is the controller quorum."""
import json
import re
import signal

from confluent_kafka.admin import AdminClient, NewTopic

import kafka_quirks
from broker import Key
from children import Failure, output, wait_until
from kafka import JAVA
from row import Row
from set_up_kafka import CONTROLLER_PORT, Featured
from trial import Trial

ORDERS, LOGS = ("orders", "0"), ("logs", "0")
DYNAMIC = ("dynamic-quorum",)


class Small(Featured):
    """The first three nodes are controllers, too."""

    queues = [("orders", str(number)) for number in range(4)]
    offered_quirks = Featured.offered_quirks | {kafka_quirks.SHARED}

    def set_up(self) -> None:
        super().set_up()
        self.environment |= JAVA | {"LOG_DIR": str(self.directory)}

    def configuration(self, name: str) -> dict[str, str]:
        return super().configuration(name) | {"replica.lag.time.max.ms": "10000"}


class Fragile(Small):
    """Only n1 is a controller. n3 leads a partition with two replicas, and has the only replica of another."""

    queues = [ORDERS, LOGS]

    def set_up(self) -> None:
        super().set_up()
        self.controllers = {"n1": CONTROLLER_PORT}
        self.sizes = {ORDERS: 2, LOGS: 1}

    def declare(self, queues: list[Key]) -> None:
        admin = AdminClient(self.settings("n1"))
        topics = [NewTopic(queue[0], 1, replica_assignment=[[3, 2][:self.sizes[queue]]]) for queue in queues]
        for creation in admin.create_topics(topics).values():
            creation.result(60)


def kafka(trial: Trial) -> Small:
    assert isinstance(trial.broker, Small)
    return trial.broker


# Faults


def describe_quorum(trial: Trial) -> dict[str, str]:
    return dict(re.findall(r"(\w+):\s+(.*)", kafka(trial).tool("kafka-metadata-quorum.sh", "n1", "describe", "--status")))


def lose_controllers(trial: Trial) -> None:
    """The active controller is lost, and is the first that the operator tries to recreate."""
    while (active := trial.broker.node(describe_quorum(trial)["LeaderId"])) == "n1":
        trial.restart("n1")
        wait_until("full replication", lambda: trial.is_healthy() and not any(trial.shortfalls()), 120)
    trial.lose(active, *{"n2", "n3"} - {active})


def lose_controller_disk(trial: Trial) -> None:
    """The controller returns with a new disk."""
    trial.end("broker", "n3", signal.SIGKILL)
    trial.network.wipe("n3")
    kafka(trial).newcomers.add("n3")
    trial.restart("n3")


def decommission(trial: Trial) -> None:
    """The manual's steps for a broker that is a controller and a Muster voter. `status` has the remaining ones."""
    for command, node in [("voters set n1 n2 n4", "n1"), ("leave", "n3")]:
        if not trial.order(command, node):
            raise Failure(f"`muster {command}` is refused: {trial.history.orders[-1].text}")
    trial.end("broker", "n3")
    trial.lose("n3")


def kill_replica(trial: Trial) -> None:
    view = trial.groups()[ORDERS]
    trial.victim = next(node for node in view.members if node not in (view.leader, view.prefers))
    kafka(trial).stop_replica(trial.victim, ORDERS)


def fill_disk(trial: Trial) -> None:
    """Kafka exits once its only log directory has failed."""
    trial.victim = "n3"
    trial.network.shrink("n3", 0)
    wait_until("the broker to run out of space", lambda: not trial.works("broker", "n3"), 120)


def lose_isr(trial: Trial) -> None:
    """Only a replica outside the ISR survives. The records that only n3 had are the risk that the remedies name."""
    orders, logs = trial.traffic.applications
    replicated = set(orders.confirmed)
    trial.end("broker", "n2")
    wait_until("records that n2 lacks", lambda: trial.groups()[ORDERS].in_sync == ["n3"] and orders.confirmed - replicated, 60)
    trial.lose("n3")
    trial.restart("n2")
    trial.forfeited = len(orders.confirmed - replicated) + len(logs.confirmed)
    orders.confirmed &= replicated
    logs.confirmed.clear()


# Manual work


def free_space_and_start(trial: Trial, node: str) -> None:
    trial.network.resize(node)
    trial.restart(node)


def recreate(trial: Trial, *ids: str) -> None:
    """Starts new hosts with the addresses and IDs of lost ones, one at a time."""
    nodes = [trial.broker.node(each) for each in ids] or list(trial.lost)
    for node in nodes:
        try:
            trial.restart(node)
        except Failure:
            if node == nodes[-1] or nodes.count(node) > 1:
                raise
            trial.tell(f"{node} has exited at its start, and comes last")
            trial.end("broker", node)
            trial.network.wipe(node)
            nodes.append(node)
            continue
        trial.start("agent", node)
        trial.lost.remove(node)


def add_controller(trial: Trial, command: str) -> None:
    """Starts a broker and controller on a new host, and runs the printed command there."""
    broker, node = kafka(trial), trial.broker.names[-1]
    broker.controllers[node] = CONTROLLER_PORT
    broker.newcomers.add(node)
    trial.restart(node)
    trial.start("agent", node)
    join_quorum(trial, command, node)


def join_quorum(trial: Trial, command: str, node: str = "n3") -> None:
    """Runs the printed command in the controller's working directory."""
    properties = {"CONTROLLER_PROPERTIES": str(trial.broker.directory / node / "server.properties")}
    trial.tell(output([*trial.network.enter(node), "sh", "-c", f"cd / && {command}"], trial.environment | properties))


# What Kafka says


def membership(trial: Trial) -> str:
    """Fails unless the quorum has three running voters or its only one, and only running brokers are registered."""
    broker = kafka(trial)
    running = {broker.numbers[node] for node in trial.working("broker")}
    quorum = describe_quorum(trial)
    voters = sorted(voter["id"] for voter in json.loads(quorum["CurrentVoters"]))
    wanted = min(3, len(broker.controllers))
    if len(voters) != wanted or not running.issuperset(voters) or not 0 <= int(quorum["MaxFollowerLagTimeMs"]) < 5_000:
        raise Failure(f"the controller quorum is incomplete: {quorum}")
    listing = [f"{broker.home}/bin/kafka-cluster.sh", "list-endpoints", "--include-fenced-brokers", "-b", broker.address("n1")]
    registered = set(map(int, re.findall(r"^\d+", output(listing, trial.environment), re.MULTILINE)))
    if registered != running:
        raise Failure(f"brokers {sorted(registered)} are registered, and {sorted(running)} are running")
    return f"controllers {voters} in sync; brokers {sorted(registered)} registered"


START = r"the broker on (n\d) is not responding to polls: check its log and disk space and start it"
RECREATE_QUORUM = {"recreate them one at a time.*do it last": recreate}
ADDITION = r"start a controller .* with: (.* add-controller)"
ADD_CONTROLLER = {ADDITION: add_controller}

ROWS = [
    Row("lost-host", Small, lambda trial: trial.lose("n4"), verify=membership),
    Row("lost-majority", Small, lose_controllers, nodes=3, manual=RECREATE_QUORUM, verify=membership),
    Row("dead-replica", Small, kill_replica),
    Row("full-disk", Small, fill_disk, nodes=3, manual={START: free_space_and_start}, verify=membership),
    Row("lost-watched-member", Small, lambda trial: trial.lose("n3"), nodes=3, features=DYNAMIC, manual=ADD_CONTROLLER, verify=membership),
    Row("lost-isr", Fragile, lose_isr, nodes=3, manual={r"start a new broker with the ID (\d+)": recreate}, verify=membership),
    Row("lost-dynamic-majority", Small, lose_controllers, nodes=3, features=DYNAMIC, manual=RECREATE_QUORUM, verify=membership),
    Row(
        "lost-static-controller", Small, lambda trial: trial.lose("n3"), nodes=3,
        manual={r"start a new controller with the ID (\d+)": recreate}, verify=membership),
    Row("lost-controller-disk", Small, lose_controller_disk, nodes=3, features=DYNAMIC, manual={ADDITION: join_quorum}, verify=membership),
    Row("decommissioned-controller", Small, decommission, features=DYNAMIC, manual=ADD_CONTROLLER, verify=membership),
]
