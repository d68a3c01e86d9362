# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What `mmm_control status` shows of a healthy cluster, and while a server hangs."""
import json
import time

from support.cluster import WRITER_IP, ClusterTest, LabError, lab
from support.waiting import wait_until


class Status(ClusterTest):
    def status(self, *options):
        return self.run_on("M1", "mmm_control", "status", *options)

    def wait_until_ok(self):
        """The JSON, as soon as all is well. Scores and addresses follow a moment after the hosts are ONLINE."""
        def when_ok():
            view = json.loads(self.status("--json"))
            return view if view["level"] == "ok" else None
        return wait_until(when_ok, lambda: f"all is well, but:\n{self.status()}", 60, interval=0.5, error=LabError)

    def test_a_healthy_cluster_is_ok_as_text_and_as_json(self):
        writer, other = self.masters()
        view = self.wait_until_ok()
        hosts = {host["name"]: host for host in view["hosts"]}
        self.assertEqual((view["writer"], view["failover"]["outcome"], view["failover"]["to"]), (writer, "survives", other))
        self.assertGreater(view["failover"]["without_writes_ms"], 2000)
        self.assertEqual((view["votes"]["present"], view["fencing"], view["backup_age_seconds"]), (3, "ready", None))
        self.assertIn(f"writer({WRITER_IP})", hosts[writer]["addresses"])
        for name in (other, "slave1"):
            self.assertEqual((hosts[name]["source"], hosts[name]["acknowledging"], hosts[name]["pending_restart"]),
                             (writer, True, []), name)

        text = self.run_on("M1", "mmm_control", "--strict", "status")
        self.say(text)
        self.assertRegex(text, rf"^OK: {writer} is the writer. A failover to {other} would work now. It would take .* \d+ s")
        self.assertRegex(text, rf"\nslave1 +replica +ONLINE +{writer} +\d+ s +yes +MariaDB ")
        self.assertLessEqual(max(map(len, text.splitlines())), 100)
        self.assertNotIn("\033", text)

    def test_when_a_server_hangs_it_is_unknown_and_the_others_are_shown(self):
        self.wait_until_ok()
        type(self).broken = True  # slave1 stays in maintenance, where the cluster does not restart its server
        self.run_on("M1", "pcs", "node", "maintenance", "slave1")
        self.wait("settled")
        began = time.monotonic()
        self.run_on("M1", "true")
        way_into_the_lab = time.monotonic() - began
        lab("mysqld", "slave1", "freeze")
        self.addCleanup(lab, "mysqld", "slave1", "thaw")

        began = time.monotonic()
        view = json.loads(self.status("--json"))
        took = time.monotonic() - began - way_into_the_lab
        self.say(f"{took:.2f} s\n{self.status()}")
        self.assertEqual(view["level"], "warning")
        self.assertEqual({host["name"]: host["answers"] for host in view["hosts"]}, {"M1": True, "M2": True, "slave1": False})
        self.assertRegex(self.status(), r"\nslave1 +replica +\w+ +unknown +unknown +unknown")
        self.assertEqual(self.run_on("M1", "sh", "-c", "mmm_control --strict status >/dev/null; echo $?").strip(), "1")
