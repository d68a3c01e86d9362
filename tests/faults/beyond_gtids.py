# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a server logs before it commits, or keeps outside its transactions, and what its workers stumble over."""
from support.lab_cluster import ADDRESSES, PROGRAM, WRITER_IP

from faults.any_sql import generated_load, kill_replica, play, prepared_on
from faults.commits import highest_gtid_number
from faults.outsider import password
from faults.scenario import BOTH, LOSSLESS, MYSQL, scenario


def on_all_hosts(scene, query, answer, within=60):
    for node in scene.nodes:
        scene.wait_for(f"{query} to give {answer} on {node}",
                       lambda node=node: scene.sql(node, query) == answer, within)


def make(scene, name, statement):
    scene.sql(scene.writer(), statement)
    on_all_hosts(scene, f"SHOW TABLES FROM app LIKE '{name}'", name)


def application(scene, statements):
    return scene.beside(PROGRAM, "client", "--", "mariadb", "--no-defaults", "--comments", "-h", WRITER_IP, "-uapp",
                        f"-p{password(scene, 'app')}", "-e", statements)


def kill_writer_before_its_commit(scene, statement, comes_back=True):
    """The replicas get the statement, but their acknowledgements do not reach the writer. Nor do their answers to its
    agent, which would acknowledge in their place."""
    others = ", ".join(ADDRESSES[node] for node in scene.nodes if node != scene.writer_)
    scene.stop_clients()
    before = highest_gtid_number(scene, scene.writer_)
    scene.wait_for("an idle replica", lambda: highest_gtid_number(scene, scene.other) == before)
    scene.run_on(scene.writer_, "nft", "add table inet t; add chain inet t i { type filter hook input priority 0; }; "
                                       f"add rule inet t i ip saddr {{ {others} }} tcp dport 3306 drop; "
                                       f"add rule inet t i ip saddr {{ {others} }} tcp sport 3306 drop")
    with scene.session(scene.writer_, statement):
        scene.wait_for("the statement", lambda: highest_gtid_number(scene, scene.other) > before)
        scene.kill(scene.writer_)
    scene.run_on(scene.writer_, "nft", "delete table inet t")
    scene.wait(f"writer={scene.other}")
    scene.start_client()
    scene.wait(f"replicates={scene.writer_}:{scene.other}", 90)
    if comes_back:
        scene.wait(f"state={scene.writer_}:ONLINE")


PREPARE = "XA START 'x'; INSERT INTO app.paid VALUES (1); XA END 'x'; XA PREPARE 'x'"


@scenario(moves=1, servers=BOTH, longest=4, restarts=1)
def a_switchover_meets_a_prepared_xa_transaction(scene):
    """It has locked two rows, and changed one. The former writer goes on as it is, until the new writer changes the
    other row. Then only a restart lets it replicate."""
    former = scene.writer_
    make(scene, "paid", "CREATE TABLE app.paid (id INT PRIMARY KEY, n INT) SELECT 1 AS id, 0 AS n UNION SELECT 2, 0")
    scene.sql(former, "XA START 'x'; SELECT * FROM app.paid FOR UPDATE; UPDATE app.paid SET n = 1 WHERE id = 1; "
                      "XA END 'x'; XA PREPARE 'x'")
    server = scene.shell(former, "cat /run/mysqld/mysqld.pid")
    scene.move_to(scene.other)
    scene.writes_for(10)
    assert scene.shell(former, "cat /run/mysqld/mysqld.pid") == server
    scene.sql(scene.other, "UPDATE app.paid SET n = 2 WHERE id = 2; XA COMMIT 'x'")
    total = "mysql -Ne 'SELECT SUM(n) FROM app.paid' || true"
    scene.wait_for("the rows", lambda: scene.shell(former, total) == "3\n", 60)
    scene.sql(scene.other, "DROP TABLE app.paid")


