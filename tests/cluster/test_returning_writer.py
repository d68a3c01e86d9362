# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A writer of MySQL is killed with transactions that no replica has. What clients were not told of is rolled back, and the host
is a replica again; what they were told of is kept."""
import subprocess
import time


from support.cluster import PROGRAM, lab
from support.durability import MovesOnAServer

OF_A_CLOSED_SERVER = "11111111-2222-4333-8444-555555555555:1"
# Each start works for 25 s before it lets anybody in, and leaves an empty log file.
SLOW_STARTS = r"""(echo 'FLUSH LOCAL BINARY LOGS;'; echo 'SET @done = SYSDATE() + INTERVAL 25 SECOND;'
yes 'DO IF(SYSDATE() < @done, BENCHMARK(20000, SHA1(1)) + SLEEP(0.05), 0);' | head -n 600) >/etc/mysql/slow.sql
printf '[mysqld]\ninit_file=/etc/mysql/slow.sql\n' >>/etc/mysql/my.cnf"""


class AWriterOfMySQL(MovesOnAServer):
    server = "mysql-8.0"

    def kill_with_more(self, run, is_ahead, then=lambda _writer: None):
        """Kills the writer as soon as it has what no replica gets, and `then` was done; waits until it is judged, and says how."""
        writer, other = self.masters()
        self.wait_for_writes(run, time.time())
        self.cut_replication(writer, other, "slave1")
        self.wait_for("transactions that only the writer has", lambda: is_ahead(writer), 20)
        then(writer)
        lab("mysqld", writer, "kill")
        self.wait(f"writer={other}")
        self.wait_for_writes(run, time.time())
        self.heal_replication(writer)
        return writer, self.wait_until_back(writer)

    def commits_wait(self, writer):
        return self.sql(writer, "SELECT 1 FROM information_schema.PROCESSLIST WHERE STATE LIKE 'Waiting for semi-sync ACK from %'")

    def log_unacknowledged(self, writer, statement, sign):
        """The statement waits for a replica, and `sign` shows it in the binary log."""
        waiting = subprocess.Popen([PROGRAM, "sql", writer, statement], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(waiting.wait)
        log = self.sql(writer, "SHOW MASTER STATUS").split()[0]
        self.wait_for(f"{sign} to be in the log", lambda: sign in self.sql(writer, f"SHOW BINLOG EVENTS IN '{log}'"), 20)

    def accept_as_empty(self, writer):
        """What the agent does on a writer when a closed server wrote something by itself that changed nothing."""
        self.log_unacknowledged(writer, f"SET gtid_next='{OF_A_CLOSED_SERVER}'; BEGIN; COMMIT", OF_A_CLOSED_SERVER)

    def test_1_takes_back_what_nobody_was_told_of(self):
        uuids = {host: self.sql(host, "SELECT @@server_uuid") for host in self.masters()}
        with self.writes() as run:
            killed, state = self.kill_with_more(run, self.commits_wait, then=self.accept_as_empty)
        self.assertEqual(state, "ONLINE")
        self.assertNotIn(OF_A_CLOSED_SERVER, self.sql(killed, "SELECT @@gtid_executed"))
        self.assertNotEqual(self.sql(killed, "SELECT @@server_uuid"), uuids[killed])  # no other transaction gets their GTIDs
        [loss] = self.losses(killed)
        self.assertEqual((loss["host"], loss["fate"]), (killed, "rolled-back"))
        self.assertGreater(loss["count"], 0)
        self.wait_until_whole()
        self.assert_all_alike(run)

    def test_1_takes_it_back_behind_a_flush(self):
        """The FLUSH stays in the log, and sets no host apart."""
        writer, other = self.masters()
        self.sql(writer, "CREATE DATABASE flushed; CREATE TABLE flushed.late (id INT PRIMARY KEY)")
        self.cut_replication(writer, other, "slave1")
        self.log_unacknowledged(writer, "FLUSH OPTIMIZER_COSTS", "OPTIMIZER_COSTS")
        self.log_unacknowledged(writer, "INSERT INTO flushed.late VALUES (1)", "(flushed.late)")
        lab("mysqld", writer, "kill")
        self.wait(f"writer={other}")
        self.heal_replication(writer)
        self.assertEqual(self.wait_until_back(writer), "ONLINE")
        self.wait_until_whole()
        self.assertEqual([int(self.sql(host, "SELECT COUNT(*) FROM flushed.late")) for host in (writer, other)], [0, 0])

    def test_1_takes_it_back_while_nobody_can_be_asked(self):
        """The new writer is away when the former one returns, which then is the only master."""
        writer, other = self.masters()
        with self.writes() as run:
            self.wait_for_writes(run, time.time())
            self.cut_replication(writer, other, "slave1")
            self.wait_for("transactions that only the writer has", lambda: self.commits_wait(writer), 20)
            lab("power", writer, "off")
            self.wait(f"writer={other}")
            self.wait_for_writes(run, time.time())
            self.heal_replication(writer)
        lab("mysqld", other, "stop")
        lab("power", writer, "on")
        self.wait(f"writer={writer}", within=90)
        self.assertEqual(self.losses(writer)[-1]["fate"], "rolled-back")
        lab("mysqld", other, "start")
        self.wait_until_whole()
        self.assert_all_alike(run)

    def test_2_keeps_what_it_acknowledged_alone(self):
        self.run_on("M1", "pcs", "resource", "refresh", "mysql")  # see lib/model/cluster/failure_expiry.cpp
        self.wait("settled")
        self.run_on("M1", "pcs", "resource", "update", "mysql", "durability=available")
        self.wait("settled")
        self.assert_keeps_what_it_acknowledged_alone()

    def assert_keeps_what_it_acknowledged_alone(self):
        purged = {host: self.sql(host, "SELECT @@gtid_purged") for host in self.masters()}
        type(self).broken = True  # the writer's own rows are for an operator to decide about
        with self.writes() as run:
            begun = time.time()
            killed, state = self.kill_with_more(run, lambda _: run.acknowledged()[-1] > begun + 8)
        self.assertEqual(state, "AWAITING_RECOVERY")
        # Should it be the writer again, it has all in its log that a host might lack which was away.
        self.assertEqual(self.sql(killed, "SELECT @@gtid_purged"), purged[killed])
        loss = self.losses(killed)[-1]
        self.assertEqual((loss["host"], loss["fate"]), (killed, "quarantined"))
        log = self.run_on(killed, "sh", "-c", f"mysqlbinlog {loss['archive']}/binlog.*")
        for number in loss["transactions"].split(":")[1].split("-"):
            self.assertIn(f":{number}'", log)

    def test_3_keeps_it_when_the_recovery_outlasts_the_start_action(self):
        self.run_on("M1", "pcs", "resource", "update", "mysql", "durability=available", "op", "start", "timeout=20s")
        self.wait("settled", within=120)  # Pacemaker may restart the servers for that, and move the writer
        self.wait_until_whole()
        writer, _ = self.masters()
        self.run_on(writer, "sh", "-c", SLOW_STARTS)
        self.assert_keeps_what_it_acknowledged_alone()
        logged = self.run_on(writer, "cat", "/var/log/pacemaker/pacemaker.log")
        since = logged.partition("the start continues in the background")[2]
        self.assertIn("quarantined", since)
        self.assertNotIn(f"'{writer}' changed from AWAITING_RECOVERY to ONLINE", since)


if __name__ == "__main__":
    import unittest
    unittest.main()
