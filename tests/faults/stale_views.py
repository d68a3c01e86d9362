# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Something changes after the cluster or a command has looked."""
from faults.scenario import BOTH, scenario

WITHOUT_ADDRESSES = ("for a in $(ip -o -4 address show eth0 | grep -o '192.168.0.7[0-9]/[0-9]*'); do "
                     "ip address del $a dev eth0; done")


def status_of(scene, node):
    return scene.sql(node, scene.in_dialect("SHOW REPLICA STATUS\\G"))


@scenario(longest=2.5)
def the_network_is_restarted(scene):
    """The writer's host loses its floating addresses three times: they are back before a monitor has looked."""
    for _ in range(3):
        scene.shell(scene.writer_, WITHOUT_ADDRESSES)
        scene.writes_go_on()
        scene.wait("settled")
    scene.logs(scene.writer_, "the address of reader:")
    scene.shell("slave1", "crm_resource --cleanup")


@scenario(longest=3)
def the_candidate_fails_while_a_move_waits_for_it(scene):
    """The other master's SQL thread stops with an error while move_role waits: the writer is left alone."""
    other, history = scene.other, scene.control("history")
    scene.sql(scene.writer_, "CREATE TABLE app.slow (id INT PRIMARY KEY)")
    scene.wait_for("the table", lambda: scene.sql(other, "SHOW TABLES FROM app LIKE 'slow'"))
    scene.sql(other, "SET sql_log_bin = 0; INSERT INTO app.slow VALUES (0)")
    scene.sql(scene.writer_, "SET binlog_format = STATEMENT, skip_parallel_replication = 1; "
                             f"INSERT INTO app.slow VALUES (SLEEP(IF(@@hostname = '{other}', 3, 0)))")
    told = scene.control("move_role", "writer", other)
    assert "1062" in told and "Nothing was changed" in told, told
    scene.sql(other, "SET sql_log_bin = 0; DELETE FROM app.slow; START SLAVE")
    scene.sql(scene.writer_, "DROP TABLE app.slow")
    assert scene.control("history") == history


@scenario(servers=BOTH, longest=4)
def a_clone_avoids_a_replica_that_has_just_failed(scene):
    """One statement stops both replicas, and the slave is rebuilt at once: from the writer."""
    scene.sql(scene.writer_, "SET sql_log_bin = 0; CREATE TABLE app.unlogged (id INT PRIMARY KEY); "
                             "SET sql_log_bin = 1; INSERT INTO app.unlogged VALUES (1)")
    scene.wait_for("the error", lambda: "Last_SQL_Errno: 1146" in status_of(scene, scene.other))
    assert f"rebuilt from {scene.writer_}" in scene.run_on("slave1", "mmm_clone", "slave1", within=180)
    scene.run_on("slave1", "mmm_clone", scene.other, within=180)
    scene.sql(scene.writer_, "DROP TABLE app.unlogged")


@scenario(longest=52)
def a_busy_slave_reconnects_to_the_same_writer(scene):
    """Both replicas apply a long statement while the writer is killed and promoted again: the slave receives again."""
    writer = scene.writer_
    scene.sql(writer, "CREATE TABLE app.slow (id INT PRIMARY KEY); SET binlog_format = STATEMENT; "
                      f"INSERT INTO app.slow VALUES (SLEEP(IF(@@hostname = '{writer}', 0, 70)))")
    scene.writes_for(2)
    scene.kill(writer)
    scene.writes_go_on()
    scene.wait_for("the slave to receive", lambda: "Slave_IO_Running: Yes" in status_of(scene, "slave1"), 10)
    assert not scene.sql("slave1", "SELECT * FROM app.slow"), "the statement has ended too early to show anything"
    scene.sql(scene.writer(), "DROP TABLE app.slow")
