# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The data checks on a site with MyISAM, Aria, MEMORY and keyless tables: they find differences, and do no harm."""
import contextlib
import json
import pathlib
import time

from faults.beyond_gtids import on_all_hosts
from faults.scenario import BOTH, FIRST_READY, Either, scenario
from support.lab_cluster import PROGRAM
from support.waiting import patient

WITHOUT_LOG = ("SET @unused = 0 /*!50708 , GLOBAL super_read_only = 0 */; SET sql_log_bin = 0; {}; "
               "SET @unused = 0 /*!50708 , GLOBAL super_read_only = 1 */")
SLOWEST_WRITE_MS = 1000


def engines(scene):
    return ("MyISAM", "Aria") if scene.is_mariadb else ("MyISAM",)


def fill(scene, name, definition, doublings):
    """The table has the columns id and n, and 2 to the power of `doublings` rows."""
    more = "; ".join(f"INSERT INTO app.{name} SELECT id + {2 ** step}, 0 FROM app.{name}" for step in range(doublings))
    scene.sql(scene.writer(), f"CREATE TABLE app.{name} {definition}; INSERT INTO app.{name} VALUES (1, 0); {more}")
    on_all_hosts(scene, f"SELECT COUNT(*) FROM app.{name}", str(2 ** doublings), within=180)


def drop(scene, *names):
    scene.sql(scene.writer(), "DROP TABLE " + ", ".join(f"app.{name}" for name in names))


def wait_for_no_warning(scene):
    """A server that has started with MyISAM tables warns of them until its next look, a minute later."""
    scene.wait_for("the end of the warnings", lambda: not any(scene.doubts(node) for node in scene.nodes), 90)


def drop_and_wait(scene, *names):
    drop(scene, *names)
    wait_for_no_warning(scene)


@contextlib.contextmanager
def repeating(scene, statements):
    """A client of the writer repeats the statements. Yields a function for the most milliseconds that a round took."""
    writer = scene.writer()
    timed = (f"SET @began = NOW(6); {statements}; UPDATE app.slowest "
             "SET ms = GREATEST(ms, TIMESTAMPDIFF(MICROSECOND, @began, NOW(6)) DIV 1000), rounds = rounds + 1;")
    scene.sql(writer, "CREATE TABLE app.slowest (id INT PRIMARY KEY, ms INT, rounds INT); "
                      "INSERT INTO app.slowest VALUES (1, 0, 0)")
    loop = 'touch /run/busy; while [ -e /run/busy ]; do echo "$1"; sleep 0.05; done | mysql'
    with scene.beside(PROGRAM, "exec", writer, "--", "sh", "-c", loop, "sh", timed):
        scene.wait_for("the first writes", lambda: scene.sql(writer, "SELECT rounds FROM app.slowest") != "0")
        try:
            yield lambda: int(scene.sql(writer, "SELECT ms FROM app.slowest"))
        finally:
            scene.run_on(writer, "rm", "-f", "/run/busy")
    drop(scene, "slowest")


def verdicts(scene):
    """Returns host -> (the tables that differ, those that were not compared)."""
    report = scene.shell(scene.member(), "mmm_control compare --json 2>/dev/null || true", within=300)
    hosts = json.loads(report)["hosts"]
    return {host["host"]: tuple({each["name"] for each in host[kind]} for kind in ("differences", "not_compared"))
            for host in hosts}


def doubts_of(scene, node):
    return scene.attribute(node, "mmm-crashed-mysql") or ""


