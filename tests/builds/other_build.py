# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of other builds share."""
import os
import subprocess

from faults.catalogue import CATALOGUE
from faults.plan import SEED
from faults.runs import Lane
from support.lab_cluster import RATE


def run(*argv, cwd=None, **environment):
    """Returns what the program has printed."""
    done = subprocess.run(argv, cwd=cwd, env={**os.environ, **environment}, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    errors = [line for line in done.stdout.splitlines() if "error" in line]
    if done.returncode:
        raise AssertionError("\n".join([f"{argv}: exit {done.returncode}", *errors[:40], done.stdout[-3000:]]))
    return done.stdout


def fail_over(server):
    """A switchover, a kill, a lost host and a clone under writes, with the programs that MMM_STAGE names."""
    [scenario] = (scenario for scenario in CATALOGUE if scenario.name == "a-move-a-kill-a-lost-host-and-a-clone")
    done = Lane(RATE).run(scenario, server, SEED)
    print(done.told, *done.notes, sep="\n")
    assert not done.broken, done.broken
