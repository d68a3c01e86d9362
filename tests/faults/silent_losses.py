# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts that differ, or lack something, although their GTIDs look right."""
import contextlib
import shutil
import subprocess

from faults.commits import highest_gtid_number
from faults.host import switch_on
from faults.outsider import outsider
from faults.promise import let_acknowledge
from faults.scenario import ANY, AVAILABLE, BOTH, MYSQL, scenario
from support.lab_cluster import LabError

SNAPSHOT_PARTS = ("own/var/lib", "overlay/var-lib/upper/mmm-ha")
ADMINISTRATORS_WRITE = "SET @unused = 0 /*!50708 , GLOBAL super_read_only = {} */"


def compare_after_ring_writes(scene):
    """That ends the warning. The result "equal" would count as left behind."""
    scene.control("--strict", "compare")
    scene.why_is_silent_on("while it was read-only", 10)
    for node in scene.nodes:
        scene.run_on(node, "crm_attribute", "--node", node, "--name", "mmm-compared-mysql", "--delete")


@scenario(servers=BOTH, lab=AVAILABLE, longest=3)
def a_write_on_the_other_master_undoes_a_commit(scene):
    """A DBA corrects a row on the read-only master while the application changes it. status names host and table, until
    compare finds the hosts equal."""
    scene.sql(scene.writer_, "DROP TABLE IF EXISTS app.account; "
              "CREATE TABLE app.account (id INT PRIMARY KEY, balance INT, note CHAR(9)); "
              "INSERT INTO app.account VALUES (1, 100, 'old')")
    scene.assert_replicates(scene.writer_, scene.other)
    scene.wait_for("the row", lambda: scene.sql(scene.other, "SHOW TABLES FROM app LIKE 'account'") and
                   scene.sql(scene.other, "SELECT id FROM app.account"))
    scene.replica_sql(scene.other, "STOP REPLICA SQL_THREAD")
    scene.sql(scene.writer_, "UPDATE app.account SET balance = 250")
    scene.replica_sql(scene.other, f"{ADMINISTRATORS_WRITE.format(0)}; UPDATE app.account SET note = 'new'; "
                                   f"{ADMINISTRATORS_WRITE.format(1)}; START REPLICA SQL_THREAD")
    scene.why_says(scene.other, "while it was read-only (app.account)")
    status = scene.shell("slave1", "mmm_control status || true")
    assert not status.startswith("OK") and "app.account" in status, status
    assert "account" in scene.control("compare")
    scene.why_says(scene.other, "while it was read-only", within=1)
    scene.sql(scene.writer_, "UPDATE app.account SET balance = 250, note = 'both'")
    compare_after_ring_writes(scene)


def copy_disk(scene, node, source, target):
    for part in SNAPSHOT_PARTS:
        place = scene.lab_path("nodes", node, target, part)
        shutil.rmtree(place, ignore_errors=True)
        subprocess.run(["mkdir", "-p", place], check=True)
        subprocess.run(["cp", "-aT", "--sparse=always", scene.lab_path("nodes", node, source, part), place], check=True)


def take_snapshot(scene, node):
    """Of a running host, with a frozen server. That may take longer than the cluster bears."""
    scene.run_on(node, "pcs", "property", "set", "maintenance-mode=true")
    scene.writes_for(2)
    scene.freeze(node)
    with contextlib.suppress(subprocess.CalledProcessError):  # Pacemaker's temporary files come and go
        copy_disk(scene, node, "", "snapshot")
    with scene.at_once():
        scene.thaw(node)
    scene.writes_for(2)
    scene.run_on(node, "pcs", "property", "unset", "maintenance-mode")
    scene.wait("settled")
    scene.writes_for(2)


@scenario(moves=1, servers=BOTH, longest=13, timeouts=True, spoils=True)
def the_writer_is_reverted_to_a_snapshot(scene):
    """The writer's host boots from an earlier snapshot of its disk. MariaDB fetches its own transactions again; MySQL
    cannot, and gets no readers before its clone."""
    take_snapshot(scene, scene.writer_)
    scene.power(scene.writer_, "off")
    copy_disk(scene, scene.writer_, "snapshot", "")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    if not scene.is_mariadb:
        scene.kept_apart.append(scene.writer_)
    switch_on(scene, scene.writer_)
    if not scene.is_mariadb:
        scene.why_says("has lost transactions of its own", f"mmm_clone {scene.writer_}", within=10)
        assert not scene.readers_of(scene.writer_)


@scenario(moves=1, servers=(MYSQL,), longest=86, timeouts=True, spoils=True, stops_writes="the database is disabled")
def the_last_writer_lacks_its_last_writes(scene):
    """The database is started while the writer's host has a snapshot's data. That host is refused at once, and the
    other master takes over."""
    take_snapshot(scene, scene.writer_)
    scene.run_on("slave1", "pcs", "resource", "disable", "mysql-clone", "--wait=120", within=150)
    scene.power(scene.writer_, "off")
    copy_disk(scene, scene.writer_, "snapshot", "")
    scene.wait(f"node={scene.writer_}:fenced")
    scene.power(scene.writer_, "on")
    scene.wait(f"node={scene.writer_}:online")
    scene.run_on("slave1", "pcs", "resource", "enable", "mysql-clone")
    scene.wait(f"writer={scene.other}", 40)
    scene.why_says(": quarantined: ", "has lost transactions of its own")
    scene.kept_apart.append(scene.writer_)


