# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/load-balancers.md, typed on fresh hosts: a cluster without a floating address, behind Debian's HAProxy. With
MMM_EVERYTHING=1 also the readers, a resource of the writer, and four faults beside a floating address."""
import contextlib
import json
import time
import unittest

from mmmlab import passwords
from mmmlab.lab import Lab
from support import primary_watch
from support.alarms import no_alarm
from support.cluster import ADDRESSES, NODES, WRITER_IP, LabError
from support.crowd import crowd
from support.restores import EVERYTHING
from support.typed_page import BALANCER, TypedPage
from support.waiting import patient

PAGE = "load-balancers.md"
BALANCER_IP = "192.168.0.50"
RATE = 50
ALLOWANCE_MS = 300  # what HAProxy may need more than the floating address
# A hook that keeps what it is told, and then hangs until it is killed.
HOOK = """
printf '#!/bin/sh\\ncat >>/run/mmm-ha-alert/events\\nexec sleep 600\\n' >/usr/local/bin/keep-event
chmod 755 /usr/local/bin/keep-event
install -m 640 -o root -g haclient /dev/null /etc/mmm-ha/alert.cnf
printf '[keep]\\nprogram=/usr/local/bin/keep-event\\ntimeout=5\\n' >/etc/mmm-ha/alert.cnf
systemd-tmpfiles --create mmm-ha-alert.conf
"""
READ = """
import sys, pymysql
connection = pymysql.connect(host=sys.argv[1], port=3307, user="app", password=sys.argv[2])
with connection.cursor() as cursor:
    cursor.execute("SELECT @@hostname")
    print(cursor.fetchone()[0])