@scenario(moves=1, servers=BOTH, longest=4)
def a_reader_locks_a_row_beside_a_prepared_xa_transaction(scene):
    """The former writer's replication waits for the reader, so its server is not restarted."""
    former = scene.writer_
    make(scene, "paid", "CREATE TABLE app.paid (id INT PRIMARY KEY)")
    make(scene, "prices", "CREATE TABLE app.prices (id INT PRIMARY KEY, n INT) SELECT 1 AS id, 0 AS n")
    scene.sql(former, PREPARE)
    server = scene.shell(former, "cat /run/mysqld/mysqld.pid")
    scene.move_to(scene.other)
    with scene.session(former, "BEGIN; SELECT * FROM app.prices LOCK IN SHARE MODE; DO SLEEP(15); COMMIT"):
        sleepers = "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE STATE = 'User sleep'"
        scene.wait_for("the reader's lock", lambda: scene.sql(former, sleepers) == "1")
        scene.sql(scene.other, "UPDATE app.prices SET n = 1")
        price = "mysql -Ne 'SELECT n FROM app.prices' || true"
        scene.wait_for("the new price", lambda: scene.shell(former, price) == "1\n", 60)
    assert scene.shell(former, "cat /run/mysqld/mysqld.pid") == server, "the server was restarted"
    scene.sql(scene.other, "XA COMMIT 'x'; DROP TABLE app.paid, app.prices")


@scenario(moves=1, longest=3)
def the_writer_dies_in_an_xa_commit(scene):
    """The replicas have committed. The former writer does so too, although its recovery leaves it prepared."""
    make(scene, "paid", "CREATE TABLE app.paid (id INT PRIMARY KEY)")
    scene.sql(scene.writer_, PREPARE.replace("'x'", "'c'"))
    kill_writer_before_its_commit(scene, "XA COMMIT 'c'")
    assert not prepared_on(scene, scene.writer_)
    on_all_hosts(scene, "SELECT id FROM app.paid", "1")
    scene.sql(scene.other, "DROP TABLE app.paid")


@scenario(moves=1, longest=3)
def the_writer_dies_in_an_xa_prepare(scene):
    """The replicas have prepared. The former writer does so too, although its recovery has rolled back."""
    make(scene, "paid", "CREATE TABLE app.paid (id INT PRIMARY KEY)")
    kill_writer_before_its_commit(scene, PREPARE)
    assert prepared_on(scene, scene.writer_) == ["x"]
    scene.sql(scene.other, "XA COMMIT 'x'")
    on_all_hosts(scene, "SELECT id FROM app.paid", "1")
    scene.sql(scene.other, "DROP TABLE app.paid")


def is_found_to_differ(scene, node, words):
    scene.wait(f"writer={scene.other}")
    scene.finds("data_differs", node, words, within=120)
    assert not scene.readers_of(node)
    scene.follow_advice(node)


@scenario(moves=1, longest=4, restarts=1)
def the_writer_dies_between_a_truncate_and_its_log(scene):
    """sql_log_bin=0 stands in for the moment. The former writer serves no readers from its empty table."""
    make(scene, "kept", "CREATE TABLE app.kept (id INT PRIMARY KEY) SELECT 1 AS id")
    scene.writes_for(2)  # the log has whole seconds, and the CREATE must not explain the new file
    scene.shell(scene.writer_, "mysql -e 'SET sql_log_bin=0; TRUNCATE app.kept'; pkill -KILL -x 'mysqld|mariadbd'")
    is_found_to_differ(scene, scene.writer_, "app.kept")
    scene.sql(scene.other, "DROP TABLE app.kept")


@scenario(moves=1, longest=3)
def the_writer_dies_in_a_commit_that_has_read_aria(scene):
    """MariaDB logs it without an XID, so its recovery rolls InnoDB back and keeps the GTID."""
    make(scene, "rates", "CREATE TABLE app.rates ENGINE=Aria SELECT 1 AS id")
    make(scene, "paid", "CREATE TABLE app.paid (id INT PRIMARY KEY)")
    kill_writer_before_its_commit(scene, "INSERT INTO app.paid SELECT id FROM app.rates", comes_back=False)
    is_found_to_differ(scene, scene.writer_, "app.paid")
    scene.sql(scene.other, "DROP TABLE app.paid, app.rates")


