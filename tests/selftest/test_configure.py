# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands, corosync.conf and the nft rules that a topology leads to."""
import dataclasses
import unittest

from mmmlab import cluster, configure, faults, hosts, servers, topology
from mmmlab.base import UsageError

APPLY = ["mmm_config", "apply", "--yes"]


class Commands(unittest.TestCase):
    def test_describe_the_cluster_as_the_documents_do(self):
        self.assertEqual(" ".join(hosts.new_arguments(topology.build(["M1", "M2", "slave1"]))),
                         "--masters M1=192.168.0.65,M2=192.168.0.66 --slaves slave1=192.168.0.67 --writer 192.168.0.70 "
                         "--readers 192.168.0.71,192.168.0.72,192.168.0.73")

    def test_ask_for_available_where_the_server_has_no_semi_sync(self):
        shape = topology.build(["M1", "M2"], server="mysql-5.6")
        self.assertEqual(hosts.new_arguments(shape)[-2:], ["--durability", "available"])

    def test_add_nothing_but_a_fencing_device(self):
        shape = topology.build(["a", "b"], durability="lossless")
        self.assertEqual(configure.commands(shape), [configure.device(shape), APPLY])

    def test_add_what_the_files_cannot_say_before_anything_starts(self):
        shape = topology.build(["a", "b"], durability="lossless", params=["max_backlog=9"])
        _, hold, applied, update, release = configure.commands(dataclasses.replace(shape, by_mmm_config=True))
        self.assertEqual((hold[-1], applied, release[-1]), ("true", APPLY, "--delete"))
        self.assertEqual(update[3:], ["mysql", "durability=lossless", "max_backlog=9"])


class Files(unittest.TestCase):
    def test_two_node_only_with_two_nodes(self):
        two, three = (cluster.corosync_conf(topology.build(n)) for n in (["a", "b"], ["a", "b", "c"]))
        self.assertIn("two_node: 1", two)
        self.assertNotIn("two_node", three)
        self.assertIn("sched_rr: no", three)

    def test_unknown_server(self):
        with self.assertRaisesRegex(UsageError, "not supported yet"):
            servers.kind("oracle-19")


class NetworkRules(unittest.TestCase):
    NONE = {"cut": [], "cut_from": [], "loss": {}, "delay": {}}

    def test_no_fault_no_drop(self):
        self.assertNotIn("drop", faults.rules(self.NONE))

    def test_cut_goes_both_ways(self):
        rules = faults.rules({**self.NONE, "cut": ["M1"]})
        self.assertIn('iifname "p-M1" drop', rules)
        self.assertIn('oifname "p-M1" drop', rules)

    def test_cut_from_names_both_ports(self):
        rules = faults.rules({**self.NONE, "cut_from": [["M1", "M2"]]})
        self.assertIn('iifname "p-M1" oifname "p-M2" drop', rules)
        self.assertIn('iifname "p-M2" oifname "p-M1" drop', rules)

    def test_a_delayed_host_is_behind_the_relay(self):
        rules = faults.rules({**self.NONE, "delay": {"M1": 5}, "loss": {"M1": 2.5}})
        self.assertIn('iifname "d-M1" numgen random mod 10000 < 250 drop', rules)


if __name__ == "__main__":
    unittest.main()
