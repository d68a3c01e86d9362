# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""New C++ sources and headers pass clang-tidy, with the settings of .clang-tidy. Each is compiled by itself."""
import concurrent.futures
import os

from new_files import complaints, needed, only_new


def check(tree):
    paths = only_new(tree).cpp()
    if not paths:
        return []
    return complaints(["cmake", "--preset", "tidy"], tree.root) or findings(tree.root, "build/tidy", paths)


def findings(root, build, paths):
    """A new header is among the paths, so nothing is reported of the headers that a file includes."""
    tidy = [needed("clang-tidy"), "--quiet", "-p", build, "--header-filter=^$"]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return [line for lines in pool.map(lambda path: complaints([*tidy, path], root), paths) for line in lines]
