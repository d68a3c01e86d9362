# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A running server's data becomes another server's: what a copy has, where replication goes on, how the old
data makes room for it, and the same by a backup."""
import contextlib
import glob
import os
import pathlib
import re
import shutil
import threading
import unittest

import pymysql

from support.copied_server import PASSWORDS, REPLICATION, Pair, run_step, transfer, wait_until

INSERT = "INSERT INTO app.t (s) VALUES ('x')"


class Writing:
    """Writes into a server without a break."""

    def __init__(self, server):
        self._server, self._stop = server, threading.Event()
        self._thread = threading.Thread(target=self._write)

    def _write(self):
        connection = self._server.session("app")
        with connection.cursor() as cursor:
            while not self._stop.is_set():
                cursor.execute(INSERT)
        connection.close()

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *exception):
        self._stop.set()
        self._thread.join()


def checksum(server):
    return server.sql("CHECKSUM TABLE app.t")[0]["Checksum"], server.value("(SELECT COUNT(*) FROM app.t)")


class Copies(unittest.TestCase):
    kind = "mariadb-10.11"
    settings = {}

    def setUp(self):
        self.pair = Pair(self.kind, **self.settings)
        self.addCleanup(self.pair.close)
        self.writer, self.replica = self.pair.writer, self.pair.replica
        self.agent(self.writer)("open")
        for _ in range(50):
            self.writer.sql(INSERT)

    def agent(self, server):
        probe = server.probe()
        self.addCleanup(probe.close)
        return probe

    def follow(self, server, source):
        """Whoever starts replication says from whom, and nothing else."""
        agent = self.agent(server)
        agent("source", "127.0.0.1", source.port, REPLICATION, PASSWORDS[REPLICATION], "", "")
        agent("start")
        wait_until(lambda: agent("facts")["receiver"] == "running", "it replicates")
        return agent

    def exchange(self, server):
        server.kill()
        run_step(server, "exchange")
        server.start()

    def incoming(self, server):
        return run_step(server, "places").split("\n")[0]

    def restored(self, *arguments):
        return run_step(self.replica, "restore", *arguments).split("\n")[0]

    def positions(self):
        name = "gtid_binlog_pos" if self.kind.startswith("mariadb") else "gtid_executed"
        return self.writer.value(f"@@global.{name}").replace("\n", "").split(",")

    def assert_same(self, server):
        wait_until(lambda: checksum(server) == checksum(self.writer), "both have the same rows")


class OfMariadb(Copies):
    settings = {"gtid_strict_mode": 1}

    def test_under_writes_goes_on_where_it_was_taken(self):
        with Writing(self.writer):
            transfer(self.writer, self.replica, self.incoming(self.replica))
            self.exchange(self.replica)
            agent = self.follow(self.replica, self.writer)
        self.assert_same(self.replica)
        self.assertEqual(agent("facts")["applier_error"].strip(), "0")

    def test_with_half_of_a_commit_goes_without_it(self):
        """As mariadb-backup may leave it. Only the binary log, which no copy has, could tell whether it counts."""
        for setting in ("wait_point=AFTER_SYNC", "wait_no_slave=ON", "timeout=4294967295", "enabled=ON"):
            self.writer.sql(f"SET GLOBAL rpl_semi_sync_master_{setting}")
        before, logged = checksum(self.writer), self.writer.value("@@global.gtid_binlog_pos")
        client = threading.Thread(target=self.insert_until_it_breaks)
        client.start()
        wait_until(lambda: self.writer.value("@@global.gtid_binlog_pos") != logged, "it is in the log, and waits")
        self.writer.kill()
        client.join()
        for log in glob.glob(os.path.join(self.writer.datadir, "binlog.*")):
            os.unlink(log)
        run_step(self.writer, "try-out", self.writer.datadir)
        self.writer.start()
        self.assertEqual(checksum(self.writer), before)

    def insert_until_it_breaks(self):
        with contextlib.suppress(pymysql.err.Error), contextlib.closing(self.writer.session("app")) as connection:
            connection.query(INSERT)

    def test_is_followed_by_a_replica_that_stands_right_at_its_position(self):
        """The new host's binary log begins there."""
        transfer(self.writer, self.replica, self.incoming(self.replica))
        self.exchange(self.replica)
        self.agent(self.replica)("open")
        agent = self.agent(self.writer)
        agent("close", 5)
        self.replica.sql("INSERT INTO app.t (s) VALUES ('of the new writer')")
        self.follow(self.writer, self.replica)
        self.assert_same(self.replica)

    def test_leaves_the_old_data_until_it_is_not_wanted(self):
        self.agent(self.replica)("open")
        self.replica.sql("CREATE DATABASE old")
        outgoing = run_step(self.replica, "places").split("\n")[1]
        transfer(self.writer, self.replica, self.incoming(self.replica))
        self.exchange(self.replica)
        self.assertTrue(os.path.isdir(os.path.join(outgoing, "old")))
        self.assertFalse(self.replica.sql("SHOW DATABASES LIKE 'old'"))
        run_step(self.replica, "remove-old")
        self.assertFalse(os.path.exists(outgoing))

    def test_leaves_kept_data_through_later_exchanges(self):
        kept = run_step(self.replica, "places").split("\n")[1] + "-kept"
        for number, step in enumerate(("keep-old", "keep-old", "remove-old"), 1):
            self.replica.sql(f"CREATE DATABASE old{number}")
            transfer(self.writer, self.replica, self.incoming(self.replica))
            self.exchange(self.replica)
            run_step(self.replica, step)
            run_step(self.replica, step)
        self.assertEqual(sorted(glob.glob(f"{kept}/*/old*")), [f"{kept}/1/old1", f"{kept}/2/old2"])
        run_step(self.replica, "remove-kept")
        self.assertFalse(os.path.exists(kept))

    def test_between_old_and_new_data_is_finished(self):
        """Whoever exchanged them was killed right when the old data was out of its place."""
        incoming, outgoing = run_step(self.replica, "places").split("\n")[:2]
        transfer(self.writer, self.replica, incoming)
        self.replica.kill()
        os.rename(incoming, f"{os.path.dirname(incoming)}.entering")
        os.rename(self.replica.datadir, outgoing)
        run_step(self.replica, "exchange")
        self.replica.start()
        self.follow(self.replica, self.writer)
        self.assert_same(self.replica)

    def test_as_a_backup_is_proved_and_restored(self):
        folder = os.path.join(self.replica.folder, "backups")
        _, _, position = run_step(self.writer, "back-up", folder, "compression=gzip").split("\n")
        self.assertEqual(run_step(self.writer, "verify", folder).split("\n")[1:], [])
        self.assertEqual(self.restored(folder), position)
        self.exchange(self.replica)
        self.follow(self.replica, self.writer)
        self.assert_same(self.replica)

    def test_as_a_backup_has_only_what_has_changed(self):
        folder = os.path.join(self.replica.folder, "backups")
        first = run_step(self.writer, "back-up", folder).split("\n")[0]
        self.writer.sql(INSERT)
        self.assertEqual(run_step(self.writer, "back-up", folder, "incremental=1").split("\n")[1], first)
        self.assertEqual(self.restored(folder), self.writer.value("@@global.gtid_binlog_pos"))
        self.exchange(self.replica)
        self.assertEqual(checksum(self.replica), checksum(self.writer))

    def test_as_several_incremental_backups_goes_on_with_binary_logs(self):
        def tables(server):
            names = [row["Tables_in_app"] for row in server.sql("SHOW TABLES IN app")]
            return [server.sql(f"CHECKSUM TABLE app.{name} EXTENDED") for name in names]

        folder = os.path.join(self.replica.folder, "backups")
        self.writer.sql("CREATE TABLE app.dropped AS SELECT * FROM app.t", "CREATE TABLE app.aria ENGINE=Aria AS SELECT * FROM app.t")
        last = run_step(self.writer, "back-up", folder).split("\n")[0]
        for change in ("CREATE TABLE app.added AS SELECT * FROM app.t", "DROP TABLE app.dropped", "RENAME TABLE app.added TO app.renamed"):
            self.writer.sql(INSERT, change, "INSERT INTO app.aria SELECT * FROM app.t")
            name, base, _ = run_step(self.writer, "back-up", folder, "incremental=1").split("\n")
            self.assertEqual(base, last)
            last = name
        self.writer.sql(INSERT, "INSERT INTO app.aria SELECT * FROM app.t")
        self.assertEqual(self.restored(folder, f"logs={self.writer.datadir}"), self.writer.value("@@global.gtid_binlog_pos"))
        self.exchange(self.replica)
        self.assertEqual(tables(self.replica), tables(self.writer))
        self.assertEqual([row["Msg_text"] for row in self.replica.sql("CHECK TABLE app.aria, mysql.global_priv")], ["OK", "OK"])
        self.assertEqual(glob.glob(os.path.join(self.replica.datadir, ".mmm-waiting")), [])

    def test_goes_on_with_binary_logs_up_to_a_transaction(self):
        folder = os.path.join(self.replica.folder, "backups")
        run_step(self.writer, "back-up", folder)
        self.writer.sql(INSERT)
        wanted, position = checksum(self.writer), self.writer.value("@@global.gtid_binlog_pos")
        self.writer.sql("DELETE FROM app.t")
        self.assertEqual(self.restored(folder, f"logs={self.writer.datadir};gtid={position}"), position)
        self.exchange(self.replica)
        self.assertEqual(checksum(self.replica), wanted)

    def test_goes_on_with_the_archive_up_to_right_before_a_transaction(self):
        folder = os.path.join(self.replica.folder, "backups")
        run_step(self.writer, "back-up", folder, "cluster=ours")
        self.writer.sql(INSERT)
        wanted, before = checksum(self.writer), set(self.positions())
        self.writer.sql("DELETE FROM app.t")
        mistake = re.sub(r":\d+-", ":", (set(self.positions()) - before).pop())
        self.writer.sql(INSERT)
        run_step(self.writer, "back-up", folder, "cluster=ours")
        run_step(self.writer, "archive", folder, "cluster=ours")
        self.restored(folder, f"before={mistake}")
        self.exchange(self.replica)
        self.assertEqual(checksum(self.replica), wanted)
        with self.assertRaisesRegex(AssertionError, "do not have"):
            self.restored(folder, f"before={mistake}000")


