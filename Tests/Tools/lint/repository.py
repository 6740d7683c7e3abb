"""The files of a git repository, and their languages."""
import re
import subprocess
from pathlib import Path
from typing import Literal

Language = Literal["python", "shell", "java", "web"]

SUFFIXES: dict[str, Language] = {
    ".py": "python", ".pyi": "python", ".sh": "shell", ".bash": "shell", ".java": "java", ".js": "web", ".css": "web"}
INTERPRETERS: dict[bytes, Language] = {rb"#!.*\bpython": "python", rb"#!.*[/ ](ba|da|k)?sh\b": "shell"}
# A fuzzer made these files, and their first bytes may be anything.
FUZZ_INPUTS = ("Tests/Fuzz/Corpus/", "Tests/Fuzz/Findings/")


def git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout


def language(file: Path) -> Language | None:
    """The language that the file's suffix names, or else its first line."""
    if file.suffix in SUFFIXES:
        return SUFFIXES[file.suffix]
    with file.open("rb") as content:
        first_line = content.readline(200)
    return next((name for pattern, name in INTERPRETERS.items() if re.match(pattern, first_line)), None)


def programs() -> dict[str, Language]:
    """All files in one of the languages, also those that are not committed yet."""
    paths = git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    files = [path for path in sorted(paths) if Path(path).is_file() and not path.startswith(FUZZ_INPUTS)]
    return {path: name for path in files if (name := language(Path(path)))}