@scenario(has_site=False, servers=BOTH, longest=4)
def busy_tables_differ_only_where_a_row_was_changed(scene):
    """Tables of all kinds are written during two comparisons. Before the second, the slave's are changed."""
    keys = {"keyed": "(id INT PRIMARY KEY, n INT)", "keyless": "(id INT, n INT)"}
    tables = {f"{key}_{engine.lower()}": f"{columns} ENGINE={engine}"
              for key, columns in keys.items() for engine in ("InnoDB", "MEMORY", *engines(scene))}
    for name, definition in tables.items():
        fill(scene, name, definition, 10)
    with repeating(scene, "; ".join(f"UPDATE app.{name} SET n = n + 1 WHERE id < 3" for name in tables)):
        assert verdicts(scene) == {node: (set(), set()) for node in (scene.other, "slave1")}
        changes = "; ".join(f"UPDATE app.{name} SET n = 7 WHERE id = 900" for name in tables)
        scene.sql("slave1", WITHOUT_LOG.format(changes))
        assert verdicts(scene) == {scene.other: (set(), set()), "slave1": (set(tables), set())}
    drop(scene, *tables)
    scene.control("--strict", "compare")
    scene.wait("state=slave1:ONLINE")


@scenario(has_site=False, servers=BOTH, longest=12)
def large_tables_without_a_key_are_compared_under_writes(scene):
    """No equal host is called different. A crashed slave's MyISAM table is compared with the other replica's, because
    reading it on the writer would block the inserts."""
    fill(scene, "events", "(id INT, n INT) ENGINE=InnoDB", 19)
    fill(scene, "visits", "(id INT, n INT) ENGINE=MyISAM", 21)
    scene.sql(scene.writer_, "DELETE FROM app.visits LIMIT 5000")  # inserts into a gap wait for readers
    with repeating(scene, "INSERT INTO app.events VALUES (0, 0); INSERT INTO app.visits VALUES (0, 0)") as slowest:
        found = verdicts(scene)
        assert all(not differing and omitted <= {"visits"} for differing, omitted in found.values()), found
        scene.kill("slave1")
        scene.wait_for("the doubt", lambda: "app.visits" in doubts_of(scene, "slave1"))
        scene.wait("state=slave1:ONLINE", 120)
        scene.note(f"the slowest inserts took {slowest()} ms")
        assert slowest() < patient(SLOWEST_WRITE_MS), slowest()
    drop_and_wait(scene, "events", "visits")


@scenario(has_site=False, servers=BOTH, longest=4)
def a_crash_puts_only_open_tables_in_doubt(scene):
    """Of two tables of each engine, one has been closed since its last write."""
    for engine in engines(scene):
        fill(scene, f"closed_{engine}", f"(id INT, n INT) ENGINE={engine}", 2)
    scene.sql("slave1", "FLUSH LOCAL TABLES")
    for engine in engines(scene):
        fill(scene, f"open_{engine}", f"(id INT, n INT) ENGINE={engine}", 2)
    scene.kill("slave1")
    doubts = scene.wait_for("the doubt", lambda: doubts_of(scene, "slave1"))
    assert "closed" not in doubts and all(f"open_{engine}" in doubts for engine in engines(scene)), doubts
    began = time.monotonic()
    scene.wait("state=slave1:ONLINE")
    scene.note(f"ONLINE {time.monotonic() - began:.0f} s after its start")
    drop_and_wait(scene, *(f"{state}_{engine}" for state in ("closed", "open") for engine in engines(scene)))


@scenario(has_site=False, servers=BOTH, moves=1, longest=10, spoils=True)
def idle_tables_do_not_delay_a_crashed_host(scene, count=2000):
    """The writer is killed beside thousands of MyISAM tables that nobody has written to since they were closed."""
    script = "".join(f"CREATE DATABASE IF NOT EXISTS idle{number // 10}; CREATE TABLE idle{number // 10}.t{number} "
                     "(id INT PRIMARY KEY) ENGINE=MyISAM SELECT 1 AS id;\n" for number in range(count))
    pathlib.Path(scene.root(scene.writer_, "/run/idle.sql")).write_text(
        f"{script}CREATE DATABASE idle{count // 10}", encoding="utf-8")
    scene.shell(scene.writer_, "mysql </run/idle.sql", within=count)
    on_all_hosts(scene, f"SHOW DATABASES LIKE 'idle{count // 10}'", f"idle{count // 10}", within=count)
    for node in scene.nodes:
        scene.sql(node, "FLUSH LOCAL TABLES")
    began = time.monotonic()
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.wait_back(scene.writer_)
    back = time.monotonic() - began
    scene.note(f"with {count} tables the host was ONLINE {back:.0f} s after the kill")
    assert back < patient(30), back
    assert "comparing the tables" not in scene.lab("logs", scene.writer_).rpartition("has ended")[2]
    scene.shell(scene.other, "mysql -Ne \"SHOW DATABASES LIKE 'idle%'\" | sed 's/.*/DROP DATABASE &;/' | mysql",
                within=count)
    wait_for_no_warning(scene)


