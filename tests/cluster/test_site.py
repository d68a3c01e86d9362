# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster as a site has it: MySQL 8.0, hosts with their domain in their names, files in other places."""
import time
import unittest

from support.cluster import ClusterTest


class ASite(ClusterTest):
    nodes = ("db1.example.com", "db2.example.com", "db3.example.com")
    lab_arguments = ("--server", "mysql-8.0", "--durability", "lossless", "--layout", "--nodes", ",".join(nodes))

    def preflight(self, node):
        return self.run_on(node, "sh", "-c", "crm_resource --resource mysql --validate=10 2>&1")

    def test_is_set_up_as_a_real_host(self):
        node = self.nodes[2]
        self.assertEqual(self.sql(node, "SELECT @@log_bin_basename, @@relay_log_basename").split(),
                         ["/var/log/mysql/mysql-bin", "/var/log/mysql/mysql-relay-bin"])
        self.assertRegex(self.run_on(node, "sh", "-c", "cat /proc/$(pidof pacemaker-execd)/limits"), r"Max open files +1024 ")
        self.assertIn("Access denied", self.run_on(node, "sh", "-c", "HOME=/ mysql -e 'DO 1' 2>&1; true"))
        steps = self.run_on(node, "mmm_config", "host", "--dry-run").splitlines()[1:]
        self.assertEqual([step for step in steps if "pcs" not in step], [])  # the lab's cluster is made without pcs
        told = self.preflight(node)
        self.assertIn("returned 0 (", told)
        self.assertNotIn("WARNING", told)

    def test_moves_and_fails_over(self):
        writer, other = self.masters()
        with self.writes() as run:
            self.assertRegex(self.run_on(other, "mmm_control", "move_role", "writer", other), "^OK: ")
            self.wait("settled")
            self.wait_for_writes(run, time.time())
            self.lab("power", other, "off")
            self.wait(f"writer={writer}")
            self.wait_for_writes(run, time.time())
        self.assert_nothing_lost(run, (writer, self.nodes[2]))
        type(self).broken = True

    def test_is_told_how_to_load_the_plugin_clone_without_closing_the_writer(self):
        writer, other = self.masters()
        for node, closed in ((writer, "0"), (other, "1")):
            self.sql(node, f"SET GLOBAL super_read_only = 0; UNINSTALL PLUGIN clone; SET GLOBAL super_read_only = {closed}")
            warning = next(line for line in self.preflight(node).splitlines() if 'the plugin "clone" is not loaded' in line)
            self.sql(node, warning.partition("run this SQL as root: ")[2])
            self.assertEqual(self.sql(node, "SELECT @@super_read_only, @@read_only, @@clone_buffer_size > 0").split(),
                             [closed, closed, "1"])
        self.assertEqual(self.writer(), writer)


if __name__ == "__main__":
    unittest.main()
