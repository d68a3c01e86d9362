# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Troubles that the cluster mends without new data, and without anybody's permission."""
import re

from faults.breakages import DATA
from faults.promise import slave_as_a_bystander
from faults.scenario import BOTH, LOSSLESS, scenario
from faults.stale_views import status_of
from support.lab_cluster import renaming


@scenario(servers=BOTH, longest=3)
def a_damaged_relay_log_is_fetched_again(scene):
    """Bytes of the slave's relay log are overwritten before they are applied."""
    scene.replica_sql("slave1", "STOP REPLICA SQL_THREAD")
    scene.writes_for(1)
    file, place = re.search(r"Relay_Log_File: (\S+)\s+Relay_Log_Pos: (\d+)", status_of(scene, "slave1")).groups()
    scene.shell("slave1", f"yes | head -c 300 | dd of={DATA}/{file} bs=1 seek={int(place) + 900} conv=notrunc")
    scene.replica_sql("slave1", "START REPLICA SQL_THREAD")
    scene.logs("slave1", "the relay log is damaged, and is fetched again")
    scene.assert_replicates("slave1", scene.writer_)


@scenario(longest=3)
def an_applier_that_gave_up_on_a_lock_goes_on(scene):
    """A reader holds a row on the slave until the SQL thread has stopped with a time-out."""
    limits = "STOP SLAVE; SET GLOBAL innodb_lock_wait_timeout = {}, GLOBAL slave_transaction_retries = {}; "
    scene.sql("slave1", limits.format(1, 0) + "START SLAVE")
    with scene.session("slave1", "BEGIN; SELECT COUNT(*) FROM app.writes LOCK IN SHARE MODE; DO SLEEP(5)"):
        scene.logs("slave1", ": starting it again")  # parallel workers report a deadlock
    scene.wait_for("the reader's end", lambda: "SLEEP" not in scene.sql("slave1", "SHOW PROCESSLIST"))
    scene.assert_replicates("slave1", scene.writer_)
    scene.sql("slave1", limits.format(50, 10) + "START SLAVE")


@scenario(longest=3)
def a_failure_expires_before_the_scheduler_sees_it(scene):
    """Pacemaker needs longer than failure-timeout to react, and the slave's server dies: it is started all the same."""
    scene.shell("slave1", "crm_attribute --name transition-delay --update 7s")
    scene.kill("slave1")
    scene.logs("slave1", "has overlooked that the server is gone", 90)
    scene.wait("mysqld=slave1:up", 90)
    scene.shell("slave1", "crm_attribute --name transition-delay --update 60ms")


@scenario(moves=1, servers=BOTH, lab=(*LOSSLESS, "--my-cnf", "log_bin_index=/var/log/mysql/list"), longest=12)
def the_index_of_the_binary_log_is_elsewhere(scene):
    """The writer dies with a commit that no replica has: that is rolled back, and the host is not quarantined."""
    scene.cut_replication(scene.writer_, scene.other, "slave1")
    waiting = "SELECT 1 FROM information_schema.PROCESSLIST WHERE STATE LIKE '%semi-sync ACK%' AND TIME > 0"
    scene.wait_for("a waiting commit", lambda: scene.sql(scene.writer_, waiting))
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.heal_replication(scene.writer_)
    scene.wait_back(scene.writer_)
    assert not scene.kept_apart and "rolled back" in scene.control("history", node=scene.writer_)