def power_cut_after_writes(scene, losing=()):
    """The hosts in `losing` come back without the last rows of a MyISAM table."""
    fill(scene, "countries", "(id INT PRIMARY KEY, n INT) ENGINE=MyISAM", 6)
    fill(scene, "sessions", "(id INT PRIMARY KEY, n INT) ENGINE=MEMORY", 2)  # MySQL logs its TRUNCATE on each host
    scene.sql(scene.writer_, "FLUSH TABLES app.countries")
    for node in losing:
        scene.sql(node, WITHOUT_LOG.replace("= 1 */", f"= {int(node != scene.writer_)} */").format(
            "DELETE FROM app.countries WHERE id > 32"))
    scene.cut_power_at_once(*scene.nodes)
    with scene.at_once():
        for node in scene.nodes:
            scene.power(node, "on")
    for node in scene.nodes:
        scene.wait_back(node, is_apart=lambda node=node: node in losing)


@scenario(has_site=False, servers=BOTH, moves=Either(0, 1, FIRST_READY), longest=90)
def hosts_compare_their_tables_after_a_power_cut(scene):
    """All hosts are in doubt, and there is no writer to compare with."""
    power_cut_after_writes(scene)
    scene.writes_go_on(150)
    drop_and_wait(scene, "countries", "sessions")


@scenario(has_site=False, moves=1, longest=90, spoils=True, quarantines=True)
def the_last_writer_has_lost_rows_in_a_power_cut(scene):
    """The other two hosts agree, and have more rows, so the other master takes over."""
    power_cut_after_writes(scene, losing=(scene.writer_,))
    scene.writes_go_on(150)
    assert scene.sql(scene.writer(), "SELECT COUNT(*) FROM app.countries") == "64"
    scene.finds("data_differs", scene.writer_)
    scene.rebuild_kept_apart()
    drop_and_wait(scene, "countries", "sessions")


@scenario(has_site=False, servers=BOTH, moves=2, longest=12)
def memory_tables_are_refilled_after_crashes_and_a_clone(scene):
    """Each writer in turn is killed, and the slave is cloned, while clients change the rows of a MEMORY table."""
    fill(scene, "sessions", "(id INT PRIMARY KEY, n INT) ENGINE=MEMORY", 5)
    change = "UPDATE app.sessions SET n = n + 1"
    for writer, other in ((scene.writer_, scene.other), (scene.other, scene.writer_)):
        scene.kill(writer)
        scene.wait(f"writer={other}")
        scene.writes_go_on()
        with repeating(scene, change):
            scene.wait_back(writer)
            scene.wait(f"state={writer}:ONLINE")
    with repeating(scene, change):
        scene.run_on(scene.writer_, "mmm_clone", "slave1", within=400)
        scene.wait("state=slave1:ONLINE")
    rows = "SELECT COUNT(*), SUM(n) FROM app.sessions"
    assert scene.sql(scene.writer_, rows).startswith("32\t")
    on_all_hosts(scene, rows, scene.sql(scene.writer_, rows))
    on_all_hosts(scene, "SELECT @@global.slave_exec_mode", "STRICT")
    drop_and_wait(scene, "sessions")


