# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""New Python files pass flake8, with the settings of .flake8."""
from new_files import complaints, needed, only_new


def check(tree):
    return findings(tree.root, only_new(tree).python())


def findings(root, paths):
    return complaints([needed("flake8"), *paths], root) if paths else []
