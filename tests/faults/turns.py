# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Whose turn it is when there is no time for the whole catalogue. Pure."""
from faults.ledger import grouped

# Bringing a lab up takes as long as a short scenario. With more in a row, those of other labs would wait for hours.
IN_ONE_LAB = 12


def spoilers_last(jobs):
    """Of one kind of lab. A job that spoils its lab ends a batch, after which the lab is removed anyway."""
    ordered = [job for job in jobs if not job[0].spoils]
    for number, job in enumerate((job for job in jobs if job[0].spoils), 1):
        ordered.insert(number * IN_ONE_LAB - 1, job)
    return ordered


def longest_waiting_first(jobs, entries, state, name_of=lambda server: server):
    """jobs: (scenario, server, seed). Those that have not run on this state come first; among them, and among the others, the
    one whose last run is oldest. It takes the next ones that need the same lab with it. name_of: a server's name in the ledger."""
    known = grouped(entries, lambda entry: (entry.scenario, entry.server))

    def waited(job):
        own = known.get((job[0].name, name_of(job[1])), ())
        return any(entry.state == state for entry in own), max((entry.last for entry in own), default="")

    def company(job):
        return waited(job)[0], job[1], job[0].lab

    waiting, ordered = sorted(jobs, key=waited), []
    while waiting:
        places = [place for place, job in enumerate(waiting) if company(job) == company(waiting[0])][:IN_ONE_LAB]
        ordered += [waiting[place] for place in places]
        waiting = [job for place, job in enumerate(waiting) if place not in places]
    return ordered
