# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""OCF_CHECK_LEVEL=10: every fault of settings, accounts and topology is named in one run."""
import re
import unittest

from support.mysql_host import ARGS, DEGRADED, DEGRADED_PROMOTED, GENERIC, PROMOTED, MysqlTest, wait_until


class APreflight(MysqlTest):
    def setUp(self):
        self.m1, self.m2 = self.new_hosts("m1", "m2")

    def start(self):
        for host in (self.m1, self.m2):
            self.do(host, "start")

    def ring(self):
        self.promote(self.m1)
        self.told_of_writer(self.m2, "m1")
        wait_until(lambda: (self.m2.replication() or {}).get("Slave_IO_Running") == "Yes", "m2 follows m1")
        self.monitor(self.m1, PROMOTED, role="Promoted")
        wait_until(lambda: self.m1.replication(), "m1 follows m2")

    def test_of_a_good_set_finds_nothing(self):
        self.start()
        self.ring()
        for host, code, role in ((self.m1, PROMOTED, "Promoted"), (self.m2, 0, "Unpromoted")):
            outcome = self.do(host, "validate-all", level=10)
            # The hosts of a test share a network, so that each server listens at its own address, and there is no s1.
            warnings = [line.partition(": WARNING: ")[2] for line in outcome.log.splitlines()]
            self.assertEqual([re.sub(" (is|cannot) .*", "", line) for line in warnings],
                             [f"{host.name}: bind_address", f"{host.name}: the server of s1"], outcome)
            self.monitor(host, code, role=role, level=10)

    def test_names_every_fault_in_one_run(self):
        self.m1.configure(server_id=2, log_slave_updates=0, gtid_strict_mode=0, auto_increment_offset=2,
                          auto_increment_increment=2, sync_binlog=0, binlog_format="STATEMENT",
                          replicate_ignore_db="tmp")
        self.start()
        self.m1.sql("REVOKE READ_ONLY ADMIN, CONNECTION ADMIN ON *.* FROM mmm_agent@localhost",
                    "CHANGE MASTER TO MASTER_HOST='192.0.2.70', MASTER_USE_GTID=no")
        expected = ("server_id 2 is used by m2", 'log_slave_updates is "OFF"', 'gtid_strict_mode is "OFF"',
                    "auto_increment_offset is 2 on this host and on m2",
                    'binlog_format is "STATEMENT"', 'sync_binlog is "0"',
                    'replicate_ignore_db is "tmp"', "lacks privileges: READ_ONLY ADMIN, CONNECTION ADMIN;",
                    "replicates from 192.0.2.70, which is not the fixed address of a cluster host",
                    "by file and position")
        outcome = self.do(self.m1, "validate-all", ARGS, *expected, level=10)
        lines = [line for line in outcome.log.splitlines() if "ERROR: m1: " in line]
        self.assertEqual(len(lines), len(expected) + 1, outcome)  # one each, and all of them as the reason
        outcome = self.monitor(self.m1, DEGRADED, *expected, level=10)
        self.assertEqual(outcome.log.count("WARNING: m1: "), len(expected), outcome)
        # Without the level nobody is bothered.
        self.do(self.m1, "validate-all")
        self.monitor(self.m1)

    def test_names_a_missing_binary_log(self):
        self.m1.configure(log_bin=None, log_slave_updates=None, gtid_strict_mode=None)
        self.start()
        self.do(self.m1, "validate-all", ARGS, 'log_bin is "OFF"', "set log_bin in my.cnf", level=10)

    def test_names_an_increment_that_is_too_small(self):
        self.m1.configure(auto_increment_increment=1, auto_increment_offset=1)
        self.start()
        self.do(self.m1, "validate-all", ARGS, "auto_increment_increment is 1 with 2 masters", level=10)

    def test_sees_a_server_as_others_do_who_come_by_the_network(self):
        self.m1.configure(bind_address="127.0.0.1")
        self.start()
        self.do(self.m1, "validate-all", ARGS, "cannot be reached at this host's own address 192.0.2.1", level=10)
        outcome = self.do(self.m2, "validate-all", level=10)
        self.assertIn("WARNING: m2: the server of m1 cannot be reached from this host", outcome.log)

    def test_names_what_the_binary_log_leaves_out(self):
        self.m1.configure(binlog_ignore_db="scratch")
        self.start()
        self.do(self.m1, "validate-all", ARGS, 'binlog_ignore_db is "scratch"', level=10)

    def test_warns_of_tables_that_a_restart_empties(self):
        self.start()
        self.m1.sql("SET sql_log_bin = 0", "CREATE TABLE app.sessions (i INT) ENGINE=MEMORY",
                    "GRANT SELECT ON app.* TO mmm_agent@localhost")
        self.assertIn("then differ from the writer's: app.sessions;", self.do(self.m1, "validate-all", level=10).log)

    def test_warns_of_a_cascade_at_which_replicas_crash(self):
        self.start()
        child = "(p INT, v INT AS (p + 1) {}, KEY (v), FOREIGN KEY (p) REFERENCES app.parent (id) ON DELETE {})"
        for host in (self.m1, self.m2):
            host.sql("SET sql_log_bin = 0", "CREATE TABLE app.parent (id INT PRIMARY KEY)",
                     "CREATE TABLE app.crashes " + child.format("VIRTUAL", "CASCADE"),
                     "CREATE TABLE app.restricts " + child.format("VIRTUAL", "RESTRICT"),
                     "CREATE TABLE app.stores " + child.format("STORED", "CASCADE"))
        self.assertIn("virtual column, as in app.crashes;", self.do(self.m1, "validate-all", level=10).log)

    def test_degrades_a_writer_and_leaves_it_open(self):
        self.m1.configure(sync_binlog=0)
        self.start()
        self.promote(self.m1)
        self.monitor(self.m1, DEGRADED_PROMOTED, 'sync_binlog is "0"', role="Promoted", level=10)
        self.assertEqual(self.m1.value("@@global.read_only"), 0)

    def test_of_one_host_only_is_possible(self):
        self.do(self.m1, "start")
        self.do(self.m1, "validate-all", level=10)

    def test_without_a_server_says_so(self):
        self.do(self.m1, "validate-all", GENERIC, "could not check the host's setup", "could not connect", level=10)


if __name__ == "__main__":
    unittest.main()
