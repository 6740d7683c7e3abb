"""A run from its start to its end: the cluster, the applications, the rounds, and the calm after them."""
import contextlib
import copy
import itertools
import random
import shutil
import signal
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

import holds
import judge
import set_up
from agents import Agents, Settings
from broker import Key
from children import Failure
from cluster import Cluster, parts, title
from features import DEAD_REPLICA, LATE
from fetchers import has_dead_thread
from history import Damage, Fault, History, Messages
from plan import JOINER, NODES, VOTERS, Blow, Round
from tasks import Operator
from traffic import Application, Traffic
from witness import Witness

# Only waits differ from the defaults.
SETTINGS: Settings = {
    "cluster": {"expected_members": len(NODES) - 1},
    "placement": {
        "act": "always", "recover_after": "15s", "stall_after": "40s", "flap_window": "30s", "flap_quiet": "20s", "report_patience": "30s"}}
# The megabytes in the largest groups. The others begin empty, and applications consume three of them.
MEGABYTES = (16, 8, 8, 4, 4, 1)
# Muster ignores a load of less than 64 MiB per node, so the groups are this much larger if it balances the load.
LOAD_FACTOR = 4
# What a small disk has free: several times what applications write in a round, and less than the large groups.
SMALL_BYTES = 3_000_000
# For so many groups a node may take one more second to answer the witness.
GROUPS_PER_SECOND = 250


def acting(round: Round) -> str:
    """`placement.act` around the faults of a round. With `never`, nothing would be repaired."""
    return "on-events" if round.act == "never" else round.act


