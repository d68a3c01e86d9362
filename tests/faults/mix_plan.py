# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Draws a mix of faults: rounds of steps, with a check after each round. Pure."""
import dataclasses
import random

from faults.mix_kinds import KINDS
from faults.mix_step import Kind, Reach, Step, Trait

# The number of steps in each round. A round of one step is a single fault, for which status's promise counts.
SHAPES = ((2,), (3,), (4,), (1, 1), (2, 1), (3, 1), (1, 2), (2, 2), (1, 1, 1))
PAUSES = (0.0, 5.0)
HOLDS = (0.2, 10.0)
LASTING_SHARE = 0.5

Plan = list[list[Step]]


def draw(chance: random.Random, hosts: tuple[str, ...]) -> Plan:
    """hosts: the writer, the other master, and the slaves. So a seed hits the same roles whichever master writes."""
    plan: Plan = []
    shape = chance.choice(SHAPES)
    for size in shape:
        lasting = [step for steps in plan for step in steps if step.lasts]
        # A last round of one harmless step would check nothing new.
        must_disturb = size == 1 and len(plan) == len(shape) - 1
        kinds = [each for each in KINDS if each.traits & Trait.DISTURBS or not must_disturb]
        plan.append(_draw_round(chance, kinds, hosts, size, lasting))
    return plan


def describe(plan: Plan) -> str:
    return " | check | ".join("; ".join(f"+{step.pause:.1f} s {step}" for step in steps) for steps in plan)


def _draw_round(chance: random.Random, kinds: list[Kind], hosts: tuple[str, ...], size: int,
                lasting: list[Step]) -> list[Step]:
    steps: list[Step] = []
    delay = 0.0  # Nothing may fit until a host is back, so each misfit puts the step off a little.
    while size:
        kind = chance.choices(kinds, [each.weight for each in kinds])[0]
        drawn = _draw_steps(chance, kind, hosts, delay + chance.uniform(*PAUSES) if steps else 0.0)
        in_place = lasting + _in_place_after(steps, drawn[0].pause)
        if all(_fits(step, in_place) for step in drawn):
            steps += drawn
            size, delay = size - 1, 0.0
        else:
            delay += 0.2
    return steps


def _draw_steps(chance: random.Random, kind: Kind, hosts: tuple[str, ...], pause: float) -> list[Step]:
    """Returns one step, and its remnant if that lasts."""
    host = chance.choice(hosts[1:] if kind.reach is Reach.REPLICA else (hosts[0], *hosts))
    peer = chance.choice([each for each in hosts if each != host])
    reached = {Reach.PAIR: (host, peer), Reach.ALL: hosts}.get(kind.reach, (host,))
    hold = chance.uniform(*HOLDS) if kind.is_held else 0.0
    step = Step(kind, host, peer, frozenset(reached), chance.choice(kind.variants), pause, hold)
    if not (kind.is_held and kind.can_last and chance.random() < LASTING_SHARE):
        return [step]
    if kind.remnant:
        return [step, Step(kind.remnant, host, peer, frozenset([host]), kind.remnant.variants[0], hold=None)]
    return [dataclasses.replace(step, hold=None)]


def _in_place_after(steps: list[Step], pause: float) -> list[Step]:
    found = []
    for step in reversed(steps):
        if step.lasts or step.hold > pause:
            found.append(step)
        pause += step.pause
    return found


def _fits(step: Step, in_place: list[Step]) -> bool:
    if any(other.kind is step.kind and other.hosts & step.hosts for other in in_place):
        return False
    halted = {host for other in in_place if other.has(Trait.HALTS) for host in other.hosts}
    if step.hosts <= halted and not (step.kind.is_external and step.kind.reach is Reach.ALL):
        return False
    # With two hosts gone for good, the cluster would owe nothing at any check.
    gone = [each for each in (step, *in_place) if each.lasts and each.has(Trait.LEAVES)]
    return len(gone) <= 1
