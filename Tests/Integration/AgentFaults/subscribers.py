"""Every form of subscription to one agent, and what each subscriber has known over time."""
import json
from dataclasses import dataclass, field, replace
from pathlib import Path

from cluster import EMBEDDED, PROXY, Cluster, address

CLI_FORMS = {"plain": [], "tags": ["--tags"], "partitions": ["--partitions"], "changes": ["--changes"]}


@dataclass
class Knowledge:
    """What a subscriber knows at one moment."""

    agent: str | None = None
    is_current: bool = False
    members: dict[str, dict] = field(default_factory=dict)
    leaders: dict[str, str] = field(default_factory=dict)


class Subscriber:
    """Follows the output of a program that prints its knowledge after each update."""

    def __init__(self, name: str, form: str, log: Path, can_move: bool = False, notices_faults: bool = True) -> None:
        """`can_move`: it has another address, and reconnects by itself. `notices_faults`: it can tell when it is out of date."""
        self.name, self.form, self.can_move, self.notices_faults = f"{name} ({form})", form, can_move, notices_faults
        self.file = log.open("rb")
        self.history = [Knowledge()]

    @property
    def latest(self) -> Knowledge:
        while (line := self.file.readline()).endswith(b"\n"):
            self.take(line.decode())
        self.file.seek(-len(line), 1)
        return self.history[-1]

    def take(self, line: str) -> None:
        if line.startswith("{") and (told := json.loads(line))["form"] == self.form:
            self.history.append(Knowledge(told.get("agent"), told["isCurrent"], told["members"], told["leaders"]))


class CommandLine(Subscriber):
    """Applies the lines of `muster events --follow --json`."""

    def take(self, line: str) -> None:
        last = self.history[-1]
        if not line.startswith("{"):
            self.history.append(replace(last, is_current=False))
            return
        record = json.loads(line)
        known = replace(last, members=dict(last.members), leaders=dict(last.leaders))
        if record["type"] == "snapshot":
            known = Knowledge(record["members"][0]["name"], "stale" not in record)
        if record["type"] == "partitions":
            known.leaders |= {f"{route['topic']}/{route['index']}": route.get("leader", "") for route in record["partitions"]}
            for route in record["removed"]:
                del known.leaders[f"{route['topic']}/{route['index']}"]
        else:
            for member in record.get("removed", []):
                del known.members[member["name"]]
            for member in [*record.get("members", []), *record.get("added", []), *filter(None, [record.get("member")])]:
                known.members[member["name"]] = member
        # A snapshot and its partitions are one update.
        if self.is_incomplete:
            self.history.pop()
        self.is_incomplete = record["type"] == "snapshot" and self.form == "partitions"
        self.history.append(known)

    is_incomplete = False


def subscribe(cluster: Cluster, agent: str, other: str) -> list[Subscriber]:
    """Starts all subscribers of `agent`. Those with two addresses have `other` as their second."""
    def command(name: str, form: str, place: list[str], program: Path = cluster.programs.muster, **abilities: bool) -> Subscriber:
        child = cluster.spawn(f"events-{name}-{form}", [program, "events", "--follow", "--json", *CLI_FORMS[form], *place])
        return CommandLine(f"muster events on {name}", form, child.log, **abilities)

    def client(name: str, *arguments: str, can_move: bool = False) -> list[Subscriber]:
        log = cluster.spawn(f"client-{name}", [cluster.programs.subscriber, *arguments]).log
        return [Subscriber(f"MusterClient on {name}", form, log, can_move and form != "changes") for form in CLI_FORMS]

    def embedded(form: str, **abilities: bool) -> Subscriber:
        return Subscriber("the embedded member", form, cluster.members[EMBEDDED].log, **abilities)

    subscribers = [
        *(command("socket", form, cluster.socket(agent)) for form in CLI_FORMS),
        command("tcp", "plain", cluster.remote(address(agent))),
        command("proxy", "tags", cluster.remote(PROXY)),
        command("two-addresses", "changes", cluster.remote(address(agent), address(other)), can_move=True),
        command("proxy-and-address", "partitions", cluster.remote(PROXY, address(other)), can_move=True),
        *client("socket", "socket", cluster.socket(agent)[1]),
        *client("two-addresses", "addresses", f"{address(agent)},{address(other)}", cluster.token, can_move=True),
        *(embedded(form) for form in ("plain", "tags", "partitions")),
        embedded("embedded-changes", notices_faults=False)]
    if previous := cluster.programs.previous:
        subscribers.append(command("previous-release", "plain", cluster.socket(agent), previous))
    return subscribers
