# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The plan of a mix of faults, and the rule for when writes are due."""
import random

import pytest

from faults import mix_plan
from faults.mix_kinds import KINDS
from faults.mix_rule import Situation
from faults.mix_step import Reach, Step, Trait

HOSTS = ("M1", "M2", "slave1")
NAMED = {kind.name: kind for kind in KINDS}


def plan_of(seed, hosts=HOSTS):
    return mix_plan.draw(random.Random(seed), hosts)


def steps_of(seed):
    return [step for steps in plan_of(seed) for step in steps]


def after(*events):
    """Events are "+KIND@HOST" (begins), "-KIND@HOST" (ends), "KIND@HOST" (both) and "=WRITER" (steady writes)."""
    situation, steps = Situation("M1", "M2"), {}
    for event in events:
        if event[0] == "=":
            situation.steady(event[1:], set(HOSTS))
            continue
        key = event.lstrip("+-")
        name, _, where = key.partition("@")
        hosts = HOSTS if NAMED[name].reach is Reach.ALL else where.split(",")
        if event[0] != "-":
            steps[key] = Step(NAMED[name], hosts[0], hosts[-1], frozenset(hosts))
            situation.begin(steps[key])
        if event[0] != "+":
            situation.end(steps[key])
    return situation


def test_a_seed_hits_the_same_roles_whichever_master_writes():
    for seed in range(50):
        swapped = mix_plan.describe(plan_of(seed, ("M2", "M1", "slave1")))
        assert mix_plan.describe(plan_of(seed)) == swapped.replace("M1", "*").replace("M2", "M1").replace("*", "M2")


def test_each_kind_and_variant_is_drawn():
    assert len(NAMED) == len(KINDS)
    drawn = {(step.kind.name, step.variant) for seed in range(500) for step in steps_of(seed)}
    assert drawn == {(kind.name, variant) for kind in KINDS for variant in kind.variants}


def test_at_most_one_lasting_fault_takes_a_host_away():
    assert {sum(step.lasts and step.has(Trait.LEAVES) for step in steps_of(seed)) for seed in range(500)} == {0, 1}


def test_no_fault_of_all_hosts_lasts():
    assert not [step for seed in range(500) for step in steps_of(seed)
                if step.lasts and step.has(Trait.OCCUPIES) and step.kind.reach is Reach.ALL]


@pytest.mark.parametrize("events", [
    ["+power cut@M1"],
    ["+link cut@M1,M2"],
    ["power cut of all"],
    ["+power cut of all", "+power cut@M2", "-power cut of all"],
    ["+power cut of all", "+power cut@slave1", "-power cut of all"],
    ["+network outage", "+cut off@M1", "-network outage"],
    ["+power cut@M2", "server killed@M1"],
    ["power cut@slave1", "=M1", "+power cut@M1"],
    ["+power cut@M1", "=M2", "power cut@slave1"],
    ["+node in maintenance@slave1", "server killed@M1"],
    ["+cluster in maintenance", "firewall flushed"],
    ["cluster in maintenance", "=M1", "+power cut@M1"],
    ["+replication cut@M2"],
    ["+firewalls saved and reloaded", "+Corosync dead@M1"],
], ids=" ".join)
def test_writes_are_due(events):
    assert after(*events).excuse() == ""


@pytest.mark.parametrize(("events", "excuse"), [
    (["+power cut@M1", "+standby@slave1"], "no majority"),
    (["+link cut@M1,M2", "+standby@M2"], "no majority"),
    (["+power cut of all", "+power cut@M1", "-power cut of all"], "only the missing writer"),
    (["power cut@slave1", "+power cut@M1"], "only the missing writer"),
    (["server killed@M1", "+power cut@M2"], "only the missing writer"),
    (["+cluster in maintenance", "server killed@M1"], "maintenance forbids"),
    (["+node in maintenance@M1", "server killed@M1"], "maintenance forbids"),
    (["+cluster in maintenance", "+cut off@M1", "-cluster in maintenance"], "without a lease"),
    (["+replication cut@M1"], "wait for a replica"),
], ids=str)
def test_writes_may_wait(events, excuse):
    assert excuse in after(*events).excuse()


def test_only_faults_that_overlap_excuse_restarts_and_a_quarantine():
    apart = after("server stopped@M1", "=M2", "power cut@slave1")
    assert (apart.restarts, apart.may_quarantine, apart.may_flap) == (0, False, False)
    together = after("+power cut@slave1", "server stopped@M1")
    assert (together.restarts, together.may_quarantine) == (2, True)
    assert not after("+power cut@slave1", "server killed@M1").may_quarantine


def test_a_fourth_fault_excuses_flapping():
    assert [after(*["server killed@M2"] * count).may_flap for count in (3, 4)] == [False, True]
