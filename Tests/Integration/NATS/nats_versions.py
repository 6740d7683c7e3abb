"""usage: nats_versions.py 2.9|2.10|newest|supported: puts that nats-server into .build, unless it is there, and prints its folder.

`supported` is the one in PATH if Muster moves streams with it, and otherwise the newest.
"""
import os
import re
import shutil
import subprocess
import sys
from functools import partial
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "Shared"))

from debian_programs import ROOT, unpack_from


def debian(suite: str, folder: Path) -> Path:
    """The nats-server of a Debian release. It needs nothing else of that one."""
    return unpack_from(suite, "nats-server", folder) / "sbin"


VERSIONS = {"2.9": partial(debian, "bookworm"), "2.10": partial(debian, "trixie"), "newest": partial(debian, "testing")}


def supported() -> Path:
    if program := shutil.which("nats-server", path=f"{os.environ['PATH']}:/usr/sbin"):
        version = subprocess.run([program, "--version"], capture_output=True, text=True).stdout
        if [int(part) for part in re.findall(r"\d+", version)] >= [2, 11]:
            return Path(program).parent
    return VERSIONS["newest"](ROOT / ".build/nats-newest")


if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in [*VERSIONS, "supported"]:
        sys.exit(__doc__)
    print(supported() if sys.argv[1] == "supported" else VERSIONS[sys.argv[1]](ROOT / f".build/nats-{sys.argv[1]}"))
