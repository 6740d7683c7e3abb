"""An operator who runs exactly what `muster status` recommends. The judge finds any harm that this does."""
import shlex
from dataclasses import dataclass

from children import Failure
from cluster import Cluster
from history import Damage

# Seconds in which a remedy has to clear its fault.
PATIENCE = 90


@dataclass(frozen=True)
class Remedy:
    rule: str
    command: str
    condition: str
    nodes: tuple[str, ...]

    def applies(self, gone: list[str]) -> bool:
        """Whether its condition is true. No other balancer ever runs here."""
        return {"none": True, "other-balancer-off": True, "nodes-lost": set(self.nodes) <= set(gone)}[self.condition]


def recommended(cluster: Cluster, at: str) -> list[Remedy]:
    """The remedies that are commands of Muster; none if the agent does not answer."""
    try:
        remedies = cluster.agents.status(at).get("remedies", [])
    except Failure:
        return []
    return [
        Remedy(each["rule"], shlex.join(each["command"]), each["condition"], tuple(each["nodes"]))
        for each in remedies if each.get("command")]


def follow(cluster: Cluster, at: str) -> str | None:
    """Runs the first remedy whose condition is true. Returns its command if that was accepted."""
    remedy = next((each for each in recommended(cluster, at) if each.applies(cluster.history.gone)), None)
    if remedy is None:
        return None
    cluster.tell(f"`status` on {at} has a remedy for {remedy.rule}")
    is_accepted = cluster.order(remedy.command, at)
    # A refusal is right if the fault has just ended by itself.
    if not cluster.wait(lambda: remedy not in recommended(cluster, at), PATIENCE if is_accepted else 0):
        outcome = "does not clear it" if is_accepted else "is refused"
        text = f"`status` recommends `{remedy.command}` for {remedy.rule}, and that {outcome}"
        cluster.history.damages.append(Damage(text, time=cluster.now()))
    return remedy.command if is_accepted else None
