"""The ways in which installed Kafka clusters are untidy. A check draws some by its seed. Tests/README.md explains each."""
import random
from collections.abc import Collection

SLASH, RELATIVE = "trailing-slash", "relative-path"
METADATA_ON_DATA, DEAD_THROTTLES, SHARED, RESTARTED = "metadata-on-data-disk", "dead-throttles", "shared-file-system", "restarted"
ALL = frozenset([SLASH, RELATIVE, METADATA_ON_DATA, DEAD_THROTTLES, SHARED, RESTARTED])
# Kafka reads these only as dynamic configs. If they had an effect, no copy would finish.
THROTTLE_LINES = dict.fromkeys(
    ["leader.replication.throttled.rate", "follower.replication.throttled.rate", "replica.alter.log.dirs.io.max.bytes.per.second"], "1024")


def draw(seed: int, offered: Collection[str]) -> frozenset[str]:
    """Each quirk has a random stream of its own, so that a seed means the same in every check."""
    drawn = {name for name in ALL - {SLASH, RELATIVE} if random.Random(f"{name} of {seed}").random() < 0.5}
    drawn.add(random.Random(f"spelling of {seed}").choice([SLASH, RELATIVE, ""]))
    return frozenset(drawn.intersection(offered))


def spell(path: str, quirks: Collection[str]) -> str:
    """An entry of `log.dirs`. Brokers run in the root directory, as under systemd."""
    return f"{path}/" if SLASH in quirks else path.lstrip("/") if RELATIVE in quirks else path
