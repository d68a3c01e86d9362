# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes results.md, and the overview in docs/reliability.md, of the ledger."""
import os
import textwrap

from support.lab_cluster import REPOSITORY

from faults.ledger import grouped, total

MIX = "random-mix"
RELIABILITY = os.path.join(REPOSITORY, "docs", "reliability.md")
RESULTS = os.path.join(REPOSITORY, "tests", "faults", "results.md")
README = os.path.join(REPOSITORY, "README.md")
BEGIN, END = "<!-- ledger: begin -->", "<!-- ledger: end -->"
HEAD = ("server", "scenarios", "ran on this state", "runs", "failed", "acknowledged", "lost", "twice", "two writers",
        "longest s without writes", "runs on other states", "failed there")
OVERVIEW = ("server", "scenarios", "passed", "failed", "never ran", "ran on today's sources", "runs of mixed faults", "failed")
MOST_FOR_A_LINE = 5  # of a server's scenarios; more have a column in the table by scenario
WIDTH = 120


def row(*cells):
    return "| " + " | ".join(map(str, cells)) + " |"


def table(head, rows):
    return "\n".join([row(*head), "|" + "---|" * len(head), *rows])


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
             ("not run on this state", ["all"] if missing and missing == names else [f"`{name}`" for name in missing]
              if len(missing) <= MOST_FOR_A_LINE else [f"{len(missing)} scenarios, see below"]))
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
    return "\n\n".join(filter(None, [heading(entries, state), table(HEAD, rows), "\n".join(told)]))


def last_results(entries, state):
    """(scenario, server) -> the entry of this state, or else that of the state on which the scenario ran last."""
    groups = grouped(entries, lambda entry: (entry.scenario, entry.server))
    return {key: max(group, key=lambda entry: (entry.state == state, entry.last)) for key, group in groups.items()}


def overview(entries, catalogue, state):
    """A scenario has failed when any of its runs on its last state has."""
    last = last_results(entries, state)

    def line(server, names):
        ran = [last[name, server] for name in names if (name, server) in last]
        failed = sum(1 for entry in ran if entry.failed)
        mixed = last.get((MIX, server))
        return row(server, len(names), len(ran) - failed, failed, len(names) - len(ran), sum(entry.state == state for entry in ran),
                   *((mixed.runs, mixed.failed) if mixed else (0, "-")))
    rows = [line(server, names) for server, names in sorted(catalogue.items()) if len(names) > MOST_FOR_A_LINE]
    return table(OVERVIEW, rows)


def by_scenario(entries, catalogue, state):
    last = last_results(entries, state)
    servers = sorted(server for server, names in catalogue.items() if len(names) > MOST_FOR_A_LINE)

    def cell(name, server):
        entry = last.get((name, server))
        if not entry:
            return "not run" if name in catalogue[server] else ""
        told = f"**{entry.failed} of {entry.runs} failed**" if entry.failed else f"passed, {entry.longest_ms / 1000:.1f} s"
        return told if entry.state == state else f"{told} (`{entry.state}`)"
    names = dict.fromkeys(name for server in servers for name in catalogue[server])
    return table(("scenario", *servers), [row(name, *(cell(name, server) for server in servers)) for name in names])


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
