# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A plugin of pytest: each of xdist's workers is a lane with a lab of its own, which no run leaves behind."""
import os

import pytest

from runner.selection import group_of
from runner.steps import interrupt_on_signals
from support import shared_lab

NEEDS_ROOT = ("component/", "cluster/", "systems/", "faults/", "packages/", "builds/", "breaks/")
LAB_PREFIX = pytest.StashKey()


def pytest_configure(config):
    if worker := getattr(config, "workerinput", None):
        prefix = f"t{os.getppid():06x}{chr(ord('a') + int(worker['workerid'].removeprefix('gw')))}"
    else:
        prefix = f"t{os.getpid():06x}"
    os.environ["LAB"] = config.stash[LAB_PREFIX] = prefix
    interrupt_on_signals()


def pytest_itemcollected(item):
    if os.geteuid() != 0 and item.nodeid.startswith(NEEDS_ROOT):
        item.add_marker(pytest.mark.skip(reason="needs root, for namespaces of its own"))


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(item, nextitem):
    """Each group begins with a new lab, so its results do not depend on the lane that it gets."""
    if item.nodeid.startswith(NEEDS_ROOT) and (nextitem is None or group_of(nextitem) != group_of(item)):
        shared_lab.remove_all(item.config.stash[LAB_PREFIX])


def pytest_unconfigure(config):
    shared_lab.remove_all(config.stash[LAB_PREFIX])
