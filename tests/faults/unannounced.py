# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the proof before a promotion relies on changes, and nobody tells the cluster: how much a replica can have, who
acknowledges, whether commits are synced, and which files hold the data."""
import concurrent.futures
import contextlib
import re

from faults import evidence
from faults.forgetting import MONITORS, OWN_DISKS, is_open, lacking, why
from faults.host import switch_on
from faults.process import SERVERS
from faults.promise import acknowledging_replicas
from faults.scenario import AVAILABLE, BOTH, FIRST_READY, MYSQL, ONLY_COPY, Either, scenario
from faults.scene import LabError
from support.waiting import wait_until

BOUND = "mmm-gone-mysql"
TEXTS = 6000  # rows of 2 kB, which take a quick machine 10 s to enter into a full-text index
SYNCS_OFF = "SET GLOBAL sync_binlog=0, GLOBAL innodb_flush_log_at_trx_commit=2"


def is_refused(scene, candidate):
    return f"--accept-loss {candidate}" in why(scene, candidate)


def opens(scene, candidate):
    """Waits for the cluster's decision. False for a refusal that lasts."""
    def decision():
        return "opens" if is_open(scene, candidate) else is_refused(scene, candidate)

    if wait_until(decision, lambda: f"an opening or a refusal: {why(scene, candidate)}", 120, interval=1) == "opens":
        return True
    with contextlib.suppress(LabError):
        scene.stays(MONITORS, f"{candidate} closed", lambda: not is_open(scene, candidate))
        return False
    return True


def has_bound(scene, node):
    asked = f"crm_attribute --node {node} --name {BOUND} --query --quiet 2>/dev/null || true"
    return bool(scene.shell(scene.writer_, asked).strip())


@contextlib.contextmanager
def client_paused(scene):
    scene.stop_clients()
    before = evidence.verify(scene, scene.run.log, scene.nodes)
    assert not before.lost and not before.wrong, f"before the fault: {before}"
    yield
    scene.start_client()


# A replica's bound

def texts_on(scene, node):
    return int(scene.sql(node, "SELECT COUNT(*) FROM app.texts"))


def make_a_table_with_slow_commits(scene):
    """InnoDB fills a full-text index in the last phase of a commit. Only the writer has it, so replicas stay quick."""
    scene.sql(scene.writer_, "CREATE TABLE app.texts (id INT PRIMARY KEY, body TEXT); SET sql_log_bin=0; "
                             "ALTER TABLE app.texts ADD FULLTEXT (body) WITH PARSER ngram")
    for node in (scene.other, "slave1"):
        scene.wait_for(f"the table on {node}", lambda node=node: scene.sql(node, "SHOW TABLES FROM app LIKE 'texts'"))


def commit_while_the_slave_leaves(scene):
    insert = (f"SET cte_max_recursion_depth={TEXTS}; INSERT INTO app.texts WITH RECURSIVE ids(id) AS "
              f"(SELECT 1 UNION ALL SELECT id + 1 FROM ids WHERE id < {TEXTS}) "
              "SELECT id, REPEAT(SHA2(id, 512), 16) FROM ids")
    with concurrent.futures.ThreadPoolExecutor() as client:
        commit = client.submit(scene.run_on, scene.writer_, "mysql", "-e", insert, within=300)
        scene.wait_for("the slave to apply the commit", lambda: commit.done() or texts_on(scene, "slave1"), 60)
        scene.run_on(scene.writer_, "crm_standby", "--node", "slave1", "--update", "on")
        scene.wait_for("the slave's bound", lambda: commit.done() or has_bound(scene, "slave1"), 60)
        was_too_quick = commit.done()
        commit.result()
    assert not was_too_quick, f"the commit had ended before the slave left: this machine needs more than {TEXTS} rows"


@scenario(moves=1, servers=(MYSQL,), longest=3)
def replica_leaves_during_a_slow_commit(scene):
    """Only the slave has acknowledged a commit, and goes into standby before the writer has finished it. The client
    gets its OK, and the writer's host is lost. The other master is refused until the slave is back, and fetches it."""
    with client_paused(scene):
        make_a_table_with_slow_commits(scene)
        scene.cut_replication(scene.writer_, scene.other)
        commit_while_the_slave_leaves(scene)
        scene.power(scene.writer_, "off")
        assert not opens(scene, scene.other), \
            f"{scene.other} was promoted with {texts_on(scene, scene.other)} of the {TEXTS} rows of a confirmed commit"
        scene.run_on(scene.other, "pcs", "node", "unstandby", "slave1")
        scene.wait(f"writer={scene.other}", 120)
        assert texts_on(scene, scene.other) == TEXTS
    scene.writes_go_on()
    switch_on(scene, scene.writer_)
    scene.sql(scene.other, "DROP TABLE app.texts")


