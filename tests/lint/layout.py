# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""C++ looks as clang-format 22 leaves it; other versions differ in details."""
import re
import shutil
import subprocess

from tree import Skip

TOOL = "clang-format-22"


def check(tree):
    if not shutil.which(TOOL):
        raise Skip(f"{TOOL} is not installed")
    return ill_formatted(TOOL, tree.root, tree.cpp())


def ill_formatted(tool, root, paths):
    """One line per file that clang-format would change."""
    if not paths:
        return []
    done = subprocess.run([tool, "--dry-run", "-Werror", *paths],
                          cwd=root, capture_output=True, text=True, check=False)
    named = re.findall(r"^(\S+?):(\d+):\d+: error:", done.stderr, re.MULTILINE)
    return [f"{path}:{line}: run {tool} -i {path}" for path, line in dict(reversed(named)).items()]
