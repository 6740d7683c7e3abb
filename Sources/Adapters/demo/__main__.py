"""Muster beside a broker that others have written: a node comes late, one is killed, one is emptied, no message is lost.

`make demo BROKER=rabbitmq` runs it; others are `nats` and `kafka`. Nothing listens anywhere but on loopback, and nothing is left behind.
"""
import argparse
import json
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from types import FrameType

from agents import Agents, Settings
from broker import find
from children import Failure, stop
from observer import Observer
from traffic import Traffic

NODES = ["n1", "n2", "n3", "n4", "n5"]
# The first three are Kafka's controllers, and Muster cannot replace a lost one.
LATE, KILLED, EMPTIED = "n5", "n4", "n3"
# Seconds that each part may take. A machine that is busy needs many times what it usually takes.
PATIENCE = 300
SETTINGS: Settings = {
    "cluster": {"expected_members": len(NODES) - 1, "gossip_interval": "100ms"},
    # Otherwise nothing would move on a machine whose disk is 85 % full.
    "node": {"capacity": "1TiB"},
    "membership": {"probe_interval": "400ms", "probe_timeout": "150ms", "suspicion_multiplier": 3, "join_interval": "200ms"},
    "placement": {"act": "always", "recover_after": "5s", "stabilize": "1s", "renew_interval": "500ms", "stall_after": "20s"},
    # All adapters start at once here, and no machine may have a core for each.
    "driver": {"adapter": {"interval": "1s", "look_timeout": "90s", "change_timeout": "90s", "expire_after": "2m"}}}
SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


class Story:
    """Tells what happens, with the time since the beginning."""

    def __init__(self, is_json: bool) -> None:
        self.output = sys.stderr if is_json else sys.stdout
        self.began = time.monotonic()

    def tell(self, text: str) -> None:
        print(f"{time.monotonic() - self.began:5.1f}s  {text}", file=self.output, flush=True)


