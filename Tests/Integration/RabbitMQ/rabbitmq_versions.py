"""usage: rabbitmq_versions.py [4.3|4.2]: puts that RabbitMQ into .build, unless it is there, and prints the folder of its programs."""
import shutil
import subprocess
import sys
from pathlib import Path

sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "Shared"))

from debian_programs import unpack_from
from foreign_brokers import ROOT, need

ERLANG = "erlang=29.0.1"
"""The Erlang of RabbitMQ 4.3."""
PINNED = ["rabbitmq-server=4.2.5", "erlang=27.3.4"]


def install(folder: Path, packages: list[str]) -> None:
    need("micromamba", "with it Erlang comes from conda-forge")
    print(f"installing {' '.join(packages)} in {folder.relative_to(ROOT)}", file=sys.stderr)
    command = ["micromamba", "create", "--yes", "--quiet", "--prefix", folder, "--channel", "conda-forge"]
    subprocess.run([*command, *packages], check=True, stdout=subprocess.DEVNULL)


def conda_forge(folder: Path) -> Path:
    """RabbitMQ 4.2 with its Erlang, from conda-forge."""
    programs = folder / "bin"
    if not (programs / "rabbitmq-server").exists():
        install(folder, PINNED)
    return programs


def debian_testing(folder: Path) -> Path:
    """RabbitMQ 4.3 from Debian testing. It runs on conda-forge's Erlang, because Debian's needs a newer C library."""
    programs = folder / "bin"
    if (programs / "rabbitmq-server").exists():
        return programs
    shutil.rmtree(folder, ignore_errors=True)
    install(folder, [ERLANG])
    files = unpack_from("testing", "rabbitmq-server", folder / "debian")
    found = list(files.glob("lib/rabbitmq/lib/rabbitmq_server-4.3.*/sbin"))
    if not found:
        sys.exit(f"Debian testing no longer has RabbitMQ 4.3: see {files}")
    # The server comes last, because it marks the installation as complete.
    for tool in sorted(found[0].iterdir(), key=lambda tool: tool.name == "rabbitmq-server"):
        (programs / tool.name).symlink_to(tool)
    return programs


VERSIONS = {"4.3": debian_testing, "4.2": conda_forge}

if __name__ == "__main__":
    version = sys.argv[1] if sys.argv[1:] else "4.3"
    if version not in VERSIONS:
        sys.exit(__doc__)
    print(VERSIONS[version](ROOT / f".build/rabbitmq-{version}"))
