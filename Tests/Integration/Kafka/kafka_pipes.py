"""Polls and changes in one JVM, for check-kafka."""
import json
import os
import select
from pathlib import Path

from kafka_stand_in import ORDERS, Adapter, Cluster, expect, move, wait


def start(folder: Path, redirections: str, *descriptors: int) -> Adapter:
    wrapper = ["bash", "-c", f'MUSTER_CHANGE_PIPES=1 exec "$@" {redirections}', "bash"]
    return Adapter(folder, "--bootstrap", "127.0.0.1:29091", wrapper=wrapper, descriptors=descriptors)


def polls_during_a_change(folder: Path, cluster: Cluster) -> None:
    """one JVM responds to polls while a change hangs"""
    (requests, request_end), (response_end, responses) = os.pipe(), os.pipe()
    adapter = start(folder, f"3<&{requests} 4>&{responses}", requests, responses)

    def read(seconds: float) -> bytes:
        line = b""
        while not line.endswith(b"\n") and select.select([response_end], [], [], seconds)[0]:
            line += os.read(response_end, 1000)
        return line

    adapter.look()
    expect("the greeting before the first response", read(0), b"ready\n")
    gate = folder / "gate"
    cluster.tell({"gate": gate})
    os.write(request_end, json.dumps(move(ORDERS, [1, 2, 3], [1, 2, 4])).encode() + b"\n")
    wait("the change to hang", gate.exists)
    expect("a poll meanwhile", adapter.look()[ORDERS].get("becomes"), None)
    expect("the response meanwhile", read(0), b"")
    gate.unlink()
    expect("the response", read(30), b"{}\n")
    expect("the next poll", adapter.look()[ORDERS].get("becomes"), ["1", "2", "4"])
    adapter.end()
    for end in (requests, request_end, response_end, responses):
        os.close(end)


def ignores_other_descriptors(folder: Path, cluster: Cluster) -> None:
    """behind a wrapper that replaces the pipes, changes come on standard input"""
    adapter = start(folder, f"3</dev/null 4>{folder}/log")
    expect("the response", adapter.ask(move(ORDERS, [1, 2, 3], [1, 2, 4])), {})
    expect("the new replica", cluster[ORDERS].adding, [4])
    expect("the wrapper's file", (folder / "log").read_text(), "")
    adapter.end()


TESTS = (polls_during_a_change, ignores_other_descriptors)
