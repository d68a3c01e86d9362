# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_config apply takes a master out of a cluster under writes and adds it again, and is killed on the way. Only with
MMM_EVERYTHING=1; test_runbooks.py does it to a slave."""
import time
import unittest

from support.chores import ChoreTest, without_host
from support.cluster import NODES, LabError
from support.restores import in_the_long_run
from support.waiting import patient


@in_the_long_run
class AThirdMaster(ChoreTest):
    nodes = ("M1", "M2", "M3", "slave1")
    lab_arguments = ("--nodes", "M1,M2,slave1,M3", "--masters", "M1,M2,M3", "--durability", "lossless")

    def kill_apply_at(self, step):
        with self.running("M1", "mmm_config", "apply", "--yes") as command:
            command.until(step)
            command.signal("KILL")
        self.wait_for("the end of its step", lambda: not self.run_on(
            "M1", "sh", "-c", "pgrep -f '[/]pcs |^[c]rm_|^[c]ibadmin' || true").strip(), 120)

    def test_leaves_and_joins_while_the_others_go_on(self):
        whole = self.description()
        self.start_pcsd()
        self.control("M1", "move_role", "writer", "M3")
        self.describe(without_host(whole, "M3", "192.168.0.74"))
        with self.assertRaisesRegex(LabError, "M3 is the writer; first run: mmm_control switchover"):
            self.run_on("M1", "mmm_config", "apply", "--yes")
        self.control("M1", "move_role", "writer", "M1")
        self.wait_until_whole()
        before = self.server_starts()
        with self.writes(30) as run:
            began = time.time()
            self.kill_apply_at("wait for the server on M3 to stop")
            self.say(self.run_on("M1", "mmm_config", "apply", "--yes", within=300))
            self.nodes = NODES
            self.assertEqual(list(self.hosts()), list(NODES))
            self.assertIn("nothing to do", self.run_on("M1", "mmm_config", "apply", "--yes"))

            self.describe(whole)
            self.run_on("M3", "mmm_config", "host", "--yes", within=300)
            self.kill_apply_at("start the cluster on M3")
            self.kill_apply_at("copy the data to M3")
            self.say(self.run_on("M1", "mmm_config", "apply", "--yes", within=600))
            self.nodes = type(self).nodes
            self.wait_until_whole()
            self.wait_for_writes(run, time.time())
            self.say(f"{run.interruption(began):.0f} ms without writes")
            self.assertLess(run.interruption(began), patient(3000))
            self.assertIn("nothing to do", self.run_on("M1", "mmm_config", "apply", "--yes"))
            self.assertEqual(self.server_starts(), before)
            self.assertIn("OK: ", self.control("M1", "move_role", "writer", "M3"))
            self.wait_for_writes(run, time.time())
        self.assert_nothing_lost(run, self.nodes)
        self.assertNotRegex(self.run_on("M1", "cibadmin", "--query", "--scope", "configuration"), "mmm-joining|standby")


if __name__ == "__main__":
    unittest.main()
