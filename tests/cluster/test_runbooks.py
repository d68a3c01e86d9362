# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/runbooks.md, command by command: each does what the page says, and prints what it shows."""
import os
import re
import shlex
import time
import unittest

from support.chores import DESCRIPTION, ChoreTest, without_host
from support.cluster import NODES, REPOSITORY, lab
from support.documents import Command, is_as_shown, sections
from support.restores import in_the_long_run
from support.sshd import give_ssh
from support.waiting import patient

PAGE = os.path.join(REPOSITORY, "docs", "runbooks.md")
# What changes nothing is repeated until it prints what the page shows.
LOOKS = ("mmm_control show", "mmm_control checks", "mmm_control plan", "mmm_control why")
LOOK_SECONDS = 120
INSTALLED = "/usr/lib/ocf/resource.d/mmm/* /usr/lib/mmm-ha/* /usr/sbin/mmm_* /usr/sbin/fence_mmm"


def runbooks():
    with open(PAGE, encoding="utf-8") as file:
        return sections(file.read())


class Runbooks(ChoreTest):
    def setUp(self):
        super().setUp()
        if self.writer() != "M1":
            self.run_on("M1", "mmm_control", "move_role", "writer", "M1")
            self.wait_until_whole()

    def follow(self, name):
        self.type_all(name)
        self.wait_until_whole()

    def type_all(self, name):
        for step in runbooks()[name]:
            if isinstance(step, Command):
                self.type(step)
            else:
                getattr(self, "lab_" + re.sub(r"\W+", "_", step.name))()

    def type(self, command):
        if command.text.startswith(LOOKS):
            self.look(command)
        else:
            printed = self.run_on(command.host, "sh", "-c", f"{command.text} 2>&1", within=300).splitlines()
            if command.printed:
                self.assertTrue(is_as_shown(command.printed, printed), f"{command.host}# {command.text}: {printed}")

    def look(self, command):
        printed = None

        def as_shown():
            nonlocal printed
            printed = self.run_on(command.host, *shlex.split(command.text)).splitlines()
            return is_as_shown(command.printed, printed)
        try:
            self.wait_for(command.text, as_shown, LOOK_SECONDS)
        except AssertionError as error:
            raise AssertionError(f"{command.host}# {command.text}: {printed}") from error


class TheRunbooks(Runbooks):
    @in_the_long_run
    def test_a_drill(self):
        self.follow("A drill")
        self.assertIn("failover", self.run_on("M1", "mmm_control", "history", "--last", "2"))

    def lab_an_account_for_the_probe(self):
        self.sql("M1", "CREATE USER mmm_drill IDENTIFIED BY 'probe'; "
                       "GRANT CREATE, DROP, INSERT, SELECT, UPDATE ON app.mmm_drill TO mmm_drill")
        self.run_on("M1", "sh", "-c", "umask 77; printf '[client]\\nuser=mmm_drill\\npassword=probe\\ndatabase=app\\n' >/etc/mmm-ha/drill.cnf")

    def test_planned_maintenance_of_a_host(self):
        with self.writes() as run:
            self.follow("Planned maintenance of a host")
            self.wait_for_writes(run, time.time())
        self.assert_one_writer("M1")
        self.assert_nothing_lost(run)

    def lab_reboot_M1(self):
        lab("power", "M1", "off")
        self.wait("node=M1:fenced")  # else the fencing that is on its way ends what has just booted
        lab("power", "M1", "on")
        self.wait("node=M1:standby")

    @in_the_long_run  # test_restart.py has the same command
    def test_restarting_all_servers(self):
        self.follow("Restarting all servers")
        self.assert_one_writer("M2")

    def test_rolling_upgrade_of_the_database(self):
        before = self.server_starts()
        self.follow("Rolling upgrade of the database")
        after = self.server_starts()
        self.assertEqual([node for node in NODES if before[node] != after[node]], ["slave1"])

    def test_rolling_upgrade_of_mmm_ha(self):
        self.before = self.server_starts()
        self.daemons = {node: self.daemon_of(node) for node in NODES}
        with self.writes() as run:
            began = time.time()
            self.follow("Rolling upgrade of mmm-ha")
            self.wait_for_writes(run, time.time())
            self.assertLess(run.interruption(began), patient(2000))
        self.assert_nothing_lost(run)
        for node in NODES:
            self.assertEqual(lab("logs", node).count(" was upgraded: starting the new one"), 1, node)

    def lab_install_the_new_programs(self):
        """As dpkg does it: unpacked beside the old one, and renamed over it, while it runs."""
        for node in NODES:
            self.run_on(node, "sh", "-ec", f'for p in {INSTALLED}; do cp -p "$p" "$p.dpkg-new"; mv "$p.dpkg-new" "$p"; done')

    def lab_the_servers_are_the_same(self):
        self.assertEqual(self.server_starts(), self.before)
        for node in NODES:
            self.wait_for("another mmm_mond", lambda n=node: self.daemon_of(n) not in ("", self.daemons[n]))

    def daemon_of(self, node):
        return self.run_on(node, "sh", "-c", "pgrep -x mmm_mond || true").strip()

    def test_replacing_a_master(self):
        self.follow("Replacing a master")
        self.assert_one_writer("M2")

    def lab_a_new_machine_for_M2(self):
        self.start_pcsd()
        give_ssh(self, "M1")
        self.make_new_machine("M2")

    def test_recovering_a_quarantined_host(self):
        self.follow("Recovering a quarantined host")
        self.assert_one_writer("M2")
        self.assertEqual({self.sql(node, "SELECT COUNT(*) FROM app.stranded") for node in NODES}, {"0"})

    def lab_strand_a_transaction_on_M1(self):
        self.sql("M1", "CREATE OR REPLACE TABLE app.stranded (id INT PRIMARY KEY)")
        self.run_on("M1", "pcs", "resource", "update", "mysql", "durability=available")
        self.wait("settled")
        self.strand("INSERT INTO app.stranded VALUES (42)")
        self.run_on("M2", "pcs", "resource", "update", "mysql", "durability=lossless")
        self.write_login("M1")

    def test_total_power_loss(self):
        with self.writes() as run:
            self.wait_for_writes(run, time.time())
        self.follow("Total power loss")
        self.assert_one_writer("M1")
        self.assert_nothing_lost(run)

    def lab_no_power_and_power_again(self):
        for power in ("off", "on"):
            for node in NODES:
                lab("power", node, power)