@scenario(servers=BOTH, longest=3)
def a_replica_outside_has_a_members_address(scene):
    """An external semi-sync replica reaches the writer from the slave's address, as through a tunnel."""
    with outsider(scene) as stranger:
        scene.run_on(scene.writer_, "nft", "add table ip disguise; "
                     "add chain ip disguise in { type nat hook input priority 100; }; "
                     f"add rule ip disguise in ip saddr {stranger.address()} snat to {scene.address('slave1')}")
        let_acknowledge(scene, stranger, members=2)
        scene.why_says("a replica outside the cluster (server_id 50) acknowledges", within=20)
    scene.why_is_silent_on("a replica outside the cluster")
    scene.run_on(scene.writer_, "nft", "delete table ip disguise")


@scenario(servers=BOTH, lab=(*AVAILABLE, "--param", "flap_count=0"), longest=4, spoils=True)
def a_reset_that_no_monitor_sees(scene):
    """In maintenance the writer's log is reset, and its new GTIDs pass the old ones. The writer notices by itself, and
    both replicas are marked, also the one that is down."""
    scene.run_on(scene.other, "pcs", "node", "standby", "slave1")
    scene.wait("mysqld=slave1:down")
    scene.wait("settled")
    scene.run_on(scene.other, "pcs", "property", "set", "maintenance-mode=true")
    scene.writes_for(2)
    scene.replica_sql(scene.other, "STOP REPLICA")
    scene.replica_sql(scene.writer_, "STOP REPLICA")
    old = highest_gtid_number(scene, scene.writer_)
    scene.sql(scene.writer_, "RESET MASTER")
    while highest_gtid_number(scene, scene.writer_) <= old:
        scene.sql(scene.writer_, "DROP TABLE IF EXISTS app.none; " * 500)
    scene.run_on(scene.other, "pcs", "property", "unset", "maintenance-mode")
    for node in (scene.other, "slave1"):
        scene.why_says(node, "has used the same GTIDs for new transactions", within=20)
    scene.run_on(scene.other, "pcs", "node", "unstandby", "slave1")
    scene.wait("mysqld=slave1:up")
    for node in (scene.other, "slave1"):
        scene.follow_advice(node)
    scene.why_is_silent_on("binary log")


@scenario(servers=(MYSQL,), longest=3)
def a_server_that_starts_or_stops_is_offline(scene):
    """Whatever read_only is meanwhile, no application gets in. The server's own log of statements shows the order."""
    scene.shell("slave1", r"printf '[mysqld]\ngeneral_log\ngeneral_log_file=/var/log/mysql/all.log\n' "
                          ">/etc/mysql/conf.d/all.cnf")
    for _ in range(2):
        scene.run_on(scene.other, "pcs", "node", "standby", "slave1")
        scene.wait("mysqld=slave1:down")
        scene.run_on(scene.other, "pcs", "node", "unstandby", "slave1")
        scene.wait_back("slave1")
        scene.shell("slave1", "rm -f /etc/mysql/conf.d/all.cnf")
    modes = scene.shell("slave1", "grep -o 'offline_mode=O[NF]*' /var/log/mysql/all.log; rm /var/log/mysql/all.log")
    assert modes.split() == ["offline_mode=ON", "offline_mode=OFF", "offline_mode=ON"], modes
    assert scene.sql("slave1", "SELECT @@offline_mode") == "0"


@scenario(moves=2, servers=(MYSQL,), longest=65)
def a_flush_on_a_lost_master(scene):
    """A master logs a FLUSH that no other host gets, becomes the writer, and is lost: the cluster has a writer."""
    scene.run_on(scene.other, "nft",
                 "add table inet cut; add chain inet cut out { type filter hook output priority 0; }; "
                 f"add rule inet cut out ip daddr {{ {scene.address(scene.writer_)}, {scene.address('slave1')} }} "
                 "tcp sport 3306 drop")
    scene.freeze(scene.writer_)  # else the writer would be told of the FLUSH
    scene.sql(scene.other, "FLUSH PRIVILEGES")
    with contextlib.suppress(LabError):
        scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.wait(f"mysqld={scene.writer_}:up")
    scene.power(scene.other, "off")
    scene.wait(f"writer={scene.writer_}")
    scene.writes_go_on()
    switch_on(scene, scene.other)


@scenario(moves=ANY, servers=BOTH, longest=150, spoils=True, restarts=1)
def a_writer_without_state_files(scene):
    """The new writer cannot write to /var/lib/mmm-ha. Then both masters lose power, and only the writer returns."""
    for node in (scene.other, scene.writer_):  # its files may tell of a loss in an earlier scenario, until it opens
        scene.move_to(node)
    scene.shell(scene.other, "mount --bind -o ro /var/lib/mmm-ha /var/lib/mmm-ha")
    scene.move_to(scene.other)
    scene.writes_for(2)
    for node in (scene.other, scene.writer_):
        scene.power(node, "off")
    scene.power(scene.other, "on")
    scene.wait(f"writer={scene.other}", 90)
    scene.writes_go_on()
    switch_on(scene, scene.writer_)
