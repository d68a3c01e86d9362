# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A host that joins loses no data of its own, and serves nobody before it has the cluster's."""
import re
import unittest

from support.chores import MYSQL, ChoreTest, without_host
from support.cluster import NODES, WRITER_IP, LabError
from support.first_steps import on_all
from support.restores import in_the_long_run
from support.running_site import RunningSite

APPLY = ("mmm_config", "apply", "--yes")
FIREWALL = ("add table inet wall; add chain inet wall in { type filter hook input priority 0; }; "
            "add rule inet wall in tcp dport 9989 reject with tcp reset")


@in_the_long_run
class AHostWithItsOwnDatabase(ChoreTest):
    unit = "mariadb"

    def files_with_its_rows(self):
        search = "grep -rls of-the-other-shop /var/lib/mysql* /var/lib/.mmm* || true"
        return self.run_on("slave1", "sh", "-c", search).split()

    def test_keeps_it_until_an_operator_removes_it(self):
        whole = self.description()
        self.start_pcsd()
        self.sql(self.writer(), "CREATE TABLE app.invoices (id INT PRIMARY KEY, customer CHAR(20))")
        self.wait_for("the table", lambda: self.sql("slave1", "SHOW TABLES FROM app LIKE 'invoices'"))
        self.describe(without_host(whole, "slave1", "192.168.0.73"))
        self.run_on("M1", *APPLY, within=300)
        self.run_on("slave1", "sh", "-ec", f"systemctl unmask {self.unit}; systemctl start {self.unit}")
        self.wait("mysqld=slave1:up")
        self.sql("slave1", "STOP SLAVE; RESET SLAVE ALL; SET sql_log_bin = 0 /*!50708 , GLOBAL super_read_only = 0 */; "
                           "INSERT INTO app.invoices VALUES (1, 'of-the-other-shop')")
        self.describe(whole)
        self.run_on("slave1", "mmm_config", "host", "--yes", within=300)
        self.run_on("M1", *APPLY, within=600)
        self.wait_until_whole()
        self.assertEqual(self.sql("slave1", "SELECT COUNT(*) FROM app.invoices"), "0")
        self.wait_for("the end of the transfer",
                      lambda: "mmm-clone" not in self.run_on("M1", "cibadmin", "--query", "--scope", "resources"))
        self.assertRegex(" ".join(self.files_with_its_rows()), "old-kept/1/")
        self.assertIn("mmm_restore --remove-old", self.control("M1", "why", "slave1"))

        self.run_on("slave1", "mmm_restore", "--remove-old")
        self.assertEqual(self.files_with_its_rows(), [])
        self.assertNotIn("did not make", self.run_on("M1", "mmm_clone", "slave1", within=600))
        self.assertNotIn("--remove-old", self.control("M1", "why", "slave1"))


@in_the_long_run
class AHostWithItsOwnDatabaseOfMysql(AHostWithItsOwnDatabase):
    lab_arguments = MYSQL
    unit = "mysql"


@in_the_long_run
class EmptyHosts(RunningSite):
    def wait_for_why(self, host, words):
        self.wait_for(words, lambda: re.search(words, self.run_on("M1", "mmm_control", "why", host)), 60)

    def assert_stays_out_of_service(self, host):
        self.wait_for_why(host, "does not have the cluster's data yet.*Next: mmm_config apply")
        self.assertIn("'mmm_config apply'", self.run_on("M1", "mmm_control", "set_online", host))
        self.run_on("M1", "pcs", "node", "unstandby", host)
        self.wait_for("a refused start",
                      lambda: f"_start_0 on {host}" in self.run_on("M1", "crm_mon", "-1", "--show-detail"), 60)
        self.wait(f"mysqld={host}:down")
        self.assertEqual(self.readers_of(host), [])

    def test_serve_nobody_after_a_failed_copy(self):
        on_all(lambda node: self.start_server(
            node, f"server_id = {11 + NODES.index(node)}\nlog_bin = mysql-bin\n"))
        self.sql("M1", "SET sql_log_bin = 0; CREATE TABLE app.orders (id INT PRIMARY KEY) SELECT 1 AS id")
        self.run_on("M1", "mmm_config", "new", "--masters", "M1=192.168.0.65,M2=192.168.0.66",
                    "--slaves", "slave1=192.168.0.67", "--writer", WRITER_IP,
                    "--readers", "192.168.0.71,192.168.0.72,192.168.0.73")
        self.copy_description()
        self.make_the_fencing_device()
        for node in reversed(NODES):
            self.run_on(node, "mmm_config", "host", "--yes", within=300)
            self.run_on(node, "nft", FIREWALL)
        with self.assertRaisesRegex(LabError, "could not copy the data to M2"):
            self.run_on("M1", *APPLY, within=600)
        for node in NODES[1:]:
            self.assert_stays_out_of_service(node)

        on_all(lambda node: self.run_on(node, "nft", "delete table inet wall"))
        self.run_on("M1", *APPLY, within=900)
        self.wait_until_whole()
        self.assertEqual([self.sql(node, "SELECT id FROM app.orders") for node in NODES], ["1"] * len(NODES))

        self.install_anew("slave1")
        self.wait_for_why("slave1", "has no tables.*mmm_clone slave1")
        self.assertEqual(self.readers_of("slave1"), [])
        self.run_on("M1", "mmm_clone", "slave1", within=600)
        self.assertEqual(self.sql("slave1", "SELECT id FROM app.orders"), "1")

    def install_anew(self, host):
        """What a new machine has: neither the cluster's tables nor notes."""
        self.run_on("M1", "pcs", "node", "standby", host, "--wait")
        self.shell(host, "rm -r /var/lib/mysql/app /var/lib/mmm-ha/*")
        self.run_on("M1", "pcs", "node", "unstandby", host)


if __name__ == "__main__":
    unittest.main()
