# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A failover has ended when a commit comes back: what holds commits up, what the cluster ends for them, and what it tells."""
import contextlib
import json
import re
import time

from faults.host import switch_on
from faults.outsider import outsider, password
from faults.scenario import AVAILABLE, BOTH, MYSQL, Either, scenario
from support.lab_cluster import PROGRAM, LabError
from support.waiting import patient

SECONDS_TO_COMMIT = 5   # from the opening of the new writer
SECONDS_TO_TELL = 10    # that commits wait
SECONDS_TO_OPEN = 8     # from the loss of the writer's host, with nothing to fetch
FETCHED_A_SECOND = 300  # transactions, at least
HOLD = "SELECT SLEEP(600) AS holds_a_lock"
# What backup tools and reports take, and a write that then has to wait for it. Clients' inserts wait where there is none.
SCHEMA_CHANGE = "ALTER TABLE app.held COMMENT 'changed'"
LOCKS = (("FLUSH TABLES WITH READ LOCK", None),
         ("LOCK TABLES app.writes READ", None),
         ("FLUSH TABLES app.writes FOR EXPORT", None),
         ("START TRANSACTION WITH CONSISTENT SNAPSHOT; SELECT * FROM app.held", SCHEMA_CHANGE),
         ("BEGIN; SELECT * FROM app.held LOCK IN SHARE MODE", "UPDATE app.held SET v = v + 1"))
LOCKS_OF_MARIADB = (("BACKUP STAGE START; BACKUP STAGE BLOCK_COMMIT", None),
                    ("BACKUP STAGE START; BACKUP STAGE BLOCK_DDL", SCHEMA_CHANGE),
                    ("BACKUP LOCK app.held", SCHEMA_CHANGE))
LOCKS_OF_MYSQL = (("LOCK INSTANCE FOR BACKUP", SCHEMA_CHANGE),)


def last_move(scene, node):
    return json.loads(scene.run_on(node, "mmm_control", "history", "--json"))["moves"][-1]


def finished_move(scene, node, writer):
    """The last move, when it has its time without writes on that node."""
    def finished():
        move = last_move(scene, node)
        return move["to"] == writer and move["interruption_ms"] is not None and move
    return scene.wait_for(f"the time without writes in the history of {node}", finished)


def commits_are_back_in_time(scene, writer, what):
    scene.wait(f"writer={writer}")
    scene.writes_go_on()
    opened = finished_move(scene, writer, writer)["time_ms"] / 1000
    took = next(moment for moment in scene.run.acknowledged() if moment > opened) - opened
    scene.note(f"{what}: {took:.1f} s")
    assert took < patient(SECONDS_TO_COMMIT), f"{what}: the first commit came {took:.1f} s after the opening"


def make_table_to_hold(scene):
    scene.sql(scene.writer_, "CREATE TABLE IF NOT EXISTS app.held (id INT PRIMARY KEY, v INT); REPLACE INTO app.held VALUES (1, 0)")
    scene.wait_for("the table on the slave", lambda: scene.sql("slave1", "SHOW TABLES FROM app LIKE 'held'") and
                   scene.sql("slave1", "SELECT v FROM app.held") == "0")


def holders(scene, node):
    return scene.sql(node, "SELECT id FROM information_schema.processlist WHERE info LIKE 'SELECT SLEEP(600)%'").split()


@contextlib.contextmanager
def lock(scene, node, statements):
    def is_released():
        with contextlib.suppress(LabError):  # waiting clients may have all connections until the server misses the lock's client
            for session in holders(scene, node):
                scene.sql(node, f"KILL {session}")
            return True
        return False

    with scene.session(node, f"{statements}; {HOLD}"):
        scene.wait_for("the lock", lambda: holders(scene, node))
        yield
    scene.wait_for("the end of the lock", is_released)


