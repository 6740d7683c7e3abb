"""What can happen to an agent, against everything that depends on it. Needs root, for network namespaces.

Each driver gets a cluster of four agents and an embedded member in a namespace of its own. Every fault in `faults.py` then hits it, while
all subscribers and queries watch. One more cluster gets a crowd of subscribers, and is then watched by Prometheus with the shipped files.
"""
import argparse
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.dont_write_bytecode = True
sys.path[1:1] = [str(Path(__file__).resolve().parents[1] / "Shared"), str(Path(__file__).resolve().parents[3] / "Sources/Adapters/demo")]

from alerts import check_alerts  # noqa: E402
from children import Failure, keep_logs  # noqa: E402
from cluster import AGENTS, Cluster, Programs  # noqa: E402
from crowd import check_crowd  # noqa: E402
from debian_programs import ROOT, unpacked  # noqa: E402
from drivers import DRIVERS  # noqa: E402
from faults import FAULTS, upgrade  # noqa: E402
from trial import Trial, eventually, first  # noqa: E402

ALERTS = "alerts"


def run_faults(cluster: Cluster, names: list[str], column: str) -> None:
    chosen = [(name, fault) for name, fault in FAULTS.items() if name in names and (fault is not upgrade or cluster.programs.previous)]
    trial = Trial(cluster, begins_with_previous=any(fault is upgrade for _, fault in chosen))
    for name, fault in chosen:
        began = time.monotonic()
        try:
            trial.run(fault)
        except Failure as failure:
            raise Failure(f"{name}: {failure}") from None
        print(f"ok    {column}: {name} ({time.monotonic() - began:.0f} s)", flush=True)


def unhealthy(cluster: Cluster, name: str) -> str | None:
    result = cluster.attempt("health", *cluster.socket(name))
    return None if result.stdout.startswith(f"healthy: {len(AGENTS)} members") else f"{name}: {result.stdout}{result.stderr}"


def run_column(options: argparse.Namespace) -> int:
    """Runs in the namespace."""
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    programs = Programs(options.muster, options.muster.with_name("MusterSubscriber"), options.previous)
    with tempfile.TemporaryDirectory(prefix="muster-faults.") as folder:
        cluster = Cluster(programs, Path(folder), DRIVERS["none" if options.column == ALERTS else options.column])
        try:
            if options.column == ALERTS:
                cluster.start(*AGENTS)
                eventually("a healthy cluster", lambda: first(unhealthy(cluster, name) for name in AGENTS))
                check_crowd(cluster)
                check_alerts(cluster)
            else:
                run_faults(cluster, options.fault or list(FAULTS), options.column)
        except Failure as failure:
            print(f"FAIL  {options.column}: {failure}", flush=True)
            keep_logs(Path(folder), ROOT / ".build/agent-faults" / options.column)
            return 1
        finally:
            cluster.close()
    return 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("muster", type=lambda path: Path(path).resolve(), help="the program, with MusterSubscriber beside it")
    parser.add_argument("--previous", type=lambda path: Path(path).resolve(), help="the program of the previous release, for the upgrade")
    parser.add_argument("--only", action="append", choices=[*DRIVERS, ALERTS], help="only this driver, or the alerts")
    parser.add_argument("--fault", action="append", choices=list(FAULTS), help="only this fault")
    parser.add_argument("--column", help=argparse.SUPPRESS)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    if options.column:
        return run_column(options)
    if not options.previous:
        print("skipped  upgrade: no --previous")
    for package in ("nginx", "prometheus"):
        unpacked(package)
    command = ["setpriv", "--pdeathsig", "TERM", "unshare", "--net", sys.executable, *sys.argv]
    columns = [subprocess.Popen([*command, "--column", column]) for column in options.only or [*DRIVERS, ALERTS]]
    statuses = [column.wait() for column in columns]
    return 1 if any(statuses) else 0


if __name__ == "__main__":
    sys.exit(main())
