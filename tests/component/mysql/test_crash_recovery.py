# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A writer dies with writes in its binary log that no replica has acknowledged, and comes back behind another one."""
import contextlib
import os
import signal
import threading
import unittest

import pymysql

from support.encrypted_logs import encrypt_logs
from support.mysql_host import PROMOTED, wait_until
from support.replicated import Replication


class AnOldWriter(Replication):
    names = ("m1", "m2")
    statements = ("INSERT INTO app.t (v) VALUES (1)", "INSERT INTO app.t (v) VALUES (2)")

    def setUp(self):
        super().setUp()
        self.m1.parameters["durability"] = "lossless"
        self.monitor(self.m1, PROMOTED, role="Promoted")
        self.m2.sql("STOP SLAVE IO_THREAD")
        wait_until(lambda: not self.dump_threads(self.m1), "nobody acknowledges")
        clients = [self.begin(statement) for statement in self.statements]
        self.m1.signal(signal.SIGKILL)
        for client in clients:
            client.join()
        self.do(self.m2, "promote", lists=self.dead_writer_lists("m1", "m2"))

    def begin(self, statement):
        """A client whose statement is in the binary log, and not acknowledged."""
        def execute():
            with contextlib.suppress(pymysql.err.Error), contextlib.closing(self.m1.connect("app")) as client:
                client.query(statement)
        before = self.m1.value("@@global.gtid_binlog_pos")
        client = threading.Thread(target=execute)
        client.start()
        wait_until(lambda: self.m1.value("@@global.gtid_binlog_pos") != before, "it is in the log")
        return client

    def come_back(self):
        return self.do(self.m1, "start", lists={"promoted": "m2", "active": "m2", "start": "m1"}).log

    def kept_logs(self):
        return self.m1.run("find", "/var/lib/mmm-ha/archive", "-type", "f").stdout.split()

    def assert_follows_again(self):
        self.monitor(self.m1)
        self.wait_for_source(self.m1, "m2")
        self.write(self.m2)
        self.wait_for_rows(self.m1, 1)


class Writes(AnOldWriter):
    def test_are_taken_back_told_and_kept(self):
        self.assertRegex(self.come_back(), r"crash recovery rolled back 2 transactions that no other host is known to have")
        self.assertEqual(len(self.kept_logs()), 1)
        self.assert_follows_again()

    def test_are_taken_back_though_pacemaker_answers_slowly_as_after_a_boot(self):
        self.m1.run("touch", "/run/slow-record")
        started = self.do(self.m1, "start", meta={"timeout": 120000}, lists={"promoted": "m2", "active": "m2", "start": "m1"})
        self.assertIn("crash recovery rolled back 2 transactions", started.log)

    def test_are_taken_back_though_somebody_kills_the_server_again_and_again(self):
        killed = []

        def kill():
            for _ in range(4):
                killed.append(wait_until(lambda: set(self.m1.servers()) - set(killed), "another server").pop())
                os.kill(killed[-1], signal.SIGKILL)
        killer = threading.Thread(target=kill)
        killer.start()
        self.assertIn("crash recovery rolled back 2 transactions", self.come_back())
        killer.join()

    def test_leave_their_numbers_unused_though_the_next_writer_is_restarted_before_it_writes(self):
        self.come_back()
        self.assert_follows_again()
        self.do(self.m2, "demote", lists=self.move_lists("m2", "m1"))
        with open(self.m1.root("/run/writer-record"), "w", encoding="utf-8") as file:
            file.write("move=2;writer=m2;durability=lossless;first=1")
        for action in ("promote", "demote", "stop", "start", "promote"):
            self.do(self.m1, action, lists=self.move_lists("m2", "m1"))
        self.told_of_writer(self.m2, "m1")
        self.wait_for_source(self.m2, "m1")
        self.write(self.m1)
        self.assertEqual(self.m1.value("@@global.gtid_binlog_pos").split("-")[-1], "1000000000")


class WritesInAnEncryptedLog(AnOldWriter):
    def prepare(self, host):
        encrypt_logs(host)

    def test_are_taken_back_and_kept_though_nobody_can_tell_which(self):
        self.assertRegex(self.come_back(), r"crash recovery rolled back transactions that could not be identified: the binary log "
                                           r"is encrypted; the binary log's last \d+ bytes are kept in /var/lib/mmm-ha/archive/")
        self.assertEqual(len(self.kept_logs()), 1)
        self.assert_follows_again()


class ADefinitionBehindThem(AnOldWriter):
    """MariaDB takes nothing back then, and does not start."""

    statements = ("INSERT INTO app.t (v) VALUES (1)", "CREATE TABLE app.more (i INT)")

    def test_sets_the_old_writer_apart_with_all_it_has(self):
        log = self.come_back()
        self.assertIn("crash recovery could not roll back the transactions that no other host had acknowledged", log)
        self.assertIn("quarantined: m1 has transactions that the writer m2 lacks", log)


if __name__ == "__main__":
    unittest.main()
