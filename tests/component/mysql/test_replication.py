# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Replicas follow the writer, and a planned move loses nothing."""
import contextlib
import os
import socket
import threading
import unittest

import pymysql

from support.encrypted_logs import encrypt_logs
from support.mysql_host import ADDRESSES, GENERIC, PASSWORDS, PROMOTED, wait_until
from support.replicated import Replication
from support.waiting import patient


class AStart(Replication):
    def test_follows_the_writer_that_exists(self):
        self.do(self.s1, "stop")
        self.write(self.m1, 3)
        self.do(self.s1, "start", lists={"promoted": "m1", "active": "m1 m2", "start": "s1"})
        self.wait_for_source(self.s1, "m1")
        self.wait_for_rows(self.s1, 3)

    def test_fetches_again_what_a_relay_log_held_that_cannot_be_opened(self):
        self.write(self.m1, 3)
        self.wait_for_rows(self.s1, 3)
        self.lose_the_relay_log(self.s1)
        self.write(self.m1, 2)
        self.do(self.s1, "start", lists={"active": "m1 m2", "promoted": "m1", "start": "s1"}, meta={"promotable": "true"})
        self.wait_for_source(self.s1, "m1")
        self.wait_for_rows(self.s1, 5)

    def test_follows_a_writer_whose_own_relay_log_cannot_be_read_in_time(self):
        self.do(self.s1, "stop")
        self.m1.sql("STOP SLAVE", f"CHANGE MASTER TO MASTER_HOST='{ADDRESSES['m2']}', MASTER_USE_GTID=slave_pos")
        log = os.path.join(self.m1.path("data"), self.m1.replication()["Relay_Log_File"])
        os.remove(log)
        os.mkfifo(log)  # the server waits when it opens the file
        os.chmod(log, 0o666)
        try:
            self.do(self.s1, "start", lists={"promoted": "m1", "active": "m1 m2", "start": "s1"})
            self.wait_for_source(self.s1, "m1")
        finally:
            release = os.open(log, os.O_RDWR)
            os.remove(log)
            os.close(release)

    def test_follows_nobody_when_the_writer_is_about_to_change(self):
        self.do(self.s1, "stop")
        self.do(self.s1, "start", lists={**self.move_lists("m1", "m2"), "start": "s1"})
        self.assertEqual(self.s1.replication()["Slave_IO_Running"], "No")

    def test_succeeds_when_the_writer_cannot_be_reached_and_a_monitor_follows_later(self):
        self.do(self.s1, "stop")
        self.do(self.m1, "stop")
        self.do(self.s1, "start", lists={"promoted": "m1", "active": "m1", "start": "s1"})
        self.do(self.m1, "start")
        self.promote(self.m1, peers="m2")
        self.monitor(self.s1)
        self.wait_for_source(self.s1, "m1")


class WhatASlaveWritesByItself(Replication):
    """Among thousands of events that it replicates."""

    MANY = "BEGIN NOT ATOMIC FOR i IN 1..800 DO INSERT INTO app.t (v) VALUES (1); END FOR; END"

    def write_among_others(self, *statements):
        for number, statement in enumerate(statements, 1):
            self.m1.sql(self.MANY)
            self.wait_for_rows(self.s1, 800 * number)
            self.s1.sql(statement)
        self.m1.sql(self.MANY)
        self.wait_for_rows(self.s1, 800 * (len(statements) + 1))

    def test_is_told_and_sets_nobody_apart(self):
        self.write_among_others("FLUSH TABLES", "CREATE USER only_here@localhost")
        told = self.monitor(self.s1).log
        self.assertRegex(told, r"changed no replicated data: FLUSH TABLES \(\d+-\d+-1\), CREATE USER only_here")
        self.assertTrue(self.follows(self.s1, "m1"))
        self.assertNotIn("wrote", self.monitor(self.s1).log)

    def test_sets_it_apart_when_it_changed_data(self):
        self.write_among_others("FLUSH TABLES", "UPDATE app.t SET v = 7 WHERE id = 7", "FLUSH TABLES")
        self.assertIn("rows of (app.t)", self.monitor(self.s1).log)
        self.assertEqual(self.s1.replication()["Slave_SQL_Running"], "No")


class WhatAMasterGotFromASlaveThatIsLost(Replication):
    """As when it fetches the last writes of a lost writer, and its promotion fails."""

    def get(self, statement):
        self.s1.sql(statement)
        self.m2.sql("STOP SLAVE", f"CHANGE MASTER TO MASTER_HOST='{ADDRESSES['s1']}'", "START SLAVE")
        wait_until(lambda: self.m2.value("@@global.gtid_slave_pos") == self.s1.value("@@global.gtid_current_pos"), "m2 has it")
        self.do(self.s1, "stop")
        return self.monitor(self.m2).log

    def test_is_told_and_does_not_set_it_apart(self):
        self.assertRegex(self.get("FLUSH PRIVILEGES"),
                         r"m2 has replicated transactions from a read-only host; they changed no data: FLUSH PRIVILEGES")
        self.wait_for_source(self.m2, "m1")
        self.assertNotIn("read-only host", self.monitor(self.m2).log)

    def test_sets_it_apart_when_it_changed_data(self):
        self.get("CREATE USER only_here@localhost")
        self.assertFalse(self.follows(self.m2, "m1"))


