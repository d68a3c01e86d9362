# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""With relay_log_recovery=1 a server drops its relay log at a restart. What it had acknowledged is applied all the
same before it becomes the writer. The fault catalogue has these faults with the default, relay_log_recovery=0."""
import re
import time

from support.cluster import lab
from support.durability import MovesOnAServer


class Salvage:
    """Only the candidate has what was acknowledged last, unapplied, and it is restarted."""

    def test_an_unapplied_relay_log_outlasts_a_restart(self):
        writer, other = self.masters()
        with self.writes() as run:
            self.wait_for_writes(run, time.time())
            self.cut_replication("slave1", writer)
            self.applier(other, "STOP")
            stopped = time.time()
            self.wait_for("writes that nobody applies", lambda: run.acknowledged()[-1] > stopped + 3, 20)
            # Nothing is acknowledged any more from here on: no replica is left.
            lab("mysqld", other, "stop")
            lab("power", writer, "off")
            self.wait(f"node={writer}:fenced")
        lab("mysqld", other, "start")
        self.wait(f"writer={other}", within=90)
        self.heal_replication("slave1")
        self.assert_replicates("slave1", other)
        self.assert_all_alike(run, (other, "slave1"))
        lab("power", writer, "on")
        self.make_whole(writer)
        self.assert_all_alike(run)


class MariaDBRecovering(Salvage, MovesOnAServer):
    more_arguments = ("--my-cnf", "relay_log_recovery=1")


class MySQLRecovering(Salvage, MovesOnAServer):
    server = "mysql-8.0"
    more_arguments = ("--my-cnf", "relay_log_recovery=1")

    def test_a_restarted_replica_tells_what_it_fetches_again(self):
        """Its server drops what it had acknowledged, and until that is back only the writer has it."""
        writer, other = self.masters()
        with self.writes() as run:
            self.applier(other, "STOP")
            self.wait_for_writes(run, time.time() + 1)
            lab("mysqld", other, "kill")
            told = rf"Setting mmm-unproven-mysql\[{other}\].* -> {self.sql(writer, 'SELECT @@server_uuid').strip()}:"
            self.wait_for("its doubt", lambda: re.search(told, lab("logs")), 60)
        self.wait_until_whole()
        self.wait_for("the end of its doubt", lambda: not self.attribute(other, "mmm-unproven-mysql"), 20)
        self.assert_all_alike(run)


if __name__ == "__main__":
    import unittest
    unittest.main()
