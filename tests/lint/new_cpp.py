# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""New C++ sources and headers pass clang-tidy, with the settings of .clang-tidy."""
import collections
import concurrent.futures
import json
import os
import pathlib
import re
import shlex

from new_files import complaints, needed, only_changed, only_new

# The analyzer follows each function's paths for a tenth of its usual steps, which would take a quarter of CI's time.
SHORT_ANALYSIS = ("-Xclang", "-analyzer-config", "-Xclang", "max-nodes=22500")


def check(tree):
    """MMM_LINT_SINCE names a commit that has passed. Files that have not changed since then are left out."""
    tree = only_new(tree)
    if since := os.environ.get("MMM_LINT_SINCE"):
        tree = only_changed(tree, since)
    paths = tree.cpp()
    if not paths:
        return []
    return (complaints(["cmake", "--preset", "tidy"], tree.root)
            or findings(tree.root, "build/tidy", suspects(pathlib.Path(tree.root), "build/tidy", paths)))


def batches(root, build, paths):
    """The paths by their target and its compiler options. A header goes with its source."""
    entries = json.loads((root / build / "compile_commands.json").read_text())
    commands = {each["file"]: each["command"] for each in entries}
    found = collections.defaultdict(list)
    for path in sorted(paths):
        if command := commands.get(str((root / path).with_suffix(".cpp"))):
            options, output = command.split(" -o ")
            found[output.split(".dir/")[0], options].append(path)
    return [(shlex.split(options)[1:], batch) for (_, options), batch in found.items()]


def suspects(root, build, paths):
    """Those that are not clean when a target's files are checked in one go. That reads the standard headers only
    once."""
    def clean(numbered):
        number, (options, batch) = numbered
        # Only with such a name does clang's analyzer look into the included sources.
        unit = root / build / f"UnifiedSource{number}.cpp"
        unit.write_text("".join(f'#include "{root / path}" // NOLINT\n' for path in batch))
        tidy = [needed("clang-tidy-22"), "--quiet", f"--header-filter=/({'|'.join(map(re.escape, batch))})$"]
        return [] if complaints([*tidy, unit, "--", *options, *SHORT_ANALYSIS], root) else batch

    largest_first = sorted(batches(root, build, paths), key=lambda each: -len(each[1]))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return sorted(set(paths).difference(*pool.map(clean, enumerate(largest_first))))


def findings(root, build, paths):
    """A new header is among the paths, so nothing is reported of the headers that a file includes."""
    tidy = [needed("clang-tidy-22"), "--quiet", "-p", build, "--header-filter=^$"]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return [line for lines in pool.map(lambda path: complaints([*tidy, path], root), paths) for line in lines]