@scenario(moves=Either(6, 8, "MySQL has six kinds of locks, and MariaDB eight"), servers=BOTH, longest=18, flaps=True)
def backups_lock_the_slave_at_failovers(scene):
    """Each kind of lock that backup tools take holds up the slave's applier, and the writer's host is lost: commits are back 5 s
    after the opening. On MySQL the backup goes on; on MariaDB only a lock of the whole server costs its session."""
    make_table_to_hold(scene)
    for statements, write in LOCKS + (LOCKS_OF_MARIADB if scene.is_mariadb else LOCKS_OF_MYSQL):
        writer, other = scene.masters()
        with lock(scene, "slave1", statements):
            if write:
                scene.sql(writer, write)
            scene.wait_for("the forecast to name the lock",
                           lambda writer=writer: "a client's lock" in scene.shell(writer, f"mmm_control plan lose {writer} || true"))
            scene.cut_replication(writer, "slave1")  # else the slave may have the last commit, which costs the lock
            scene.writes_for(1)
            scene.power(writer, "off")
            commits_are_back_in_time(scene, other, statements)
            ends = scene.is_mariadb and ("READ LOCK" in statements or "STAGE" in statements)
            assert bool(holders(scene, "slave1")) != ends, f"{statements}: the session {'is left' if ends else 'was ended'}"
        switch_on(scene, writer)
        scene.wait_for("all hosts to be ONLINE", lambda: not scene.troubled_hosts(), 120)
        scene.wait("settled")


@scenario(moves=1, servers=BOTH, longest=16)
def the_slave_applies_a_long_statement_at_a_failover(scene):
    """The slave needs 40 s for a statement that both masters have done, and the writer's host is lost meanwhile: commits are
    back 5 s after the opening, and the slave applies the statement once."""
    make_table_to_hold(scene)
    scene.sql(scene.writer_, "SET SESSION binlog_format=STATEMENT; UPDATE app.held SET v = v + 1 + SLEEP(IF(@@hostname = 'slave1', 40, 0))")
    scene.wait_for("the forecast to name the slave's backlog", lambda: "slave1 applies its backlog" in
                   scene.shell(scene.writer_, f"mmm_control plan lose {scene.writer_} || true"))
    scene.cut_replication(scene.writer_, "slave1")  # else the slave may have the last commit, and has to apply it first
    scene.writes_for(1)
    scene.power(scene.writer_, "off")
    commits_are_back_in_time(scene, scene.other, "a long statement")
    switch_on(scene, scene.writer_)
    scene.wait_for("the slave to apply the statement", lambda: scene.sql("slave1", "SELECT v FROM app.held") == "1", 90)


@scenario(moves=1, longest=14, spoils=True)
def a_named_channel_outlasts_an_interrupted_applier(scene):
    """Both the slave's own link and a named one wait for a client's lock at a failover. The agent kills the workers of both, and starts
    the named one again."""
    def applier_runs():
        return "Slave_SQL_Running: Yes" in scene.sql("slave1", "SHOW SLAVE 'erp' STATUS\\G")

    with outsider(scene) as source:
        source.sql("CREATE USER feed IDENTIFIED BY 'feed'; GRANT replication SLAVE ON *.* TO feed")
        source.sql("RESET MASTER; CREATE DATABASE erp; CREATE TABLE erp.orders (id INT PRIMARY KEY)")
        scene.sql("slave1", f"CHANGE MASTER 'erp' TO MASTER_HOST='{source.address()}', MASTER_USER='feed', MASTER_PASSWORD='feed', "
                            "MASTER_USE_GTID=no; START SLAVE 'erp'")
        scene.wait_for("the feed", lambda: scene.sql("slave1", "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'erp'"))
        with lock(scene, "slave1", "LOCK TABLES app.writes READ, erp.orders READ"):
            source.sql("INSERT INTO erp.orders VALUES (1)")
            scene.writes_for(3)
            before = scene.lab("logs", "slave1").count("rolling back the transaction being applied")
            scene.power(scene.writer_, "off")
            scene.logs("slave1", "rolling back the transaction being applied", before=before)
        scene.wait_for("the fed row", lambda: scene.sql("slave1", "SELECT id FROM erp.orders") and applier_runs())
        scene.sql("slave1", "STOP SLAVE 'erp'; RESET SLAVE 'erp' ALL")
    switch_on(scene, scene.writer_)
    scene.kept_apart.append("slave1")  # with the feed that no other host has


