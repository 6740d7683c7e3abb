"""The list of files that are older than the checks, and the rule that it only shrinks."""
from collections.abc import Collection, Iterator
from pathlib import Path

from repository import git

LIST = "Tests/Tools/lint/exempt.txt"


def entries(text: str) -> set[str]:
    return {line for line in text.splitlines() if line and not line.startswith("#")}


def listed() -> set[str]:
    return entries(Path(LIST).read_text()) if Path(LIST).exists() else set()


def listed_in(commit: str) -> set[str]:
    return entries(git("show", f"{commit}:{LIST}")) if git("ls-tree", commit, "--", LIST) else set()


def moves(*commits: str) -> dict[str, str | None]:
    """The new path of each file that moved between two commits, or since one. None means that the file was deleted."""
    fields = iter(git("diff", "-z", "--name-status", "--find-renames", "-l0", "--diff-filter=RD", *commits, "--").split("\0")[:-1])
    result: dict[str, str | None] = {}
    for status in fields:
        path = next(fields)
        result[path] = next(fields) if status.startswith("R") else None
    return result


def allowed() -> set[str]:
    """The files that may be on the list: those of its first version, under their present paths, unless they have left it since.

    Every commit is followed, so that the result does not depend on which commits were checked before.
    """
    versions = git("rev-list", "--first-parent", "--reverse", "HEAD", "--", LIST).split()
    if not versions:
        return listed()
    previous, files = versions[0], listed_in(versions[0])
    for commit in git("rev-list", "--first-parent", "--reverse", f"{previous}..HEAD").split():
        files = follow(files, moves(previous, commit))
        if commit in versions:
            files &= listed_in(commit)
        previous = commit
    return follow(files, moves("HEAD"))


def follow(files: set[str], moved: dict[str, str | None]) -> set[str]:
    return {path for file in files if (path := moved.get(file, file))}


def faults(programs: Collection[str]) -> Iterator[str]:
    permitted = allowed()
    for path in sorted(listed()):
        if path not in programs:
            yield f"{LIST}: there is no program {path}; remove the line, or give it the path that the file has after `git mv`"
        elif path not in permitted:
            yield f"{LIST}: {path} cannot be added, because the list only shrinks; remove the line"
