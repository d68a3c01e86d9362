# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Takes all systems through all trials, and makes the table and the plot."""
import concurrent.futures
import dataclasses
import math
import os
import random
import statistics

from rivals import trials
from rivals.systems import Galera, GroupReplication, HeartbeatMariadb, MmmHa, MmmHaOnMysql
from rivals.trials import EVENTS, LIMIT

FAILED = "failed requests in a switchover"
SYSTEMS = [(MmmHa, False), (MmmHaOnMysql, False),
           *((kind, tuned) for kind in (Galera, GroupReplication, HeartbeatMariadb) for tuned in (False, True))]


@dataclasses.dataclass
class Figures:
    title: str
    gaps: dict = dataclasses.field(default_factory=dict)  # event -> seconds
    lost: list = dataclasses.field(default_factory=list)  # rows of each trial; None without a writer to ask
    rates: list = dataclasses.field(default_factory=list)
    failed: list = dataclasses.field(default_factory=list)  # requests of each switchover


def measure_faults(system, times):
    figures = Figures(system.title)
    try:
        trials.renew(system)
        for event in EVENTS * times:
            gap, lost, failed = trials.trial(system, event)
            figures.failed += [failed] if event == "switchover" else []
            figures.gaps.setdefault(event, []).append(gap)
            figures.lost.append(lost)
    finally:
        system.lab("down")
    return figures


def measure_throughput(systems, times):
    """By title. The systems take turns, since the machine's speed drifts."""
    rates = {system.title: [] for system in systems}
    try:
        for system in systems:
            trials.renew(system)
            trials.sysbench(system, "prepare")
        for _ in range(times):
            for system in random.sample(systems, len(systems)):
                rates[system.title].append(trials.throughput(system))
    finally:
        for system in systems:
            system.lab("down")
    return rates


def measure(times, labs):
    systems = [kind(f"{os.environ['LAB']}{number}", tuned) for number, (kind, tuned) in enumerate(SYSTEMS)]
    # The systems with the shortest pauses always have the machine to themselves.
    slow = [system for system in systems if isinstance(system, HeartbeatMariadb)
            or not (system.tuned or isinstance(system, MmmHa))]
    with concurrent.futures.ThreadPoolExecutor(labs) as pool:
        shared = dict(zip(slow, pool.map(lambda system: measure_faults(system, times), slow)))
    results = [shared.get(system) or measure_faults(system, times) for system in systems]
    rates = measure_throughput([system for system in systems if not system.tuned], times)
    return [dataclasses.replace(each, rates=rates.get(each.title, [])) for each in results]


def seconds(value):
    return f"over {LIMIT}" if math.isinf(value) else f"{value:.{2 if value < 1 else 1 if value < 10 else 0}f}"


def cell(values, text):
    low, middle, high = (text(pick(values)) for pick in (min, statistics.median, max))
    return middle if low == high else f"{middle} ({low}..{high})"


def lost_rows(counts):
    unknown = counts.count(None)
    return f"{sum(filter(None, counts))}" + (f"; unknown in {unknown} of {len(counts)} trials" if unknown else "")


def table(results):
    """A head and rows."""
    return (["seconds without writes", *EVENTS, FAILED, "lost rows", "transactions a second"],
            [[each.title, *(cell(each.gaps[event], seconds) for event in EVENTS),
              cell(each.failed, "{:.0f}".format), lost_rows(each.lost),
              cell(each.rates, "{:.0f}".format) if each.rates else ""] for each in results])


def plot(results):
    """SVG: a column of bars for each event, all on one scale."""
    left, column, line, pixels_a_second = 200, 150, 24, 2.2
    parts = [f'<svg xmlns="http://www.w3.org/2000/svg" width="{left + column * len(EVENTS)}" '
             f'height="{line * (len(results) + 1) + 10}" font-family="sans-serif" font-size="12">',
             '<rect width="100%" height="100%" fill="white"/>']
    for x, words in zip((8, *range(left, left + column * len(EVENTS), column)), ("seconds without writes", *EVENTS)):
        parts.append(f'<text x="{x}" y="18" font-weight="bold">{words}</text>')
    for row, each in enumerate(results, 1):
        y, colour = 18 + row * line, "#1f6fb2" if each.title.startswith(MmmHa.name) else "#999"
        parts.append(f'<text x="8" y="{y}">{each.title}</text>')
        for place, event in enumerate(EVENTS):
            x, gap = left + place * column, statistics.median(each.gaps[event])
            width = max(1, round(min(gap, LIMIT) * pixels_a_second))
            parts.append(f'<rect x="{x}" y="{y - 12}" width="{width}" height="16" fill="{colour}"/>'
                         f'<text x="{x + width + 4}" y="{y}">{seconds(gap)}</text>')
    return "\n".join([*parts, "</svg>", ""])
