# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""CONTRIBUTING's commands for CMake alone, typed by a user who is not root."""
import os
import pathlib
import re
import shutil
import tempfile

from lint.tree import Tree
from other_build import fail_over, run
from support.stage import CLEAN_ENV, REPOSITORY

PATH = ":".join([*(os.path.dirname(shutil.which(tool)) for tool in ("g++", "cmake")), CLEAN_ENV["PATH"]])
AS_NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups",
             "env", "--ignore-environment", *(f"{name}={value}" for name, value in CLEAN_ENV.items()), f"PATH={PATH}")


def commands():
    text = pathlib.Path(REPOSITORY, "CONTRIBUTING.md").read_text()
    block = re.search(r"# With CMake alone\n.*?```console\n(.*?)```", text, re.DOTALL)[1]
    return [line.removeprefix("$ ").removeprefix("sudo ") for line in block.splitlines()]


def test_is_built_tested_and_installed_and_fails_over(monkeypatch):
    with tempfile.TemporaryDirectory(prefix="mmm-source-", dir="/var/tmp") as folder:
        os.chmod(folder, 0o755)
        sources, stage = pathlib.Path(folder, "mmm-ha"), pathlib.Path(folder, "stage")
        for path in Tree.of_repository(REPOSITORY).paths:
            (sources / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(os.path.join(REPOSITORY, path), sources / path)
        run("chown", "-R", "nobody", folder)
        # The Debian packages test the same optimisation.
        said = run(*AS_NOBODY, f"DESTDIR={stage}", f"CMAKE_CXX_COMPILER_LAUNCHER={sources}/tests/builds/unoptimised",
                   "sh", "-ec", "\n".join(commands()), cwd=sources)
        print(re.search(r"100% tests passed, 0 tests failed out of \d{4}", said)[0])
        run("chown", "-R", "root:root", stage)  # as after sudo
        monkeypatch.setenv("MMM_STAGE", str(stage))
        fail_over("mariadb-10.11")
