# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the overview in docs/reliability.md of the ledger."""
import collections
import os

from support.lab_cluster import REPOSITORY

from faults.ledger import FAILED, KNOWN_FAULT, PASSED

RELIABILITY = os.path.join(REPOSITORY, "docs", "reliability.md")
README = os.path.join(REPOSITORY, "README.md")
BEGIN, END = "<!-- ledger: begin -->", "<!-- ledger: end -->"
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
