# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A writer that hangs in its commits is replaced. One that is busy, or waits for a lock or a session, is not."""
import contextlib
import time

from faults.everyday.backups import stages
from faults.scenario import BOTH, scenario
from faults.scene import FOLDER
from support.lab_cluster import PROGRAM
from support.log_holders import commit_computes, fill_a_log, paging
from support.waiting import patient

READ = "SELECT BENCHMARK(100000, MD5(RAND()))"


def server_of(scene, node):
    return scene.shell(node, "pidof -s mariadbd mysqld").strip()


def repeating(scene, statement):
    """A session on the writer."""
    loop = 'exec mysql --force app < <(yes "$0;")'
    return scene.beside(PROGRAM, "exec", scene.writer_, "--", "bash", "-c", loop, statement)


def hanging_commits(scene):
    """MariaDB has no thread that writes the log, but can be made to wait for a group that never fills."""
    if scene.is_mariadb:
        return scene.session(scene.writer_, "SET GLOBAL binlog_commit_wait_usec = 3600000000, "
                                            "GLOBAL binlog_commit_wait_count = 100000")
    return scene.beside(PROGRAM, "exec", scene.writer_, "--", "/usr/bin/python3", "-B", f"{FOLDER}/stopped_thread.py",
                        server_of(scene, scene.writer_), "ib_log_writer")


@scenario(moves=1, servers=BOTH, longest=30, restarts=1)
def the_writer_reads_and_ends_no_commit(scene):
    """The writer answers pings and reads, but its commits hang: status is CRITICAL, and the writer is replaced."""
    with repeating(scene, f"{READ}, SLEEP(0.1)"), hanging_commits(scene):
        scene.finds("commits_wait")
        noticed = time.time() - scene.run.acknowledged()[-1]
        scene.note(f"CRITICAL after {noticed:.0f} s")
        assert noticed < patient(15)
        scene.wait(f"writer={scene.other}")
    scene.wait_back(scene.writer_)


def session_that_runs(scene, statement):
    query = f"SELECT id FROM information_schema.processlist WHERE info LIKE '{statement}%'"
    return scene.wait_for(statement, lambda: scene.sql(scene.writer_, query))


@scenario(moves=1, servers=BOTH, longest=45, restarts=1)
def the_writer_hangs_beside_an_old_statement(scene):
    """That statement could be the cause, and is ended first. As that does not help, the writer is replaced.
    A new transaction takes the freed connection and reaches the redo log, so the count begins again."""
    with scene.session(scene.writer_, "DO SLEEP(600)"):
        suspect = session_that_runs(scene, "DO SLEEP")
        with hanging_commits(scene):
            scene.wait(f"writer={scene.other}")
    scene.logs(scene.writer_, f"ending session {suspect} of root@localhost")
    scene.wait_back(scene.writer_)


@scenario(longest=30)
def a_dba_pages_through_the_binary_log(scene):
    """That holds up all commits. The session is named and ended; the server and an older statement live on."""
    server, log = server_of(scene, scene.writer_), fill_a_log(scene, scene.writer_)
    with scene.session(scene.writer_, "DO SLEEP(600)"):
        bystander = session_that_runs(scene, "DO SLEEP")
        with scene.beside(PROGRAM, "exec", scene.writer_, "--", "sh", "-c", paging(log, 55)):
            scene.finds("commits_wait", f"session {session_that_runs(scene, 'SHOW BINLOG')} of root@localhost")
            scene.writes_go_on()
        scene.sql(scene.writer_, f"KILL {bystander}")
    assert server_of(scene, scene.writer_) == server