@scenario(moves=1, longest=3, restarts=1, has_site=False)
def the_writer_dies_right_after_logged_ddl(scene):
    """Nothing is in doubt."""
    scene.writes_for(2)  # files count whole seconds, and the client's table may be new
    # The agent reads the last two files, where an earlier scenario's Aria table would be in doubt.
    scene.sql(scene.writer_, "FLUSH LOCAL BINARY LOGS; FLUSH LOCAL BINARY LOGS")
    before = scene.lab("logs", scene.writer_).count("its server has crashed, so")
    scene.shell(scene.writer_, "mysql app -e 'CREATE TABLE work (id INT); TRUNCATE work; RENAME TABLE work TO done; "
                               "CREATE TABLE gone (id INT); DROP TABLE gone'; pkill -KILL -x 'mysqld|mariadbd'")
    scene.wait(f"replicates={scene.writer_}:{scene.other}", 90)
    assert scene.lab("logs", scene.writer_).count("its server has crashed, so") == before
    scene.sql(scene.other, "DROP TABLE app.done")


@scenario(moves=1, longest=9)
def a_crash_takes_the_value_of_a_sequence(scene):
    """sql_log_bin=0 stands in for a value that was logged, and had not reached the disk. That host would give the same
    numbers again, and is no candidate."""
    make(scene, "ids", "CREATE SEQUENCE app.ids; DO NEXTVAL(app.ids)")
    scene.sql(scene.writer_, "SET sql_log_bin=0; INSERT INTO app.ids SELECT 1, minimum_value, maximum_value, "
                             "start_value, increment, cache_size, cycle_option, cycle_count FROM app.ids")
    scene.writes_for(1)
    scene.kill(scene.writer_)
    is_found_to_differ(scene, scene.writer_, "app.ids")
    scene.sql(scene.other, "DROP SEQUENCE app.ids")


@scenario(longest=3)
def a_replica_is_killed_under_xa(scene):
    """It has logged statements that it has not noted as applied, and does not apply them twice."""
    with generated_load(scene, ["xa"]):
        play(scene, [kill_replica] * 4)


@scenario(servers=BOTH, longest=3, has_site=False)
def a_replica_loses_the_rows_of_a_memory_table(scene):
    """A restart refills the table. With an INSERT trigger it cannot be refilled, so restart refuses. After a kill the
    host serves no readers until the writer's table is empty too."""
    make(scene, "carts", "CREATE TABLE app.carts (id INT PRIMARY KEY) ENGINE=MEMORY; INSERT INTO app.carts VALUES (1)")
    on_all_hosts(scene, "SELECT id FROM app.carts", "1")
    told = scene.control("restart", "slave1")
    assert told.startswith("OK") and scene.sql("slave1", "SELECT id FROM app.carts") == "1", told
    scene.sql(scene.writer_, "CREATE TRIGGER app.seen BEFORE INSERT ON app.carts FOR EACH ROW SET @seen = 1")
    on_all_hosts(scene, "SELECT TRIGGER_NAME FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = 'app'", "seen")
    refusal = scene.control("restart", "slave1")
    assert "would empty its MEMORY tables (app.carts)" in refusal, refusal
    scene.kill("slave1")
    scene.why_says("slave1", "its MEMORY tables (app.carts) have been emptied")
    scene.why_says("slave1", "the data comparison")
    assert "INSERT trigger" in scene.control("compare", "--auto", "slave1")
    assert scene.not_online() == {"slave1": "AWAITING_RECOVERY"}
    scene.sql(scene.writer_, "TRUNCATE app.carts")
    scene.control("compare", "slave1")
    scene.wait("state=slave1:ONLINE")
    scene.sql(scene.writer_, "DROP TABLE app.carts")


