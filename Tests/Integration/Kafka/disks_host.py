"""Real brokers whose disks are small file systems, which can fail and be swapped."""
import kafka_quirks
import log_dirs
from children import wait_until
from kafka import Kafka
from network import run

DISK_BYTES = 400_000_000


class Mounted(Kafka):
    """Only for a process with a mount namespace of its own."""

    report_seconds = 20
    offered_quirks = kafka_quirks.ALL

    def set_up(self) -> None:
        super().set_up()
        self.mounted: dict[str, list[str]] = {}
        """The disks in each broker's `log.dirs`."""
        self.failed: set[str] = set()

    def disks(self, name: str) -> list[str]:
        return list(self.mounted[name])

    def disk_options(self, *disks: str) -> list[str]:
        """How a command names some disks."""
        return [f"--disk={path}" for path in self.directories(*disks)]

    def mount(self, label: str) -> str:
        """Returns the path of a new disk."""
        path = f"{self.directory}/{label}"
        run(f"mkdir -p {path}", f"mount -t tmpfs -o size={DISK_BYTES} tmpfs {path}")
        return path

    def unmount(self, disk: str) -> None:
        run(*[f"umount {disk}"] * (2 if disk in self.failed else 1))
        self.failed.discard(disk)

    def fail(self, name: str, disk: str) -> None:
        """The broker's next checkpoint cannot be written."""
        run(f"mount -t tmpfs -o ro,size={DISK_BYTES} tmpfs {disk}")
        self.failed.add(disk)
        wait_until("the disk to fail", lambda: all(log_dirs.describe(self, name)[path].has_failed for path in self.directories(disk)), 90)
