# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A server that is slow to start or to stop, cannot start, or has a long relay log, holds up nobody else."""
import re
import time

from support import slow_server
from support.cluster import ClusterTest, lab

# Far less than the time-out of an action, for which the cluster would wait otherwise.
SOON = 20


class SlowHosts(ClusterTest):
    lab_arguments = ("--durability", "lossless", "--param", "flap_count=0")

    def setUp(self):
        super().setUp()
        self.wait_until_whole()
        self.writer_, self.other = self.masters()

    def slow_down(self, node, *what):
        """The host's server is restarted for that, so the host is not the writer afterwards."""
        slow_server.prepare(self, node)
        self.run_on(node, "mmm_control", "restart", node, within=180)
        self.wait_until_whole()
        self.run_on(node, "touch", *what)

    def let_go(self, node):
        self.run_on(node, "rm", "-f", slow_server.START, slow_server.SHUTDOWN)

    def servers_of(self, node):
        return self.run_on(node, "sh", "-c", "pgrep -f '^[^ ]*mysqld .*--read-only=1' || true").split()

    def log_of(self, node):
        return self.run_on(node, "cat", "/var/log/pacemaker/pacemaker.log")

    def work_of(self, node):
        return (self.attribute(node, "mmm-progress-mysql") or "").partition(";")[0]

    def begin_slow_shutdown_of_the_slave(self):
        self.slow_down("slave1", slow_server.SHUTDOWN)
        self.run_on("M1", "pcs", "node", "standby", "slave1")
        self.wait_for("the shutdown", lambda: "mysqld.sock" not in self.run_on("slave1", "ss", "-lx"))

    def test_a_failover_does_not_wait_for_a_shutdown_which_then_ends_by_itself(self):
        with self.writes() as run:
            self.begin_slow_shutdown_of_the_slave()
            stopping, kills = self.servers_of("slave1"), self.log_of("slave1").count("killing it")
            lab("mysqld", self.writer_, "kill")
            self.wait_for_writes(run, time.time(), SOON)
        self.assertEqual(self.writer(), self.other)
        self.wait_for("the report", lambda: self.work_of("slave1") == "work=stopping")
        self.assertIn("is still shutting down", self.run_on("M1", "mmm_control", "why"))
        self.run_on("M1", "pcs", "node", "unstandby", "slave1")
        self.assertEqual(self.servers_of("slave1"), stopping)
        self.let_go("slave1")
        self.wait_until_whole()
        self.assertEqual(self.log_of("slave1").count("killing it"), kills)
        self.assert_nothing_lost(run)

    def test_a_shutdown_that_stands_still_is_killed_and_the_operator_is_told(self):
        self.begin_slow_shutdown_of_the_slave()
        self.run_on("slave1", "sh", "-c", f"echo still >{slow_server.SHUTDOWN}")
        lab("mysqld", self.writer_, "kill")
        self.wait_for("the kill", lambda: "was killed" in (self.attribute("slave1", "mmm-reason-mysql") or ""), 90)
        self.assertEqual(self.servers_of("slave1"), [])
        self.let_go("slave1")
        self.run_on("M1", "pcs", "node", "unstandby", "slave1")

    def test_a_writer_in_standby_hands_over_before_its_shutdown_has_ended(self):
        self.slow_down(self.other, slow_server.SHUTDOWN)
        self.run_on("M1", "mmm_control", "move_role", "writer", self.other)
        self.wait_until_whole()
        with self.writes() as run:
            self.run_on("M1", "pcs", "node", "standby", self.other)
            self.wait(f"writer={self.writer_}", SOON)
            self.wait_for_writes(run, time.time())
        self.assertEqual(len(self.servers_of(self.other)), 1)
        self.let_go(self.other)
        self.wait_for("the end of the report", lambda: not self.work_of(self.other))
        self.run_on("M1", "pcs", "node", "unstandby", self.other)
        self.wait_until_whole()
        self.assert_nothing_lost(run)

    def test_a_failover_does_not_wait_for_a_start_which_then_ends_by_itself(self):
        self.slow_down("slave1", slow_server.START)
        with self.writes() as run:
            killed = self.servers_of("slave1")
            lab("mysqld", "slave1", "kill")
            starting = self.wait_for("the next server", lambda: set(self.servers_of("slave1")) - set(killed), 60)
            lab("mysqld", self.writer_, "kill")
            self.wait_for_writes(run, time.time(), SOON)
        self.let_go("slave1")
        self.wait_until_whole()
        self.assertEqual(set(self.servers_of("slave1")), starting)
        self.assert_nothing_lost(run)

    def test_a_server_that_cannot_start_is_tried_rarely_and_soon_after_its_repair(self):
        def failures():
            return self.log_of("slave1").count("ERROR: could not start the server")  # not Pacemaker's echoes

        options = self.run_on("slave1", "cat", "/etc/mysql/my.cnf")
        self.run_on("slave1", "sh", "-c", r"printf '[mysqld]\nno_such_option\n' >>/etc/mysql/my.cnf")
        lab("mysqld", "slave1", "kill")
        self.wait_for("a long pause", lambda: re.search(r"next attempt is in \d{3} s", self.log_of("slave1")), 240)
        self.wait_for("the reason", lambda: "a pause that grows" in self.run_on("M1", "mmm_control", "why"))
        self.assertIn("has failed 4 times", self.log_of("slave1"))
        before = failures()
        self.run_on("slave1", "sh", "-c", 'printf %s "$0" >/etc/mysql/my.cnf', options)
        self.wait("mysqld=slave1:up", SOON)
        self.assertEqual(failures(), before)


class ALongRelayLog(ClusterTest):
    lab_arguments = ("--durability", "lossless", "--my-cnf", "plugin_load_add=ha_blackhole")

    def test_of_a_delayed_slave_is_read_by_no_promotion_and_the_slave_replicates_again(self):
        writer, other = self.masters()
        # With the trigger each row is several events.
        self.sql(writer, "CREATE TABLE app.source (n INT) ENGINE=BLACKHOLE; CREATE TABLE app.copy LIKE app.source; "
                         "CREATE TRIGGER app.copies AFTER INSERT ON app.source FOR EACH ROW "
                         "INSERT INTO app.copy VALUES (NEW.n)")
        self.sql("slave1", "STOP SLAVE; CHANGE MASTER TO MASTER_DELAY = 86400; START SLAVE")
        self.wait_for("a bystander", lambda: self.attribute("slave1", "mmm-bystander-mysql"))
        for _ in range(40):
            self.sql(writer, "INSERT INTO app.source SELECT seq FROM app.seq_1_to_100000")
        last = self.sql(writer, "SELECT @@gtid_binlog_pos")
        self.wait_for("all in the relay log", lambda: last in self.sql("slave1", r"SHOW SLAVE STATUS\G"), 120)
        self.run_on("M1", "mmm_control", "set_offline", "slave1")
        self.wait_for("a stopped slave", lambda: "IO_Running: No" in self.sql("slave1", r"SHOW SLAVE STATUS\G"))

        def readings():
            return int(self.sql("slave1", "SHOW GLOBAL STATUS LIKE 'Com_show_relaylog_events'").split()[1])

        self.run_on("M1", "mmm_control", "move_role", "writer", other, within=180)
        in_the_move = readings()
        self.run_on("M1", "mmm_control", "set_online", "slave1")
        self.wait(f"replicates=slave1:{other}", 180)
        self.say(f"{in_the_move} readings in the move, and {readings()} in all")
        self.assertLess(in_the_move, readings() / 4)