@scenario(moves=2, longest=3)
def no_restart_loses_a_temporary_table(scene):
    """A session logs statements, as those from before a take-over do. The switchover that restart advises ends it."""
    with scene.session(scene.writer_, "SET binlog_format=MIXED; CREATE TEMPORARY TABLE app.t (id INT); DO SLEEP(300)"):
        scene.wait_for("the table", lambda: scene.sql("slave1", "SHOW STATUS LIKE 'Slave_open_temp%'").endswith("\t1"))
        refusal = scene.control("restart", "slave1")
        assert "would lose 1 temporary table" in refusal, refusal
        scene.move_to(scene.other)
        scene.wait("settled")
    told = scene.control("restart", "slave1")
    assert told.startswith("OK"), told
    scene.move_to(scene.writer_)  # the other master has applied its DROP TEMPORARY TABLE, and has not logged that


@scenario(servers=(MYSQL,), longest=3)
def workers_pause_at_a_unique_prefix(scene):
    """With WRITESET, which MySQL 8.4 always has, the workers insert a row before they have deleted the one in its way.
    One thread gets past that, and the workers come back."""
    def set_tracking(value):
        scene.sql(scene.writer_, f"SET @unused = 0 /*!80002 , GLOBAL binlog_transaction_dependency_tracking={value} */"
                  if scene.server == MYSQL else "DO 0")

    make(scene, "pages", "CREATE TABLE app.pages (id INT PRIMARY KEY, url VARCHAR(99), UNIQUE (url(4)))")
    before = scene.lab("logs", scene.other).count("applying with parallel workers again")
    set_tracking("WRITESET")
    with scene.session(scene.other, "FLUSH LOCAL TABLES WITH READ LOCK; DO SLEEP(4)"):  # a backlog for the workers
        scene.sql(scene.writer_, ";".join(f"DELETE FROM app.pages; INSERT INTO app.pages VALUES ({n}, 'page{n}')"
                                          for n in range(300)))
    set_tracking("DEFAULT")
    on_all_hosts(scene, "SELECT id FROM app.pages", "299")
    scene.logs(scene.other, "applying with parallel workers again", 150, before)
    on_all_hosts(scene, "SELECT @@replica_parallel_workers", "64")
    scene.sql(scene.writer_, "DROP TABLE app.pages")


@scenario(servers=(MYSQL,), longest=3)
def a_unique_key_is_shifted_in_a_table_without_a_primary_key(scene):
    """HASH_SCAN changes the rows in another order than the writer, and meets a duplicate. The other search does not."""
    if scene.server != MYSQL:
        scene.note("MySQL 8.4 has no other search: a known fault")
        return
    make(scene, "ranks", "CREATE TABLE app.ranks (place INT UNIQUE); INSERT INTO app.ranks VALUES (1), (2), (3)")
    scene.sql(scene.writer_, "UPDATE app.ranks SET place = place + 1 ORDER BY place DESC")
    on_all_hosts(scene, "SELECT SUM(place) FROM app.ranks", "9")
    scene.sql(scene.writer_, "DROP TABLE app.ranks")
    # The pause of 30 s is doubled if an earlier scenario has just caused one.
    on_all_hosts(scene, "SELECT @@slave_rows_search_algorithms", "INDEX_SCAN,HASH_SCAN", within=120)


@scenario(moves=1, servers=BOTH, lab=(*LOSSLESS, "--param", "drain_timeout=10000"), longest=4)
def a_report_holds_up_no_switchover(scene):
    """Long reads run on the writer and on the next one, behind a comment and on new connections."""
    report = "/* monthly */ SELECT SLEEP(60) FROM app.writes LIMIT 1"
    running = "SELECT MAX(TIME) >= 2 FROM information_schema.PROCESSLIST WHERE INFO LIKE '/* monthly%'"
    scene.writes_for(21)  # until the load's connections count as those of a pool
    with application(scene, report):
        scene.wait_for("the report", lambda: scene.sql(scene.writer_, running) == "1")
        began = scene.run.acknowledged()[-1]
        scene.lab("exec", "slave1", "--", "mmm_control", "move_role", "--cold", "writer", scene.other)
        scene.writes_go_on()
    assert scene.run.interruption(began) < 9000, scene.run.interruption(began)
