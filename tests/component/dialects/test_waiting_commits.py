# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What ends the wait of a commit that no replica has, on each server. The table in docs/durability.md rests on this."""
import concurrent.futures
import contextlib
import socket
import unittest

import pymysql

from support.database_server import Pair, wait_until
from support.restores import in_the_long_run

WATCHED_SECONDS = 1.5  # longer than the server's time-outs below
TIME_OUTS = ("SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1, net_write_timeout = 1"
             " /*M! , max_statement_time = 1, idle_transaction_timeout = 1 */ /*!50708 , max_execution_time = 1000 */")


class OnMysql80(unittest.TestCase):
    kind = "mysql-8.0"
    # What the client gets, and whether others can read the row.
    kills = {"KILL QUERY {session}": ("waits", False), "KILL {session}": ("error", False)}

    @classmethod
    def setUpClass(cls):
        cls.pair = Pair(cls.kind)
        cls.addClassCleanup(cls.pair.close)
        cls.server = cls.pair.writer

    def counters(self):
        rows = self.server.sql("SHOW STATUS LIKE 'Rpl_semi_sync%'")
        return {row["Variable_name"].split("_", 4)[-1]: row["Value"] for row in rows}

    def outcome(self, act):
        with contextlib.closing(self.server.probe()) as agent, concurrent.futures.ThreadPoolExecutor() as pool:
            agent("open")
            self.server.sql("DELETE FROM app.t")
            agent("acknowledge", "lossless", 1000)
            client = self.server.session("app")
            client.query(TIME_OUTS)
            commit = pool.submit(client.query, "INSERT INTO app.t VALUES ()")
            try:
                wait_until(lambda: self.counters()["wait_sessions"] == "1", "the commit waits")
                before = self.counters()
                act(client)
                concurrent.futures.wait([commit, concurrent.futures.Future()], WATCHED_SECONDS)
                is_visible = self.server.value("(SELECT COUNT(*) FROM app.t)") == 1
                after = self.counters()
                has_ended = (before["yes_tx"], before["no_tx"]) != (after["yes_tx"], after["no_tx"])
                self.assertEqual(has_ended, is_visible, "mmm_mond goes by these counters")
                return ("error" if commit.exception() else "OK") if commit.done() else "waits", is_visible
            finally:
                switch = self.server.sql("SHOW VARIABLES WHERE Variable_name RLIKE 'sync_(master|source)_enabled'")
                self.server.sql(f"SET GLOBAL {switch[0]['Variable_name']} = OFF")
                concurrent.futures.wait([commit])
                with contextlib.suppress(pymysql.err.Error):
                    client.close()

    def test_kills(self):
        def kill(statement):
            return lambda client: self.server.sql(statement.format(session=client.thread_id()))
        self.assertEqual({statement: self.outcome(kill(statement)) for statement in self.kills}, self.kills)

    def test_no_time_out_ends_it(self):
        self.assertEqual(self.outcome(lambda client: None), ("waits", False))

    def test_no_client_that_leaves_ends_it(self):
        self.assertEqual(self.outcome(lambda client: client._sock.shutdown(socket.SHUT_RDWR)), ("error", False))


class OnMariadb1011(OnMysql80):
    kind = "mariadb-10.11"
    kills = {"KILL QUERY {session}": ("OK", True), "KILL QUERY USER app": ("OK", True),
             "KILL {session}": ("error", True), "KILL USER app": ("error", True),
             "KILL SOFT QUERY {session}": ("waits", False)}

    def test_available_waits_for_its_time_out_without_a_replica(self):
        """Else the server can hang or crash (MDEV-36934, MDEV-36359)."""
        with contextlib.closing(self.server.probe()) as agent:
            agent("acknowledge", "available", 1000)
            self.assertEqual(self.server.value("@@rpl_semi_sync_master_wait_no_slave"), 1)
            agent("stop_acknowledgement")


@in_the_long_run
class OnMariadb105(OnMariadb1011):
    kind = "mariadb-10.5"


@in_the_long_run
class OnMariadb118(OnMariadb1011):
    kind = "mariadb-11.8"


@in_the_long_run
class OnMysql57(OnMysql80):
    kind = "mysql-5.7"


@in_the_long_run
class OnMysql84(OnMysql80):
    kind = "mysql-8.4"


@in_the_long_run
class OnMysql97(OnMysql80):
    kind = "mysql-9.7"
