# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The archive of the logs over what happens to a cluster, and restores of data and hosts that are out of the ordinary."""
import glob
import os
import resource
import shutil
import subprocess
import time
import unittest
from unittest import mock

from support import stage
from support.copied_server import environment, option_file, run_step, step_argv, wait_until
from support.every_statement import next_second
from support.restores import TwoServers, in_the_long_run, options, pieces_of

ROWS = "(SELECT COUNT(*) FROM app.t)"


def write(path, text, owner="mysql"):
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    os.chmod(path, 0o600)
    shutil.chown(path, owner)


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


class Archiving(TwoServers):
    def setUp(self):
        self.store = self.new_folder()

    def insert(self, server=None):
        """Gives the number of rows."""
        server = server or self.writer
        server.sql("INSERT INTO app.t (s) VALUES ('x')")
        return server.value(ROWS)

    def back_up(self, server=None, **more):
        return run_step(server or self.writer, "back-up", self.store, options(cluster="ours", **more)).split("\n")[0]


class TheArchive(Archiving):
    def purge(self):
        self.writer.sql("FLUSH LOCAL BINARY LOGS")
        last = self.writer.sql("SHOW BINARY LOGS")[-1]["Log_name"]
        wait_until(lambda: len(self.writer.sql(f"PURGE BINARY LOGS TO '{last}'", "SHOW BINARY LOGS")) == 1, "the log is purged")

    def test_tells_a_hole_and_is_good_before_it_and_from_the_next_backup_on(self):
        self.back_up()
        rows, before = self.insert(), next_second()
        self.archive(self.writer, self.store)
        self.insert()
        self.purge()
        self.insert()
        behind = next_second()
        self.assertIn("does not continue from that GTID set", self.archive(self.writer, self.store)["hole"])
        self.assertIn("the archived logs have a hole", self.refusal(self.replica, "restore", self.store, options(time=behind)))
        self.restore(self.store, time=before)
        self.assertEqual(self.replica.value(ROWS), rows)
        self.back_up()
        rows, later = self.insert(), next_second()
        self.archive(self.writer, self.store)
        self.restore(self.store, time=later)
        self.assertEqual(self.replica.value(ROWS), rows)

    def test_gets_from_a_replica_what_the_writer_has_purged(self):
        self.back_up()
        self.archive(self.writer, self.store)
        self.restore(self.store)
        self.follow(self.replica, self.writer)
        self.insert()
        self.wait_for_replica(self.replica, self.writer)
        self.replica.sql("STOP SLAVE")
        self.purge()
        rows = self.insert()
        self.assertIn("another host may still archive the missing transactions",
                      self.refusal(self.writer, "archive", self.store, options(patience=600)))
        self.archive(self.replica, self.store, helper=1)
        self.assertEqual(self.archive(self.writer, self.store, patience=600)["hole"], "")
        self.restore(self.store)
        self.assertEqual(self.replica.value(ROWS), rows)

    def test_does_not_get_past_a_damaged_event(self):
        for name, from_end in (("a value", 45), ("the size of the last event", 20)):
            with self.subTest(name):
                self.store = self.new_folder()
                self.back_up()
                self.archive(self.writer, self.store)
                self.insert()
                log = self.writer.sql("SHOW BINARY LOGS")[-1]
                path = os.path.join(os.path.dirname(self.writer.value("@@log_bin_basename")), log["Log_name"])
                with open(path, "r+b") as file:
                    file.seek(int(log["File_size"]) - from_end)
                    file.write(b"\x7f")
                self.assertRegex(self.refusal(self.writer, "archive", self.store, options()), r"is damaged.*FLUSH LOCAL BINARY LOGS")
                self.writer.sql("FLUSH LOCAL BINARY LOGS")
                self.insert()
                behind = next_second()
                self.assertRegex(self.archive(self.writer, self.store)["hole"], "does not continue from that GTID set.*is damaged")
                self.assertIn("the archived logs have a hole", self.refusal(self.replica, "restore", self.store, options(time=behind)))
        self.purge()

    def test_goes_on_after_a_restore_and_keeps_the_time_that_was_left(self):
        self.back_up()
        first, early = self.insert(), next_second()
        self.insert()
        left, late = self.insert(), next_second()
        self.archive(self.writer, self.store)
        self.back_up()
        position, piece = self.restore(self.store, time=early)
        self.assertEqual(self.replica.value(ROWS), first)
        restored_at = next_second()
        self.tell(self.replica, "open")
        for _ in range(3):  # with the numbers of those that were given up
            self.replica.sql(f"SET server_id = {self.writer.number}", "INSERT INTO app.t (s) VALUES ('anew')")
        next_second()
        told = self.archive(self.replica, self.store, restored_at=restored_at, restored_to=position, piece=piece)
        self.assertEqual((told["hole"], told["withdrawn"]), ("", ""))
        self.restore(self.store)
        self.assertEqual([self.replica.value(ROWS), self.replica.value("(SELECT SUM(s = 'anew') FROM app.t)")], [first + 3, 3])
        self.restore(self.store, time=late)
        self.assertEqual([self.replica.value(ROWS), self.replica.value("(SELECT SUM(s = 'anew') FROM app.t)")], [left, 0])

    def test_has_many_pages_and_expires_with_its_backups(self):
        self.back_up()
        for _ in range(260):
            rows = self.insert()
            self.archive(self.writer, self.store)
        self.restore(self.store)
        self.assertEqual(self.replica.value(ROWS), rows)
        self.back_up()
        rows = self.insert()
        self.archive(self.writer, self.store)
        run_step(self.writer, "expire", self.store)
        self.assertEqual(len(pieces_of(self.store)), 1)
        self.assertEqual(sorted(os.listdir(os.path.join(self.store, "logs"))), ["000001", "expired", "index", "index.copy"])
        self.restore(self.store)
        self.assertEqual(self.replica.value(ROWS), rows)

    def test_takes_no_more_memory_for_more_data(self):
        def peak(server, step):
            with subprocess.Popen(step_argv(server, step, self.store), env=environment(), stdout=subprocess.DEVNULL) as process:
                most = 0
                while process.poll() is None:
                    status = read(f"/proc/{process.pid}/status")
                    most = max([most, *(int(line.split()[1]) for line in status.splitlines() if line.startswith("VmHWM"))])
                    time.sleep(0.01)
            self.assertEqual(process.returncode, 0)
            return most * 1024
        self.addCleanup(self.writer.sql, "DROP TABLE app.large")
        self.writer.sql("SET GLOBAL max_allowed_packet = 64 << 20", "CREATE TABLE app.large (b LONGBLOB) ENGINE=MyISAM")
        self.writer.sql(*["INSERT INTO app.large VALUES (REPEAT('b', 20 << 20))"] * 3)
        peaks = [peak(self.writer, "back-up")]
        self.writer.sql(*["INSERT INTO app.large VALUES (REPEAT('a', 20 << 20))"] * 3,
                        "SET binlog_format = STATEMENT", f"INSERT INTO app.large VALUES ('{'s' * (20 << 20)}')")
        peaks += [peak(self.writer, "archive"), peak(self.replica, "restore")]
        if not os.environ.get("MMM_SANITIZED"):
            self.assertLess(max(peaks), 20 << 20, peaks)
        self.replica.kill()
        run_step(self.replica, "exchange")
        run_step(self.replica, "remove-old")
        self.replica.start()
        self.assertEqual(self.replica.value("(SELECT SUM(LENGTH(b)) FROM app.large)"), 7 * (20 << 20))

    @unittest.skipUnless(shutil.which("age") and shutil.which("rclone"), "age and rclone are not installed")
    def test_goes_through_commands_for_encryption_and_an_object_store(self):
        bucket, key = self.new_folder(), os.path.join(self.store, "a key")
        subprocess.run(["age-keygen", "-o", key], check=True, capture_output=True)
        rclone = "/usr/bin/rclone --config /dev/null --quiet"
        lines = ["[backup]", f"encrypt = /usr/bin/age --encrypt --identity '{key}'",
                 *(f"{name} = {rclone} {verb} {bucket}/{{}}" for name, verb in
                   (("put", "rcat"), ("get", "cat"), ("list", "lsf"), ("remove", "deletefile")))]
        settings = os.path.join(self.store, "backup.cnf")
        write(settings, "\n".join(lines), "root")
        self.store = ""
        with mock.patch.dict(stage.CLEAN_ENV, {"MMM_SETTINGS": settings}):
            old = self.back_up()
            self.archive(self.writer, "")
            self.writer.sql("INSERT INTO app.t (s) VALUES ('a secret')")
            self.archive(self.writer, "")
            self.back_up()
            rows = self.insert()
            self.archive(self.writer, "")
            run_step(self.writer, "expire", "")
            self.assertEqual(glob.glob(f"{bucket}/{old}/*"), [])
            for path in [*pieces_of(bucket), *glob.glob(f"{bucket}/*/data"), *glob.glob(f"{bucket}/*/tables")]:
                with open(path, "rb") as file:
                    self.assertEqual(file.read(14), b"age-encryption", path)
            self.assertIn('is encrypted; set "decrypt"', self.refusal(self.replica, "restore", ""))
            write(settings, "\n".join([*lines, f'decrypt = /usr/bin/age --decrypt --identity "{key}"']), "root")
            self.restore("")
            self.assertEqual(self.replica.value(ROWS), rows)
            piece = pieces_of(bucket)[-1]
            os.unlink(piece)
            self.assertIn(f"{os.path.relpath(piece, bucket)} in the store is gone", self.refusal(self.replica, "restore", ""))


