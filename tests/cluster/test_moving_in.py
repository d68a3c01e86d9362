# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/migration.md, "Onto new hosts": a new cluster takes over from servers that no cluster manages, under writes."""
import os
import unittest

from mmmlab import servers
from support import documents
from support.cluster import ADDRESSES, REPOSITORY
from support.first_steps import ACCOUNTS
from support.restores import EVERYTHING
from support.two_sites import TwoSites

SOURCE = ADDRESSES["M1"]
CUT_OVER = "mmm_site promote --close-source"


@unittest.skipUnless(EVERYTHING, "takes minutes: MMM_EVERYTHING=1")
class OntoNewHosts(TwoSites):
    """The page's commands are typed in three parts: until the cut-over, that command, and the rest."""

    unit = "mysql"

    def start_old_servers(self):
        for node in self.nodes:
            self.shell(node, f"systemctl start {self.unit}")
            self.first.sql(node, ACCOUNTS)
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
        return page.replace(" --without-gtid\n", "\n").replace("no way back: MySQL 5.6 cannot follow MySQL 5.7",
                                                              f"make {SOURCE}:3306 follow this cluster")

    def test_there_is_a_way_back(self):
        first, second = self.first, self.second
        self.start_old_servers()
        before, command, _ = self.steps(self.for_mariadb)
        runs = self.fill_and_cut_over(before, command)
        self.assert_has_all(first, *runs)
        first.writer_ip = SOURCE
        runs = self.cut_over(second, first, lambda: self.shell("N3", "mmm_site hand-back"))
        second.wait_until_standby_of(SOURCE)
        for site in (first, second):
            self.assert_has_all(site, *runs)


if __name__ == "__main__":
    unittest.main()
