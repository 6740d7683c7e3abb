"""Looks for new faults with new seeds, and prints a command that reproduces each.

The status is 1 if it has found a fault that is not in Tests/KnownFaults, and 0 otherwise.
"""
import argparse
import random
import shlex
import time
from pathlib import Path

import kinds
from findings import ROOT, Report

# In the order in which they run, with their shares of the time. What one leaves over goes to the later ones.
KINDS = {
    "days": (kinds.run_days, 35), "fuzzing": (kinds.run_fuzzer, 15),
    "random": (kinds.run_random_scenarios, 20), "modes": (kinds.run_both_modes, 5), "scenarios": (kinds.run_scenarios, 25)}


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="search", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("muster", type=Path, help="the program, with muster-nats beside it")
    parser.add_argument("--minutes", type=float, default=60, help="the time for all kinds together, without builds; default: 60")
    parser.add_argument("--kinds", nargs="+", default=list(KINDS), choices=KINDS)
    parser.add_argument("--output", type=Path, default=ROOT / ".build/search", help="gets a folder with the findings of this run")
    options = parser.parse_args(arguments)
    if not 0 < options.minutes < 1e6:
        parser.error("--minutes must be a positive number")
    if not options.muster.is_file():
        parser.error(f"{options.muster} is missing")
    folder = options.output.resolve() / time.strftime("%Y%m%d-%H%M%S")
    folder.mkdir(parents=True, exist_ok=True)
    report = Report(folder / "findings.txt")
    search = kinds.Search(options.muster.absolute(), folder, random.SystemRandom(), report)
    chosen = [name for name in KINDS if name in options.kinds]
    try:
        if "fuzzing" in chosen:
            kinds.build_fuzzer()
        end = time.monotonic() + 60 * options.minutes
        for place, name in enumerate(chosen):
            run, share = KINDS[name]
            seconds = (end - time.monotonic()) * share / sum(KINDS[later][1] for later in chosen[place:])
            print(f"== {name}, for {max(0, seconds):.0f} s", flush=True)
            print(run(search, seconds) if seconds >= 1 else "skipped: no time is left", flush=True)
    except KeyboardInterrupt:
        print("interrupted")
    print(f"\n{report.new} new findings and {report.known} known ones; see {shlex.quote(str(folder))}")
    return 1 if report.new else 0
