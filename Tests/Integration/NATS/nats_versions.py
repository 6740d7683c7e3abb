"""usage: nats_versions.py 2.9|2.10|newest: puts that nats-server into .build, unless it is there, and prints its folder."""
import sys
from functools import partial
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "Shared"))

from debian_programs import ROOT, unpack_from


def debian(suite: str, folder: Path) -> Path:
    """The nats-server of a Debian release. It needs nothing else of that one."""
    return unpack_from(suite, "nats-server", folder) / "sbin"


VERSIONS = {"2.9": partial(debian, "bookworm"), "2.10": partial(debian, "trixie"), "newest": partial(debian, "testing")}

if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in VERSIONS:
        sys.exit(__doc__)
    print(VERSIONS[sys.argv[1]](ROOT / f".build/nats-{sys.argv[1]}"))
