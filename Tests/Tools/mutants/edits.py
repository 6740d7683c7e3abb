"""Reads the mutants of Tests/Mutants/Edits, and applies their edits to Swift source text."""
import re
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

PLACEHOLDER = re.compile(r"\bMUTANT\b")
# A comment, or else a word or a single sign.
TOKEN = re.compile(r"(?<!\S)//.*|(\w+|\S)")


class Fault(Exception):
    """Why a mutant cannot be used."""


@dataclass(frozen=True)
class Edit:
    mutant: str
    file: str
    find: str
    replace: str


@dataclass(frozen=True, order=True)
class Change:
    """New text for a range of a file."""
    start: int
    end: int
    text: str
    mutant: str


class Text:
    """Swift code as tokens, so that whitespace and comments do not count."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.tokens = [token for token in TOKEN.finditer(text) if token[1]]
        self.words = [token[0] for token in self.tokens]

    def places(self, words: list[str]) -> list[int]:
        return [index for index, word in enumerate(self.words) if word == words[0] and self.words[index:index + len(words)] == words]

    def between(self, first: int, count: int, before: int, after: int) -> tuple[int, int]:
        """The range of `count` tokens from `first` on, without `before` tokens at its start and `after` tokens at its end."""
        start = self.tokens[first + before - 1].end() if before else self.tokens[first].start()
        end = self.tokens[first + count - after].start() if after else self.tokens[first + count - 1].end()
        return start, end


def shared_length(one: list[str], other: list[str]) -> int:
    return next((index for index, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other)))


def change(edit: Edit, source: Text) -> Change:
    """Leaves out the start and the end that `find` and `replace` share, so that several edits can use the same text."""
    old, new = Text(edit.find).words, Text(edit.replace)
    places = source.places(old)
    if len(places) != 1:
        raise Fault(f"has {len(places)} matches for `{edit.find}`" if places else f"has no `{edit.find}`")
    before = shared_length(old, new.words)
    after = shared_length(old[before:][::-1], new.words[before:][::-1])
    text = new.text[slice(*new.between(0, len(new.words), before, after))]
    return Change(*source.between(places[0], len(old), before, after), text, edit.mutant)


def is_text(value: object) -> bool:
    return isinstance(value, str) and bool(Text(value).words)


def edits_of(name: str, mutant: object) -> Iterator[Edit]:
    if not re.fullmatch(r"[a-z0-9]+(-[a-z0-9]+)*", name):
        raise Fault("a name has lowercase words and hyphens")
    if not isinstance(mutant, dict) or set(mutant) != {"about", "edit"} or not isinstance(mutant["edit"], list) or not mutant["edit"]:
        raise Fault(f"needs `about` and at least one [[{name}.edit]], and nothing else")
    for edit in mutant["edit"]:
        if not isinstance(edit, dict) or set(edit) != {"file", "find", "replace"} or not all(map(is_text, edit.values())):
            raise Fault("an edit needs `file`, `find` and `replace`, and nothing else")
        if not PLACEHOLDER.search(edit["replace"]) or PLACEHOLDER.search(edit["find"]):
            raise Fault("MUTANT must be in `replace`, and not in `find`")
        yield Edit(name, edit["file"], edit["find"], edit["replace"])


class Mutants:
    """The mutants of a repository, and the changes that they make to its files. Only usable if there are no `faults`."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.names: list[str] = []
        self.faults: list[str] = []
        self.sources: dict[Path, Text] = {}
        self.changes: dict[Path, list[Change]] = {}
        self.files: dict[str, list[Path]] = {}
        for file in sorted((root / "Sources").rglob("*.swift")):
            self.files.setdefault(file.name, []).append(file.relative_to(root))
        for file in sorted((root / "Tests/Mutants/Edits").glob("*.toml")):
            self.read(file)
        for file, changes in self.changes.items():
            changes.sort()
            for one, other in pairwise(changes):
                if other.start < one.end or other.start == one.start:
                    self.faults.append(f"{other.mutant}: {file}: changes the same place as {one.mutant}")

    def read(self, file: Path) -> None:
        place = file.relative_to(self.root)
        try:
            mutants = tomllib.loads(file.read_text())
        except tomllib.TOMLDecodeError as error:
            self.faults.append(f"{place}: {error}")
            return
        for name, mutant in mutants.items():
            try:
                if name in self.names:
                    raise Fault("another mutant has this name")
                self.names.append(name)
                for edit in edits_of(name, mutant):
                    self.add(edit)
            except Fault as fault:
                self.faults.append(f"{name} ({place}): {fault}")

    def add(self, edit: Edit) -> None:
        files = [file for file in self.files.get(Path(edit.file).name, []) if f"/{file}".endswith(f"/{edit.file}")]
        if len(files) != 1:
            raise Fault(f"{edit.file} may be {' or '.join(map(str, files))}" if files else f"Sources has no file {edit.file}")
        file = files[0]
        if file not in self.sources:
            self.sources[file] = Text((self.root / file).read_text())
        try:
            found = change(edit, self.sources[file])
        except Fault as fault:
            raise Fault(f"{file} {fault}") from None
        self.changes.setdefault(file, []).append(found)

    def edited(self, file: Path) -> str:
        """A file with all its changes. Each placeholder becomes a test of whether its mutant is switched on."""
        text = self.sources[file].text
        for found in reversed(self.changes[file]):
            switch = f"Mutant.isActive({self.names.index(found.mutant)} /* {found.mutant} */)"
            text = text[:found.start] + PLACEHOLDER.sub(switch, found.text) + text[found.end:]
        return "import MutantSwitch\n" + text