class ARestore(Archiving):
    def test_takes_a_backup_of_version_0_1(self):
        """Its two files, with the lines that the release wrote."""
        rows, folder = self.insert(), os.path.join(self.store, "20261218T030000Z")
        os.mkdir(folder)
        done = subprocess.run(
            ["bash", "-o", "pipefail", "-c", f"mariadb-backup --defaults-file={option_file(self.writer)} --user=root --backup "
             f"--socket={self.writer.socket} --stream=mbstream --slave-info | gzip -c -1 >{folder}/data"],
            check=False, capture_output=True, text=True, cwd=folder)
        self.assertEqual(done.returncode, 0, done.stderr[-800:])
        log = self.writer.sql("SHOW MASTER STATUS")[0]
        write(os.path.join(folder, "about"), (
            f"base=\nbytes={os.path.getsize(folder + '/data')}\ncompression=gzip\ndata_bytes=50000000\nformat=1\nhost=slave1\n"
            f"log={log['File']}\nlog_position={log['Position']}\nlsn=50000\nposition={self.position(self.writer)}\n"
            f"server={self.writer.value('VERSION()')}\nsource_log=\nsource_log_position=0\ntables=1\n"
            f"taken_at={int(time.time())}\nway=mariadb-backup\n"), "root")
        self.restore(self.store)
        self.assertEqual(self.replica.value(ROWS), rows)
        rows = self.insert()
        self.archive(self.writer, self.store)
        self.restore(self.store)
        self.assertEqual(self.replica.value(ROWS), rows)

    def test_goes_to_its_time_in_the_logs_of_a_replica_that_lagged(self):
        self.back_up()
        self.restore(self.store)
        self.insert()
        first = self.position(self.writer)
        rows, moment = self.insert(), next_second()
        self.writer.sql("DELETE FROM app.t")
        next_second()
        self.replica.sql("FLUSH LOCAL BINARY LOGS")
        self.tell(self.replica, "source", "127.0.0.1", self.writer.port, "mmm_replication", "repl-S3cret", "", "")
        self.replica.sql(f"START SLAVE UNTIL master_gtid_pos='{first}'", f"DO MASTER_GTID_WAIT('{first}')", "STOP SLAVE",
                         "FLUSH LOCAL BINARY LOGS", "START SLAVE")
        self.wait_for_replica(self.replica, self.writer)
        self.replica.kill()
        self.restore(self.store, logs=self.replica.datadir, time=moment, discard=1)
        self.assertEqual(self.replica.value(ROWS), rows)

    def test_brings_a_table_home_that_was_elsewhere_and_leaves_the_servers_own_alone(self):
        elsewhere = self.new_folder()
        shutil.chown(elsewhere, "mysql")
        self.addCleanup(self.writer.sql, "DROP DATABASE far")
        self.writer.sql("CREATE DATABASE far", *(
            f"CREATE TABLE far.{engine}_t ENGINE={engine} DATA DIRECTORY='{elsewhere}' SELECT 1 AS i" for engine in ("InnoDB", "MyISAM")))
        self.back_up()
        self.writer.sql("UPDATE far.InnoDB_t SET i = 2", f"CREATE TABLE far.later DATA DIRECTORY='{elsewhere}' SELECT 3 AS i")
        self.archive(self.writer, self.store)
        self.writer.sql("UPDATE far.InnoDB_t SET i = 9")
        self.restore(self.store)
        total = "(SELECT CONCAT(a.i, b.i, c.i) FROM far.MyISAM_t a, far.InnoDB_t b, far.later c)"
        self.assertEqual((self.replica.value(total), self.writer.value(total)), ("123", "193"))

    def test_names_the_gtid_up_to_which_a_failed_replay_works(self):
        self.back_up()
        rows, good = self.insert(), self.position(self.writer)
        self.writer.sql("SET sql_log_bin=0", "CREATE TABLE app.unlogged (id INT)", "SET sql_log_bin=1",
                        "INSERT INTO app.unlogged VALUES (1)", "DROP TABLE app.unlogged")
        self.archive(self.writer, self.store)
        self.assertIn(f"(error 1146); all before that can be restored with --to-gtid {good}",
                      self.refusal(self.replica, "restore", self.store, options(gtid=self.position(self.writer))))
        self.restore(self.store, gtid=good)
        self.assertEqual(self.replica.value(ROWS), rows)

    def test_has_more_tables_than_files_may_be_open(self):
        self.addCleanup(self.writer.sql, "DROP DATABASE many")
        self.writer.sql("CREATE DATABASE many", *(f"CREATE TABLE many.t{i} (i INT)" for i in range(150)))

        def few_files():
            resource.setrlimit(resource.RLIMIT_NOFILE, (100, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
        run_step(self.writer, "back-up", self.store, preexec_fn=few_files)
        self.assertGreater(int(run_step(self.replica, "verify", self.store, preexec_fn=few_files)), 150)

    def test_names_a_table_that_the_copy_lacks(self):
        lines = read(option_file(self.writer)) + "[mariadb-backup]\ntables-exclude=^app[.]t$\n"
        argv = step_argv(self.writer, "back-up", self.store)
        write(argv[3], lines)
        subprocess.run(argv, env=environment(), check=True, capture_output=True)
        self.assertIn("the copy lacks tables that its source has: app.t;", self.refusal(self.replica, "restore", self.store))

    def test_writes_through_no_link_of_the_servers_account(self):
        self.back_up()
        secret = os.path.join(self.new_folder(), "of-root")
        write(secret, "untouched", "root")
        write(os.path.join(self.replica.datadir, "ca.pem"), "a certificate")
        incoming = run_step(self.replica, "places").split("\n")[0]
        run_step(self.replica, "restore", self.store)
        for name in ("ca.pem", "binlog.state"):
            path = os.path.join(incoming, name)
            if os.path.lexists(path):
                os.unlink(path)
            os.symlink(secret, path)
            os.lchown(path, os.stat(incoming).st_uid, -1)
        run_step(self.replica, "finish", incoming, "mariadb-backup")
        self.replica.kill()
        run_step(self.replica, "exchange")
        run_step(self.replica, "remove-old")
        self.replica.start()
        self.assertEqual((read(secret), os.stat(secret).st_uid), ("untouched", 0))
        self.assertEqual(read(os.path.join(self.replica.datadir, "ca.pem")), "a certificate")


class AHostWithFilesOfItsOwn(Archiving):
    def test_keeps_its_key_its_mount_and_its_logs(self):
        for server in (self.writer, self.replica):
            keys = os.path.join(server.datadir, "keys", "tables.txt")
            os.mkdir(os.path.dirname(keys))
            write(keys, "1;" + "5b" * 32 + "\n")
            server.restart_with(plugin_load_add="file_key_management", file_key_management_filename=keys)
        logs, mount = self.new_folder(), os.path.join(self.replica.datadir, "big")
        shutil.chown(logs, "mysql")
        os.mkdir(mount)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "uid=mysql", "none", mount], check=True)
        self.addCleanup(subprocess.run, ["umount", "--lazy", mount], check=True)
        self.replica.restart_with(**{"log-bin": f"{logs}/bin.log", "log-bin-index": f"{logs}/b.index",
                                     "relay-log": f"{logs}/relay", "relay-log-index": f"{logs}/r.index"})
        self.replica.sql("SET sql_log_bin = 0", "CREATE TABLE big.old (i INT)", "CHANGE MASTER TO MASTER_HOST='127.0.0.1'")
        write(os.path.join(self.replica.datadir, "notes.txt"), "of an operator")
        self.tell(self.writer, "open")
        self.writer.sql("CREATE DATABASE big", "CREATE TABLE big.t ENCRYPTED=YES SELECT 1 AS i")
        self.back_up()
        self.writer.sql("INSERT INTO big.t VALUES (2)")
        self.archive(self.writer, self.store)

        before = {path: (os.stat(path).st_size, os.stat(path).st_mtime_ns) for path in glob.glob(f"{logs}/*")}
        run_step(self.replica, "restore", self.store)
        self.assertEqual({path: (os.stat(path).st_size, os.stat(path).st_mtime_ns) for path in glob.glob(f"{logs}/*")}, before)
        for more in ({}, {"discard": 1}):
            self.replica.kill()
            self.restore(self.store, **more)
            self.assertEqual(self.replica.value("(SELECT SUM(i) FROM big.t)"), 3)
            self.assertEqual(self.position(self.replica), self.position(self.writer))
            self.assertTrue(os.path.ismount(mount))
            self.assertEqual(sorted(os.listdir(mount)), ["db.opt", "t.frm", "t.ibd"])
            self.assertEqual(read(os.path.join(self.replica.datadir, "notes.txt")), "of an operator")


