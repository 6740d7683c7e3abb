"""usage: nats_versions.py 2.9|2.10|newest: puts that nats-server into .build, unless it is there, and prints its folder."""
import subprocess
import sys
from functools import partial
from pathlib import Path

from foreign_brokers import ROOT, debian_mirror, need

KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def debian(suite: str, folder: Path) -> Path:
    """The nats-server of a Debian release. It needs nothing else of that one, and no root."""
    programs = folder / "usr/sbin"
    if programs.exists():
        return programs
    need("apt-get", "nats-server comes from Debian")
    for part in ("lists/partial", "archives/partial"):
        (folder / part).mkdir(parents=True, exist_ok=True)
    (folder / "sources.list").write_text(f"deb [signed-by={KEYRING}] {debian_mirror()} {suite} main\n")
    settings = {
        "APT::Sandbox::User": "", "Dir::Cache": folder, "Dir::Etc::SourceList": folder / "sources.list",
        "Dir::Etc::SourceParts": "/dev/null", "Dir::State::Lists": folder / "lists", "Dir::State::Status": "/dev/null"}
    options = [word for name, value in settings.items() for word in ("-o", f"{name}={value}")]
    print(f"installing nats-server of Debian's {suite} in {folder.relative_to(ROOT)}", file=sys.stderr)
    for command in (["update"], ["download", "nats-server"]):
        subprocess.run(["apt-get", "-qq", *options, *command], cwd=folder, stdout=sys.stderr, check=True)
    unpacked = folder / "unpacked"
    subprocess.run(["dpkg-deb", "-x", next(folder.glob("*.deb")), unpacked], check=True)
    (unpacked / "usr").rename(folder / "usr")
    return programs


VERSIONS = {"2.9": partial(debian, "bookworm"), "2.10": partial(debian, "trixie"), "newest": partial(debian, "testing")}

if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in VERSIONS:
        sys.exit(__doc__)
    print(VERSIONS[sys.argv[1]](ROOT / f".build/nats-{sys.argv[1]}"))
