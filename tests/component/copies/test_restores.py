# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A restore to any second is what the database was then, over a failover too; and what is damaged is refused by name.

MMM_SEED chooses another workload."""
import glob
import os
import random
import shutil
import unittest

from support.copied_server import run_step
from support.every_statement import Workload, next_second
from support.restores import TwoServers, in_the_long_run, options, pieces_of

SEED = int(os.environ.get("MMM_SEED", 1))


class AHistory(TwoServers):
    """The first writer is lost with a transaction that is archived and that its replica lacks. The replica goes on."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.store, cls.moments = os.path.join(cls.folder, "store"), []
        cls.work = Workload(SEED, cls.kind)
        cls.follow(cls.replica, cls.writer)
        cls.writer.sql(*cls.work.beginning())
        cls.archive(cls.writer, cls.store)
        cls.writer.sql(*cls.work.round())
        cls.wait_for_replica(cls.replica, cls.writer)
        cls.backup = run_step(cls.replica, "back-up", cls.store, options(cluster="ours", compression="zstd")).split("\n")[0]
        cls.go_on(cls.writer)
        cls.go_on(cls.writer)
        cls.wait_for_replica(cls.replica, cls.writer)
        cls.tell(cls.replica, "stop")
        cls.writer.sql("INSERT INTO shop.orders (s) VALUES ('only the lost writer has it')")
        cls.archive(cls.writer, cls.store)
        cls.writer.kill()
        cls.moments.append((next_second(), cls.position(cls.replica), cls.state(cls.replica)))
        cls.tell(cls.replica, "open")
        cls.withdrawn = cls.go_on(cls.replica)["withdrawn"]
        cls.go_on(cls.replica)
        cls.logs = os.path.join(cls.folder, "logs")
        os.mkdir(cls.logs)
        for log in glob.glob(os.path.join(cls.replica.datadir, "binlog.0*")):
            shutil.copy(log, cls.logs)
        cls.replica.kill()

    @classmethod
    def go_on(cls, writer):
        writer.sql(*cls.work.round(), "FLUSH LOCAL BINARY LOGS")
        state = cls.state(writer)
        cls.moments.append((next_second(), cls.position(writer), state))
        return cls.archive(writer, cls.store)

    def assert_restores(self, moment, store=None, **wish):
        _, position, state = moment
        self.assertEqual(self.restore(store or self.store, **wish)[0], position)
        self.assertEqual(self.position(self.replica), position)
        self.assertEqual(self.state(self.replica), state)

    def refused(self, store, **wish):
        return self.refusal(self.replica, "restore", store, options(**wish))

    def test_is_restored_to_a_time(self):
        moment = random.Random(SEED).choice(self.moments[:2])
        self.assert_restores(moment, time=moment[0])

    def test_is_restored_to_its_end_without_what_only_the_lost_writer_had(self):
        self.assertTrue(self.withdrawn)
        self.assert_restores(self.moments[-1])

    def test_is_not_restored_beyond_its_end(self):
        self.assertIn("the archived logs end at ", self.refused(self.store, time=self.moments[-1][0] + 3600))

    def test_names_a_piece_that_is_gone_cut_short_or_another_one(self):
        def change(path):
            with open(path, "r+b") as file:
                file.seek(-1, os.SEEK_END)
                last = file.read(1)
                file.seek(-1, os.SEEK_END)
                file.write(bytes([last[0] ^ 1]))
        for damage, word in ((os.unlink, "is gone"), (lambda path: os.truncate(path, 100), "is cut short"),
                             (change, "its checksum differs")):
            store = self.new_folder(like=self.store)
            piece = pieces_of(store)[-2]
            damage(piece)
            self.assertRegex(self.refused(store), f"^{piece} .*{word}")

    def test_names_a_backup_that_is_damaged(self):
        store = self.new_folder(like=self.store)
        data = os.path.join(store, self.backup, "data")
        with open(data, "r+b") as file:
            file.seek(os.path.getsize(data) // 2)
            file.write(b"damage")
        self.assertIn(f"{data} is not the file that was stored", self.refused(store))
        os.truncate(data, 1000)
        self.assertIn(f"{data} is cut short", self.refused(store))
        os.unlink(os.path.join(store, self.backup, "about"))
        self.assertIn(f"{self.backup}/about is gone", self.refused(store))

    def test_names_an_index_that_is_damaged(self):
        store = self.new_folder(like=self.store)
        for name in ("index", "index.copy"):
            os.truncate(os.path.join(store, "logs", name), 700)
        self.assertIn(f"{store}/logs/index is cut short", self.refused(store))

    def test_takes_no_backup_of_another_cluster(self):
        store = self.new_folder(like=self.store)
        about = os.path.join(store, self.backup, "about")
        with open(about, encoding="utf-8") as file:
            text = file.read()
        with open(about, "w", encoding="utf-8") as file:
            file.write(text.replace("cluster=ours", "cluster=theirs"))
        self.assertIn(f"the backup {self.backup} and the archived logs belong to different clusters", self.refused(store))
        self.assertIn("belong to different clusters", self.refused(store, marks="ours"))

    def test_names_a_hole_in_logs_that_were_kept_by_hand(self):
        logs = self.new_folder(like=self.logs)
        files = sorted(glob.glob(os.path.join(logs, "*[0-9]")))  # MariaDB 11 has an index beside each file
        os.unlink(files[-2])
        self.assertRegex(self.refused(self.store, logs=logs), f"^before {files[-1]}: transactions are missing")
        os.unlink(files[-1])
        self.assertIn("before --to-time", self.refused(self.store, logs=logs, time=self.moments[-1][0]))
        os.truncate(files[-3], os.path.getsize(files[-3]) - 500)
        self.assertRegex(self.refused(self.store, logs=logs), f"{files[-3]}: the event at position [0-9]+ is damaged; --to-gtid ")


class OfMariadb(AHistory):
    def test_is_restored_to_a_time_between_two_writers(self):
        self.assert_restores(self.moments[2], time=self.moments[2][0])

    def test_is_restored_to_a_transaction_of_the_second_writer(self):
        self.assert_restores(self.moments[3], gtid=self.moments[3][1])

    def test_is_restored_from_logs_that_were_kept_by_hand(self):
        self.assert_restores(self.moments[3], logs=self.logs, time=self.moments[3][0])

    def test_is_restored_by_the_copy_of_its_index(self):
        store = self.new_folder(like=self.store)
        os.unlink(os.path.join(store, "logs", "index"))
        self.assert_restores(self.moments[-1], store)


class OfMysql80(AHistory):
    kind = "mysql-8.0"


@in_the_long_run
class OfMariadb105(OfMariadb):
    kind = "mariadb-10.5"
    settings = {"slave_parallel_threads": 0}  # as `mmm_config host` sets this version up


@in_the_long_run
class OfMariadb118(OfMariadb):
    kind = "mariadb-11.8"


@in_the_long_run
class OfMysql84(OfMariadb):
    kind = "mysql-8.4"


@in_the_long_run
class OfMysql97(AHistory):
    kind = "mysql-9.7"


del AHistory  # its tests run in the classes that name a server

if __name__ == "__main__":
    unittest.main()
