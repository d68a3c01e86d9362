# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Each run of a scenario as a test of pytest."""
import itertools

import pytest

from faults import ledger
from faults.catalogue import CATALOGUE
from faults.plan import Plan, fixed_plan, ledger_name
from faults.random_mix import RANDOM, RANDOM_AT_FULL_LOAD
from faults.runs import Lane
from mmmlab import servers

SCENARIOS = {scenario.name: scenario for scenario in (*CATALOGUE, RANDOM, RANDOM_AT_FULL_LOAD)}


def pytest_generate_tests(metafunc):
    path = metafunc.config.option.fault_plan
    plan = Plan.load(path) if path else fixed_plan(metafunc.config.option.ledger)
    cases = []
    labs = itertools.groupby(plan.runs, lambda run: (run[1], SCENARIOS[run[0]].lab_arguments))
    for number, (_, runs) in enumerate(labs):
        lab = pytest.mark.lab(f"faults-{number}", most=plan.in_one_lab)
        cases += [pytest.param(plan, SCENARIOS[name], server, seed, marks=lab,
                               id=f"{name}.{server}.{seed}" if path or name == RANDOM.name else f"{name}.{server}")
                  for name, server, seed in runs]
    metafunc.parametrize(("plan", "scenario", "server", "seed"), cases)


def work_text(work):
    """What the cluster did during a piece of everyday work."""
    moved = ["the writer moved"] if work["moved"] else []
    return f"{work['what']}: " + "; ".join([f"{work['interruption']} ms", *moved, *work["troubled"]])


def test_scenario(plan, scenario, server, seed):
    if reason := servers.why_unavailable(server):
        pytest.skip(reason)
    run = Lane(plan.rate, plan.cancel_ms).run(scenario, server, seed)
    print(f"{run.name} {server} seed {seed}: {run.told}", *run.notes, *map(work_text, run.works), sep="\n      ")
    if plan.ledger:
        ledger.add(plan.ledger, ledger.entry_of(run, ledger_name(server)))
    if run.broken and run.excuse:
        print(*run.broken, sep="\n")
        pytest.xfail(run.excuse)
    if run.broken:
        pytest.fail("\n".join(run.broken), pytrace=False)
