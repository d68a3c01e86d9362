# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Restored data gets the accounts that the cluster has today, whatever accounts the backup has."""
import os
import subprocess
import unittest

import pymysql

from support.copied_server import AGENT, PASSWORDS, REPLICATION, run_step
from support.restores import TwoServers, in_the_long_run, options

OLD, NEW = "Old-password;'1", PASSWORDS[AGENT]
MEMBER, REMOVED, ADDED, OTHER_SITE = (f"127.0.0.{number}" for number in (2, 3, 4, 5))
TODAY = {"replication": REPLICATION, "addresses": f"{MEMBER},{ADDED}", "recorded": f"{MEMBER},{ADDED}"}


def unlogged(server, *statements):
    server.sql("SET sql_log_bin = 0", *statements)


def identified(account, password):
    return f"{account} IDENTIFIED BY '{pymysql.converters.escape_string(password)}'"


class AnOldBackup(TwoServers):
    """The backup has old passwords, a user name that is no longer used, and the accounts of a removed host."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.store = os.path.join(cls.folder, "store")
        old = [f"{user}@'{host}'" for user in (AGENT, REPLICATION, "old_agent") for host in (MEMBER, REMOVED)]
        unlogged(cls.writer, *(f"CREATE USER {identified(account, OLD)}" for account in [*old, "admin@localhost"]),
                 f"GRANT SELECT ON app.* TO old_agent@'{MEMBER}'",
                 f"CREATE DEFINER = old_agent@'{MEMBER}' VIEW app.v AS SELECT COUNT(*) AS n FROM app.t")
        cls.writer.sql("INSERT INTO app.t (s) VALUES ('in the backup')")
        cls.backup = run_step(cls.writer, "back-up", cls.store, options(cluster="ours")).split("\n")[0]
        # The replay gives the agent a password that the cluster has changed again since.
        cls.writer.sql("INSERT INTO app.t (s) VALUES ('in the archive')",
                       f"ALTER USER {identified(f'{AGENT}@localhost', OLD)}")
        unlogged(cls.writer, f"ALTER USER {identified(f'{AGENT}@localhost', NEW)}")
        cls.archive(cls.writer, cls.store)
        cls.end = cls.position(cls.writer)

    def admits(self, user, password, address=None):
        place = ({"host": "127.0.0.1", "port": self.replica.port, "bind_address": address} if address
                 else {"unix_socket": self.replica.socket})
        try:
            pymysql.connect(user=user, password=password, **place).close()
        except pymysql.err.OperationalError:
            return False
        return True

    def test_gets_todays_accounts_when_no_server_runs(self):
        self.restore(self.store, former="old_agent", monitoring="mmm_monitoring", admin="New-admin-2", **TODAY)
        self.assertEqual(self.position(self.replica), self.end)
        self.assertTrue(self.admits(AGENT, NEW))
        self.assertTrue(self.admits("admin", "New-admin-2"))
        for user in (AGENT, REPLICATION, "mmm_monitoring"):
            self.assertEqual([self.admits(user, NEW, address) for address in (MEMBER, ADDED)], [True, True], user)
        left_over = f"SELECT User, Host FROM mysql.user WHERE Host = '{REMOVED}' OR User LIKE 'mmm_tmp%'"
        self.assertEqual(self.replica.sql(left_over), [])
        self.assertFalse(self.admits("old_agent", OLD, MEMBER))
        self.assertEqual(self.replica.value("(SELECT n FROM app.v)"), 2)

    def test_gets_the_accounts_of_a_second_site_from_the_running_server(self):
        account = f"{REPLICATION}@'{OTHER_SITE}'"
        unlogged(self.replica, "SET GLOBAL read_only = 0", f"CREATE USER {identified(account, 'Their-password-3')}",
                 f"GRANT REPLICATION SLAVE ON *.* TO {account}")
        self.restore(self.store, backup=self.backup, ask=1, **TODAY)
        self.assertTrue(self.admits(REPLICATION, "Their-password-3", OTHER_SITE))
        self.assertIn("REPLICATION SLAVE", str(self.replica.sql(f"SHOW GRANTS FOR {account}")))
        self.assertTrue(self.admits(REPLICATION, NEW, ADDED))
        self.assertFalse(self.admits(REPLICATION, OLD, REMOVED))

    def test_is_refused_if_the_agent_cannot_log_in(self):
        store = self.new_folder(like=self.store)
        self.writer.sql(f"ALTER USER {AGENT}@localhost REQUIRE X509")
        unlogged(self.writer, f"ALTER USER {AGENT}@localhost REQUIRE NONE")
        self.archive(self.writer, store)
        said = self.refusal(self.replica, "restore", store, options(**TODAY))
        self.assertRegex(said, f"the cluster's accounts do not work on the restored data: .*{AGENT}")
        self.assertNotIn(NEW, said)


class OfMariadb(AnOldBackup):
    settings = {"plugin-load-add": "simple_password_check", "simple_password_check_digits": 0,
                "simple_password_check_letters_same_case": 0, "simple_password_check_other_characters": 0}


class OfMysql80(AnOldBackup):
    kind = "mysql-8.0"


@in_the_long_run
class OfMariadb105(AnOldBackup):
    kind = "mariadb-10.5"
    settings = {"slave_parallel_threads": 0}  # as `mmm_config host` sets this version up


@in_the_long_run
class OfMariadb118(AnOldBackup):
    kind = "mariadb-11.8"


@in_the_long_run
class OfMysql84(AnOldBackup):
    kind = "mysql-8.4"


@in_the_long_run
class ACopyOfMysql57(TwoServers):
    """This version has no online backup in the tests, but a resumed clone renews the accounts of copied files."""

    kind = "mysql-5.7"

    def test_gets_todays_accounts(self):
        copy = os.path.join(self.folder, "copy")
        unlogged(self.writer, f"CREATE USER {REPLICATION}@'{REMOVED}'")
        self.writer.kill()
        subprocess.run(["cp", "-a", self.writer.datadir, copy], check=True)
        run_step(self.replica, "renew-accounts", copy, options(ask=1, **TODAY))
        self.writer.start(datadir=copy)
        hosts = self.writer.sql(f"SELECT Host FROM mysql.user WHERE User = '{REPLICATION}'")
        self.assertEqual({row["Host"] for row in hosts}, {"127.0.0.1", MEMBER, ADDED})


@in_the_long_run
class ACopyOfMysql56(ACopyOfMysql57):
    kind = "mysql-5.6"


del AnOldBackup  # its tests run in the classes that name a server

if __name__ == "__main__":
    unittest.main()
