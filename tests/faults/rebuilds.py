# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""With rebuild=auto the cluster gets back to full strength by itself, when that is safe."""
import contextlib
import os
import statistics
import time

from faults import ordinary_site
from faults.breakages import (AUTO, DATA, a_day_passes, after_a_kill, at_full_strength, by_hand, damage, empty,
                              purge_log, rebuilds_of, rebuilt, stop_appliers, stopped)
from faults.scenario import ANY, BOTH, scenario
from faults.scene import LabError

OLD_DATA = "ls -d /var/lib/.mmm-mysql-old* /var/lib/mysql/.mmm-old* 2>/dev/null; true"


def is_refused(scene, node, words):
    before = rebuilds_of(scene, node)
    scene.finds("rebuild_refused", node, words)
    scene.stays(3, "no rebuild", lambda: rebuilds_of(scene, node) == before and not scene.findings("host_rebuilding"))


@scenario(servers=BOTH, lab=AUTO, longest=3)
def an_empty_replica_is_rebuilt_once_a_day(scene):
    """The slave loses its data twice. Status, hooks and every history tell of the first rebuild; the second waits."""
    scene.run_on("slave1", "mmm_restore", "--remove-old")
    a_day_passes(scene)
    with rebuilt(scene, "slave1", "no system tables"):
        empty(scene, "slave1")
        scene.finds("automatic_rebuild", "slave1", "no system tables")
    assert rebuilds_of(scene, "slave1", scene.writer_)[-1] == rebuilds_of(scene, "slave1")[-1]
    assert any("finding_began automatic_rebuild" in scene.shell(node, "cat /var/log/told") for node in scene.nodes)
    assert not scene.shell("slave1", OLD_DATA)
    empty(scene, "slave1")
    is_refused(scene, "slave1", "less than a day")
    scene.run_on(scene.writer_, "mmm_clone", "slave1", within=240)


@scenario(servers=BOTH, lab=AUTO, longest=3)
def a_replica_that_lacks_a_tables_file_is_rebuilt(scene):
    """One file is deleted on the slave. Its server starts all the same, and stops at the table's next row."""
    a_day_passes(scene)
    scene.sql(scene.writer_, "CREATE TABLE app.gone (id INT PRIMARY KEY)")
    scene.wait_for("the table", lambda: scene.sql("slave1", "SHOW TABLES FROM app LIKE 'gone'"))
    with rebuilt(scene, "slave1", "a damaged table"):
        with stopped(scene, "slave1"):
            scene.shell("slave1", f"rm {DATA}/app/gone.ibd")
        scene.sql(scene.writer_, "INSERT INTO app.gone VALUES (1); DROP TABLE app.gone")


@scenario(servers=BOTH, lab=AUTO, longest=4)
def replicas_that_agree_are_not_rebuilt(scene):
    """Both SQL threads stop at a row that only the writer lacks. Nor does a clone of one vouch against the other."""
    a_day_passes(scene)
    stop_appliers(scene, (scene.other, "slave1"), "INSERT INTO app.drift VALUES (2)")
    scene.finds("writer_suspect", "mmm_control compare")
    assert "app.drift" in scene.shell("slave1", f"mmm_control compare {scene.other} slave1; true")
    assert "Warning: " in scene.run_on(scene.writer_, "mmm_clone", "slave1", within=240)
    scene.finds("old_data_kept", "slave1", "iB in /var/lib/")
    is_refused(scene, scene.other, "no other replica")
    by_hand(scene, scene.other, "SET sql_log_bin = 0; DELETE FROM app.drift WHERE id = 2")
    scene.replica_sql(scene.other, "START REPLICA SQL_THREAD")
    at_full_strength(scene)
    assert scene.shell("slave1", "find /var/lib/mysql /var/lib/.mmm* -path '*-kept/*' -name drift.ibd; true")
    for node in scene.nodes:
        scene.run_on(node, "mmm_restore", "--remove-old")
    scene.finds_no_more("old_data_kept")


@scenario(lab=(*AUTO, "--nodes", "M1,M2,slave1,slave2"), longest=3, restarts=2)
def two_broken_replicas_are_rebuilt_in_turn(scene):
    """Two of three SQL threads stop at a row that somebody has added: one copy at a time, and the old data stays."""
    a_day_passes(scene)
    nodes = (scene.other, "slave1")
    counts = {node: len(rebuilds_of(scene, node)) for node in nodes}

    def are_rebuilt():
        resources = scene.told_by_a_member("cibadmin", "--query", "--scope", "resources")
        assert not all(f"mmm-clone-{node}-to" in resources for node in nodes)
        return all(len(rebuilds_of(scene, node)) > counts[node] for node in nodes)
    stop_appliers(scene, nodes, "INSERT INTO app.drift VALUES (2)")
    scene.wait_for("both rebuilds", are_rebuilt, 300)
    at_full_strength(scene)
    for node in nodes:
        assert scene.shell(node, OLD_DATA).strip() == rebuilds_of(scene, node)[-1]["kept"]
        scene.run_on(node, "mmm_restore", "--remove-old")
        assert not scene.shell(node, OLD_DATA)


