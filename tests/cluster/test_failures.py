# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Failures that need more than the fault catalogue has: clients that wait for ever, and a host that stays quarantined."""
import time

import pytest

from support.cluster import WRITER_IP, ClusterTest, lab


@pytest.mark.lab("default")
class Failures(ClusterTest):
    def assert_taken_over(self, run, failed, successor, since, what):
        """The successor serves writes, slave1 follows it; then all are whole again."""
        self.wait(f"writer={successor}")
        self.assert_replicates("slave1", successor)
        self.wait_for_writes(run, time.time())
        self.say(f"{what}: {run.interruption(since):.0f} ms without writes")
        self.wait_until_whole()
        self.assertEqual(self.writer(), successor)
        self.assert_one_writer(successor)
        self.assertEqual(len(self.readers_of(failed)), 1)

    def test_the_writers_host_loses_its_power(self):
        writer, other = self.masters()
        with self.writes(patience_ms=600000) as run:
            self.wait_for("the other host to know of the clients", lambda: WRITER_IP in self.run_on(
                other, "sh", "-c", "cat /run/mmm-ha/clients-*"))
            pulled = time.time()
            lab("power", writer, "off")
            self.wait(f"node={writer}:fenced")
            self.wait(f"writer={other}")
            self.assertEqual(self.hosts()[writer][1:], ("HARD_OFFLINE", []))
            lab("power", writer, "on")
            self.assert_taken_over(run, writer, other, pulled, "power off")
            # Else some clients would still wait for the dead host.
            self.assertTrue("resetting the connections that" in lab("logs", other), "nobody told the clients")
        self.assert_nothing_lost(run)


class Divergence(ClusterTest):
    """What ended with lost or stranded writes in MMM's days."""

    lab_arguments = ("--durability", "available")

    def test_transactions_only_the_old_writer_has_are_kept_apart(self):
        writer, other = self.masters()
        with self.writes() as run:
            self.wait_for_writes(run, time.time())
        self.sql(writer, "CREATE TABLE app.stranded (id INT PRIMARY KEY)")
        self.wait("settled")
        self.cut_replication(writer, other, "slave1")
        self.sql(writer, "INSERT INTO app.stranded VALUES (42)")
        extra = self.sql(writer, "SELECT @@global.gtid_binlog_pos")
        # So that the transaction is a finished one, which no server takes back at a restart.
        self.sql(writer, "SET GLOBAL innodb_log_checkpoint_now = 1")
        lab("mysqld", writer, "kill")
        self.wait(f"writer={other}")
        # Not before: a dead server's last packets are still sent by its host.
        self.heal_replication(writer)
        self.wait(f"mysqld={writer}:up")
        self.wait(f"state={writer}:AWAITING_RECOVERY")
        type(self).broken = True  # it takes an operator to get out of this

        self.assertIn(extra, self.attribute(writer, "mmm-reason-mysql"))
        self.assertEqual(self.hosts()[writer], ("master", "AWAITING_RECOVERY", []))
        self.assertEqual(self.sql(writer, "SELECT id FROM app.stranded"), "42")
        self.assertNotRegex(self.sql(writer, "SHOW SLAVE STATUS\\G"), "Slave_(IO|SQL)_Running: (Yes|Connecting)")
        for node in (other, "slave1"):
            self.assertEqual(self.sql(node, "SELECT id FROM app.stranded"), "", node)
        self.assert_one_writer(other)
        self.assert_replicates("slave1", other)
        with self.writes() as later:
            self.wait_for_writes(later, time.time())
        self.assert_nothing_lost(later, (other, "slave1"))
        self.assertEqual(self.sql(writer, "SELECT id FROM app.stranded"), "42")


if __name__ == "__main__":
    import unittest
    unittest.main()
