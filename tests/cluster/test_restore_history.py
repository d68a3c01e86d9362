# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster with every kind of statement and engine, moves and a failover: restores to random moments are what the
database was then, beside the cluster and in its place. MMM_SEED chooses another history."""
import os
import random
import re
import shutil
import subprocess
import unittest

from support.cluster import NODES, PROGRAM, lab
from support.durability import MovesOnAServer
from support.every_statement import Workload, next_second, state_of
from support.restores import in_the_long_run, pieces_of
from support.served_data import serving

SEED = int(os.environ.get("MMM_SEED", 1))
BESIDE = "/var/lib/beside"


def rows_in(text):
    return [tuple(line.split("\t")) for line in text.splitlines()]


@in_the_long_run
class MariaDB1011(MovesOnAServer):
    def setUp(self):
        super().setUp()
        self.store, self.moments = os.path.join(self.folder, "store"), []
        self.random = random.Random(SEED)
        # A host that has restarted cannot follow changes of a MEMORY table (docs/mysql.md).
        self.work = Workload(SEED, self.server, without_engines=("MEMORY",))

    def state(self, node):
        return state_of(lambda statements: rows_in(lab("sql", node, ";".join(statements))), self.server)

    def archive(self):
        """As the timers do."""
        for node in NODES:
            self.run_on(node, "mmm_backup", "--dest-dir", self.store, "--archive-logs")

    def go_on(self, archives=True):
        writer = self.writer()
        self.sql(writer, ";".join(self.work.round()))
        state = self.state(writer)
        self.moments.append((self.run_on(writer, "date", "-d", f"@{next_second()}", "+%F %T").strip(), state))
        if archives:
            self.archive()

    def move(self):
        self.run_on("M1", "mmm_control", "move_role", "writer", self.masters()[1])
        self.wait_until_whole()

    def fail_over(self):
        writer, other = self.masters()
        self.sql(writer, "FLUSH LOCAL TABLES")  # open tables of MyISAM and CSV do not outlast a kill
        lab("mysqld", writer, "kill")
        self.wait(f"writer={other}")
        self.make_whole(writer)

    def assert_restores_beside(self, time, state):
        self.run_on("slave1", "mmm_restore", "--src-dir", self.store, "--to-time", time, "--dest-dir", BESIDE, within=400)
        with serving("slave1", "mmm_restore", "--serve", BESIDE) as line:
            client = ["mysql", "--no-defaults", "--batch", "--skip-column-names", line.split()[-1], "-e"]
            self.assertEqual(
                state_of(lambda statements: rows_in(self.run_on("slave1", *client, ";".join(statements))), self.server), state)
        self.wait_for("the server's end", lambda: not self.run_on("slave1", "sh", "-c", f"ls -A {BESIDE} | grep scratch; true"))
        self.run_on("slave1", "rm", "-r", BESIDE)

    def assert_refuses(self, store, time, reason):
        starts = [self.run_on(node, "cat", "/run/mysqld/mysqld.pid") for node in NODES]
        done = subprocess.run([PROGRAM, "exec", "M1", "--", "mmm_restore", "--cluster", "--src-dir", store, "--to-time", time],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=400, check=False)
        self.assertEqual(done.returncode, 1, done.stdout)
        self.assertRegex(done.stderr, reason)
        self.assertEqual([self.run_on(node, "cat", "/run/mysqld/mysqld.pid") for node in NODES], starts)

    def assert_refuses_damage(self):
        time, store = self.moments[-1][0], os.path.join(self.folder, "damaged")
        shutil.copytree(self.store, store)
        piece = pieces_of(store)[-1]
        os.truncate(piece, 50)
        self.assert_refuses(store, time, f"{piece} is cut short")
        os.unlink(piece)
        self.assert_refuses(store, time, f"{piece} is gone")
        for node in NODES:
            self.run_on("M1", "crm_attribute", "--node", node, "--name", "mmm-backups-mysql", "--update", "another")
        self.assert_refuses(self.store, time, "the backup belongs to another cluster")
        told = subprocess.run([PROGRAM, "exec", self.writer(), "--", "mmm_backup", "--dest-dir", self.store, "--archive-logs"],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120, check=False)
        self.run_on("M1", "sh", "-ec", re.search("belong to another cluster.*or renumbered, type: (.*)", told.stderr)[1])

    def assert_restores_the_cluster(self, time, state):
        self.assertIn("OK: the cluster has the data of ",
                      self.run_on("M2", "mmm_restore", "--cluster", "--src-dir", self.store, "--to-time", time, within=600))
        self.wait_until_whole()
        for node in NODES:
            self.assertEqual(self.state(node), state, node)
            self.run_on(node, "mmm_restore", "--remove-old")

    def assert_finishes_a_killed_restore(self, time, state):
        self.run_on("M2", "sh", "-c", """mkfifo /run/said; mmm_restore --cluster "$@" 2>/run/said &
            grep -q 'replacing the old data' /run/said && kill -KILL $!""", "sh", "--src-dir", self.store, "--to-time", time, within=600)
        self.assertRegex(self.run_on("slave1", "sh", "-c", "mmm_restore --cluster 2>&1", within=600),
                         "(?s)finishing the restore that was interrupted.*OK: the cluster has the data of ")
        self.wait_until_whole()
        self.assertEqual([self.state(node) for node in NODES], [state] * len(NODES))

    def test_is_restored_to_any_moment(self):
        self.sql(self.writer(), ";".join(self.work.beginning()))
        with self.assertRaisesRegex(AssertionError, "the logs are archived, but cannot be restored"):
            self.archive()
        self.run_on("slave1", "mmm_backup", "--dest-dir", self.store, "--compress", within=400)
        for event in self.random.sample([self.move, self.move, self.fail_over], 3):
            self.go_on(archives=self.random.random() < 0.5)
            event()
        self.go_on()
        self.assert_restores_beside(*self.random.choice(self.moments[1:]))
        self.assert_refuses_damage()
        self.assert_restores_the_cluster(*self.random.choice(self.moments[:2]))
        self.go_on()
        self.move()
        self.assert_restores_beside(*self.moments[-1])
        self.assertIn("OK: slave1 was rebuilt from ", self.run_on("M1", "mmm_clone", "slave1", within=400))
        self.assertEqual(self.state("slave1"), self.moments[-1][1])
        self.assert_finishes_a_killed_restore(*self.moments[-2])  # a time that the first restore has left


class MariaDB105WithFilesElsewhere(MariaDB1011):
    server = "mariadb-10.5"
    more_arguments = ("--layout",)

    def setUp(self):
        """Without parallel workers, as `mmm_config host` sets this version up."""
        super().setUp()
        for node in NODES:
            self.run_on(node, "sh", "-c", "printf '[mysqld]\\nslave_parallel_threads = 0\\n' >/etc/mysql/mariadb.conf.d/zzz-site.cnf")
        self.run_on("M1", "mmm_control", "restart", "--all", within=400)
        self.wait_until_whole()
        self.assertEqual({self.sql(node, "SELECT @@slave_parallel_threads") for node in NODES}, {"0"})


class MySQL84WithFilesElsewhere(MariaDB1011):
    server = "mysql-8.4"
    more_arguments = ("--layout",)


if __name__ == "__main__":
    unittest.main()
