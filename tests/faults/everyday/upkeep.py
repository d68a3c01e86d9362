# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Care for servers: logs, checks, time zones, restarts."""
from faults.everyday.own_log import follows_on
from faults.scenario import BOTH, MARIADB, scenario

ALL = "--all-databases"


@scenario(servers=BOTH, longest=3)
def logs_are_rotated(scene):
    """What cron does with logs: Debian's logrotate rules, FLUSH LOGS, PURGE on the writer, a short expiry."""
    expire = "binlog_expire_logs_seconds"
    for node in scene.nodes:
        with scene.work("logrotate and new logs", node):
            scene.shell(node, "sed 's/minsize.*/minsize 1/' /etc/logrotate.d/mariadb >/run/rotate; chmod 644 /run/rotate; "
                              "logrotate --force --state /run/rotate.state /run/rotate || logrotate --force --state /run/rotate.state /run/rotate 2>&1 | head -5 >&2")
            scene.sql(node, "FLUSH LOGS")
            scene.sql(node, "FLUSH BINARY LOGS; FLUSH RELAY LOGS" if node != scene.writer_ else "FLUSH BINARY LOGS")
    with scene.work("old binary logs purged on the writer"):
        scene.sql(scene.writer_, "PURGE BINARY LOGS BEFORE NOW()")
    before = {node: scene.sql(node, f"SELECT @@global.{expire}") for node in scene.nodes}
    for node in scene.nodes:
        with scene.work("logs expire after a second", node):
            scene.sql(node, f"SET GLOBAL {expire} = 1")
            scene.writes_for(2)
            scene.sql(node, "FLUSH BINARY LOGS")
            scene.sql(node, f"SET GLOBAL {expire} = {before[node]}")


@scenario(servers=(MARIADB,), longest=3)
def tables_are_checked_and_upgraded(scene):
    """mariadb-upgrade and mariadb-check on each host, the replicas first, as after an upgrade and as cron does it."""
    for node in ("slave1", scene.other, scene.writer_):
        with scene.work("mariadb-upgrade --force", node):
            scene.shell(node, "mariadb-upgrade --force >/var/log/upgrade.log 2>&1")
            follows_on(scene, node)
        with scene.work("mariadb-check with repair, optimize and analyze", node):
            for what in ("--auto-repair --check", "--analyze", "--optimize"):
                scene.shell(node, f"mariadb-check {ALL} {what} >/var/log/check.log 2>&1")
            follows_on(scene, node)


@scenario(moves=1, servers=BOTH, longest=3)
def time_zones_on_each_host(scene):
    """mysql_tzinfo_to_sql | mysql on each host, as installation guides say: on a replica it writes to tables of the system."""
    tool = "mysql_tzinfo_to_sql" if not scene.is_mariadb else "mariadb-tzinfo-to-sql"
    for node in ("slave1", scene.other, scene.writer_):
        with scene.work("time zones", node):
            scene.shell(node, f"{tool} /usr/share/zoneinfo/Europe 2>/dev/null | mysql --force mysql 2>&1 | head -3 >&2")
            follows_on(scene, node)
    with scene.work("a move after time zones"):
        scene.move_to(scene.other)


@scenario(moves=1, servers=BOTH, longest=5, restarts=4)
def shutdown_typed_by_hand(scene):
    """SHUTDOWN in a session, mysqladmin shutdown: the cluster starts the server again, and another writer is there meanwhile."""
    for node in ("slave1", scene.other, scene.writer_):
        for how in ("mysql -e SHUTDOWN", "mysqladmin shutdown") if node == "slave1" else ("mysql -e SHUTDOWN",):
            with scene.work(how.rsplit("/", 1)[-1], node):
                scene.shell(node, how)
                scene.writes_for(2)