class OfMariadbWithItsKeysInTheDataDirectory(Copies):
    def setUp(self):
        super().setUp()
        for server in (self.writer, self.replica):
            keys = os.path.join(server.datadir, "keys.txt")
            pathlib.Path(keys).write_text(f"1;{'5b' * 32}\n", encoding="ascii")
            server.restart_with(plugin_load_add="file_key_management", file_key_management_filename=keys,
                                innodb_encrypt_tables="ON", innodb_encrypt_log="ON")
        self.agent(self.writer)("open")

    test_as_several_incremental_backups_goes_on_with_binary_logs = OfMariadb.test_as_several_incremental_backups_goes_on_with_binary_logs


class OfMariadb105(Copies):
    kind = "mariadb-10.5"
    test_as_several_incremental_backups_goes_on_with_binary_logs = OfMariadb.test_as_several_incremental_backups_goes_on_with_binary_logs


class OfMariadb118(OfMariadb105):
    """It ends when it has taken back half a commit."""

    kind = "mariadb-11.8"
    test_with_half_of_a_commit_goes_without_it = OfMariadb.test_with_half_of_a_commit_goes_without_it
    insert_until_it_breaks = OfMariadb.insert_until_it_breaks


class OfMysql(Copies):
    kind = "mysql-8.0"
    test_goes_on_with_the_archive_up_to_right_before_a_transaction = \
        OfMariadb.test_goes_on_with_the_archive_up_to_right_before_a_transaction

    def test_under_writes_goes_on_where_it_was_taken(self):
        with Writing(self.writer):
            transfer(self.writer, self.replica, self.incoming(self.replica))
            self.exchange(self.replica)
            agent = self.follow(self.replica, self.writer)
        self.assert_same(self.replica)
        self.assertEqual(agent("facts")["applier_error"].strip(), "0")

    def test_as_a_backup_is_proved_and_restored(self):
        folder = os.path.join(self.replica.folder, "backups")
        _, _, position = run_step(self.writer, "back-up", folder).split("\n")
        self.assertEqual(run_step(self.writer, "verify", folder).split("\n")[1:], [])
        self.assertEqual(self.restored(folder), position)
        self.exchange(self.replica)
        self.follow(self.replica, self.writer)
        self.assert_same(self.replica)