class OfMysql(Archiving):
    kind = "mysql-8.0"

    def test_keeps_what_was_persisted_and_takes_an_old_backup_with_empty_tables_only_when_told(self):
        self.addCleanup(self.writer.sql, "DROP TABLE app.old")
        self.writer.sql("CREATE TABLE app.old (i INT) ENGINE=MyISAM")
        self.replica.sql("SET PERSIST max_connections = 77")
        about = os.path.join(self.store, self.back_up(), "about")
        write(about, "".join(line for line in read(about).splitlines(True) if "sha256" not in line), "root")
        self.assertIn("left these non-InnoDB tables empty: app.old", self.refusal(self.replica, "restore", self.store))
        self.restore(self.store, allow_empty=1)
        self.assertRegex(read(os.path.join(self.replica.datadir, "mysqld-auto.cnf")), '"max_connections".{1,20}"77"')

    def test_refuses_a_table_that_clone_cannot_bring(self):
        elsewhere = self.new_folder()
        shutil.chown(elsewhere, "mysql")
        self.writer.kill()
        self.writer.start(innodb_directories=elsewhere)
        self.tell(self.writer, "open")
        self.addCleanup(self.writer.sql, "DROP TABLE app.far")
        self.writer.sql(f"CREATE TABLE app.far (i INT) DATA DIRECTORY='{elsewhere}'")
        self.assertIn("outside of its data directory (app.far)", self.refusal(self.writer, "back-up", self.store))
        self.writer.sql("CREATE TABLE app.near LIKE app.far", "DROP TABLE app.far", "RENAME TABLE app.near TO app.far")
        self.assertEqual(run_step(self.writer, "choose"), "clone")


