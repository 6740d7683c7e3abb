"""One fault of one broker. Each broker's `ROWS` are in a module rows_NAME beside this one."""
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from set_up import SetUp
from trial import Trial

# Every broker has these rows, and may have more.
FAULTS = ["lost-host", "lost-majority", "dead-replica", "full-disk", "lost-watched-member"]


@dataclass(frozen=True)
class Row:
    fault: str
    set_up: type[SetUp]
    """An application writes to each of its `queues`."""
    cause: Callable[[Trial], object]
    nodes: int = 4
    spare_hosts: int = 1
    """Hosts for ``Trial.add_node``."""
    features: tuple[str, ...] = ()
    prepare: Callable[[Trial], object] = lambda _: None
    """Runs after the brokers have started, and before the agents."""
    manual: Mapping[str, Callable[..., object]] = field(default_factory=dict)
    """The work that a remedy describes in words, by a pattern for those words. It gets the trial and the pattern's groups."""
    verify: Callable[[Trial], str] = lambda _: ""
    """Further questions to the broker at the end. Returns what it said, or throws `Failure`."""