@contextlib.contextmanager
def slave_outside_the_cluster(scene):
    """Its cluster services are stopped, and its server runs by its own unit, with semi-sync on."""
    unit = "mariadb" if scene.is_mariadb else "mysql"
    scene.run_on("slave1", "systemctl", "stop", "corosync")
    scene.wait_for("the slave's bound", lambda: has_bound(scene, "slave1"))
    scene.shell("slave1", f"systemctl unmask {unit} && systemctl start {unit}")
    scene.replica_sql("slave1", "SET GLOBAL rpl_semi_sync_slave_enabled=ON; START REPLICA")
    yield
    scene.shell("slave1", f"systemctl mask --now {unit} && systemctl start pacemaker")


def lose_the_writers_disk(scene):
    """Its host stays, for the quorum. The server is killed first: at an I/O error MariaDB may begin a shutdown, and
    after a shutdown the cluster waits for the last writer in any case."""
    with scene.around_fault(scene.writer_, "fail"):
        scene.signal(scene.writer_, "KILL", *SERVERS)
        scene.fail_disk_now(scene.writer_)


@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, lab=OWN_DISKS, longest=110, stops_writes=ONLY_COPY, restarts=1)
def absent_slave_acknowledges(scene):
    """The slave has left the cluster, and a DBA starts its server and its replication by hand. It alone has the last
    commits when the writer's disk fails. The cluster has told of that replica, and the other master is not promoted
    without those commits. When the slave has joined and the last writer is back, there is a writer."""
    def is_told():
        return re.search(r"outside the cluster \(slave1.* acknowledges", why(scene, scene.writer_))

    scene.run_on(scene.writer_, "sync", "--file-system", "/var/lib/mysql")  # a new lab has just copied these files
    with slave_outside_the_cluster(scene):
        scene.wait_for("two replicas that acknowledge", lambda: acknowledging_replicas(scene) == 2)
        told = None
        with contextlib.suppress(LabError):  # a loss is the worse fault, so look for that first
            told = wait_until(is_told, "a warning", MONITORS, interval=1, error=LabError)
        scene.cut_replication(scene.writer_, scene.other)
        scene.writes_for(2)
        lose_the_writers_disk(scene)
        if opens(scene, scene.other):
            lost = lacking(scene, scene.other)
            assert not lost, f"{scene.other} was promoted without {lost} acknowledged writes"
        assert told, "why has not told that slave1 acknowledges"
    scene.wait("node=slave1:online")
    scene.power(scene.writer_, "off")
    scene.wait(f"node={scene.writer_}:fenced")
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)
    scene.wait_back("slave1")
    scene.why_is_silent_on("a replica outside the cluster")


# Syncs

def leave_the_next_writes_to_the_other_master(scene):
    """Begins right after the writer has renewed its notes. If those told of transactions that the power cut takes, the
    writer would notice its loss by that luck."""
    def notes():
        return scene.run_on(scene.writer_, "cat", "/var/lib/mmm-ha/mysql-mysql.power")

    old = notes()
    scene.wait_for("the writer's next notes", lambda: notes() != old, 60)
    scene.cut_replication(scene.writer_, "slave1")
    scene.run_on(scene.writer_, "sync", "--file-system", "/var/lib/mysql")


def cut_the_masters_power(scene):
    scene.cut_power_at_once(scene.writer_, scene.other, unsynced=(scene.writer_,))


@scenario(moves=1, servers=BOTH, lab=(*OWN_DISKS, "--my-cnf", "sync_relay_log=1"), longest=87, stops_writes=ONLY_COPY,
          restarts=1)
def syncs_are_switched_off_for_an_import(scene):
    """SET GLOBAL has switched the writer's syncs off. Only the other master has the last commits when both masters lose
    their power. The last writer boots first, and is refused. The other master, whose relay log is synced, takes over
    with all commits, and the former writer is rebuilt."""
    scene.sql(scene.writer_, SYNCS_OFF)
    scene.why_says(f'{scene.writer_}: sync_binlog is "0"')
    leave_the_next_writes_to_the_other_master(scene)
    scene.writes_for(2)
    cut_the_masters_power(scene)
    scene.power(scene.writer_, "on")
    scene.wait(f"mysqld={scene.writer_}:up", 120)
    assert not opens(scene, scene.writer_), \
        f"{scene.writer_} was promoted alone, and lacks {lacking(scene, scene.writer_)} acknowledged writes"
    switch_on(scene, scene.other)
    scene.wait(f"writer={scene.other}", 120)
    scene.writes_go_on()
    scene.finds("data_unchecked", scene.writer_)
    scene.kept_apart.append(scene.writer_)  # its tables have commits that its binary log has lost
    scene.wait_back("slave1")


def gtids_since_the_start(scene, node):
    """(origin, number) of each. A server begins a binary log at each start."""
    newest = scene.sql(node, "SHOW MASTER STATUS").split()[0]
    events = scene.sql(node, f"SHOW BINLOG EVENTS IN '{newest}'")
    found = re.findall(r"GTID (\d+-\d+)-(\d+)" if scene.is_mariadb else r"GTID_NEXT= '([^:]+):(\d+)'", events)
    return [(origin, int(number)) for origin, number in found]