@scenario(servers=BOTH, lab=AUTO, longest=3, restarts=1)
def damage_counts_when_the_server_confirms_it(scene):
    """The slave's error log calls a sound table corrupted: no rebuild. Then a page of that table is overwritten."""
    a_day_passes(scene)
    rows = ", ".join(f"({number})" for number in range(2000))
    scene.sql(scene.writer_, "CREATE TABLE app.pages (id INT PRIMARY KEY, pad BINARY(200) DEFAULT 'x'); "
                             f"INSERT INTO app.pages (id) VALUES {rows}; CREATE TABLE app.ready (id INT PRIMARY KEY)")
    scene.wait_for("the rows", lambda: scene.sql("slave1", "SHOW TABLES FROM app LIKE 'ready'"))
    line = "0 [ERROR] InnoDB: File './app/pages.ibd' is corrupted"
    scene.shell("slave1", f'echo "{line}" >>/var/log/mmm-ha/mysql-mysql.log')
    is_refused(scene, "slave1", "no CHECK TABLE confirms it")
    with rebuilt(scene, "slave1", "damaged"):
        with stopped(scene, "slave1"):
            scene.shell("slave1", f": >/var/log/mmm-ha/mysql-mysql.log; cd {DATA}; rm -f ib_buffer_pool *.dblwr; "
                                  f"printf damaged | dd of=app/pages.ibd bs=1 seek={12 * 16384 + 5000} conv=notrunc")
        scene.wait_back("slave1")
        with contextlib.suppress(LabError):
            scene.sql("slave1", "SELECT MAX(pad) FROM app.pages")
    scene.sql(scene.writer_, "DROP TABLE app.pages, app.ready")


@scenario(servers=BOTH, lab=AUTO, longest=3)
def errant_writes_are_left_to_a_person(scene):
    """Somebody writes on the slave, and then its data is damaged: the cluster does not rebuild it."""
    a_day_passes(scene)
    by_hand(scene, "slave1", "CREATE TABLE app.errant (id INT PRIMARY KEY)")
    is_refused(scene, "slave1", "it has transactions that the writer lacks")
    damage(scene, "slave1")
    scene.finds("rebuild_refused", "damaged data", "it has transactions that the writer lacks")
    scene.run_on(scene.writer_, "mmm_clone", "slave1", within=240)


@scenario(lab=AUTO, longest=3)
def no_rebuild_goes_onto_the_wrong_disk(scene):
    """The slave's system tables are missing because their disk is not mounted: nothing is copied there."""
    a_day_passes(scene)
    with stopped(scene, "slave1"):
        scene.shell("slave1", f"cd {DATA} && mv mysql .disk && mkdir mysql && mount --bind .disk mysql")
    scene.wait("mysqld=slave1:up")
    at_full_strength(scene)
    with stopped(scene, "slave1"):
        scene.shell("slave1", f"cd {DATA} && umount mysql && rmdir mysql")
    is_refused(scene, "slave1", "mount the disk")
    scene.shell("slave1", f"cd {DATA} && mv .disk mysql")


@scenario(lab=AUTO, longest=3)
def data_that_cannot_be_read_is_not_taken_for_empty(scene):
    """All that the slave has left is a link to a database on a disk that is away: no rebuild until the link goes."""
    a_day_passes(scene)
    with rebuilt(scene, "slave1", "no system tables"):
        after_a_kill(scene, "slave1", f"find {DATA} -mindepth 1 -delete; ln -s /mnt/away/shop {DATA}/shop")
        is_refused(scene, "slave1", "unknown which transactions")
        scene.shell("slave1", f"rm {DATA}/shop")


@scenario(lab=AUTO, longest=3)
def a_rebuild_waits_for_a_second_replica_and_for_the_operator(scene):
    """The slave's SQL thread stops while only the slave acknowledges, and then a host is in maintenance."""
    a_day_passes(scene)
    maintenance = ("crm_attribute", "--node", scene.writer_, "--name", "maintenance")
    with rebuilt(scene, "slave1", "error 1032"):
        with stopped(scene, scene.other):
            stop_appliers(scene, ["slave1"])
            is_refused(scene, "slave1", "last replica")
            scene.run_on("slave1", *maintenance, "--update", "true")
        scene.wait_back(scene.other)
        is_refused(scene, "slave1", "an operator is at work")
        scene.run_on("slave1", *maintenance, "--delete")