class ANewSlave(Runbooks):
    nodes = (*NODES, "slave2")
    lab_arguments = ("--nodes", ",".join(nodes))

    def setUp(self):
        super().setUp()
        self.with_slave2 = self.description()
        give_ssh(self, "M1")
        self.start_pcsd()

    def test_adding_a_slave(self):
        """The lab has made slave2 a node, so it leaves first."""
        before = self.server_starts()
        with self.writes() as run:
            self.type_all("Removing a slave")  # the lab would not call a cluster without slave2 whole
            self.assertNotIn("slave2", self.show() + self.run_on("M1", "cat", "/etc/corosync/corosync.conf"))
            self.follow("Adding a slave")
            self.wait_for_writes(run, time.time())
        self.assert_nothing_lost(run, self.nodes)
        self.assertEqual(self.server_starts(), before)

    def lab_forget_slave2(self):
        self.put("M1", DESCRIPTION, without_host(self.with_slave2, "slave2", "192.168.0.74"))

    def lab_describe_slave2(self):
        self.make_new_machine("slave2")
        self.put("M1", DESCRIPTION, self.with_slave2)


@in_the_long_run
class AMovedHost(Runbooks):
    lab_arguments = ("--durability", "lossless")

    def test_another_address_for_a_host(self):
        self.start_pcsd()
        self.run_on("M1", "sh", "-c", "sed -n 's/^cluster_password *//p' /etc/mmm-ha/cluster.conf | pcs host auth -u hacluster M1 M2 slave1")
        self.before_the_move = self.description()
        self.describe(self.before_the_move.replace("192.168.0.66", "192.168.0.80"))
        for command in (["diff"], ["apply", "--yes"]):
            with self.assertRaisesRegex(AssertionError, "but Corosync has 192.168.0.66"):
                self.run_on("M1", "mmm_config", *command)
        with self.writes(20) as run:
            self.type_all("Another address for a host")
            self.assertIn("nothing to do", self.run_on("M2", "mmm_config", "diff"))
            self.wait_for("the ring", lambda: "192.168.0.80" in self.sql("M1", "SHOW SLAVE STATUS"), 60)
            self.wait_for("a failover to be possible", lambda: "would work now" in self.control("M1", "status"), 60)
            lab("power", "M1", "off")
            self.wait_for_writes(run, time.time(), 90)
        self.assert_nothing_lost(run, ["M2"])

    def lab_announce_the_address(self):
        self.describe(f"account_addresses 192.168.0.80\n{self.before_the_move}")

    def lab_renumber_M2(self):
        self.describe(self.description().replace("192.168.0.66", "192.168.0.80"))
        self.run_on("M2", "sh", "-ec", "ip address del 192.168.0.66/24 dev eth0; ip address add 192.168.0.80/24 dev eth0")
        for node in NODES:
            self.run_on(node, "sed", "-i", "s/192.168.0.66/192.168.0.80/", "/etc/hosts")


class ThePage(unittest.TestCase):
    def test_has_a_test_for_each_runbook(self):
        tests = {name for name in dir(TheRunbooks) + dir(ANewSlave) + dir(AMovedHost) if name.startswith("test_")}
        tests.add("test_removing_a_slave")  # is the first half of adding one
        tests.add("test_leaving_mmm_ha")  # is in test_leave.py
        self.assertGreater(len(runbooks()), 6)
        for name in runbooks():
            self.assertIn("test_" + re.sub(r"\W+", "_", name.lower()), tests)


if __name__ == "__main__":
    unittest.main()
