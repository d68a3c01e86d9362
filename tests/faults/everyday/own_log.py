# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a closed server writes into its own log: maintenance, temporary tables, the MEMORY tables that a restart emptied.
It never costs the cluster its writer, nor the host its place."""
from faults.scenario import AVAILABLE, BOTH, LOSSLESS, scenario
from faults.silent_losses import compare_after_ring_writes

MIXED = (*LOSSLESS, "--my-cnf", "binlog_format=MIXED")
FLUSHES = ("FLUSH PRIVILEGES", "FLUSH TABLES", "FLUSH STATUS")
MONITORS = 25  # seconds: the monitor has looked twice
# MySQL's super_read_only refuses these.
REPAIRS = ("ANALYZE TABLE app.writes", "OPTIMIZE TABLE app.writes")


def maintain(scene, node):
    """Each of them takes the number of the writer's next transaction, if they share a domain."""
    for statement in FLUSHES + (REPAIRS if scene.is_mariadb else ()):
        scene.sql(node, statement)
    scene.shell(node, "mysqladmin flush-tables flush-hosts" if scene.is_mariadb else "mysqladmin flush-privileges")


def follows_on(scene, node):
    """The host executes what the writer writes from now on."""
    scene.writes_go_on()
    count = int(scene.sql(scene.writer(), "SELECT COUNT(*) FROM app.writes"))
    scene.wait_for(f"{node} to execute the writer's transactions",
                   lambda: int(scene.sql(node, "SELECT COUNT(*) FROM app.writes")) >= count)


@scenario(moves=1, servers=BOTH, longest=10)
def maintenance_on_the_other_master_then_the_writer_dies(scene):
    """FLUSH, ANALYZE, OPTIMIZE on the closed master under writes: it goes on replicating. Then the writer's server is killed:
    there is a writer again, and everybody comes back."""
    maintain(scene, scene.other)
    follows_on(scene, scene.other)
    scene.kill(scene.writer_)
    scene.writes_go_on()
    for node in scene.nodes:
        scene.wait_back(node)


@scenario(moves=0, lab=AVAILABLE, longest=3)
def rows_of_the_other_master_reach_the_writer_late(scene):
    """An administrator writes on the other master, and the writer cannot apply that yet: a backup there locks the table. They
    are on their way, so nobody is kept apart for them."""
    scene.sql(scene.other, "CREATE TABLE app.imported (id INT PRIMARY KEY)")
    table = "SELECT COUNT(*) FROM information_schema.tables WHERE table_name = 'imported'"
    scene.wait_for("the table on the writer", lambda: scene.sql(scene.writer_, table) == "1")
    with scene.session(scene.writer_, "LOCK TABLES app.imported READ; DO SLEEP(60)"):
        scene.wait_for("the lock", lambda: "SLEEP" in scene.sql(scene.writer_, "SHOW PROCESSLIST"))
        scene.sql(scene.other, "INSERT INTO app.imported VALUES (1)")
        scene.stays(MONITORS, "the other master is ONLINE", lambda: scene.other not in scene.not_online())
    scene.wait_for("the row on the writer",
                   lambda: scene.sql(scene.writer_, "SELECT COUNT(*) FROM app.imported") == "1")
    # The monitor that sees the row arrive renews the warning, so a comparison has to come after that monitor.
    scene.stays(MONITORS / 2, "the warning", lambda: "app.imported" in scene.control("why"))
    compare_after_ring_writes(scene)


@scenario(moves=1, servers=BOTH, longest=4)
def maintenance_on_the_slave_then_a_move(scene):
    """The same statements on the slave, then a planned move: the slave follows the new writer, and is not kept apart."""
    maintain(scene, "slave1")
    follows_on(scene, "slave1")
    if not scene.is_mariadb:
        slave = scene.sql("slave1", "SELECT @@global.server_uuid")
        scene.wait_for("the writer to accept what the slave wrote",
                       lambda: slave in scene.sql(scene.writer_, "SELECT @@global.gtid_executed"), 60)
    scene.move_to(scene.other)
    scene.wait(f"replicates=slave1:{scene.other}")
    scene.wait_back("slave1")


@scenario(moves=1, lab=MIXED, longest=3)
def a_report_with_a_temporary_table_on_each_replica(scene):
    """With binlog_format=MIXED a report's temporary table stands in the log of the replica that it runs on."""
    for node in (scene.other, "slave1"):
        scene.sql(node, "USE app; CREATE TEMPORARY TABLE report SELECT * FROM writes LIMIT 100; "
                        "INSERT INTO report SELECT * FROM writes LIMIT 10; SELECT COUNT(*) FROM report")
        follows_on(scene, node)
    scene.move_to(scene.other)
    for node in scene.nodes:
        scene.wait_back(node)


@scenario(servers=BOTH, lab=AVAILABLE, longest=3)
def a_restart_leaves_the_writers_memory_tables_alone(scene):
    """The other master and the slave are restarted, and somebody looks at a MEMORY table there: the writer's copy keeps its
    rows, and both go on replicating."""
    scene.sql(scene.writer_, "CREATE TABLE app.sessions (id INT PRIMARY KEY) ENGINE=MEMORY")
    scene.sql(scene.writer_, "INSERT INTO app.sessions VALUES (1), (2), (3)")
    for node in (scene.other, "slave1"):
        follows_on(scene, node)
        scene.wait_for("the rows", lambda node=node: scene.sql(node, "SELECT COUNT(*) FROM app.sessions") == "3")
        scene.kill(node)
        scene.wait_back(node)
        scene.sql(node, "SELECT COUNT(*) FROM app.sessions")
        follows_on(scene, node)
    rows = scene.sql(scene.writer_, "SELECT COUNT(*) FROM app.sessions")
    assert rows == "3", f"the writer's table has {rows} rows of 3"
    scene.sql(scene.writer_, "DROP TABLE app.sessions")
    scene.control("--strict", "compare")  # ends the warning about the emptied tables
