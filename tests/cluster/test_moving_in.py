# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/migration.md, "Onto new hosts": a new cluster takes over from servers that no cluster manages, under writes."""
import os
import unittest

from mmmlab import servers
from support import documents
from support.cluster import ADDRESSES, REPOSITORY
from support.every_type import TYPED_JSON, create_every_type, stored_bits
from support.first_steps import ACCOUNTS
from support.restores import in_the_long_run
from support.two_sites import TwoSites

SOURCE = ADDRESSES["M1"]
PEM = "/etc/mysql/lab.pem"
CUT_OVER = "mmm_site promote --close-source"


@in_the_long_run
class OntoNewHosts(TwoSites):
    """The page's commands are typed in three parts: until the cut-over, that command, and the rest."""

    unit = "mysql"

    def start_old_servers(self):
        for node in self.nodes:
            self.shell(node, f"systemctl start {self.unit}")
            self.first.sql(node, f"SET @unused = 0 /*!50708 , GLOBAL super_read_only = 0 */; {ACCOUNTS}")
        self.first.sql("M1", "SET GLOBAL read_only = 0")

    def steps(self, change=str):
        with open(os.path.join(REPOSITORY, "docs", "migration.md"), encoding="utf-8") as file:
            steps = documents.sections(change(file.read()))["Onto new hosts"]
        at = [getattr(step, "text", "") for step in steps].index(CUT_OVER)
        return steps[:at], steps[at:at + 1], steps[at + 1:]

    def fill_and_cut_over(self, before, command):
        early = self.write_to(self.first, SOURCE)
        self.type_steps(before)
        self.second.lab("mysqld", "N2", "kill")
        self.second.wait("mysqld=N2:up")
        self.second.wait_until_standby_of(SOURCE)
        early.stop()
        runs = (early, *self.cut_over(self.first, self.second, lambda: self.type_steps(command), SOURCE))
        self.assert_has_all(self.second, *runs)
        return runs


class FromAPairOfMysql56(OntoNewHosts):
    lab_arguments = ("--no-configure", "--nodes", "M1,M2", "--server", "mysql-5.6")
    nodes = ("M1", "M2")
    second_server = "mysql-5.7"

    def setUp(self):
        if why := servers.why_unavailable(self.second_server):
            self.skipTest(why)
        super().setUp()

    def test_the_new_cluster_has_all_rows_and_fails_over(self):
        first, second = self.first, self.second
        self.start_old_servers()
        for node in self.nodes:
            first.sql(node, "SET sql_log_bin = 0; GRANT REPLICATION SLAVE ON *.* TO pair@'%' IDENTIFIED BY 'pair'")
        for node, other in (("M1", "M2"), ("M2", "M1")):
            file, position = first.sql(other, "SHOW MASTER STATUS").split()[:2]
            first.sql(node, f"CHANGE MASTER TO MASTER_HOST='{ADDRESSES[other]}', MASTER_USER='pair', MASTER_PASSWORD='pair', "
                            f"MASTER_LOG_FILE='{file}', MASTER_LOG_POS={position}; START SLAVE")
        first.sql("M1", "CREATE TABLE app.old (id INT PRIMARY KEY, name VARCHAR(20), born DATETIME) CHARSET latin1; "
                        "INSERT INTO app.old VALUES (1, X'4DFC6C6C6572', '0000-00-00')")
        before, command, rest = self.steps()
        self.fill_and_cut_over(before, command)
        old_rows = "SELECT COUNT(*), BIT_XOR(CRC32(CONCAT_WS('|', id, run, seq, at))) FROM app.writes WHERE server < 100; CHECKSUM TABLE app.old"
        for node in second.nodes:
            self.assertEqual(second.sql(node, old_rows), first.sql("M1", old_rows))
        self.type_steps(rest)
        writer, other = second.masters()
        run = self.write_to(second)
        second.run_on(other, "mmm_control", "--strict", "move_role", "writer", other)
        second.wait_until_whole()
        run.stop()
        self.assert_has_all(second, run)
        self.assertNotEqual(second.writer(), writer)


