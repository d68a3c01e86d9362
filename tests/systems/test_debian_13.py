# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters of Debian 13, with its Pacemaker 3 and MariaDB 11.8, and the way there from Debian 12. Without the programs of
`tests/build debian-13` a short test runs those of this machine there."""
import json
import os
import subprocess
import time
import unittest

import pytest

from support.cluster import NODES, REPOSITORY, ClusterTest, lab
from support.stage import STAGE

SYSTEM = "debian-13"
LOSSLESS = ("--durability", "lossless")
IS_BUILT = os.path.isdir(f"{STAGE.rstrip('/')}-{SYSTEM}")
MOVES = 10 if IS_BUILT else 2


@pytest.fixture(scope="module", autouse=True)
def system_and_stage(tmp_path_factory):
    """The system is got first, which takes longer than a lab may. The lab looks for its stage by its name; our programs find
    libraries of the same names there."""
    subprocess.run([os.path.join(REPOSITORY, "tests", "lab", "in-system"), SYSTEM, "true"], check=True)
    with pytest.MonkeyPatch.context() as patch:
        if not IS_BUILT:
            folder = tmp_path_factory.mktemp("stages")
            for name in ("stage", f"stage-{SYSTEM}"):
                os.symlink(os.path.abspath(STAGE), folder / name)
            patch.setenv("MMM_STAGE", str(folder / "stage"))
        yield


class SystemTest(ClusterTest):
    """What is done to a cluster under writes, whatever its hosts run."""

    def release_of(self, node):
        return self.run_on(node, "sh", "-c", ". /etc/os-release; echo $VERSION_ID").strip()

    def move(self, host):
        self.assertIn(f" to '{host}'.", self.run_on(host, "mmm_control", "move_role", "writer", host))
        self.wait(f"writer={host}")

    def lose(self, run, what, away, back):
        """The writer's server or host: the other master takes over, and all is whole again."""
        writer, other = self.masters()
        began = time.time()
        lab(what, writer, away)
        self.wait(f"writer={other}")
        self.wait_for_writes(run, began)
        lab(what, writer, back)
        self.wait_until_whole()
        self.say(f"{what} {away}: {run.interruption(began):.0f} ms without writes")


class OnDebian13(SystemTest):
    """The cluster's usual troubles."""

    lab_arguments = ("--system", SYSTEM, *LOSSLESS)

    def test_status_foretells_a_failover(self):
        def verdict():
            return self.run_on("slave1", "sh", "-c", "mmm_control status --check || true")

        def forecast(*lost):
            return json.loads(self.run_on("slave1", "mmm_control", "plan", "lose", "--json", *lost))["forecasts"][0]

        self.assertIn("Pacemaker 3.", self.run_on("M1", "pacemakerd", "--version"))
        with self.writes() as run:
            writer, other = self.masters()
            self.wait_for(lambda: f"the status OK: {verdict()}", lambda: verdict().startswith("MMM OK"))
            self.assertEqual(forecast(writer)["outcome"], "survives")
            self.assertEqual(forecast(writer)["fenced"], [writer])
            self.assertEqual(forecast(other, "slave1")["outcome"], "stops")
            self.lose(run, "power", "off", "on")
        self.assert_nothing_lost(run)

    def test_the_writer_moves_and_is_lost(self):
        self.assertEqual({self.release_of(node) for node in NODES}, {"13"})
        self.assertIn("Pacemaker 3.", self.run_on("M1", "pacemakerd", "--version"))
        with self.writes() as run:
            writer, other = self.masters()
            for host in MOVES // 2 * (other, writer):
                self.move(host)
                self.wait("settled")
            self.lose(run, "mysqld", "kill", "start")
            self.lose(run, "power", "off", "on")
        self.assert_nothing_lost(run)
        if IS_BUILT:  # without the broker, cibadmin records the terms
            self.assertNotRegex(lab("logs"), "starting an election after .* triggered by (mmm_broker|crm_attribute)")
        self.assertNotIn("Warning", self.run_on("M1", "mmm_control", "show"))


@unittest.skipUnless(IS_BUILT, f"needs the programs of `tests/build {SYSTEM}`, which takes minutes")
class FromDebian12To13(SystemTest):
    """docs/runbooks.md, rolling upgrade: one host after the other, the writer last."""

    lab_arguments = LOSSLESS

    def test_one_host_after_the_other_under_writes(self):
        with self.writes() as run:
            first, second = self.masters()
            for node in ("slave1", second, first):
                if node == self.writer():
                    self.move(second)
                    self.wait("settled")
                self.upgrade(node)
                self.say(f"{node} runs Debian {self.release_of(node)}")
            self.move(first)
            self.wait("settled")
            self.lose(run, "mysqld", "stop", "start")
        self.assert_nothing_lost(run)

    def upgrade(self, node):
        """The host leaves the cluster in good order, and comes back with another system on its disk."""
        helper = next(other for other in NODES if other != node)
        self.run_on(helper, "pcs", "node", "standby", node)
        self.wait(f"mysqld={node}:down")
        self.run_on(node, "pacemakerd", "--shutdown")
        lab("power", node, "off")
        lab("system", node, SYSTEM)
        lab("power", node, "on")
        self.wait(f"node={node}:standby", 120)
        self.run_on(helper, "pcs", "node", "unstandby", node)
        self.wait(f"mysqld={node}:up", 120)
        self.run_on(node, "mariadb-upgrade", "--skip-write-binlog")
        self.wait_until_whole()
