"""Bad days for Muster beside a real broker: a seed draws a set-up, faults and an operator's tasks, and a judge checks the five promises.

`make torture BROKER=nats SEED=7` runs it. DAY=ordinary is a day without faults, DAY=slow one with long copies, and DAY=disks one
with several disks for each Kafka broker. The last line is JSON.
The status is 0 if all promises hold, 5 if one is broken, 6 if the run does not count, and 8 if the cluster could not be set up.
Tests/Torture.md has the rules.
"""
import argparse
import json
import os
import shlex
import shutil
import subprocess
import sys
import threading
import time
import traceback
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(1, str(ROOT / "Sources/Adapters/demo"))

import disk_day  # noqa: E402
import features  # noqa: E402
import judge  # noqa: E402
import ordinary  # noqa: E402
import page  # noqa: E402
from children import Failure  # noqa: E402
from chores import CHORES  # noqa: E402
from director import Director  # noqa: E402
from history import History  # noqa: E402
from isolation import isolated  # noqa: E402
from plan import Round, draw, with_modes  # noqa: E402
from slow import SlowDay  # noqa: E402

DAYS: dict[str, type[Director]] = {"bad": Director, "ordinary": ordinary.OrdinaryDay, "slow": SlowDay, "disks": disk_day.DiskDay}
ROUNDS = 5
# No run takes this long, unless the harness itself hangs.
SECONDS_PER_ROUND = 600


def drawn(options: argparse.Namespace) -> list[Round]:
    rounds = draw(options.seed, options.rounds)
    rounds = rounds if options.no_modes else with_modes(rounds, options.seed)
    return disk_day.adapt(rounds) if options.day == "disks" else features.adapt(rounds, set_up(options))


def set_up(options: argparse.Namespace) -> list[str]:
    if options.set_up:
        return features.named(options.set_up, options.broker, has_faults=options.day == "bad")
    return features.draw(options.seed, options.broker) if options.day == "bad" else []


def tasks(options: argparse.Namespace) -> list[str]:
    return options.task or ordinary.draw(options.seed, options.broker, options.rounds)


def repetition(options: argparse.Namespace) -> str:
    """The command that draws the same faults again."""
    if options.adapters or options.no_modes or not options.muster.resolve().is_relative_to(ROOT / ".build"):
        return shlex.join([sys.executable, "-B", *(word for word in sys.argv if word != "--isolated")])
    words = [f"BROKER={options.broker}", f"SEED={options.seed}"] + [f"ROUNDS={options.rounds}"] * (options.rounds != ROUNDS)
    words += [f"GROUPS={options.groups}"] * (options.groups > 0) + [f"DAY={options.day}"] * (options.day != "bad")
    words += [f"SET_UP={options.set_up}"] * bool(options.set_up) + [f"TASKS={' '.join(options.task or [])}"] * bool(options.task)
    if options.broker == "kafka" and "KAFKA_HOME" in os.environ:
        words.append(f"KAFKA_HOME={os.environ['KAFKA_HOME']}")
    return shlex.join(["make", "torture", *words])


def conclude(options: argparse.Namespace, folder: Path, history: History) -> int:
    """Prints the verdict, and writes the page."""
    breaches, is_conclusive = judge.breaches(history), judge.is_conclusive(history)
    (folder / "run.html").write_text(page.render(f"{options.broker}, seed {options.seed}", history, breaches))
    for breach in breaches:
        print(f"BROKEN  {breach}")
    for name, text, _ in judge.unfinished(history):
        print(f"at the end, {name}: {text}")
    if breaches:
        print(f"logs and recordings: {folder}/logs\nto repeat it: {repetition(options)}")
    elif flaws := judge.flaws(history):
        print(f"no promise is broken, but the run does not count: {'; '.join(flaws)}")
    else:
        print("all five promises hold" if is_conclusive else "no promise is broken, but this machine starved the nodes for too long")
    print(f"the run in time: {folder}/run.html")
    attempts = [attempt for messages in history.messages.values() for attempt in messages.attempts]
    copies = [
        {"kind": copy.kind, "planned_bytes": copy.planned, "received_bytes": judge.received(history, copy),
            "seconds": round(copy.end - copy.begin), "done": copy.is_done, "consumed": copy.consumed} for copy in history.copies]
    print(json.dumps({
        "broker": options.broker, "seed": options.seed, "set_up": history.features, "holds": is_conclusive and not breaches,
        "seconds": round(history.end),
        "faults": Counter(fault.kind for fault in history.faults if fault.is_drawn), "orders": len(history.orders),
        "stops": len(history.stops), "acknowledged": sum(is_confirmed for _, _, is_confirmed in attempts),
        "failed": sum(not is_confirmed for _, _, is_confirmed in attempts), "lost": sum(each.lost for each in history.messages.values()),
        "starved_seconds": round(judge.starved_seconds(history, history.begin, history.end)),
        **({"copies": copies} if copies else {}), "broken": [vars(breach) for breach in breaches]}))
    return 5 if breaches else 0 if is_conclusive else 6


