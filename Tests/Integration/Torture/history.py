"""All that is known of a run. The judge and the page read nothing else. Times are seconds since the run began."""
import json
from dataclasses import asdict, dataclass, field
from pathlib import Path

from broker import View

NEVER = 1e9


@dataclass(frozen=True)
class Habits:
    """What the judge has to know of the broker. ``Broker`` explains each."""

    two_looks: float
    failover: float
    names_leaders: bool
    full_disk_blocks_all: bool
    starters_win: bool = False
    moves_elect: bool = False
    moves_end_early: bool = False


@dataclass
class Fault:
    """What was done to some nodes. The kind `starve` is a node that this machine left without a processor."""

    kind: str
    part: str
    """broker, agent, both, link, disk or replica."""
    nodes: list[str]
    begin: float
    end: float = NEVER
    is_drawn: bool = True
    """False for what the operator or the machine did."""
    group: str | None = None
    """The group of a replica."""

    @property
    def hits_broker(self) -> bool:
        return self.part in ("broker", "both")

    def __str__(self) -> str:
        return f"{self.kind} {self.part} {' '.join(self.nodes)}"


@dataclass(frozen=True)
class FetcherFailure:
    """A broker has logged that it no longer fetches from a leader, as a consequence of a dead replica."""

    node: str
    leader: str
    group: str | None
    """None for all groups of that leader."""
    time: float


@dataclass(frozen=True)
class Look:
    """What all brokers said when they were asked at once."""

    time: float
    groups: dict[str, View]
    down: list[str] = field(default_factory=list)
    """The nodes whose broker does not run."""
    silent: list[str] = field(default_factory=list)
    """The nodes whose broker runs and did not answer. That says nothing about their replicas."""
    alarms: list[str] = field(default_factory=list)
    """The nodes that say that their disk is full."""
    full: list[str] = field(default_factory=list)
    """The nodes whose disk is full."""
    has_quorum: bool = True


@dataclass(frozen=True)
class Answer:
    """A command of Muster, or `/readyz`, and what came of it. The status 0 is a yes."""

    command: str
    at: str
    begin: float
    end: float
    status: int
    text: str = ""
    rules: list[str] = field(default_factory=list)
    """Those of the faults for which `health` fails."""


@dataclass(frozen=True)
class Hold:
    """A reason for which Muster postpones moves."""

    rule: str
    text: str
    until: float | None
    """When it expires, if time alone ends it."""


@dataclass(frozen=True)
class Notice:
    """What `status` said about the work that is left."""

    time: float
    holds: list[Hold]
    moves: int
    """How many are waiting or running."""


@dataclass
class Subscription:
    """The leaders that one connection to an agent was told."""

    at: str
    begin: float
    end: float = NEVER
    leaders: dict[str, list[tuple[float, str | None]]] = field(default_factory=dict)
    """By group: each change, with its time."""


@dataclass
class Stop:
    """A broker that the operator stopped because Muster said that it can stop."""

    node: str
    time: float
    look: Look
    """Taken between the yes and the stop."""
    could_create: bool | None = None
    """Whether a group could be created afterwards; None if that was not tried."""


@dataclass(frozen=True)
class Event:
    """A process that started, or that ended although nothing told it to."""

    kind: str
    """start or exit."""
    part: str
    node: str
    time: float
    text: str = ""


@dataclass
class Messages:
    """What became of the writes to one of the groups that exist throughout the run."""

    attempts: list[tuple[float, float, bool]]
    """When each began and ended, and whether it was acknowledged."""
    lost: int = 0
    unread: str = ""
    """Why the group could not be read in the end."""
    is_watched: bool = False
    """Whether it is of a kind that Muster never moves."""
    is_volatile: bool = False
    """Whether it is only in memory."""
    grown_to: int = 0
    """How many members an operator has given it by hand."""


@dataclass(frozen=True)
class Damage:
    """Something that the brokers show, and that endangers a feature of their set-up."""

    text: str
    group: str | None = None
    causes: list[str] = field(default_factory=list)
    """The nodes whose fault would explain it."""
    time: float = 0


@dataclass
class Chore:
    """A task of an ordinary day. The cluster was at rest when it began, and when it ended."""

    name: str
    begin: float
    end: float = NEVER
    moves: bool = False
    """Whether it orders that replicas move."""
    replicas: dict[str, int] = field(default_factory=dict)
    """The groups for which it orders another number of replicas."""
    failure: str = ""
    """The answer at which the operator had to give up."""
    settings: list[str] = field(default_factory=list)
    """The broker's settings that differ afterwards."""
    alerts: list[str] = field(default_factory=list)
    """The shipped alerts that have fired meanwhile, or whose conditions hold afterwards."""


@dataclass
class Copy:
    """A backlog that crosses a slow link."""

    kind: str
    """move or catch-up."""
    group: str
    node: str
    """The node that is drained, or that catches up."""
    begin: float
    planned: int
    """The bytes of the messages that the receiver lacked."""
    end: float = NEVER
    is_done: bool = False
    received: dict[str, int] = field(default_factory=dict)
    """All bytes that have arrived meanwhile at each node without the backlog."""
    consumed: int = 0
    """How many messages were consumed meanwhile."""


@dataclass
class History:
    habits: Habits
    features: list[str] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    fetcher_failures: list[FetcherFailure] = field(default_factory=list)
    looks: list[Look] = field(default_factory=list)
    answers: list[Answer] = field(default_factory=list)
    orders: list[Answer] = field(default_factory=list)
    """The operator's commands."""
    notices: list[Notice] = field(default_factory=list)
    subscriptions: list[Subscription] = field(default_factory=list)
    stops: list[Stop] = field(default_factory=list)
    chores: list[Chore] = field(default_factory=list)
    copies: list[Copy] = field(default_factory=list)
    damages: list[Damage] = field(default_factory=list)
    events: list[Event] = field(default_factory=list)
    messages: dict[str, Messages] = field(default_factory=dict)
    gone: list[str] = field(default_factory=list)
    """The nodes that are lost for good."""
    begin: float = 0
    """When the first round began."""
    calm: float = NEVER
    """When the last fault had ended."""
    last_words: list[Answer] = field(default_factory=list)
    """`status` and `plan wait` at the end."""
    end: float = 0

    def save(self, path: Path) -> None:
        path.write_text(json.dumps(asdict(self)))

    @staticmethod
    def load(path: Path) -> "History":
        data = json.loads(path.read_text())
        looks = [*data["looks"], *(stop["look"] for stop in data["stops"])]
        for look in looks:
            look["groups"] = {name: View(**view) for name, view in look["groups"].items()}
        lists = {"faults": Fault, "looks": Look, "answers": Answer, "orders": Answer, "last_words": Answer, "events": Event}
        data |= {key: [kind(**each) for each in data[key]] for key, kind in lists.items()}
        data["chores"] = [Chore(**each) for each in data.get("chores", [])]
        data["copies"] = [Copy(**each) for each in data.get("copies", [])]
        data["subscriptions"] = [Subscription(**each) for each in data.get("subscriptions", [])]
        data["notices"] = [Notice(**each | {"holds": [Hold(**hold) for hold in each["holds"]]}) for each in data.get("notices", [])]
        data["fetcher_failures"] = [FetcherFailure(**each) for each in data.get("fetcher_failures", [])]
        data["damages"] = [Damage(**each) for each in data.get("damages", [])]
        data["stops"] = [Stop(**stop | {"look": Look(**stop["look"])}) for stop in data["stops"]]
        data["messages"] = {name: Messages(**each) for name, each in data["messages"].items()}
        return History(**data | {"habits": Habits(**data["habits"])})
