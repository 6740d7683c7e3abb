"""Tests the search and Tests/Tools/known-faults with a mock of the program."""
import contextlib
import io
import json
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from command import main
from findings import ROOT


class WithMock(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.muster = self.folder / "muster"

    def respond(self, *lines, status=1):
        text = "\n".join(line if isinstance(line, str) else json.dumps(line) for line in lines)
        self.muster.write_text(f"#!/bin/sh\nsleep 1.3\ncat <<'END'\n{text}\nEND\nexit {status}\n")
        self.muster.chmod(0o755)


class SearchTests(WithMock):
    def search(self, kind):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            status = main([str(self.muster), "--minutes", "0.02", "--kinds", kind, "--output", str(self.folder)])
        return status, output.getvalue()

    @staticmethod
    def run_of(scenario, *failed):
        expectations = [{"name": name, "detail": "violated once", "passed": False} for name in failed]
        return {"scenario": scenario, "trace_hash": "0", "expectations": [{"name": "other", "detail": "", "passed": True}, *expectations]}

    def test_a_finding_comes_with_its_seed(self):
        self.respond(self.run_of("quiet"), self.run_of("single-crash", "always no-harm"))
        status, output = self.search("scenarios")
        self.assertEqual(status, 1)
        self.assertRegex(output, r"FOUND  single-crash\n    always no-harm: violated once\n.*muster sim run single-crash --seed \d{4}")
        self.assertIn("1 new findings", output)
        self.assertIn("single-crash", next(self.folder.glob("*/findings.txt")).read_text())

    def test_a_known_fault_excuses_only_its_own_scenario_and_failure(self):
        known = "always replicas-in-distinct-racks"
        faults = self.folder / "faults.toml"
        faults.write_text(f'[one]\ncommand = "muster sim run suspect-during-a-repair"\nshows = "{known}"\n')
        self.enterContext(mock.patch("findings.KNOWN_FAULTS", faults))
        for run, expected in (
            (self.run_of("suspect-during-a-repair", known), 0), (self.run_of("single-crash", known), 1),
            (self.run_of("suspect-during-a-repair", known, "always nothing-lost"), 1),
        ):
            self.respond(run)
            self.assertEqual(self.search("scenarios")[0], expected, run)

    def test_a_fault_with_needs_excuses_nothing(self) -> None:
        faults = self.folder / "faults.toml"
        faults.write_text('[one]\ncommand = "muster sim run single-crash"\nshows = "no-harm"\nneeds = "an old broker"\n')
        self.enterContext(mock.patch("findings.KNOWN_FAULTS", faults))
        self.respond(self.run_of("single-crash", "always no-harm"))
        self.assertEqual(self.search("scenarios")[0], 1)

    def test_a_random_scenario_is_reproduced_from_its_file(self):
        self.respond({"failure": "it-ends", "detail": "stuck", "file": "/found/it.yaml"}, {"summary": "drawn", "runs": 7})
        status, output = self.search("random")
        self.assertEqual(status, 1)
        self.assertIn("muster sim run /found/it.yaml\n7 random scenarios", output)

    def test_a_difference_between_the_modes_needs_a_reason(self) -> None:
        row = {"operation": "drain", "with_agents": "accepted", "without_agents": "stops-writes", "count": 2, "seed": 7}
        self.respond({**row, "reason": "intended"}, {"summary": "both modes", "runs": 9}, status=0)
        self.assertEqual(self.search("modes")[0], 0)
        self.respond(row, {"operation": "remove", "mode": "with-agents", "failure": "it-ends", "detail": "stuck", "count": 1, "seed": 8})
        status, output = self.search("modes")
        self.assertEqual(status, 1)
        self.assertRegex(output, r"drain, with agents: accepted; without: stops-writes .*\n.*--both-modes --seed 7 --runs 1 --corpus")
        self.assertIn("remove, with-agents: it-ends: stuck", output)

    def test_a_crash_is_a_finding(self):
        self.respond(status=132)
        for kind in ("scenarios", "random", "modes"):
            status, output = self.search(kind)
            self.assertEqual(status, 1)
            self.assertIn("exit status 132", output)


class KnownFaultTests(WithMock):
    def test_a_fault_must_show_in_its_own_way(self):
        file = self.folder / "faults.toml"
        file.write_text('[one]\nabout = "a"\ncommand = "muster"\nshows = "too (many|few)"\nrate = "always"\n')
        for line, status, verdict in (("too many", 1, "known  one"), ("too many", 0, "has gone"), ("crash", 1, "fails differently")):
            self.respond(line, status=status)
            result = subprocess.run([ROOT / "Tests/Tools/known-faults", self.muster, file], capture_output=True, text=True)
            self.assertIn(verdict, result.stdout)
            self.assertEqual(result.returncode == 0, verdict == "known  one")

    def reproduce(self, *options: str, needs: str = "needs", status: int = 1) -> tuple[int, list[str], str]:
        """The exit status, the faults that ran and the output, for one quick and one slow fault."""
        file, runs = self.folder / "faults.toml", self.folder / "runs"
        runs.write_text("")
        file.write_text("".join(
            f'[{name}]\nabout = "a"\ncommand = "echo {name} | tee -a {runs}; exit {status}"\nshows = "{name}"\nrate = "often"\n'
            for name in ("quick", "slow")) + f'{needs} = "a broker"\n')
        result = subprocess.run([ROOT / "Tests/Tools/known-faults", self.muster, file, *options], capture_output=True, text=True)
        return result.returncode, runs.read_text().split(), result.stdout

    def test_a_fault_with_needs_runs_only_on_request(self) -> None:
        status, runs, output = self.reproduce()
        self.assertEqual((status, runs), (0, ["quick"]))
        self.assertIn("listed slow (needs a broker)", output)
        self.assertEqual(self.reproduce("--only", "slow"), (0, ["slow"], "known  slow (often)\n"))

    def test_a_requested_fault_must_show(self) -> None:
        status, _, output = self.reproduce("--only", "slow", status=0)
        self.assertEqual(status, 1)
        self.assertIn("did not show in this run", output)

    def test_the_list_has_all_commands_and_runs_none(self) -> None:
        status, runs, output = self.reproduce("--list")
        self.assertEqual((status, runs, output.count("$ echo")), (0, [], 2))

    def test_unknown_names_and_keys_are_errors(self) -> None:
        self.assertEqual(self.reproduce("--only", "other")[:2], (2, []))
        self.assertEqual(self.reproduce(needs="need")[:2], (1, ["quick"]))


if __name__ == "__main__":
    unittest.main()
