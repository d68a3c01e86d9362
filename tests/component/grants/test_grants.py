# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_config grants: what it prints is what a server takes, as soon as there are passwords in it.

That the accounts are enough, and the same on every kind of server, is shown by tests/component/dialects.
"""
import os
import re
import subprocess
import tempfile
import unittest

from support import stage
from support.database_server import MMM_CONFIG, Server, servers

FAILED, USAGE = 1, 2
SERIES = ["mysql-5.6", "mysql-5.7", "mysql-8.0", "mysql-8.4", "mysql-9.7",
          "mariadb-10.5", "mariadb-10.6", "mariadb-10.11", "mariadb-11.4", "mariadb-11.8", "mariadb-12.0"]


def mmm_config(*arguments):
    return stage.run([MMM_CONFIG, *arguments])


class TheCommand(unittest.TestCase):
    def test_knows_every_documented_series(self):
        for series in SERIES:
            with self.subTest(series):
                done = mmm_config("grants", "--server", series)
                self.assertEqual((done.returncode, done.stderr), (0, ""))
                self.assertTrue(done.stdout.startswith(f"-- Accounts for {series}."))

    def test_names_them_when_it_is_given_another(self):
        done = mmm_config("grants", "--server", "mysql-5.5")
        self.assertEqual((done.returncode, done.stdout), (USAGE, ""))
        self.assertEqual(done.stderr, 'mmm_config: server "mysql-5.5" is not known; give mysql-5.6, mysql-5.7, mysql-8.0 and '
                                      "later, or mariadb-10.5 and later\n")

    def test_refuses_what_no_account_can_be(self):
        known = "--server=mysql-9.7"
        for wrong in ([known, "--from", "10.0.0.%'; DROP"], [known, "--agent-user", "x`y"],
                      [known, "--agent-user", ""]):
            done = mmm_config("grants", *wrong)
            with self.subTest(wrong):
                self.assertEqual((done.returncode, done.stdout, done.stderr.count("\n")), (FAILED, "", 1))

    def test_has_no_password_in_what_it_prints(self):
        for series in SERIES:
            printed = mmm_config("grants", "--server", series).stdout
            self.assertEqual(set(re.findall(r"\bBY (\S+ \S+ [^,; ]+)", printed)),
                             {"<password of mmm_agent>", "<password of mmm_replication>"})


class TheStatements(unittest.TestCase):
    """On the server that the host has installed, through its own client."""

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="mmm-grants-", dir="/var/tmp")
        cls.addClassCleanup(folder.cleanup)
        os.chmod(folder.name, 0o755)
        cls.server = Server(servers.kind("mariadb-10.11"), folder.name, 1)
        cls.addClassCleanup(cls.server.kill)
        cls.server.create()
        cls.server.start()

    def run_client(self, text):
        return subprocess.run(["mariadb", "--no-defaults", "-S", self.server.socket, "-u", "root"], input=text,
                              text=True, capture_output=True, check=False, timeout=60, env=stage.CLEAN_ENV)

    def accounts(self):
        return {row["User"] for row in self.server.sql("SELECT User FROM mysql.user WHERE User LIKE 'mmm%'")}

    def test_are_refused_with_the_marks_and_taken_with_passwords(self):
        printed = mmm_config("grants", "--server", "mariadb-10.11", "--from", "192.0.2.%").stdout
        refused = self.run_client(printed)
        self.assertNotEqual(refused.returncode, 0)
        self.assertEqual(self.accounts(), set())

        position = self.server.value("@@global.gtid_binlog_pos")
        taken = self.run_client(re.sub(r"<password of (\w+)>", r"'secret-of-\1'", printed))
        self.assertEqual((taken.returncode, taken.stderr), (0, ""))
        self.assertEqual(self.accounts(), {"mmm_agent", "mmm_replication"})
        self.assertEqual(self.server.value("@@global.gtid_binlog_pos"), position)
        granted = [next(iter(row.values())) for row in self.server.sql("SHOW GRANTS FOR mmm_replication@'192.0.2.%'")]
        self.assertEqual(len(granted), 1)
        self.assertTrue(granted[0].startswith("GRANT REPLICATION SLAVE, CONNECTION ADMIN ON *.* TO "), granted)


if __name__ == "__main__":
    unittest.main()
