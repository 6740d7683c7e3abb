"""Tests of check-kafka: copies advance at the rate that was asked for, or a command with --max-rate is refused."""
from collections.abc import Callable
from pathlib import Path

import kafka_throttles
from foreign_brokers import Failure
from kafka_replication import LINK, Replication
from kafka_stand_in import CARTS, ORDERS, Adapter, Cluster, Partition, expect
from kafka_standalone import Command, settings

RATE = 2_000_000
WRITES: dict[str, tuple[Callable[[float], float], float]] = {
    "no writes": (lambda _: 0, 0),
    "writes of twice the rate": (lambda _: 2 * RATE, 0),
    "bursts of writes": (lambda now: 2 * RATE if now % 15 > 9 else RATE / 4, 0),
    "writes that begin and end": (lambda now: 2 * RATE if 20 < now < 50 else 0, 0),
    "tiny messages": (lambda _: RATE / 4, 0.8),
}


def begin_copy(cluster: Cluster) -> None:
    cluster.reset()
    with cluster.change():
        cluster.partitions[ORDERS] = Partition([1, 2, 4, 3], [1, 2, 3], 1, [4], [3], 10**10)


def expect_rate(what: str, replication: Replication, rate: int = RATE, since: float = 0) -> None:
    lowest, highest = (each / rate for each in replication.extremes(since))
    if lowest < 0.8 or highest > 1.2:
        raise Failure(f"{what}: the copy gets between {lowest:.2f} and {highest:.2f} times its rate")


def polls(command: Command, sender: int = 1, rate: int = RATE) -> Callable[[], object]:
    return lambda: (command.ask("poll"), command.throttle(sender, rate=rate))


def command_keeps_its_rate(folder: Path, cluster: Cluster) -> None:
    """a command's copy gets its rate within 20 % over any 30 s, whatever clients write"""
    for what, (writes, headers) in WRITES.items():
        begin_copy(cluster)
        command = Command(folder, rate=RATE)
        command.ask("claim")
        replication = Replication(cluster, writes, headers)
        replication.run(80, polls(command))
        command.adapter.end()
        expect_rate(what, replication)