class WithInnodbsFilesElsewhere(Copies):
    """One server has them on other disks, and the other in folders of its data directory."""

    HOMES = {"innodb_log_group_home_dir": ("ib_logfile*", "#innodb_redo"), "innodb_undo_directory": ("undo*",),
             "innodb_data_home_dir": ("ibdata*", "#ib_*"), "aria_log_dir_path": ("aria_log*",)}

    def move_files(self, server, folder):
        server.kill()
        homes = {}
        for option, patterns in self.HOMES.items():
            if option.startswith("aria") and not self.kind.startswith("mariadb"):
                continue
            homes[option] = home = os.path.join(folder, option)
            os.mkdir(home)
            shutil.chown(home, "mysql")
            for path in (path for pattern in patterns for path in glob.glob(os.path.join(server.datadir, pattern))):
                shutil.move(path, home)
        server.restart_with(**homes)
        return list(homes.values())

    def test_are_cloned_backed_up_and_restored(self):
        homes = self.move_files(self.replica, self.replica.folder)
        self.move_files(self.writer, self.writer.datadir)
        pathlib.Path(homes[0], "of-the-site").touch()
        self.agent(self.writer)("open")
        transfer(self.writer, self.replica, self.incoming(self.replica))
        self.exchange(self.replica)
        self.assertEqual(checksum(self.replica), checksum(self.writer))
        run_step(self.replica, "remove-old")
        self.assertEqual([path for home in homes for path in glob.glob(f"{home}/.mmm-*")], [])
        self.assertIn("of-the-site", os.listdir(homes[0]))
        self.assertNotIn("ibdata1", os.listdir(self.replica.datadir))

        store = os.path.join(self.replica.folder, "backups")
        run_step(self.replica, "back-up", store)
        self.writer.sql("DELETE FROM app.t")
        run_step(self.writer, "restore", store)
        self.exchange(self.writer)
        self.assertEqual(checksum(self.writer), checksum(self.replica))


class WithMysqlsFilesElsewhere(WithInnodbsFilesElsewhere):
    kind = "mysql-8.0"


del Copies  # its tests run in the classes that name a server

if __name__ == "__main__":
    unittest.main()
