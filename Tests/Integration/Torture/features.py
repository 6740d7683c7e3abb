"""What a seed draws beside its rounds: the features in which the broker's set-up differs from the plain one."""
import random
from dataclasses import replace

from plan import NODES, VOTERS, Blow, Round

PLAIN, DEAD_REPLICA = "plain", "dead-replica"
# Tests/Torture.md explains each.
FEATURES = {
    "nats": [
        "limits", "operator", "tls", "supercluster", "leaf", "unique-tag", "memory", "max-bytes", "max-age", "few-rights", "domain",
        "lame-duck", DEAD_REPLICA],
    "rabbitmq": ["long-names", "vhosts", "grown", "streams", "classic", "reset", "forgotten", "disk-limit", "tls", DEAD_REPLICA],
    "kafka": ["id-gaps", "controllers", "acls", "two-disks", "compacted", "racks", "dynamic-quorum", DEAD_REPLICA]}
CHANCE = 0.4
# The further hosts of a feature. They have no agents, and no fault hits them.
OUTSIDERS = {"supercluster": ["w1", "w2", "w3"], "leaf": ["leaf"], "controllers": ["c1", "c2", "c3"]}
# Each takes a node away for good. Only one can be spared.
RETIREMENTS = ["reset", "forgotten"]
# These show only when a broker ends, so each adds a last round.
LATE = [*RETIREMENTS, "lame-duck"]


def draw(seed: int, broker: str) -> list[str]:
    """Each feature has a random stream of its own, so that a new one changes nothing else that a seed draws."""
    drawn = [name for name in FEATURES.get(broker, []) if random.Random(f"{name} of {seed}").random() < CHANCE]
    if set(RETIREMENTS) <= set(drawn):
        drawn.remove(RETIREMENTS[seed % 2])
    return drawn


def named(text: str, broker: str, has_faults: bool) -> list[str]:
    """The features in a list with commas. Throws ValueError if they cannot be had."""
    names, known = set() if text == PLAIN else set(text.split(",")), FEATURES.get(broker, [])
    if unknown := names - set(known):
        raise ValueError(f"{broker} has no set-up '{min(unknown)}'; name {PLAIN}, or some of: {', '.join(known)}")
    if set(RETIREMENTS) <= names:
        raise ValueError(f"name only one of {' and '.join(RETIREMENTS)}")
    if not has_faults and (late := names & {*LATE, DEAD_REPLICA}):
        raise ValueError(f"{min(late)} needs a day with faults")
    return [name for name in known if name in names]


def describe(features: list[str]) -> str:
    return ",".join(features) or PLAIN


def adapt(rounds: list[Round], features: list[str]) -> list[Round]:
    """The same faults and tasks, with what the features need."""
    if "grown" in features:     # `always` would remove the added members at once
        rounds = [replace(round, act="on-events") if round.act == "always" else round for round in rounds]
    last = replace(rounds[-1], delay=0, task="watch", seconds=25, act=rounds[-1].act.replace("never", "on-events"))
    node = next(node for node in NODES if node in last.order and node not in VOTERS)
    blows = [Blow("lose", "both", (node,), name) for name in features if name in RETIREMENTS]
    blows += [Blow("stop", "broker", (node,))] * ("lame-duck" in features)
    if DEAD_REPLICA in features:
        task = "stop" if rounds[-1].task == "stop" else "watch"
        rounds = [*rounds, replace(last, blows=(Blow("kill", "replica", ()),), delay=1, task=task)]
    return rounds + [replace(last, blows=(blow,)) for blow in blows]
