# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The disks of all hosts fill together: status warns in time, and the manual's way out loses nothing."""
import json
import pathlib
import re

from support.alarms import CALM, LOOKS, calm_down, check, free_share, lasting_verdict, wait_until_ok
from support.cluster import ClusterTest
from support.waiting import wait_until

MANUAL = pathlib.Path(__file__).parents[2] / "docs" / "troubleshooting.md"
LOSSLESS = ("--durability", "lossless", *CALM)
# Each logs 200 kB, and leaves the table as large as it is.
CHURN = "yes 'UPDATE app.cart SET n = n + 1;' | head -n {} | timeout {} mysql"


class OfTheData(ClusterTest):
    lab_arguments = ("--layout", "mount", *LOSSLESS)
    logs = "/var/lib/mysql/binlog"

    def shell(self, node, text):
        return self.run_on(node, "sh", "-ec", text, within=180)

    def hosts_that_say(self, words):
        status = json.loads(self.shell("slave1", "mmm_control status --json || true"))
        return {each["host"] for each in status["warnings"]
                if each["code"] == "disk_space" and words in f"{each['cause']} {each['next']}"}

    def until(self, what, holds, within=60):
        wait_until(holds, lambda: f"{what}:\n{self.shell('slave1', 'mmm_control why || true')}", within, interval=1)

    def log_much(self):
        writer = self.writer()
        self.sql(writer, "CREATE TABLE app.cart (id INT PRIMARY KEY, n INT, v MEDIUMTEXT); "
                         "INSERT INTO app.cart VALUES (1, 0, REPEAT('x', 100000))")
        self.shell(writer, CHURN.format(700, 150))
        for node in self.nodes:
            self.until("the rows", lambda node=node: self.sql(node, "SELECT n FROM app.cart") == "700")
            self.sql(node, "FLUSH LOCAL BINARY LOGS; FLUSH LOCAL BINARY LOGS; FLUSH LOCAL RELAY LOGS")

    def fill_the_rest(self, directory):
        """A host whose source has stopped first has some space left, and a failover frees relay logs."""
        for node in self.nodes:
            self.shell(node, f"cat /dev/zero >>{directory}/rest || true")
        return check(self, "slave1")

    def test_is_told_in_time_and_ends_as_the_manual_says(self):
        directory = str(pathlib.Path(self.logs).parent)
        calm_down(self, self.nodes)
        self.log_much()
        wait_until_ok(self, "slave1")
        with self.writes(20, patience_ms=2000) as run:
            for node in self.nodes:
                self.shell(node, f"fallocate -l $(($(df -k --output=avail {directory} | tail -1) - 12000))K "
                                 f"{directory}/ballast")
            self.until("the warnings", lambda: self.hosts_that_say("PURGE") == set(self.nodes))
            self.assertLess(free_share(self, "M2", directory), 0.1)
            self.assertRegex(lasting_verdict(self, "slave1", "disk_space"), "^warning: .* would work now")

            self.shell(self.writer(), CHURN.format(200, 20) + " || true")
            self.until("the end of writes", lambda: self.fill_the_rest(directory).startswith("MMM CRITICAL"))
            self.until("full disks", lambda: self.hosts_that_say(f"({self.logs}.NUMBER)") == set(self.nodes))
            for _ in range(LOOKS):
                self.assertEqual(self.hosts_that_say("is full"), set(self.nodes))
            self.say(self.shell("slave1", "mmm_control why || true"))

            way_out = re.search(r"(?s)## A disk is full.*?```sh\n(.*?)```", MANUAL.read_text(encoding="utf-8"))[1]
            for node in self.nodes:
                self.shell(node, way_out.replace("/var/lib/mysql/binlog", self.logs))
            wait_until_ok(self, "slave1", 90)
        self.assert_nothing_lost(run)
        for node in self.nodes:
            files = self.sql(node, "SHOW BINARY LOGS").splitlines()
            self.assertTrue(files[0].split()[0].endswith(".000001"), "the cluster has deleted no log")
            self.sql(node, f"PURGE BINARY LOGS TO '{files[-1].split()[0]}'")
            self.assertFalse(self.shell(node, f"find {directory} -name '*.000001' -type l"))


class OfTheLogsOnMySQL(OfTheData):
    lab_arguments = ("--server", "mysql-8.0", "--layout", "logs", *LOSSLESS)
    logs = "/var/log/mysql/mysql-bin"
