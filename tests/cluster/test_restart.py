# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_control restart and report, and the settings that wait for a restart, under writes. With MMM_EVERYTHING=1 also each
interruption, and MySQL 8.0."""
import json
import time
import unittest
from xml.etree import ElementTree

from support.chores import MYSQL, ChoreTest
from support.cluster import NODES
from support.repeats import repeats_only
from support.restores import in_the_long_run
from support.waiting import patient

SITE = "/etc/mysql/conf.d/site.cnf"
RATE = 40


class Restarts(ChoreTest):
    lab_arguments = ("--durability", "lossless")

    def why(self):
        return self.control("M1", "why")

    def told_as_json(self, node, command, argument):
        told = self.control(node, command, "--json", argument)
        self.assertTrue(told.startswith("{"), told)
        return json.loads(told)

    def assert_nothing_left(self):
        self.wait_until_whole()
        self.assertNotRegex(self.run_on("M1", "cibadmin", "--query", "--scope", "nodes"), "standby|mmm-restart")

    def test_all_servers_get_a_setting_though_the_command_is_killed(self):
        writer, other = self.masters()
        for node in NODES:
            self.wait_for("the options of the start", lambda n=node: "option." in self.run_on(
                n, "sh", "-c", "cat /run/mmm-ha/mysql-mysql.options || true"))
            self.sql(node, "SET GLOBAL net_retry_count = 11")
            self.put(node, SITE, "[mysqld]\nback-log = 77\nnet_retry_count = 11\n", "644")
        self.wait_for("three hosts that wait", lambda: self.why().count("a setting waits for a restart: back_log. ") == 3, 60)
        with self.writes(RATE) as run:
            began = time.time()
            with self.running("slave1", "mmm_control", "restart", "--all") as command:
                command.until(f"{other}: stopping")
                self.wait(f"node={other}:standby")
                command.signal("KILL")
            self.assertIn(f"{other}: its restart has not finished", self.why())
            self.assertIn(f"an earlier restart of {other} has not finished", self.control("M1", "restart", "slave1"))
            told = self.told_as_json(writer, "restart", "--all")
            self.wait_for_writes(run, time.time())
            self.say(f"{run.interruption(began):.0f} ms without writes")
            self.assertLess(run.interruption(began), patient(3000))
        self.assertEqual(told, {"restarted": [other, writer], "restarted_before": ["slave1"], "left": [], "paused": None,
                                "writer": other})
        self.assertEqual({self.sql(node, "SELECT @@back_log") for node in NODES}, {"77"})
        self.assert_nothing_left()
        self.assert_nothing_lost(run)
        self.wait_for("nothing that waits", lambda: "restart" not in self.why())

    @in_the_long_run
    def test_ends_at_a_server_that_does_not_start(self):
        before = self.server_starts()
        with self.writes(RATE) as run:
            with self.running("M1", "mmm_control", "restart", "--all", "--pause") as command:
                command.until("slave1: is stopped")
                self.put("slave1", SITE + "x.cnf", "[mysqld]\nno_such_option = 1\n", "644")
                command.enter()
                told = command.end()[1]
            self.assertRegex(told, "ERROR: Can't restart slave1: the host is not back in service: .*no_such_option")
            self.run_on("slave1", "rm", SITE + "x.cnf")
            self.assertIn("OK: Restarted slave1.", self.control("M2", "restart", "slave1"))
        self.assertEqual([node for node, start in self.server_starts().items() if start != before[node]], ["slave1"])
        self.assert_nothing_left()
        self.assert_nothing_lost(run)

    @in_the_long_run
    def test_a_signal_lets_the_server_come_back_but_not_from_a_pause(self):
        with self.writes(RATE) as run:
            with self.running("M1", "mmm_control", "restart", "slave1") as command:
                command.until("slave1: stopping")
                command.signal("INT")
                self.assertEqual(command.end()[0], 130)
            self.wait("settled")
            self.wait_until_whole()
            with self.running("M1", "mmm_control", "restart", "--pause", "slave1") as command:
                command.until("slave1: is stopped")
                command.signal("TERM")
                status, told = command.end()
            self.assertEqual((status, told.splitlines()[-1]),
                             (143, "PAUSED: slave1 is stopped. Next: mmm_control restart slave1"))
            self.wait("mysqld=slave1:down")
            self.assertIn("OK: Restarted slave1.", self.control("M1", "restart", "slave1"))
        self.assert_nothing_left()
        self.assert_nothing_lost(run)

    def unpack_report(self, node):
        """(what the command told, the files by name)"""
        told = self.told_as_json(node, "report", "/run/report.tar.gz")
        self.assertEqual(self.run_on(node, "stat", "-c", "%a", told["archive"]), "600\n")
        self.run_on(node, "sh", "-ec", "mkdir /run/report; tar -xf /run/report.tar.gz -C /run/report --strip-components=1")
        files = {name: self.run_on(node, "cat", f"/run/report/{name}") for name in self.run_on(node, "ls", "/run/report").split()}
        self.run_on(node, "rm", "-r", "/run/report", "/run/report.tar.gz")
        return told, files

    def test_a_report_has_the_cluster_and_no_password(self):
        for value in ("former&fence", "present<fence"):
            self.run_on("M1", "crm_resource", "--resource", "power", "--meta", "--set-parameter", "password", "--parameter-value", value)
        agents = self.passwords()["mmm_agent"]
        self.run_on("M1", "sh", "-c", 'echo "somebody has typed $1 here" >>/var/log/pacemaker/pacemaker.log', "sh", agents)
        told, files = self.unpack_report("M1")
        self.assertEqual(set(files), {*told["files"], "missing.txt"})
        for name, part in (("versions.txt", "Pacemaker"), ("show.txt", "master/ONLINE"), ("history.txt", "Writer"),
                           ("preflight.txt", "Operation validate"), ("servers.txt", "executed: "), ("server-options.txt", "server_id = "),
                           ("mmm-ha-cluster.conf", "agent_password [removed]"), ("notes-mysql-mysql.state", "writer="),
                           ("log-pacemaker.txt", "somebody has typed [removed] here")):
            self.assertIn(part, files[name], name)
        self.assertEqual(ElementTree.fromstring(files["cib.xml"]).find(".//nvpair[@name='password']").get("value"), "[removed]")
        cluster_password = self.description().split("cluster_password")[1].split()[0]
        for secret in (*self.passwords().values(), cluster_password, "former&", "present<", "present&"):
            self.assertEqual([name for name, text in files.items() if secret in text], [])

    @in_the_long_run
    def test_no_report_has_a_value_of_a_row(self):
        type(self).broken = True
        writer, value = self.writer(), "ann-at-example-org"
        self.sql(writer, "CREATE TABLE app.people (mail VARCHAR(40) PRIMARY KEY)")
        self.wait_for("the table", lambda: self.sql("slave1", "SHOW TABLES FROM app LIKE 'people'"))
        insert = f"INSERT INTO app.people VALUES ('{value}')"
        self.sql("slave1", f"SET sql_log_bin = 0 /*!50708 , GLOBAL super_read_only = 0 */; {insert}")
        self.sql(writer, insert)
        self.wait("state=slave1:REPLICATION_FAIL")
        self.assertIn(value, self.lab("logs", "slave1"))
        _, files = self.unpack_report("slave1")
        self.assertEqual([name for name, text in files.items() if value in text], [])
        self.assertRegex("".join(text for name, text in files.items() if name.startswith(("log-server", "log-mmm-ha"))),
                         r"on table app.people; Duplicate entry \[removed\]")
        self.assertIn("app.people", files["why.txt"])

    @in_the_long_run
    def test_an_interrupted_report_leaves_nothing_and_a_report_needs_no_cluster(self):
        self.run_on("M2", "mkdir", "/run/reports")
        with self.running("M2", "mmm_control", "report", "/run/reports/one") as command:
            self.run_on("M2", "sh", "-c", "until pgrep -f '[p]cs --version|[c]rm_resource --resource' >/dev/null; do sleep 0.01; done; "
                        f"kill -INT {command.pid}")
            self.assertEqual(command.end(), (130, "ERROR: Can't write a report: interrupted.\n"))
        self.assertEqual(self.run_on("M2", "ls", "-A", "/run/reports"), "")
        self.put("M2", "/run/reports/one", "mine")
        self.assertIn("File exists", self.control("M2", "report", "/run/reports/one"))
        self.assertEqual(self.run_on("M2", "cat", "/run/reports/one"), "mine")
        self.run_on("slave1", "systemctl", "stop", "pacemaker")
        told, files = self.unpack_report("slave1")
        self.assertIn("show.txt", [part["name"] for part in told["missing"]])
        self.assertIn("<primitive ", files["cib.xml"])
        self.run_on("slave1", "systemctl", "start", "pacemaker")
        self.wait_until_whole()


@in_the_long_run
@repeats_only("test_all_servers_get_a_setting_though_the_command_is_killed", "test_no_report_has_a_value_of_a_row")
class RestartsOfMysql(Restarts):
    lab_arguments = (*Restarts.lab_arguments, *MYSQL)


if __name__ == "__main__":
    unittest.main()
