"""A row of the table."""
import subprocess
from dataclasses import dataclass
from functools import cache


@dataclass(frozen=True)
class Requirement:
    """Something that a check needs of the machine."""

    what: str
    probe: str
    """A shell command that succeeds if the machine has it."""


@cache
def is_met(requirement: Requirement) -> bool:
    return subprocess.run(["bash", "-c", requirement.probe], stdin=subprocess.DEVNULL, capture_output=True).returncode == 0


@dataclass(frozen=True)
class Check:
    """Its commands run in a clone of the commit, with a new folder $OUT that is kept."""

    name: str
    inputs: tuple[str, ...]
    """Lists of git pathspecs. An exclusion applies to its own list only."""
    command: str = ""
    """Only one of these runs at a time."""
    idle: str = ""
    """Work that only computes. It comes first, and runs at idle priority beside the commands of other checks."""
    uses: tuple[str, ...] = ()
    """Earlier checks that must have passed. $PACKAGE is the folder of the check `package`. Their inputs are not inherited."""
    requires: tuple[Requirement, ...] = ()
    variables: tuple[str, ...] = ()
    """Environment variables that are inputs. If one names a file, the file's content is the input."""
    clone: str = "main"
    """Checks with the same clone share its build folder and take turns. Those in `main` may overlap, so each needs its own."""
