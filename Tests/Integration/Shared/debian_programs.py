"""Programs from Debian's packages. They are only unpacked, so that no service of the system starts."""
import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def debian_mirror() -> str:
    return subprocess.run([ROOT / "Tests/Tools/debian-mirror"], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def unpacked(package: str) -> Path:
    """The root of a package's files in .build. Downloads it unless it is there."""
    folder = ROOT / ".build" / package
    if not (folder / "usr").exists():
        folder.mkdir(parents=True, exist_ok=True)
        print(f"unpacking Debian's {package} in .build/{package}", flush=True)
        download = ["apt-get", "download", "-q", package]
        if subprocess.run(download, cwd=folder, capture_output=True).returncode != 0:
            # The lists of packages have not been fetched yet.
            subprocess.run([*(["sudo"] if os.geteuid() else []), "apt-get", "update", "-q"], check=True)
            subprocess.run(download, cwd=folder, check=True)
        archive = next(folder.glob(f"{package}_*.deb"))
        subprocess.run(["dpkg-deb", "--extract", archive, folder], check=True)
        archive.unlink()
    return folder


def unpack_from(suite: str, package: str, folder: Path) -> Path:
    """The `usr` of a package of any Debian release, in a folder. Downloads it unless it is there, and needs no root."""
    files = folder / "usr"
    if files.exists():
        return files
    if not shutil.which("apt-get"):
        sys.exit(f"apt-get is missing: {package} comes from Debian")
    for part in ("lists/partial", "archives/partial"):
        (folder / part).mkdir(parents=True, exist_ok=True)
    (folder / "sources.list").write_text(f"deb [signed-by={KEYRING}] {debian_mirror()} {suite} main\n")
    settings = {
        "APT::Sandbox::User": "", "Dir::Cache": folder, "Dir::Etc::SourceList": folder / "sources.list",
        "Dir::Etc::SourceParts": "/dev/null", "Dir::State::Lists": folder / "lists", "Dir::State::Status": "/dev/null"}
    options = [word for name, value in settings.items() for word in ("-o", f"{name}={value}")]
    print(f"installing {package} of Debian's {suite} in {folder.relative_to(ROOT)}", file=sys.stderr)
    for command in (["update"], ["download", package]):
        subprocess.run(["apt-get", "-qq", *options, *command], cwd=folder, stdout=sys.stderr, check=True)
    subprocess.run(["dpkg-deb", "-x", next(folder.glob("*.deb")), folder / "unpacked"], check=True)
    (folder / "unpacked/usr").rename(files)
    return files
