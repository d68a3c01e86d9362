# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""An administrator removes the only host that has the last commits. The promotion stays refused until somebody
accepts the loss. The cases that end without a loss are in tests/faults/forgetting.py. The simulation also reinstalls
that host and renames the resource (tests/simulation/refused)."""
import json
import os
import pathlib
import re

from faults.forgetting import (TWO_AND_A_VOTER, await_refusal, is_open, let_the_writer_commit_alone, section,
                               stays_refused)
from faults.scenario import LOSSLESS, MARIADB
from faults.scene import Scene
from faults.two_servers import await_two_copies
from mmmlab.topology import ARBITER
from support.cluster import ClusterTest

RATE = 50  # writes a second


class MissingWitness(ClusterTest):
    def setUp(self):
        super().setUp()
        type(self).broken = True  # each case removes a host
        self.scene = Scene(os.environ["LAB"], self.lab_arguments[1], self.folder, 1, self.nodes)
        self.wait_until_whole()
        self.scene.writer_, self.scene.other = self.masters()
        self.scene.run = self.enterContext(self.writes(RATE))

    def remove_from_the_cluster(self, node, running):
        """What `pcs cluster node remove` does through pcsd."""
        for host in running:
            path = pathlib.Path(self.scene.root(host, "/etc/corosync/corosync.conf"))
            path.write_text(re.sub(rf" *node {{[^}}]*name: {node}\n[^}}]*}}\n", "", path.read_text()))
        self.run_on(running[0], "corosync-cfgtool", "-R")
        self.run_on(running[0], "crm_node", "--force", "--remove", node)
        self.wait_for(f"a configuration without {node}",
                      lambda: f'uname="{node}"' not in section(self, running[0], "nodes"))

    def opens_only_with_an_accepted_loss(self, missing):
        def moves():
            return json.loads(self.run_on(candidate, "mmm_control", "history", "--json"))["moves"]

        candidate = self.scene.other
        stays_refused(self.scene, candidate, missing)
        earlier = moves()
        self.run_on(candidate, "mmm_control", "--strict", "promote", "--accept-loss", candidate)
        self.wait_for(f"{candidate} to open", lambda: is_open(self.scene, candidate))
        move = self.wait_for("the move in the history", lambda: [move for move in moves() if move not in earlier])[-1]
        self.assertEqual(move["to"], candidate)
        self.assertTrue(move["possible_loss"] or move["overrides"], f"the history says that nothing was lost: {move}")


class LoneWriter(MissingWitness):
    """Two servers and a voter."""

    nodes = ("M1", "M2")
    lab_arguments = ("--server", MARIADB, *TWO_AND_A_VOTER)

    def lose_the_lone_writer(self):
        scene = self.scene
        await_two_copies(scene)
        let_the_writer_commit_alone(scene)
        scene.power(scene.writer_, "off")
        await_refusal(scene, scene.other, scene.writer_)
        return scene.writer_, scene.other

    def test_is_removed_from_the_cluster(self):
        scene = self.scene
        scene.move_to(scene.other)  # so the remaining master has the record of an earlier term
        scene.writer_, scene.other = scene.masters()
        writer, other = self.lose_the_lone_writer()
        self.remove_from_the_cluster(writer, (other, ARBITER))
        self.opens_only_with_an_accepted_loss(writer)
        scene.writes_go_on()


class SlaveWithTheLastCommits(MissingWitness):
    """With a second slave and a voter, the cluster keeps its quorum without the writer and the first slave."""

    nodes = ("M1", "M2", "slave1", "slave2")
    options = ("--nodes", ",".join(nodes), "--third-vote", "voter", *LOSSLESS)
    lab_arguments = ("--server", MARIADB, *options)

    def test_is_removed_from_the_cluster(self):
        scene = self.scene
        for node in (scene.other, "slave2"):
            scene.cut_replication(node, scene.writer_, "slave1")
        scene.writes_go_on()
        for node in (scene.writer_, "slave1"):
            scene.power(node, "off")
        self.wait("node=slave1:fenced")
        await_refusal(scene, scene.other, "slave1")
        self.remove_from_the_cluster("slave1", (scene.other, "slave2", ARBITER))
        # After a restart Pacemaker tries the promotion again, with its new list of nodes.
        self.run_on("slave2", "pcs", "node", "standby", scene.other)
        self.wait(f"mysqld={scene.other}:down")
        self.run_on("slave2", "pcs", "node", "unstandby", scene.other)
        self.wait(f"mysqld={scene.other}:up")
        self.opens_only_with_an_accepted_loss("slave1")
        scene.writes_go_on()


class RetiredSlave(MissingWitness):
    """Ordinary work that looks the same: the writer runs on while the slave is removed."""

    nodes = SlaveWithTheLastCommits.nodes
    lab_arguments = SlaveWithTheLastCommits.lab_arguments

    def test_is_not_missed_by_a_later_failover(self):
        scene = self.scene
        self.run_on("slave1", "pcs", "node", "standby", "slave2")
        self.wait("mysqld=slave2:down")
        scene.power("slave2", "off")
        self.wait("node=slave2:fenced")
        self.remove_from_the_cluster("slave2", ("M1", "M2", "slave1", ARBITER))
        # Pacemaker 2.1.5's controllers can miss the removal, and would bring the node back at the next election.
        self.wait_for("controllers without slave2",
                      lambda: "slave2" not in scene.shell("M2", "crm_node --force --remove slave2; crm_node --list"))
        self.wait_for("a term without slave2", lambda: "slave2" not in section(self, "slave1", "nodes"))
        scene.power(scene.writer_, "off")
        self.wait(f"writer={scene.other}")
        scene.writes_go_on()
