# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Where the cluster does not know a cause, status says so, and advises nothing that could do harm."""
import json
import re

import pytest

from support.alarms import CALM, calm_down, lasting_verdict, wait_until_ok
from support.cluster import ClusterTest, LabError
from support.repeats import repeats_only


@pytest.mark.lab("calm")
class Advice(ClusterTest):
    lab_arguments = ("--durability", "lossless", *CALM)

    def setUp(self):
        super().setUp()
        calm_down(self, self.nodes)
        wait_until_ok(self, "slave1")

    def shell(self, node, text):
        return self.run_on(node, "sh", "-c", text, within=120)

    def problems(self, node="slave1"):
        return json.loads(self.shell(node, "mmm_control status --json; true"))["warnings"]

    def unlogged(self, node, statement):
        if "--server" in self.lab_arguments:
            statement = f"SET GLOBAL super_read_only = OFF; {statement}; SET GLOBAL super_read_only = ON"
        self.sql(node, f"SET sql_log_bin = 0; {statement}")

    def has_failed_twice(self, node):
        """After a parallel worker's error the agent retries once, and status reports no error during the retry."""
        lines = self.lab("logs", node).splitlines()
        return sum("[ERROR]" in line and "Operation CREATE USER failed" in line for line in lines) >= 2

    def test_an_account_that_all_hosts_have_made_needs_no_clone(self):
        writer, other = self.masters()
        for node in (other, "slave1"):
            self.unlogged(node, "CREATE USER report")
        self.sql(writer, "CREATE USER report")
        self.wait_for("both second attempts", lambda: all(map(self.has_failed_twice, (other, "slave1"))))
        self.wait_for("both errors", lambda: sum("1396" in each["cause"] for each in self.problems()) == 2)
        self.assertRegex(lasting_verdict(self, "slave1", "replication_stopped"), "^warning")
        said = self.shell("slave1", "mmm_control why || true")
        self.say(said)
        self.assertNotRegex(said, "mmm_clone|skip|wrong")
        self.assertEqual(said.count("undo that in a session with sql_log_bin=0"), 2)
        for node in (other, "slave1"):
            self.unlogged(node, "DROP USER report")
            self.sql(node, "START SLAVE")
        wait_until_ok(self, "slave1")

    def test_a_host_without_quorum_cannot_know_of_the_writer(self):
        writer, other = self.masters()
        self.lab("net", writer, "cut")
        self.wait(f"writer={other}", 90)
        self.wait_for("the boot", lambda: self.is_alone(writer), 90)
        self.assertRegex(lasting_verdict(self, writer, "no_quorum"), "^critical: .*cannot know")
        self.assertNotRegex(self.shell(writer, "mmm_control why || true"), "stonith confirm|cannot write")
        self.lab("net", writer, "heal")
        wait_until_ok(self, "slave1", 120)

    def is_alone(self, node):
        try:
            return "no_quorum" in [each["code"] for each in self.problems(node)]
        except LabError:  # it has no power yet
            return False

    def test_maintenance_after_a_change_of_a_parameter_keeps_the_writer(self):
        writer = self.writer()
        self.shell("slave1", "pcs resource update mysql max_backlog=77 --wait; pcs property set maintenance-mode=true")
        self.wait_for("the end of the monitors",
                      lambda: not re.search("mysql_monitor_[1-9]", self.shell("slave1", "cibadmin --query")))
        self.assertRegex(lasting_verdict(self, "slave1", "passive"), rf"^warning: {writer} is the writer\.")
        self.assertNotIn("read_only", self.shell("slave1", "mmm_control why || true"))
        self.shell("slave1", "pcs property set maintenance-mode=false")
        wait_until_ok(self, "slave1")


@repeats_only("test_an_account_that_all_hosts_have_made_needs_no_clone")
@pytest.mark.lab("calm-mysql")
class OnMySQL(Advice):
    lab_arguments = ("--server", "mysql-8.0", *Advice.lab_arguments)
