# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_config leave under writes. With MMM_EVERYTHING=1 it is also refused, killed, and undone."""
import json
import pathlib
import time

from support.chores import MYSQL, ChoreTest
from support.cluster import ADDRESSES, NODES, REPOSITORY, LabError
from support.documents import is_as_shown, sections
from support.first_steps import on_all
from support.restores import in_the_long_run

RATE = 20


class Leaving(ChoreTest):
    lab_arguments = ("--durability", "lossless")
    unit = "mariadb"

    def leave(self, *options):
        return self.run_on("slave1", "mmm_config", "leave", *options, within=300)

    def assert_plain(self, writer):
        for node in NODES:
            self.run_on(node, "systemctl", "is-active", self.unit)
            self.assertEqual(self.sql(node, "SELECT @@read_only, @@event_scheduler").split(),
                             ["0", "ON"] if node == writer else ["1", "OFF"])
            if node != writer:
                self.assert_replicates(node, writer)
        self.assertEqual(self.sql(writer, "SHOW SLAVE STATUS"), "")
        with self.writes(RATE, to=ADDRESSES[writer]) as run:
            self.wait_for_writes(run, time.time())
        self.assert_nothing_lost(run)


class AHealthyCluster(Leaving):
    lab_arguments = (*Leaving.lab_arguments, "--timing", "product", "--fencing", "lease")

    def test_becomes_plain_replication_under_writes(self):
        writer = self.writer()
        with self.writes(RATE) as run:
            self.assertIn(f"clients must now write to {writer} ({ADDRESSES[writer]}, port 3306)", self.leave("--yes"))
        self.assert_plain(writer)
        self.assert_nothing_lost(run)
        configuration = self.run_on("M1", "cibadmin", "--query", "--scope", "configuration")
        self.assertNotRegex(configuration, 'provider="mmm"|fence_mmm')
        self.assertNotIn("mmm_lease", self.run_on(writer, "nft", "list", "tables"))


@in_the_long_run
class LeavingMariadb(Leaving):
    def assert_refused(self, reason, *options):
        before = self.server_starts()
        with self.assertRaisesRegex(LabError, reason):
            self.leave(*options)
        self.assertEqual(self.server_starts(), before)
        self.assertNotIn("mmm-leave", self.configuration())

    def configuration(self):
        return self.run_on("M1", "cibadmin", "--query", "--scope", "configuration")

    def try_too_early(self):
        self.assertTrue(json.loads(self.leave("--dry-run", "--json"))["changed"])
        self.assert_refused("add --yes")
        self.run_on("M1", "pcs", "constraint", "order", "writer", "then", "web", "kind=Optional", "id=web-last")
        self.assert_refused("first: pcs constraint delete web-last", "--yes")
        self.run_on("M1", "pcs", "constraint", "delete", "web-last")
        self.sql("slave1", "STOP SLAVE")
        self.assert_refused("slave1: it does not replicate from the writer", "--yes")
        self.sql("slave1", "START SLAVE")

    def kill_leave_when(self, is_reached):
        with self.running("slave1", "mmm_config", "leave", "--yes") as command:
            self.wait_for("the step", lambda: is_reached() or command.process.poll() is not None, 120)
            if command.process.poll() is not None:
                self.fail(command.end())
            command.signal("KILL")

    def reboot_all(self):
        """The lab's nodes start no server by themselves, so this does what systemd would."""
        for power in ("off", "on"):
            for node in NODES:
                self.lab("power", node, power)
        boot = f"systemctl is-enabled {self.unit}; systemctl start {self.unit}"
        on_all(lambda node: self.run_on(node, "sh", "-ec", boot))

    def come_back(self):
        with self.assertRaisesRegex(LabError, "have been handed back to systemd"):
            self.run_on("M1", "mmm_config", "apply", "--yes")
        for node in NODES:
            self.run_on(node, "mmm_config", "host", "--yes", within=300)
        self.assertIn("clients can write", self.run_on("M1", "mmm_config", "apply", "--yes", "--wait", within=400))
        self.wait_until_whole()
        self.run_on("M1", "mmm_control", "restart", "--all", within=400)
        self.wait_until_whole()
        for node in NODES:
            self.assertIn("mmm-ha.init.sql", self.sql(node, "SELECT @@init_file"))

    def test_loses_no_commit_and_outlasts_a_reboot(self):
        self.run_on("M1", *"pcs resource create web ocf:pacemaker:Dummy meta resource-stickiness=INFINITY".split())
        self.control("M1", "move_role", "writer", "M2")
        self.wait_until_whole()
        self.try_too_early()
        with self.writes(RATE) as run:
            self.kill_leave_when(lambda: 'value="Stopped"' in self.configuration())
            self.kill_leave_when(lambda: 'value="leave"' in self.configuration())
            self.assertIn("clients must now write to M2 (192.168.0.66, port 3306)", self.leave("--yes"))
        self.assert_plain("M2")
        self.assert_nothing_lost(run)
        self.assertFalse(json.loads(self.leave("--yes", "--json"))["changed"])
        self.assertNotRegex(self.configuration(), 'provider="mmm"|mmm-writer|mmm-term')
        self.assertIn("is running on", self.run_on("M1", "crm_resource", "--resource", "web", "--locate"))
        self.assertNotIn("Result of stop operation for web", self.lab("logs"))

        self.come_back()
        self.control("M1", "move_role", "writer", "M1")
        self.wait_until_whole()
        typed, = sections(pathlib.Path(REPOSITORY, "docs", "runbooks.md").read_text(encoding="utf-8"))["Leaving mmm-ha"]
        with self.writes(RATE) as run:
            printed = self.run_on(typed.host, *typed.text.split(), within=300)
        self.assertTrue(is_as_shown(typed.printed, printed.splitlines()), printed)
        self.reboot_all()
        self.assert_plain("M1")
        self.assert_nothing_lost(run)


@in_the_long_run
class LeavingMysql(LeavingMariadb):
    lab_arguments = (*LeavingMariadb.lab_arguments, *MYSQL)
    unit = "mysql"
