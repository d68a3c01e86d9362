# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The linters for new files see the right files, and each finds a mistake with the project's settings."""
import json
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import new_cpp
import new_javascript
import new_python
from new_files import only_changed, only_new
from tree import Skip, Tree

REPOSITORY = pathlib.Path(__file__).resolve().parents[2]


class InAFolder(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="mmm-lint-")))

    def write(self, name, text):
        (self.root / name).write_text(text)
        return [name]


class TheNewFiles(InAFolder):
    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *arguments],
                       cwd=self.root, capture_output=True, check=True)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-m", "a change")

    def test_are_not_those_that_were_moved_and_then_rewritten(self):
        self.git("init")
        self.write("kept", "kept")
        self.write("old", "old")
        self.commit()
        self.git("tag", "base")
        self.git("mv", "old", "moved")
        self.commit()
        self.write("moved", "another text")
        self.write("committed", "new")
        self.commit()
        self.git("mv", "kept", "just moved")
        self.write("untracked", "newer")
        self.assertEqual(only_new(Tree.of_repository(self.root), "base").paths, ["committed", "untracked"])

    def test_that_have_changed_include_uncommitted_work(self):
        self.git("init")
        for name in ("same", "committed", "edited"):
            self.write(name, name)
        self.commit()
        self.git("tag", "base")
        self.write("committed", "another text")
        self.commit()
        self.write("edited", "another text")
        self.write("untracked", "new")
        changed = only_changed(Tree.of_repository(self.root), "base")
        self.assertEqual(changed.paths, ["committed", "edited", "untracked"])

    def test_are_unknown_without_the_history(self):
        self.git("init")
        with self.assertRaises(Skip):
            only_new(Tree.of_repository(self.root))


class AMistake(InAFolder):
    def setUp(self):
        super().setUp()
        for settings in (".clang-tidy", ".flake8"):
            shutil.copy(REPOSITORY / settings, self.root)

    def test_in_python_is_found(self):
        self.assertEqual(new_python.findings(self.root, self.write("good.py", "print(1)\n")), [])
        self.assertIn("F821", str(new_python.findings(self.root, self.write("bad.py", "print(one)\n"))))

    def test_in_javascript_is_found(self):
        self.assertEqual(new_javascript.findings(self.root, self.write("good.js", "document.body?.focus();\n")), [])
        self.assertIn("no-undef", str(new_javascript.findings(self.root, self.write("bad.js", "one();\n"))))

    def test_in_cpp_is_found_among_the_files_of_a_target(self):
        paths = [*self.write("good.cpp", "int one();\n"),
                 *self.write("bad.cpp", "int two()\n{\n    int* none = nullptr;\n    return *none;\n}\n")]
        self.write("compile_commands.json", json.dumps(
            [{"file": str(self.root / path), "command": f"clang++ -o {path}.dir/o"} for path in paths]))
        self.assertEqual(new_cpp.suspects(self.root, ".", paths), ["bad.cpp"])

    def test_in_cpp_is_found_but_not_in_an_included_header(self):
        self.write("compile_flags.txt", "-xc++\n")
        header = self.write("bad.h", "int BadName();\n")
        self.assertEqual(new_cpp.findings(self.root, ".", self.write("good.cpp", '#include "bad.h"\n')), [])
        self.assertIn("readability-identifier-naming", str(new_cpp.findings(self.root, ".", header)))


if __name__ == "__main__":
    unittest.main()
