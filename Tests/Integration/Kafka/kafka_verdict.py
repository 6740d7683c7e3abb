"""The order, the figures and the verdict of `measure-moves MUSTER kafka --rounds N`."""
import statistics
from dataclasses import asdict, dataclass, fields
from typing import Any

TOOL, MUSTER, EARLIER = "Kafka's tool", "Muster", "earlier Muster"
# How many times as long as Kafka's tool Muster may take, with and without agents. The second one also limits a plan beside `inspect`.
MOST_RATIO, MOST_RATIO_WITHOUT_AGENTS = 1.5, 1.2
# With less before a drain, writes queue up and fail whoever drains.
LEAST_IDLE_PERCENT = 25


@dataclass
class Drain:
    seconds: float
    first_move_seconds: float
    writes: float
    failed_writes: float
    slowest_write_seconds: float
    false_alarms: float
    idle_percent_before: float
    idle_percent: float
    broker_cpu_seconds: float
    agent_cpu_seconds: float
    adapter_cpu_seconds: float
    adapter_mib: float
    """The peak of the agent whose adapter has used the most."""

    def __str__(self) -> str:
        return ", ".join(f"{name.replace('_', ' ')} {rounded(value)}" for name, value in asdict(self).items())


def rounded(value: float) -> str:
    return f"{round(value, 1):g}"


def turns(rounds: int, has_earlier: bool) -> list[str]:
    """Every second round is reversed."""
    order = [TOOL, MUSTER, EARLIER] if has_earlier else [TOOL, MUSTER]
    return [who for number in range(rounds) for who in (order[::-1] if number % 2 else order)]


def summary(drains: dict[str, list[Drain]], most_ratio: float = MOST_RATIO) -> dict[str, Any]:
    """`ratio` is None if the host was saturated."""
    columns = {who: {field.name: [getattr(drain, field.name) for drain in own] for field in fields(Drain)} for who, own in drains.items()}
    medians = {who: {name: statistics.median(values) for name, values in own.items()} for who, own in columns.items()}
    ranges = {who: {name: [min(values), max(values)] for name, values in own.items()} for who, own in columns.items()}
    figures = {"medians": medians, "ranges": ranges}
    idle = min(drain.idle_percent_before for own in drains.values() for drain in own)
    if idle < LEAST_IDLE_PERCENT:
        return figures | {"ratio": None, "missed": [
            f"no verdict: the host was {idle:.0f} % idle before a drain, and {LEAST_IDLE_PERCENT} % are needed; "
            "stop other work, or lower --writes-per-second or --groups"]}
    ratio = medians[MUSTER]["seconds"] / medians[TOOL]["seconds"]
    # A median would hide one bad round.
    targets = {
        f"more writes failed than with {TOOL}": sum(columns[MUSTER]["failed_writes"]) <= sum(columns[TOOL]["failed_writes"]),
        "there were false alarms": not any(columns[MUSTER]["false_alarms"]),
        f"the slowest write took more than {MOST_RATIO} times as long as with {TOOL}":
            medians[MUSTER]["slowest_write_seconds"] <= MOST_RATIO * medians[TOOL]["slowest_write_seconds"],
        f"the drain took more than {most_ratio} times as long as with {TOOL}": ratio <= most_ratio}
    return figures | {"ratio": round(ratio, 2), "missed": [text for text, is_met in targets.items() if not is_met]}


def table(figures: dict[str, Any]) -> str:
    def cell(who: str, name: str) -> str:
        return f"{rounded(figures['medians'][who][name])} ({' to '.join(map(rounded, figures['ranges'][who][name]))})"

    rows = [["median (range)", *figures["medians"]]]
    rows += [[field.name.replace("_", " "), *(cell(who, field.name) for who in figures["medians"])] for field in fields(Drain)]
    lines = ["".join(f"{text:26}" for text in row).rstrip() for row in rows]
    if figures["ratio"] is not None:
        lines.append(f"{MUSTER} took {figures['ratio']} times as long as {TOOL}")
    if plan := figures.get("plan"):
        lines.append("the plan was shown after {seconds} s, {ratio} times as long as inspect took".format(**plan))
    return "\n".join(lines + [f"MISSED  {miss}" for miss in figures["missed"]])
