# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_clone: a host gets the data of another one, while clients write."""
import json

import pytest

from support.clones import Clones
from support.lab_cluster import LabError


@pytest.mark.lab("copies")
class MariaDB1011(Clones):
    def test_rebuilds_a_host_under_writes(self):
        self.rebuild_under_writes()

    def test_keeps_mmm_restore_away_from_the_host(self):
        self.run_on("M1", "pcs", "resource", "create", "a-clone", "ocf:mmm:transfer", "database=mysql", "to=slave1", "--disabled", "--force")
        try:
            with self.assertRaisesRegex(LabError, "the data of this host is being replaced"):
                self.run_on("slave1", "mmm_restore", "--remove-old")
        finally:
            self.run_on("M1", "pcs", "resource", "delete", "a-clone", "--force")

    def test_takes_no_data_that_somebody_has_changed_by_hand(self):
        self.rebuild_a_master_from_a_slave()
        _, spared = self.masters()
        self.sql("slave1", "CREATE DATABASE by_hand")
        with self.assertRaisesRegex(LabError, f"slave1 wrote them itself: CREATE DATABASE by_hand.* {spared} was left unchanged"):
            self.clone(spared, "--from", "slave1")
        self.assertIn("OK", self.clone("slave1"))

    def test_keeps_the_old_data_and_the_copy_when_the_notes_cannot_be_dropped(self):
        notes, inode = "/var/lib/mmm-ha/mysql-mysql.binlog", ("stat", "-c", "%i", "/var/lib/mysql/ibdata1")
        before = self.run_on("slave1", *inode)
        # No file can be renamed over a mount point.
        self.run_on("slave1", "sh", "-ec", f"touch {notes}; sed -i /^other_data=/d {notes}; mount --bind {notes} {notes}")
        try:
            with self.assertRaisesRegex(LabError, f'could not write "{notes}".* slave1 was left unchanged.* --resume slave1'):
                self.clone("slave1")
        finally:
            self.run_on("slave1", "umount", notes)
        self.wait_until_whole()
        self.assertEqual(self.run_on("slave1", *inode), before)
        copied = self.run_on("slave1", "find", "/var/lib", "-path", "*/.mmm-*new/data/ibdata1", "-printf", "%i")
        with self.writes() as run:
            self.assertIn("OK: slave1 was rebuilt from", self.clone("slave1", "--resume"))
        self.assertEqual(self.run_on("slave1", *inode).strip(), copied.strip())
        self.assert_nothing_lost(run)
        self.assert_clean("slave1")
        with self.assertRaisesRegex(LabError, "slave1 does not have a complete copy"):
            self.clone("slave1", "--resume")

    def test_only_plans_when_that_is_all(self):
        _, other = self.masters()
        plan = json.loads(self.clone(other, "--dry-run", "--json"))
        self.assertEqual((plan["to"], plan["from"], plan["has_room"]), (other, "slave1", True))
        self.assert_clean(other)

    def test_takes_everything_back_when_it_is_interrupted(self):
        self.fill(64)
        before = self.run_on("slave1", "stat", "-c", "%i", "/var/lib/mysql/ibdata1")
        running = self.begin("slave1", "--limit-rate", "2M")
        self.run_on("M1", "pkill", "-INT", "-x", "mmm_clone")
        said = running.communicate(timeout=200)[0]
        self.assertNotEqual(running.returncode, 0, said)
        self.assertIn("slave1 was left unchanged", said)
        self.wait_until_whole()
        self.assertEqual(self.run_on("slave1", "stat", "-c", "%i", "/var/lib/mysql/ibdata1"), before)
        self.assert_clean("slave1")


@pytest.mark.lab("copies-mysql")
class MySQL80(Clones):
    server = "mysql-8.0"

    def test_rebuilds_a_master_from_a_slave(self):
        self.rebuild_a_master_from_a_slave()


if __name__ == "__main__":
    import unittest
    unittest.main()