@scenario(moves=1, servers=BOTH, longest=24)
def only_the_locked_slave_has_the_last_writes(scene):
    """The last writes are in the slave's relay log alone, and a backup's lock keeps them there: the promotion ends the backup,
    and loses nothing."""
    with lock(scene, "slave1", "FLUSH TABLES WITH READ LOCK"):
        scene.cut_replication(scene.writer_, scene.other)
        scene.writes_for(1)
        scene.power(scene.writer_, "off")
        commits_are_back_in_time(scene, scene.other, "fetched from the slave")
        scene.logs(scene.other, "a client's lock on slave1")
    switch_on(scene, scene.writer_)


@scenario(moves=3, servers=BOTH, longest=15)
def the_writer_is_lost_at_each_stage_of_a_cut(scene):
    """The writer's packets do not reach the other master, and the writer's host is lost: before that master has noticed, while it
    tries to connect, and when it is REPLICATION_FAIL. Each failover takes longer only by the time to fetch from the slave."""
    for seconds in (2, 8, 16):
        writer, other = scene.masters()
        scene.cut_replication(writer, other)  # ends with the writer's power
        cut = time.time()
        scene.writes_for(seconds)
        lost = time.time()
        scene.power(writer, "off")
        commits_are_back_in_time(scene, other, f"cut for {seconds} s, from the opening to a commit")
        took = finished_move(scene, other, other)["time_ms"] / 1000 - lost
        lacked = sum(cut < moment < lost for moment in scene.run.acknowledged())
        told = f"cut for {seconds} s, {lacked} transactions behind: opened after {took:.1f} s"
        scene.note(told)
        assert took < patient(SECONDS_TO_OPEN + lacked / FETCHED_A_SECOND), told
        switch_on(scene, writer)
        scene.wait_for("all hosts to be ONLINE", lambda: not scene.troubled_hosts(), 120)
        scene.wait("settled")


@scenario(moves=1, longest=3)
def a_move_spares_a_replica_that_connects(scene):
    """A session of replication's account has logged in to the next writer, and has not asked for the binary log yet: the promotion
    ends a client's session, and not that one."""
    def users():
        return sorted(scene.sql(scene.other, "SELECT user FROM information_schema.processlist WHERE info LIKE 'SELECT SLEEP(600)%'").split())
    login = ("--no-defaults", "--ssl", "-h", scene.address(scene.other), "-u", "mmm_replication", f"-p{password(scene, 'mmm_replication')}")
    with scene.session(scene.other, HOLD), scene.beside(PROGRAM, "exec", "slave1", "--", "mysql", *login, "-e", HOLD):
        scene.wait_for("both sessions", lambda: len(users()) == 2)
        scene.move_to(scene.other)
        scene.wait_for(lambda: f"only replication's session to be left: {users()}", lambda: users() == ["mmm_replication"], 5)
        scene.sql(scene.other, f"KILL {holders(scene, scene.other)[0]}")


def metric(scene, node, name):
    found = re.search(rf"^{name}{{.*}} (\d+)", scene.run_on(node, "mmm_metrics"), re.MULTILINE)
    return int(found[1]) if found else None


def tells_that_commits_wait(scene, cause, since):
    """`cause` is a regular expression."""
    writer = scene.writer_
    scene.wait_for("show to say that commits wait", lambda: re.search(cause, scene.run_on(writer, "mmm_control", "show")))
    took = time.time() - since
    scene.note(f"told after {took:.1f} s")
    assert took < patient(SECONDS_TO_TELL), f"told after {took:.1f} s"
    assert re.search(f"commits wait, .*{cause}.*Next: ", scene.run_on(writer, "mmm_control", "why"))
    assert metric(scene, writer, "mmm_cluster_commit_wait_seconds") >= 3


