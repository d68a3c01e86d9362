# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes results.md, and the overview in docs/reliability.md, of the ledger."""
import os

from support.lab_cluster import REPOSITORY

from faults.ledger import grouped, total

MIX = "random-mix"
MIXES = {MIX: "mixed faults", "random-mix-at-full-load": "mixed faults at full load"}
RELIABILITY = os.path.join(REPOSITORY, "docs", "reliability.md")
RESULTS = os.path.join(REPOSITORY, "tests", "faults", "results.md")
README = os.path.join(REPOSITORY, "README.md")
BEGIN, END = "<!-- ledger: begin -->", "<!-- ledger: end -->"
OVERVIEW = ("server", "scenarios", "passed with this version", "passed before its last repairs", "failed", "not run")
TOTALS = ("state", "last run", "runs", "failed", "acknowledged", "lost", "twice", "two writers")
MOST_FOR_A_LINE = 5  # of a server's scenarios; with more it has a row in the overview


def row(*cells):
    return "| " + " | ".join(map(str, cells)) + " |"


def table(head, rows):
    return "\n".join([row(*head), "|" + "---|" * len(head), *rows])


def overview(entries, catalogue, state):
    """catalogue: server -> names of its scenarios. A scenario has failed when any of its runs has, on whatever state.
    Mixed faults are counted by their runs."""
    known = {(entry.scenario, entry.server): entry for entry in entries}

    def lines(server, names):
        ran = [known[name, server] for name in names if (name, server) in known]
        now = sum(1 for entry in ran if not entry.failed and entry.state == state)
        failed = sum(1 for entry in ran if entry.failed)
        yield row(server, len(names), now, len(ran) - now - failed, failed, len(names) - len(ran))
        for name, title in MIXES.items():
            if mix := known.get((name, server)):
                passes = (mix.passed, 0) if mix.state == state else (0, mix.passed)
                yield row(f"{server}, {title}", mix.runs, *passes, mix.failed, "-")
    return table(OVERVIEW, [line for server, names in sorted(catalogue.items()) if len(names) > MOST_FOR_A_LINE
                            for line in lines(server, names)])


def by_state(entries, state):
    totals = sorted(map(total, grouped(entries, lambda entry: entry.state).values()), key=lambda entry: entry.last)
    return table(TOTALS, [row(f"`{whole.state}`" + (" (this tree)" if whole.state == state else ""), whole.last[:10], whole.runs,
                              whole.failed, whole.acknowledged, whole.lost, whole.twice, whole.two_writers) for whole in totals])


def by_scenario(entries, catalogue, state):
    """What else the ledger knows of is told, too."""
    results = {(name, server): "not run" for server, names in catalogue.items() for name in names}
    for entry in entries:
        told = f"**{entry.failed} of {entry.runs} failed**" if entry.failed else f"{entry.longest_ms / 1000:.1f} s"
        results[entry.scenario, entry.server] = told if entry.state == state else f"{told} (`{entry.state}`)"
    return table(("scenario", "on each server"), [row(name, "; ".join(f"{key[1]}: {results[key]}" for key in keys))
                                                  for name, keys in grouped(sorted(results), lambda key: key[0]).items()])


def with_summary(document, text):
    """The document with this text between its marks."""
    before, begun, rest = document.partition(BEGIN)
    _, ended, after = rest.partition(END)
    if not begun or not ended:
        raise ValueError(f"the document lacks {BEGIN} or {END}")
    return f"{before}{BEGIN}\n{text}\n{END}{after}"


def write_document(text, path):
    with open(path, encoding="utf-8") as file:
        document = with_summary(file.read(), text)
    with open(path, "w", encoding="utf-8") as file:
        file.write(document)
