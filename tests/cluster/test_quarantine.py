# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_control quarantine: what a former writer has alone, beside a writer that has gone on. With MMM_EVERYTHING=1 also the end of a
quarantine, and MySQL 8.0."""
import json
import subprocess
import time
import unittest

from support.chores import AVAILABLE, LOGIN, MYSQL, ChoreTest
from support.cluster import PROGRAM, lab
from support.every_type import COLUMNS, LAX, TYPED_JSON, TYPES, kinds_row
from support.repeats import repeats_only
from support.restores import in_the_long_run

TABLES = f"""
CREATE TABLE app.kinds (id INT PRIMARY KEY, {COLUMNS}, twice BIGINT AS (id * 2) VIRTUAL);
CREATE TABLE app.items (id INT PRIMARY KEY, name VARCHAR(20), code INT UNIQUE);
CREATE TABLE app.parents (id INT PRIMARY KEY);
CREATE TABLE app.children (id INT PRIMARY KEY, parent INT, FOREIGN KEY (parent) REFERENCES app.parents (id) ON DELETE CASCADE);
CREATE TABLE app.keyless (v INT);
CREATE TABLE app.watched (id INT PRIMARY KEY);
CREATE TRIGGER app.watch BEFORE INSERT ON app.watched FOR EACH ROW SET NEW.id = NEW.id + 1;
INSERT INTO app.items VALUES (1, 'a', 1), (2, 'b', 2), (3, 'c', 3), (4, 'd', 4), (5, 'e', 5);
INSERT INTO app.parents VALUES (1), (2);
CREATE TABLE app.states (id INT PRIMARY KEY, state ENUM('new','paid'));
"""


def kinds_update(number, which):
    return f"UPDATE app.kinds SET {', '.join(f'c{i} = {each[which]}' for i, each in enumerate(TYPES))} WHERE id = {number}"


# On the former writer; what the new one does meanwhile; the verdict, and a part of its reason.
CASES = (
    (kinds_row(10, 1), "", "free", None), (kinds_row(11, 2), "", "free", None),
    (kinds_update(1, 2), "", "free", None), (kinds_update(2, 1), "", "free", None),
    ("DELETE FROM app.kinds WHERE id = 3", "", "free", None),
    ("INSERT INTO app.kinds (id) VALUES (12)", "", "free", None), ("UPDATE app.kinds SET c0 = 1 WHERE id = 12", "", "free", None),
    ("INSERT INTO app.states VALUES (1, 'new')", "ALTER TABLE app.states MODIFY state ENUM('paid','new')", "conflict", "other columns"),
    ("UPDATE app.items SET name = 'mine' WHERE id = 1", "UPDATE app.items SET name = 'A' WHERE id = 1", "conflict", "has changed the row"),
    ("UPDATE app.items SET code = 100 WHERE id = 1", "", "conflict", "it depends on the transaction"),
    ("UPDATE app.items SET name = 'x' WHERE id = 2", "DELETE FROM app.items WHERE id = 2", "conflict", "does not have the row"),
    ("INSERT INTO app.items VALUES (6, 'f', 6)", "INSERT INTO app.items VALUES (6, 'g', 60)", "conflict", "another row with this key"),
    ("INSERT INTO app.items VALUES (7, 'h', 7)", "INSERT INTO app.items VALUES (70, 'h', 7)", "conflict", "`code` = 7"),
    ("DELETE FROM app.items WHERE id = 3", "DELETE FROM app.items WHERE id = 3", "same", None),
    ("BEGIN; INSERT INTO app.parents VALUES (3); INSERT INTO app.children VALUES (1, 3); COMMIT", "", "free", None),
    ("INSERT INTO app.children VALUES (2, 1)", "DELETE FROM app.parents WHERE id = 1", "conflict", "parents has no row"),
    ("DELETE FROM app.parents WHERE id = 2", "", "unknown", "foreign keys may reference"),
    ("INSERT INTO app.keyless VALUES (1)", "", "unknown", "no primary key or usable unique key"),
    ("INSERT INTO app.watched VALUES (1)", "", "unknown", "triggers"),
    ("CREATE USER late IDENTIFIED BY 'Tr0ub4dor'", "", "unknown", "as a statement"),
    ("CREATE TABLE app.late (id INT PRIMARY KEY)", "", "unknown", "as a statement"),
    ("BEGIN; INSERT INTO app.items VALUES (8, 'i', 8); UPDATE app.items SET name = 'late' WHERE id = 4; COMMIT", "", "free", None))


class AQuarantinedHost(ChoreTest):
    lab_arguments = AVAILABLE

    def setUp(self):
        type(self).broken = True  # each test leaves a host apart
        super().setUp()
        if self.writer() != "M1":
            self.control("M1", "move_role", "writer", "M1")

    def verdicts(self, *options):
        return json.loads(self.control("M1", "quarantine", "--json", *options, "M1"))["transactions"]

    @staticmethod
    def apply(script):
        return subprocess.run([PROGRAM, "exec", "M2", "--", "mysql"], input=script, text=True, capture_output=True, check=False)

    def kinds(self, node):
        columns = ", ".join(f"MD5(CAST(c{i} AS BINARY))" for i in range(len(TYPES)))
        return self.sql(node, f"SELECT id, {columns} FROM app.kinds ORDER BY id").splitlines()

    def test_tells_what_can_be_repeated_on_the_writer(self):
        self.sql("M1", LAX + TABLES + "; ".join((kinds_row(1, 1), kinds_row(2, 2), kinds_row(3, 1))))
        for node in ("M2", "slave1"):
            self.wait_for("the tables", lambda n=node: self.sql(n, "SHOW TABLES FROM app LIKE 'kinds'") and len(self.kinds(n)) == 3)
        self.assertEqual(self.control("M1", "quarantine", "M1"), "ERROR: Host 'M1' is not quarantined.\n")
        began = time.time()
        self.strand(LAX + "; ".join(case[0] for case in CASES))
        self.sql("M2", "; ".join(case[1] for case in CASES if case[1]))
        self.write_login("M1")
        with self.writes(40) as run:
            self.assertIn("ERROR: Run this as root on 'M1'", self.control("M2", "quarantine", "M1"))
            self.assertIn("cannot replicate from the writer 'M2'", self.control("M1", "quarantine", "--end", "M1"))
            self.assertEqual({each["verdict"] for each in self.verdicts()}, {"unknown"}, "root does not get to the writer")
            found = self.verdicts("--login", LOGIN)
            listing = self.control("M1", "quarantine", "--login", LOGIN, "M1")
            self.say(listing)
            self.assertIn("IDENTIFIED [removed]", listing)
            self.assertNotIn("Tr0ub4dor", f"{listing} {found}")
            self.assertNotIn("[removed]", self.control("M1", "quarantine", "--show-passwords", "M1"))
            self.assertEqual([each["verdict"] for each in found], [case[2] for case in CASES])
            for each, (statement, _, _, reason) in zip(found, CASES):
                self.assertIn(reason or "", each["reason"] or "", statement)
                self.assertTrue(began - 1 <= each["time"] <= time.time())
            self.assertEqual([(row["change"], row["table"], row["key"]) for row in found[-1]["rows"]],
                             [("insert", "items", "id=8"), ("update", "items", "id=4")])

            before = self.kinds("M2")
            with self.running("M1", "mmm_control", "quarantine", "--sql", "--login", LOGIN, "M1") as command:
                command.process.terminate()
            script = self.control("M1", "quarantine", "--sql", "--login", LOGIN, "M1")
            self.assertEqual(self.kinds("M2"), before, "printed, and not applied")
            self.sql("M2", "UPDATE app.items SET name = 'later' WHERE id = 4")
            self.assertIn("Subquery returns more than 1 row", self.apply(script).stderr)
            self.assertEqual(self.sql("M2", "SELECT id, name FROM app.items WHERE id IN (4, 8)"), "4\tlater")
            self.assertEqual(self.kinds("M2"), self.kinds("M1"))
            self.assertIn("OK: These tables on M1 equal", self.control("M2", "compare", "--tables", "app.kinds", "M1"))
            self.assertIn("Łódź", script)
            self.assertEqual([each["verdict"] for each in self.verdicts("--login", LOGIN)],
                             [case[2].replace("free", "same") for case in CASES[:-1]] + ["conflict"])
        self.assert_nothing_lost(run, ("M2", "slave1"))

    @in_the_long_run
    def test_lists_what_it_had_before_a_rebuild(self):
        self.sql("M1", "CREATE TABLE app.stranded (id INT PRIMARY KEY)")
        self.wait("settled")
        self.strand("INSERT INTO app.stranded VALUES (42)")
        self.run_on("M1", "mmm_clone", "M1", within=400)
        self.wait_until_whole()
        self.assertNotIn("--remove-old", self.control("M2", "why", "M1"))
        self.control("M1", "move_role", "writer", "M1")
        self.strand("INSERT INTO app.stranded VALUES (43)")
        self.write_login("M1")
        found = [(each["rows"][0]["key"], each["verdict"], bool(each["kept_in"])) for each in self.verdicts("--login", LOGIN)]
        self.assertEqual(found, [("id=42", "unknown", True), ("id=43", "free", False)])
        self.assertEqual([each["verdict"] for each in self.verdicts("--with-kept", "--login", LOGIN)], ["free", "free"])

    @in_the_long_run
    def test_keeps_its_old_data_in_a_rebuild_if_the_last_logs_lack_a_transaction(self):
        self.sql("M1", "CREATE TABLE app.stranded (id INT PRIMARY KEY)")
        self.wait("settled")
        self.strand("; FLUSH BINARY LOGS; ".join(f"INSERT INTO app.stranded VALUES ({number})" for number in range(4)))
        self.run_on("M1", "mmm_clone", "M1", within=400)
        self.assertIn("mmm_restore --remove-old", self.control("M2", "why", "M1"))

    @in_the_long_run
    def test_keeps_its_transactions_in_a_rebuild_before_its_server_is_back(self):
        self.sql("M1", "CREATE TABLE app.stranded (id INT PRIMARY KEY)")
        self.run_on("M1", "crm_resource", "--resource", "mysql", "--meta", "--set-parameter", "failure-timeout", "--parameter-value", "1h")
        self.wait("settled")
        self.lose_with_the_writer("CREATE TABLE app.only_on_m1 (id INT)")
        self.wait("settled")
        self.run_on("M1", "mmm_clone", "M1", within=400)
        self.wait_until_whole()
        self.assertRegex(self.run_on("M1", "sh", "-c", "grep -rl only_on_m1 /var/lib/mmm-ha; true"), "^/var/lib/mmm-ha/archive/tail-")

    @in_the_long_run
    def test_becomes_the_writer_when_its_quarantine_is_ended(self):
        self.sql("M1", "CREATE TABLE app.stranded (id INT PRIMARY KEY)")
        self.wait("settled")
        self.strand("INSERT INTO app.stranded VALUES (42)")
        lab("mysqld", "M2", "stop")
        self.wait_for("no writer", lambda: "no host is promoted" in self.control("M1", "why"))
        self.assertIn("there is no writer to compare with", self.control("M1", "quarantine", "M1"))
        self.run_on("M1", "crm_resource", "--resource", "mysql-clone", "--ban", "--promoted", "--node", "M1")
        # As a command leaves it that is killed between its two files.
        self.run_on("M1", "cp", "-p", "/var/lib/mmm-ha/mysql-mysql.host", "/run/notes")
        self.assertIn("OK: The quarantine of 'M1' has ended.", self.control("M1", "quarantine", "--end", "M1"))
        self.run_on("M1", "cp", "-p", "/run/notes", "/var/lib/mmm-ha/mysql-mysql.host")
        self.assertEqual(json.loads(self.control("M1", "quarantine", "--end", "--json", "M1")), {"host": "M1", "quarantined": False})
        self.assertNotIn("quarantine", self.run_on("M1", "sh", "-c", "cat /var/lib/mmm-ha/mysql-mysql.host || true"))
        self.assertEqual(self.control("M1", "quarantine", "--end", "M1"), "OK: Host 'M1' is not quarantined.\n")
        self.run_on("M1", "crm_resource", "--resource", "mysql-clone", "--clear")
        self.wait("writer=M1")
        self.wait_for("the row on slave1", lambda: self.sql("slave1", "SELECT id FROM app.stranded") == "42")


@in_the_long_run
@repeats_only("test_tells_what_can_be_repeated_on_the_writer", "test_lists_what_it_had_before_a_rebuild")
class AQuarantinedHostOfMysql(AQuarantinedHost):
    lab_arguments = (*AVAILABLE, *MYSQL)

    def test_carries_over_dates_and_decimals_in_json(self):
        self.sql("M1", "CREATE TABLE app.documents (id INT PRIMARY KEY, document JSON)")
        self.wait_for("the table", lambda: all(self.sql(node, "SHOW TABLES FROM app LIKE 'documents'") for node in ("M2", "slave1")))
        self.strand(f"INSERT INTO app.documents VALUES (1, {TYPED_JSON}), (2, CAST(1.50 AS JSON)); "
                    "UPDATE app.documents SET document = JSON_SET(document, '$.price', 2.50) WHERE id = 1")
        self.write_login("M1")
        applied = self.apply(self.control("M1", "quarantine", "--sql", "--login", LOGIN, "M1"))
        self.assertEqual(applied.stderr, "")
        types = "SELECT document, JSON_TYPE(document), JSON_TYPE(document->'$.price'), JSON_TYPE(document->'$.at') FROM app.documents"
        self.assertEqual(self.sql("M2", types), self.sql("M1", types))
        self.assertIn("DECIMAL\tDATETIME", self.sql("M2", types))
        self.assertIn("OK: These tables on M1 equal", self.control("M2", "compare", "--tables", "app.documents", "M1"))


if __name__ == "__main__":
    unittest.main()
