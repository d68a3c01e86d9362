# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What cron and scripts rely on: a command ends with 0 only if it has succeeded, and has found no fault."""
import glob
import os
import pathlib
import unittest

from support.chores import ChoreTest
from support.every_statement import next_second
from support.first_steps import FirstSteps
from support.restores import in_the_long_run


@in_the_long_run
class ExitStatuses(ChoreTest):
    def assert_ends(self, status, words, node, *argv):
        ended, told = FirstSteps.told(node, *argv)
        self.assertEqual(ended, status, told)
        self.assertIn(words, told)

    def store(self, name):
        """One that all hosts share."""
        os.chmod(self.folder, 0o755)
        return "--dest-dir", os.path.join(self.folder, name)

    def test_of_mmm_control_tell_of_a_fault_but_for_the_commands_of_mmm(self):
        self.sql(self.writer(), "CREATE TABLE app.orders (id INT PRIMARY KEY); INSERT INTO app.orders VALUES (1), (2)")
        self.assert_ends(0, "OK: ", "slave1", "mmm_control", "compare")
        self.assert_ends(0, "is the writer", "slave1", "mmm_control", "why")
        unlogged = ("SET sql_log_bin = 0 /*!50708 , GLOBAL super_read_only = 0 */; {}; "
                    "SET sql_log_bin = 1 /*!50708 , GLOBAL super_read_only = 1 */")
        self.sql("slave1", unlogged.format("DELETE FROM app.orders WHERE id = 2"))
        for command in ("compare", "why", "status"):
            self.assert_ends(1, "app.orders", "slave1", "mmm_control", command)
        self.assert_ends(1, "M3", "slave1", "mmm_control", "restart", "M3")
        self.assert_ends(1, "slave1", "slave1", "mmm_control", "promote", "--accept-loss", "slave1")
        self.assert_ends(0, "M3", "slave1", "mmm_control", "move_role", "writer", "M3")
        self.sql("slave1", unlogged.format("INSERT INTO app.orders VALUES (2)"))
        self.assert_ends(0, "OK: ", "slave1", "mmm_control", "compare")

    def test_of_a_backup_tell_of_a_replica_that_has_stopped(self):
        store = self.store("stopped")
        writer, other = self.masters()
        self.assert_ends(3, "run mmm_backup on slave1", other, "mmm_backup", "--if-spared", *store)
        for node in ("slave1", other):
            self.control(writer, "set_offline", node)
        self.assert_ends(4, "its replication is not running", "slave1", "mmm_backup", *store)
        self.assert_ends(0, "(partial)", "slave1", "mmm_backup", "--list", *store)
        self.assert_ends(1, "", "slave1", "mmm_backup", "--verify", *store)
        for node in self.nodes:
            self.assert_ends(1, "no host takes a backup", node, "mmm_backup", "--if-spared", *store)
        for node in ("slave1", other):
            self.control(writer, "set_online", node)
        self.wait_until_whole()
        self.assert_ends(0, "OK: ", "slave1", "mmm_backup", "--if-spared", *store)

    def test_of_the_archive_tell_of_a_missing_backup_and_of_damage(self):
        store, writer = self.store("archive"), self.writer()
        self.assert_ends(0, "OK: ", "slave1", "mmm_backup", *self.store("elsewhere"))
        self.assert_ends(1, "no backup in", writer, "mmm_backup", "--archive-logs", *store)
        for number in range(2):
            self.assert_ends(0, "OK: ", "slave1", "mmm_backup", *store)
            self.assert_ends(0, "OK: ", writer, "mmm_backup", "--archive-logs", *store)
            self.sql(writer, f"CREATE TABLE app.later{number} (id INT PRIMARY KEY)")
            next_second()
            self.assert_ends(0, "OK: ", writer, "mmm_backup", "--archive-logs", *store)
        self.assert_ends(0, "is good", "slave1", "mmm_backup", "--verify", *store)
        older = min(glob.glob(os.path.join(store[1], "*", "about")))
        pathlib.Path(older).write_text("damaged", encoding="utf-8")
        for task in ("--verify", "--list"):
            self.assert_ends(1, os.path.basename(os.path.dirname(older)), "slave1", "mmm_backup", task, *store)


if __name__ == "__main__":
    unittest.main()
