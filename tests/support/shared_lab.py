# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The lab that LAB names, kept up from one test to the next while they need the same kind of cluster."""
import glob
import os
import subprocess
import warnings

from support.lab_cluster import PROGRAM, REPOSITORY, LabError, lab

LOGS = os.path.join(REPOSITORY, "build", "logs")
UP_SECONDS = 900  # the server may have to be downloaded first

_arguments = None  # of `lab up`, while that lab is fit for another test


class SecondStart(UserWarning):
    """tests/run shows each one."""


def ensure(arguments):
    """Brings up a lab with these arguments of `lab up`, unless it is there."""
    global _arguments
    if _arguments == tuple(arguments):
        return
    remove()
    try:
        lab("up", *arguments, within=UP_SECONDS)
    except (LabError, subprocess.TimeoutExpired) as error:
        # The only second try of the tests: no check has run yet.
        path = save_logs(os.path.join(LOGS, f"{os.environ['LAB']}-did-not-come-up.log"))
        warnings.warn(f"the lab did not come up, and is started once more (see {path}): {error}", SecondStart)
        remove()
        lab("up", *arguments, within=UP_SECONDS)
    _arguments = tuple(arguments)


def spoil():
    """The next test gets a new lab."""
    global _arguments
    _arguments = None


def remove():
    spoil()
    lab("down")


def remove_all(prefix):
    """Also the second sites of a test, and what an interrupted test has left."""
    spoil()
    for path in glob.glob(os.path.join(os.environ.get("MMM_LAB_DIR") or "/var/tmp/mmm-lab", f"{prefix}*", "")):
        lab("down", name=os.path.basename(os.path.dirname(path)))


def save_logs(path):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "w", encoding="utf-8") as file:
        for command in ("status", "logs"):
            subprocess.run([PROGRAM, command], stdout=file, stderr=file, stdin=subprocess.DEVNULL, check=False)
    return path
