# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A backup can be restored after the cluster's passwords, marks or resource name have changed."""
import os
import re
import subprocess
import unittest

from support.cluster import NODES, PROGRAM, lab
from support.durability import MovesOnAServer
from support.every_statement import next_second
from support.repeats import repeats_only
from support.restores import in_the_long_run
from support.served_data import serving

MARK = "mmm-backups-mysql"
LOCK = "/run/mmm-ha/mysql-mysql.archiving"
ACCOUNTS = "SELECT User, Host FROM mysql.user WHERE User LIKE 'mmm%' ORDER BY 1, 2"
REMOVED_HOST = "mmm_replication@'192.168.0.99'"


class AChangedCluster(MovesOnAServer):
    def setUp(self):
        super().setUp()
        os.chmod(self.folder, 0o755)
        self.store = os.path.join(self.folder, self.id().split(".")[-1])
        os.mkdir(self.store)
        self.sql(self.writer(), "CREATE TABLE IF NOT EXISTS app.orders (id SERIAL)")
        self.set_marks(None)

    def start(self, host, *argv):
        return subprocess.Popen([PROGRAM, "exec", host, "--", *argv], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True)

    def output(self, host, *argv):
        """Returns what the command prints, whether or not it fails."""
        return self.start(host, *argv).communicate(timeout=600)[0]

    def set_marks(self, value, name=MARK):
        change = ["--update", value] if value else ["--delete"]
        for node in NODES:
            self.run_on("M1", "crm_attribute", "--node", node, "--name", name, *change)

    def back_up(self, host="slave1"):
        self.run_on(host, "mmm_backup", "--dest-dir", self.store, within=400)

    def archive(self):
        return self.output(self.writer(), "mmm_backup", "--dest-dir", self.store, "--archive-logs")

    def add_an_order(self):
        """Returns a time after the order, up to which the logs are archived."""
        self.sql(self.writer(), "INSERT INTO app.orders VALUES ()")
        time = self.run_on("M1", "date", "-d", f"@{next_second()}", "+%F %T").strip()
        self.assertRegex(self.archive(), "^OK: the logs are archived")
        return time

    def plan(self, host, *options):
        return self.output(host, "mmm_restore", "--cluster", "--src-dir", self.store, "--dry-run", *options)

    def assert_restores_the_cluster(self, time):
        orders = self.sql(self.writer(), "SELECT COUNT(*) FROM app.orders")
        self.sql(self.writer(), "DELETE FROM app.orders")
        said = self.run_on("M2", "mmm_restore", "--cluster", "--src-dir", self.store, "--to-time", time, within=400)
        self.assertIn("OK: the cluster has the data of ", said)
        self.wait_until_whole()
        for node in NODES:
            self.assertEqual(self.sql(node, "SELECT COUNT(*) FROM app.orders"), orders, node)
            self.run_on(node, "mmm_restore", "--remove-old")

    def split_the_marks(self, kept):
        """As after a race in 0.7.0: the archive has one mark, the backup another, and the cluster one of the two."""
        self.set_marks("OfTheArchive")
        self.assertIn("cannot be restored", self.archive())
        self.set_marks("OfTheBackup")
        self.back_up()
        self.set_marks(kept)

    def test_is_restored_from_before_a_change_of_the_passwords(self):
        self.sql("slave1", f"SET sql_log_bin = 0; {self.as_root(f'CREATE USER {REMOVED_HOST}')}")
        self.back_up()
        self.sql("slave1", f"SET sql_log_bin = 0; {self.as_root(f'DROP USER {REMOVED_HOST}')}")
        for node in (*self.masters(), "slave1"):
            self.run_on(node, "sed", "-i", "-E", r"s/^( *(agent|replication)_password +).*/\1New-\2-word-2027/",
                        "/etc/mmm-ha/cluster.conf")
            self.run_on(node, "mmm_config", "host", "--yes", within=200)
        self.wait_until_whole()
        accounts = self.sql(self.writer(), ACCOUNTS)
        self.assert_restores_the_cluster(self.add_an_order())
        self.assertEqual([self.sql(node, ACCOUNTS) for node in NODES], [accounts] * len(NODES))
        self.add_an_order()
        self.assertIn("and replicates", self.run_on("slave1", "mmm_restore", "--src-dir", self.store, within=400))
        self.assertEqual(self.sql("slave1", ACCOUNTS), accounts)

    def change_secret(self, name, value, *nodes):
        for node in nodes:
            self.run_on(node, "sed", "-i", "-E", rf"s/^( *{name} +).*/\1{value}/", "/etc/mmm-ha/cluster.conf")
            self.run_on(node, "mmm_config", "host", "--yes", within=200)

    def test_is_not_restored_in_the_middle_of_a_change_of_secrets(self):
        self.back_up()
        for name, symptom in (("tls_secret", "does not have the tls_secret of slave1"),
                              ("replication_password", "have different passwords")):
            time = self.add_an_order()
            self.change_secret(name, "Another-secret-of-2027-0123456789", "slave1")
            said = self.output("M2", "mmm_restore", "--cluster", "--src-dir", self.store, "--to-time", time)
            self.assertRegex(said, f"{symptom}.*no data was changed")
            self.change_secret(name, "Another-secret-of-2027-0123456789", *self.masters())
            self.wait_until_whole()
        self.assert_restores_the_cluster(self.add_an_order())

    def as_root(self, statement):
        """For a read-only server."""
        if self.is_mariadb:
            return statement
        return f"SET GLOBAL super_read_only = 0; {statement}; SET GLOBAL super_read_only = 1"

    def test_gives_the_first_backups_and_the_first_archive_one_mark(self):
        writer, other = self.masters()
        # The lock stops the archive run after it has read the cluster, which has no mark yet.
        with serving(writer, "flock", "--no-fork", LOCK, "sh", "-c", "echo locked >&2; exec sleep infinity"):
            archiving = self.start(writer, "mmm_backup", "--dest-dir", self.store, "--archive-logs")
            self.wait_for("the archive run to wait",
                          lambda: LOCK in self.output(writer, "sh", "-c", "ls -l /proc/$(pgrep -x mmm_backup)/fd"))
            backups = [self.start(host, "mmm_backup", "--dest-dir", directory)
                       for host, directory in (("slave1", self.store), (other, f"{self.store}/second"))]
            self.wait_for("a mark", lambda: MARK in self.run_on("M1", "cibadmin", "--query", "--scope", "nodes"))
        said = [run.communicate(timeout=600)[0] for run in (archiving, *backups)]
        marks = set()
        for folder, _, names in os.walk(self.store):
            for name in {"about", "index"} & set(names):
                with open(os.path.join(folder, name), encoding="utf-8") as file:
                    marks.add((name, re.search(r"\bcluster=(\w+)", file.read())[1]))
        mark = self.run_on("M1", "crm_attribute", "--node", "M1", "--name", MARK, "--query", "--quiet").strip()
        self.assertEqual(marks, {("about", mark), ("index", mark)}, said)
        self.assertNotIn(MARK, self.run_on("M1", "cibadmin", "--query", "--scope", "crm_config"))

    def test_continues_and_restores_an_archive_that_has_lost_the_race(self):
        self.split_the_marks(kept="OfTheBackup")
        self.assert_restores_the_cluster(self.add_an_order())

    def test_recognises_a_backup_that_has_lost_the_race(self):
        self.split_the_marks(kept="OfTheArchive")
        self.wait_for("the hosts to hear of the backup", lambda: self.archive().startswith("OK:"), within=60)
        self.assertIn("archived pieces", self.plan("M2", "--to-time", self.add_an_order()))

    def test_joins_marks_that_it_does_not_recognise_only_when_told(self):
        self.split_the_marks(kept="OfTheBackup")
        time = self.add_an_order()
        self.set_marks("OfAnotherCluster")
        self.assertIn("belong to another cluster", self.archive())
        refusal = self.plan("M2", "--to-time", time)
        self.assertIn("belong to different clusters", refusal)
        self.run_on("M1", "sh", "-ec", re.search("type: (.*)", refusal)[1])
        self.assertIn("archived pieces", self.plan("M2", "--to-time", time))
        self.add_an_order()

    def test_keeps_the_mark_of_its_former_resource_name(self):
        self.set_marks("BeforeTheRename")
        self.back_up()
        time = self.add_an_order()
        self.set_marks(None)
        self.set_marks("BeforeTheRename", "mmm-backups-former")
        self.addCleanup(self.set_marks, None, "mmm-backups-former")
        self.add_an_order()
        self.back_up()
        self.assertIn("archived pieces", self.plan("M2", "--to-time", time))

    @in_the_long_run
    def test_reports_a_backup_and_an_archive_that_never_worked(self):
        settings = r"[backup]\ndirectory = /nowhere/at/all\nmax_backup_age = 1m\nmax_archive_age = 1m\n"
        self.run_on("M1", "pcs", "resource", "disable", "mysql-clone", "--wait=120", within=200)
        for node in NODES:
            self.run_on(node, "sh", "-ec", "rm -f /var/lib/mmm-ha/mysql-mysql.backups; "
                                           "attrd_updater -D -n mmm-backed-up-mysql; "
                                           f"umask 077; printf '{settings}' >/etc/mmm-ha/backup.cnf")
            self.addCleanup(lab, "exec", node, "--", "rm", "/etc/mmm-ha/backup.cnf")
        self.assertNotIn("set up", self.output("M2", "mmm_control", "status"))
        self.run_on("M1", "pcs", "resource", "enable", "mysql-clone")
        for words in ("no backup has succeeded since", "the archive of binary logs has never been restorable"):
            self.wait_for(words, lambda w=words: w in " ".join(self.output("M2", "mmm_control", "status").split()),
                          within=120)
        self.assertIn("MMM WARNING", self.output("M2", "mmm_control", "status", "--check"))
        self.assertRegex(self.run_on("M2", "mmm_metrics"), r"(?m)^mmm_last_backup_timestamp_seconds\S* 0$")


class MariaDB1011(AChangedCluster):
    pass


@in_the_long_run
@repeats_only("test_is_restored_from_before_a_change_of_the_passwords")
class MySQL80(AChangedCluster):
    server = "mysql-8.0"


del AChangedCluster  # its tests run in the classes that name a server

if __name__ == "__main__":
    unittest.main()
