"""Runs the checks of a release on the last commit, and prints the result of each: passed, failed, skipped, stale or not run.

A check runs only if it has no result for its current inputs, so a run resumes, and a failure stays until it is repeated by name.
The status is 0 if all checks that this machine can run have passed, and 1 otherwise. table.py lists them.
"""
import argparse
import fcntl
import sys
from pathlib import Path

from check import Check
from results import Results, git
from runner import Runner


def main(repository: Path, checks: list[Check], toolchain: str, arguments: list[str]) -> int:
    names = [check.name for check in checks]
    parser = argparse.ArgumentParser(prog="release-check", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", nargs="+", default=[], choices=names, metavar="CHECK", help="run only these, and what they use")
    parser.add_argument("--repeat", nargs="+", default=[], choices=names, metavar="CHECK", help="run these even if they have a result")
    parser.add_argument("--table", action="store_true", help="run nothing")
    options = parser.parse_args(arguments)
    results = Results(repository, checks, toolchain)
    results.folder.mkdir(exist_ok=True)
    if git(repository, "status", "--porcelain"):
        print("warning: uncommitted changes are not checked", file=sys.stderr)
    if not options.table:
        with (results.folder / "lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                Runner(results).run(options.only if options.only or options.repeat else names, options.repeat)
            except BlockingIOError:
                print("another release check is running", file=sys.stderr)
            except KeyboardInterrupt:
                print("interrupted; the next run resumes", file=sys.stderr)
    for name in names:
        results.link(name)
    states = [results.status(name)[0] for name in names]
    passed, skipped = states.count("passed"), states.count("skipped")
    summary = f"commit {results.commit[:8]}: {passed} of {len(names)} checks have passed" + f", {skipped} skipped" * bool(skipped)
    print("", *map(results.row, names), "", summary, sep="\n")
    return 0 if passed and passed + skipped == len(names) else 1
