# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Changes of tables under writes, by the server itself and by the tools that copy a table beside the old one."""
import contextlib

from support.lab_cluster import PROGRAM

from faults.scenario import BOTH, MARIADB, scenario

OSC = ("pt-online-schema-change --alter 'ADD COLUMN {column} INT' --execute --recursion-method=none --no-check-replication-filters "
       "--chunk-size={chunk} --sleep={sleep} --max-load Threads_running=1000 --critical-load Threads_running=2000 "
       "h=localhost,S=/run/mysqld/mysqld.sock,u=root,D=app,t=writes >/var/log/osc.log 2>&1")
OSC_TRIGGERS = "SELECT COUNT(*) FROM information_schema.TRIGGERS WHERE TRIGGER_NAME LIKE 'pt_osc%'"


def clean_up(scene):
    """What the tool's manual says to remove after it was broken off."""
    writer = scene.writer()
    for event in ("ins", "upd", "del"):
        scene.sql(writer, f"DROP TRIGGER IF EXISTS app.pt_osc_app_writes_{event}")
    scene.sql(writer, "DROP TABLE IF EXISTS app._writes_new")


def same_everywhere(scene, *tables):
    """The servers hold the same rows in tables that the writes do not touch."""
    for table in tables:
        wanted = scene.sql(scene.writer(), f"CHECKSUM TABLE {table}")
        for node in scene.nodes:
            scene.wait_for(f"{table} on {node} as on the writer",
                           lambda node=node, table=table, wanted=wanted: scene.sql(node, f"CHECKSUM TABLE {table}") == wanted)


@scenario(moves=1, longest=3)
def pt_online_schema_change(scene):
    """The table that clients write to is changed by pt-online-schema-change, with its triggers and renames; then again, and the
    writer is moved meanwhile: the tool is told, and nothing that clients wrote is missing."""
    with scene.work("pt-online-schema-change"):
        scene.shell(scene.writer_, OSC.format(column="one", chunk=500, sleep=0))
    with scene.work("pt-online-schema-change, and a move meanwhile"), scene.beside(
            PROGRAM, "exec", scene.writer_, "--", "sh", "-c", OSC.format(column="two", chunk=50, sleep=0.3)):
        scene.wait_for("its triggers", lambda: scene.sql(scene.writer_, OSC_TRIGGERS) == "3")
        scene.move_to(scene.other)
        scene.writes_for(5)
    scene.note(f"the tool: {scene.shell(scene.writer_, 'tail -n 3 /var/log/osc.log').split()}")
    clean_up(scene)


@contextlib.contextmanager
def log_reader(scene, node):
    """gh-ost, Debezium and their like read the binary log as a replica does, under a server id of their own."""
    number = "stop-never-slave-server-id" if scene.is_mariadb else "connection-server-id"
    first = scene.sql(node, "SHOW BINARY LOGS").split()[0]
    with scene.beside(PROGRAM, "exec", node, "--", "sh", "-c", "mysqlbinlog --socket=/run/mysqld/mysqld.sock "
                      f"--read-from-remote-server --stop-never --{number}=99999 {first} >/dev/null 2>/var/log/reader.log"):
        scene.wait_for("the reader", lambda: "Binlog Dump" in scene.sql(
            node, "SELECT GROUP_CONCAT(COMMAND) FROM information_schema.PROCESSLIST WHERE HOST LIKE 'localhost%'"))
        yield


def cut_over(scene, writer):
    """gh-ost's last step: one session keeps both tables locked until another one's RENAME waits for them."""
    def sessions(condition):
        return scene.sql(writer, f"SELECT ID FROM information_schema.PROCESSLIST WHERE {condition}")
    locker = ("SELECT GET_LOCK('gh-ost.1.lock', 0); SET SESSION lock_wait_timeout = 6; CREATE TABLE app._orders_del (id INT "
              "AUTO_INCREMENT PRIMARY KEY) ENGINE=InnoDB COMMENT='ghost-cut-over-sentry'; LOCK TABLES app.orders WRITE, "
              "app._orders_del WRITE; SELECT GET_LOCK('go-on', 1000); DROP TABLE app._orders_del; UNLOCK TABLES")
    rename = "RENAME TABLE app.orders TO app._orders_del, app._orders_gho TO app.orders"
    # The locker goes on when the session that has the lock 'go-on' ends.
    with scene.session(writer, "SELECT GET_LOCK('go-on', 0); SELECT SLEEP(1000)"):
        brake = scene.wait_for("the brake", lambda: scene.sql(writer, "SELECT IFNULL(IS_USED_LOCK('go-on'), '')"))
        with scene.session(writer, locker):
            scene.wait_for("the lock", lambda: sessions("INFO LIKE 'SELECT GET_LOCK(_go-on_, 1000)'"))
            with scene.session(writer, rename):
                scene.wait_for("the RENAME to wait", lambda: sessions("INFO LIKE 'RENAME TABLE%' AND STATE LIKE 'Waiting for table%'"))
                scene.sql(writer, f"KILL {brake}")
                scene.wait_for("the new table", lambda: scene.sql(writer, "SHOW TABLES FROM app LIKE '_orders_gho'") == "")