def keeps_its_rate_with_large_batches(folder: Path, cluster: Cluster) -> None:
    """a copy gets its rate although Kafka charges the batches that it cuts off, and stays within it when they or a slow link end"""
    for batch, link in ((900_000, LINK), (700_000, LINK), (1, RATE * 4 // 5)):
        begin_copy(cluster)
        command = Command(folder, rate=RATE)
        command.ask("claim")
        replication = Replication(cluster, lambda _: 0)
        replication.batch, replication.link = batch, link
        replication.run(45, polls(command))
        replication.batch, replication.link = 1, LINK
        replication.run(35, polls(command))
        command.adapter.end()
        expect_rate(f"batches of {batch} bytes at up to {link} B/s", replication, since=0 if link == LINK else 30)


def agent_keeps_its_rate(folder: Path, cluster: Cluster) -> None:
    """an agent's copy gets its rate beside writes, and also if one fetch holds seconds of it"""
    def check(rate: int, writes: int) -> None:
        begin_copy(cluster)
        adapter = Adapter(folder, "--bootstrap", "127.0.0.1:29091")
        replication = Replication(cluster, lambda _: writes)
        replication.run(80, lambda: adapter.rules(**kafka_throttles.throttle(rate)))
        adapter.end()
        expect_rate(f"{rate} B/s beside writes of {writes} B/s", replication, rate)

    check(RATE, 2 * RATE)
    check(250_000, 0)


def leaves_no_harmful_rate(folder: Path, cluster: Cluster) -> None:
    """a pause stops a copy; if the agents are killed in it or in the ramp, the copy outruns the writes, also under the next leader"""
    wish, writes = kafka_throttles.throttle(32_000_000)["throttle"], 2_000_000

    def check(seconds: int, pauses: bool) -> None:
        def poll(pause: bool = False) -> None:
            leader.rules(throttle=wish | {"pause": pause})
            follower.rules(unthrottle=True)

        begin_copy(cluster)
        follower, leader = (Adapter(folder, "--bootstrap", f"127.0.0.1:2909{broker}") for broker in (2, 1))
        replication = Replication(cluster, lambda _: writes)
        replication.link = 12_000_000
        replication.run(seconds, poll)
        if pauses:
            before = cluster[ORDERS].copied
            replication.run(1, lambda: poll(True))
            expect("the bytes during the pause", cluster[ORDERS].copied - before, 0)
        follower.end()
        leader.end()
        for sender in (1, 2):
            since = replication.now + 11
            replication.run(45, lambda: None)
            lowest = replication.extremes(since)[0]
            expect(f"whether {lowest} B/s from broker {sender} outrun the writes after {seconds} s", lowest > 1.5 * writes, True)
            cluster.kill(sender)

    check(2, pauses=False)
    check(15, pauses=True)


def sets_own_rate_for_inherited_copies(folder: Path, cluster: Cluster) -> None:
    """a killed command leaves a rate at which its copy goes on, and the next one sets its own"""
    begin_copy(cluster)
    first = Command(folder, rate=RATE)
    first.ask("claim")
    replication = Replication(cluster, lambda _: RATE)
    replication.run(4, polls(first))
    first.adapter.end()
    left = settings(cluster)
    expect("whether the sender and its followers have the whole rate", [int(left[broker]) > RATE for broker in "123"], [True] * 3)
    second = Command(folder, rate=3 * RATE)
    second.ask("claim")
    replication.run(1, lambda: None)
    since = replication.now
    replication.run(50, polls(second, rate=3 * RATE))
    second.adapter.end()
    expect_rate("the second command", replication, 3 * RATE, since + 1)


def command_throttles_the_next_leader(folder: Path, cluster: Cluster) -> None:
    """a command's copy is throttled from the moment at which another broker leads"""
    begin_copy(cluster)
    command = Command(folder, rate=RATE)
    command.ask("claim")
    replication = Replication(cluster, lambda _: RATE)
    replication.run(20, polls(command))
    cluster.kill(1)
    replication.run(1, lambda: None)
    replication.run(40, polls(command, sender=2))
    expect_rate("a crash of the leader", replication)
    cluster.kill(2)
    command.ask("poll")
    command.throttle()
    expect("whether a leader for which no rate comes has the whole one", int(settings(cluster)["3"]) > RATE, True)
    command.ask("release")
    expect("the settings in the end", list(settings(cluster)), ["1", "2"])
    command.adapter.end()


def agent_throttles_the_next_leader(folder: Path, cluster: Cluster) -> None:
    """a follower's agent throttles a large copy before its broker leads, and leaves nothing behind"""
    follower, leader = (Adapter(folder, "--bootstrap", f"127.0.0.1:2909{broker}") for broker in (2, 1))
    sending = {"1": "31996878", "orders": "0:001"}
    both = sending | {"2": "3196878", "orders": "0:001,0:002"}

    def poll(**more: object) -> dict[str, str]:
        follower.rules(**more)
        return settings(cluster)

    begin_copy(cluster)
    expect("beside a copy that Muster does not throttle", poll(unthrottle=True), {})
    with cluster.change():
        cluster.throttles = dict(sending)
    expect("with an agent that only watches", poll(), sending)
    expect("beside a throttled copy", poll(unthrottle=True), both)
    leader.rules()
    leader.ask(kafka_throttles.LAST_POLL)
    expect("after the leader's agent has stopped", settings(cluster), {})
    with cluster.change():
        cluster.throttles = dict(sending)
    poll(unthrottle=True)
    cluster.kill(1)
    expect("as the leader, without a rate from the agent", poll(unthrottle=True), both | {"2": "31996878"})
    with cluster.change():
        cluster.partitions[ORDERS].finish()
    expect("after the copy", kafka_throttles.settle(cluster, follower), sending)
    follower.end()
    leader.end()


def refuses_a_rate_that_it_cannot_keep(folder: Path, cluster: Cluster) -> None:
    """with --max-rate, whatever prevents a throttle refuses the command before it changes anything"""
    leader, follower = "leader.replication.throttled", "follower.replication.throttled"
    for throttles, facts, cause, removals in [
        ({"carts": "0:2,0:5"}, {"follower.carts": "0:3"}, "throttle on topic carts", [
            f"topics --entity-name=carts --delete-config {leader}.replicas,{follower}.replicas"]),
        ({"default": "5000"}, {}, "throttle on broker 1 and 4 more", [f"brokers --entity-default --delete-config {leader}.rate"]),
        ({}, {"follower.orders": "*", "follower.4": 1000, "follower.5": 10**9}, "throttle on broker 4.", [
            f"brokers --entity-name=4 --delete-config {follower}.rate"]),
        ({}, {"policy": "on"}, "Kafka rejects throttles: the policy forbids it", []),
        ({}, {"denied": "AlterConfigs"}, "grant the adapter's user AlterConfigs on the cluster", []),
    ]:
        with cluster.change():
            cluster.throttles, cluster.facts = dict(throttles), dict(facts)
        command = Command(folder, rate=RATE)
        expect(f"the refusals {command.check['refusals']}", [cause in text for text in command.check["refusals"]], [True])
        expect("the commands", [note.partition(" --entity-type ")[2] for note in command.check["notes"]], removals)
        expect("the refusals without a rate", command.ask("check")["refusals"], [])
        command.adapter.end()
        expect("the settings and the changes", (settings(cluster), cluster.changes), (throttles, []))


def ends_if_a_throttle_is_rejected(folder: Path, cluster: Cluster) -> None:
    """with --max-rate, a throttle that is rejected later ends the command, and its running copies keep theirs"""
    begin_copy(cluster)
    command = Command(folder, rate=RATE)
    command.ask("claim")
    command.throttle(1, rate=RATE)
    cluster.tell({"denied": "AlterConfigs.carts"})
    limit = {"node": "2"} | kafka_throttles.throttle(RATE, CARTS)
    refusals = command.ask("throttle", limits=[{"node": "1"} | kafka_throttles.throttle(RATE), limit])["refusals"]
    expect("the refusals", [text.split(": ")[:2] for text in refusals], [["--max-rate cannot be kept", "Kafka rejected a throttle"]])
    command.ask("release")
    expect("the sender's throttle", (settings(cluster)["1"], "0:001" in settings(cluster)["orders"]), ("1996878", True))
    command.adapter.end()


TESTS = [
    command_keeps_its_rate, keeps_its_rate_with_large_batches, agent_keeps_its_rate, sets_own_rate_for_inherited_copies,
    command_throttles_the_next_leader, agent_throttles_the_next_leader, refuses_a_rate_that_it_cannot_keep, ends_if_a_throttle_is_rejected,
    leaves_no_harmful_rate]
