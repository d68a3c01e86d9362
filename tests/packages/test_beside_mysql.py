# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Our packages beside Debian's real package of MySQL, with its scripts, option files, accounts and client library."""
import os
import subprocess
import unittest

import packages
from mmmlab.systems import SERVER_PACKAGE
from root import REPOSITORY
from support.cluster import NODES
from support.first_steps import FirstSteps, on_all
from support.restores import in_the_long_run

SYSTEM = "debian-12-mysql"
SITE = "/etc/mysql/mysql.conf.d/z-site.cnf"
ERROR_LOG = "/var/log/mysql/error.log"
# A node shares /var/cache with the machine.
APT = ("mount -t tmpfs tmpfs /var/cache; mkdir -p /var/cache/apt/archives/partial /var/log/apt; "
       'DEBIAN_FRONTEND=noninteractive apt-get install -y -q -o Dpkg::Options::=--force-confnew "$@" 2>&1')
# As Oracle's packages have it, and a site.
PASSWORD_CHECK = ("SET sql_log_bin = 0; SET GLOBAL super_read_only = 0; "
                  "INSTALL COMPONENT 'file://component_validate_password'")
SETTINGS = "[mysqld]\nmax_connections = 500\nvalidate_password.policy = LOW\n"


@in_the_long_run
class BesideTheRealPackage(FirstSteps):
    lab_arguments = ("--system", SYSTEM, "--no-configure")
    server = "systemctl enable --now mysql.service"

    @classmethod
    def setUpClass(cls):
        """The system is got first, which takes longer than a lab may."""
        subprocess.run([os.path.join(REPOSITORY, "tests", "lab", "in-system"), SYSTEM, "true"], check=True)
        super().setUpClass()

    def install(self, node, *words):
        return self.run_on(node, "unshare", "--mount", "sh", "-ec", APT, "sh", *words, within=600)

    def install_ours(self, node):
        self.assertIn(" 0 to remove", self.install(node, *packages.debs().values()))
        self.assertEqual(self.run_on(node, "readlink", "-f", "/etc/mysql/my.cnf"), "/etc/mysql/mysql.cnf\n")
        self.assertNotIn("mariadb", self.run_on(node, "dpkg-query", "--show"))

    def make_a_site(self, node):
        self.sql(node, PASSWORD_CHECK)
        self.write_on(node, SITE, SETTINGS, "644")
        self.run_on(node, "systemctl", "restart", "mysql")

    def switch_the_option_file(self):
        """As mariadb-common does it."""
        self.run_on("M1", "sh", "-ec",
                    "echo '!includedir /etc/mysql/conf.d/' >/etc/mysql/mariadb.cnf; "
                    "update-alternatives --install /etc/mysql/my.cnf my.cnf /etc/mysql/mariadb.cnf 500")
        cure = "update-alternatives --set my.cnf /etc/mysql/mysql.cnf"
        self.assertIn(cure, self.install("M1", "--reinstall", packages.debs()["mmm-ha-resource-agents"]))
        status, told = self.told("M1", "mmm_config", "host", "--yes")
        self.assertEqual(status, 1, told)
        self.assertIn(cure, told)
        self.run_on("M1", *cure.split())

    def foresee_a_restart(self):
        self.assertNotIn("next start", self.run_on("M1", "mmm_config", "host", "--dry-run"))
        self.sql("M1", "SET GLOBAL max_connections = 600, GLOBAL long_query_time = 3")
        self.assertIn('first\n    long_query_time is "3.000000", and no option file sets it\n'
                      '    max_connections is "600", and the option files say "500"\n',
                      self.run_on("M1", "mmm_config", "host", "--dry-run"))

    def copy_data(self):
        self.run_on("M1", "mmm_clone", "slave1", within=600)
        self.wait_until_whole()
        self.sql(self.writer(), "CREATE TABLE app.kept (id INT PRIMARY KEY); INSERT INTO app.kept VALUES (7)")
        self.wait_for("the row on the slave", lambda: self.sql("slave1", "SHOW TABLES IN app LIKE 'kept'"))
        self.run_on("slave1", "mkdir", "-m", "700", "/var/lib/backup")
        self.write_on("slave1", "/etc/mmm-ha/backup.cnf", "[backup]\ndirectory = /var/lib/backup\n", "600")
        for command in ("mmm_backup", "mmm_backup --verify", "mmm_restore"):
            self.assertIn("OK: ", self.run_on("slave1", *command.split(), within=600))
        self.wait_until_whole()
        self.assertEqual(self.sql("slave1", "SELECT id FROM app.kept"), "7")

    def rotate_logs(self):
        """The package tells only a server that runs in its unit."""
        def log_of_server():
            return self.run_on("slave1", "sh", "-c", "readlink /proc/$(cat /run/mysqld/mysqld.pid)/fd/2").strip()

        self.run_on("slave1", "logrotate", "--force", "/etc/logrotate.d/mysql-server")
        self.run_on("slave1", "test", "-s", f"{ERROR_LOG}.1.gz")
        self.wait_for("the server in its new log", lambda: log_of_server() == ERROR_LOG, 90)

    def install_the_server_again(self):
        """docs/runbooks.md, on the writer."""
        writer, other = self.masters()
        self.assertIn("PAUSED", self.told(other, "mmm_control", "restart", "--pause", writer)[1])
        self.install(writer, "--reinstall", SERVER_PACKAGE)
        status, told = self.told(other, "mmm_control", "restart", writer)
        self.assertEqual(status, 0, told)
        self.wait_until_whole()
        self.wait_for("the socket open to all",
                      lambda: self.run_on(writer, "stat", "-c", "%a", "/run/mysqld") == "755\n")
        self.assertEqual(self.run_on(writer, "readlink", "/etc/systemd/system/mysql.service"), "/dev/null\n")

    def test_a_cluster_is_made_and_lives(self):
        on_all(self.make_fresh)
        on_all(self.make_a_site)
        on_all(self.install_ours)
        self.follow("describe")
        self.copy_description()
        self.switch_the_option_file()
        self.foresee_a_restart()
        self.prepare_hosts()
        self.make_cluster()
        self.apply()
        self.wait_until_whole()
        self.fail_over()
        self.copy_data()
        self.rotate_logs()
        with self.writes() as run:
            self.install_the_server_again()
        self.assert_nothing_lost(run)
        for node in NODES:
            self.assertEqual(self.sql(node, "SELECT @@max_connections"), "500")
            self.assertNotIn("next start", self.run_on(node, "mmm_config", "host", "--dry-run"))


if __name__ == "__main__":
    unittest.main()