@scenario(longest=90)
def a_dba_pages_through_the_binary_log_in_maintenance(scene):
    """The cluster then leaves the session alone too, for twice the time after which it would have ended it."""
    def are_held_up():
        return time.time() - scene.run.acknowledged()[-1] > 3
    server, log = server_of(scene, scene.writer_), fill_a_log(scene, scene.writer_)
    scene.run_on("slave1", "pcs", "property", "set", "maintenance-mode=true")
    with scene.beside(PROGRAM, "exec", scene.writer_, "--", "sh", "-c", paging(log, 55)):
        scene.wait_for("commits to wait", are_held_up)
        scene.stays(35, "the session holds the commits up", are_held_up)
        scene.writes_go_on()
    scene.run_on("slave1", "pcs", "property", "unset", "maintenance-mode")
    assert server_of(scene, scene.writer_) == server


@scenario(longest=2)
def a_server_that_was_degraded_is_monitored_after_a_maintenance(scene):
    """Pacemaker takes the record of the degraded result for a monitor that runs."""
    def last_monitor(node):
        return scene.shell(node, "cat /run/mmm-ha/mysql-mysql.acted")

    nodes = (scene.writer_, "slave1")
    for node in nodes:
        scene.sql(node, "SET sql_log_bin=0; ALTER USER mmm_agent@localhost ACCOUNT LOCK")
    scene.wait_for("degraded results", lambda: scene.shell("slave1", "crm_mon -1f").count("is locked") >= 2, 60)
    scene.finds("agent_locked_out")
    for node in nodes:
        scene.sql(node, "SET sql_log_bin=0; ALTER USER mmm_agent@localhost ACCOUNT UNLOCK")
    scene.finds_no_more("agent_locked_out", 120)
    scene.shell("slave1", "pcs property set maintenance-mode=true")
    scene.writes_for(5)  # `crm_resource --wait` would not end, since Pacemaker keeps cancelling that monitor
    before = {node: last_monitor(node) for node in nodes}
    scene.shell("slave1", "pcs property unset maintenance-mode")
    scene.wait_for("monitors", lambda: all(last_monitor(node) != before[node] for node in nodes), 45)


@scenario(servers=BOTH, longest=3)
def a_commit_of_few_rows_computes_for_long(scene):
    """It writes no log for longer than a hung server may: the server is left alone."""
    server = server_of(scene, scene.writer_)
    scene.note(f"the commit took {commit_computes(scene, scene.writer_, 25):.0f} s")
    assert server_of(scene, scene.writer_) == server


@scenario(servers=BOTH, longest=60)
def a_backup_lock_holds_all_commits(scene):
    """No commit ends and no log is written for 35 s, because of a backup's lock: the server is left alone."""
    server = server_of(scene, scene.writer_)
    with scene.session(scene.writer_, f"{stages(scene)}; DO SLEEP(35)"):
        scene.finds("commits_wait", "lock")
        scene.writes_go_on()
    assert server_of(scene, scene.writer_) == server


def is_overloaded_for(scene, seconds):
    server = server_of(scene, scene.writer_)
    scene.sql(scene.writer_, "CREATE TABLE app.heavy (id INT AUTO_INCREMENT PRIMARY KEY, n INT); "
                             "INSERT INTO app.heavy (n) VALUES (0)"
                             + "; INSERT INTO app.heavy (n) SELECT n FROM app.heavy" * 15)
    # The hosts of a lab share their processors, and only this one shall lack them.
    scene.shell(scene.writer_, f"renice -n 19 -p $(ls /proc/{server}/task) >/dev/null; true")
    work = [*[READ] * 32, *["UPDATE heavy SET n = n + 1 WHERE id = 1; DO SLEEP(0.2)"] * 8,
            "UPDATE heavy SET n = n + 1 WHERE id > 1; DO SLEEP(10)"]
    with contextlib.ExitStack() as sessions:
        for statement in work:
            sessions.enter_context(repeating(scene, statement))
        scene.stays(seconds, "the same server", lambda: server_of(scene, scene.writer_) == server)
    scene.sql(scene.writer_, "DROP TABLE app.heavy")


@scenario(servers=BOTH, longest=120, spoils=True)
def two_minutes_of_overload(scene):
    """Readers take all the writer's processor time, beside a hot row and large updates: there is no failover."""
    is_overloaded_for(scene, 120)
