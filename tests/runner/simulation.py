# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Simulated clusters: the histories that once went wrong, those of real clusters, and a minute of new ones, other ones for
each commit: half of it with servers of MariaDB, half with those of MySQL."""
import subprocess
import time

from results import FAILED, PASSED, SKIPPED, Result, say, tell

SECONDS = 30  # of each family
FOUND = 1  # exit status of a simulation with histories that must not happen
PARTS = {"found": ["run", "--found", "--times", "100"], "real": ["compare"], "repeatable": ["repeatable"],  # of tests/simulation
         "new": ["run"], "new-mysql": ["run", "--server", "mysql"]}


def first_seed(commit):
    """Seeds that no other commit has had, as good as never."""
    return int(commit[:12] or "1", 16)


def run(commit, only, results, budget):
    for part, (program, *options) in PARTS.items():
        name = f"simulation/{part}"
        if only and only not in name:
            continue
        if budget.is_over():
            results.append(Result(name, SKIPPED, 0, budget.reason))
            continue
        is_new = part.startswith("new")
        if is_new:
            options = [*options, "--first", str(first_seed(commit)), "--for", f"{max(1, budget.at_most(SECONDS)):.0f}"]
        began = time.monotonic()
        done = subprocess.run(["nice", "-n", "10", f"tests/simulation/{program}", *options], stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        # A new seed searches. What it finds is seldom the work of the commit that happened to choose it, so that it is told
        # and fails nothing; as a file of tests/simulation/found it does, once it is mended.
        find = is_new and done.returncode == FOUND
        outcome = FAILED if done.returncode and not find else PASSED
        results.append(Result(name, outcome, time.monotonic() - began, done.stdout, find=find))
        tell(results[-1])
        if find:
            say("    " + done.stdout.strip().replace("\n", "\n    "))
