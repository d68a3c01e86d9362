# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A plugin of pytest: which of the collected tests run, and in which order."""
import collections
import fnmatch
import os

import pytest

from runner.results import NOT_RUN, Journal


def pytest_addoption(parser):
    parser.addoption("--listed", action="append", default=[], metavar="PATTERN",
                     help="run the tests whose names match, in the order of the patterns")
    parser.addoption("--only", default="", metavar="NAME", help="run the tests with NAME in their name")
    parser.addoption("--shard", default="1/1", metavar="I/N", help="run the I-th of N parts")
    parser.addoption("--fault-plan", metavar="FILE", help="the runs that `tests/run faults` has chosen")
    parser.addoption("--ledger", default="", metavar="FILE", help="enter the runs of the fault catalogue there")


def name_of(node_id):
    """cluster/test_walk.TheWalk.test_moves, or faults/a-planned-move.mysql-8.0. xdist appends @GROUP to an id."""
    path, _, case = node_id.partition("@")[0].partition("::")
    if path == "faults/test_catalogue.py" and case:
        return "faults/" + case.partition("[")[2].removesuffix("]")
    return ".".join(filter(None, [path.removesuffix(".py"), *case.split("::")]))


def grouped(items):
    """The tests by the name of their group. A group runs in one lane, so it can share its servers or its lab."""
    groups, seen = {}, collections.Counter()
    for item in items:
        if lab := item.get_closest_marker("lab"):
            name = f"{lab.args[0]}-{seen[lab.args[0]] // lab.kwargs.get('most', len(items))}"
            seen[lab.args[0]] += 1
        else:
            name = name_of(item.parent.nodeid if item.cls else item.nodeid).replace("]", "")  # xdist minds brackets
        groups.setdefault(name, []).append(item)
    return groups


def group_of(item):
    return item.get_closest_marker("xdist_group").args[0]


def listed(items, patterns):
    """A pattern without a test is an error, so that a renamed test cannot drop out of a list."""
    chosen = {}
    for pattern in patterns:
        matching = [item for item in items if fnmatch.fnmatchcase(name_of(item.nodeid), pattern)]
        if not matching:
            raise pytest.UsageError(f"no test matches {pattern}; correct tests/runner/lists.py")
        chosen.update(dict.fromkeys(matching))
    return list(chosen)


@pytest.hookimpl(tryfirst=True)  # before xdist reads the groups
def pytest_collection_modifyitems(config, items):
    options = config.option
    chosen = [item for item in items if os.environ.get("MMM_EVERYTHING") or not item.get_closest_marker("long")]
    if options.listed:
        chosen = listed(chosen, options.listed)
    groups = grouped([item for item in chosen if options.only in name_of(item.nodeid)])
    number, shards = map(int, options.shard.split("/"))
    earlier = Journal(options.journal).read() if options.journal else []
    done = {result.name for result in earlier if result.outcome != NOT_RUN}
    items.clear()
    for name, group in list(groups.items())[number - 1::shards]:
        for item in group:
            item.add_marker(pytest.mark.xdist_group(name))
        items += [item for item in group if name_of(item.nodeid) not in done]
