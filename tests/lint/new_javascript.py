# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""New JavaScript files pass ESLint, with the settings of .eslintrc.json."""
from new_files import complaints, needed, only_new

ESLINT = "eslint@8.57.1"  # from npm: Debian's 6.4 cannot read ?. and ??


def check(tree):
    return findings(tree.root, only_new(tree).matching(r"\.[cm]?js$"))


def findings(root, paths):
    return complaints([needed("npx"), "--yes", ESLINT, "--format=unix", *paths], root) if paths else []
