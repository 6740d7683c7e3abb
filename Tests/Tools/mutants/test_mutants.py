"""Tests the check and the copy of the mutants, in a small repository."""
import contextlib
import io
import tempfile
import unittest
from pathlib import Path

from command import main

RULE = """\
func mayStop() -> Bool {
    // Not if isLeader && isBusy.
    guard isLeader && isBusy else { return true }
    return false
}
"""
SWITCHED = "Mutant.isActive(0 /* stops-early */)"


def mutant(name: str = "stops-early", find: str = "isLeader && isBusy", replace: str = "isLeader && isBusy && !MUTANT",
           file: str = "Rule.swift") -> str:
    return f"[{name}]\nabout = 'A bug.'\n[[{name}.edit]]\nfile = '{file}'\nfind = '{find}'\nreplace = '{replace}'\n"


class MutantTests(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.copy = self.root / ".build/mutants/package"
        self.write("Package.swift", "// package\n")
        self.write("Sources/Core/Rule.swift", RULE)
        self.write("Simulations/stops/busy-leader.yaml", "")
        self.write("Tests/Mutants/Edits/core.toml", mutant())
        self.write("Tests/Mutants/findings.txt", "stops-early busy-leader 1\n")

    def write(self, path: str, text: str) -> None:
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def run_tool(self, *arguments: str) -> tuple[int, str]:
        with contextlib.redirect_stderr(io.StringIO()) as errors:
            return main(list(arguments), self.root), errors.getvalue()

    def assert_fails(self, *parts: str) -> None:
        status, errors = self.run_tool()
        self.assertEqual(status, 1)
        for part in parts:
            self.assertIn(part, errors)

    def copied_rule(self) -> str:
        self.assertEqual(self.run_tool("--copy"), (0, ""))
        return (self.copy / "Sources/Core/Rule.swift").read_text()

    def test_the_check_writes_nothing(self) -> None:
        self.assertEqual(self.run_tool(), (0, ""))
        self.assertFalse((self.root / ".build").exists())

    def test_only_the_copy_is_edited(self) -> None:
        self.assertEqual(self.copied_rule(), "import MutantSwitch\n" + RULE.replace("isBusy else", f"isBusy && !{SWITCHED} else"))
        self.assertEqual((self.root / "Sources/Core/Rule.swift").read_text(), RULE)
        self.assertIn('["stops-early"]', (self.copy / "Sources/MutantSwitch/Mutant.swift").read_text())
        self.assertTrue((self.copy / "Tests/Mutants/findings.txt").samefile(self.root / "Tests/Mutants/findings.txt"))

    def test_line_breaks_and_comments_do_not_count(self) -> None:
        self.write("Sources/Core/Rule.swift", RULE.replace("guard isLeader &&", "guard isLeader  // first\n        &&"))
        self.assertIn(f"// first\n        && isBusy && !{SWITCHED} else", self.copied_rule())

    def test_a_changed_rule_is_reported_with_the_mutant_and_the_file(self) -> None:
        self.write("Sources/Core/Rule.swift", RULE.replace("isBusy else", "isBusyNow else"))
        self.assert_fails("stops-early (Tests/Mutants/Edits/core.toml): Sources/Core/Rule.swift has no `isLeader && isBusy`")
        self.assertEqual(self.run_tool("--copy")[0], 1)
        self.assertFalse(self.copy.exists())

    def test_the_text_must_be_unique(self) -> None:
        self.write("Sources/Core/Rule.swift", RULE + RULE)
        self.assert_fails("stops-early", "Sources/Core/Rule.swift has 2 matches")

    def test_the_file_must_exist_once(self) -> None:
        self.write("Sources/Other/Rule.swift", RULE)
        self.assert_fails("stops-early", "Sources/Core/Rule.swift or Sources/Other/Rule.swift")
        self.write("Tests/Mutants/Edits/core.toml", mutant(file="Core/Rule.swift"))
        self.assertEqual(self.run_tool(), (0, ""))
        (self.root / "Sources/Core/Rule.swift").unlink()
        self.assert_fails("stops-early", "no file Core/Rule.swift")

    def test_two_edits_can_share_text_but_not_a_place(self) -> None:
        self.write("Tests/Mutants/Edits/more.toml", mutant("never-stops", replace="MUTANT || isLeader && isBusy"))
        self.assertIn(f"guard Mutant.isActive(1 /* never-stops */) || isLeader && isBusy && !{SWITCHED} else", self.copied_rule())
        for replace in ("isLeader && isBusy || MUTANT", "(isLeader && isBusy || MUTANT) && isUp"):
            self.write("Tests/Mutants/Edits/more.toml", mutant("never-stops", "isLeader && isBusy else", replace + " else"))
            self.assert_fails("never-stops", "stops-early", "Sources/Core/Rule.swift", "the same place")

    def test_bad_definitions_are_reported(self) -> None:
        for text, message in (
            (mutant(replace="true"), "MUTANT must be in `replace`"),
            (mutant(find=" "), "an edit needs"),
            (mutant().replace("file =", "path ="), "an edit needs"),
            ("[stops-early]\nabout = 'A bug.'\n", "at least one"),
            (mutant("Stops_Early"), "lowercase"),
            ("[stops-early", "Tests/Mutants/Edits/core.toml"),
        ):
            with self.subTest(text):
                self.write("Tests/Mutants/Edits/core.toml", text)
                self.assert_fails(message)

    def test_names_are_unique_across_files(self) -> None:
        self.write("Tests/Mutants/Edits/more.toml", mutant())
        self.assert_fails("stops-early (Tests/Mutants/Edits/more.toml): another mutant has this name")

    def test_findings_match_the_mutants_and_the_scenarios(self) -> None:
        self.write("Tests/Mutants/findings.txt", "retired gone 1\nhalf a-line\n")
        self.assert_fails("no mutant retired", "no scenario gone", "half a-line", "make mutants BUGS=stops-early")
        self.assertEqual(self.run_tool("--copy"), (0, ""))

    def test_a_second_copy_keeps_unchanged_files_and_drops_deleted_ones(self) -> None:
        self.write("Sources/Core/Old.swift", "")
        self.copied_rule()
        written = (self.copy / "Sources/Core/Rule.swift").stat().st_mtime_ns
        (self.root / "Sources/Core/Old.swift").unlink()
        self.copied_rule()
        self.assertEqual((self.copy / "Sources/Core/Rule.swift").stat().st_mtime_ns, written)
        self.assertFalse((self.copy / "Sources/Core/Old.swift").exists())


if __name__ == "__main__":
    unittest.main()