def give_up(failure: threading.ExceptHookArgs) -> None:
    """Without one of its applications or witnesses, a run would blame Muster or pass in error."""
    traceback.print_exception(failure.exc_value)
    print(json.dumps({"holds": False, "error": repr(failure.exc_value)}), flush=True)
    os._exit(8)


def run(options: argparse.Namespace, folder: Path) -> int:
    logs = folder / "logs"
    shutil.rmtree(logs, ignore_errors=True)
    logs.mkdir(parents=True)
    print(f"set-up: {features.describe(set_up(options))}", file=sys.stderr, flush=True)
    try:
        adapters = options.adapters and options.adapters.resolve()
        groups = options.groups or ordinary.GROUPS * (options.day == "ordinary")
        director = DAYS[options.day](options.broker, options.seed, groups, set_up(options), options.muster.resolve(), adapters, logs)
        (logs / "start").write_text(f"Second 0 of the run is {time.strftime('%FT%TZ', time.gmtime())}.\n")
        if isinstance(director, ordinary.OrdinaryDay):
            history = director.spend(tasks(options))
        else:
            history = director.spend() if isinstance(director, SlowDay) else director.run(drawn(options))
    except (Failure, OSError, subprocess.SubprocessError) as error:
        print(f"error: {error}\nlogs: {logs}", file=sys.stderr)
        print(json.dumps({"broker": options.broker, "seed": options.seed, "set_up": set_up(options), "holds": False, "error": str(error)}))
        return 8
    history.save(folder / "history.json")
    if judge.breaches(history) or options.keep:
        for node in director.cluster.working("agent"):
            director.cluster.keep_recording(node)
    else:
        shutil.rmtree(logs, ignore_errors=True)
    return conclude(options, folder, history)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("broker", help="kafka, nats or rabbitmq")
    parser.add_argument("--seed", type=int, required=True)
    parser.add_argument("--rounds", type=int, default=ROUNDS, choices=range(1, 101), metavar="N", help=f"default: {ROUNDS}")
    parser.add_argument("--groups", type=int, default=0, metavar="N", help="add idle groups to the applications' dozen, up to this number")
    parser.add_argument("--day", choices=list(DAYS), default="bad", help="an ordinary day has a task for each round, a slow day two copies")
    parser.add_argument("--task", action="append", choices=list(CHORES), help="a task of an ordinary day, in place of the drawn ones")
    parser.add_argument("--set-up", metavar="A,B", help="these features in place of the drawn ones, or plain; ordinary days are plain")
    parser.add_argument("--muster", type=Path, default=ROOT / ".build/debug/muster", help="the program muster")
    parser.add_argument("--adapters", type=Path, help="a folder of adapters, such as /usr/lib/muster; default: those of this tree")
    parser.add_argument("--output", type=Path, default=ROOT / ".build/torture", help="gets a folder for the run")
    parser.add_argument("--no-modes", action="store_true", help="always balance, by counts")
    parser.add_argument("--keep", action="store_true", help="keep logs and recordings even if all promises hold")
    parser.add_argument("--plan", action="store_true", help="only print what the seed draws")
    parser.add_argument("--again", action="store_true", help="only judge the history of an earlier run")
    parser.add_argument("--isolated", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.day == "slow" and (options.set_up or options.groups or options.task or options.plan or options.rounds != ROUNDS):
        parser.error("a slow day is always the same: it takes no set-up, groups, tasks or rounds, and has no plan")
    if options.day == "disks" and (options.broker != "kafka" or options.set_up):
        parser.error("a disk day needs kafka, and takes no set-up")
    folder = options.output.resolve() / f"{Path(options.broker).name}-{options.seed}"
    try:
        chosen = set_up(options)
    except ValueError as error:
        parser.error(str(error))
    if options.plan:
        print(f"set-up: {features.describe(chosen)}")
        print(*(tasks(options) if options.day == "ordinary" else drawn(options)), sep="\n")
        return 0
    if options.again:
        if not (folder / "history.json").exists():
            parser.error(f"{folder} has no history.json")
        return conclude(options, folder, History.load(folder / "history.json"))
    if not options.muster.is_file():
        parser.error(f"{options.muster} is missing: swift build --product muster")
    threading.excepthook = give_up
    return isolated(lambda: run(options, folder), SECONDS_PER_ROUND * (options.rounds + 1))


if __name__ == "__main__":
    sys.exit(main())
