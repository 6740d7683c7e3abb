"""Causes faults in a real broker, follows `muster status` until the cluster is healthy, and then asks the broker.

`make check-remedies BROKER=nats` runs it. Each fault gets a new cluster in its own namespaces. The status is 0 if every row passes,
5 if one fails, and 8 if a cluster could not be set up.
"""
import argparse
import importlib
import json
import shutil
import subprocess
import sys
from dataclasses import asdict, dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path[1:1] = [str(ROOT / "Tests/Integration/Torture"), str(ROOT / "Sources/Adapters/demo")]

from children import Failure  # noqa: E402
from isolation import isolate, isolated  # noqa: E402
from plan import NODES  # noqa: E402
from recovery import Recovery  # noqa: E402
from row import FAULTS, Row  # noqa: E402
from trial import Trial  # noqa: E402

PASSED, FAILED, NOT_SET_UP, INTERRUPTED = 0, 5, 8, 130
# No row takes this long, unless the harness itself hangs.
SECONDS_PER_ROW = 1_500


@dataclass
class Result:
    status: int = NOT_SET_UP
    steps: list[str] = field(default_factory=list)
    seconds: float | None = None
    """From the fault until Muster reported a healthy cluster."""
    text: str = "the run ended without a result"


def run(row: Row, options: argparse.Namespace, folder: Path) -> int:
    """Runs one row, and writes its result into the folder."""
    muster, adapters = options.muster.resolve(), options.adapters and options.adapters.resolve()
    trial = Trial(row.set_up(list(row.features), folder, muster, adapters, NODES[:row.nodes + row.spare_hosts]), muster)
    trial.broker.vary(options.seed)
    recovery = Recovery(trial, row)
    result = Result(steps=recovery.steps)
    errors: tuple[type[Exception], ...] = (Failure, OSError, subprocess.SubprocessError, *trial.broker.errors)
    try:
        trial.start_brokers(NODES[:row.nodes])
        row.prepare(trial)
        trial.start_agents(NODES[:row.nodes])
        row.cause(trial)
        result.status, began = FAILED, trial.now()
        recovery.run()
        result.seconds = trial.now() - began - trial.broker.two_looks
        result.text = "; ".join(filter(None, [row.verify(trial), trial.verify()]))
        result.status = PASSED
    except errors as error:
        result.text = str(error)
        for node in trial.working("agent"):
            (folder / f"{node}.status").write_text(trial.ask("status", node).text)
            trial.keep_recording(node)
    trial.tell(result.text)
    (folder / "result.json").write_text(json.dumps(asdict(result)))
    return result.status


def table(results: dict[str, Result]) -> str:
    lines = ["| fault | result | steps | time | what the broker said |", "|---|---|---|---:|---|"]
    for fault, result in results.items():
        cells = [
            fault, {PASSED: "passed", FAILED: "FAILED", NOT_SET_UP: "NOT SET UP"}[result.status], " → ".join(result.steps) or "none",
            "" if result.seconds is None else f"{result.seconds:.0f} s", " ".join(result.text.split())]
        lines.append("| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |")
    return "\n".join(lines)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("broker", choices=["kafka", "nats", "rabbitmq"])
    parser.add_argument("--fault", action="append", help=f"run only this row, such as {', '.join(FAULTS)}")
    parser.add_argument("--seed", type=int, default=3, help="draws how a Kafka cluster is untidy; default: 3")
    parser.add_argument("--muster", type=Path, default=ROOT / ".build/debug/muster", help="the program muster")
    parser.add_argument("--adapters", type=Path, help="a folder of adapters, such as /usr/lib/muster; default: those of this tree")
    parser.add_argument("--output", type=Path, default=ROOT / ".build/remedies", help="gets a folder with the logs of each row")
    parser.add_argument("--isolated", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    rows: dict[str, Row] = {row.fault: row for row in importlib.import_module(f"rows_{options.broker}").ROWS}
    if unknown := set(options.fault or FAULTS) - set(rows):
        parser.error(f"{options.broker} has no row '{min(unknown)}'; it has {', '.join(rows)}")
    if not options.muster.is_file():
        parser.error(f"{options.muster} is missing: swift build --product muster")
    folders = {fault: options.output.resolve() / f"{options.broker}-{fault}" for fault in options.fault or rows}
    if options.isolated:
        return isolated(lambda: run(rows[options.fault[-1]], options, folders[options.fault[-1]]), SECONDS_PER_ROW)
    results = {}
    for fault, folder in folders.items():
        print(f"{fault}, with logs in {folder}", file=sys.stderr, flush=True)
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        if isolate(SECONDS_PER_ROW, "--fault", fault) == INTERRUPTED:
            return INTERRUPTED
        file = folder / "result.json"
        results[fault] = Result(**json.loads(file.read_text())) if file.exists() else Result()
    print(table(results))
    return min((result.status for result in results.values() if result.status != PASSED), default=PASSED)


if __name__ == "__main__":
    sys.exit(main())
