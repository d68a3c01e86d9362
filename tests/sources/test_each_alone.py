# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Each source compiles by itself. The usual build takes many in one go, where a file can use another's includes."""
import json
import os
import shlex
import subprocess

import pytest

from lint.tree import Tree
from support.stage import REPOSITORY

SOURCES = Tree.of_repository(REPOSITORY).matching(r"^(?!tests/|cmake/).*\.cpp$")


@pytest.fixture(scope="module")
def commands():
    """The preset dev has a command for each file. The simulation's commands for the same files are left out."""
    build = os.path.join(REPOSITORY, "build", "dev")
    with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
        return {entry["file"]: entry for entry in json.load(file) if " -o tests/" not in entry["command"]}


@pytest.mark.parametrize("source", SOURCES)
def test_compiles(source, commands):
    entry = commands[os.path.join(REPOSITORY, source)]
    words = shlex.split(entry["command"])
    output = words.index("-o")
    subprocess.run([*words[:output], *words[output + 2:], "-fsyntax-only"], cwd=entry["directory"], check=True)