class WhatASlaveWritesIntoAnEncryptedLog(WhatASlaveWritesByItself):
    def prepare(self, host):
        encrypt_logs(host)


class AReceiverThatDoesNotAcknowledge(Replication):
    def test_is_started_again_by_the_monitor(self):
        self.m2.sql("SET GLOBAL rpl_semi_sync_slave_enabled = 0", "STOP SLAVE IO_THREAD", "START SLAVE IO_THREAD")
        self.wait_for_source(self.m2, "m1")
        wait_until(lambda: self.acknowledging() == 1, "one replica acknowledges")
        outcome = self.monitor(self.m2)
        self.assertIn("sends no semi-sync acknowledgements", outcome.log)
        wait_until(lambda: self.acknowledging() == 2, "both replicas acknowledge")
        self.assertNotIn("acknowledge", self.monitor(self.m2).log)

    def test_has_what_it_received_meanwhile_acknowledged(self):
        self.m1.parameters["durability"] = "lossless"
        self.monitor(self.m1, PROMOTED, role="Promoted")
        for host in self.followers():
            host.sql("SET GLOBAL rpl_semi_sync_slave_enabled = 0", "STOP SLAVE IO_THREAD", "START SLAVE IO_THREAD")
            self.wait_for_source(host, "m1")
        wait_until(lambda: self.acknowledging() == 0, "nobody acknowledges")
        commits = []
        for _ in range(3):
            commits.append(threading.Thread(target=self.write, args=(self.m1,)))
            commits[-1].start()
        self.wait_for_received(self.m2)
        for host in self.followers():
            self.monitor(host)
        wait_until(lambda: self.acknowledging() == 2, "both replicas acknowledge")
        outcome = self.monitor(self.m1, PROMOTED, role="Promoted")
        self.assertIn("had received them: the agent has acknowledged them", outcome.log)
        for commit in commits:
            commit.join(patient(5))
            self.assertFalse(commit.is_alive())

    def wait_for_received(self, host):
        wait_until(lambda: self.m1.value("@@global.gtid_binlog_pos") == host.replication()["Gtid_IO_Pos"] != "0-1-1",
                   "the writes are there")

    def acknowledging(self):
        return int(self.m1.sql("SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_master_clients'")[0]["Value"])


class AReplicaWithAnOldPassword(Replication):
    names = ("m1", "m2")

    def test_gets_the_new_one_from_the_file_credentials(self):
        self.m1.sql("ALTER USER mmm_replication@'192.0.2.%' IDENTIFIED BY 'another-S3cret'")
        self.m2.sql("STOP SLAVE IO_THREAD", "START SLAVE IO_THREAD")
        wait_until(lambda: self.m2.replication()["Last_IO_Errno"] == 1045, "the replica is turned away")
        self.m2.write("credentials.cnf", "".join(
            f"[{user}]\npassword={'another-S3cret' if user == 'mmm_replication' else password}\n"
            for user, password in PASSWORDS.items()), 0o600)
        self.write(self.m1, 3)
        outcome = self.monitor(self.m2)
        self.assertIn("replication logs in to m1 with the account and password that are now in the credentials file", outcome.log)
        self.wait_for_source(self.m2, "m1")
        self.wait_for_rows(self.m2, 3)


class AWriterFullOfWaitingClients(Replication):
    names = ("m1", "m2")

    def test_has_room_for_the_replica_that_they_wait_for(self):
        self.m1.parameters["durability"] = "lossless"
        self.monitor(self.m1, PROMOTED, role="Promoted")
        limit = 20
        self.m1.sql(f"SET GLOBAL max_connections = {limit}")
        self.m2.sql("STOP SLAVE IO_THREAD")
        wait_until(lambda: not self.dump_threads(self.m1), "the replica has left")
        waiting = [self.m1.connect("app") for _ in range(limit - 2)]
        commits = [threading.Thread(target=client.query, args=("INSERT INTO app.t (v) VALUES (1)",)) for client in waiting]
        for commit in commits:
            commit.start()
        idle = self.m1.take_all_connections(len(waiting))
        self.m2.sql("START SLAVE IO_THREAD")
        wait_until(lambda: self.m2.replication()["Last_IO_Errno"] == 1040, "the replica is turned away")
        idle.pop().close()  # the one place that the server keeps for administrators
        outcome = self.monitor(self.m2)
        self.assertIn("freeing one for replication", outcome.log)
        for commit in commits:
            commit.join(patient(5))
            self.assertFalse(commit.is_alive())
        for client in waiting + idle:
            client.close()
        self.wait_for_rows(self.m2, len(waiting))
        self.assertEqual(self.m1.value("@@max_connections"), limit)


