#!/usr/bin/env python3
"""A broker with a leader and followers, and its adapter (Sources/Sidecar/Sidecar.docc/OwnBroker.md).

usage: isr_broker.py serve NODE | adapter NODE | create TOPIC NODE... | write TOPIC TEXT | read TOPIC

Each node keeps its logs in data/NODE. One SQLite file stands for a metadata store such as etcd, and file copies stand for the network.
"""
import json
import shutil
import sqlite3
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

Json = dict[str, Any]
SESSION_TIMEOUT_SECONDS = 5


@contextmanager
def metadata() -> Iterator[Json]:
    """The nodes and topics, for one transaction."""
    with closing(sqlite3.connect("metadata.db", timeout=30)) as store, store:
        store.execute("begin immediate")
        store.execute("create table if not exists cluster (id integer primary key, json text)")
        row = store.execute("select json from cluster").fetchone()
        cluster = json.loads(row[0]) if row else {"nodes": {}, "topics": {}}
        yield cluster
        store.execute("replace into cluster values (0, ?)", (json.dumps(cluster),))


def live_nodes(cluster: Json) -> set[str]:
    return {name for name, node in cluster["nodes"].items() if time.time() - node["heartbeat"] < SESSION_TIMEOUT_SECONDS}


def log(node: str, topic: str) -> Path:
    return Path("data", node, topic)


# The broker. It fails over by itself, but never replaces a replica.


def serve(node: str) -> None:
    started = time.time()
    Path("data", node).mkdir(parents=True, exist_ok=True)
    while True:
        with metadata() as cluster:
            cluster["nodes"][node] = {"heartbeat": time.time(), "started": started}
            for name, topic in cluster["topics"].items():
                fail_over(topic, set(cluster["nodes"]) - live_nodes(cluster))
                if node not in topic["replicas"]:
                    log(node, name).unlink(missing_ok=True)
                elif node not in topic["isr"] and topic["leader"]:
                    shutil.copyfile(log(topic["leader"], name), log(node, name))
                    topic["isr"].append(node)
        time.sleep(0.5)


def fail_over(topic: Json, expired: set[str]) -> None:
    survivors = [node for node in topic["isr"] if node not in expired]
    topic["isr"] = survivors or topic["isr"]  # Without survivors, wait for a replica that has every message.
    if topic["leader"] not in survivors:
        topic["leader"] = survivors[0] if survivors else None


def client(topics: Json, arguments: list[str]) -> None:
    match arguments:
        case ["create", name, *nodes] if nodes and name not in topics:
            topics[name] = {"replicas": nodes, "isr": nodes, "leader": nodes[0], "factor": len(nodes)}
            for node in nodes:
                log(node, name).parent.mkdir(parents=True, exist_ok=True)
                log(node, name).touch()
        case ["write" | "read", name, *_] if not topics.get(name, {}).get("leader"):
            sys.exit(f"{name} has no leader")
        case ["write", name, text]:
            for node in topics[name]["isr"]:
                with log(node, name).open("a") as file:
                    print(text, file=file)
        case ["read", name]:
            print(log(topics[name]["leader"], name).read_text(), end="")
        case _:
            sys.exit(__doc__)


# The adapter. This is all that Muster needs.


def poll(cluster: Json, node: str) -> Json:
    live = live_nodes(cluster)
    if node not in live:
        return {"failed": f"the broker {node} is not running"}
    groups = [
        {
            "key": [name], "leader": topic["leader"], "wants": topic["factor"], "votes": "none",
            "members": {replica: int(replica not in topic["isr"]) if replica in live else None for replica in topic["replicas"]},
        }
        for name, topic in cluster["topics"].items()
    ]
    return {"node": node, "groups": groups, "relays": True, "run": str(cluster["nodes"][node]["started"])}


def change(cluster: Json, request: Json) -> Json:
    topic = cluster["topics"].get(request["key"][0])
    if topic is None or set(topic["replicas"]) != set(request["now"]):
        return {"refused": "the topic has changed"}
    match request["next"]:
        case {"add": node}:
            topic["replicas"].append(node)
        case {"drop": node} if topic["leader"] not in (node, None):
            topic["replicas"].remove(node)
            topic["isr"] = [replica for replica in topic["isr"] if replica != node]
        case {"lead": node} if node in topic["isr"]:
            topic["leader"] = node
        case _:
            return {"refused": "the topic would have no leader in the ISR"}
    if request.get("resizes") and set(topic["replicas"]) == set(request["replicas"]):
        topic["factor"] = len(topic["replicas"])
    return {}


def adapter(node: str) -> None:
    for request in map(json.loads, sys.stdin):
        with metadata() as cluster:
            answer = poll(cluster, node) if request["do"] == "look" else change(cluster, request)
        print(json.dumps(answer), flush=True)


def main() -> None:
    match sys.argv[1:]:
        case ["serve", node]:
            serve(node)
        case ["adapter", node]:
            adapter(node)
        case arguments:
            with metadata() as cluster:
                client(cluster["topics"], arguments)


if __name__ == "__main__":
    main()
