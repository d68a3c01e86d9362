# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Everything the agent asks and tells a server, on every kind of server there is, with no more than the
privileges that mmm_config prints."""
import contextlib
import glob
import os
import threading
import time
import unittest

import pymysql

from support.database_server import PASSWORDS, AGENT, REPLICATION, Pair, Probe, wait_until
from support.waiting import patient

UNSUPPORTED, TIMEOUT, CONFLICT, REFUSED = "4", "6", "11", "12"  # lib/base/result.h, Errc
READ_ONLY, REFUSED_BY_SOURCE = 1290, 1236
INSERT = "INSERT INTO app.t (s) VALUES ('x')"


@contextlib.contextmanager
def session(server, user="app"):
    connection = server.session(user)
    try:
        with connection.cursor() as cursor:
            yield cursor
    finally:
        with contextlib.suppress(pymysql.err.Error, OSError):
            connection.close()


def write(server, count=1):
    with session(server) as cursor:
        for _ in range(count):
            cursor.execute(INSERT)


@contextlib.contextmanager
def writers(server, count=8):
    """Sessions that write without a break."""
    stop = threading.Event()

    def write_on():
        with session(server) as cursor:
            while not stop.is_set():
                cursor.execute(INSERT)
    threads = [threading.Thread(target=write_on) for _ in range(count)]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        stop.set()
        for thread in threads:
            thread.join()


def rows(server):
    return server.sql("SELECT COUNT(*) AS value FROM app.t")[0]["value"]


class Dialect:
    """The tests; each class below runs them on one kind of server."""

    kind = ""
    changes = {}
    by_gtid = True
    semi_sync = True
    super_read_only = False
    stop_applier = "STOP SLAVE SQL_THREAD"
    recoveries = (None,)  # values of relay_log_recovery
    without_starting = {"skip-slave-start": 1}

    @classmethod
    def setUpClass(cls):
        cls.pair = Pair(cls.kind, **cls.changes)
        cls.addClassCleanup(cls.pair.close)
        cls.writer, cls.replica = cls.pair.writer, cls.pair.replica

    def setUp(self):
        self.at_writer, self.at_replica = self.pair.replicate()
        self.addCleanup(self.at_writer.close)
        self.addCleanup(self.at_replica.close)

    def wait_applied(self, within=20000):
        """Waits until the replica has all of the writer."""
        facts = self.at_writer("facts")
        if self.by_gtid:
            return self.at_replica("wait", facts["executed"], within)["applied"] == "yes"
        return self.at_replica("wait_place", *facts["binlog_place"].split(":"), within)["applied"] == "yes"

    def test_a_replica_follows_and_is_seen_to(self):
        write(self.writer, 5)
        self.assertTrue(self.wait_applied())
        self.assertEqual(rows(self.replica), rows(self.writer))
        writer, replica = self.at_writer("facts"), self.at_replica("facts")
        self.assertEqual((writer["read_only"], replica["read_only"]), ("no", "yes"))
        self.assertEqual((replica["receiver"], replica["applier"]), ("running", "yes"))
        self.assertEqual(replica["source"], f"127.0.0.1:{self.writer.port}")
        self.assertEqual(replica["source_id"], writer["identity"])
        by_gtid = "yes" if self.by_gtid else "no"
        self.assertEqual((writer["uses_gtid"], replica["link_uses_gtid"]), (by_gtid, by_gtid))
        self.assertEqual(writer["executed"], replica["executed"])
        self.assertEqual(writer["executed"] != "", self.by_gtid)

    def test_the_agent_gets_in_over_the_network(self):
        probe = Probe(f"127.0.0.1:{self.writer.port}")
        self.addCleanup(probe.close)
        self.assertEqual(probe("facts")["identity"], self.at_writer("facts")["identity"])
        refused = Probe(f"127.0.0.1:{self.writer.port}", AGENT, "wrong")
        self.addCleanup(refused.close)
        self.assertEqual(refused.greeting["code"], "7")
        self.assertNotIn("wrong", refused.greeting["error"].replace("wrong password", ""))

    def test_settings_and_privileges_are_read(self):
        settings = self.at_replica("settings")
        self.assertEqual(settings["server_id"], "2")
        self.assertEqual(settings["log_bin"], "ON")
        self.assertIn("PROCESS", settings["privileges"].split(","))

    def test_closing_waits_for_locks_for_a_while(self):
        with session(self.writer, "root") as locker:
            locker.execute("LOCK TABLES app.t WRITE")
            begun = time.monotonic()
            refusal = self.at_writer.ask("close", 1)
            self.assertLess(time.monotonic() - begun, patient(5))
        self.assertEqual(refusal.get("code"), TIMEOUT, refusal)
        self.assertEqual(self.at_writer("facts")["read_only"], "no")

    def test_a_closed_server_refuses_writes_until_it_is_opened(self):
        with session(self.writer) as client:
            client.execute("BEGIN")
            client.execute(INSERT)
            self.at_writer("close", 5)
            with self.assertRaises(pymysql.err.Error) as refused:
                client.execute("COMMIT")
        self.assertEqual(refused.exception.args[0], READ_ONLY)
        if self.super_read_only:
            with self.assertRaises(pymysql.err.Error) as refused:
                self.writer.sql(INSERT)
            self.assertEqual(refused.exception.args[0], READ_ONLY)
        self.at_writer("open")
        write(self.writer)

    def test_all_sessions_end_but_those_of_replicas(self):
        write(self.writer)
        self.assertTrue(self.wait_applied())  # a replica that still logs in looks like a client
        with session(self.writer) as client, session(self.writer, "root") as administrator:
            self.assertGreaterEqual(int(self.at_writer("end_sessions")["ended"]), 2)
            for cursor in (client, administrator):
                with self.assertRaises((pymysql.err.Error, OSError)):
                    cursor.execute("SELECT 1")
        write(self.writer)
        self.assertTrue(self.wait_applied())
        self.assertEqual(self.at_replica("facts")["receiver_error"], "0 ")

    def test_what_holds_up_a_move_is_found(self):
        with session(self.writer) as client:
            client.execute("BEGIN")
            client.execute(INSERT)
            wait_until(lambda: any(text.startswith("app: ") for text in self.at_writer("blockers").values()),
                       "the open transaction is seen", 5)
        wait_until(lambda: not self.at_writer("blockers"), "it is gone", 5)

    def test_events_change_here_only_and_keep_their_definer(self):
        definers = {"mine": "app@localhost", "roots": "root@localhost", "nobodys": "nobody@%"}
        for name, definer in definers.items():
            user, _, host = definer.partition("@")
            self.writer.sql(f"DROP EVENT IF EXISTS app.{name}",
                            f"CREATE DEFINER='{user}'@'{host}' EVENT app.{name} "
                            "ON SCHEDULE EVERY 1 DAY DISABLE DO SELECT 1")
        self.assertTrue(self.wait_applied())
        before = self.at_replica("facts")
        for wanted in ("on", "off"):
            for name, definer in definers.items():
                self.at_replica("set_event", "app", name, definer, wanted)
            events = self.at_replica("events")
            self.assertEqual({name: events[f"app.{name}"] for name in definers},
                             {name: f"{definer} {wanted}" for name, definer in definers.items()})
        after = self.at_replica("facts")
        self.assertEqual([after[name] for name in ("executed", "binlog_place", "read_only")],
                         [before[name] for name in ("executed", "binlog_place", "read_only")])
        if self.super_read_only:
            self.assertEqual(self.replica.value("@@global.super_read_only"), 1)

    def test_events_keep_the_language_they_were_written_in(self):
        language = ("SELECT EVENT_NAME, EVENT_DEFINITION, SQL_MODE, TIME_ZONE, CHARACTER_SET_CLIENT, "
                    "COLLATION_CONNECTION, DATABASE_COLLATION, EVENT_COMMENT FROM information_schema.EVENTS "
                    "WHERE EVENT_NAME LIKE 'gr%'")
        author = self.writer.session(charset="latin1", init_command="SET collation_connection = latin1_german2_ci, "
                                     "time_zone = '+03:00', sql_mode = 'ANSI_QUOTES'")
        with contextlib.closing(author), author.cursor() as cursor:
            cursor.execute("DROP EVENT IF EXISTS app.größe")
            cursor.execute("CREATE EVENT app.größe ON SCHEDULE EVERY 1 DAY DISABLE COMMENT 'für Müller' "
                           "DO INSERT INTO app.t (s) VALUES ('Müller')")
        self.assertTrue(self.wait_applied())
        before = self.replica.sql(language)
        self.assertEqual([row["CHARACTER_SET_CLIENT"] for row in before], ["latin1"])
        for wanted in ("on", "off"):
            self.at_replica("set_event", "app", "größe", "root@localhost", wanted)
            self.assertEqual(self.at_replica("events")["app.größe"], f"root@localhost {wanted}")
            self.assertEqual(self.replica.sql(language), before)

    def test_the_event_scheduler_is_switched(self):
        for wanted in ("on", "off"):
            self.at_writer("scheduler", wanted)
            self.assertEqual(self.writer.value("@@global.event_scheduler"), wanted.upper())

    def test_logs_are_read(self):
        write(self.writer)
        file = sorted(row["Log_name"] for row in self.writer.sql("SHOW BINARY LOGS"))[-1]
        events = self.at_writer("log", "binary", file, 4, 3)
        self.assertEqual(len(events), 3)
        self.assertIn(f"{file}:4", events)
        self.assertTrue(self.at_replica("log", "relay", self.at_replica("facts")["applier_place"].split(":")[0], 4, 3))
        self.assertEqual(self.at_writer.ask("log", "binary", file + "9", 4, 3).get("code"), CONFLICT)
        self.assertEqual(self.at_writer.ask("log", "binary", file, 5, 3).get("code"), REFUSED)

    def test_an_applier_that_stopped_is_noticed(self):
        self.wait_applied()
        self.replica.sql(self.stop_applier)
        write(self.writer)
        begun = time.monotonic()
        self.assertFalse(self.wait_applied(within=30000))
        self.assertLess(time.monotonic() - begun, patient(5))
        self.at_replica("start_applier")
        self.assertTrue(self.wait_applied())

    def test_a_replica_keeps_trying_a_source_that_lets_it_in_and_sends_no_events(self):
        with session(self.writer, "root") as root:
            def ask(statement, *values):
                root.execute(statement, values)
                return [tuple(row.values()) for row in root.fetchall()]

            def logins():
                return int(ask("SHOW GLOBAL STATUS LIKE 'Connections'")[0][1])
            write(self.writer)
            self.assertTrue(self.wait_applied())
            ask("SET sql_log_bin = 0")
            (account,) = ask("SELECT user, host FROM mysql.user WHERE user = %s", REPLICATION)
            ask("REVOKE REPLICATION SLAVE ON *.* FROM %s@%s", *account)
            try:
                before = logins()
                for (sender,) in ask("SELECT id FROM information_schema.processlist WHERE user = %s", REPLICATION):
                    with contextlib.suppress(pymysql.err.OperationalError):  # that of an earlier test may just have ended
                        ask("KILL %s", sender)
                wait_until(lambda: logins() >= before + 5, "several attempts of the replica", 15)
            finally:
                ask("GRANT REPLICATION SLAVE ON *.* TO %s@%s", *account)
        write(self.writer)
        self.assertTrue(self.wait_applied())

    def test_a_source_is_forgotten(self):
        self.at_replica("stop")
        self.at_replica("forget")
        self.assertEqual(self.at_replica("facts")["link"], "no")

    def test_a_commit_waits_for_a_replica(self):
        if not self.semi_sync:
            refusal = self.at_writer.ask("acknowledge", "lossless", 1000)
            self.assertEqual(refusal.get("code"), UNSUPPORTED, refusal)
            self.assertIn("INSTALL PLUGIN", refusal["error"])
            return
        self.at_writer("acknowledge", "lossless", 1000)
        self.addCleanup(self.at_writer, "stop_acknowledgement")
        facts = self.at_writer("facts")
        self.assertEqual((facts["semi_sync_source"], facts["semi_sync_after_sync"], facts["semi_sync_timeout"]),
                         ("yes", "yes", "4294967295"))
        wait_until(lambda: self.at_writer("facts")["semi_sync_clients"] == "1", "the replica acknowledges")
        write(self.writer)
        self.at_replica("stop_receiver")
        wait_until(lambda: self.at_writer("facts")["semi_sync_clients"] == "0", "the replica is gone")
        waiting = threading.Thread(target=write, args=(self.writer,))
        waiting.start()
        try:
            wait_until(lambda: self.at_writer("facts")["semi_sync_waiting"] == "1", "the commit waits")
            self.assertEqual(self.at_writer.ask("close", 1).get("code"), TIMEOUT)
            self.assertTrue(waiting.is_alive())
        finally:
            self.at_replica("start")
            waiting.join()
        self.at_writer("acknowledge", "available", 1500)
        self.assertEqual(self.at_writer("facts")["semi_sync_timeout"], "1500")

    def test_every_waiting_commit_counts_as_logged(self):
        if not (self.semi_sync and self.by_gtid):
            self.skipTest("needs semi-synchronous replication and GTID")
        self.at_writer("acknowledge", "lossless", 1000)
        self.addCleanup(self.at_writer, "stop_acknowledgement")
        self.at_replica("stop_receiver")
        wait_until(lambda: self.at_writer("facts")["semi_sync_clients"] == "0", "the replica is gone")
        logged = [self.at_writer("facts")["logged"]]
        threads = [threading.Thread(target=write, args=(self.writer,)) for _ in range(2)]
        try:
            for thread in threads:
                thread.start()
                wait_until(lambda: self.at_writer("facts")["logged"] != logged[-1], "the commit is logged")
                logged.append(self.at_writer("facts")["logged"])
            self.assertTrue(all(thread.is_alive() for thread in threads))
        finally:
            self.at_replica("start")
            for thread in filter(threading.Thread.is_alive, threads):
                thread.join()
        self.assertEqual(self.at_writer("facts")["executed"], logged[-1])

    def test_a_former_writer_waits_for_nobody_and_for_everybody_again_as_the_writer(self):
        if not self.semi_sync:
            return
        self.at_writer("acknowledge", "lossless", 1000)
        self.addCleanup(self.at_writer, "stop_acknowledgement")
        wait_until(lambda: self.at_writer("facts")["semi_sync_clients"] == "1", "the replica acknowledges")
        self.at_writer("stop_acknowledgement")
        self.at_replica("stop_receiver")
        write(self.writer)
        self.at_writer("acknowledge", "lossless", 1000)
        waiting = threading.Thread(target=write, args=(self.writer,))
        waiting.start()
        try:
            wait_until(lambda: self.at_writer("facts")["semi_sync_waiting"] == "1", "the commit waits")
        finally:
            self.at_replica("start")
            waiting.join()

    def test_a_replica_acknowledges_again_after_a_restart(self):
        if not self.semi_sync:
            return
        self.replica.kill()
        self.replica.start(**self.without_starting)
        probe = self.replica.probe()
        self.addCleanup(probe.close)
        self.assertEqual(probe("facts")["semi_sync_replica"], "no")
        probe("start")
        self.at_writer("acknowledge", "lossless", 1000)
        self.addCleanup(self.at_writer, "stop_acknowledgement")
        wait_until(lambda: self.at_writer("facts")["semi_sync_clients"] == "1", "the replica acknowledges")

    def test_what_was_received_in_silence_is_acknowledged(self):
        if not self.semi_sync or not self.by_gtid:
            return
        self.at_replica("stop_receiver")
        switch = "replica" if "REPLICA" in self.stop_applier else "slave"
        self.replica.sql(f"SET GLOBAL rpl_semi_sync_{switch}_enabled = 0", f"START {switch.upper()} IO_THREAD")
        self.at_writer("acknowledge", "lossless", 1000)
        self.addCleanup(self.at_writer, "stop_acknowledgement")
        waiting = threading.Thread(target=write, args=(self.writer,))
        waiting.start()
        wait_until(lambda: self.at_writer("facts")["semi_sync_waiting"] == "1", "the commit waits")
        [log] = sorted(glob.glob(os.path.join(self.writer.datadir, "binlog." + 6 * "[0-9]")))[-1:]
        place = os.path.basename(log), os.path.getsize(log)
        self.at_writer("received", f"127.0.0.1:{self.writer.port}", REPLICATION, PASSWORDS[REPLICATION], *place)
        waiting.join(patient(5))
        self.assertFalse(waiting.is_alive())

    def salvage(self, recovery, tear):
        """Kills the replica with relay log it has not applied, and gives what it finds in it."""
        wait_until(lambda: self.at_replica("facts")["receiver"] == "running", "the replica has connected")
        self.wait_applied()
        self.replica.sql(self.stop_applier)
        write(self.writer, 20)
        wait_until(lambda: self.at_replica("facts")["held"] == self.at_writer("facts")["executed"],
                   lambda: f"all is received: {self.at_writer('facts')}, {self.at_replica('facts')}")
        self.replica.kill()
        if tear:
            last = sorted(glob.glob(os.path.join(self.replica.datadir, "relay.[0-9]*")))[-1]
            os.truncate(last, os.path.getsize(last) - 10)
        self.replica.start(**({} if recovery is None else {"relay_log_recovery": recovery}))
        probe = self.replica.probe()
        self.addCleanup(probe.close)
        return probe, probe("relay_log")

    def test_relay_log_of_a_killed_replica_is_found_and_applied(self):
        if not self.by_gtid:
            return
        for recovery in self.recoveries:
            with self.subTest(relay_log_recovery=recovery):
                probe, found = self.salvage(recovery, tear=False)
                executed = self.at_writer("facts")["executed"]
                self.assertEqual((found["relay_log_read"], found["held"]), ("yes", executed))
                probe("apply", *found["first_unapplied"].split(":"))
                self.assertEqual(probe("wait", executed, 20000), {"applied": "yes"})
                self.assertEqual(rows(self.replica), rows(self.writer))
                self.assertEqual(probe("relay_log")["unapplied"], "")
            self.setUp()

    def test_a_replica_killed_while_it_applies_loses_nothing(self):
        if not self.by_gtid:
            return
        for recovery in self.recoveries:
            with self.subTest(relay_log_recovery=recovery):
                before = rows(self.replica)
                with writers(self.writer):
                    wait_until(lambda: rows(self.replica) > before + 100, "the applier is at work")
                    self.replica.kill()
                self.replica.start(**({} if recovery is None else {"relay_log_recovery": recovery}))
                probe = self.replica.probe()
                self.addCleanup(probe.close)
                found = probe("relay_log")
                if found["unapplied"]:
                    probe("apply", *found["first_unapplied"].split(":"))
                    self.assertEqual(probe("wait", found["held"], 20000), {"applied": "yes"})
            self.setUp()
            self.assertTrue(self.wait_applied())
            self.assertEqual(rows(self.replica), rows(self.writer))

    def test_relay_log_that_was_torn_is_used_up_to_the_tear(self):
        if not self.by_gtid:
            return
        probe, found = self.salvage(self.recoveries[-1], tear=True)
        self.assertNotEqual(found["held"], self.at_writer("facts")["executed"])
        probe("apply", *found["first_unapplied"].split(":"))
        self.assertEqual(probe("wait", found["held"], 20000), {"applied": "yes"})
        self.assertEqual(rows(self.replica), rows(self.writer) - 1)
        self.setUp()
        self.assertTrue(self.wait_applied())


class MariaDB1011(Dialect, unittest.TestCase):
    kind = "mariadb-10.11"

    def test_a_first_write_that_was_taken_back_does_not_count_as_applied(self):
        """Its log knows nothing of the domain then."""
        write(self.writer)
        self.assertTrue(self.wait_applied())
        self.at_replica("stop")
        position = self.replica.value("@@global.gtid_slave_pos")
        self.replica.sql(f"SET GLOBAL gtid_slave_pos = '{position},7-2-1,8-2-4'")
        self.assertNotIn("error", self.at_replica("taken_back", "7-2-1"))
        self.assertEqual(self.replica.value("@@global.gtid_slave_pos"), f"{position},8-2-4")
        domain, _, number = position.split(",")[0].split("-")
        came_back = f"{domain}-2-{int(number) + 1}"  # over a ring
        self.replica.sql(f"SET GLOBAL gtid_slave_pos = '{came_back}'")
        self.assertNotIn("error", self.at_replica("taken_back", came_back))
        self.assertEqual(self.replica.value("@@global.gtid_slave_pos"), position)


class MariaDB118(MariaDB1011):
    kind = "mariadb-11.8"


class AClosedMariaDBServer(unittest.TestCase):
    """Has a pair of its own, since what it writes by itself stays in its log."""

    def test_goes_on_where_its_source_knows_it(self):
        for kind in ("mariadb-10.11", "mariadb-11.8"):
            with self.subTest(kind=kind):
                pair = Pair(kind)
                self.addCleanup(pair.close)
                self.goes_on_behind_what_is_known(pair)

    def goes_on_behind_what_is_known(self, pair):
        writer, replica = pair.replicate()
        self.addCleanup(writer.close)
        self.addCleanup(replica.close)
        pair.replica.sql("FLUSH TABLES")
        known = pair.replica.value("@@global.gtid_binlog_pos")
        domain, server, number = known.split("-")
        pair.writer.sql(f"SET SESSION gtid_domain_id={domain}, SESSION server_id={server}, SESSION gtid_seq_no={number}", "FLUSH TABLES")
        pair.replica.sql("FLUSH TABLES")

        def follow(*knowledge):
            replica("stop")
            replica("source", "127.0.0.1", pair.writer.port, REPLICATION, PASSWORDS[REPLICATION], "", 0, *knowledge)
            replica("start")
            # The receiver counts as running for a moment before the refusal comes.
            expected = "running" if knowledge else "stopped"
            wait_until(lambda: replica("facts")["receiver"] == expected, "the writer has answered")
            return int(pair.replica.sql("SHOW SLAVE STATUS")[0]["Last_IO_Errno"])
        self.assertEqual(follow(), REFUSED_BY_SOURCE)
        self.assertEqual(follow(known), 0)
        self.assertEqual(pair.replica.value("@@global.gtid_strict_mode"), 1)
        write(pair.writer)
        wait_until(lambda: rows(pair.replica) == 1, "the replica gets on")


class MySQL97(Dialect, unittest.TestCase):
    kind = "mysql-9.7"
    super_read_only = True
    stop_applier = "STOP REPLICA SQL_THREAD"
    without_starting = {"skip-replica-start": 1, "rpl_semi_sync_replica_enabled": 0}
    recoveries = (0, 1)


class MySQL80(MySQL97):
    kind = "mysql-8.0"


class MySQL57(MySQL97):
    kind = "mysql-5.7"
    stop_applier = "STOP SLAVE SQL_THREAD"
    without_starting = {"skip-slave-start": 1, "rpl_semi_sync_slave_enabled": 0}


class MySQL56(Dialect, unittest.TestCase):
    kind = "mysql-5.6"
    changes = {"gtid_mode": "ON", "enforce_gtid_consistency": 1}
    semi_sync = False
    recoveries = (0, 1)


class MySQL56WithoutGtid(Dialect, unittest.TestCase):
    kind = "mysql-5.6"
    by_gtid = False
    semi_sync = False


if __name__ == "__main__":
    unittest.main()
