# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The agent stops a replica: it is reported as down, and MariaDB kills no session on a source that has restarted."""
import concurrent.futures
import contextlib
import os
import signal

from support.mysql_host import PROMOTED
from support.replicated import Replication
from support.waiting import wait_until


class AStoppedHost(Replication):
    names = ("m1", "m2")

    def test_is_not_reported_online_by_the_work_of_an_earlier_notification(self):
        def state():
            return self.m2.state()["wanted.mmm-state-mysql"]
        self.monitor(self.m2)
        slow_score = self.m2.root("/run/slow-score")
        with open(slow_score, "w", encoding="utf-8"), concurrent.futures.ThreadPoolExecutor() as pool:
            stop = pool.submit(self.do, self.m2, "stop")
            wait_until(lambda: state() == "HARD_OFFLINE", "the stop has reported")
            self.m2.cluster_calls()
            self.do(self.m2, "notify", meta={"notify_type": "pre", "notify_operation": "promote"},
                    lists={"promote": "m1"})
            self.told_of_writer(self.m2, "m1")
            wait_until(lambda: self.m2.has_called("--name=mmm-move-mysql"), "the host has followed m1")
            os.unlink(slow_score)
        stop.result()
        self.assertEqual(state(), "HARD_OFFLINE")


class AfterARestartOfTheSource(Replication):
    names = ("m1", "m2")

    def restart_with_a_stranger(self, source, replica):
        """Returns a session on the source with the number that the replica's receiver had there."""
        source.sql("SET sql_log_bin = 0", "GRANT CONNECTION ADMIN ON *.* TO mmm_replication@'192.0.2.%'")
        while source.value("CONNECTION_ID()") < 100:  # beyond the numbers that a start uses up
            pass
        replica.sql("STOP SLAVE", "CHANGE MASTER TO MASTER_CONNECT_RETRY=600", "START SLAVE")
        self.wait_for_source(replica, source.name)
        wait_until(lambda: max(self.dump_threads(source), default=0) > 100, "the source sends its log")
        number = max(self.dump_threads(source))
        source.signal(signal.SIGKILL)
        wait_until(lambda: replica.replication()["Last_IO_Errno"], "the first attempt to reconnect has failed")
        self.do(source, "start")
        while (stranger := source.connect("app")).thread_id() < number:
            stranger.close()
        self.addCleanup(stranger.close)
        self.assertEqual(stranger.thread_id(), number)
        self.assertEqual(replica.replication()["Slave_IO_Running"], "Connecting")
        return stranger

    def assert_spared(self, stranger, source):
        self.assertEqual(source.sql("SHOW GLOBAL STATUS LIKE 'Com_kill'")[0]["Value"], "0")
        with contextlib.closing(stranger.cursor()) as cursor:
            self.assertEqual(cursor.execute("SELECT 1"), 1)
        wait_until(lambda: source.run("nft", "list", "tables").stdout == "", "connections are no longer refused")

    def test_a_failover_kills_no_session_on_the_former_writer(self):
        stranger = self.restart_with_a_stranger(self.m1, self.m2)
        self.do(self.m2, "notify", meta={"notify_type": "pre", "notify_operation": "promote"},
                lists={"promote": "s1", "active": "m1 m2 s1"})
        wait_until(lambda: self.m2.replication()["Slave_IO_Running"] == "No", "the receiver has stopped")
        self.assert_spared(stranger, self.m1)

    def test_set_offline_kills_no_session_on_the_writer(self):
        stranger = self.restart_with_a_stranger(self.m1, self.m2)
        self.m2.order("offline")
        self.monitor(self.m2)
        status = self.m2.replication()
        self.assertEqual((status["Slave_IO_Running"], status["Slave_SQL_Running"]), ("No", "No"))
        self.assert_spared(stranger, self.m1)

    def test_the_writer_renews_its_link_and_kills_no_session_on_the_other_master(self):
        self.monitor(self.m1, PROMOTED, role="Promoted")
        self.wait_for_source(self.m1, "m2")
        stranger = self.restart_with_a_stranger(self.m2, self.m1)
        self.told_of_writer(self.m2, "m1")
        self.wait_for_source(self.m2, "m1")
        wait_until(lambda: self.monitor(self.m1, PROMOTED, role="Promoted") and self.follows(self.m1, "m2"), "the ring")
        self.assert_spared(stranger, self.m2)

    def test_the_stop_of_a_server_kills_no_session_on_the_writer(self):
        stranger = self.restart_with_a_stranger(self.m1, self.m2)
        self.do(self.m2, "stop")
        self.assert_spared(stranger, self.m1)
