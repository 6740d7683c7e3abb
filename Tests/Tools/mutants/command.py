"""Checks that the edits of all mutants still apply. With --copy, also writes a package that has them all, for `make mutants`."""
import argparse
import json
import sys
from collections.abc import Iterator
from pathlib import Path

from edits import Mutants

ROOT = Path(__file__).resolve().parents[3]
FINDINGS = "Tests/Mutants/findings.txt"

SWITCH = """\
package enum Mutant {
    package static let names: [String] = NAMES

    /// The index of the mutant that is switched on, for the whole process.
    nonisolated(unsafe) private static var index: Int?

    package static var active: String? {
        get { index.map { names[$0] } }
        set { index = newValue.flatMap(names.firstIndex) }
    }

    package static func isActive(_ mutant: Int) -> Bool { index == mutant }
}
"""


def faults_of_findings(mutants: Mutants) -> Iterator[str]:
    """CI runs the stored seeds, so each mutant needs one, with a scenario that exists."""
    scenarios = {file.stem for file in (mutants.root / "Simulations").rglob("*.yaml")}
    stored = set()
    for line in (mutants.root / FINDINGS).read_text().splitlines():
        match line.split():
            case [name, scenario, seed] if seed.isdecimal():
                stored.add(name)
                if name not in mutants.names:
                    yield f"{FINDINGS}: there is no mutant {name}"
                if scenario not in scenarios:
                    yield f"{name}: {FINDINGS}: there is no scenario {scenario}"
            case _:
                yield f"{FINDINGS}: expected a mutant, a scenario and a seed: {line}"
    for name in mutants.names:
        if name not in stored:
            yield f"{name}: {FINDINGS} has no scenario for it: add one, or run `make mutants BUGS={name}`"


def write_package(mutants: Mutants, copy: Path) -> None:
    """Leaves unchanged files alone, so that the next build is incremental."""
    root = mutants.root
    originals = [*root.glob("Package.*"), *(root / "Sources").rglob("*")]
    files = {file.relative_to(root): file.read_bytes() for file in originals if file.is_file()}
    files |= {file: mutants.edited(file).encode() for file in mutants.changes}
    files[Path("Sources/MutantSwitch/Mutant.swift")] = SWITCH.replace("NAMES", json.dumps(mutants.names)).encode()
    for stale in list((copy / "Sources").rglob("*")):
        if stale.is_file() and stale.relative_to(copy) not in files:
            stale.unlink()
    for file, content in files.items():
        target = copy / file
        if not target.exists() or target.read_bytes() != content:
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(content)
    # The program stores its findings beside its own source files.
    (copy / "Tests").unlink(missing_ok=True)
    (copy / "Tests").symlink_to(root / "Tests")


def main(arguments: list[str], root: Path = ROOT) -> int:
    parser = argparse.ArgumentParser(prog="python3 -B Tests/Tools/mutants", description=__doc__)
    parser.add_argument("--copy", action="store_true", help="write the package to .build/mutants/package")
    options = parser.parse_args(arguments)
    mutants = Mutants(root)
    # A new mutant has no finding until `make mutants` has searched for one.
    faults = mutants.faults or ([] if options.copy else list(faults_of_findings(mutants)))
    for fault in faults:
        print(f"mutants: {fault}", file=sys.stderr)
    if faults:
        return 1
    if options.copy:
        write_package(mutants, root / ".build/mutants/package")
    return 0
