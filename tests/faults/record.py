# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the overview of the ledger, and writes the tables of results.md."""
import collections
import os

from support.lab_cluster import REPOSITORY

from faults.ledger import FAILED, KNOWN_FAULT, PASSED

RESULTS = os.path.join(REPOSITORY, "tests", "faults", "results.md")
OVERVIEW = ("server", "runs", "passed", "failed by a known fault", "failed", "not run")
MOST_FOR_A_LINE = 5  # of a server's runs; with more it has a row in the overview


def row(*cells):
    return "| " + " | ".join(map(str, cells)) + " |"


def table(head, rows):
    return "\n".join([row(*head), "|" + "---|" * len(head), *rows])


def overview(entries, listed):
    """listed: (scenario, server, seed) of each run of the release test."""
    results = {(entry.scenario, entry.server, entry.seed): entry.result for entry in entries}
    by_server = collections.defaultdict(list)
    for run in listed:
        by_server[run[1]].append(results.get(run))
    large = {server: found for server, found in sorted(by_server.items()) if len(found) > MOST_FOR_A_LINE}
    large["other series"] = [result for server, found in by_server.items() if server not in large for result in found]
    return table(OVERVIEW, [row(server, len(found), *map(found.count, (PASSED, KNOWN_FAULT, FAILED, None)))
                            for server, found in large.items() if found])


def with_table(document, name, text):
    """The document with this text between the marks of the named table."""
    begin, end = f"<!-- ledger {name}: begin -->", f"<!-- ledger {name}: end -->"
    before, begun, rest = document.partition(begin)
    _, ended, after = rest.partition(end)
    if not begun or not ended:
        raise ValueError(f"the document lacks {begin} or {end}")
    return f"{before}{begin}\n{text}\n{end}{after}"


def write_table(name, text):
    with open(RESULTS, encoding="utf-8") as file:
        document = with_table(file.read(), name, text)
    with open(RESULTS, "w", encoding="utf-8") as file:
        file.write(document)
