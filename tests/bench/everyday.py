# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands that an operator or a monitoring runs every day, at a usual size and at ten times that."""
import json
import tempfile

import size

RIVAL = "pcs status"
COMMANDS = (RIVAL, "mmm_control status", "mmm_control why", "mmm_control plan lose", "mmm_metrics",
            "mmm_config apply --this-host --yes")
TABLES, EVENTS, CONNECTIONS = 1000, 50, 500
RESULT = "/run/everyday.json"


def milliseconds(site, runs):
    """The median of each command on the primary. A command that fails gives no figure."""
    writer = site.writer()
    site.run_on(writer, "hyperfine", "--shell=none", "--warmup=1", f"--runs={runs}", f"--export-json={RESULT}",
                *COMMANDS, within=1200)
    results = json.loads(site.run_on(writer, "cat", RESULT))["results"]
    return {each["command"]: 1000 * each["median"] for each in results}


def at_size(site, times, runs):
    with size.tables_in_use(site, times * TABLES) as use_all:
        use_all()
        site.many(f"CREATE EVENT many.e{n} ON SCHEDULE EVERY 1 YEAR DO DO 1" for n in range(times * EVENTS))
        position = site.sql(site.writer(), "SELECT @@gtid_binlog_pos")
        for node in site.nodes:
            site.run_on(node, "mariadb", "-e", f"DO @@read_only AND MASTER_GTID_WAIT('{position}')", within=1200)
        site.wait_until_whole()
        with size.crowd(site, "idle", times * CONNECTIONS):
            return milliseconds(site, runs)


def measure(runs):
    """The heading and the rows of a table."""
    with tempfile.TemporaryDirectory() as folder:
        site = size.Site(folder, "mariadb-10.11")
        sizes = [at_size(site, times, runs) for times in (1, 10)]
    return (["ms", "usual size", "ten times that", f"`{RIVAL}` takes"],
            [[f"`{command}`", *(f"{took[command]:.0f}" for took in sizes),
              ", ".join(f"{took[RIVAL] / took[command]:.1f}x" for took in sizes) if command != RIVAL else ""]
             for command in COMMANDS])
