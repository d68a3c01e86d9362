# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the table of servers in results.md from the ledger."""
import os
import subprocess

from support.lab_cluster import REPOSITORY

from faults import record
from faults.ledger import PASSED

HEAD = ("server", "system", "in the lab", "upgrade in the lab", "on booted machines")
FOUR = ("a-move-a-kill-a-lost-host-and-a-clone", "the-four-without-semi-sync")
UPGRADES = ("a-new-release-host-by-host", "two-new-releases-host-by-host")
NAMES = {"mariadb": "MariaDB", "mysql": "MySQL"}
# What follows a server's name in the ledger.
SYSTEMS = {"": "Debian 12", "@debian-13": "Debian 13"}
MACHINES = "@machines"


def title(server):
    family, _, series = server.partition("-")
    return f"{NAMES[family]} {series}"


def verdict(results):
    if not results:
        return "-"
    passed = sum(1 for entry in results if entry.result == PASSED)
    return "passed" if passed == len(results) else f"{passed} of {len(results)} runs passed" if passed else "failed"


def share(results, scenarios):
    """Of a list that seldom runs as a whole."""
    if not results:
        return "-"
    failed = sum(1 for entry in results if entry.result != PASSED)
    return f"{len(results)} of {len(scenarios)} scenarios ran, and {f'{failed} failed' if failed else 'passed'}"


def scenarios_of_machines():
    return subprocess.run([os.path.join(REPOSITORY, "tests", "machines"), "--list"], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, text=True, check=True).stdout.split()


def table(entries, servers, upgrades, on_machines):
    """servers: in the order of the rows. upgrades: server -> the series that its scenario leads to. on_machines: the names of
    all scenarios for booted machines."""
    def results(server, scenarios):
        return [entry for entry in entries if entry.server == server and entry.scenario in scenarios]

    def cell(server, scenarios):
        return verdict(results(server, scenarios))

    def line(server, suffix):
        later = " and ".join(name.partition("-")[2] for name in upgrades.get(server, ()))
        upgrade = cell(server + suffix, UPGRADES)
        return record.row(title(server), SYSTEMS[suffix], cell(server + suffix, FOUR),
                          upgrade if upgrade == "-" else f"to {later}: {upgrade}",
                          "-" if suffix else share(results(server + MACHINES, on_machines), on_machines))
    return record.table(HEAD, [line(server, suffix) for server in servers for suffix in SYSTEMS
                               if not suffix or cell(server + suffix, FOUR) != "-"])
