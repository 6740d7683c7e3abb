#!/usr/bin/env python3
"""usage: Tests/Tools/lint/test_lint.py

Runs Tests/Tools/lint in small repositories, and checks that it rejects each kind of bad file and each addition to its exemptions.
"""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

LINT = Path(__file__).resolve().parent
LIST = "Tests/Tools/lint/exempt.txt"
BAD_SHELL = "#!/bin/sh\nrm $1\n"
OTHER_BAD_SHELL = "#!/usr/bin/env bash\ncd /nowhere\nls\n"
UNTYPED = "def double(x):\n    return 2 * x\n"
RAW_TYPE = "class {} {{ java.util.List names; }}\n"


class LintTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.git("init")
        old = {"old": BAD_SHELL, "Sources/old.py": "import os\nLIMIT: int = 'none'\n", "Old.java": RAW_TYPE.format("Old")}
        self.commit(old | {LIST: "\n".join(old)})

    def git(self, *arguments):
        environment = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
        author = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
        subprocess.run(["git", *author, *arguments], cwd=self.root, env=environment, check=True, capture_output=True)

    def write(self, files):
        for path, text in files.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).write_text(text)

    def commit(self, files):
        self.write(files)
        self.git("add", "--all")
        self.git("commit", "--allow-empty", "--message", "Change files")

    def exempting(self, *paths):
        return {LIST: "\n".join(["Sources/old.py", "Old.java", *paths])}

    def expect(self, *faults):
        """Lint names these faults and no others. Returns all that it printed."""
        result = subprocess.run([sys.executable, "-B", LINT], cwd=self.root, capture_output=True, text=True)
        output = result.stdout + result.stderr
        found = [line for line in result.stderr.splitlines() if line.startswith("lint: ")]
        self.assertEqual((result.returncode, len(found)), (1 if faults else 0, len(faults)), output)
        for fault, line in zip(faults, found, strict=True):
            self.assertIn(fault, line, output)
        return output

    def test_scripts_and_styles_of_pages(self):
        self.write({"web/shared/one.js": "const one = 1;\n", "web/page/main.js": "console.log(one);\n", "web/a.css": "p { color: red; }\n"})
        self.expect()
        self.write({"web/page/main.js": "console.log(one.length);\n", "web/a.css": "p { colour: red; }\n"})
        self.expect("biome failed", "tsc failed")

    def test_good_files_may_use_exempt_ones(self):
        self.write({
            "Sources/new.py": "from old import LIMIT\n\nprint(LIMIT)\n", "Tests/untyped.py": UNTYPED, "new": '#!/bin/sh\nrm "$1"\n',
            "New.java": "class New { Old old; }\n"})
        self.expect()

    def test_ruff_checks_tests_and_scripts(self):
        self.write({"Tests/unused.py": "import os\n", "Tests/script": "#!/usr/bin/env python3\nimport sys\n"})
        output = self.expect("ruff failed")
        self.assertIn("Tests/unused.py", output)
        self.assertIn("Tests/script", output)

    def test_source_needs_types(self):
        self.write({"Sources/new.py": UNTYPED, "config/script": "#!/usr/bin/python3\n" + UNTYPED})
        output = self.expect("mypy failed")
        self.assertIn("Sources/new.py:1", output)
        self.assertIn("config/script:2", output)

    def test_shellcheck_checks_tests_and_scripts(self):
        self.write({"Tests/new": OTHER_BAD_SHELL, "Sources/new": BAD_SHELL, "new.sh": "rm $1\n"})
        output = self.expect("shellcheck failed")
        for path in ("Tests/new", "Sources/new", "new.sh"):
            self.assertIn(f"In {path} line", output)

    def test_a_warning_of_java_is_an_error(self):
        self.write({"New.java": RAW_TYPE.format("New")})
        self.assertIn("New.java:1: warning: [rawtypes]", self.expect("javac failed"))

    def test_no_line_can_be_added(self):
        self.write({"new": OTHER_BAD_SHELL} | self.exempting("old", "new"))
        self.expect("new cannot be added")
        self.commit({})
        self.commit({"README.md": "A later commit.\n"})
        self.expect("new cannot be added")

    def test_no_line_can_be_exchanged(self):
        self.git("rm", "old")
        self.commit({"new": OTHER_BAD_SHELL} | self.exempting("new"))
        self.expect("new cannot be added")

    def test_no_line_can_come_back(self):
        self.commit(self.exempting())
        self.expect("shellcheck failed")
        self.commit(self.exempting("old"))
        self.expect("old cannot be added")

    def test_a_deleted_list_cannot_begin_again(self):
        self.git("rm", LIST)
        self.commit({})
        self.commit({LIST: "old"})
        self.expect("old cannot be added", "ruff", "mypy", "javac")

    def test_the_exemption_moves_with_its_file(self):
        self.git("mv", "old", "moved")
        self.expect("there is no program old", "shellcheck failed")
        self.write(self.exempting("moved"))
        self.expect()
        self.commit({})
        self.expect()
        self.commit({"old": OTHER_BAD_SHELL} | self.exempting("moved", "old"))
        self.expect("old cannot be added")

    def test_a_copy_is_a_new_file(self):
        self.commit({"copy": BAD_SHELL} | self.exempting("old", "copy"))
        self.expect("copy cannot be added")

    def test_a_new_file_does_not_inherit_the_line_of_a_deleted_one(self):
        self.git("rm", "old")
        self.commit({})
        self.commit({"old": OTHER_BAD_SHELL})
        self.expect("old cannot be added")


if __name__ == "__main__":
    unittest.main()
