# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Three masters on their way from MySQL 5.7 to 8.0: the cluster prefers a writer that all can follow."""
import time
import unittest

from support.cluster import ClusterTest

MASTERS = ("M1", "M2", "M3")


class MixedVersions(ClusterTest):
    nodes = MASTERS
    lab_arguments = ("--server", "mysql-5.7", "--durability", "lossless", "--nodes", ",".join(MASTERS),
                     "--masters", ",".join(MASTERS))

    def control(self, *arguments):
        """Both outputs."""
        said = self.run_on("M1", "sh", "-c", '"$@" 2>&1', "sh", "mmm_control", *arguments)
        self.say(f"mmm_control {' '.join(arguments)}\n{said}")
        return said

    def score(self, node):
        return int(self.attribute(node, "master-mysql") or 0)

    def upgrade(self, node):
        self.run_on(node, "pcs", "node", "standby", node)
        self.wait(f"mysqld={node}:down")
        self.lab("upgrade", node, "mysql-8.0")
        self.run_on(node, "pcs", "node", "unstandby", node)
        self.wait(f"mysqld={node}:up", within=180)
        self.wait_until_whole()

    def a_failover_passes_the_newer_master_by(self, writer, newer, older):
        self.wait_for("the older master has the higher score", lambda: self.score(older) > self.score(newer) > 400)
        self.assertIn(f"{newer} (MySQL 8.0)", self.control("why"))
        self.assertIn(f"first upgrade {older} (MySQL 5.7)", self.control("move_role", "writer", newer))
        with self.writes(rate=20) as run:
            self.lab("mysqld", writer, "kill")
            self.wait(f"writer={older}")
            self.wait_for_writes(run, time.time())
            self.wait_until_whole()
        self.assert_nothing_lost(run, MASTERS)

    def a_start_of_all_passes_the_newer_master_by(self, newer):
        self.run_on("M1", "pcs", "resource", "disable", "mysql-clone")
        for node in MASTERS:
            self.wait(f"mysqld={node}:down")
        self.run_on("M1", "pcs", "resource", "enable", "mysql-clone")
        self.wait_until_whole()
        self.assertNotEqual(self.writer(), newer)

    def the_last_move_names_the_old_writer_and_stays(self, writer, newer):
        left_behind = f"{newer} (MySQL 8.0) is not a supported replication source for {writer} (MySQL 5.7)"
        self.assertIn(left_behind, self.control("plan", "move_role", "writer", newer))
        with self.writes(rate=20) as run:
            said = self.control("move_role", "writer", newer)
            self.assertIn(f"OK: Role 'writer' has been moved from '{writer}' to '{newer}'.", said)
            self.assertIn(left_behind, said)
            self.sql(newer, "CREATE TABLE app.newer (c CHAR(1) PRIMARY KEY) COLLATE utf8mb4_0900_ai_ci")  # unknown to 5.7
            self.wait(f"state={writer}:REPLICATION_FAIL")
            self.wait_for("why names the cause", lambda: f"{writer}: does not replicate, and its MySQL 5.7" in self.control("why"))
        self.upgrade(writer)
        self.assertEqual(self.writer(), newer)
        self.assert_nothing_lost(run, MASTERS)
        self.assertNotIn("version", self.control("why"))

    def test_the_newer_master_becomes_the_writer_only_when_an_operator_says_so(self):
        writer = self.writer()
        newer, older = (node for node in MASTERS if node != writer)  # by the list, the newer one would be next
        self.upgrade(newer)
        self.a_failover_passes_the_newer_master_by(writer, newer, older)
        self.a_start_of_all_passes_the_newer_master_by(newer)
        writer = self.writer()
        self.upgrade(next(node for node in MASTERS if node not in (writer, newer)))
        self.the_last_move_names_the_old_writer_and_stays(writer, newer)


if __name__ == "__main__":
    unittest.main()
