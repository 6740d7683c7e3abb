"""Runs the example broker. If it restarts with LAGS set, it has lost its replicas, and needs 16 s to catch up."""
import fcntl
import os
import sys
import threading
import time
from pathlib import Path

GROUPS = Path(sys.argv[2])
NODE_ID = Path("/data/node-id")
REPLICA_BYTES = 128 << 10
broker: dict[str, object] = {}


def remember_id() -> None:
    while "me" not in broker:
        time.sleep(0.1)
    NODE_ID.write_text(str(broker["me"]))


def discard(below: int) -> None:
    """Empties those of this node's replicas that are smaller than a size."""
    with (GROUPS / "groups.lock").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        for file in list(GROUPS.glob(f"*/*/{NODE_ID.read_text()}")) or sys.exit("this node has no replicas"):
            if file.stat().st_size < below:
                os.truncate(file, 0)


def lag() -> None:
    for _ in range(80):
        time.sleep(0.2)
        discard(below=REPLICA_BYTES)


# Like a real broker, it fails if it cannot write to its volume.
NODE_ID.touch()
if lags := os.environ.get("LAGS"):
    discard(below=REPLICA_BYTES + 1)
threading.Thread(target=lag if lags else remember_id, daemon=True).start()
exec(Path("/example/broker.py").read_text(), broker)