def tells_that_commits_go_on(scene):
    scene.writes_go_on()
    scene.why_is_silent_on("commits wait", within=SECONDS_TO_TELL)
    scene.wait_for("the metric to be 0", lambda: metric(scene, scene.writer(), "mmm_cluster_commit_wait_seconds") == 0, SECONDS_TO_TELL)


@scenario(servers=BOTH, longest=47)
def no_replica_hears_the_writer(scene):
    """The writer's packets reach no replica, and its server goes on counting both: show, why and the metrics say within 10 s that
    commits wait."""
    scene.cut_replication(scene.writer_, scene.other, "slave1")
    tells_that_commits_wait(scene, "since no (semi-sync )?replica", time.time())
    with scene.at_once():  # cut-replication-to-all has the lasting cut
        scene.heal_replication(scene.writer_)
    tells_that_commits_go_on(scene)


@scenario(servers=BOTH, longest=32)
def a_backup_locks_the_writer(scene):
    """A global read lock on the writer: show, why and the metrics say within 10 s that commits wait, and for what."""
    with lock(scene, scene.writer_, "FLUSH TABLES WITH READ LOCK"):
        tells_that_commits_wait(scene, "global read lock", time.time())
    tells_that_commits_go_on(scene)


@scenario(moves=1, longest=48)
def the_new_writer_waits_for_a_replica(scene):
    """The slave does not reach the new writer for 12 s: the history on both hosts counts that time as without writes."""
    scene.run_on("slave1", "nft", f"add table inet cut; add chain inet cut out {{ type filter hook output priority 0; }}; "
                 f"add rule inet cut out ip daddr {scene.address(scene.other)} tcp dport 3306 reject with tcp reset")
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.stays(12, "no time without writes yet", lambda: last_move(scene, scene.other)["interruption_ms"] is None or
                last_move(scene, scene.other)["to"] != scene.other)
    scene.heal_replication("slave1")
    scene.writes_go_on()
    move = finished_move(scene, scene.other, scene.other)
    first = next(moment for moment in scene.run.acknowledged() if moment > move["time_ms"] / 1000)
    waited_ms = 1000 * first - move["time_ms"]
    assert waited_ms - 500 < move["interruption_ms"] < waited_ms + patient(5000), (move, waited_ms)
    assert finished_move(scene, "slave1", scene.other) == move
    switch_on(scene, scene.writer_)


@scenario(moves=1, servers=BOTH, longest=69)
def readers_stay_while_the_promotion_is_refused(scene):
    """Only the slave has the last writes, its server is down, and the writer's host is lost. The other master is refused, and
    keeps its server, its readers and the reason; it is promoted by itself when the slave is back."""
    other = scene.other
    scene.cut_replication(scene.writer_, other)
    scene.writes_for(1)
    scene.lab("mysqld", "slave1", "stop")
    scene.power(scene.writer_, "off")
    server = scene.shell(other, "cat /run/mysqld/mysqld.pid")

    def is_refused():
        told = scene.run_on(other, "mmm_control", "why")
        return f"{other}: its promotion is refused: slave1" in told and "--accept-loss" in told
    with scene.session(other, HOLD):
        scene.wait_for("the refusal", is_refused, 90)
        scene.wait_for("a reader address", lambda: scene.readers_of(other))
        scene.stays(15, "the refusal and the readers", lambda: is_refused() and scene.readers_of(other))
        assert holders(scene, other), "a reader's session was ended"
    assert scene.shell(other, "cat /run/mysqld/mysqld.pid") == server, "the server was restarted"
    assert scene.sql(other, "SELECT @@read_only") == "1"
    scene.lab("mysqld", "slave1", "start")
    scene.wait(f"writer={other}", 90)
    scene.writes_go_on()
    switch_on(scene, scene.writer_)


