# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the agents do for a server that SELinux confines. The lab has no SELinux, so a node only looks as if; tests/machines has it."""
import unittest

from support.cluster import ClusterTest

AS_IF_SELINUX = """
mount -t tmpfs tmpfs /sys/fs; mkdir /sys/fs/selinux; echo 1 >/sys/fs/selinux/enforce
rm /usr/bin/chcon; printf '#!/bin/sh\\necho "$*" >>/var/log/chcon\\n' >/usr/bin/chcon; chmod 755 /usr/bin/chcon
"""
SERVER = "/proc/$(cat /run/mysqld/mysqld.pid)"
LOG = "/var/log/mmm-ha/mysql-mysql.log"
SITE = "/etc/mysql/mariadb.conf.d/zzz-site.cnf"


class AConfinedServer(ClusterTest):
    def shell(self, text):
        return self.run_on("slave1", "sh", "-ec", text)

    def restart(self):
        self.run_on("M1", "mmm_control", "restart", "slave1", within=180)

    def test_starts_as_its_user_keeps_its_output_and_gets_labelled_data(self):
        self.shell(f"{AS_IF_SELINUX}: >{LOG}")
        self.run_on("M1", "mmm_clone", "slave1", within=300)
        self.wait_until_whole()

        self.assertRegex(self.shell("cat /var/log/chcon"), r"--recursive .*--reference=/var/lib/mysql /var/lib/.*mmm-new.*/data")
        # A process that has changed its user itself leaves this file to root.
        self.assertEqual(self.shell(f"stat -c %U {SERVER}/environ").strip(), "mysql")
        self.assertRegex(self.shell(f"readlink {SERVER}/fd/2"), "^pipe:")
        self.assertIn("ready for connections", self.shell(f"cat {LOG}"))

        self.shell(f"printf '[mysqld]\\nno_such_option\\n' >{SITE}")
        self.lab("mysqld", "slave1", "kill")
        self.wait_for("the server's reason", lambda: "no_such_option" in self.run_on("M1", "mmm_control", "why"), 60)
        self.shell(f"rm {SITE}")
        self.lab("mysqld", "slave1", "start")
        self.wait_until_whole()

    def test_keeps_settings_that_only_root_can_read(self):
        self.shell(f"umask 077; printf '[mysqld]\\nmax_connections = 77\\n' >{SITE}")
        self.restart()

        self.assertEqual(self.sql("slave1", "SELECT @@max_connections"), "77")
        self.assertIn("so the server starts as root", self.lab("logs", "slave1"))
        self.shell(f"rm {SITE}")


if __name__ == "__main__":
    unittest.main()