class FromOneServerOfMariadb(OntoNewHosts):
    lab_arguments = ("--no-configure", "--nodes", "M1")
    nodes = ("M1",)
    unit = "mariadb"

    @staticmethod
    def for_mariadb(page):
        page = page.replace("N1# mmm_site grants --server mysql-5.6 | ssh M2 mysql\n", "").replace(" --server mysql-5.6", "")
        return page.replace(" --without-gtid\n", "\n").replace("no way back: MySQL 5.6 cannot replicate from MySQL 5.7",
                                                              f"make {SOURCE}:3306 replicate from this cluster")

    def give_all_a_certificate(self):
        """One that is its own authority, and names every server. The lab's own comes from an earlier option file."""
        names = ",".join(f"IP:192.168.0.{octet}" for octet in (65, 165, 166, 167))
        self.shell("M1", f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -addext subjectAltName={names} -keyout key -out cert; "
                         "cat cert key >both")
        both = self.shell("M1", "cat both")
        for node in (*self.nodes, *self.second.nodes):
            self.shell(node, f'printf %s "$1" >{PEM}; chown mysql {PEM}; printf "[mysqld]\\nssl_cert={PEM}\\nssl_key={PEM}\\n" '
                             ">/etc/mysql/mariadb.conf.d/zzzz-tls.cnf", both)

    def demand_tls(self):
        """The source lets this cluster in with TLS only."""
        self.second.run_on("N1", "pcs", "resource", "update", "mysql", f"tls_ca={PEM}")
        for host in (165, 166, 167):
            self.first.sql("M1", f"SET sql_log_bin = 0; ALTER USER mmm_agent@'192.168.0.{host}', mmm_replication@'192.168.0.{host}' REQUIRE SSL")

    def hand_back_in_two_tries(self):
        """The first try ends after the cluster has given up its ticket, and before the source is open."""
        agent = "mmm_agent@'192.168.0.167'"
        self.first.sql("M1", f"SET sql_log_bin = 0; REVOKE RELOAD ON *.* FROM {agent}")
        self.assertRegex(self.second.told("N3", "mmm_site", "hand-back")[1], "has all writes.*type the command again")
        self.assertIn("a hand-back has not finished", self.second.run_on("N3", "mmm_control", "why"))
        self.first.sql("M1", f"SET sql_log_bin = 0; GRANT RELOAD ON *.* TO {agent}")
        self.wait_for("no writer", lambda: "Promoted" not in self.second.run_on("N3", "crm_mon", "-1"))
        self.shell("N3", "mmm_site hand-back")

    def test_there_is_a_way_back(self):
        first, second = self.first, self.second
        self.give_all_a_certificate()
        self.start_old_servers()
        before, command, _ = self.steps(self.for_mariadb)
        before.insert([getattr(step, "text", "") for step in before].index("mmm_site fill"), documents.Deed("demand tls"))
        runs = self.fill_and_cut_over(before, command)
        self.assert_has_all(first, *runs)
        first.writer_ip = SOURCE
        runs = self.cut_over(second, first, self.hand_back_in_two_tries)
        second.wait_until_standby_of(SOURCE)
        self.assertIn("Master_SSL_Verify_Server_Cert: Yes", second.sql("N3", "SHOW SLAVE STATUS\\G"))
        for site in (first, second):
            self.assert_has_all(site, *runs)
        self.assertNotIn("read_only=OFF", second.told("N3", "mmm_site", "hand-back")[1])
        first.sql("M1", "SET GLOBAL read_only = 1")  # by somebody else than a hand-back
        status, told = second.told("N3", "mmm_site", "hand-back")
        self.assertEqual(status, 1, told)
        self.assertIn(f"type on {SOURCE}:3306: STOP SLAVE; RESET SLAVE ALL; SET GLOBAL read_only=OFF", told)
        first.sql("M1", f"CHANGE MASTER TO MASTER_HOST='{ADDRESSES['M2']}'")
        told = second.told("N3", "mmm_site", "hand-back")[1]
        self.assertIn(f"its source replicates from {ADDRESSES['M2']}", told)
        self.assertNotIn("read_only=OFF", told)


