"""A bad day for Kafka brokers with three small disks each, which the operator balances and drains."""
import importlib
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, cast

from cluster import title
from director import Director
from history import Damage, History
from plan import Blow, Round
from tasks import Operator

if TYPE_CHECKING:
    from set_up_kafka import SmallDisks

DRAIN_DISK = "drain-disk"
# Kafka copies ten seconds' worth at once, so only a low limit lets a fault meet a move.
RATE = "2MB/s"


def adapt(rounds: list[Round]) -> list[Round]:
    """The same faults. Every other round drains a disk, and no disk could hold the data that balancing by load needs."""
    return [replace(round, balance="counts", task=round.task if number % 2 else DRAIN_DISK) for number, round in enumerate(rounds)]


class DiskOperator(Operator):
    def carry_out(self, round: Round) -> None:
        super().carry_out(replace(round, task="watch") if round.task == DRAIN_DISK else round)
        if round.task == DRAIN_DISK and (nodes := self.whole_nodes()):
            self.drain_disk(nodes[0])

    def drain_disk(self, node: str) -> None:
        """Drains the disk with the most data, and asks the broker whether a success is true."""
        cluster, broker = self.cluster, cast("SmallDisks", self.cluster.broker)
        if not (held := broker.held(node)):
            return
        path = max(held, key=lambda each: sum(held[each].values()))
        self.debts.append((f"uncordon {node} --disk {path}", None))
        is_done = self.say(f"drain {node} --disk {path} --wait --timeout 40s")
        if is_done or any(f"--disk {path} " in last.command and "the metadata log" in last.text for last in cluster.history.orders[-1:]):
            for queue in set(broker.held(node).get(path, ())) & set(broker.queues + broker.later):
                cluster.history.damages.append(Damage(f"it is still on the drained disk {path}", title(queue), time=cluster.now()))


class DiskDay(Director):
    broker: "SmallDisks"
    operator = DiskOperator
    megabytes = (24, 16, 16, 8, 8, 8, 4, 4)

    @staticmethod
    def build(name: str, features: list[str], logs: Path, muster: Path, adapters: Path | None) -> "SmallDisks":
        """Only Kafka's days need its client."""
        kind: type[SmallDisks] = importlib.import_module("set_up_kafka").SmallDisks
        return kind(features, logs, muster, adapters)

    def run(self, rounds: list[Round]) -> History:
        self.cluster.agents.settings["placement"] |= {"maximum_bytes_per_second": RATE, "balance_after": "30s"}
        self.leftovers: list[str] = []
        super().run(rounds)
        self.history.damages += [Damage(f"in the end, {text}", time=self.history.end) for text in self.leftovers]
        self.cluster.tell(f"{len(self.broker.moved)} replicas were seen to move between disks")
        return self.history

    def strike(self, blows: tuple[Blow, ...]) -> None:
        """The faults meet the moves of a rebalance, if there are any."""
        cluster, seen = self.cluster, len(self.broker.moved)
        if (agents := cluster.working("agent")) and cluster.order("rebalance --yes", agents[0]):
            cluster.wait(lambda: len(self.broker.moved) > seen, 10)
        super().strike(blows)

    def has_ended(self) -> bool:
        has_ended = super().has_ended()
        self.leftovers = self.broker.leftovers(self.cluster.working("broker"))
        return has_ended and not self.leftovers