class APlannedMove(Replication):
    def test_loses_nothing_and_turns_the_replicas_round(self):
        self.write(self.m1, 20)
        self.do(self.m1, "demote", lists=self.move_lists("m1", "m2"))
        self.do(self.m2, "promote", lists=self.move_lists("m1", "m2"))
        self.assertEqual(self.rows(self.m2), 20)
        for host in self.followers("m2"):
            self.told_of_writer(host, "m2")
            self.wait_for_source(host, "m2")
        self.write(self.m2, 5)
        for host in self.followers("m2"):
            self.wait_for_rows(host, 25)
            self.monitor(host)
        self.assertEqual(self.m2.value("(SELECT COUNT(DISTINCT id) FROM app.t)"), 25)

    def test_can_go_back_and_forth(self):
        for old, new in (("m1", "m2"), ("m2", "m1")) * 2:
            self.write(self.hosts[old])
            self.do(self.hosts[old], "demote", lists=self.move_lists(old, new))
            self.do(self.hosts[new], "promote", lists=self.move_lists(old, new))
            for host in self.followers(new):
                self.told_of_writer(host, new)
                self.wait_for_source(host, new)
        for host in self.hosts.values():
            self.wait_for_rows(host, 4)

    def test_lets_the_candidate_catch_up_before_anything_closes(self):
        self.m2.sql("STOP SLAVE SQL_THREAD")
        self.write(self.m1, 10)
        self.m2.sql("SET GLOBAL slave_parallel_threads=0", "START SLAVE SQL_THREAD")
        outcome = self.do(self.m1, "demote", lists=self.move_lists("m1", "m2"))
        self.assertNotIn("behind", outcome.log)
        self.assertEqual(self.rows(self.m2), 10)

    def test_ends_clients_and_leaves_replicas_alone(self):
        clients = [self.m1.connect("app") for _ in range(50)]
        before = self.dump_threads(self.m1)
        self.assertEqual(len(before), 2)
        self.do(self.m1, "demote", lists=self.move_lists("m1", "m2"))
        self.assertEqual(self.dump_threads(self.m1), before)
        for client in clients:
            with self.assertRaises(pymysql.err.Error):
                client.ping(reconnect=False)
            with contextlib.suppress(pymysql.err.Error):
                client.close()

    def test_ends_a_lock_and_not_the_server_while_commits_are_acknowledged(self):
        self.m1.sql("CREATE TABLE app.locked (id INT) ENGINE=InnoDB")
        locker = self.m1.connect("app")
        self.addCleanup(locker.close)
        with locker.cursor() as cursor:
            cursor.execute("LOCK TABLES app.locked WRITE")

        def write():
            with contextlib.suppress(pymysql.err.Error), contextlib.closing(self.m1.connect("app")) as client, \
                    client.cursor() as cursor:
                while True:  # until the writer is closed
                    cursor.execute("INSERT INTO app.t (v) VALUES (2)")
        clients = [threading.Thread(target=write) for _ in range(16)]
        for client in clients:
            client.start()
        wait_until(lambda: self.rows(self.m1) > 100, "writes flow")
        servers = self.m1.servers()
        outcome = self.do(self.m1, "demote", lists=self.move_lists("m1", "m2"), max_kill_retries=1)
        for client in clients:
            client.join()
        self.assertIn("ending the client sessions", outcome.log)
        self.assertEqual(self.m1.servers(), servers, outcome)

    def test_is_refused_while_the_old_writer_is_open(self):
        self.do(self.m2, "promote", GENERIC, "m1 is still writable", lists=self.move_lists("m1", "m2"))
        self.assertEqual(self.m2.value("@@global.read_only"), 1)

    def test_waits_for_what_the_candidate_still_lacks(self):
        self.receive_without_applying(self.m2, 5)
        self.do(self.m1, "demote", lists={"promoted": "m1", "demote": "m1"})
        self.do(self.m2, "promote", lists=self.move_lists("m1", "m2"))
        self.assertEqual(self.rows(self.m2), 5)

    def test_fetches_again_what_stopped_replication_would_drop(self):
        self.receive_without_applying(self.m2, 5)
        self.m2.sql("STOP SLAVE")
        self.do(self.m1, "demote", lists={"promoted": "m1", "demote": "m1"})
        self.do(self.m2, "promote", lists=self.move_lists("m1", "m2"))
        self.assertEqual(self.rows(self.m2), 5)