@scenario(moves=1, servers=BOTH, lab=AUTO, longest=14)
def a_former_writer_gives_up_an_unconfirmed_statement(scene):
    """The writer dies with a CREATE TABLE that no replica has: the statement is saved, and the host rebuilt."""
    a_day_passes(scene)
    writer = scene.writer_
    logs = scene.sql(writer, "SELECT @@log_bin_basename")
    # Commits that wait would keep the statement out of the log.
    ordinary_site.stop_writes(scene)
    with rebuilt(scene, writer, "quarantined"), scene.session(writer, "LOCK TABLES app.writes READ; DO SLEEP(99)"):
        scene.wait_for("the lock", lambda: "User sleep" in scene.sql(writer, "SHOW PROCESSLIST"))
        scene.cut_replication(writer, scene.other, "slave1")
        with scene.session(writer, "CREATE TABLE app.unconfirmed (id INT PRIMARY KEY)"):
            scene.wait_for("the statement", lambda: scene.shell(writer, f"grep -l unconfirmed {logs}.*; true"))
            scene.kill(writer)
        scene.wait(f"writer={scene.other}")
        scene.heal_replication(writer)
    scene.shell(writer, "grep -l unconfirmed /var/lib/mmm-ha/archive/tail-*/*")


@scenario(moves=ANY, servers=BOTH, lab=AUTO, longest=90, timeouts=True)
def faults_interrupt_a_rebuild(scene):
    """The writer is killed during one rebuild of the slave, and the slave loses its power during the next."""
    for fault in (lambda: scene.kill(scene.writer()), lambda: power_cut(scene, "slave1")):
        a_day_passes(scene)
        with rebuilt(scene, "slave1", "no system tables"):
            empty(scene, "slave1")
            scene.finds("automatic_rebuild")
            fault()


def kill(scene, node):
    scene.kill(node)
    scene.wait_for(f"the loss of {node}", lambda: node in scene.not_online())


def power_cut(scene, node):
    scene.power(node, "off")
    scene.wait_for(f"the loss of {node}", lambda: node in scene.not_online())
    scene.power(node, "on")


def cut(scene, node):
    witness = next(name for name in scene.nodes if name != node)
    scene.net(node, "cut")
    scene.wait_for(f"the loss of {node}", lambda: "HARD_OFFLINE" in scene.control("show", node=witness))
    scene.net(node, "heal")


def kill_during_ddl(scene, _node):
    writer = scene.writer()
    turn = "DROP TABLE IF EXISTS app.ddl; CREATE TABLE app.ddl (id INT PRIMARY KEY); ALTER TABLE app.ddl ADD n INT;"
    with scene.session(writer, turn * 1000):
        scene.writes_for(1)
        kill(scene, writer)


def lose_a_row(scene, node):
    stop_appliers(scene, [node])


# With the cause of the rebuild that has to follow.
IN_A_ROW = {kill: None, power_cut: None, cut: None, kill_during_ddl: None,
            empty: "no system tables", damage: "damaged", purge_log: "purged", lose_a_row: "1032"}


@scenario(moves=ANY, servers=BOTH, lab=AUTO, longest=60, timeouts=True)
def faults_in_a_row_need_no_person(scene):
    """Each of eight kinds of faults in a random order (MMM_FAULTS_IN_A_ROW: more). All hosts are ONLINE after each."""
    deck, seconds = [], []
    for _ in range(int(os.environ.get("MMM_FAULTS_IN_A_ROW", len(IN_A_ROW)))):
        deck = deck or scene.random.sample(list(IN_A_ROW), len(IN_A_ROW))
        fault, writer = deck.pop(), scene.writer()
        cause = IN_A_ROW[fault]
        node = scene.random.choice([name for name in scene.nodes if not cause or name != writer])
        a_day_passes(scene)
        scene.note(f"{time.strftime('%H:%M:%S')} {fault.__name__} {node}")
        began = time.monotonic()
        if cause:
            with rebuilt(scene, node, cause):
                fault(scene, node)
        else:
            fault(scene, node)
            at_full_strength(scene)
        seconds.append(time.monotonic() - began)
        scene.writes_go_on()
    scene.note(f"full strength after {statistics.median(seconds):.0f} s (median), and {max(seconds):.0f} s at most")
    scene.run_on(scene.writer(), "mmm_control", "compare", within=240)
    for node in scene.nodes:
        scene.run_on(node, "crm_attribute", "--node", node, "--name", "mmm-compared-mysql", "--delete")
    scene.sql(scene.writer(), "DROP TABLE IF EXISTS app.ddl")
