"""A host for each node: a network namespace and a disk of its own. This process is the switch between them, and reaches all."""
import contextlib
import json
import shutil
import socket
import subprocess
from pathlib import Path

from children import Failure
from hosts import Hosts

SWITCH = "10.54.0.254"
DISK_BYTES = 4 << 30
# Slow enough that a copy takes seconds, and a fault or a command can meet it.
LINK = "rate 100mbit burst 128k latency 20ms"

# The headers of Ethernet, IP and TCP with timestamps.
HEADER_BYTES = 14 + 20 + 32


def run(*commands: str) -> None:
    for command in commands:
        result = subprocess.run(command.split(), capture_output=True, text=True)
        if result.returncode != 0:
            raise Failure(f"{command}: {result.stderr.strip()}")


class Network(Hosts):
    """Only for a process that has network and mount namespaces of its own. All of it ends with them."""

    def __init__(self, logs: Path, names: list[str], domain: str = "") -> None:
        """Disks are in memory, so that a busy real disk stalls no node. `logs` appears as ``directory``: a socket needs a short path."""
        super().__init__(Path("/run/logs"))
        self.names = names
        self.domain = domain
        self.cuts: list[str] = []
        self.disk_bytes = DISK_BYTES
        """The size to which a disk returns."""
        run("mount -t tmpfs tmpfs /run", "mkdir /run/logs /run/netns", "ip link set lo up", f"ip address add {SWITCH}/32 dev lo")
        subprocess.run(["mount", "--bind", logs, self.directory], check=True)
        Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        Path("/run/hosts").write_text(
            f"127.0.0.1 localhost {socket.gethostname()}\n" + "".join(f"{self.address(name)} {self.hostname(name)}\n" for name in names))
        run("mount --bind /run/hosts /etc/hosts")
        for name in names:
            self.disk(name).mkdir()
            run(
                f"mount -t tmpfs -o size={DISK_BYTES} tmpfs {self.disk(name)}", f"ip netns add {name}",
                f"ip link add name {name} up type veth peer name eth0 netns {name}", f"ip route add {self.address(name)} dev {name}",
                f"ip address add {SWITCH}/32 dev {name}", f"tc qdisc add dev {name} root tbf {LINK}",
                f"ip -n {name} link set lo up", f"ip -n {name} link set eth0 up",
                f"ip -n {name} address add {self.address(name)}/32 dev eth0",
                f"ip -n {name} route add 10.54.0.0/24 via {SWITCH} dev eth0 onlink")

    def address(self, name: str) -> str:
        return f"10.54.0.{self.names.index(name) + 1}"

    def hostname(self, name: str) -> str:
        return name + self.domain

    def enter(self, name: str) -> list[str]:
        return ["nsenter", f"--net=/run/netns/{name}"]

    def disk(self, name: str) -> Path:
        return Path(f"/run/{name}.data")

    def state(self, name: str) -> Path:
        return Path(f"/run/{name}.state")

    def limit_output(self, is_limited: bool) -> None:
        """Limits what each node sends, or nothing. Until then, what it receives is limited."""
        for name in self.names:
            run(
                f"tc qdisc replace dev {name} root pfifo limit 10000",
                f"tc -n {name} qdisc replace dev eth0 root {f'tbf {LINK}' if is_limited else 'pfifo limit 10000'}")

    def limit_both(self, is_limited: bool) -> None:
        """Limits what each node sends and what it receives, or nothing."""
        self.limit_output(is_limited)
        for name in self.names if is_limited else []:
            self.shape(name, None)

    def shape(self, name: str, rate: int | None) -> None:
        """Limits what a node receives to so many bytes a second, or to the usual rate."""
        run(f"tc qdisc replace dev {name} root tbf {f'rate {rate}bps burst 32k latency 50ms' if rate else LINK}")

    def received(self, name: str) -> int:
        """The bytes that a node's link has delivered to it, without the packets' headers."""
        link, = json.loads(subprocess.check_output(["ip", "-json", "-statistics", "link", "show", "dev", name]))
        sent = link["stats64"]["tx"]
        return int(sent["bytes"] - HEADER_BYTES * sent["packets"])

    def cut(self, source: str, target: str) -> None:
        """Drops all packets in one direction, without a word to the sender."""
        self.cuts.append(f"from {self.address(source)} to {self.address(target)} blackhole priority {len(self.cuts) + 1}")
        run(f"ip rule add {self.cuts[-1]}")

    def mend(self) -> None:
        while self.cuts:
            run(f"ip rule delete {self.cuts.pop()}")

    def free(self, name: str) -> int:
        return shutil.disk_usage(self.disk(name)).free

    def shrink(self, name: str, free: int) -> None:
        """Leaves a disk this many free bytes."""
        for _ in range(20):
            with contextlib.suppress(Failure):      # the broker has written more meanwhile
                return self.resize(name, shutil.disk_usage(self.disk(name)).used + free)
        raise Failure(f"the disk of {name} cannot be made small")

    def resize(self, name: str, size: int | None = None) -> None:
        run(f"mount -o remount,size={self.disk_bytes if size is None else size} {self.disk(name)}")

    def wipe(self, name: str) -> None:
        run(f"find {self.disk(name)} -mindepth 1 -delete")
