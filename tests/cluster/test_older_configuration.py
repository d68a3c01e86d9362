# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster that was configured by older documents is told what it lacks, and the commands that it is told work."""
import re

from support.cluster import ClusterTest

OLDER = """pcs property unset load-threshold transition-delay
pcs property set priority-fencing-delay=15s
pcs resource meta writer failure-timeout=
pcs resource meta reader failure-timeout= priority=
pcs resource update writer writer_of=
pcs constraint order promote mysql-clone then start writer symmetrical=false id=late"""
ADDED = {"pcs property set load-threshold=0%", "pcs property set --force transition-delay=60ms", "pcs resource meta writer failure-timeout=20s",
         "pcs resource meta reader failure-timeout=60s", "pcs resource meta mysql priority=1", "pcs resource meta reader priority=0",
         "pcs resource update writer writer_of=mysql && pcs constraint delete late"}


class AnOlderConfiguration(ClusterTest):
    def carry_out(self, commands):
        self.run_on("M1", "sh", "-ec", commands)
        self.run_on("M1", "crm_resource", "--wait", "--timeout", "60")

    def advice(self):
        """What the preflight and `why` advise."""
        preflight = self.run_on("M1", "crm_resource", "--validate=10", "--resource", "mysql")
        self.assertIn("returned 0 (", preflight)
        return (set(re.findall(r"WARNING: the cluster: .*; (pcs .*)", preflight)),
                set(re.findall(r"^cluster: .* Next: (pcs .*)", self.run_on("M1", "mmm_control", "why"), re.MULTILINE)))

    def test_gets_commands_that_bring_it_up_to_date(self):
        type(self).broken = True  # priority-fencing-delay stays
        self.assertEqual(self.advice(), (set(), set()))
        self.carry_out(OLDER)
        self.assertEqual(self.advice(), (ADDED, ADDED))
        self.carry_out("\n".join(sorted(ADDED)))
        self.assertEqual(self.advice(), (set(), set()))

    def test_can_make_its_order_optional_by_hand_or_by_mmm_config(self):
        mandatory = """cibadmin --modify --xml-text '<rsc_order id="demote-then-writer" kind="Mandatory"/>'"""
        self.carry_out(mandatory)
        [command] = re.findall(r"^cluster: .* Next: (cibadmin .*)", self.run_on("M1", "mmm_control", "why"), re.MULTILINE)
        for cure in (command, f"{mandatory}; mmm_config apply --yes"):
            self.carry_out(cure)
            self.assertNotIn("cibadmin", self.run_on("M1", "mmm_control", "why"))
            self.assertIn("nothing to do", self.run_on("M1", "mmm_config", "diff"))


if __name__ == "__main__":
    import unittest
    unittest.main()