"""


class BehindHaproxy(TypedPage):
    lab_arguments = ("--no-configure",)

    def let_m1_be_the_writer(self):
        self.wait_until_whole()
        self.run_on("M1", "mmm_control", "--strict", "move_role", "writer", "M1")
        self.wait_until_whole()

    def begin_to_write_through_haproxy(self):
        self.balanced = self.at_work.enter_context(self.writes(RATE, to=BALANCER_IP))

    def wait_until_m1_is_the_writer(self):
        self.wait_for_writer("M1")
        self.wait_for_writes(self.balanced, time.time())

    def check(self, node, path):
        """The status that HAProxy's host gets."""
        return self.shell(BALANCER, "curl -s -o /dev/null -w '%{http_code}' \"$1\"", f"http://{ADDRESSES[node]}:8008{path}")

    def wait_for_check(self, node, path, status):
        self.wait_for(f"{status} for {path} of {node}", lambda: self.check(node, path) == status)

    def reader(self):
        """The host that answers a new connection to the readers' port."""
        password = passwords.of(Lab.from_environment())["app"]
        with contextlib.suppress(LabError):
            return self.shell(BALANCER, '/usr/bin/python3 -c "$1" "$2" "$3"', READ, BALANCER_IP, password).strip()
        return None

    def events(self, name):
        """What the hooks of all hosts were told."""
        lines = "".join(self.shell(node, "cat /run/mmm-ha-alert/events 2>/dev/null || true") for node in NODES).splitlines()
        return sorted((event for event in map(json.loads, lines) if event["event"] == name), key=lambda event: event["time"])

    def add_a_hook_that_hangs(self):
        for node in NODES:
            self.shell(node, HOOK)
        self.shell("M1", "cibadmin --modify --allow-create --scope=alerts --xml-file=/usr/share/mmm-ha/mmm_alert.xml; "
                         "pcs alert recipient add mmm value=keep")

    def assert_told_without_addresses(self):
        """M1 is the writer again, after a move and a failover."""
        self.assertIn("M1 is the writer.", self.run_on("M2", "mmm_control", "why"))
        self.assertIn("M2", self.run_on("M1", "mmm_control", "--strict", "plan", "move_role", "writer", "M2"))
        metrics = self.run_on("slave1", "mmm_metrics")
        self.assertIn('mmm_host_is_writer{cluster="mmm-M1",cluster_address="192.168.0.65",resource="mysql",host="M1"} 1\n', metrics)
        self.assertIn('mmm_cluster_has_writer{cluster="mmm-M1",cluster_address="192.168.0.65",resource="mysql"} 1\n', metrics)
        self.wait_for("two moves at the hooks", lambda: len(self.events("writer_moved")) >= 2)
        self.assertEqual([(event["from"], event["host"], event["move"]) for event in self.events("writer_moved")],
                         [("M1", "M2", "planned"), ("M2", "M1", "failover")])
        self.assertIn(("M2", "ONLINE"), self.wait_for("states at the hooks", lambda: [
            (event["host"], event["state"]) for event in self.events("state_changed") if event["state"] == "ONLINE"]))

    def assert_reads_go_to_hosts_that_serve(self):
        seen = set()
        self.wait_for("reads of every host", lambda: seen.add(self.reader()) or seen >= set(NODES))
        self.wait_for_check("slave1", "/replica?lag=5", "200")
        self.assertEqual([self.check("M1", path) for path in ("/replica", "/read-only", "/health")], ["503", "200", "200"])
        self.run_on("M1", "mmm_control", "set_offline", "slave1")
        self.wait_for_check("slave1", "/read-only", "503")
        self.assertEqual(self.check("slave1", "/health"), "200")
        self.wait_for("no reads of slave1", lambda: {self.reader() for _ in range(4)} == {"M1", "M2"})
        self.run_on("M1", "mmm_control", "set_online", "slave1")
        self.wait_for_check("slave1", "/read-only", "200")

    def assert_switchovers_cost_no_request(self):
        with crowd(self, "requests", 3, BALANCER_IP) as writes, crowd(self, "page_views", 3, BALANCER_IP, "3307") as reads:
            for host in ("M1", "M2") * 2:
                self.move_away(host)
                self.wait_until_whole()
        self.say(f"four switchovers: {writes}, {reads}")
        self.assertEqual([(each["failed"], each["hanging"]) for each in (writes, reads)], [(0, 0)] * 2)

    def assert_the_resource_is_the_writers(self):
        self.assertIn("192.168.0.80", self.run_on("M2", "ip", "address"))
        self.assertIn('mmm_role_address_info{cluster="mmm-M1",cluster_address="192.168.0.65",resource="mysql",role="writer",address="front",host="M2"} 1\n',
                      self.run_on("M1", "mmm_metrics"))
        self.run_on("M1", "pcs", "resource", "delete", "front")

    def test_leads_to_a_cluster_that_fails_over(self):
        self.make_all_fresh()
        self.type_section(PAGE, "Three hosts behind HAProxy")
        self.add_a_hook_that_hangs()
        watch = primary_watch.PrimaryWatch(NODES)
        self.addCleanup(watch.stop)
        with contextlib.ExitStack() as self.at_work:
            self.type_section(PAGE, "Try a failover")
            self.wait_until_whole()
            self.assert_told_without_addresses()
        self.assert_nothing_lost(self.balanced)
        self.assertEqual(watch.writers(), ["M1", "M2", "M1"])
        if EVERYTHING:
            self.run_on("M1", "pcs", "alert", "delete", "mmm")
            with no_alarm(self):
                self.assert_switchovers_cost_no_request()
            self.assert_reads_go_to_hosts_that_serve()
            self.wait_until_whole()
            self.type_section(PAGE, "Resources that go with the primary")
            self.assert_the_resource_is_the_writers()
            self.assert_maintenance_changes_nothing()
            self.compare_with_a_floating_address()
        self.assertEqual(primary_watch.overlaps(watch.spans), [])
        self.say(f"never two with 200 on /primary in {watch.samples} samples; the writers: {' '.join(watch.writers())}")

    def assert_maintenance_changes_nothing(self):
        """No monitor runs, for longer than a look at a server counts."""
        self.run_on("M1", "pcs", "property", "set", "maintenance-mode=true")
        end = time.monotonic() + 25
        while time.monotonic() < end:
            self.assertEqual([self.check("M2", "/primary"), self.check("slave1", "/replica?lag=5")], ["200", "200"])
        self.run_on("M1", "pcs", "property", "set", "maintenance-mode=false")
        self.wait_until_whole()

    # Each fault meets clients of HAProxy and clients of a floating address at the same time.

    def compare_with_a_floating_address(self):
        self.shell("M1", f"sed -i '/<role writer>/a ips {WRITER_IP}' /etc/mmm-ha/cluster.conf; mmm_config apply --yes; "
                         "pcs resource update mysql flap_count=0")
        self.wait_until_whole()
        faults = {"a planned move": (self.move_away, None),
                  "a killed server": (lambda host: self.lab("mysqld", host, "kill"), None),
                  "a lost host": (lambda host: self.lab("power", host, "off"), ("power", "on")),
                  "a writer that is cut off": (lambda host: self.lab("net", host, "cut"), ("net", "heal"))}
        with self.writes(RATE, to=BALANCER_IP) as balanced, self.writes(RATE) as floating:
            lateness = {name: self.measure(name, *fault, (balanced, floating)) for name, fault in faults.items()}
        self.assert_nothing_lost(balanced)
        self.assert_nothing_lost(floating)
        for name, milliseconds in lateness.items():
            self.assertLess(milliseconds, patient(ALLOWANCE_MS), name)

    def move_away(self, host):
        self.run_on(host, "mmm_control", "--strict", "move_role", "writer", "M2" if host == "M1" else "M1")

    def measure(self, name, fault, repair, runs):
        """How many milliseconds longer the clients of HAProxy were without writes."""
        writer, other = self.masters()
        began = time.time()
        fault(writer)
        self.wait(f"writer={other}")
        opened = time.time()
        for run in runs:
            self.wait_for_writes(run, opened)
        balanced, floating = (run.interruption(began) for run in runs)
        self.say(f"{name}: {balanced:.0f} ms through HAProxy, {floating:.0f} ms through the address")
        if repair:
            self.lab(repair[0], writer, repair[1])
        self.wait_until_whole()
        return balanced - floating


if __name__ == "__main__":
    unittest.main()
