"""Reads the commands of the walkthrough, and compares their output with the page."""
import itertools
import re
from dataclasses import dataclass, field

ELISION = "…"
# What differs between two runs. Everything else, including all counts, has to be as on the page.
VARIABLE = {
    r"\b(?!0 B)\d+(\.\d)? [KMG]?i?B\b(?!/s)": "SIZE",
    r"\b\d+(\.\d)? [KMG]?i?B/s": "RATE",
    r"\b(\d+(\.\d)?[hms])+\b": "DURATION",
    r"[█░]{10}": "BAR",
    r"\d+ %,": "USAGE,",
    r"\b[0-9a-f]{8,}\b": "ID",
    r"^version \d\S+": "version",
    r"\bplan \d+\.\d+": "plan",
    r"coordinator k[123]( \(this agent\))?(, epoch \d+)?": "coordinator",
    # The order of a roll depends on which controller is active.
    r"^(k[123]):( ssh \1)?": "HOST:",
}
# A roll prints these lines only if a wait is long enough.
TRANSIENT = re.compile(r"k\d: waiting: ")


@dataclass
class Command:
    host: str
    text: str
    output: list[str] = field(default_factory=list)

    def matches(self, printed: list[str]) -> bool:
        """An ellipsis on the page stands for any number of lines, or for the rest of its line."""
        pattern = "".join(
            r"(?:.*\n)*?" if line == ELISION else re.escape(line).replace(ELISION, ".*") + "\n" for line in normalized(self.output))
        return re.fullmatch(pattern, "".join(f"{line}\n" for line in normalized(printed))) is not None


def normalized(lines: list[str]) -> list[str]:
    result = [" ".join(line.split()) for line in lines if line.strip() and not TRANSIENT.match(line)]
    for pattern, name in VARIABLE.items():
        result = [re.sub(pattern, name, line) for line in result]
    # Moves are listed by their sizes, which vary.
    runs = itertools.groupby(result, key=lambda line: re.match(r"\S+/\d+ ", line) is not None)
    return [line for are_moves, run in runs for line in (sorted(run) if are_moves else run)]


def sections(page: str) -> dict[str, list[Command]]:
    """The commands under each heading that has any. Every code block starts with a prompt, such as `k1# `."""
    found: dict[str, list[Command]] = {}
    title = ""
    command: Command | None = None
    for line in filter(None, page.splitlines()):
        if not line.startswith("    "):
            command = None
            if heading := re.fullmatch(r"#+ (?:\d+\. )?(.*)", line):
                title = heading[1]
        elif prompt := re.fullmatch(r" {4}(k\d)# (.*)", line):
            command = Command(prompt[1], prompt[2])
            found.setdefault(title, []).append(command)
        elif command is None:
            raise ValueError(f"a code block has no prompt: {line}")
        elif command.text.endswith(("&&", "|", "\\")):
            command.text += f"\n{line}"
        else:
            command.output.append(line[4:])
    return found