class ByXtrabackup(Archiving):
    """No package has that tool. What it leaves is made of a server that is killed: data without a binary log, and a note."""

    kind = "mysql-5.7"

    def test_has_the_gtids_that_the_tool_has_noted(self):
        self.insert()
        self.writer.sql("FLUSH BINARY LOGS")
        rows, position = self.insert(), self.position(self.writer)
        self.writer.sql("FLUSH LOCAL ENGINE LOGS")  # as the tool does: else the last commit needs the binary log to be recovered
        self.writer.kill()
        incoming = run_step(self.replica, "places").split("\n")[0]
        os.makedirs(os.path.dirname(incoming))
        subprocess.run(["cp", "-a", self.writer.datadir, incoming], check=True)
        for path in [*glob.glob(f"{incoming}/binlog.*"), f"{incoming}/auto.cnf"]:
            os.unlink(path)
        write(os.path.join(incoming, "xtrabackup_binlog_info"), f"binlog.000009\t154\t{position}\n")
        self.assertEqual(run_step(self.replica, "finish", incoming, "xtrabackup"), position)
        self.replica.kill()
        run_step(self.replica, "exchange")
        self.replica.start()
        self.assertEqual((self.position(self.replica), self.replica.value(ROWS)), (position, rows))


@in_the_long_run
class ByXtrabackupOfMysql56(ByXtrabackup):
    kind = "mysql-5.6"
    settings = {"gtid_mode": "ON", "enforce_gtid_consistency": 1}


@in_the_long_run
class ARestoreOfMariadb105(ARestore):
    kind = "mariadb-10.5"
    test_takes_a_backup_of_version_0_1 = None  # by the machine's own tool


if __name__ == "__main__":
    unittest.main()
