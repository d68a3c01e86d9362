# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_control compare. With MMM_EVERYTHING=1 also after a crash, a clone and a restore, and on MySQL 8.0."""
import contextlib
import json
import os
import subprocess
import unittest

from support.chores import LOGIN, MYSQL, ChoreTest
from support.cluster import NODES, PROGRAM, lab
from support.every_statement import next_second
from support.every_type import LAX, TYPES, create_every_type, stored_bits
from support.repeats import repeats_only
from support.restores import in_the_long_run

# A row that changes all the time, rows that come and go, and the same in a table without a key.
BUSY = ("UPDATE app.hot SET n = n + 1 WHERE id = 1; INSERT INTO app.hot VALUES (2, 0); UPDATE app.by_text SET v = v + 1 WHERE v % 500 = 0; "
        "DELETE FROM app.hot WHERE id = 2; INSERT INTO app.keyless VALUES (9); DELETE FROM app.keyless WHERE v = 9;")


class TheHostsData(ChoreTest):
    def setUp(self):
        is_new = type(self).broken
        super().setUp()
        self.main, self.spare = self.masters()
        if is_new:
            create_every_type(lambda statements: self.sql(self.main, statements))
            self.sql(self.main, "CREATE TABLE app.hot (id INT PRIMARY KEY, n INT); INSERT INTO app.hot VALUES (1, 0)")
        self.assert_equal()

    def compare(self, *options):
        return json.loads(self.control("slave1", "compare", "--json", *options))

    def assert_equal(self):
        self.assertIn("\nOK: All tables on ", self.control("slave1", "--strict", "compare"))

    def behind_the_back(self, node, statements):
        """As a bad disk or a careless administrator does: on one host, and in no log."""
        unlock = "SET @unused = 0 /*!50708 , GLOBAL super_read_only = {} */"
        self.sql(node, f"{unlock.format(0)}; {LAX} SET sql_log_bin = 0; {statements}; {unlock.format(1)}")

    @contextlib.contextmanager
    def busy(self):
        loop = 'touch /run/busy; while [ -e /run/busy ]; do echo "$1"; sleep 0.02; done | mysql'
        with subprocess.Popen([PROGRAM, "exec", self.main, "--", "sh", "-c", loop, "sh", BUSY], stdin=subprocess.DEVNULL) as client:
            try:
                before = self.sql(self.main, "SELECT n FROM app.hot WHERE id = 1")
                self.wait_for("writes", lambda: self.sql(self.main, "SELECT n FROM app.hot WHERE id = 1") != before)
                yield
            finally:
                self.run_on(self.main, "rm", "-f", "/run/busy")
        self.assertEqual(client.returncode, 0, "a client has failed")

    def differences(self, report, host):
        found = next(each for each in report["hosts"] if each["host"] == host)
        self.assertEqual(found["not_compared"], [])
        return [(each["name"], each["text"] or [tuple(run.values()) for run in each["ranges"]]) for each in found["differences"]]

    def test_is_equal_under_writes(self):
        with self.writes(50) as run, self.busy():
            for _ in range(3):
                self.assert_equal()
        self.assert_nothing_lost(run)
        self.assertRegex(self.control("M1", "why", "slave1"), r"its data was equal to that of M\d at the last comparison, \d{4}/")

    def test_differs_by_each_type(self):
        rows = range(100, 100 + len(TYPES))
        self.sql(self.main, LAX + "; ".join(f"INSERT INTO app.kinds (id, c{i}) VALUES ({2 * row}, {TYPES[i][1]}), ({2 * row + 1}, {TYPES[i][1]})"
                                            for i, row in enumerate(rows)))
        self.assert_equal()
        changed = [(i, row) for i, row in enumerate(rows) if TYPES[i][1] != TYPES[i][2]]
        self.behind_the_back("slave1", "; ".join(f"UPDATE app.kinds SET c{i} = {TYPES[i][2]}, c20 = c20 WHERE id = {2 * row}" for i, row in changed))
        self.assertEqual(self.differences(self.compare("--tables", "app.kinds"), "slave1"),
                         [("kinds", [("changed", f"id={2 * row}", f"id={2 * row}", 1) for _, row in changed])])
        self.sql(self.main, "DELETE FROM app.kinds WHERE id >= 100")

    def test_that_differs_is_named_and_is_not_promoted(self):
        last_bit = "UPDATE app.kinds SET c31 = {}, c20 = c20 WHERE id = 1"
        self.behind_the_back(self.spare, f"""{last_bit.format(1234567.75)}; CREATE TABLE app.aside AS SELECT * FROM app.by_bytes WHERE v IN (7, 14, 21);
            DELETE FROM app.by_bytes WHERE v IN (7, 14, 21); INSERT INTO app.keyless VALUES (1), (1); CREATE INDEX more ON app.parts (v)""")
        with self.busy():
            report = self.compare()
        self.assertEqual(self.differences(report, "slave1"), [])
        self.assertEqual(self.differences(report, self.spare), [
            ("aside", "exists only on this host"), ("parts", "has another definition (index more)"),
            ("by_bytes", [("missing", "f=0e0,b=X'000700'", "f=0e0,b=X'001500'", 3)]),
            ("keyless", "has other rows; it has no key by which they could be named"), ("kinds", [("changed", "id=1", "id=1", 1)])])
        self.say(self.control("M1", "compare"))
        self.wait_for("the lowest score", lambda: self.attribute(self.spare, "master-mysql") == "51")
        self.assertIn(f"# Warning: host {self.spare}: its data differs from {self.main} in app.aside", self.show())
        self.assertIn(f'host="{self.spare}",result="differs"', self.run_on("M1", "mmm_metrics"))
        self.assertIn("state AWAITING_RECOVERY", self.control("M1", "move_role", "writer", self.spare))

        self.behind_the_back(self.spare, last_bit.format(1234567.875))
        self.assertEqual(self.compare("--tables", "app.kinds", self.spare)["result"], "equal")
        self.assertRegex(self.control("M1", "why", self.spare), r"in app.aside, app.parts, app.by_bytes, app.keyless \(.*is not promoted")
        self.behind_the_back(self.spare, """INSERT INTO app.by_bytes SELECT * FROM app.aside; DROP TABLE app.aside; DROP INDEX more ON app.parts;
            DELETE FROM app.keyless WHERE v = 1 LIMIT 2""")
        self.assert_equal()
        self.wait_for("the usual score", lambda: int(self.attribute(self.spare, "master-mysql")) > 400)

    def test_differs_by_an_sql_mode_and_by_an_events_time(self):
        self.sql(self.main, "CREATE PROCEDURE app.p() DO 1; CREATE EVENT app.e ON SCHEDULE AT '2037-01-01' DISABLE DO DO 1")
        self.assert_equal()
        self.behind_the_back("slave1", "DROP PROCEDURE app.p; CREATE PROCEDURE app.p() DO 1; ALTER EVENT app.e ON SCHEDULE AT '2037-01-02'")
        self.assertEqual(self.differences(self.compare(), "slave1"),
                         [("e", "has another definition (time)"), ("p", "has another definition (sql_mode)")])
        self.sql(self.main, "DROP PROCEDURE app.p; DROP EVENT app.e")

    def test_with_a_key_that_begins_with_an_enum_is_read_by_ranges(self):
        def rows_read():
            return sum(map(int, self.sql("slave1", "SHOW GLOBAL STATUS LIKE 'Handler_read%next'").split()[1::2]))
        self.sql(self.main, "CREATE TABLE app.sorts (k ENUM('z', 'a,b', 'm'), id INT, v INT, PRIMARY KEY (k, id)); "
                            "INSERT INTO app.sorts VALUES (1, 0, 0), (2, 0, 0), (3, 0, 0); " +
                 "".join(f"INSERT INTO app.sorts SELECT k, id + {2 ** n}, 0 FROM app.sorts; " for n in range(15)))
        self.assert_equal()
        self.behind_the_back("slave1", "UPDATE app.sorts SET v = 1 WHERE k = 'm' AND id = 7")
        before = rows_read()
        self.assertEqual(self.differences(self.compare("--tables", "app.sorts"), "slave1"),
                         [("sorts", [("changed", "k=3,id=7", "k=3,id=7", 1)])])
        self.assertLess(rows_read() - before, 5 * 3 * 2 ** 15)
        self.sql(self.main, "DROP TABLE app.sorts")

    def test_without_a_key_is_read_until_the_operator_ends_that(self):
        """A lock stands for the hours that a large table takes."""
        def sessions(statement):
            return self.sql("slave1", f"SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE '{statement}'")

        def start(*argv):
            return self.enterContext(subprocess.Popen([PROGRAM, "exec", "slave1", "--", *argv], text=True,
                                                      stdin=subprocess.DEVNULL, stdout=subprocess.PIPE))
        reading = "SELECT COUNT(*) AS n%"
        self.sql(self.main, "CREATE TABLE app.heap SELECT 1 AS i")
        self.assert_equal()
        for statement in ("SELECT SLEEP(25) FROM app.heap", "FLUSH LOCAL TABLES app.heap"):  # super_read_only forbids LOCK TABLES
            start("mysql", "-e", statement)
            self.wait_for(statement, lambda statement=statement: sessions(statement))
        comparing = start("mmm_control", "compare", "--tables", "app.heap")
        self.wait_for("the statement", lambda: sessions(reading))
        self.run_on("slave1", "sh", "-c", "kill -INT $(pgrep -x mmm_control)")
        self.assertIn("the comparison was interrupted", comparing.communicate()[0])
        self.wait_for("the statement to end", lambda: not sessions(reading))
        self.assertTrue(sessions("SELECT SLEEP%"))
        self.assertIn("\nOK: ", self.control("slave1", "compare", "--tables", "app.heap"))
        self.sql(self.main, "DROP TABLE app.heap")

    def test_that_was_not_read_is_not_equal(self):
        self.write_login("slave1")
        self.assertRegex(self.control("slave1", "compare", "--login", LOGIN), "(?s)not compared: whatever the account cannot see.*\nUNKNOWN: ")
        self.assertIn("sees no schema or table app.typo", self.control("M1", "compare", "--tables", "app.kinds,app.typo"))
        self.sql("slave1", "STOP SLAVE SQL_THREAD")
        self.sql(self.main, "UPDATE app.hot SET n = n + 1")
        report = self.compare()
        self.sql("slave1", "START SLAVE SQL_THREAD")
        self.assertEqual([(each["host"], each["result"]) for each in report["hosts"]], [(self.spare, "equal"), ("slave1", "incomplete")])

    @in_the_long_run
    def test_without_transactions_is_in_doubt_after_a_crash(self):
        type(self).broken = True
        self.sql(self.main, "CREATE TABLE app.legacy (id INT PRIMARY KEY, v INT) ENGINE=MyISAM; INSERT INTO app.legacy SELECT v, 0 FROM app.by_bytes")
        self.assert_equal()
        with self.running(self.main, "mysql", "-e", "UPDATE app.legacy SET v = 1 + SLEEP(0.1)"):
            self.wait_for("changed rows", lambda: self.sql(self.main, "SELECT 1 FROM information_schema.PROCESSLIST WHERE STATE = 'User sleep' AND TIME > 1"))
            lab("mysqld", self.main, "kill")
        self.wait(f"writer={self.spare}")
        self.wait(f"replicates={self.main}:{self.spare}")
        self.wait_for("the doubt", lambda: "app.legacy" in self.control("slave1", "why"), 60)
        self.wait_for("the first monitor", lambda: self.hosts()[self.main][1] != "HARD_OFFLINE")
        self.assertEqual(self.hosts()[self.main][1], "AWAITING_RECOVERY")
        self.behind_the_back(self.main, "REPAIR TABLE app.legacy")
        self.assertEqual([name for name, _ in self.differences(self.compare(), self.main)], ["legacy"])
        self.assertNotIn("has crashed", self.show())
        self.run_on("slave1", "mmm_clone", self.main, within=400)
        self.wait_until_whole()
        self.assertNotIn("differs", self.show())
        self.assert_equal()
        self.assertEqual(stored_bits(lambda text: self.sql(self.main, text)), stored_bits(lambda text: self.sql(self.spare, text)))

    @in_the_long_run
    def test_written_before_a_time_is_restored(self):
        type(self).broken = True
        os.chmod(self.folder, 0o755)
        store = os.path.join(self.folder, "store")
        self.sql(self.main, "CREATE TABLE app.sessions (id INT PRIMARY KEY) ENGINE=MEMORY; INSERT INTO app.sessions VALUES (1)")
        self.run_on("slave1", "mmm_backup", "--dest-dir", store, within=400)
        self.sql(self.main, f"{LAX} CREATE TABLE app.saved AS SELECT * FROM app.charsets; DELETE FROM app.charsets; "
                            "INSERT INTO app.charsets SELECT * FROM app.saved; UPDATE app.kinds SET id = 3 WHERE id = 2; "
                            "UPDATE app.sessions SET id = 2; CREATE TABLE app.carts (id INT) ENGINE=MEMORY; INSERT INTO app.carts VALUES (1)")
        before = stored_bits(lambda text: self.sql(self.main, text))
        time = self.run_on(self.main, "date", "-d", f"@{next_second()}", "+%F %T").strip()
        self.sql(self.main, "DELETE FROM app.by_text")
        next_second()
        self.run_on(self.main, "mmm_backup", "--dest-dir", store, "--archive-logs")
        self.run_on("M1", "mmm_restore", "--cluster", "--src-dir", store, "--to-time", time, within=600)
        for node in NODES:
            self.sql(node, "SELECT * FROM app.sessions")  # MySQL logs at the first use that the table was emptied
        self.wait_until_whole()
        self.assert_equal()
        self.assertEqual([stored_bits(lambda text, n=node: self.sql(n, text)) for node in NODES], [before] * len(NODES))

    def test_is_not_backed_up_beneath_a_missing_mount(self):
        back_up = "mmm_backup --dest-dir /run/nas/backups --dry-run 2>&1"
        told = self.run_on("slave1", "sh", "-c", f"mkdir /run/nas; mount -t tmpfs none /run/nas; {back_up}; umount /run/nas; {back_up}; "
                                                 "echo 'nas:/ /run/nas/ nfs noauto 0 0' >/run/fstab; "
                                                 f"unshare --mount sh -c 'mount --bind /run/fstab /etc/fstab; {back_up}'; true")
        self.assertRegex(told, "(?s)^Plan: .*/run/nas was mounted at earlier backups.*/run/nas is in /etc/fstab, but is not mounted")


@in_the_long_run
@repeats_only("test_differs_by_an_sql_mode_and_by_an_events_time", "test_differs_by_each_type",
              "test_is_equal_under_writes", "test_that_differs_is_named_and_is_not_promoted",
              "test_with_a_key_that_begins_with_an_enum_is_read_by_ranges", "test_written_before_a_time_is_restored")
class TheHostsDataOnMysql(TheHostsData):
    lab_arguments = MYSQL


if __name__ == "__main__":
    unittest.main()
