# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Settings that somebody changes in a running server, and that the cluster relies on."""
from faults.scenario import BOTH, FIRST_READY, MARIADB, MYSQL, Either, scenario


def switch(scene, node, **settings):
    """SET GLOBAL; gives what the settings were."""
    before = {name: scene.sql(node, f"SELECT @@global.{name}") for name in settings}
    for name, value in settings.items():
        scene.sql(node, f"SET GLOBAL {name} = {value}")
    return before


@scenario(moves=1, servers=BOTH, longest=4)
def settings_for_speed(scene):
    """Somebody makes an import faster on the writer and forgets to take that back: sync_binlog, the flush of each commit, the
    format of the log, strict GTIDs. Its server dies after that."""
    fast = {"sync_binlog": 0, "innodb_flush_log_at_trx_commit": 2}
    if scene.is_mariadb:  # MySQL refuses another format while an applier runs
        fast |= {"binlog_format": "'MIXED'", "gtid_strict_mode": 0}
    with scene.work(f"{', '.join(fast)} changed on each host"):
        before = {node: switch(scene, node, **fast) for node in scene.nodes}
        scene.writes_for(15)
        scene.note(scene.control("why").strip())
    with scene.work("the writer killed with these settings"):
        scene.kill(scene.writer_)
        scene.writes_go_on()
    for node in scene.nodes:
        switch(scene, node, **{name: f"'{value}'" if not value.isdigit() else value for name, value in before[node].items()})


@scenario(moves=1, servers=BOTH, longest=16)
def semi_synchronous_replication_is_switched_off(scene):
    """Somebody switches it off on the writer because "it is slow", or on the replicas: it is on again, or writes go on, and the
    writer's server may die then."""
    with scene.work("semi-synchronous replication switched off on the writer"):
        scene.sql(scene.writer_, "SET GLOBAL rpl_semi_sync_master_enabled = 0")
        scene.wait_for("it to be on again", lambda: scene.sql(
            scene.writer_, "SELECT @@global.rpl_semi_sync_master_enabled") == "1", 60)
    with scene.work("the time-out of semi-synchronous replication shortened"):
        scene.sql(scene.writer_, "SET GLOBAL rpl_semi_sync_master_timeout = 10")
        scene.wait_for("the old time-out", lambda: scene.sql(
            scene.writer_, "SELECT @@global.rpl_semi_sync_master_timeout") != "10", 60)
    with scene.work("semi-synchronous replication switched off on both replicas"):
        for node in (scene.other, "slave1"):
            scene.sql(node, "SET GLOBAL rpl_semi_sync_slave_enabled = 0")
            scene.replica_sql(node, "STOP REPLICA IO_THREAD; START REPLICA IO_THREAD")
        scene.writes_go_on(90)
    with scene.work("the writer killed after that"):
        scene.kill(scene.writer())
        scene.writes_go_on()


@scenario(moves=1, servers=BOTH, longest=10)
def the_writer_is_closed_by_hand(scene):
    """A tool sets read_only=1 on the writer, and forgets to take it back."""
    with scene.work("read_only=1 on the writer"):
        scene.sql(scene.writer_, "SET GLOBAL read_only = 1")
        scene.writes_go_on()


@scenario(moves=Either(0, 1, FIRST_READY), servers=(MYSQL,), longest=3)
def a_server_in_offline_mode(scene):
    """offline_mode keeps applications out of the other master, for maintenance; the writer's server dies meanwhile: clients can
    write again, wherever that is."""
    with scene.work("offline_mode on the other master, the writer killed"):
        scene.sql(scene.other, "SET GLOBAL offline_mode = ON")
        scene.kill(scene.writer_)
        scene.writes_go_on()
        scene.sql(scene.other, "SET GLOBAL offline_mode = OFF")


@scenario(moves=0, servers=(MARIADB,), longest=3)
def replicas_get_new_settings(scene):
    """Parallel threads, a filter for a scratch database: set as manuals say, with the replica stopped for it."""
    for node in (scene.other, "slave1"):
        with scene.work("slave_parallel_threads changed", node):
            scene.sql(node, "STOP SLAVE; SET GLOBAL slave_parallel_threads = 8; SET GLOBAL slave_parallel_mode = 'conservative'; START SLAVE")
            scene.assert_replicates(node, scene.writer_)
