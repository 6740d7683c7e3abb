"""The alerts of config/prometheus/rules.yml, from scrapes of all agents."""
import re

# For each alert: a series, the most that it may be, and the seconds for which Prometheus waits. MusterAgentStarved is left out: it
# tells of this machine. So are MusterAllAgentsDown and MusterAgentMissing, whose causes raise MusterAgentDown here, and
# MusterCertificateExpiring, which counts as MusterWarning.
LIMITS = {
    "MusterMemberDead": (r'muster_members\{.*state="dead"', 0, 60), "MusterMemberFlapping": ("muster_member_flaps_total", 3, 0),
    "MusterPartitionsTakeNoWrites": ("muster_unavailable_partitions", 0, 120),
    "MusterPartitionsUnderReplicated": ("muster_under_replicated_partitions", 0, 1800),
    "MusterDiskInDanger": (r'muster_warnings\{.*rule="disk-(nearly-full|failed)"', 0, 120),
    "MusterPlansStalled": (r'muster_balancer_state\{.*state="stalled"', 0, 600),
    "MusterPlansPaused": (r'muster_balancer_state\{.*state="paused"', 0, 43200),
    "MusterMovesFail": (r'muster_moves_total\{.*result="(failed|stalled)"', 3, 0), "MusterWarning": ("muster_warnings", 0, 600)}
WAITS = {name: wait for name, (_, _, wait) in LIMITS.items()} | {
    "MusterNobodyCoordinates": 120, "MusterAgentDown": 120, "MusterAgentNotReady": 300}


def pending(scrapes: list[str]) -> dict[str, str]:
    """The alerts whose conditions hold, each with its evidence. A scrape that has failed is empty."""
    def above(series: str, most: int, scrapes: list[str] = scrapes) -> list[str]:
        lines = [line for scrape in scrapes for line in scrape.splitlines() if re.match(series, line)]
        return [line for line in lines if float(line.rpartition(" ")[2]) > most]

    found = {name: lines[0] for name, (series, most, _) in LIMITS.items() if (lines := above(series, most))}
    if not above(r"muster_coordinator[ {]", 0):
        found["MusterNobodyCoordinates"] = "no agent coordinates"
    if not all(scrapes):
        found["MusterAgentDown"] = "a scrape fails"
    if any(scrape and not above(r"muster_ready[ {]", 0, [scrape]) for scrape in scrapes):
        found["MusterAgentNotReady"] = "muster_ready 0"
    return found


class Alerts:
    """Fires an alert once its condition has held for as long as Prometheus waits."""

    def __init__(self) -> None:
        self.since: dict[str, float] = {}
        self.fired: dict[str, str] = {}

    def note(self, scrapes: list[str], now: float) -> None:
        found = pending(scrapes)
        self.since = {name: self.since.get(name, now) for name in found}
        self.fired |= {name: text for name, text in found.items() if now - self.since[name] >= WAITS[name]}

    def take(self, earlier: list[str], scrapes: list[str]) -> list[str]:
        """The alerts that have fired since the last call, and those that will because their conditions hold in two scrapes at rest."""
        fired, self.fired = self.fired, {}
        lasting = {name: text for name, text in pending(scrapes).items() if name in pending(earlier)}
        return [f"{name} ({text})" for name, text in (fired | lasting).items()]
