"""The operator, who does what the manual says and believes every answer."""
import random
import time
from collections.abc import Callable
from functools import partial

import remedies
from cluster import Cluster
from history import Stop
from judge import HICCUP
from plan import JOINER, VOTERS, Round
from witness import Witness


class Operator:
    def __init__(self, cluster: Cluster, witness: Witness) -> None:
        self.cluster = cluster
        self.witness = witness
        self.debts: list[tuple[str, str | None]] = []
        """The commands that undo orders, and the node on which each has to run, if that matters."""
        self.order: list[str] = []
        self.struck: list[str] = []
        # `--wait 10m` of the manual, shortened.
        self.patience = f"{2 * cluster.broker.two_looks + 4:.0f}s"

    def carry_out(self, round: Round) -> None:
        self.order = list(round.order)
        self.struck = [node for blow in round.blows for node in blow.nodes if blow.kind != "join"]
        tasks: dict[str, Callable[[], object]] = {
            "watch": lambda: None, "stop": self.stop_all_that_may, "restart-brokers": self.restart_brokers,
            "restart-agents": self.restart_agents, "drain": self.drain, "cancel": lambda: self.regret("plan cancel --all"),
            "rollback": lambda: self.regret("plan rollback"), "leave": self.leave, "replace": self.replace}
        tasks[round.task]()

    def say(self, command: str) -> bool:
        """Gives an order on a node that no fault has hit, if there is one."""
        nodes = sorted(self.cluster.working("agent"), key=lambda node: node in self.struck)
        return bool(nodes) and self.cluster.order(command, nodes[0])

    def allow(self, act: str) -> None:
        """Changes `placement.act` on one host after the other."""
        cluster = self.cluster
        if cluster.agents.settings["placement"]["act"] != act:
            cluster.agents.settings["placement"]["act"] = act
            for node in cluster.working("agent"):
                cluster.agents.configure(node)
                cluster.agents.wait(node)
                cluster.order("reload", node)

    def approve(self) -> None:
        """Approves what Muster proposes, so that the next faults meet those moves. A proposal would shrink a grown queue."""
        if "grown" not in self.cluster.broker.features:
            for _ in range(3):
                if self.say("plan approve"):
                    return
                time.sleep(2)

    def take_advice(self, chance: random.Random) -> None:
        """Sometimes does what `status` recommends on some node."""
        nodes = self.cluster.working("agent")
        if nodes and chance.random() < 0.7:
            command = remedies.follow(self.cluster, chance.choice(nodes))
            self.debts = [debt for debt in self.debts if debt[0] != command]

    def pay(self) -> bool:
        """Undoes the orders. Returns whether none is left."""
        debts, self.debts = dict.fromkeys(self.debts), []
        for command, at in debts:
            is_done = self.cluster.order(command, at) if at else self.say(command)
            # An order that was refused needs no undoing.
            said = "".join(order.text for order in self.cluster.history.orders[-1:])
            if not is_done and not said.endswith(("(not-cordoned)", "(not-paused)")):
                self.debts.append((command, at))
        return not self.debts

    def whole_nodes(self) -> list[str]:
        return [node for node in self.order if self.cluster.works("broker", node) and self.cluster.works("agent", node)]

    def victim(self) -> str:
        """A node to empty. It is not the one with a small disk, or the one that is to take its replicas."""
        return min(self.order, key=lambda node: node == JOINER or any(
            fault.kind == "small" and node in fault.nodes for fault in self.cluster.faults_under_way()))

    def stop_if_allowed(self, node: str) -> Stop | None:
        """`muster ok-to-stop --self --hand-over --wait 10m && systemctl stop`."""
        cluster = self.cluster
        if not cluster.order(f"ok-to-stop --self --hand-over --wait {self.patience}", node):
            if not cluster.order("ok-to-stop --self --cancel", node):
                self.debts.append(("ok-to-stop --self --cancel", node))
            return None
        look = self.witness.look()
        cluster.history.stops.append(stop := Stop(node, cluster.fault("stop", "broker", node, is_drawn=False).begin, look))
        cluster.end("broker", node)
        self.debts.append(("ok-to-stop --self --cancel", node))
        return stop

    def try_out(self, stop: Stop) -> None:
        """Keeps a node stopped until all works without it, or until it is certain that something does not."""
        cluster, broker = self.cluster, self.cluster.broker
        stopped, names = cluster.now(), iter(range(1000))

        def create(node: str) -> None:
            queue = broker.spare(f"trial-{stopped:.0f}-{next(names)}")
            cluster.spares.append(queue)
            broker.create_at(node, queue)

        # With fewer nodes than replicas a broker refuses new groups, whatever its quorum does.
        if len(set(cluster.working("broker")) - set(self.struck)) >= 3 or not self.witness.look().has_quorum:
            stop.could_create = cluster.retry(create, broker.failover)
            cluster.tell(f"  a group can{'' if stop.could_create else 'not'} be created")
        cluster.wait(lambda: cluster.last_write() > stopped + 1, stopped + HICCUP + 2 - cluster.now())

    def stop_all_that_may(self) -> None:
        for node in self.whole_nodes()[:3]:
            if not (stop := self.stop_if_allowed(node)):
                break
            self.try_out(stop)

    def restart_brokers(self) -> None:
        """The manual's rolling restart, of three nodes."""
        cluster = self.cluster
        for node in self.whole_nodes()[:3]:
            if not self.stop_if_allowed(node):
                break
            cluster.start("broker", node)
            if not cluster.wait(partial(cluster.broker.is_up, node), 90):
                break
            for fault in cluster.faults_under_way():
                if fault.nodes == [node] and not fault.is_drawn:
                    fault.end = cluster.now()
            self.pay()

    def restart_agents(self) -> None:
        cluster = self.cluster
        for node in self.whole_nodes()[:3]:
            cluster.keep_recording(node)
            fault = cluster.fault("stop", "agent", node, is_drawn=False)
            cluster.end("agent", node)
            cluster.start("agent", node)
            cluster.agents.wait(node)
            fault.end = cluster.now()
            if not cluster.order(f"plan wait --timeout {self.patience}", node):
                break

    def drain(self) -> None:
        node = self.victim()
        self.debts.append((f"uncordon {node}", None))
        self.say(f"drain {node} --wait --timeout 40s")

    def regret(self, command: str) -> None:
        """Begins a drain, and takes it back once replicas move."""
        node, looks = self.victim(), self.cluster.history.looks
        self.debts += [(f"uncordon {node}", None), ("plan resume", None)]

        def holders() -> list[list[str]]:
            return [view.members for name, view in sorted(looks[-1].groups.items()) if name in self.cluster.history.messages]

        before = holders()
        if self.say(f"drain {node}"):
            self.cluster.wait(lambda: holders() != before, 15)
            self.say(command)
            time.sleep(5)

    def replace(self) -> None:
        if JOINER not in self.order:
            return self.drain()
        node = self.victim()
        self.debts.append((f"uncordon {node}", None))
        self.say(f"replace {node} {JOINER} --wait --timeout 40s")

    def leave(self) -> None:
        """Scales down by two nodes without telling the broker, and then stops what else may stop. The nodes return with the next round."""
        cluster = self.cluster
        for node in [node for node in self.whole_nodes() if node not in VOTERS and node not in self.struck][:2]:
            cluster.keep_recording(node)
            agent = cluster.running.pop(("agent", node))        # it ends by itself
            has_left = cluster.order("leave --within 40s", node)
            if not has_left:
                cluster.running["agent", node] = agent
                self.debts.append((f"uncordon {node}", None))
                break
            agent.kill()
            # Replicas that could not move in time are still there, and then the broker is needed.
            look = self.witness.look()
            if any(node in view.members for name, view in look.groups.items() if name in cluster.history.messages):
                cluster.fault("leave", "agent", node, is_drawn=False)
                break
            cluster.fault("leave", "both", node, is_drawn=False)
            cluster.end("broker", node)
        for node in self.whole_nodes()[:1]:
            if stop := self.stop_if_allowed(node):
                self.try_out(stop)
