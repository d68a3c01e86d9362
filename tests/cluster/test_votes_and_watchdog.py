# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/fencing.md, typed on fresh hosts: two hosts with a third vote, and fencing by watchdog. The fault catalogue has their
cuts and power losses (tests/faults/third_vote.py)."""
import os
import re
import time
import unittest

from mmmlab import cluster, topology
from support.alarms import move_and_restart_quietly
from support.cluster import REPOSITORY, WRITER_IP
from support.first_steps import DESCRIPTION
from support.restores import in_the_long_run
from support.typed_page import TypedPage

PAGE, SECTION = "fencing.md", "Two hosts and a third vote"
RATE = 50
WATCHDOG = "/etc/lab-watchdog"
# Linux reserves the major number 60 for local use, so no driver answers. The node's sysfs says what a driver would.
MOCK_WATCHDOG = (f"rm -f {WATCHDOG}; mknod {WATCHDOG} c 60 0; mount -t tmpfs mock /sys/dev/char; mkdir /sys/dev/char/60:0; "
                 "echo DEVNAME=watchdog0 >/sys/dev/char/60:0/uevent")
TIMES = ("corosync-cmapctl -g runtime.config.totem.token runtime.config.totem.consensus quorum.device.timeout | cut -d= -f2; "
         "crm_resource --resource mysql --get-parameter lease 2>/dev/null || true")
# Stands in for ipmitool. The file /run/dead-ADDRESS makes a controller silent.
IPMITOOL = '#!/bin/sh\nfor word; do [ ! -e "/run/dead-$word" ] || exec sleep 20; done; echo "Chassis Power is on"\n'


class TwoHosts(TypedPage):
    nodes = ("M1", "M2")


class WithAQuorumDevice(TwoHosts):
    lab_arguments = ("--nodes", "M1,M2", "--third-vote", "device", "--no-configure")

    def device_of(self, text):
        """The lines of a corosync.conf that say how the device votes."""
        names = ("model:", "votes:", "timeout:", "sync_timeout:", "host:", "algorithm:")
        return sorted(line.strip() for line in text.splitlines() if line.strip().startswith(names))

    @in_the_long_run
    def test_fail_over(self):
        for node in self.nodes:
            self.run_on(node, "systemctl", "disable", "--now", "corosync-qdevice")
        # As where the package makes no certificates; Debian's are those of the catalogue's lab.
        self.run_on("arbiter", "systemctl", "disable", "--now", "corosync-qnetd")
        self.make_all_fresh("arbiter")
        self.type_section(PAGE, SECTION)
        of_the_lab = cluster.corosync_conf(topology.build(self.nodes).with_third_vote("device"))
        self.assertEqual(self.device_of(self.run_on("M2", "cat", "/etc/corosync/corosync.conf")), self.device_of(of_the_lab))
        self.assertIn("the cluster exists already", self.run_on("M1", "mmm_config", "cluster"))
        self.wait_until_whole()
        writer, other = self.masters()
        with self.writes(RATE) as run:
            self.run_on("M1", "pcs", "quorum", "device", "remove")
            self.run_on("M1", "mmm_config", "cluster", "--yes")  # as for a cluster that runs and has never had one
            self.wait_for("three votes", lambda: "Total votes:      3" in self.run_on(other, "corosync-quorumtool", "-s"))
            for seconds, times in ((6, "1500 5500 6000 16"), (3, "750 2750 3000")):
                self.shell("M1", f"sed -i 's/^max_silence .*/max_silence {seconds}/' {DESCRIPTION}; mmm_config apply --yes; mmm_config diff")
                self.assertEqual(self.shell("M2", TIMES).split(), times.split())
            self.assertEqual(self.writer(), writer)
            self.lab("power", writer, "off")
            self.wait(f"writer={other}", 90)
            self.wait_for_writes(run, time.time())
        self.assert_nothing_lost(run, [other])


class WithAVoterAndAWatchdog(TwoHosts):
    """sbd and the watchdog are stand-ins (tests/lab/sbd_stand_in); pcs and Pacemaker are real."""

    lab_arguments = ("--nodes", "M1,M2", "--third-vote", "voter", "--no-configure")
    members = ("M1", "M2", "arbiter")

    def install_stand_in(self, node):
        with open(os.path.join(REPOSITORY, "tests", "lab", "sbd_stand_in"), encoding="utf-8") as file:
            self.shell(node, 'mkdir -p /usr/lib/lab; printf %s "$1" >/usr/lib/lab/sbd; chmod 755 /usr/lib/lab/sbd; '
                             'ln -sf /usr/lib/lab/sbd /usr/sbin/sbd; systemctl disable sbd', file.read())
        self.shell(node, MOCK_WATCHDOG)

    def make_the_fencing_device(self):
        """There is none. Instead: apply does not trust a watchdog that is slower than the cluster's wait."""
        self.shell("M1", "sed -i.kept 's/^SBD_WATCHDOG_TIMEOUT=.*/SBD_WATCHDOG_TIMEOUT=30/' /etc/default/sbd")
        status, told = self.told("M1", "mmm_config", "apply", "--yes")
        self.assertEqual(status, 1, told)
        self.assertIn("as fenced after 10 s, but sbd resets it only after 30 s", told)
        self.shell("M1", "mv /etc/default/sbd.kept /etc/default/sbd")

    @in_the_long_run
    def test_fail_over(self):
        self.make_all_fresh("arbiter")
        for node in self.members:
            self.install_stand_in(node)
        options = f"--durability lossless --watchdog {WATCHDOG} --voter"
        self.type_section(PAGE, SECTION, lambda text: text.replace(f"{WRITER_IP} --quorum-device", f"{WRITER_IP} {options}"))
        self.assertIn(f"watchdog                {WATCHDOG}", self.run_on("M2", "cat", DESCRIPTION))
        self.assertEqual([node for node in self.members if "probed" in self.shell(node, "ls /run")], [])
        self.wait_until_whole()
        self.assertIn('mmm_cluster_fencing_works{cluster="mmm-M1",cluster_address="192.168.0.65",resource="mysql"} 1\n', self.run_on("M1", "mmm_metrics"))
        move_and_restart_quietly(self)
        self.assertNotIn("fencing", self.run_on("M1", "mmm_control", "why"))
        writer, other = self.masters()
        with self.writes(RATE, patience_ms=120000) as run:
            self.lab("net", writer, "cut")
            # With lossless a voter that counted as a host would be a gap in the proof.
            self.wait(f"writer={other}", 90)
            # The lease has fenced it, and the watchdog resets it all the same.
            self.wait_for("the watchdog", lambda: re.search(rf"(?m)^{writer} +\S+ +off ", self.lab("status")))
            self.lab("net", writer, "heal")
            self.lab("power", writer, "on")
            self.wait_until_whole()  # commits do not wait for this replica: without_replica=continue
            self.wait_for_writes(run, time.time(), 90)
        self.assert_nothing_lost(run, self.nodes)
        self.lose_the_writer_with_its_controller()

    def lose_the_writer_with_its_controller(self):
        for node in self.members:
            self.shell(node, 'printf %s "$1" >/usr/bin/ipmitool; chmod 755 /usr/bin/ipmitool', IPMITOOL)
        for node in self.members:
            self.shell("M1", f"pcs stonith create power-{node} fence_ipmilan ip={node} username=u password=p pcmk_host_list={node}")
        for command in ("! mmm_config diff", "mmm_config apply --yes"):
            self.assertIn("fencing levels of M2: mmm-lease, then power-M2, then watchdog", self.shell("M1", command))
        self.assertIn("nothing to do", self.shell("M1", "mmm_config apply"))
        self.wait_for("a failover to be possible", lambda: "would work now" in self.told("M1", "mmm_control", "status")[1], 60)
        self.assertNotIn("fencing", self.run_on("M1", "mmm_control", "why"))
        writer, other = self.masters()
        with self.writes(RATE) as run:
            for node in self.members:
                self.shell(node, f"touch /run/dead-{writer}")
            began = time.time()
            self.lab("power", writer, "off")
            self.wait(f"writer={other}", 45)
            self.wait_for_writes(run, time.time())
        print(f"{run.interruption(began):.0f} ms without writes", self.run_on(other, "mmm_control", "history"), sep="\n")
        self.assert_nothing_lost(run, [other])


if __name__ == "__main__":
    unittest.main()
