# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The next writer gets the writer's pages before a switchover, also of tables that it has not used since its start."""
import unittest

from support.chores import MYSQL, ChoreTest
from support.cluster import NODES
from support.restores import in_the_long_run

ROWS = 4096  # two in a page
SETTINGS = ("SELECT @@innodb_old_blocks_pct, @@innodb_buffer_pool_dump_pct, @@innodb_io_capacity, "
            "@@innodb_max_dirty_pages_pct, @@innodb_max_dirty_pages_pct_lwm")


@in_the_long_run
class Warming(ChoreTest):
    lab_arguments = ("--my-cnf", "innodb_buffer_pool_size=64M", "--my-cnf", "innodb_old_blocks_time=0",
                     "--my-cnf", "innodb_log_file_size=128M")

    def status(self, node, name):
        return int(self.sql(node, f"SHOW GLOBAL STATUS LIKE '{name}'").split()[1])

    def reads_for(self, node, table):
        before = self.status(node, "Innodb_pages_read")
        self.sql(node, f"SELECT SUM(LENGTH(t)) FROM app.{table}")
        return self.status(node, "Innodb_pages_read") - before

    def settings(self):
        return [self.sql(node, SETTINGS) for node in NODES]

    def fill(self, writer, table):
        self.sql(writer, f"CREATE TABLE app.{table} (id INT PRIMARY KEY, t VARBINARY(7000));"
                         f"INSERT INTO app.{table} VALUES (0, REPEAT('x', 7000))")
        for power in range(ROWS.bit_length() - 1):
            self.sql(writer, f"INSERT INTO app.{table} SELECT id + {2 ** power}, t FROM app.{table}")

    def test_the_new_writer_reads_little_and_all_settings_are_put_back(self):
        writer, other = self.masters()
        before = self.settings()
        # The tables get other numbers there.
        self.sql(other, "SET sql_log_bin = 0 /*!50708 , GLOBAL super_read_only = 0 */;"
                        "CREATE TABLE app.own (id INT PRIMARY KEY); DROP TABLE app.own;"
                        "SET sql_log_bin = 1 /*!50708 , GLOBAL super_read_only = 1 */")
        for table in ("hot", "later", "last"):
            self.fill(writer, table)
        self.wait_for("the rows", lambda: self.sql(other, "SHOW TABLES FROM app LIKE 'last'")
                      and self.sql(other, "SELECT COUNT(*) FROM app.last") == str(ROWS), 120)
        self.reads_for(other, "later")
        self.assertIn("OK: Restarted", self.control("slave1", "restart", other))
        self.reads_for(other, "later")
        self.reads_for(other, "last")
        self.assertGreater(self.reads_for(writer, "hot"), ROWS / 4)
        self.reads_for(writer, "hot")

        self.assertIn("OK: Role 'writer' has been moved", self.control("slave1", "move_role", "writer", other))
        self.assertLess(self.reads_for(other, "hot"), ROWS / 20)
        self.assertEqual(self.settings(), before)

        with self.running("slave1", "mmm_control", "move_role", "writer", writer) as command:
            self.wait_for("the load", lambda: self.sql(writer, "SELECT @@innodb_old_blocks_pct") == "95", 60)
            command.signal("KILL")
        self.wait_for("the old settings", lambda: self.settings() == before)
        self.assertEqual(self.masters()[0], other)

        with self.running("slave1", "mmm_control", "set_offline", other) as command:
            self.assertRegex(command.end()[1], f"{writer} is warmed.*\nOK: State of '{other}' changed")
        self.assertLess(self.reads_for(writer, "hot"), ROWS / 20)


@in_the_long_run
class WarmingOnMysql(Warming):
    lab_arguments = (*Warming.lab_arguments, *MYSQL)


if __name__ == "__main__":
    unittest.main()
