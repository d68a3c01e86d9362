# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The status page of "mmm_metrics --listen" without a browser: its routes, its headers and its JSON."""
import http.client
import json
import os
import re
import socket
import subprocess
import unittest

from support import stage
from support.canned_cluster import HISTORY, CannedCluster
from support.waiting import patient, wait_until

PROGRAM = stage.path("/usr/sbin/mmm_metrics")
FILES = {"/": ("index.html", "text/html"), "/status.css": ("status.css", "text/css"), "/status.js": ("status.js", "text/javascript")}
NO_ACTIONS = "echo '<pacemaker-result><revised_cluster_status><resources/></revised_cluster_status></pacemaker-result>'"


class TheStatusSite(unittest.TestCase):
    def setUp(self):
        self.cluster = CannedCluster(self)
        self.cluster.change("status", "192.168.0.", "127.0.0.")
        self.cluster.install("crm_simulate", NO_ACTIONS)

    def listen(self, max_age=0):
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            self.port = probe.getsockname()[1]
        process = subprocess.Popen([PROGRAM, f"--listen=127.0.0.1:{self.port}", f"--max-age={max_age}"], env=self.cluster.env)
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)
        wait_until(self.is_listening, "mmm_metrics listens")

    def is_listening(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def ask(self, path, method="GET", **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=patient(20))
        self.addCleanup(connection.close)
        connection.request(method, path, headers=headers)
        answer = connection.getresponse()
        return answer.status, answer.headers, answer.read().decode()

    def data(self):
        status, headers, text = self.ask("/status.json")
        self.assertEqual((status, headers.get_content_type()), (200, "application/json"))
        return json.loads(text)

    def forecast(self):
        return wait_until(lambda: self.data()["forecast"], "a forecast", interval=0.05)

    def simulations(self):
        with open(self.cluster.path("calls"), encoding="utf-8") as file:
            return file.read().split().count("crm_simulate")

    def test_serves_its_files_unchanged_and_without_a_look_at_the_cluster(self):
        self.listen()
        for path, (name, kind) in FILES.items():
            status, headers, text = self.ask(path)
            self.assertEqual((status, headers["Content-Type"]), (200, f"{kind}; charset=utf-8"), path)
            with open(os.path.join(stage.REPOSITORY, "snmp", "metrics", "status_page", name), encoding="utf-8") as file:
                self.assertEqual(text, file.read())
        self.assertEqual(self.cluster.looks(), 0)

    def test_lets_the_browser_run_only_its_own_script(self):
        self.listen()
        for path in (*FILES, "/status.json", "/other"):
            headers = self.ask(path)[1]
            for rule in ("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'", "require-trusted-types-for 'script'"):
                self.assertIn(rule, headers["Content-Security-Policy"].split("; "))
            self.assertEqual((headers["X-Content-Type-Options"], headers["Cache-Control"]), ("nosniff", "no-store"))
        self.assertNotRegex(self.ask("/status.js")[2], r"innerHTML|outerHTML|insertAdjacentHTML|document\.write|\beval\b")
        addresses = {found for path in FILES for found in re.findall(r"https?://[^\"' ]+", self.ask(path)[2])}
        self.assertEqual(addresses, {"http://www.w3.org/2000/svg"})  # a namespace, which nobody fetches

    def test_is_read_only_and_has_no_other_paths(self):
        self.listen()
        self.assertEqual(self.ask("/status.json", "POST")[0], 405)
        for path in ("/index.html", "/status.json/", "/files.cpp.in"):
            self.assertEqual(self.ask(path)[0], 404, path)

    def test_is_refused_under_the_name_of_another_site_but_the_metrics_are_not(self):
        self.listen(max_age=30)
        for host in ("localhost", "LOCALHOST:8080", "127.0.0.1:1", "[::1]:9867"):
            self.assertEqual(self.ask("/status.json", Host=host)[0], 200, host)
        for host in ("example.org", "localhost.example.org:9867", "127.0.0.1.example.org", "[", ":9867"):
            self.assertEqual([self.ask(path, Host=host)[0] for path in ("/", "/status.json", "/metrics")], [403, 403, 200], host)

    def test_has_the_hosts_and_the_history_of_the_snapshot_of_the_metrics(self):
        self.cluster.write("mysql-mysql.history", HISTORY.replace("who=cluster from=M1", 'who=<b>"x"%0A from=M1'))
        self.listen(max_age=60)
        data = self.data()
        self.assertIn(f'mmm_snapshot_timestamp_seconds{{cluster="mmm",resource="mysql"}} {data["status"]["taken_at"]}\n', self.ask("/metrics")[2])
        self.assertEqual(self.cluster.looks(), 1)
        self.assertEqual(data["status"]["writer"], "M2")
        self.assertEqual([host["name"] for host in data["status"]["hosts"]], ["M1", "M2", "slave1"])
        self.assertLessEqual({"State", "Lag"}, set(data["table"]["columns"]))  # the script takes these two by their names
        self.assertEqual([cell["text"] for cell in data["table"]["rows"][1][:3]], ["M2", "writer", "ONLINE"])
        self.assertIn("Fencing", [fact["label"] for fact in data["facts"]])
        self.assertIn("no monitoring account", str(data["status"]["warnings"]))
        self.assertEqual(data["history"]["moves"][-1], {
            "time_ms": 1763719320250, "kind": "failover", "from": "M1", "to": "M2", "who": '<b>"x"\n', "interruption_ms": 2345,
            "possible_loss": ["M1 may have had more"], "settled": None, "overrides": []})

    def test_says_why_a_server_was_not_read_and_never_the_password(self):
        self.cluster.write("monitor.cnf", "[mmm_monitor]\npassword=S3cret\n", 0o640)
        self.listen(max_age=60)
        self.forecast()
        text = self.ask("/status.json")[2]
        self.assertIn("127.0.0.65:3306", text)
        self.assertNotIn("S3cret", text)

    def test_of_a_dead_cluster_has_only_the_cause_and_the_history(self):
        self.cluster.write("mysql-mysql.history", HISTORY)
        self.listen()
        self.forecast()
        self.cluster.dies()
        data = self.data()
        self.assertEqual((data["status"]["reachable"], data["table"]["rows"], data["forecast"]), (False, [], None))
        self.assertTrue(data["status"]["warnings"])
        self.assertEqual(len(data["history"]["moves"]), 2)

    def test_runs_the_scheduler_once_for_each_host_and_only_for_the_page(self):
        self.listen()
        self.ask("/metrics")
        self.assertEqual(self.simulations(), 0)
        self.assertEqual([loss["lost"] for loss in self.forecast()["losses"]], ["M2", "M1", "slave1"])
        for _ in range(4):
            self.data()
        self.assertEqual(self.simulations(), 3)

    def test_answers_while_the_scheduler_works(self):
        self.cluster.write("busy", "")
        self.cluster.install("crm_simulate", f'while [ -e "$here/busy" ]; do sleep 0.05; done; {NO_ACTIONS}')
        self.listen()
        self.assertIsNone(self.data()["forecast"])
        wait_until(self.simulations, "the scheduler runs")
        self.assertEqual(self.ask("/metrics")[0], 200)
        self.assertIsNone(self.data()["forecast"])
        os.remove(self.cluster.path("busy"))
        self.assertEqual(len(self.forecast()["losses"]), 3)

    def test_drops_the_forecast_when_a_host_is_lost(self):
        self.listen()
        self.forecast()
        self.cluster.is_in("fenced")
        self.assertIsNone(self.data()["forecast"])
        self.assertEqual(sorted(loss["lost"] for loss in self.forecast()["losses"]), ["M2", "slave1"])


if __name__ == "__main__":
    unittest.main()
