# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The next writer keeps up with many clients, and `status` says so when it does not."""
import json
import re
import subprocess

import pytest
from support.cluster import NODES, PROGRAM, ClusterTest
from support.restores import in_the_long_run
from support.waiting import patient

CLIENTS = 64
# Each group of commits waits that long, as for a very slow disk. So the syncs set the pace, whatever the machine is.
SLOW_SYNCS = "SET GLOBAL binlog_commit_wait_count = 1000, GLOBAL binlog_commit_wait_usec = 200000"
SETTINGS_OF_0_5 = ("STOP SLAVE; SET GLOBAL slave_parallel_threads = 4, GLOBAL slave_parallel_mode = optimistic; "
                   "START SLAVE")


@pytest.mark.lab("full-load")
class FullLoad(ClusterTest):
    lab_arguments = ("--durability", "lossless")

    def setUp(self):
        super().setUp()
        self.writer_, self.other = self.masters()
        self.addCleanup(self.on_all, "SET GLOBAL binlog_commit_wait_count = 0")

    def on_all(self, statement):
        for node in NODES:
            self.sql(node, statement)

    def load(self):
        """Returns the process of the clients."""
        self.on_all(SLOW_SYNCS)
        clients = subprocess.Popen([PROGRAM, "write", "--workers", str(CLIENTS), "--rate", "300", "--timeout", "30000",
                                    "--log", f"{self.folder}/writes"], stdout=subprocess.DEVNULL)
        self.addCleanup(clients.wait, patient(60))
        self.addCleanup(clients.terminate)
        return clients

    def transactions(self, node):
        return sum(map(int, re.findall(r"\b0-\d+-(\d+)", self.sql(node, "SELECT @@gtid_binlog_pos"))))

    def view(self):
        return json.loads(self.run_on("slave1", "mmm_control", "status", "--json"))

    def expected_seconds(self):
        """By the metrics, which a service reads that is not root."""
        text = self.run_on("slave1", "setpriv", "--reuid=nobody", "--regid=haclient", "--clear-groups", "mmm_metrics")
        return sum(map(float, re.findall(r"(?m)^mmm_cluster_writer_loss_seconds\S* (.*)", text)))

    def test_the_next_writer_lacks_only_the_last_commits(self):
        before = self.transactions(self.writer_)
        self.load()
        self.wait_for("1500 commits", lambda: self.transactions(self.writer_) > before + 1500, 60)
        committed = self.transactions(self.writer_)
        backlog = committed - self.transactions(self.other)
        self.say(f"{backlog} of {committed - before} transactions are left")
        self.assertLess(backlog, (committed - before) / 3)  # four workers leave nine tenths

    @in_the_long_run
    def test_a_master_that_falls_behind_is_a_warning_with_the_settings_to_change(self):
        self.sql(self.writer_, "CREATE USER mmm_monitor IDENTIFIED BY 'watch'; "
                               "GRANT SLAVE MONITOR ON *.* TO mmm_monitor")
        self.run_on("slave1", "sh", "-c", r"printf '[mmm_monitor]\npassword=watch\n' | "
                                          "install -m 640 -g haclient /dev/stdin /etc/mmm-ha/monitor.cnf")
        self.wait_for("the time at rest, with Corosync's share", lambda: 3 < self.expected_seconds() < 5)
        self.sql(self.other, SETTINGS_OF_0_5)
        clients = self.load()
        found = self.wait_for("the warning", lambda: [
            each for each in self.view()["warnings"] if each["code"] == "failover_slow"], 90)[0]
        self.say(found)
        self.assertIn("it has slave_parallel_threads=4 and slave_parallel_mode=optimistic", found["cause"])
        self.assertGreater(self.expected_seconds(), 30)
        clients.terminate()
        self.on_all("SET GLOBAL binlog_commit_wait_count = 0")
        self.assertTrue(found["next"].endswith("mmm_control restart --all"), found["next"])
        self.wait_for("the end of the warning", lambda: self.view()["level"] == "ok", 60)
        self.run_on("slave1", "mmm_control", "restart", "--all", within=300)
        self.assertEqual(self.sql(self.other, "SELECT @@slave_parallel_threads"), "64")

    @in_the_long_run
    def test_one_long_transaction_is_no_warning(self):
        self.run_on("M1", "pcs", "resource", "update", "mysql", "max_failover_time=10")
        self.addCleanup(self.run_on, "M1", "pcs", "resource", "update", "mysql", "max_failover_time=")
        verdicts, codes = set(), set()

        def has_applied_it():
            view = self.view()
            verdicts.add(view["verdict"])
            codes.update(each["code"] for each in view["warnings"])
            return self.sql(self.other, "SELECT COUNT(*) FROM app.slow") == "1" and " about " in view["verdict"]

        with self.writes():
            self.sql(self.writer_, "CREATE TABLE app.slow (n INT PRIMARY KEY); SET binlog_format = STATEMENT; "
                                   f"INSERT INTO app.slow VALUES (SLEEP(IF(@@hostname = '{self.other}', 30, 0)))")
            self.wait_for("the end of the transaction", has_applied_it, 90)
        self.assertNotIn("failover_slow", codes)
        self.assertRegex(" ".join(verdicts), r"It would take at least \d\d s")
