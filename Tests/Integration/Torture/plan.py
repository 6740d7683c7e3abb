"""What a seed draws: rounds of faults, each with a task for the operator."""
import random
from dataclasses import dataclass, replace

NODES = ["n1", "n2", "n3", "n4", "n5", "n6"]
# These elect Muster's coordinator, and are Kafka's controllers. To take one away for good needs other settings on every node.
VOTERS = NODES[:3]
JOINER = NODES[-1]

# How often a round has each. Tasks that copy replicas are what makes a small disk dangerous.
FAULTS = {
    "kill": 7, "stop": 3, "pause": 4, "cut": 2, "cut-one-way": 2, "isolate": 2, "small": 3, "fill": 1, "wipe": 1, "lose": 1, "join": 2}
TASKS = {"watch": 3, "stop": 7, "restart-brokers": 2, "restart-agents": 1, "drain": 2, "cancel": 1, "rollback": 1, "leave": 2, "replace": 2}
COPYING = ["drain", "replace", "leave"]
ACTS = {"never": 1, "on-events": 2, "always": 2}


@dataclass(frozen=True)
class Blow:
    """One fault."""

    kind: str
    part: str
    nodes: tuple[str, ...]
    """Empty for a replica, because a seed does not fix where replicas are."""
    manner: str = ""
    """How a node leaves the broker's cluster before it is lost."""

    def __str__(self) -> str:
        return " ".join([self.kind, self.part, *self.nodes]) + f" ({self.manner})" * bool(self.manner)


@dataclass(frozen=True)
class Round:
    """The faults begin, the operator begins a task some seconds later, and all is undone when both have had their time."""

    blows: tuple[Blow, ...]
    delay: float
    task: str
    order: tuple[str, ...]
    """The nodes in the order in which the task takes them."""
    seconds: float
    """How long the faults last at least."""
    act: str = "always"
    """`placement.act` while the faults last."""
    balance: str = "counts"
    """`placement.balance`. It is the same in all rounds of a seed."""

    def __str__(self) -> str:
        faults = ", ".join(map(str, self.blows)) or "no fault"
        modes = f"act {self.act}, balance {self.balance}"
        return f"{modes}; {faults}; after {self.delay:.0f} s {self.task} ({' '.join(self.order)}); {self.seconds:.0f} s"


def draw(seed: int, count: int) -> list[Round]:
    """The rounds of a seed. Fewer rounds are the beginning of more."""
    chance, present, rounds = random.Random(seed), NODES[:-1], list[Round]()

    def pick(weights: dict[str, int]) -> str:
        return chance.choices(list(weights), list(weights.values()))[0]

    has_joined = has_lost = False
    for number in range(count):
        task, blows = pick(TASKS), list[Blow]()
        kinds = [pick(FAULTS) for _ in range(chance.choices([0, 1, 2], [1, 6, 3])[0])]
        if task == "replace":
            kinds.insert(0, "join")
        if number == 0 and chance.random() < 0.25:
            kinds = ["no-agent"]
        # A second fault beside an emptied disk could destroy a majority's data, which nobody promises to survive.
        kinds = next(([kind] for kind in kinds if kind in ("wipe", "lose")), kinds)
        spared = chance.sample(present, len(present))
        for kind in kinds:
            if kind == "join":
                if not has_joined:
                    blows.append(Blow(kind, "broker", (JOINER,)))
                    if extra := chance.choice([None, Blow("small", "disk", (JOINER,)), Blow("no-agent", "agent", (JOINER,))]):
                        blows.append(extra)
                    present, has_joined = [*present, JOINER], True
            elif kind in ("wipe", "lose", "no-agent"):
                node = next(node for node in spared if node not in VOTERS)
                kind = "wipe" if kind == "lose" and has_lost else kind
                blows.append(Blow(kind, {"no-agent": "agent", "lose": "both"}.get(kind) or chance.choice(["broker", "both"]), (node,)))
                if kind == "lose":
                    present, has_lost = [each for each in present if each != node], True
            elif kind in ("cut", "cut-one-way"):
                blows.append(Blow(kind, "link", (spared.pop(), spared[-1])))
            elif kind in ("isolate", "small", "fill"):
                blows.append(Blow(kind, "link" if kind == "isolate" else "disk", (spared.pop(),)))
                if kind == "small" and task not in COPYING:
                    task = "drain"
            else:
                blows.append(Blow(kind, chance.choices(["broker", "agent", "both"], [3, 1, 1])[0], (spared.pop(),)))
        # Muster needs two looks to learn of a small disk.
        delay = 16 if any(blow.kind == "small" for blow in blows) else chance.choice([1, 4, 12, 20]) if blows else 0
        rounds.append(Round(tuple(blows), delay, task, tuple(chance.sample(present, len(present))), chance.choice([12, 25, 40])))
    return rounds


def with_modes(rounds: list[Round], seed: int) -> list[Round]:
    """The same rounds, each with a drawn mode."""
    chance = random.Random(f"modes of {seed}")
    balance = chance.choice(["counts", "load"])
    return [replace(round, act=chance.choices(list(ACTS), list(ACTS.values()))[0], balance=balance) for round in rounds]
