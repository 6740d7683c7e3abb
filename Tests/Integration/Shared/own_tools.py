"""What an operator does without Muster, and what the broker then says. Each broker has a module NAME_tools beside this one."""
import importlib
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Collection

from broker import Broker, Key, View
from children import Failure, wait_until

Placement = dict[Key, list[str]]
"""The members of each group, with the leader first."""
# Seconds that the groups may take to become as they should be.
PATIENCE = 900


class Tools(ABC):
    """For a cluster whose groups have three replicas, and whose first node stays."""

    def __init__(self, broker: Broker) -> None:
        self.broker = broker
        self.first = broker.names[0]
        broker.report_seconds = 20

    @abstractmethod
    def move(self, now: Placement, goal: Placement) -> None:
        """Begins to replace one member in each group of the goal."""

    @abstractmethod
    def lead(self, goal: Placement) -> None:
        """Asks the first member of each group to lead."""

    def drain(self, node: str, now: Placement) -> None:
        """Begins to empty a node of four."""
        free = {key: next(name for name in self.broker.names if name not in members) for key, members in now.items() if node in members}
        self.move(now, {key: [new if name == node else name for name in now[key]] for key, new in free.items()})

    def repair(self, dead: str, empty: str) -> None:
        """Begins to replace all replicas of a dead node by replicas on an empty one."""
        raise NotImplementedError

    def settings(self) -> dict[str, str]:
        """The broker's settings that a move may change."""
        return {}

    def groups(self) -> dict[Key, View]:
        """The groups that have a leader, as that one sees them."""
        reports = self.broker.reports(list(self.broker.children))
        return {key: view for node, report in reports.items() for key, view in report.views.items() if view.leader == node}

    def wait_cheaply(self, keys: Collection[Key], is_done: Callable[[Key, View], bool]) -> None:  # noqa: B027
        """May wait while a cheaper source than `groups` shows that the end has not come."""

    def wait(self, what: str, keys: Collection[Key], is_done: Callable[[Key, View], bool]) -> Placement:
        """Waits until each group was seen as it should be, and returns where they were then."""
        deadline, found = time.monotonic() + PATIENCE, Placement()
        while True:
            began, groups = time.monotonic(), self.groups()
            for key in keys:
                if (view := groups.get(key)) and is_done(key, view):
                    found[key] = sorted(view.members, key=lambda name: name != view.leader)
            if len(found) == len(keys):
                return found
            for child in self.broker.everything():
                child.check()
            if time.monotonic() > deadline:
                odd = [f"{'/'.join(key)}: {groups.get(key, 'no leader')}" for key in keys if key not in found]
                raise Failure("\n  ".join([f"waited in vain for {what}, in {len(odd)} groups", *odd[:5]]))
            # The questions must not slow down what they ask about. The end comes later if much is left.
            time.sleep(max(0.2, 5 * (time.monotonic() - began) * (1 - len(found) / len(keys))))

    def placement(self, keys: Collection[Key]) -> Placement:
        """Waits until groups are whole."""
        return self.wait("whole groups", keys, lambda _, view: is_whole(view))

    def wait_for_failover(self, dead: str, keys: Collection[Key]) -> None:
        """Waits until other nodes lead the groups, and the broker's own quorum."""
        self.wait("new leaders", keys, lambda _, view: view.leader != dead)
        wait_until("a quorum", self.quorum_leaders, PATIENCE)

    def quorum_leaders(self) -> list[str]:
        return [node for node, report in self.broker.reports(list(self.broker.children)).items() if report.leads_quorum]

    def place(self, goal: Placement) -> None:
        """Returns when the replicas are in these places, and the leaders were asked to be."""
        now = self.placement(goal)
        self.move(now, {key: members for key, members in goal.items() if set(members) != set(now[key])})
        now = self.wait("the replicas' places", goal, lambda key, view: is_whole(view) and set(view.members) == set(goal[key]))
        self.lead({key: members for key, members in goal.items() if members[0] != now[key][0]})
        time.sleep(2)


def is_whole(view: View) -> bool:
    return len(view.members) == len(view.in_sync) == view.wants


def tools_for(name: str, broker: Broker) -> Tools:
    """Only that broker's module needs what is installed for it."""
    return getattr(importlib.import_module(f"{name}_tools"), f"{broker.title}Tools")(broker)
