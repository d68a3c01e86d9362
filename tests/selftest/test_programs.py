# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests consist of can be started: each test module with what it imports, and programs from a plain shell."""
import glob
import os
import subprocess
import sys
import unittest

REPOSITORY = os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
PLAIN = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root"}
# As pytest does: the module's own folder comes first.
LOADING = """
import importlib, os, sys, unittest
sys.path.insert(0, sys.argv[1])
for module in sys.argv[2:]:
    try:
        importlib.import_module(module)
    except unittest.SkipTest:
        pass
"""


def said_by(*argv, **environment):
    """(exit status, output) of a Python program."""
    done = subprocess.run([sys.executable, "-B", *argv], cwd=REPOSITORY, env={**PLAIN, **environment}, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return done.returncode, done.stdout


class Everything(unittest.TestCase):
    def test_that_a_test_module_imports_is_there(self):
        modules = {}
        for path in glob.glob("tests/**/test_*.py", root_dir=REPOSITORY, recursive=True):
            modules.setdefault(os.path.dirname(path), []).append(os.path.basename(path).removesuffix(".py"))
        self.assertIn("tests/packages", modules)
        for folder, names in modules.items():
            with self.subTest(folder):
                self.assertEqual(said_by("-c", LOADING, folder, *names, PYTHONPATH="tests:tests/lab"), (0, ""))

    def test_that_is_a_program_finds_its_parts_by_itself(self):
        for program in ("tests/lab/lab", "tests/packages/build", "tests/bench/run", "tests/lab/get-server"):
            with self.subTest(program):
                status, said = said_by(program, "--help")
                self.assertNotIn("Traceback", said)
                self.assertIn(status, (0, 2), said)
