# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Statements, and starts of servers, that take longer than the cluster gives an action."""
import contextlib

from faults.scenario import BOTH, scenario

SERVERS = "mariadbd|mysqld"
ACTIONS = ("start", "stop", "promote", "demote")
SHORT, USUAL = 30, 120  # seconds
STATEMENT = 70


@contextlib.contextmanager
def short_actions(scene):
    """As if the statement took longer than two minutes."""
    def give(seconds):
        for action in ACTIONS:
            scene.run_on(scene.member(), "pcs", "resource", "update", "mysql", "op", action, f"timeout={seconds}s")
    give(SHORT)
    try:
        yield
    finally:
        give(USUAL)


def process(scene, node):
    """The server's pid. The agent also runs the server's program for a moment, to ask for its version and its options."""
    return scene.shell(node, f"pgrep --older 2 -x '{SERVERS}' || true").strip()


def begin_long_statement(scene, node):
    """A statement that the writer is through with at once, and that takes long on this node, as after an ALTER TABLE
    that has just ended on the writer."""
    scene.backlog_seconds = STATEMENT
    scene.sql(scene.writer_, "CREATE TABLE app.slow (id INT AUTO_INCREMENT PRIMARY KEY, slept INT)")
    scene.sql(scene.writer_, "SET SESSION binlog_format=STATEMENT; INSERT INTO app.slow (slept) "
                             f"SELECT IF(@@hostname='{node}', SLEEP({STATEMENT}), 0)")
    scene.wait_for("the statement on the replica", lambda: scene.sql(
        node, "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE INFO LIKE 'INSERT INTO app.slow%'") == "1")


def end(scene):
    scene.sql(scene.writer(), "DROP TABLE app.slow")


@scenario(moves=1, servers=BOTH, longest=STATEMENT + 30)
def lose_the_writer_during_a_long_statement(scene):
    """The writer's server is lost while the other master executes a statement that takes longer than any action: it is
    let finish, then the host is the writer. `mmm_control why` says what is waited for."""
    with short_actions(scene):
        begin_long_statement(scene, scene.other)
        server = process(scene, scene.other)
        scene.lab("mysqld", scene.writer_, "stop")
        scene.wait_for("the reason", lambda: "is applying its relay log" in scene.control("why", node=scene.other), 60)
        scene.wait(f"writer={scene.other}", STATEMENT + 60)
        scene.writes_go_on()
        if process(scene, scene.other) != server:
            raise AssertionError(f"the server of {scene.other} was started anew")
        scene.lab("mysqld", scene.writer_, "start")
        scene.wait_back(scene.writer_)
        end(scene)


@scenario(servers=BOTH, longest=42)
def kill_the_writer_during_a_long_statement(scene):
    """The same, and the writer's server comes back: nobody waits for the other master then."""
    with short_actions(scene):
        begin_long_statement(scene, scene.other)
        server = process(scene, scene.other)
        scene.kill(scene.writer_)
        scene.writes_go_on()
        scene.wait_back(scene.writer_)
        scene.wait_back(scene.other, STATEMENT + 120)
        if process(scene, scene.other) != server:
            raise AssertionError(f"the server of {scene.other} was started anew")
        end(scene)


@scenario(servers=BOTH, longest=2)
def a_server_that_starts_slowly(scene):
    """The other master's server needs longer to start than the action has, as with a long crash recovery: it is let
    finish, and serves then."""
    node, slow = scene.other, "/etc/mysql/slow.sql"
    work = "DO IF(SYSDATE() < @done, BENCHMARK(20000, SHA1(1)) + SLEEP(0.05), 0);"  # by the clock: servers and machines differ
    scene.shell(node, f"(echo 'SET @done = SYSDATE() + INTERVAL {STATEMENT} SECOND;'; yes '{work}' | head -n 2000) >{slow}; "
                      f"cp /etc/mysql/my.cnf /etc/mysql/my.cnf.usual; printf '[mysqld]\\ninit_file={slow}\\n' >>/etc/mysql/my.cnf")
    with short_actions(scene):
        scene.kill(node)
        server = scene.wait_for("another server", lambda: process(scene, node))
        scene.shell(node, "mv /etc/mysql/my.cnf.usual /etc/mysql/my.cnf")
        scene.wait(f"mysqld={node}:up", 180)
        scene.wait_back(node)
        if process(scene, node) != server:
            raise AssertionError(f"the server of {node} was started anew")
    scene.control("restart", node)  # status asks for it, since my.cnf has changed during the start
