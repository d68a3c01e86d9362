# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What `status`, `why` and `history` tell an operator: no false promise, and no hidden failover."""
import json

from faults.beyond_gtids import on_all_hosts
from faults.host import switch_on
from faults.outsider import password
from faults.scenario import BOTH, MYSQL, scenario
from support.lab_cluster import WRITER_IP


def text_of(scene, node, command):
    return " ".join(scene.shell(node, f"mmm_control {command} || true").split())


@scenario(moves=1, longest=13)
def status_tells_of_the_failover(scene):
    """The writer's host is lost. Afterwards both commands name the failover, and where to read more."""
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    line = f"{scene.writer_} to {scene.other}: host lost"
    scene.wait_for("the failover in status", lambda: line in text_of(scene, "slave1", "status"))
    assert "nothing lost. See mmm_control history" in text_of(scene, "slave1", "why")
    switch_on(scene, scene.writer_)


@scenario(servers=BOTH, moves=1, longest=5)
def the_history_quotes_a_crashed_server(scene):
    """The writer's server aborts, as after a failed assertion."""
    scene.signal(scene.writer_, 6, "mariadbd", "mysqld")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.wait_back(scene.writer_)
    last = "history $(mmm_control history --last 1 --json | grep -o '\"number\": *[0-9]*' | grep -o '[0-9]*')"
    scene.wait_for("the server's last words", lambda: "got signal 6" in text_of(scene, "slave1", last))


@scenario(longest=4, restarts=2, spoils=True)
def no_failover_is_promised_behind_a_prepared_transaction(scene):
    """The replicas wait for a row of a table without a key, which a prepared XA transaction has locked. Its XA COMMIT
    comes later in the log, so they wait for ever."""
    writer = scene.writer_
    scene.sql(writer, "CREATE TABLE app.log (id INT, v INT); "
                      "XA START 'x'; INSERT INTO app.log VALUES (1, 0); XA END 'x'; XA PREPARE 'x'")
    scene.sql(writer, "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED; "
                      "INSERT INTO app.log VALUES (2, 0); UPDATE app.log SET v = 1 WHERE id = 2")
    scene.sql(writer, "XA COMMIT 'x'")
    scene.finds("failover_unknown", scene.other, "XA RECOVER", within=25)
    for node in (scene.other, "slave1"):
        scene.run_on(writer, "mmm_clone", "--from", writer, node, within=300)  # as applications.md says
        scene.wait(f"state={node}:ONLINE")
    scene.sql(writer, "DROP TABLE app.log")


@scenario(servers=(MYSQL,), longest=4)
def optimize_table_is_logged_inside_a_prepared_transaction(scene):
    """The replicas would wait forever for the table's lock, so they skip that statement. They skip none that only
    waits for a report."""
    writer = scene.writer_

    def skips(node):
        return scene.lab("logs", node).count("skipping OPTIMIZE TABLE")

    before = skips("slave1")
    scene.sql(writer, "CREATE TABLE app.tidy (id INT PRIMARY KEY); INSERT INTO app.tidy VALUES (0)")
    on_all_hosts(scene, "SHOW TABLES FROM app LIKE 'tidy'", "tidy")
    with scene.session("slave1", "BEGIN; SELECT * FROM app.tidy; DO SLEEP(22)"):
        scene.wait_for("the report", lambda: "SLEEP(22)" in scene.sql("slave1", "SHOW PROCESSLIST"))
        scene.sql(writer, "OPTIMIZE TABLE app.tidy; INSERT INTO app.tidy VALUES (1)")
        scene.wait_for("the blocked applier", lambda: any("applier_blocked" in each for each in scene.doubts("slave1")))
        on_all_hosts(scene, "SELECT MAX(id) FROM app.tidy", "1")
    assert skips("slave1") == before
    scene.sql(writer, "XA START 'x'; INSERT INTO app.tidy VALUES (2); XA END 'x'; XA PREPARE 'x'")
    scene.sql(writer, "SET lock_wait_timeout = 1; OPTIMIZE TABLE app.tidy")
    scene.sql(writer, "XA COMMIT 'x'")
    on_all_hosts(scene, "SELECT MAX(id) FROM app.tidy", "2")
    assert skips("slave1") == before + 1
    scene.sql(writer, "DROP TABLE app.tidy")


@scenario(servers=BOTH, longest=2)
def settings_that_refuse_the_application_are_reported(scene):
    """The cluster's own accounts notice neither of them."""
    variable = "tx_read_only" if scene.is_mariadb else "transaction_read_only"
    scene.sql(scene.other, f"SET GLOBAL {variable} = ON")
    scene.wait_for("the end of the promise", lambda: scene.status()["failover"]["outcome"] == "stops", 60)
    scene.sql(scene.other, f"SET GLOBAL {variable} = OFF")
    scene.sql(scene.writer_, "SET GLOBAL init_connect = 'SELECT * FROM no.such'")
    client = f"mysql --no-defaults -h {WRITER_IP} -u app -p{password(scene, 'app')}"
    scene.shell(scene.writer_, f"{client} -e 'DO 1' || true")
    scene.sql(scene.writer_, "SET GLOBAL init_connect = DEFAULT")
    scene.finds("writes_failing", "init_connect", "'level': 'critical'")
    scene.finds_no_more("writes_failing", 60)


@scenario(servers=BOTH, moves=1, longest=7, timeouts=True)
def the_history_counts_the_time_for_which_a_server_hung(scene):
    """The outage began before the cluster noticed it."""
    scene.lab("mysqld", scene.writer_, "freeze")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.wait_back(scene.writer_)
    move = json.loads(scene.run_on(scene.other, "mmm_control", "history", "--last", "1", "--json"))["moves"][-1]
    assert move["interruption_ms"] > 2000, move


@scenario(longest=4)
def a_replica_is_restarted_while_the_other_only_acknowledges(scene):
    """The other master's SQL thread has stopped with an error, but it still receives the binary log."""
    scene.sql(scene.writer_, "CREATE TABLE app.twice (id INT PRIMARY KEY)")
    on_all_hosts(scene, "SHOW TABLES FROM app LIKE 'twice'", "twice")
    scene.sql(scene.other, "SET sql_log_bin = 0; INSERT INTO app.twice VALUES (1)")
    scene.sql(scene.writer_, "INSERT INTO app.twice VALUES (1)")
    scene.wait(f"state={scene.other}:REPLICATION_FAIL")
    assert "OK: Restarted slave1" in scene.control("--strict", "restart", "slave1", node=scene.writer_)
    scene.sql(scene.other, "SET sql_log_bin = 0; DELETE FROM app.twice; START SLAVE")
    scene.wait(f"state={scene.other}:ONLINE")
    scene.sql(scene.writer_, "DROP TABLE app.twice")
