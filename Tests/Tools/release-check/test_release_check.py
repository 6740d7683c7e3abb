"""Tests the runner with mock checks in a small repository, and the inputs of the real table."""
import contextlib
import io
import os
import re
import shutil
import signal
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from check import Check, Requirement
from command import main
from results import Results, git
from runner import Runner
from table import CHECKS


class RunnerTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.folder / "repository"
        self.root.mkdir()
        self.enterContext(mock.patch.dict(os.environ, {"RUNS": str(self.folder / "runs")}))
        git(self.root, "init", "--quiet")
        self.commit({".gitignore": ".build/\n.release-check/\n", "code/main": "1", "code/page.md": "1"})

    def commit(self, files: dict[str, str]) -> None:
        for name, text in files.items():
            (self.root / name).parent.mkdir(exist_ok=True)
            (self.root / name).write_text(text)
        git(self.root, "add", ".")
        git(self.root, "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--quiet", "--message", "change")

    def gate(self, checks: list[Check], *arguments: str, toolchain: str = "6.3") -> tuple[int, list[str]]:
        """Returns the exit status and what the checks have noted. Keeps the table."""
        (self.folder / "runs").write_text("")
        with contextlib.redirect_stdout(io.StringIO()) as output, contextlib.redirect_stderr(io.StringIO()):
            status = main(self.root, checks, toolchain, list(arguments))
        self.table = dict(re.findall(r"^([a-z]+) +((?:passed|failed|skipped|stale|not run) .*)", output.getvalue(), re.MULTILINE))
        return status, (self.folder / "runs").read_text().split()

    CODE = Check("code", ("code :!*.md",), 'echo code >>"$RUNS"')
    PAGES = Check("pages", ("*.md",), 'echo pages >>"$RUNS"')

    def test_only_checks_with_changed_inputs_run_again(self) -> None:
        checks = [self.CODE, self.PAGES]
        self.assertEqual(self.gate(checks), (0, ["code", "pages"]))
        shutil.rmtree(self.root / ".build")
        self.assertEqual(self.gate(checks), (0, []))
        self.commit({"code/page.md": "2"})
        self.assertEqual(self.gate(checks, "--table"), (1, []))
        self.assertRegex(self.table["pages"], "^stale .*changed since: code/page.md$")
        self.assertEqual(self.gate(checks), (0, ["pages"]))
        self.commit({"code/new": "1"})
        self.assertEqual(self.gate(checks), (0, ["code"]))
        self.assertEqual(self.gate(checks, toolchain="6.4"), (0, ["code", "pages"]))

    def test_a_failure_stays_until_it_is_repeated_and_is_then_counted(self) -> None:
        checks = [Check("flaky", ("code",), 'echo flaky >>"$RUNS"; echo why; test -e "$RUNS.fixed"; true'), self.CODE]
        self.assertEqual(self.gate(checks), (1, ["flaky", "code"]))
        self.assertRegex(self.table["flaky"], "^failed .*exit status 1.*why$")
        (self.folder / "runs.fixed").touch()
        self.assertEqual(self.gate(checks), (1, []))
        self.assertEqual(self.gate(checks, "--only", "flaky"), (1, []))
        self.assertEqual(self.gate(checks, "--repeat", "flaky"), (0, ["flaky"]))
        self.assertRegex(self.table["flaky"], "^passed .*1 of 2 attempts failed")

    def test_what_the_machine_cannot_run_is_skipped(self) -> None:
        checks = [
            Check("base", (), 'echo base >>"$RUNS"', requires=(Requirement("a quantum computer", "false"),)),
            Check("user", (), 'echo user >>"$RUNS"', uses=("base",))]
        self.assertEqual(self.gate(checks), (1, []))
        self.assertEqual(self.table, dict.fromkeys(["base", "user"], "skipped  needs a quantum computer"))
        self.assertEqual(self.gate([*checks, self.CODE]), (0, ["code"]))
        self.assertEqual(self.gate([*checks, Check("failing", (), "false")]), (1, []))

    def test_a_product_is_built_once_for_its_users(self) -> None:
        package = Check("package", ("code",), idle='echo package >>"$RUNS"; cp code/main "$OUT"; test "$(cat code/main)" != bad')
        checks = [package, *(Check(name, ("code/main",), 'cat "$PACKAGE/main" >>"$RUNS"', uses=("package",)) for name in ("a", "b"))]
        self.assertEqual(self.gate(checks, "--only", "a"), (1, ["package", "1"]))
        self.assertEqual(self.table["b"], "not run  no result yet")
        self.assertEqual(self.gate(checks), (0, ["1"]))
        self.commit({"code/main": "bad"})
        self.assertEqual(self.gate(checks), (1, ["package"]))
        self.assertEqual(self.table["a"], "not run  needs package to pass")

    def test_checks_see_only_the_commit(self) -> None:
        (self.root / "code/main").write_text("uncommitted")
        with mock.patch.dict(os.environ, {"MAKEFLAGS": "ONLY=x", "MUSTER_EXTRAS": "x"}):
            check = Check("reader", (), 'echo $(cat code/main) ${MAKEFLAGS:-} ${MUSTER_EXTRAS:-} >>"$RUNS"')
            self.assertEqual(self.gate([check]), (0, ["1"]))

    def test_the_file_that_a_variable_names_is_an_input(self) -> None:
        checks = [Check("reader", (), 'cat "$GIVEN" >>"$RUNS"', variables=("GIVEN",))]
        with mock.patch.dict(os.environ, {"GIVEN": str(self.folder / "given")}):
            for content, runs in (("a", ["a"]), ("a", []), ("b", ["b"])):
                (self.folder / "given").write_text(content)
                self.assertEqual(self.gate(checks), (0, runs))

    def test_idle_work_runs_beside_a_command_and_before_its_own(self) -> None:
        checks = [
            Check("waiting", (), 'until [ -s "$RUNS" ]; do sleep 0.1; done; echo waited >>"$RUNS"'),
            Check("built", (), 'echo command >>"$RUNS"', idle='chrt -p $$ | grep -o SCHED_IDLE >>"$RUNS"'),
            Check("broken", (), 'echo broken >>"$RUNS"', idle="false")]
        with contextlib.redirect_stdout(io.StringIO()):
            results = Results(self.root, checks, "")
            Runner(results, limit=60).run(list(results.checks), [])
        self.assertEqual((self.folder / "runs").read_text().split(), ["SCHED_IDLE", "waited", "command"])
        self.assertEqual([results.status(check.name)[0] for check in checks], ["passed", "passed", "failed"])

    @unittest.skipUnless(Path("/proc/self/autogroup").exists(), "the kernel has no autogroups")
    def test_idle_work_yields_to_other_sessions(self) -> None:
        own = Path("/proc/self/autogroup").read_text()
        check = Check("built", (), idle="timeout 10 sh -c 'until grep -q \"nice 19\" /proc/self/autogroup; do sleep 0.1; done'")
        self.assertEqual(self.gate([check])[0], 0)
        self.assertEqual(Path("/proc/self/autogroup").read_text(), own)

    def test_checks_that_share_a_build_folder_take_turns(self) -> None:
        checks = [
            Check("testing", (), 'sleep 0.5; echo tested >>"$RUNS"', clone="long"),
            Check("building", (), idle='echo built >>"$RUNS"', clone="long")]
        self.assertEqual(self.gate(checks), (0, ["tested", "built"]))

    def test_a_free_lane_goes_to_the_first_waiting_check(self) -> None:
        checks = [
            Check("built", (), idle="true"), Check("user", (), 'echo user >>"$RUNS"', uses=("built",)),
            Check("slow", (), 'until [ -L "$OUT/../../../../built" ]; do sleep 0.1; done'), self.CODE]
        self.assertEqual(self.gate(checks), (0, ["user", "code"]))

    def test_a_waiting_check_does_not_read_results(self) -> None:
        checks = [Check("slow", (), "sleep 0.5"), self.CODE]
        with contextlib.redirect_stdout(io.StringIO()):
            results = Results(self.root, checks, "")
            with mock.patch.object(results, "obstacle", wraps=results.obstacle) as obstacle:
                Runner(results).run(list(results.checks), [])
        # When the check is selected, and when it starts.
        self.assertEqual(obstacle.call_args_list.count(mock.call("code")), 2)

    def test_a_check_can_use_a_signal_that_the_runner_ignores(self) -> None:
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.SIG_IGN))
        check = Check("interrupted", (), """trap 'echo caught >>"$RUNS"' INT; kill -INT $$""")
        self.assertEqual(self.gate([check]), (0, ["caught"]))

    def test_a_command_that_hangs_fails(self) -> None:
        with contextlib.redirect_stdout(io.StringIO()):
            results = Results(self.root, [Check("hanging", (), "sleep 60")], "")
            Runner(results, limit=0).run(["hanging"], [])
        self.assertRegex(results.row("hanging"), "failed .*stopped after")

    def test_an_interrupted_check_has_no_result(self) -> None:
        checks = [self.CODE, Check("slow", (), 'test -e "$RUNS.resumed" || { kill -INT $PPID; sleep 60; }; echo slow >>"$RUNS"')]
        # A shell starts background jobs with SIGINT ignored.
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        self.assertEqual(self.gate(checks), (1, ["code"]))
        (self.folder / "runs.resumed").touch()
        self.assertEqual(self.gate(checks), (0, ["slow"]))


