# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes README's table of servers of the ledger."""
from faults.ledger import total
from faults.record import row

HEAD = ("server", "a move, a killed writer, a lost host, a clone", "upgrade, host by host")
FOUR = ("a-move-a-kill-a-lost-host-and-a-clone", "the-four-without-semi-sync")
UPGRADES = ("a-new-release-host-by-host", "two-new-releases-host-by-host")
NAMES = {"mariadb": "MariaDB", "mysql": "MySQL"}


def outcome(entries):
    if not entries:
        return "not run"
    whole = total(entries)
    counted = f"{whole.lost} of {whole.acknowledged} writes lost" if whole.acknowledged else "no writes were counted"
    return f"{whole.passed} of {whole.runs} runs passed; {counted}"


def table(entries, servers, upgrades, state):
    """servers: in the order of the rows. upgrades: server -> the series that its scenario leads to."""
    def cell(server, scenarios):
        ran = [entry for entry in entries if entry.server == server and entry.scenario in scenarios]
        last = max(reversed(ran), key=lambda entry: (entry.state == state, entry.last), default=None)
        told = outcome([entry for entry in ran if entry.state == last.state])
        return f"{told} (earlier sources, `{last.state}`)" if last and last.state != state else told

    def line(server):
        family, _, series = server.partition("-")
        later = " and ".join(name.partition("-")[2] for name in upgrades.get(server, ()))
        return row(f"{NAMES[family]} {series}", cell(server, FOUR), f"to {later}: {cell(server, UPGRADES)}" if later else "")
    return "\n".join([row(*HEAD), "|" + "---|" * len(HEAD), *map(line, servers)])
