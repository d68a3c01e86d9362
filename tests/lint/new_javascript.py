# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""New JavaScript files pass ESLint, with the versions and settings of the folder eslint."""
import pathlib
import shutil
import tempfile

from new_files import complaints, needed, only_new

SETTINGS = pathlib.Path(__file__).with_name("eslint")


def check(tree):
    return findings(tree.root, only_new(tree).matching(r"\.[cm]?js$"))


def findings(root, paths):
    if not paths:
        return []
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(SETTINGS, folder, dirs_exist_ok=True)
        eslint = [f"{folder}/node_modules/.bin/eslint", "--config", f"{folder}/eslint.config.mjs"]
        return (complaints([needed("npm"), "install", "--engine-strict", "--no-audit", "--prefer-offline"], folder)
                or complaints([*eslint, *paths], root))