class TableTests(unittest.TestCase):
    results = Results(Path(__file__).resolve().parents[3], CHECKS, "")

    def test_every_pathspec_matches_a_file(self) -> None:
        pathspecs = {word for check in CHECKS for words in check.inputs for word in words.split() if not word.startswith(":!")}
        self.assertEqual([word for word in sorted(pathspecs) if not self.results.list_files(word)], [])

    def test_every_script_in_a_command_exists(self) -> None:
        paths = {path for check in CHECKS for path in re.findall(r"Tests/[\w/.-]+", f"{check.idle} {check.command}")}
        self.assertEqual([path for path in sorted(paths) if not self.results.list_files(path)], [])

    def test_a_check_uses_the_checks_whose_files_it_reads(self) -> None:
        for check in CHECKS:
            read = re.findall(r"\$(PACKAGE|IMAGE|PREVIOUS)\b", f"{check.idle} {check.command}")
            self.assertLessEqual({name.lower() for name in read}, set(check.uses), check.name)

    def test_only_ci_runs_the_test_suite(self) -> None:
        pattern = re.compile(r"\.ci/run|make test|swift test")
        self.assertEqual([check.name for check in CHECKS if pattern.search(check.idle + check.command)], ["ci"])

    def test_checks_use_only_earlier_ones(self) -> None:
        names = [check.name for check in CHECKS]
        self.assertEqual(len(names), len(set(names)))
        self.assertEqual([check.name for place, check in enumerate(CHECKS) if not set(check.uses) <= set(names[:place])], [])

    def test_a_page_of_the_manual_repeats_only_the_package_and_ci(self) -> None:
        self.assertEqual([name for name, files in self.results.files.items() if "config/manual/tasks.md" in files], ["package", "ci"])

    def test_an_adapter_is_an_input_for_its_own_broker_only(self) -> None:
        adapter = "Sources/Adapters/rabbitmq/adapter.escript"
        brokers = [broker for broker in ("kafka", "nats", "rabbitmq") if adapter in self.results.files[f"{broker}-faults"]]
        self.assertEqual(brokers, ["rabbitmq"])

    def test_the_core_is_an_input_of_every_check(self) -> None:
        core = "Sources/Cluster/Node/ClusterNode.swift"
        self.assertEqual([name for name, files in self.results.files.items() if core not in files], ["previous"])


if __name__ == "__main__":
    unittest.main()
