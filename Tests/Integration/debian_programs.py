"""Programs from Debian's packages. They are only unpacked, so that no service of the system starts."""
import os
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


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
