# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster's records or a host's notes are deleted, outdated or cannot be written. That never permits a promotion.
The cases in which the last commits are gone for good are in tests/cluster/test_missing_witness.py."""
import json
import os
import pathlib
import re
import shutil
import time

from faults import evidence
from faults.configuration_copies import record_of
from faults.everyday.backups import held, hold
from faults.host import leave_the_last_writes_in_the_slaves_relay_log, lose_what_was_not_synced, switch_on
from faults.scenario import BOTH, FIRST_READY, LOSSLESS, ONLY_COPY, Either, scenario
from faults.scene import LabError
from faults.two_servers import VOTER_AND_SWITCH, await_two_copies, is_alone_on_record
from mmmlab.topology import ARBITER
from support.waiting import wait_until

TWO_AND_A_VOTER = ("--nodes", "M1,M2", "--third-vote", "voter", *LOSSLESS)
OWN_DISKS = (*LOSSLESS, "--layout", "mount")
NOTES = "/var/lib/mmm-ha"
MONITORS = 15  # seconds in which each host has had several


def is_open(scene, node):
    try:
        return scene.sql(node, "SELECT @@read_only") == "0"
    except LabError:
        return False


def section(scene, node, name):
    """Of the CIB."""
    return scene.run_on(node, "cibadmin", "--query", "--scope", name)


def why(scene, node):
    return scene.shell(node, "mmm_control why 2>&1 || true")


def lacking(scene, node):
    """How many acknowledged writes the server lacks."""
    return evidence.verify(scene, scene.run.log, [node]).lost


def all_are_closed(scene):
    for node in (scene.writer_, scene.other):
        assert not is_open(scene, node), f"{node} was promoted without {lacking(scene, node)} acknowledged writes"
    return True


def await_refusal(scene, candidate, missing):
    """Its reason names the missing host, and the way past it."""
    def is_refused():
        lines = why(scene, candidate).splitlines()
        return all_are_closed(scene) and any(missing in line and f"--accept-loss {candidate}" in line for line in lines)
    wait_until(is_refused, lambda: f"a refusal that names {missing}: {why(scene, candidate)}", 60, interval=1)


def stays_refused(scene, candidate, missing):
    """The first refusal may still be that of an earlier attempt."""
    await_refusal(scene, candidate, missing)
    scene.stays(MONITORS, "all masters closed", lambda: all_are_closed(scene))
    await_refusal(scene, candidate, missing)


def let_the_writer_commit_alone(scene):
    scene.cut_replication(scene.writer_, scene.other)
    scene.wait_for("the record that the writer is alone", lambda: is_alone_on_record(scene, scene.writer_), 60)
    scene.writes_go_on()


def delete_our_attributes(scene):
    """In one change, as configuration management deletes the node attributes and properties that it does not know."""
    scene.run_on("slave1", "cibadmin", "--delete-all", "--force",
                 "--xpath", "/cib/configuration//nvpair[starts-with(@name, 'mmm-')]")


@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, longest=150, stops_writes=ONLY_COPY)
def failover_after_the_records_were_removed(scene):
    """All attributes of mmm-ha are deleted. Then the writer's host is lost while the only other server with the last
    commits is down. The other master is refused, also after another deletion, until these hosts are back."""
    delete_our_attributes(scene)
    scene.wait_for("the term", lambda: "durability=lossless" in record_of(scene, scene.writer_), MONITORS)
    scene.cut_replication(scene.writer_, scene.other)
    scene.writes_go_on()
    with scene.around_fault("slave1", "double"):  # a double fault, for which status has promised nothing
        scene.lab("mysqld", "slave1", "stop")
        scene.power(scene.writer_, "off")
    stays_refused(scene, scene.other, "slave1")
    delete_our_attributes(scene)
    stays_refused(scene, scene.other, scene.writer_)
    scene.lab("mysqld", "slave1", "start")
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)


@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, lab=VOTER_AND_SWITCH, longest=133, stops_writes=ONLY_COPY)
def failover_after_a_restored_configuration(scene):
    """The writer commits alone. All hosts are shut down and get a cib.xml from before, as by pcs config restore. The
    other master starts first, and is refused until the writer is back."""
    def cib_of(node):
        return pathlib.Path(scene.lab_path("nodes", node, "own/var/lib/pacemaker/cib/cib.xml"))

    def saved_with_two_copies():
        text = cib_of(scene.other).read_text(encoding="utf-8")
        return record_of_writer in text and text

    await_two_copies(scene)
    record_of_writer = scene.attribute(scene.writer_, "mmm-writer-mysql")
    saved = scene.wait_for("the writer's term in cib.xml", saved_with_two_copies)
    let_the_writer_commit_alone(scene)
    hosts = (scene.other, scene.writer_, ARBITER)
    for node in hosts:
        scene.run_on(node, "pacemakerd", "--shutdown")
        scene.wait_for(f"the end of Pacemaker on {node}",
                       lambda node=node: not scene.shell(node, "pgrep -x pacemakerd || true"))
    for node in hosts:
        scene.power(node, "off")
        cib_of(node).write_text(saved, encoding="utf-8")
        cib_of(node).with_suffix(".xml.sig").unlink()
    for node in (ARBITER, scene.other):
        scene.power(node, "on")
    stays_refused(scene, scene.other, scene.writer_)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)
    await_two_copies(scene)


@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, lab=OWN_DISKS, longest=69, stops_writes=ONLY_COPY,
          restarts=1)
def no_notes_after_a_power_cut(scene):
    """The writer and the only replica with the last commits lose their power, and that replica boots without its notes.
    The other master is refused until the writer is back."""
    for node in scene.nodes:  # a new lab has just copied the servers' files
        scene.run_on(node, "sync", "--file-system", "/var/lib/mysql")
    leave_the_last_writes_in_the_slaves_relay_log(scene, scene.other)
    lose_what_was_not_synced(scene, "slave1", scene.writer_)
    shutil.rmtree(scene.lab_path("nodes", "slave1", "overlay/var-lib/upper/mmm-ha"))
    scene.power("slave1", "on")
    scene.wait("mysqld=slave1:up", 120)
    stays_refused(scene, scene.other, "slave1")
    scene.heal_replication(scene.other)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)


def move_away_from_a_full_system_disk(scene):
    """The former writer cannot note that it is a replica now. It boots with room, and with the notes that it had
    before."""
    scene.assert_replicates(scene.writer_, scene.other)
    scene.shell(scene.writer_, f"cp -a {NOTES} /run/notes && mount -t tmpfs -o size=64m tmpfs {NOTES} && "
                               f"cp -a /run/notes/. {NOTES} && ! cat /dev/zero >{NOTES}/filler")
    scene.move_to(scene.other)


def acknowledges(scene, node):
    return scene.sql(node, "SHOW STATUS LIKE 'Rpl_semi_sync_slave_status'").split()[1] == "ON"


@scenario(moves=1, servers=BOTH, longest=3, spoils=True)
def full_system_disk_stops_acknowledgements(scene):
    """A replica cannot write its notes: it does not acknowledge, and status names the directory. With room it
    acknowledges again."""
    def is_told():
        status = scene.status("slave1")
        return status["level"].upper() != "OK" and NOTES in json.dumps(status["warnings"])

    former = scene.writer_
    move_away_from_a_full_system_disk(scene)
    scene.wait_for(f"{former} not to acknowledge", lambda: not acknowledges(scene, former), MONITORS)
    scene.wait_for(f"status to name {NOTES}", is_told)
    assert not acknowledges(scene, former), f"{former} acknowledges again, and its disk is still full"
    scene.run_on(former, "rm", f"{NOTES}/filler")
    scene.wait_for(f"{former} to acknowledge", lambda: acknowledges(scene, former), 60)
    scene.wait_for(f"status not to name {NOTES}", lambda: not is_told(), 60)


@scenario(moves=Either(1, 2, FIRST_READY), servers=BOTH, longest=30, stops_writes=ONLY_COPY, restarts=1)
def full_system_disk_hides_a_power_cut(scene):
    """A former writer cannot write its notes, and it alone receives when both masters lose their power. It boots first:
    it has acknowledged nothing, or is refused until the writer is back."""
    former, writer = scene.writer_, scene.other
    move_away_from_a_full_system_disk(scene)
    with hold(scene, former, "LOCK TABLES app.writes READ"):  # what it receives stays in its relay log
        held(scene, former)
        scene.cut_replication(writer, "slave1")
        cut_at = time.time()
        scene.wait_for(f"writes that only {former} has acknowledged, unless it does not acknowledge",
                       lambda: scene.run.acknowledged()[-1] > cut_at + 1 or not acknowledges(scene, former))
        link = dict(re.findall(r"(\w+): (.*)", scene.sql(former, "SHOW SLAVE STATUS\\G")))
        for node in (former, writer):
            scene.power(node, "off")
    # A failing disk may leave a torn event instead, which would keep the host from a promotion for another reason.
    os.truncate(scene.lab_path("nodes", former, "own/var/lib/mysql", link["Relay_Log_File"]),
                int(link["Relay_Log_Pos"]))
    scene.power(former, "on")
    scene.wait_for("an opening or a refusal",
                   lambda: is_open(scene, former) or "--accept-loss" in why(scene, former), 60)
    if is_open(scene, former) and (lost := lacking(scene, former)):
        raise LabError(f"{former} was promoted without {lost} acknowledged writes")
    switch_on(scene, writer)
    scene.writes_go_on(120)


@scenario(moves=1, servers=BOTH, longest=11, spoils=True)
def configuration_management_drops_attributes(scene):
    """All attributes of mmm-ha are deleted in a healthy cluster. The term, set_offline, the result of a comparison and
    the mark of the backups come back by themselves, and then a failover needs nobody."""
    def behind_the_log(statement):
        if not scene.is_mariadb:
            statement = f"SET GLOBAL super_read_only=0; {statement}; SET GLOBAL super_read_only=1"
        scene.sql("slave1", f"SET sql_log_bin=0; {statement}")

    def forgotten():
        known = {"the term": "durability=lossless" in record_of(scene, writer),
                 "set_offline": scene.attribute("slave1", "mmm-admin-mysql") == "offline",
                 "the comparison": scene.findings("data_differs", "slave1"),
                 "the mark of the backups": backup_marks() == marks}
        return [what for what, is_known in known.items() if not is_known]

    def backup_marks():
        return set(re.findall(r'name="mmm-backups-mysql" value="([^"]+)"', section(scene, writer, "nodes")))

    writer = scene.writer_
    scene.shell(writer, "umask 077; mkdir /var/lib/backups; "
                        r"printf '[backup]\ndirectory=/var/lib/backups\n' >/etc/mmm-ha/backup.cnf")
    scene.sql(writer, "CREATE TABLE app.prices (id INT PRIMARY KEY)")
    scene.wait_for("the table", lambda: scene.sql("slave1", "SHOW TABLES FROM app LIKE 'prices'"))
    behind_the_log("INSERT INTO app.prices VALUES (1)")
    scene.run_on(writer, "mmm_backup", "--writer", within=300)
    scene.run_on(writer, "mmm_backup", "--archive-logs")
    marks = backup_marks()
    scene.shell(writer, "mmm_control compare || true")
    scene.control("set_offline", "slave1")
    scene.wait("state=slave1:ADMIN_OFFLINE")
    scene.writes_for(MONITORS)
    assert marks and not forgotten(), f"unknown before the deletion: {forgotten()}"

    delete_our_attributes(scene)
    wait_until(lambda: not forgotten(), lambda: f"the return of {', '.join(forgotten())}", 3 * MONITORS, interval=1)
    scene.wait("state=slave1:ADMIN_OFFLINE")
    scene.run_on(writer, "mmm_backup", "--archive-logs")

    behind_the_log("DELETE FROM app.prices")
    scene.control("set_online", "slave1")
    scene.wait(f"replicates=slave1:{writer}")
    scene.run_on(writer, "mmm_control", "--strict", "compare")
    scene.wait_until_whole()
    scene.power(writer, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    switch_on(scene, writer)