class Director:
    build = staticmethod(set_up.build)
    operator: type[Operator] = Operator
    megabytes: tuple[int, ...] = MEGABYTES

    def __init__(self, name: str, seed: int, groups: int, features: list[str], program: Path, adapters: Path | None, logs: Path) -> None:
        """If the applications have fewer than `groups`, the rest are idle ones."""
        self.chance = random.Random(seed)
        self.broker = self.build(name, features, logs, program, adapters)
        self.broker.vary(seed)
        self.network = self.broker.hosts
        self.idle = max(0, groups - len(self.broker.queues + self.broker.later))
        self.broker.report_seconds += self.idle // GROUPS_PER_SECOND
        self.traffic = Traffic(self.broker, lambda: min(4_000, int(50 * random.paretovariate(1.2))), pause=0.4)
        agents = Agents(program, self.network.directory, self.broker, copy.deepcopy(SETTINGS))
        self.cluster = Cluster(self.network, self.broker, agents, self.traffic)
        self.history = self.cluster.history
        self.is_calm = threading.Event()
        self.unforgotten: list[str] = []

    def run(self, rounds: list[Round]) -> History:
        cluster = self.cluster
        witness = self.begin(rounds[0])
        self.history.begin = cluster.now()
        operator = self.operator(cluster, witness)
        churn = threading.Thread(target=witness.repeat, args=(self.churn, 0), daemon=True)
        churn.start()
        for number, round in enumerate(rounds, 1):
            cluster.tell(f"round {number}: {round}")
            operator.allow(round.act)
            self.strike(round.blows)
            deadline = cluster.now() + round.seconds
            time.sleep(round.delay)
            operator.carry_out(round)
            time.sleep(max(0, deadline - cluster.now()))
            operator.debts += [(f"remove {blow.nodes[0]}", None) for blow in round.blows if blow.kind == "lose"]
            operator.take_advice(self.chance)
            self.heal()
            operator.allow(acting(round))
            operator.take_advice(self.chance)
            cluster.wait(operator.pay, 5)
            for fault in cluster.faults_under_way():
                if fault.group:
                    self.await_rebuild(fault)
            # The next faults may meet Muster's moves, but no group that is still short of replicas.
            cluster.wait(self.is_whole, 60)
            self.forget()
            operator.approve()
        self.end(witness, operator.pay)
        if not judge.breaches(self.history):
            self.broker.confirm([feature for feature in self.broker.features if feature in LATE])
        return self.history

    def end(self, witness: Witness, pay: Callable[[], bool]) -> History:
        """Waits until all is at rest, and reads the messages back. `pay` undoes the operator's orders."""
        cluster = self.cluster
        self.is_calm.set()
        self.history.calm = cluster.now()
        cluster.tell("no more faults")
        while not (pay() & self.forget() & self.has_ended()) and cluster.now() < holds.deadline(self.history):
            time.sleep(2)
        self.history.end = cluster.now()
        witness.stop()
        self.read_back()
        return self.history

    def begin(self, first: Round) -> Witness:
        """Starts brokers, applications and agents, and lets the first plan end."""
        cluster, nodes = self.cluster, NODES[:-1]
        cluster.agents.settings["placement"]["act"] = acting(first)
        if first.balance == "load":
            cluster.agents.settings["placement"] |= {"balance": "load", "balance_after": "30s"}
        cluster.tell(f"starting {self.broker.title} on {', '.join(nodes + self.broker.outsiders)}")
        self.broker.start_outsiders()
        for node in nodes:
            cluster.start("broker", node)
        for node in nodes:
            self.broker.wait(node)
        self.history.habits = cluster.habits()
        queues = self.broker.queues + self.broker.later
        self.broker.declare(queues)
        for extra in self.broker.furnish():
            self.traffic.add(Application(extra.queue, extra.megabytes * 1_000_000))
            self.history.messages[title(extra.queue)] = extra.messages
        if self.idle:
            self.history.messages |= {title(queue): Messages([]) for queue in self.broker.declare_many(self.idle)}
        for rank, queue in enumerate(self.chance.sample(queues, len(queues))):
            megabytes = self.megabytes[rank] * (LOAD_FACTOR if first.balance == "load" else 1) if rank < len(self.megabytes) else 0
            self.traffic.add(Application(queue, megabytes * 1_000_000), consumes=0 <= rank - len(self.megabytes) < 3)
            self.history.messages[title(queue)] = Messages([])
        if not cluster.wait(lambda: all(each.confirmed and not each.ballast for each in self.traffic.applications), 180):
            raise Failure(f"{self.broker.title} takes no messages, although nothing has happened to it")
        self.broker.confirm([feature for feature in self.broker.features if feature not in (*LATE, DEAD_REPLICA)])
        if self.broker.features and (check := cluster.agents.check(nodes[0])).returncode:
            raise Failure(f"muster agent --check refuses the set-up: {check.stderr.strip()}")
        witness = Witness(cluster)
        if not cluster.wait(self.is_whole, 120):
            raise Failure(f"{self.broker.title} does not get its groups in sync, although nothing has happened to it")
        absent = [blow.nodes[0] for blow in first.blows if blow.kind == "no-agent" and blow.nodes[0] in nodes]
        for node in nodes:
            if node not in absent:
                cluster.start("agent", node)
        cluster.agents.wait(nodes[0])
        if not absent and not cluster.wait(lambda: cluster.order("plan wait --timeout 60s", nodes[0]), 180):
            self.history.damages.append(Damage("`plan wait` fails, although nothing has happened yet", None, nodes, cluster.now()))
        return witness

    def churn(self) -> None:
        """An application creates a group, writes to it, and deletes it half a minute later."""
        cluster, broker = self.cluster, self.broker
        queue = broker.spare(f"brief-{cluster.now():.0f}")
        if not self.is_calm.is_set():
            if cluster.retry(lambda node: broker.create_at(node, queue), 5):
                cluster.retry(partial(self.write_once, queue), 5)
            cluster.spares.append(queue)
        for second in range(30):
            for each in list(cluster.spares):
                if (each != queue or second == 29 or self.is_calm.is_set()) and cluster.retry(partial(broker.delete_at, queue=each), 0):
                    cluster.spares.remove(each)
            if self.is_calm.is_set():
                return time.sleep(1)
            time.sleep(1)

    def write_once(self, queue: Key, node: str) -> None:
        with contextlib.closing(self.broker.publisher(node, queue)) as publisher:
            publisher.publish(0, b".")

    def strike(self, blows: tuple[Blow, ...]) -> None:
        cluster, network = self.cluster, self.network
        if any(blow.part == "replica" for blow in blows):
            return self.kill_replica()
        for blow in blows:
            if blow.kind == "join":
                fault = cluster.fault("join", "broker", JOINER)
                cluster.start("broker", JOINER)
                cluster.wait(partial(self.broker.is_up, JOINER), 120)
                fault.end = cluster.now()
            elif blow.kind in ("kill", "stop", "wipe", "lose") and blow.part != "broker":
                cluster.keep_recording(blow.nodes[0])
        for blow in blows:
            kind, node = blow.kind, blow.nodes[0]
            if kind in ("wipe", "lose") and not self.is_whole():
                cluster.tell(f"{node} may have the last complete replica of a group, so it is only killed")
                kind = "kill"
            if kind != "join":
                cluster.fault(kind, blow.part, *blow.nodes)
            if kind == "lose" and blow.manner:
                self.broker.retire(node, blow.manner, VOTERS[0])
            if kind in ("kill", "stop", "wipe", "lose"):
                for part in parts(blow.part):
                    cluster.end(part, node, signal.SIGTERM if kind == "stop" else signal.SIGKILL)
            if blow.kind == "lose":
                self.history.gone.append(node)
                self.unforgotten.append(node)
            elif kind == "wipe":
                network.wipe(node)
                if blow.part == "both":
                    shutil.rmtree(network.state(node), ignore_errors=True)
            elif kind == "pause":
                for part in parts(blow.part):
                    cluster.pause(part, node)
            elif kind in ("small", "fill"):
                network.shrink(node, self.broker.reserve + SMALL_BYTES if kind == "small" else self.broker.reserve // 2)
            elif blow.part == "link":
                for other in [each for each in network.names if each != node] if kind == "isolate" else blow.nodes[1:]:
                    network.cut(node, other)
                    if kind != "cut-one-way":
                        network.cut(other, node)
        if {blow.kind for blow in blows if blow.nodes == (JOINER,)} & {"join", "no-agent"} == {"join"}:
            cluster.start("agent", JOINER)

    def kill_replica(self) -> None:
        """Stops a follower that another node in its rack can replace."""
        cluster, racks = self.cluster, self.broker.racks
        cluster.ask("plan wait --timeout 60s", VOTERS[0], 70)
        views, nodes = self.history.looks[-1].groups, cluster.working("broker")
        followers = [
            (node, queue) for queue in self.broker.queues if (view := views.get(title(queue)))
            if len(view.members) == len(view.in_sync) == view.wants > view.needs for node in view.members
            if node != view.leader and any(racks[other] == racks[node] and other not in view.members for other in nodes)]
        if not followers:
            raise Failure("no fully replicated group has a follower that could be replaced")
        node, queue = self.chance.choice(followers)
        fault = cluster.fault("kill", "replica", node)
        fault.group = name = title(queue)
        self.broker.stop_replica(node, queue)
        if not cluster.wait(lambda: (name, f"{node} is not in sync") in judge.troubles(self.history.looks[-1], self.history), 120):
            raise Failure(f"the replica of {name} on {node} has not stopped")

    def await_rebuild(self, fault: Fault) -> None:
        """Only Muster ends this fault. If it has killed a fetcher thread, the operator then restarts the broker."""
        cluster = self.cluster
        cluster.wait(self.is_whole, judge.REBUILD + 2)
        fault.end = cluster.now()
        self.broker.release_replica(fault.nodes[0], next(queue for queue in self.broker.queues if title(queue) == fault.group))
        if has_dead_thread(self.history, node := fault.nodes[0]):
            cluster.fault("stop", "broker", node, is_drawn=False)
            cluster.end("broker", node)
            self.heal()

    def heal(self) -> None:
        """Ends all faults but the loss of a node or a replica."""
        cluster, history = self.cluster, self.history
        cluster.tell("healing")
        self.network.mend()
        cluster.resume()
        faults = [fault for fault in cluster.faults_under_way() if fault.kind != "lose" and not fault.group]
        for fault in faults:
            if fault.part == "disk":
                node = fault.nodes[0]
                self.network.resize(node)
                # A broker that could not write may have given up for good.
                was_full = any(node in look.full + look.alarms for look in history.looks if look.time > fault.begin)
                if was_full and self.broker.could_not_write(node):
                    faults.append(cluster.fault("stop", "broker", node, is_drawn=False))
                    cluster.end("broker", node)
        nodes = [node for node in self.broker.children if node not in history.gone]
        wiped = [fault.nodes[0] for fault in faults if fault.kind == "wipe"]
        for group in ([node for node in nodes if node not in wiped], wiped):
            for node in group:
                if node in wiped:
                    cluster.retry(partial(self.broker.empty, node), 30)
                for part in parts("both"):
                    if not cluster.works(part, node):
                        cluster.start(part, node)
            for node in group:
                cluster.wait(lambda: self.broker.is_up(node) or not cluster.works("broker", node), 120)  # noqa: B023
        for fault in faults:
            fault.end = cluster.now()

    def forget(self) -> bool:
        """Takes lost nodes out of the broker's cluster, once Muster has replaced their replicas or asks for it. True: none is left."""
        groups, reason = self.history.looks[-1].groups, self.broker.reason_to_forget
        moved = [name for name, messages in self.history.messages.items() if name in groups and not messages.is_watched]
        held = set(itertools.chain(*(groups[name].members for name in moved)))
        if reason and held & set(self.unforgotten) and reason in (status := self.cluster.ask("status", VOTERS[0])).text:
            self.cluster.note(status)
            held = set()
        self.unforgotten = [
            node for node in self.unforgotten if node in held or not self.cluster.retry(partial(self.broker.forget, node), 10)]
        return not self.unforgotten

    def is_whole(self) -> bool:
        look = self.history.looks[-1]
        return not look.silent and not judge.troubles(look, self.history) and look.groups.keys() >= self.history.messages.keys()

    def has_ended(self) -> bool:
        """Whether both the brokers and Muster are at rest, and no hold is about to expire."""
        cluster, history = self.cluster, self.history
        at = (cluster.working("agent") or NODES)[0]
        history.last_words = [cluster.ask("status", at), cluster.ask("plan wait --timeout 2s", at)]
        is_at_rest = not holds.objection(history) and not judge.unfinished(history)
        return is_at_rest and not holds.awaits_expiry(history, cluster.now() - judge.QUIET)

    def read_back(self) -> None:
        cluster = self.cluster
        errors: tuple[type[Exception], ...] = (Failure, *self.broker.errors)
        self.traffic.stop()
        cluster.tell(f"reading back {self.traffic.confirmed} acknowledged messages")
        for application in self.traffic.applications:
            messages = self.history.messages[title(application.queue)]
            messages.attempts = [
                (round(begin - cluster.began, 3), round(end - cluster.began, 3), is_confirmed)
                for begin, end, is_confirmed in application.attempts]
            try:
                messages.lost = len(self.traffic.missing(application)[0] & self.broker.due(application))
            except errors as error:
                messages.unread = str(error) or repr(error)