class ARing(Replication):
    def test_is_closed_by_the_writers_monitor(self):
        self.monitor(self.m1, PROMOTED, role="Promoted")
        self.wait_for_source(self.m1, "m2")
        self.write(self.m1, 3)
        wait_until(lambda: self.m1.value("@@global.gtid_slave_pos") == self.m1.value("@@global.gtid_binlog_pos"),
                   "the writer's own transactions have gone round")
        self.assertEqual(self.rows(self.m1), 3)

    def test_is_closed_under_writes(self):
        enough = threading.Event()
        writer = threading.Thread(target=self.write_until, args=(enough,))
        writer.start()
        try:
            wait_until(lambda: self.rows(self.m2) > 20, "writes are under way")
            self.monitor(self.m1, PROMOTED, role="Promoted")
            self.wait_for_source(self.m1, "m2")
        finally:
            enough.set()
            writer.join()
        self.wait_for_rows(self.m2, self.rows(self.m1))

    def write_until(self, enough):
        with contextlib.closing(self.m1.connect()) as connection, connection.cursor() as cursor:
            while not enough.is_set():
                cursor.execute("INSERT INTO app.t (v) VALUES (1)")


class ARingWhoseOtherMasterGetsANewAddress(Replication):
    """The old address still answers, so the writer's replication has no error that would make its monitor look."""

    names = ("m1", "m2")
    new_address = "192.0.2.12"

    def prepare(self, host):
        if host.name == "m2":
            done = host.run("ip", "addr", "add", f"{self.new_address}/32", "dev", "lo")
            self.assertEqual(done.returncode, 0, done.stderr)
            host.configure(bind_address=f"{host.address},{self.new_address}")

    def has_moved_after_a_monitor(self):
        self.monitor(self.m1, PROMOTED, role="Promoted")
        row = self.m1.replication()
        return row["Master_Host"] == self.new_address and row["Slave_IO_Running"] == row["Slave_SQL_Running"] == "Yes"

    def test_follows_host_map(self):
        self.monitor(self.m1, PROMOTED, role="Promoted")
        self.wait_for_source(self.m1, "m2")
        addresses = {**ADDRESSES, "m2": self.new_address}
        self.m1.parameters["host_map"] = ";".join(f"{name}:{address}" for name, address in addresses.items())
        # The monitor tries at most every ten seconds.
        wait_until(self.has_moved_after_a_monitor, "m1 replicates from the new address of m2", interval=0.5)
        self.write(self.m1, 3)
        wait_until(lambda: self.m1.value("@@global.gtid_slave_pos") == self.m1.value("@@global.gtid_binlog_pos"),
                   "the writer's own transactions have gone round")
        self.assertEqual(self.rows(self.m1), 3)


if __name__ == "__main__":
    unittest.main()


class AReplicaThatComesBack(Replication):
    """Its former connection, of which it knows nothing any more, is still there on the writer."""

    names = ("m1", "m2")

    def setUp(self):
        super().setUp()
        self.m1.parameters["durability"] = "available"
        self.monitor(self.m1, PROMOTED, role="Promoted")

    def lose_connection(self):
        """Nothing passes on the connection of the replica, and nobody is told."""
        [port] = [row["Host"].rpartition(":")[2] for row in self.m1.sql("SHOW PROCESSLIST")
                  if row["Command"].startswith("Binlog Dump")]
        rules = self.m1.write("cut", "\n".join((
            "table inet cut {", "chain cut {", "type filter hook input priority 0;",
            f"tcp sport 3306 tcp dport {port} drop;", f"tcp sport {port} tcp dport 3306 drop;", "}", "}", "")))
        done = self.m1.run("nft", "-f", rules)
        self.assertEqual(done.returncode, 0, done.stderr)

    @staticmethod
    def greets(host):
        with socket.socket(socket.AF_UNIX) as client:
            client.settimeout(0.5)
            client.connect(host.root("/run/mysqld/mysqld.sock"))
            with contextlib.suppress(TimeoutError):
                return bool(client.recv(1))
        return False

    def test_does_not_keep_others_from_logging_in(self):
        with contextlib.closing(self.m1.connect()) as client:
            self.lose_connection()
            client.query("INSERT INTO app.t (v) VALUES (1)")
            wait_until(lambda: not self.greets(self.m1), "MariaDB waits for the former connection")
            outcome = self.monitor(self.m1, PROMOTED, role="Promoted")
        self.assertIn("closed a stale connection from 192.0.2.", outcome.log)
        self.assertLess(outcome.seconds, patient(2.5))
        self.assertTrue(self.greets(self.m1))
        self.wait_for_source(self.m2, "m1")
        self.wait_for_rows(self.m2, 1)