@scenario(moves=2, servers=BOTH, longest=4)
def what_gh_ost_does(scene):
    """A program reads the binary log as a replica would, on the other master or on the writer, while a table is changed and
    swapped as gh-ost does it, while the writer moves, and while its server dies: the cluster does not take it for a replica."""
    scene.sql(scene.writer_, "CREATE TABLE app.orders (id INT AUTO_INCREMENT PRIMARY KEY, v INT)")
    scene.sql(scene.writer_, "CREATE TABLE app._orders_gho (id BIGINT AUTO_INCREMENT PRIMARY KEY, v INT, more INT)")
    scene.sql(scene.writer_, "INSERT INTO app.orders (v) SELECT seq FROM app.writes LIMIT 200")
    scene.sql(scene.writer_, "INSERT INTO app._orders_gho (id, v) SELECT id, v FROM app.orders")
    with scene.work("gh-ost's cut-over beside its reader on the other master"), log_reader(scene, scene.other):
        cut_over(scene, scene.writer_)
    with scene.work("a move with a reader on both masters"), log_reader(scene, scene.other), log_reader(scene, scene.writer_):
        scene.move_to(scene.other)
    with scene.work("the writer killed with a reader on both masters"), log_reader(scene, scene.other), \
            log_reader(scene, scene.writer_):
        scene.kill(scene.other)
        scene.writes_go_on()
    same_everywhere(scene, "app.orders", "app._orders_del")
    scene.sql(scene.writer(), "DROP TABLE app.orders, app._orders_del")  # the lab may see this scenario again


TABLES = (
    "CREATE TABLE app.parent (id INT PRIMARY KEY, v INT) ENGINE=InnoDB",
    "CREATE TABLE app.child (id INT PRIMARY KEY, parent INT, FOREIGN KEY (parent) REFERENCES app.parent (id) "
    "ON DELETE CASCADE) ENGINE=InnoDB",
    "CREATE TABLE app.audit (id INT AUTO_INCREMENT PRIMARY KEY, what VARCHAR(20), who VARCHAR(90))",
    "CREATE TRIGGER app.after_child AFTER INSERT ON app.child FOR EACH ROW INSERT INTO app.audit (what, who) VALUES "
    "(CONCAT('child ', NEW.id), CURRENT_USER())",
    "CREATE TABLE app.months (id INT, month INT, PRIMARY KEY (id, month)) PARTITION BY RANGE (month) "
    "(PARTITION p1 VALUES LESS THAN (2), PARTITION p2 VALUES LESS THAN (3))",
    "CREATE TABLE app.january (id INT, month INT, PRIMARY KEY (id, month))")
CHANGES = (
    "INSERT INTO app.parent VALUES ({n}, 1), ({n} + 1, 1)",
    "INSERT INTO app.child VALUES ({n}, {n}), ({n} + 1, {n} + 1)",
    "DELETE FROM app.parent WHERE id = {n}",
    "INSERT INTO app.january VALUES ({n}, 1); ALTER TABLE app.months EXCHANGE PARTITION p1 WITH TABLE app.january",
    "ALTER TABLE app.months REORGANIZE PARTITION p2 INTO (PARTITION p2 VALUES LESS THAN ({n}))",
    "CREATE OR REPLACE VIEW app.both_sides AS SELECT p.id FROM app.parent p JOIN app.child c ON c.parent = p.id",
    "ALTER TABLE app.audit ADD INDEX by_{n} (what), ALGORITHM=INPLACE, LOCK=NONE",
    "TRUNCATE TABLE app.january")


@scenario(moves=2, servers=BOTH, longest=3)
def tables_of_every_kind_at_a_move(scene):
    """Foreign keys, triggers, exchanged partitions, views, indexes made in place, a session with a temporary table: before a
    move, after it, and after the next one; all servers have the same."""
    for statement in TABLES:
        scene.sql(scene.writer_, statement)
    for number, target in ((10, scene.other), (20, scene.writer_)):
        writer = scene.writer()
        with scene.work("tables of every kind, and a move"), scene.session(
                writer, "CREATE TEMPORARY TABLE app.mine SELECT * FROM app.parent; SELECT SLEEP(60)"):
            for statement in CHANGES:
                scene.sql(writer, statement.format(n=number))
            scene.move_to(target)
    same_everywhere(scene, "app.parent", "app.child", "app.audit", "app.months", "app.january")
    scene.sql(scene.writer(), "DROP VIEW app.both_sides; DROP TABLE app.child, app.parent, app.audit, app.months, app.january")


@scenario(servers=BOTH, longest=3)
def a_change_of_the_busy_table(scene):
    """ALTER TABLE of the table that clients write to: in place, then by a copy, which keeps writers out for a while."""
    for how in ("ADD COLUMN plain INT, ALGORITHM=INSTANT", "ADD INDEX (plain), ALGORITHM=INPLACE, LOCK=NONE",
                "DROP COLUMN plain, ALGORITHM=COPY"):
        with scene.work(f"ALTER TABLE ... {how}"):
            scene.sql(scene.writer_, f"ALTER TABLE app.writes {how}")
