# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the summary in docs/reliability.md of the ledger."""
import os
import textwrap

from support.lab_cluster import REPOSITORY

from faults.ledger import grouped, total

MIX = "random-mix"
DOCUMENT = os.path.join(REPOSITORY, "docs", "reliability.md")
README = os.path.join(REPOSITORY, "README.md")
BEGIN, END = "<!-- ledger: begin -->", "<!-- ledger: end -->"
HEAD = ("server", "scenarios", "ran on this state", "runs", "failed", "acknowledged", "lost", "twice", "two writers",
        "longest s without writes", "runs on other states", "failed there")
WIDTH = 120


def row(*cells):
    return "| " + " | ".join(map(str, cells)) + " |"


def figures(entries, state):
    """The columns from "runs" on."""
    now = [entry for entry in entries if entry.state == state]
    other = [entry for entry in entries if entry.state != state]
    before = (sum(entry.runs for entry in other), sum(entry.failed for entry in other))
    if not now:
        return (0, *["-"] * 6, *before)
    whole = total(now)
    return (whole.runs, whole.failed, whole.acknowledged, whole.lost, whole.twice, whole.two_writers,
            f"{whole.longest_ms / 1000:.1f}", *before)


def failures(entries):
    """By name, with all runs among these entries: one that passed later takes no failure back."""
    totals = (total(group) for group in grouped(entries, lambda entry: entry.scenario).values())
    return [f"`{whole.scenario}` ({whole.failed} of {whole.runs})" for whole in totals if whole.failed]


def not_run(names, entries, state):
    ran = {entry.scenario for entry in entries if entry.state == state}
    return [name for name in names if name not in ran]


def remarks(server, names, entries, state):
    missing = not_run(names, entries, state)
    lists = (("failed on this state", failures(entry for entry in entries if entry.state == state)),
             ("failed on other states", failures(entry for entry in entries if entry.state != state)),
             ("not run on this state", ["all"] if missing and missing == names else [f"`{name}`" for name in missing]))
    return [textwrap.fill(f"* {server}, {what}: {', '.join(items)}.", WIDTH, subsequent_indent="  ", break_on_hyphens=False,
                          break_long_words=False) for what, items in lists if items]


def heading(entries, state):
    days = sorted(entry.last[:10] for entry in entries if entry.state == state)
    when = f"The last runs of its scenarios: {' to '.join(dict.fromkeys((days[0], days[-1])))}." if days else "Nothing has run on it."
    return f"State of the sources: `{state}`. {when}"


def summary(entries, catalogue, state):
    """catalogue: server -> names of its scenarios. What else the ledger knows of is told, too."""
    by_server = grouped(entries, lambda entry: entry.server)
    rows, told = [], []
    for server in sorted({*catalogue, *by_server}):
        names, own = catalogue.get(server, []), by_server.get(server, [])
        chosen = [entry for entry in own if entry.scenario != MIX]
        mixed = [entry for entry in own if entry.scenario == MIX]
        if names:
            rows.append(row(server, len(names), len(names) - len(not_run(names, own, state)), *figures(chosen, state)))
        elif chosen:
            rows.append(row(server, "-", len({entry.scenario for entry in chosen if entry.state == state}), *figures(chosen, state)))
        if mixed:
            rows.append(row(f"{server}, mixed faults", "-", "-", *figures(mixed, state)))
        told += remarks(server, names, own, state)
    table = [row(*HEAD), "|" + "---|" * len(HEAD), *rows]
    return "\n\n".join(filter(None, [heading(entries, state), "\n".join(table), "\n".join(told)]))


def with_summary(document, text):
    """The document with this text between its marks."""
    before, begun, rest = document.partition(BEGIN)
    _, ended, after = rest.partition(END)
    if not begun or not ended:
        raise ValueError(f"the document lacks {BEGIN} or {END}")
    return f"{before}{BEGIN}\n{text}\n{END}{after}"


def write_document(text, path=DOCUMENT):
    with open(path, encoding="utf-8") as file:
        document = with_summary(file.read(), text)
    with open(path, "w", encoding="utf-8") as file:
        file.write(document)
