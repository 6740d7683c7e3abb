"""The cluster of the walkthrough. Each host has its own name, network, processes and /etc, so the page's commands run unchanged."""
import contextlib
import os
import pty
import re
import select
import shlex
import shutil
import subprocess
import termios
from pathlib import Path

from confluent_kafka.admin import AdminClient, NewTopic

import kafka_quirks
from broker import Key, View
from children import Child, Failure, output, wait_until
from kafka import JAVA, Kafka
from network import Network, run
from walkthrough_shell import socket_path

HERE = Path(__file__).resolve().parent
PACKAGING = HERE.parents[2] / "Sources/Packaging"
RACKS = {"k1": "a", "k2": "b", "k3": "c", "k4": "a", "k5": "b"}
# Kafka would choose at random, and the page shows the moves.
ASSIGNMENTS = {
    "orders": [[1, 2, 3], [2, 3, 4], [3, 1, 5], [4, 5, 3], [5, 3, 1], [4, 2, 3]],
    "carts": [[1], [2]]}
SSH = "/usr/local/bin/ssh"
# The shell stays, as the host's first process, to reap orphans.
BOOT = """
    hostname "$0"
    mkdir -p /run/$0.etc/{upper,work} /run/muster
    mount -t overlay -o lowerdir=/etc,upperdir=/run/$0.etc/upper,workdir=/run/$0.etc/work overlay /etc
    cp /run/hosts /etc/hosts
    mkdir -p /etc/muster
    for folder in /etc/muster /run/muster /var/lib /var/log; do mount -t tmpfs -o mode=755 tmpfs $folder; done
    sh /run/postinst configure
    cd /
    ssh --serve "$0" &
    wait
"""


class Cluster(Kafka):
    """Only for a process with namespaces of its own. Its ``children`` are whole hosts: killing one is a power failure."""

    queues = [(topic, str(index)) for topic, partitions in ASSIGNMENTS.items() for index in range(len(partitions))]
    report_seconds = 20
    # The page shows brokers with one log directory.
    offered_quirks = kafka_quirks.ALL - {kafka_quirks.SHARED}

    def __init__(self, muster: Path, logs: Path) -> None:
        network = Network(logs, list(RACKS))
        network.limit_output(False)
        super().__init__(network.directory, list(RACKS), muster, network)
        self.ports, self.controllers = dict.fromkeys(self.ports, 9092), dict.fromkeys(self.controllers, 9093)
        self.install(muster)
        java = Path(shutil.which("java") or "/usr/bin/java").parent
        self.environment = JAVA | {
            "PATH": f"/usr/local/bin:/usr/bin:/usr/sbin:/opt/kafka/bin:{java}", "LANG": "C.UTF-8", "TERM": "xterm", "NO_COLOR": "1",
            "KAFKA_HEAP_OPTS": f"-Xmx{self.heap} -Xms64m", "LOG_DIR": "/var/log"}

    def install(self, muster: Path) -> None:
        """Puts the programs where the page expects them. The machine's own folders stay unchanged below overlays."""
        for folder in ("usr", "opt"):
            run(
                f"mkdir /run/{folder}.upper /run/{folder}.work",
                f"mount -t overlay -o lowerdir=/{folder},upperdir=/run/{folder}.upper,workdir=/run/{folder}.work overlay /{folder}")
        Path("/opt/kafka").mkdir(exist_ok=True)
        subprocess.run(["mount", "--bind", self.home, "/opt/kafka"], check=True)
        shutil.copytree(self.adapters, "/usr/lib/muster", dirs_exist_ok=True)
        for source, target in {
            muster: "/usr/bin/muster", HERE / "walkthrough_shell.py": SSH, HERE / "walkthrough_systemctl": "/usr/local/bin/systemctl",
            PACKAGING / "muster.service": "/run/muster.service", PACKAGING / "deb/postinst": "/run/postinst",
        }.items():
            if source != Path(target):
                subprocess.run(["install", source, target], check=True)
        Path("/usr/local/bin/muster").unlink(missing_ok=True)

    def configuration(self, name: str) -> dict[str, str]:
        settings = super().configuration(name)
        # Kafka's periodic election would hide a leader that Muster did not restore.
        return settings | {
            "listeners": settings["listeners"].replace(self.hosts.address(name), name), "broker.rack": RACKS[name],
            "auto.leader.rebalance.enable": "false"}

    def start(self, name: str) -> None:
        self.children[name] = Child(
            [*self.hosts.enter(name), "unshare", "--uts", "--mount", "--pid", "--mount-proc", "--kill-child", "bash", "-ec", BOOT, name],
            self.directory / f"{name}.log", self.environment)
        wait_until(f"{name} to boot", Path(socket_path(name)).exists, 60)
        formatting = ["kafka-storage.sh", "format", "--config", str(self.configure(name)), *self.formatting(name)]
        self.shell(name, f"{shlex.join(formatting)} && systemctl start kafka")

    def restart(self, name: str) -> None:
        self.configure(name)
        self.shell(name, "systemctl restart kafka")
        self.wait(name)

    def create_topics(self) -> None:
        self.sizes["carts", "0"] = 1
        admin = AdminClient(self.settings("k1"))
        topics = [
            NewTopic(topic, len(partitions), replica_assignment=partitions, config=self.topic_settings(topic))
            for topic, partitions in ASSIGNMENTS.items()]
        for result in admin.create_topics(topics, request_timeout=60).values():
            result.result()

    def partitions(self) -> dict[Key, View]:
        """Each partition that has a leader, as that leader reports it."""
        reports = self.reports(list(self.children))
        return {key: view for name, report in reports.items() for key, view in report.views.items() if view.leader == name}

    def shell(self, host: str, command: str) -> str:
        """Runs a command that has to succeed."""
        return output([SSH, host, command], self.environment)

    def terminal(self, host: str, command: str) -> tuple[int, list[str]]:
        """Runs a command in a terminal, and answers its question with y. Returns its exit status, and the lines left on the screen."""
        screen, device = pty.openpty()
        termios.tcsetwinsize(device, (50, 136))
        process = subprocess.Popen([SSH, host, command], stdin=device, stdout=device, stderr=device)
        os.close(device)
        printed = b""
        with contextlib.suppress(OSError):      # EIO marks the end
            while select.select([screen], [], [], 600)[0]:
                printed += os.read(screen, 65536)
                if printed.endswith(b"[y/N] "):
                    os.write(screen, b"y\n")
            raise Failure(f"{command} hangs after it printed:\n{printed.decode()}")
        os.close(screen)
        return process.wait(), render(printed.decode())


def render(printed: str) -> list[str]:
    """The lines that stay in a terminal. Muster redraws its progress by moving the cursor up, and erasing what is below."""
    lines: list[str] = []
    for line in printed.replace("\r", "").splitlines():
        for count in re.findall(r"\x1b\[(\d+)A", line):
            del lines[-int(count):]
        lines.append(re.sub(r"\x1b\[[0-9;]*[AJKm]", "", line).rstrip())
    return lines