def run(name: str, program: Path, directory: Path, is_short: bool, story: Story) -> dict[str, object]:
    """The whole story. Returns its figures."""
    tell, first = story.tell, [node for node in NODES if node != LATE]
    broker = find(name)(directory, NODES, program)
    agents = Agents(program, directory, broker, SETTINGS)
    traffic = Traffic(broker, 1_000 if is_short else 20_000)
    try:
        tell(f"starting {broker.title} on {', '.join(first)}, all on 127.0.0.1, files in {directory}")
        for node in first:
            broker.start(node)
        for node in first:
            broker.wait(node)
        if not broker.moves_safely:
            raise Failure(f"Muster moves nothing with this version of {broker.title}; `make demo BROKER={name}` gets a newer one")
        for caveat in agents.caveats(first[0]):
            raise Failure(caveat)
        traffic.begin(broker.queues)
        tell(f"{len(broker.queues)} {broker.kind} declared; an application publishes to each and waits for every confirm")
        observer = Observer(broker, first[0], tell)
        observer.wait(
            "the queues", lambda: len(observer.groups) == len(broker.queues) and observer.are_whole(first), [], PATIENCE)
        bound = observer.fewest_moves(first)
        for node in first:
            agents.start(node)
        tell("started a Muster agent on each node, with no topics configured")
        tell("timeouts are shortened: replicas are rebuilt 5 s after a death instead of 15 min")
        tell("placement.act is always: by default, rebalancing waits for 'muster plan approve'")

        def settle(what: str, nodes: list[str]) -> None:
            """Waits until the broker and Muster agree that nothing is left to do."""
            alive = [*(broker.children[node] for node in nodes), *(agents.children[node] for node in nodes)]

            def is_even() -> bool:
                if not observer.are_whole(nodes):
                    return False
                if observer.fewest_moves(nodes) == 0:
                    return True
                if agents.approve(nodes[0]):
                    tell("muster plan approve")
                return False

            observer.wait(what, is_even, alive, PATIENCE)
            agents.run("plan", "wait", "--timeout", f"{PATIENCE}s", at=nodes[0])
            held = observer.held()
            tell(f"{what}: {', '.join(f'{node} {held[node]}' for node in nodes)} replicas")

        if is_short:
            broker.start(LATE)          # it holds nothing until it has an agent
        settle("discovered and rebalanced", first)

        tell(f"{LATE} joins, with {broker.title} and an agent")
        if not is_short:
            broker.start(LATE)
        broker.wait(LATE)
        bound += observer.fewest_moves(NODES)
        agents.start(LATE)
        settle(f"{LATE} has its share", NODES)

        everything = len(broker.queues) + len(broker.later)
        traffic.begin(broker.later)
        tell(f"{len(broker.later)} more declared under load")
        observer.wait("the new queues", lambda: len(observer.groups) == everything and observer.are_whole(NODES), [], PATIENCE)
        bound += observer.fewest_moves(NODES)
        settle("rebalanced again", NODES)

        left = [node for node in NODES if node != KILLED]
        bound += observer.fewest_moves(left)
        killed = time.monotonic()
        broker.children[KILLED].kill()
        agents.children[KILLED].kill()
        tell(f"killed {KILLED} with SIGKILL, {broker.title} and agent; it held {observer.held()[KILLED]} replicas")
        observer.wait("the lost replicas to be rebuilt", lambda: observer.are_whole(left), [], PATIENCE)
        whole_again = time.monotonic() - killed
        tell(f"all are fully replicated again, {whole_again:.1f} s after the kill")
        settle("rebalanced", left)

        last = [node for node in left if node != EMPTIED]
        bound += observer.fewest_moves(last)
        tell(f"muster drain {EMPTIED} --wait")
        agents.run("drain", EMPTIED, "--wait", "--timeout", f"{PATIENCE}s", at=last[0])
        observer.wait(f"{EMPTIED} to be empty", lambda: observer.are_whole(last), [], PATIENCE)
        tell(f"{EMPTIED} is empty")

        traffic.stop()
        observer.stop()                 # readers may make groups of their own
        tell(f"reading back {traffic.confirmed} confirmed messages")
        lost, duplicated = traffic.read_back()
        return {
            "broker": name, "queues": everything, "confirmed": traffic.confirmed, "lost": lost, "duplicated": duplicated,
            "under_replicated": sum(not group.is_whole() for group in observer.groups.values()),
            "moves": observer.moves, "lower_bound": bound, "whole_again_seconds": round(whole_again, 1),
            "slowest_confirm_seconds": round(traffic.slowest, 2)}
    finally:
        for number in SIGNALS:
            signal.signal(number, signal.SIG_IGN)       # the end is not to be interrupted
        traffic.interrupt()
        stop([*agents.children.values(), *broker.everything()])


def interrupt(number: int, frame: FrameType | None) -> None:
    """Lets a signal end the story as Ctrl-C does."""
    raise KeyboardInterrupt


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("broker", help="kafka, nats or rabbitmq")
    parser.add_argument("--muster", type=Path, required=True, help="the muster binary")
    parser.add_argument("--json", action="store_true", help="end with one line of JSON; the narration goes to standard error")
    parser.add_argument("--short", action="store_true", help="smaller messages, and less waiting")
    options = parser.parse_args()
    for number in SIGNALS:
        signal.signal(number, interrupt)
    story = Story(options.json)
    try:
        with tempfile.TemporaryDirectory(prefix="muster-demo.", ignore_cleanup_errors=True) as directory:
            figures = run(options.broker, options.muster.resolve(), Path(directory), options.short, story)
    except (Failure, subprocess.TimeoutExpired) as failure:
        print(f"error: {failure}", file=sys.stderr)
        return 5
    except KeyboardInterrupt:
        print("interrupted; all processes are stopped", file=sys.stderr)
        return 130
    if options.json:
        print(json.dumps(figures))
    else:
        story.tell(", ".join(f"{name.replace('_', ' ')} {figure}" for name, figure in figures.items()))
    return 0 if figures["lost"] == figures["duplicated"] == figures["under_replicated"] == 0 else 5


if __name__ == "__main__":
    sys.exit(main())
