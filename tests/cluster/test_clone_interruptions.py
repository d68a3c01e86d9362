# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What becomes of a transfer of data when a host, a server or the command that watches it is lost."""
import time

import pytest

from support.clones import Clones
from support.cluster import lab


@pytest.mark.lab("copies")
class MariaDB1011(Clones):
    def test_goes_on_without_the_command(self):
        self.fill(64)
        running = self.begin("slave1", "--limit-rate", "20M")
        self.run_on("M1", "pkill", "-KILL", "-x", "mmm_clone")
        running.communicate(timeout=60)
        self.wait_for("the end", lambda: "mmm-clone" not in self.run_on("M1", "cibadmin", "--query"), within=120)
        self.wait_until_whole()
        self.assert_clean("slave1")

    def test_goes_on_after_a_hang_up_and_a_pause_of_its_disk(self):
        self.fill(64)
        running = self.begin("slave1", "--limit-rate", "8M")
        self.wait_for("the unpacking", lambda: self.run_on("slave1", "sh", "-c", "pgrep -x mbstream; true").strip())
        unpacker = self.run_on("slave1", "pgrep", "-x", "mbstream").strip()
        self.run_on("slave1", "kill", "-STOP", unpacker)
        self.run_on("M1", "kill", "-HUP", self.run_on("M1", "pgrep", "-x", "mmm_clone").strip())
        time.sleep(40)  # the fault itself
        self.run_on("slave1", "kill", "-CONT", unpacker)
        self.assertIn("OK: slave1 was rebuilt from", running.communicate(timeout=300)[0])
        self.assert_clean("slave1")

    def test_waits_for_a_server_that_the_cluster_counts_as_stopped(self):
        """A shell of the server's other name stands for its process."""
        inode = ("stat", "-c", "%i", "/var/lib/mysql/ibdata1")
        before = self.run_on("slave1", *inode)
        self.run_on("slave1", "sh", "-ec", "cp /bin/sh /usr/mysqld; touch /run/pages; cd /var/lib/mysql; setsid "
                    "/usr/mysqld -c 'while [ -e /run/pages ]; do sleep 0.1; done' </dev/null >/dev/null 2>&1 &")
        try:
            running = self.begin("slave1", "--limit-rate", "8M")
            self.wait_for("the stop", lambda: not self.run_on("slave1", "sh", "-c", "pgrep -f '^[^ ]*mariadbd'; true").strip()
                          and "is replacing its own data" in self.show(), within=120)
            time.sleep(8)  # the fault itself
            self.assertEqual((running.poll(), self.run_on("slave1", *inode)), (None, before))
        finally:
            self.run_on("slave1", "rm", "/run/pages", "/usr/mysqld")
        self.assertIn("OK: slave1 was rebuilt from", running.communicate(timeout=300)[0])
        self.assertNotEqual(self.run_on("slave1", *inode), before)
        self.assert_clean("slave1")

    def test_survives_the_loss_of_the_host_that_gives_its_data(self):
        self.fill(64)
        running = self.begin("slave1", "--limit-rate", "2M", "--from", "M2")
        lab("power", "M2", "off")
        said = running.communicate(timeout=300)[0]
        self.assertIn("it has left the cluster. slave1 was left unchanged", said)
        lab("power", "M2", "on")
        self.wait_until_whole()
        self.assertIn("OK: slave1 was rebuilt from M2", self.clone("slave1"))
        self.assert_clean("slave1")

    def test_survives_the_loss_of_the_host_that_gets_the_data(self):
        self.fill(64)
        running = self.begin("slave1", "--limit-rate", "2M")
        lab("power", "slave1", "off")
        said = running.communicate(timeout=300)[0]
        self.assertIn("slave1 has left the cluster", said)
        lab("power", "slave1", "on")
        self.wait_until_whole()
        self.wait_for("the end", lambda: "mmm-clone" not in self.run_on("M1", "cibadmin", "--query"), within=120)
        self.assert_clean("slave1")

    def test_goes_on_through_a_failover(self):
        self.fill(64)
        writer, _ = self.masters()
        with self.writes() as run:
            running = self.begin("slave1", "--limit-rate", "10M")
            lab("mysqld", writer, "kill")
            said = running.communicate(timeout=300)[0]
            self.assertIn("OK: slave1 was rebuilt from", said)
            self.wait_for_writes(run, time.time())
        self.wait_until_whole()
        self.assert_nothing_lost(run)
        self.assert_clean("slave1")

    def test_ends_when_the_disk_is_full(self):
        lab("disk", "slave1", "own")
        self.fill(64)
        before = self.run_on("slave1", "stat", "-c", "%i", "/var/lib/mysql/ibdata1")
        running = self.begin("slave1", "--limit-rate", "8M")
        free = self.run_on("slave1", "df", "--output=avail", "--block-size=1", "/var/lib/mysql").split()[-1]
        self.run_on("slave1", "fallocate", "--length", str(int(free) - (16 << 20)), "/var/lib/mysql/somebody-elses")
        said = running.communicate(timeout=300)[0]
        self.run_on("slave1", "rm", "/var/lib/mysql/somebody-elses")
        self.assertRegex(said, "(?i)no space left on device")
        self.assertIn("slave1 was left unchanged", said)
        self.wait_until_whole()
        self.assertEqual(self.run_on("slave1", "stat", "-c", "%i", "/var/lib/mysql/ibdata1"), before)
        self.assert_clean("slave1")


if __name__ == "__main__":
    import unittest
    unittest.main()
