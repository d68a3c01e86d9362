# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""fence_mmm as the cluster's fencing device: MMM's kill_host program, believed only when the host is gone."""
import time

from support.cluster import ADDRESSES, WRITER_IP, ClusterTest, LabError, lab

KILL = '#!/bin/sh\necho "$1 $2" >>/var/log/kill_host\nexec /usr/sbin/fence_lab -o off -n "$1"\n'
ON = '#!/bin/sh\nexec /usr/sbin/fence_lab -o on -n "$1"\n'
STATUS = '#!/bin/sh\nexec /usr/sbin/fence_lab -o status -n "$1"\n'
LIE = '#!/bin/sh\nexit 0\n'


class FenceMmm(ClusterTest):
    lab_arguments = ("--durability", "lossless")  # a writer that is cut off acknowledges nothing by itself

    def setUp(self):
        super().setUp()
        for node in ADDRESSES:
            for name, text in (("kill_host", KILL), ("on_host", ON), ("lying_host", LIE), ("host_status", STATUS)):
                self.run_on(node, "sh", "-c", 'printf "%s" "$1" >"$2" && chmod 755 "$2"', "sh", text, f"/usr/sbin/{name}")

    def use(self, program, *options):
        """The device of the documentation in place of the lab's, or of the last test's."""
        self.run_on("slave1", "sh", "-c", "pcs stonith delete power || pcs stonith delete kill")
        self.run_on("slave1", "pcs", "stonith", "create", "kill", "fence_mmm", f"kill_program=/usr/sbin/{program}",
                    "on_program=/usr/sbin/on_host", "timeout=15", *options,
                    "address_map=" + ";".join(f"{name}:{address}" for name, address in ADDRESSES.items()),
                    "witness=" + ",".join(ADDRESSES.values()), f"pcmk_host_list={' '.join(ADDRESSES)}")
        self.wait("settled")

    def test_a_lost_writer_is_killed_and_followed(self):
        self.use("kill_host")
        writer, other = self.masters()
        with self.writes() as run:
            cut = time.time()
            lab("net", writer, "cut")
            self.wait(f"writer={other}")
            self.wait_for_writes(run, time.time())
            self.say(f"host cut off, killed by fence_mmm: {run.interruption(cut):.0f} ms without writes")
            calls = "".join(self.run_on(node, "sh", "-c", "cat /var/log/kill_host || true") for node in (other, "slave1"))
            self.assertIn(f"{writer} 0", calls.splitlines())
            self.assertIn(f"nobody has confirmed that {writer} is off", lab("logs", other))
            lab("net", writer, "heal")
            self.wait_until_whole()
        self.assert_one_writer(other)
        self.assert_nothing_lost(run)

    def test_a_writer_that_is_only_cut_off_is_read_only_before_another_one_opens(self):
        type(self).broken = True  # the writer stays cut off
        self.use("lying_host")
        self.run_on("slave1", "pcs", "resource", "update", "mysql", "lease=25", "--wait")
        writer, other = self.masters()
        self.run_on(writer, "sh", "-c", "kill -STOP $(pidof pacemaker-controld)")  # it would stop the server
        lab("net", writer, "cut")
        self.wait_for("a new writer", lambda: self.sql(other, "SELECT @@global.read_only") == "0", 120)
        self.assertNotEqual(self.run_on(writer, "sh", "-c", "mysql -Ne 'SELECT @@global.read_only' || true").strip(), "0")

    def test_a_status_program_spares_the_wait_for_the_lease(self):
        self.use("kill_host", "status_program=/usr/sbin/host_status", "verify=ping,status")
        writer, other = self.masters()
        before = lab("logs", other).count("nobody has confirmed")
        lab("net", writer, "cut")
        self.wait(f"writer={other}")
        self.assertEqual(lab("logs", other).count("nobody has confirmed"), before)
        lab("net", writer, "heal")
        self.wait_until_whole()

    def test_a_program_that_lies_is_not_believed(self):
        type(self).broken = True  # a fencing has failed
        self.use("lying_host")
        writer, other = self.masters()
        with self.assertRaises(LabError):
            self.run_on(other, "stonith_admin", "--fence", writer, "--timeout", "40")
        self.assertIn("still answers", "".join(lab("logs", node) for node in ADDRESSES))
        # Nobody was promoted beside the one that lives.
        self.assertEqual(self.sql(other, "SELECT @@global.read_only"), "1")
        self.assertIn(f"inet {WRITER_IP}/", self.run_on(writer, "ip", "addr"))


if __name__ == "__main__":
    import unittest
    unittest.main()