class EveryTypeOfMariadb(OntoNewHosts):
    lab_arguments = ("--no-configure", "--nodes", "M1")
    nodes = ("M1",)
    unit = "mariadb"
    # What fill must refuse before it begins, what its message names, and the remedy.
    obstacle = ("CREATE TABLE app.exact (id INT PRIMARY KEY, s BIGINT UNSIGNED AS ROW START, e BIGINT UNSIGNED AS ROW END, "
                "PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING", "app.exact is system-versioned by transaction ids",
                "DROP TABLE app.exact")
    more = "GRANT SELECT ON app.keyless TO PUBLIC"
    questions = ("SHOW GRANTS FOR PUBLIC", "SELECT *, row_start, row_end FROM app.prices FOR SYSTEM_TIME ALL ORDER BY row_end, id")

    def source(self, statements):
        return self.first.sql("M1", statements)

    def assert_refuses_early(self, statements, reason, remedy):
        self.source(statements)
        status, told = self.second.told("N1", "mmm_site", "fill")
        self.assertEqual((status, self.second.sql("N1", "SHOW DATABASES LIKE 'app'")), (1, ""), told)
        self.assertIn(reason, told)
        self.source(remedy or told.split("type on the source: ")[1])

    def assert_spares_a_long_statement(self):
        """MariaDB's snapshot needs no lock."""

    def test_arrives_bit_for_bit(self):
        self.start_old_servers()
        create_every_type(self.source)
        self.source("SET GLOBAL log_bin_trust_function_creators = 1; CREATE FUNCTION app.undeclared() RETURNS INT RETURN 1")
        self.source(f"""{self.more}; INSERT INTO mysql.time_zone VALUES (1, 'N'); INSERT INTO mysql.time_zone_name VALUES ('Lab/Zone', 1);
            INSERT INTO mysql.time_zone_transition_type VALUES (1, 0, 3600, 0, 'LAB')""")
        before, command, _ = self.steps(FromOneServerOfMariadb.for_mariadb)
        fill = [getattr(step, "text", "") for step in before].index("mmm_site fill")
        self.type_steps(before[:fill])
        self.assert_refuses_early(*self.obstacle)
        self.assert_spares_a_long_statement()
        self.assert_refuses_early("CREATE TABLE app.gone (id INT); CREATE VIEW app.broken AS SELECT id FROM app.gone; DROP TABLE app.gone",
                                  "broken", "DROP VIEW app.broken")
        run = self.write_to(self.first, SOURCE)
        self.wait_for("the client's table and first writes", run.acknowledged)  # fill refuses when a table appears at its start
        self.assertRegex(self.shell("N1", "mmm_site fill"),
                         f"OK: All tables on N1, N2, N3 equal .*\nOK: all hosts replicate from {SOURCE}:3306\n$")
        run.stop()
        self.second.sql("N3", "STOP SLAVE SQL_THREAD")
        self.wait_for("the cause", lambda: " STATUS on N3 names the cause" in self.second.run_on("N1", "mmm_control", "why", "N3"), 60)
        self.say(self.second.run_on("N1", "mmm_control", "why"))
        self.second.sql("N3", "START SLAVE SQL_THREAD")
        self.second.wait_until_standby_of(SOURCE)
        self.assertIn(f"# N2: its data was equal to that of {SOURCE}:3306 at the last comparison", self.shell("N1", command[0].text))
        self.assert_has_all(self.second, run)
        for node in self.second.nodes:
            self.assertEqual(stored_bits(lambda text, n=node: self.second.sql(n, text)), stored_bits(self.source))
            for question in (*self.questions, "SHOW GRANTS FOR owner@'%'", "SELECT * FROM app.doubles ORDER BY v"):
                self.assertEqual(self.second.sql(node, question), self.source(question))
            self.assertEqual(self.second.sql(node, "SELECT CONVERT_TZ('2024-01-01 00:00:00', '+00:00', 'Lab/Zone')"), "2024-01-01 01:00:00")


class EveryTypeOfMysql(EveryTypeOfMariadb):
    lab_arguments = ("--no-configure", "--nodes", "M1", "--server", "mysql-8.0")
    second_server = "mysql-8.0"
    unit = "mysql"
    obstacle = (f"INSERT INTO app.own (id, place, document) SELECT 2, place, {TYPED_JSON} FROM app.own "
                "UNION ALL SELECT 3, place, JSON_ARRAY(1.5) FROM app.own",
                "app.own has JSON values in the column document", None)
    more = "CREATE ROLE reading; GRANT SELECT ON app.* TO reading; GRANT reading TO owner@'%'; SET DEFAULT ROLE reading TO owner@'%'"
    questions = ("SELECT id, HEX(place), hidden, document FROM app.own ORDER BY id",)

    def assert_spares_a_long_statement(self):
        self.source("CREATE EVENT app.report ON SCHEDULE AT NOW() DO SELECT SLEEP(600) FROM app.own")
        session = self.wait_for("the report", lambda: self.source(
            "SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE 'SELECT SLEEP%' AND TIME >= 2"))
        accepts = self.source("SHOW GLOBAL STATUS LIKE 'Ssl_accepts'")
        self.assert_refuses_early("DO 1", "has run a statement for", f"SELECT COUNT(*) FROM app.own; KILL {session}")
        self.source("DROP EVENT IF EXISTS app.report")
        self.assertNotEqual(self.source("SHOW GLOBAL STATUS LIKE 'Ssl_accepts'"), accepts, "fill takes the TLS on offer")


if __name__ == "__main__":
    unittest.main()
