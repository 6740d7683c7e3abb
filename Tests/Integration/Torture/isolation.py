"""Namespaces for a run, so that its mounts, routes and processes end with it."""
import os
import signal
import subprocess
import sys
from collections.abc import Callable


def isolate(seconds: float, *options: str) -> int:
    """Runs this command again as the first process of new namespaces. When it ends, the kernel ends all that it has started."""
    user = ["--map-root-user"] if os.geteuid() else []
    inner = subprocess.Popen(
        ["setpriv", "--pdeathsig", "KILL", "unshare", *user, "--net", "--mount", "--pid", "--mount-proc", "--kill-child",
            sys.executable, "-B", *sys.argv, *options, "--isolated"],
        env=os.environ | {"PATH": f"{os.environ['PATH']}:/usr/sbin:/sbin"}, stdin=subprocess.DEVNULL, start_new_session=True)
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    try:
        return inner.wait(seconds)
    except subprocess.TimeoutExpired:
        print(f"error: the run has not ended after {seconds:.0f} s", file=sys.stderr)
        return 8
    except KeyboardInterrupt:
        return 130
    finally:
        inner.kill()
        inner.wait()


def isolated(work: Callable[[], int], seconds: float) -> int:
    """Does the work in new namespaces, and returns its status. The command must accept the option `--isolated`."""
    # Anywhere else, the mounts and routes of a run would be those of the machine.
    if "--isolated" not in sys.argv or os.getpid() != 1:
        return isolate(seconds)
    if worker := os.fork():     # the first process inherits all orphans
        while (ended := os.wait())[0] != worker:
            pass
        return os.waitstatus_to_exitcode(ended[1])
    status = work()
    sys.stdout.flush()
    os._exit(status)        # no thread of a client library may hold up the end
