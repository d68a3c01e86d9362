# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The quick start of docs/installation.md: from hosts as the distribution leaves them to a cluster that fails over."""
import re
import unittest

from support.cluster import NODES
from support.first_steps import DESCRIPTION, FirstSteps, on_all

SITE = "/etc/mysql/mariadb.conf.d/zzz-site.cnf"
OLD_SCHEMA = "SET sql_log_bin = 0; CREATE DATABASE shop"  # with a table the server would be taken over


class TheShortWay(FirstSteps):
    lab_arguments = ("--no-configure",)
    server = """
systemctl enable --now mariadb.service
systemctl enable mariadb.socket
"""

    def assert_tells(self, node, *lines, command=("mmm_config", "host", "--yes")):
        """Each in one line, once, and no other fault."""
        status, told = self.told(node, *command)
        self.assertEqual(status, 1, told)
        faults = [line for line in told.splitlines()
                  if line.startswith("mmm_config: ") and not line.startswith("mmm_config: warning: ")]
        self.assertEqual(len(faults), len(lines), told)
        for line in lines:
            self.assertEqual(len([fault for fault in faults if line in fault]), 1, told)
        return told

    def make_mistakes(self):
        """Each is told where it is made, and none hides the others."""
        self.run_on("M2", "sed", "-i", "s/192.168.0.66/192.168.0.99/", DESCRIPTION)
        self.assert_tells("M2", "the configuration file gives M2 the address 192.168.0.99, which this host does not have")
        self.copy_description(["M2"])
        self.run_on("M2", "chmod", "644", DESCRIPTION)
        self.assert_tells("M2", f"Configuration file {DESCRIPTION} is world readable!")
        self.copy_description(["M2"])

        for node in ("M1", "M2"):
            self.sql(node, "SET GLOBAL server_id = 7")
        self.sql("M1", OLD_SCHEMA)
        self.write_on("slave1", SITE, "[mysqld]\nlog_slave_updates = 0\nbind_address = 127.0.0.1\n", "644")
        self.assertIn("M1 is ready", self.run_on("M1", "mmm_config", "host", "--yes"))
        self.assert_tells("M2", "server_id 7 is used by M1 as well", "lacks data of M1 (shop); ")
        self.assert_tells("slave1", 'log_slave_updates is "OFF"', "cannot be reached at this host's own address 192.168.0.67",
                          "lacks data of M1 (shop); ")
        self.run_on("slave1", "chmod", "644", "/etc/mmm-ha/credentials.cnf")
        self.assertIn("chmod 600 it", self.told("slave1", "mmm_config", "host", "--yes")[1])

        self.run_on("M1", "nft", "add", "table", "inet", "wall")
        self.run_on("M1", "nft", "add", "chain", "inet", "wall", "in", "{ type filter hook input priority 0 ; }")
        self.run_on("M1", "nft", "add", "rule", "inet", "wall", "in", "iif", "eth0", "tcp", "dport", "3306", "drop")
        self.assertRegex(self.told("M2", "mmm_config", "host", "--yes")[1],
                         "(?m)^mmm_config: warning: M2: the server of M1 cannot be reached from this host: ")
        self.run_on("M1", "nft", "delete", "table", "inet", "wall")

    def mend_mistakes(self):
        self.sql("M2", "SET GLOBAL server_id = 2")
        self.run_on("slave1", "rm", SITE, "/etc/mmm-ha/credentials.cnf")
        self.run_on("slave1", "systemctl", "restart", "mariadb")

    def test_leads_to_a_cluster_that_fails_over(self):
        on_all(self.make_fresh)
        self.assertIn("durability lossless", self.follow("describe")["M1"])
        self.copy_description()
        self.make_mistakes()
        self.mend_mistakes()
        for node in NODES:  # data is no matter of one host
            self.run_on(node, "sh", "-c", "mmm_config host --yes 2>/dev/null || test $? = 1")
        for node in ("M2", "slave1"):
            told = self.assert_tells(node, "lacks data of M1 (shop); ")
            self.assertNotRegex(told, "create the missing accounts|restart|disable")
        self.make_cluster()
        self.assert_tells("M1", "has data that is missing on M2 and slave1 (shop); ",
                          command=("mmm_config", "apply", "--yes"))
        self.sql("M1", "SET sql_log_bin = 0; DROP DATABASE shop")
        self.apply()
        self.wait_until_whole()
        self.assertIn("nothing to do", self.follow("apply")["M1"])
        self.fail_over()
        self.change_later()

    def change_later(self):
        """Passwords and settings of a cluster that is in use."""
        writer, other = self.masters()
        with self.writes() as run:
            for node in NODES:
                self.run_on(node, "sed", "-i", "-E", r"s/((agent|replication)_password +).*/\1new-of-\2/", DESCRIPTION)
            for node, told in self.follow("passwords", [writer, other, "slave1"]).items():
                self.assertIn(f"{node} is ready", told)
            self.wait_until_whole()
            for node, source in ((writer, other), (other, writer), ("slave1", writer)):  # they log in anew
                self.assert_replicates(node, source)  # after a failover the writer gets its link up to 10 s later
                self.sql(node, "STOP SLAVE; START SLAVE")
                self.assert_replicates(node, source)
            self.run_on("M1", "mmm_control", "move_role", "writer", "M1")
            self.write_on("M2", SITE, "[mysqld]\nmax_connections = 77\n", "644")
            self.follow("restart")
            self.wait_until_whole()
        self.assertEqual(self.sql("M2", "SELECT @@max_connections"), "77")
        self.assert_nothing_lost(run)
        self.assertIsNone(re.search("Warning", self.show()))


if __name__ == "__main__":
    unittest.main()
