"""Checks the scripts and styles of the web pages: Biome for both, and TypeScript's compiler for the scripts of each page together."""
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
TOOLS = ROOT / ".build/lint-web"
# Fixed versions, so that a new release of a tool fails no commit that passed before.
PINNED = ["biome=2.4.10", "typescript=5.9.3"]
# Each page has the scripts in this folder, and those in its own.
SHARED = "shared"


def install_tools() -> None:
    installed = TOOLS / "pinned.txt"
    if installed.exists() and installed.read_text().split() == PINNED:
        return
    if not shutil.which("micromamba"):
        sys.exit("lint: micromamba is missing: with it Biome and TypeScript come from conda-forge")
    print("installing Biome and TypeScript in .build/lint-web", flush=True)
    shutil.rmtree(TOOLS, ignore_errors=True)
    command = ["micromamba", "create", "--yes", "--quiet", "--prefix", str(TOOLS), "--channel", "conda-forge", *PINNED]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    installed.write_text("\n".join(PINNED))


def faults(files: list[str]) -> Iterator[str]:
    install_tools()
    if subprocess.run([TOOLS / "bin/biome", "lint", "--error-on-warnings", f"--config-path={ROOT / '.biome.json'}", *files]).returncode:
        yield "biome failed"
    scripts = [Path(file) for file in files if file.endswith(".js")]
    tsc = [TOOLS / "bin/node", TOOLS / "lib/node_modules/typescript/bin/tsc"]
    options = ["--allowJs", "--checkJs", "--noEmit", "--skipLibCheck", "--strict", "false", "--target", "es2022"]
    for folder in sorted({script.parent for script in scripts if script.parent.name != SHARED}):
        page = [script for script in scripts if script.parent in (folder, folder.with_name(SHARED))]
        if subprocess.run([*tsc, *options, *page]).returncode:
            yield f"tsc failed for {folder}"
