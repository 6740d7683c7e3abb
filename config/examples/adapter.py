#!/usr/bin/env python3
"""A small adapter (Sources/Sidecar/Sidecar.docc/Adapters.md) for a broker that is no more than a file.

    adapter.py FILE NODE

NODE is what the broker calls the node that is asked. FILE holds the groups of all nodes, in the words of a look. It is either their
list, or an object with more keys of a look. There, `of` has the keys that differ between nodes, and what `check` answers:

    {"groups": [...], "cluster": "shop", "watched": [...], "of": {"r1": {"alarms": ["disk"], "problems": ["r1 has no tag"]}}}

A group's `written` counts the bytes that were written to it. The program that writes to the group raises it.

For a real broker, put the calls of its own administration into look(), overview(), change() and hand_over().
"""
import fcntl
import json
import pathlib
import sys
import time
from typing import Any

FILE, NODE = pathlib.Path(sys.argv[1]), sys.argv[2]
Json = dict[str, Any]


def look(broker: Json) -> Json:
    for group in broker["groups"]:  # a copy goes on: half of what is missing with every look
        if group["members"].get(NODE):
            group["members"][NODE] //= 2
    groups = [group if group.get("leader") else without(group, "written") for group in broker["groups"]]
    return {"node": NODE, "checks": True} | without(broker | broker.get("of", {}).get(NODE, {}), "of", "problems") | {"groups": groups}


def overview(broker: Json, traffic: dict[str, int]) -> Json:
    facts = broker.get("of", {})
    reached = {NODE, *facts} | {node for group in broker["groups"] for node, lag in group["members"].items() if lag is not None}
    nodes = {node: without(facts.get(node, {}), "problems", "unseen") for node in sorted(reached)}
    groups = [
        without(group, "written") | ({"traffic": traffic[name(group)]} if name(group) in traffic else {}) for group in broker["groups"]]
    return {"node": NODE, "relays": True, "overview": {"nodes": nodes}} | without(broker, "of", "problems") | {"groups": groups}


def measure_traffic() -> dict[str, int]:
    """The bytes that are written to each group in one second. The file is not locked meanwhile."""
    before = counters()
    time.sleep(1 if before else 0)
    return {group: max(0, written - before[group]) for group, written in counters().items() if group in before}


def counters() -> dict[str, int]:
    with open(FILE) as file:
        fcntl.flock(file, fcntl.LOCK_SH)
        content = json.load(file)
    return {name(group): group["written"] for group in (content if isinstance(content, list) else content["groups"]) if "written" in group}


def name(group: Json) -> str:
    return json.dumps([group["key"], group.get("partition")])


def without(values: Json, *keys: str) -> Json:
    return {key: value for key, value in values.items() if key not in keys}


def change(broker: Json, wanted: Json) -> Json:
    group = next((group for group in broker["groups"] if group["key"] == wanted["key"]), None)
    if group is None or set(group["members"]) != set(wanted["now"]):
        return {"refused": "the group is another one now"}
    match wanted["next"]:
        case {"add": node}:
            group["members"][node] = 1000
        case {"drop": node}:
            del group["members"][node]
            if node in group.get("failed", []):
                group["failed"].remove(node)
        case {"lead": node}:
            group["leader"] = node
    return {}


def hand_over(broker: Json, wanted: Json) -> Json:
    for group in broker.get("watched", []):
        if (group["kind"], group["key"], group.get("leader")) == (wanted["kind"], wanted["key"], NODE):
            successors = [node for node, lag in group["members"].items() if node != NODE and lag == 0]
            if not successors:
                return {"refused": "no other member is in sync"}
            group["leader"] = successors[0]
    return {}


def answer(broker: Json, request: Json, traffic: dict[str, int]) -> Json:
    match request["do"]:
        case "look" if request.get("overview"):
            return overview(broker, traffic)
        case "look":
            return look(broker)
        case "change":
            return change(broker, request)
        case "hand-over":
            return {"answers": [hand_over(broker, group) for group in request["groups"]]}
        case "check":
            return {"problems": broker.get("of", {}).get(NODE, {}).get("problems", [])}
    return {"failed": "this program answers no such request"}


for line in sys.stdin:
    request = json.loads(line)
    traffic = measure_traffic() if request.get("overview") else {}
    with open(FILE, "r+") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        content = json.load(file)
        result = answer({"groups": content} if isinstance(content, list) else content, request, traffic)
        file.seek(0)
        file.write(json.dumps(content))
        file.truncate()
    print(json.dumps(result), flush=True)