@scenario(has_site=False, moves=2, longest=12)
def the_writer_dies_before_a_refill(scene):
    """The other master has skipped changes of MEMORY rows that it lacks, and MariaDB has logged none of them.
    They are the writer's last transactions. No host is quarantined."""
    fill(scene, "sessions", "(id INT PRIMARY KEY, n INT) ENGINE=MEMORY", 3)
    scene.sql(scene.writer_, "CREATE TRIGGER app.no_refill BEFORE INSERT ON app.sessions FOR EACH ROW SET @seen = 1")
    triggers = "SELECT TRIGGER_NAME FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = 'app'"
    on_all_hosts(scene, triggers, "no_refill")
    scene.kill(scene.other)
    scene.why_says(scene.other, "have been emptied")
    scene.assert_replicates(scene.other, scene.writer_)
    scene.sql(scene.writer_, "UPDATE app.sessions SET n = n + 1")
    scene.writes_go_on()
    scene.stop_clients()
    scene.sql(scene.writer_, "UPDATE app.sessions SET n = n + 1; UPDATE app.sessions SET n = n + 1")
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.start_client()
    scene.wait_back(scene.writer_)
    scene.wait_for(lambda: f"the end of the new writer's doubt: {scene.control('compare', '--auto', node=scene.other)}",
                   lambda: not doubts_of(scene, scene.other), 20)
    scene.move_to(scene.writer_)  # I4 goes by the writer's binary log
    drop_and_wait(scene, "sessions")


@scenario(has_site=False, servers=BOTH, longest=8)
def a_memory_table_has_more_room_on_the_writer(scene):
    """Its session has raised max_heap_table_size, which is not replicated. The replicas get the same rows and room,
    also after a restart."""
    scene.sql(scene.writer_, "SET SESSION max_heap_table_size = 64 * 1024 * 1024; CREATE TABLE app.wide "
                             "(id INT, n INT, text VARBINARY(20000)) ENGINE=MEMORY")
    scene.sql(scene.writer_, "INSERT INTO app.wide VALUES (1, 0, '')")
    for step in range(11):  # 40 MB, and the usual limit is 16
        scene.sql(scene.writer_, f"INSERT INTO app.wide SELECT id + {2 ** step}, 0, '' FROM app.wide")
    rows = "SELECT COUNT(*), SUM(id) FROM app.wide"
    on_all_hosts(scene, rows, scene.sql(scene.writer_, rows), within=120)
    scene.wait_until_whole()
    scene.kill("slave1")
    scene.wait_back("slave1")
    on_all_hosts(scene, rows, scene.sql(scene.writer_, rows))
    drop_and_wait(scene, "wide")


@scenario(has_site=False, servers=BOTH, longest=40, stops_writes="the other master is in standby")
def a_restarted_writer_empties_the_replicas_memory_tables(scene):
    """No other master can take over, so the writer returns with an empty table. Its rows can be inserted again,
    although a reader's open transaction has the table in use."""
    fill(scene, "sessions", "(id INT PRIMARY KEY, n INT) ENGINE=MEMORY", 3)
    scene.run_on(scene.writer_, "pcs", "node", "standby", scene.other, "--wait")
    reader = ("touch /run/busy; while [ -e /run/busy ]; do sleep 0.05; "
              "mysql -uroot -e 'BEGIN; SELECT * FROM app.sessions; DO SLEEP(20)'; done")
    scene.kill(scene.writer_)
    with scene.beside(PROGRAM, "exec", scene.writer_, "--", "sh", "-c", reader):
        scene.writes_go_on(120)
        scene.sql(scene.writer_, "INSERT INTO app.sessions VALUES (1, 5)")
        scene.run_on(scene.writer_, "sh", "-c", "rm /run/busy; pkill -f '^mysql .*SLEEP' || true")
    scene.run_on(scene.writer_, "pcs", "node", "unstandby", scene.other, "--wait")
    scene.wait_back(scene.other)
    on_all_hosts(scene, "SELECT * FROM app.sessions", "1\t5")
    drop_and_wait(scene, "sessions")
