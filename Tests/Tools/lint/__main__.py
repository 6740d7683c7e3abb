"""usage: python3 -B Tests/Tools/lint

Checks the Python, shell and Java files of the repository in the current directory, except those in exempt.txt: ruff and shellcheck
for all, `mypy --strict` for Python that is no test, and javac with warnings as errors. Installs ruff and mypy in .build/lint.
web.py checks JavaScript and CSS.
"""
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import exemptions
import repository
import web

ROOT = Path(__file__).resolve().parents[3]
REQUIREMENTS = Path(__file__).resolve().with_name("requirements.txt")
TOOLS = ROOT / ".build/lint"


def passes(*command: str | Path) -> bool:
    return subprocess.run(command).returncode == 0


def install_tools() -> None:
    installed = TOOLS / REQUIREMENTS.name
    if not installed.exists() or installed.read_text() != REQUIREMENTS.read_text():
        print("installing ruff and mypy in .build/lint", flush=True)
        subprocess.run([sys.executable, "-m", "venv", "--clear", TOOLS], check=True)
        subprocess.run([TOOLS / "bin/pip", "install", "--quiet", "--disable-pip-version-check", "-r", REQUIREMENTS], check=True)
        shutil.copy(REQUIREMENTS, installed)


def needs_types(path: str) -> bool:
    harnesses = ("Tests/Tools/", "Tests/Integration/Torture/", "Tests/Integration/Remedies/")
    return not path.startswith("Tests/") or path.startswith(harnesses) and "/test_" not in path


def has_types(files: list[str]) -> bool:
    """Checks one folder at a time, because files in different folders may have the same module name."""
    folders: dict[Path, list[str]] = {}
    for file in files:
        folders.setdefault(Path(file).parent, []).append(file)
    command = [str(TOOLS / "bin/mypy"), "--config-file", str(ROOT / ".mypy.ini"), "--no-error-summary"]
    results = [passes(*command, *group) for group in folders.values()]
    return all(results)


def compiles_without_warnings(files: list[str], everything: list[str]) -> bool:
    """Compiles all files first, so that the second pass sees exempt files as classes, and none of their warnings."""
    with tempfile.TemporaryDirectory() as classes:
        javac = ["javac", "--release", "11", "-encoding", "UTF-8", "-cp", classes, "-d", classes]
        return passes(*javac, "-nowarn", *everything) and passes(*javac, "-Xlint:all", "-Werror", *files)


def faults() -> Iterator[str]:
    programs, exempt = repository.programs(), exemptions.listed()
    yield from exemptions.faults(programs)
    python, shell, java = (
        [path for path in programs if programs[path] == language and path not in exempt] for language in ("python", "shell", "java"))
    if python:
        install_tools()
        if not passes(TOOLS / "bin/ruff", "check", "--quiet", "--no-cache", "--config", ROOT / ".ruff.toml", *python):
            yield "ruff failed"
        if not has_types([path for path in python if needs_types(path)]):
            yield "mypy failed"
    if shell and not passes("shellcheck", "--external-sources", *shell):
        yield "shellcheck failed"
    if java and not compiles_without_warnings(java, [path for path in programs if programs[path] == "java"]):
        yield "javac failed"
    if pages := [path for path in programs if programs[path] == "web"]:
        yield from web.faults(pages)


def main() -> int:
    if repository.git("rev-parse", "--is-shallow-repository").strip() == "true":
        print("lint: this clone is shallow, so exempt.txt is compared only with the commits that it has", file=sys.stderr)
    found = list(faults())
    for fault in found:
        print(f"lint: {fault}", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