def reset_the_writers_log(scene):
    scene.writes_for(12)
    for node in (scene.other, "slave1"):  # else an applier may fail, and its host is no candidate at all
        scene.replica_sql(node, "STOP REPLICA IO_THREAD")
    scene.sql(scene.writer_, "RESET MASTER")
    scene.why_says("RESET MASTER?", within=30)
    scene.wait_for("the gap on record", lambda: "broken_log=" in scene.run_on("slave1", "pcs", "node", "attribute"))


def crash_and_clone_the_replicas(scene):
    scene.kill(scene.writer_)
    scene.logs(scene.other, "s to come back first")
    scene.wait(f"writer={scene.writer_}")
    scene.writes_go_on()
    for node in (scene.other, "slave1"):
        scene.follow_advice(node)
    scene.why_is_silent_on("binary log")


@scenario(servers=BOTH, lab=AVAILABLE, longest=26, spoils=True)
def the_writer_crashes_after_a_reset_of_its_log(scene):
    """After RESET MASTER the replicas are known to lack writes, and the writer's server is killed: the cluster waits for that
    server, which opens again with everything. The replicas are cloned."""
    reset_the_writers_log(scene)
    crash_and_clone_the_replicas(scene)


def highest_gtid_number(scene, node):
    gtids = scene.sql(node, "SELECT @@global.gtid_binlog_pos" if scene.is_mariadb else "SELECT @@global.gtid_executed")
    return max(map(int, re.findall(r"[-:](\d+)(?:,|$)", gtids)), default=0)


@scenario(servers=BOTH, lab=AVAILABLE, longest=41, spoils=True)
def the_writer_reuses_its_gtids_after_a_reset(scene):
    """After RESET MASTER the writer's new GTIDs pass those of the replicas, which then look up to date. The warning stays,
    and the cluster still waits for the writer's killed server. The clones end the warning."""
    reset_the_writers_log(scene)
    reused = max(highest_gtid_number(scene, node) for node in (scene.other, "slave1"))
    while highest_gtid_number(scene, scene.writer_) <= reused:
        scene.sql(scene.writer_, "DROP TABLE IF EXISTS app.none; " * 500)
    scene.why_says(scene.other, "has used the same GTIDs for new transactions")
    scene.stays(8, "the gap on record", lambda: "broken_log=" in scene.run_on("slave1", "pcs", "node", "attribute"))
    crash_and_clone_the_replicas(scene)


def slave_applies_waiting_commits(scene):
    """Stops the slave's replication. True if the slave has applied several commits that the writer still waits for; the
    slave's agent may have switched the acknowledgements on again too early for that."""
    scene.replica_sql("slave1", "STOP REPLICA; SET GLOBAL rpl_semi_sync_slave_enabled = 0; DO SLEEP(0.5); "
                                "START REPLICA; DO SLEEP(0.5); STOP REPLICA")
    applied = scene.sql("slave1", "SELECT REPLACE(@@global.gtid_executed, '\\n', '')")
    question = f"SELECT GTID_SUBTRACT('{applied}', @@global.gtid_executed)"
    # The clients that wait may have all connections.
    beyond = scene.shell(scene.writer_, f'until mysql -Ne "{question}" 2>/dev/null; do sleep 0.2; done').strip()
    return re.search(r":\d+-\d+$", beyond)


@scenario(servers=(MYSQL,), longest=49)
def the_only_replica_has_a_group_of_waiting_commits(scene):
    """The slave has applied several commits without acknowledging them, and its server dies. MySQL counts these commits as
    neither executed nor waiting, except for one. The slave is not quarantined: nobody else can acknowledge them."""
    scene.cut_replication(scene.other, scene.writer_)
    try:
        scene.wait_for("the slave to be ahead of the writer", lambda: slave_applies_waiting_commits(scene))
        scene.kill("slave1")
        scene.writes_go_on()
    finally:
        scene.heal_replication(scene.other)