@scenario(servers=BOTH, longest=3)
def the_administrators_connection_is_taken_too(scene):
    """Clients hold all of the writer's connections, and a session of root the extra one: the agent gets in again."""
    writer = scene.writer_
    limit = int(scene.sql(writer, "SELECT @@max_connections"))
    scene.writes_for(10)  # mmm_mond has looked at the writer
    with scene.connections(limit):
        scene.finds("connections_exhausted")
        scene.shell(writer, "for i in 1 2 3; do timeout 40 sh -c 'until mysql -e \"DO SLEEP(40)\"; do sleep .5; done' "
                            ">/dev/null 2>&1 & done")
        scene.logs(writer, "the administrators' connection is in use too")
        sleepers = "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE INFO LIKE 'DO SLEEP%'"
        scene.wait_for("a login", lambda: scene.shell(writer, f'mysql -Ne "{sleepers}"; true').strip() == "3")
    scene.wait_for("the old limit", lambda: scene.shell(writer, "mysql -Ne 'SELECT @@max_connections'; true").strip()
                   == str(limit))
    scene.wait_for("the end of root's sessions", lambda: scene.sql(writer, sleepers) == "0", 60)


@scenario(longest=45, stops_writes="no replica acknowledges")
def waiting_commits_hold_all_connections(scene):
    """The only acknowledging replica has received a commit without semi-sync, and clients fill the server.
    The agent gets in, and acknowledges for the replica."""
    writer, other = scene.writer_, scene.other
    with slave_as_a_bystander(scene):
        scene.writes_for(10)  # mmm_mond has looked at the writer
        scene.signal(other, "STOP", "pacemaker-execd")  # no monitor repairs the replica yet
        scene.replica_sql(other, "STOP REPLICA; SET GLOBAL rpl_semi_sync_slave_enabled = 0; START REPLICA")
        with scene.connections(70):
            scene.wait_for("a full server", lambda: "Too many" in scene.new_log(writer))
            scene.shell(writer, "until mysql -e 'CREATE DATABASE IF NOT EXISTS waits'; do sleep .2; done "
                                ">/dev/null 2>&1 &")
            scene.logs(writer, "the administrators' connection is in use too")
            scene.signal(other, "CONT", "pacemaker-execd")
            scene.writes_go_on()
    scene.sql(writer, "DROP DATABASE IF EXISTS waits")


@scenario(longest=3)
def an_account_is_changed_back_before_its_host_has_looked(scene):
    """A login to the other master fails in the moment in which its account has another name: the warning ends."""
    other = scene.other
    scene.wait_for("a first look", lambda: 'value=""' not in scene.shell(
        other, "attrd_updater --query --name mmm-accounts-mysql || echo 'value=\"\"'"), 60)
    assert scene.signal(other, "STOP", "mmm-tries")
    scene.sql(other, f"SET sql_log_bin = 0; {renaming('mmm_replication', 'away')}")
    scene.why_says("needs a new login to", other)
    scene.sql(other, f"SET sql_log_bin = 0; {renaming('away', 'mmm_replication')}")
    scene.signal(other, "CONT", "mmm-tries")
    scene.why_is_silent_on("needs a new login to")


@scenario(longest=3)
def a_replica_cannot_note_that_it_fetches_again(scene):
    """The slave drops its relay log while it cannot write to /var/lib/mmm-ha: its warning ends when it can again."""
    scene.shell("slave1", "mount --bind -o ro /var/lib/mmm-ha /var/lib/mmm-ha")
    scene.cut_replication("slave1", scene.writer_)
    scene.sql("slave1", "STOP SLAVE; START SLAVE")
    scene.wait_for("the warning", lambda: scene.attribute("slave1", "mmm-unproven-mysql"))
    scene.heal_replication("slave1")
    scene.assert_replicates("slave1", scene.writer_)
    scene.shell("slave1", "umount /var/lib/mmm-ha")
    scene.wait_for("the end of the warning", lambda: not scene.attribute("slave1", "mmm-unproven-mysql"))


@scenario(longest=3)
def a_mistyped_rebuild_keeps_no_server_down(scene):
    """Somebody sets rebuild=on, and the slave's server dies: it is started again, with a warning."""
    scene.shell("slave1", "crm_resource --resource mysql --set-parameter rebuild --parameter-value on")
    scene.logs("slave1", "set it to manual or auto")
    scene.wait("settled")
    scene.kill("slave1")
    scene.wait_back("slave1", 40)
    scene.shell("slave1", "crm_resource --resource mysql --delete-parameter rebuild")