def highest_received(scene, node):
    """origin -> number"""
    status = scene.sql(node, "SHOW SLAVE STATUS\\G")
    field = re.search(r"(?:Gtid_IO_Pos|Retrieved_Gtid_Set): (.*?)\n\s*\w+: ", status, re.DOTALL)[1]
    found = re.findall(r"(\d+-\d+)-(\d+)" if scene.is_mariadb else r"([-\w]+):(?:[-:\d]*[-:])?(\d+)", field)
    return {origin: int(number) for origin, number in found}


def rebuild_the_slave_if_it_differs(scene):
    """The writer's tables can have kept commits that its binary log has lost. The slave never gets those."""
    rows = f"SELECT COUNT(*) FROM app.writes WHERE id <= {scene.sql(scene.writer_, 'SELECT MAX(id) FROM app.writes')}"

    def verdict():
        if scene.findings("data_unchecked") or "mmm_clone slave1" in why(scene, scene.writer_):
            return "told"
        return scene.sql("slave1", rows) == scene.sql(scene.writer_, rows)

    def difference():
        return (f"a finding, since slave1 has {scene.sql('slave1', rows)} of the writer's "
                f"{scene.sql(scene.writer_, rows)} rows: status is {scene.status()['level']}")

    if wait_until(verdict, difference, 30, interval=1) == "told":
        scene.note("slave1 was rebuilt")
        scene.run_on(scene.writer_, "mmm_clone", "slave1", "--from", scene.writer_, within=300)


@scenario(servers=BOTH, lab=(*AVAILABLE, "--layout", "mount"), longest=33, spoils=True, restarts=1)
def available_syncs_are_switched_off_before_a_power_cut(scene):
    """The writer's syncs are switched off two seconds before both masters lose their power. It boots first, and opens
    without its last commits. It gives none of their GTIDs again. The other master, which has them, is quarantined, and
    the slave does not differ in silence."""
    leave_the_next_writes_to_the_other_master(scene)
    scene.sql(scene.writer_, SYNCS_OFF)
    scene.writes_for(2)
    scene.signal(scene.writer_, "STOP", *SERVERS)  # so that the GTIDs read next are the last ones
    given = highest_received(scene, scene.other)
    cut_the_masters_power(scene)
    scene.power(scene.writer_, "on")
    scene.wait(f"writer={scene.writer_}", 150)
    scene.writes_go_on()
    scene.writes_for(5)  # more than were lost: by its highest GTID alone, the other master would seem to be behind
    new = gtids_since_the_start(scene, scene.writer_)
    assert given and new, f"no GTIDs were found: {given} before the power cut, {new} after it"
    twice = [(origin, number) for origin, number in new if number <= given.get(origin, 0)]
    assert not twice, f"{scene.writer_} has given {len(twice)} GTIDs a second time, from {twice[0]} on"
    lost = lacking(scene, scene.writer_)
    scene.note(f"{lost} acknowledged writes were not on the writer's disk")
    scene.power(scene.other, "on")
    if lost or scene.is_mariadb:  # MySQL keeps its GTIDs in InnoDB, which may have synced just before the power cut
        scene.finds("quarantined", scene.other, within=120)
        assert scene.status()["level"] != "ok" and not scene.readers_of(scene.other), scene.show()
        listed = scene.run_on(scene.other, "mmm_control", "quarantine", scene.other, within=120)
        assert "app.writes" in listed.replace("`", ""), listed
    scene.wait(f"mysqld={scene.other}:up", 120)
    scene.run_on(scene.writer_, "mmm_clone", scene.other, "--from", scene.writer_, within=300)
    rebuild_the_slave_if_it_differs(scene)
    scene.wait_until_whole()
    scene.control("--strict", "compare")
    scene.finds_no_more("data_unchecked")


# The data's files

@scenario(servers=BOTH, longest=3, restarts=3)
def data_moves_to_bigger_disks(scene):
    """In maintenance all servers are shut down cleanly, the writer first, and copies replace their files. All hosts
    answer with the same transactions, so there is a writer again, and nobody has to accept a loss."""
    with client_paused(scene):
        scene.run_on("slave1", "pcs", "property", "set", "maintenance-mode=true")
        scene.run_on("slave1", "crm_resource", "--wait")
        for node in (scene.writer_, scene.other, "slave1"):
            scene.sql(node, "SHUTDOWN")
            scene.wait(f"mysqld={node}:down")
            scene.shell(node, "cp -a /var/lib/mysql /var/lib/bigger && find /var/lib/mysql -mindepth 1 -delete && "
                              "cp -aT /var/lib/bigger /var/lib/mysql && rm -r /var/lib/bigger")
        scene.run_on("slave1", "pcs", "property", "unset", "maintenance-mode")
        for node in scene.nodes:
            scene.wait(f"mysqld={node}:up", 120)
        wait_until(lambda: is_open(scene, scene.writer_) or is_open(scene, scene.other),
                   lambda: f"a writer: {why(scene, 'slave1')}", 60, interval=1)
        scene.wait("settled", 120)
    scene.writes_go_on()
    for node in scene.nodes:
        scene.wait_back(node)
