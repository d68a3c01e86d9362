# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Applies one break to the sources, compiles what it changes, and runs the tests that must notice it.
It changes the tree, so only tests/breaks/run calls it, in an overlay: python3 -m breaks.one_break NAME FOLDER"""
import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import sys

from breaks.rules import BREAKS, Break
from runner import lists
from runner.results import Journal
from runner.steps import CTest, Scope, Step

BUILD = pathlib.Path("build/release")
# -w: the precompiled headers do not fit -O0, and a break may leave a variable unused.
QUICKLY = "-O0 -g0 -w"
# The simulation is slow without optimisation, and runs on small stacks of its own.
OPTIMISED = "-g0 -w"
STEPS = {"component": "guards", "cluster": lists.SHORT_CLUSTER.name, "faults": lists.SHORT_CLUSTER.name}  # by folder


def change_sources(broken: Break) -> None:
    for name, text, instead in broken.changes:
        path = pathlib.Path(name)
        if text not in path.read_text():
            sys.exit(f"{name} does not contain {text!r}; correct tests/breaks/rules.py")
        path.write_text(path.read_text().replace(text, instead))


def build(targets: list[str], options: str) -> None:
    """Runs the commands that ninja would run, with more options. With them in its own file it would rebuild all."""
    shutil.copy(BUILD / "build.ninja", BUILD / "dry.ninja")  # a dry run of build.ninja ends at the rule that renews it
    plan = subprocess.check_output(["ninja", "-f", "dry.ninja", "-n", "-v", *targets], cwd=BUILD, text=True,
                                   env={**os.environ, "NINJA_STATUS": "run: "})
    for command in re.findall(r"^run: (.+)", plan, re.MULTILINE):
        if "VerifyGlobs.cmake" not in command:
            command = command.replace(" -MD ", f" {options} -MD ")
            command = command.replace(" -Wl,--dependency-file=", " -s -Wl,--dependency-file=")
            subprocess.run(command, shell=True, cwd=BUILD, check=True, env={**os.environ, "CCACHE_DISABLE": "1"})


def step_of_usual_list(tests: str) -> Step:
    """Returns the step that has these tests, changed so that it ends at the first failure."""
    kind = tests.partition("/")[0] if "/" in tests else "unit"
    [step] = (step for step in lists.LISTS["usual"] if step.name == STEPS.get(kind, kind))
    if isinstance(step, CTest):
        return dataclasses.replace(step, options=("--stop-on-failure",))
    return dataclasses.replace(step, options=("--exitfirst",), extra_lanes=0)


def main(name: str, folder: str) -> None:
    [broken] = (each for each in BREAKS if each.name == name)
    step = step_of_usual_list(broken.noticed_by)
    change_sources(broken)
    if step.name == "unit":
        build([broken.noticed_by.partition(".")[0]], QUICKLY)
    elif step.name == "simulation":
        build(["simulation"], OPTIMISED)
    else:
        build(["programs", "dialect_probe", "copy_probe"], QUICKLY)
        stage = os.environ["MMM_STAGE"] = os.path.join(folder, "stage")
        subprocess.run(["cmake", "--install", BUILD], env={**os.environ, "DESTDIR": stage}, stdout=subprocess.DEVNULL,
                       check=True)
    step.check(Scope(only=broken.noticed_by, lanes=1), Journal(os.path.join(folder, "results")))


if __name__ == "__main__":
    main(*sys.argv[1:])
