"""A machine of its own inside this one: its processes, mounts and networks end with it."""
import contextlib
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

# What a kubelet sets on its host, whatever it is told.
SETTINGS: list[str] = ["vm/overcommit_memory", "kernel/panic", "kernel/panic_on_oops", "kernel/keys/root_maxkeys", "kernel/keys/root_maxbytes"]
CONTROL_GROUPS: Path = Path("/sys/fs/cgroup")
INSIDE: str = "MUSTER_MACHINE"


@contextlib.contextmanager
def unchanged_host(group: str) -> Iterator[None]:
    """Takes the kubelets' control groups away."""
    try:
        yield
    finally:
        for folder in sorted(CONTROL_GROUPS.glob(f"**/{group}"), key=lambda path: len(path.parts)):
            for path, _, _ in os.walk(folder, topdown=False):
                with contextlib.suppress(OSError):
                    os.rmdir(path)


def run_inside(group: str, folder: Path) -> None:
    """Starts this program again on a machine of its own, and ends as that does. Returns on that machine.

    folder: what that machine writes. After a failure it stays, for its logs.
    """
    if os.environ.get(INSIDE):
        subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/run"], check=True)
        # The kubelets write to copies, so that this machine keeps its settings.
        for setting in (Path("/proc/sys", name) for name in SETTINGS):
            if setting.exists():
                copy: Path = Path("/run", setting.name)
                copy.write_text(setting.read_text())
                subprocess.run(["mount", "--bind", copy, setting], check=True)
        return
    # A run that is called off cleans up as well.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with unchanged_host(group):
        command: list[str] = [
            "unshare", "--mount", "--propagation", "private", "--pid", "--fork", "--kill-child", "--mount-proc", "--net", "--ipc", "--uts",
            sys.executable, "-B", *sys.argv]
        with subprocess.Popen(command, env=os.environ | {INSIDE: "1"}) as inside:
            try:
                status: int = inside.wait()
            finally:
                inside.kill()
    if status == 0:
        shutil.rmtree(folder)
    sys.exit(status)


def make_control_group(name: str) -> None:
    """A group for one kubelet, below which it makes those of its Pods."""
    if (CONTROL_GROUPS / "cgroup.controllers").exists():
        (CONTROL_GROUPS / name).mkdir(parents=True, exist_ok=True)
        return
    for controller in CONTROL_GROUPS.iterdir():
        if not (controller / "tasks").exists():
            continue
        folder: Path = controller
        for part in Path(name).parts:
            folder /= part
            folder.mkdir(exist_ok=True)
            # A new group of this kind takes no process until both are said.
            for setting in ("cpuset.cpus", "cpuset.mems"):
                if (folder / setting).exists():
                    (folder / setting).write_text((controller / setting).read_text())
