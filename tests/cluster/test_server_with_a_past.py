# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_config host on servers that have served for years, and on a cluster that mmm_config has not made."""
import re
import unittest

from support.chores import ChoreTest, without_host
from support.first_steps import ACCOUNTS, DESCRIPTION, FirstSteps

NEW = ("mmm_config", "new", "--masters", "M1=192.168.0.65,M2=192.168.0.66", "--slaves", "slave1=192.168.0.67", "--writer", "192.168.0.70")


class AServerInUse(FirstSteps):
    lab_arguments = ("--no-configure",)
    unit = "mariadb"
    policy = "INSTALL SONAME 'simple_password_check'"

    def assert_shop_logs_in(self):
        self.assertIn("shop@web1.example", self.told("M2", "mysql", "--no-defaults", "-h", "192.168.0.65", "-u", "shop", "-pShop-1234", "-Ne",
                                                     "SELECT CURRENT_USER()")[1])

    def test_keeps_its_application_and_its_policy(self):
        self.run_on("M1", "sh", "-ec", rf"""cd "$(dirname /etc/mysql/*/zz-mmm.cnf)"; rm zz-mmm.cnf /etc/mmm-ha/*.c*f
            printf '[mysqld]\nbind_address = *\ndefault_password_lifetime = 90\nautocommit = 0\n' >z-site.cnf
            sed -i 's/^192.168.0.66\b.*/192.168.0.66 web1.example M2/' /etc/hosts; systemctl start {self.unit}""", within=120)
        self.sql("M1", f"{ACCOUNTS}; {self.policy}; CREATE DATABASE shop; CREATE USER shop@'web1.example' IDENTIFIED BY 'Shop-1234'")
        self.assert_shop_logs_in()
        self.run_on("M1", *NEW)

        status, told = self.told("M1", "mmm_config", "host", "--yes")
        self.assertEqual((status, "'shop'@'web1.example'" in told, "skip_name_resolve off" in told), (1, True, True), told)
        self.assertEqual(self.sql("M1", "SELECT COUNT(*) FROM mysql.user WHERE user LIKE 'mmm_agent'").strip(), "0")

        self.run_on("M1", "sed", "-i", "1i skip_name_resolve off", DESCRIPTION)
        status, told = self.told("M1", "mmm_config", "host", "--yes")
        self.say(told)
        self.assertEqual(status, 0, told)
        self.assertIn("read_only = 1: the application cannot write", told)
        self.assert_shop_logs_in()
        self.assertIn("PASSWORD EXPIRE NEVER", self.sql("M1", "SHOW CREATE USER mmm_replication@'192.168.0.66'"))
        self.assertNotRegex(self.run_on("M1", "mmm_config", "host", "--dry-run"), "accounts|exempt|restart")


class AServerOfMysqlInUse(AServerInUse):
    lab_arguments = ("--no-configure", "--server", "mysql-8.0")
    unit = "mysql"
    policy = "INSTALL COMPONENT 'file://component_validate_password'"


class AClusterMadeByHand(ChoreTest):
    nodes = ("M1", "M2", "slave1", "slave2")
    lab_arguments = ("--nodes", ",".join(nodes), "--param", "lease=21")

    def test_loses_a_host_and_gets_it_back(self):
        whole = self.description()
        for node in self.nodes:
            self.run_on(node, "sed", "-i", "-E", "s/^( *token:).*/\\1 8000/", "/etc/corosync/corosync.conf")
        self.run_on("M1", "corosync-cfgtool", "-R")
        for node in self.nodes:
            told = self.run_on(node, "sh", "-c", "mmm_config host --yes 2>&1", within=300)
            self.assertIn("set the password of hacluster", told)
            self.assertNotIn("lease=", told)
        self.describe(without_host(whole, "slave2", re.search(r"<host slave2>\s+ip\s+(\S+)", whole)[1]))
        self.run_on("M1", "mmm_config", "apply", "--yes", within=300)
        self.nodes = self.nodes[:3]
        self.assertEqual(tuple(self.hosts()), self.nodes)

        self.describe(whole)
        told = self.run_on("slave2", "mmm_config", "host", "--yes", within=300)
        self.assertIn("slave2 is ready to join the running cluster; run on M1: mmm_config apply", told)
        self.assertNotIn("mmm_config cluster", told)


if __name__ == "__main__":
    unittest.main()
