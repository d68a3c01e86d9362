# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster of the last release, made by that release's lab and with its packages, gets this version from a repository."""
import glob
import os
import shutil
import tempfile
import time
import unittest
from unittest import mock

import packages
import root
from faults.released import released_stage
from root import run
from support import lab_cluster
from support.lab_cluster import NODES, LabCluster, Writes
from support.restores import in_the_long_run

APT = ("apt-get -y -q -o Dir::Etc::SourceList=/etc/apt/mmm-ha.list -o Dir::Etc::SourceParts=- -o Dir::Cache=/run/apt "
       "-o Dir::Log=/run/apt")
TIMING = ("cat /etc/corosync/corosync.conf; corosync-cmapctl -g runtime.config.totem.token runtime.config.totem.consensus; "
          "cibadmin --query --scope resources | sed -n '/name=.lease/p'")
MARKS = "SELECT GROUP_CONCAT(name ORDER BY name) FROM app.marks"


def released_packages(checkout):
    """Made once. Git must not take the checkout for a part of this repository, which ignores it."""
    folder = os.path.join(checkout, "build", "packages", "deb")
    if not glob.glob(os.path.join(folder, "*.deb")):
        own = {name: value for name, value in os.environ.items() if not name.startswith("MMM_")}
        run(["tests/packages/build", "--stage"], cwd=checkout, env={**own, "GIT_CEILING_DIRECTORIES": os.path.dirname(checkout)})
    return folder


class EarlierLab(LabCluster):
    """It is asked through its own program, since today's modules need not read the files of an earlier lab."""

    def run_on(self, node, *argv, within=120):
        return self.lab("exec", node, "--", *argv, within=within)

    def sql(self, node, statement):
        return self.lab("sql", node, statement).strip()

    def wait(self, condition, within=60):
        self.lab("wait", condition, "--within", str(within), within=within + 60)


@in_the_long_run
class AClusterOfTheLastRelease(EarlierLab, unittest.TestCase):
    version = "0.7.0"

    @classmethod
    def setUpClass(cls):
        cls.stage = released_stage()
        cls.checkout = os.path.dirname(os.path.dirname(cls.stage))
        cls.older = released_packages(cls.checkout)

    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="mmm-upgrade-")
        self.addCleanup(shutil.rmtree, self.folder)
        os.chmod(self.folder, 0o755)
        self.backups = os.path.join(self.folder, "backups")
        self.enterContext(mock.patch.object(lab_cluster, "PROGRAM", os.path.join(self.checkout, "tests", "lab", "lab")))
        self.enterContext(mock.patch.dict(os.environ, MMM_STAGE=self.stage))
        self.addCleanup(self.lab, "down")
        self.lab("up", "--durability", "lossless", within=600)

    def shell(self, node, text):
        return self.run_on(node, "sh", "-ec", f"exec 2>&1; {text}", within=400)

    def publish(self, debs):
        told = run([os.path.join(root.REPOSITORY, "debian", "make-repository"), "--of", debs, os.path.join(self.folder, "repository")])
        for node in NODES:
            self.shell(node, f"echo '{told.splitlines()[-1]}' >/etc/apt/mmm-ha.list")

    def install(self, node):
        self.shell(node, f"export DEBIAN_FRONTEND=noninteractive; mkdir -p /run/apt/archives/partial; {APT} update; "
                         f"{APT} install --no-install-recommends mmm-ha")
        version = self.run_on(node, "dpkg-query", "--show", "--showformat=${Version}", "mmm-ha-resource-agents").strip()
        self.assertEqual(self.run_on(node, "mmm_control", "--version").split()[1], version.partition("+")[0])
        return version

    def newer_packages(self):
        """Returns their folder and version. apt upgrades only to a higher version, and ours is raised only for a release."""
        if packages.version() != self.version:
            return os.path.join(root.OUTPUT, "deb"), packages.version()
        folder, version = tempfile.mkdtemp(dir=self.folder), f"{self.version}+next"
        for deb in packages.debs().values():
            packages.repack(deb, folder, version)
        return folder, version

    def servers(self):
        return [self.run_on(node, "pgrep", "-x", "mysqld|mariadbd") for node in NODES]

    def mark(self, mark):
        self.sql(self.writer(), f"CREATE TABLE IF NOT EXISTS app.marks (name CHAR(9) PRIMARY KEY); INSERT INTO app.marks VALUES ('{mark}')")

    def back_up(self, mark, *options):
        self.mark(mark)
        self.wait_for("the mark on the slave", lambda: self.sql("slave1", "SHOW TABLES IN app LIKE 'marks'") and
                      mark in self.sql("slave1", MARKS))
        self.run_on("slave1", "mmm_backup", "--compress", "--dest-dir", self.backups, *options, within=400)

    def meaning_of_the_description(self):
        """What `mmm_config` has made of cluster.conf."""
        return (self.run_on("M1", "crm_resource", "--resource", "mysql", "--get-parameter", "durability"),
                self.run_on("M1", "cibadmin", "--query").count("without_replica"),
                [self.shell(node, TIMING) for node in NODES],
                [self.sql(node, "SELECT @@sync_relay_log, @@sync_binlog, @@innodb_flush_log_at_trx_commit, @@server_id, @@skip_name_resolve")
                 for node in NODES],
                [self.run_on(node, "cat", "/etc/mmm-ha/cluster.conf") for node in NODES])

    def upgrade(self):
        """docs/runbooks.md, without maintenance mode, and what the changelog says to type."""
        writer, other = self.masters()
        servers = self.servers()
        debs, version = self.newer_packages()
        self.publish(debs)
        for node in ("slave1", other, writer):
            self.assertEqual(self.install(node), version)
            self.assertIn("returned 0 (ok)", self.shell(node, "crm_resource --resource mysql --validate=10"))
            self.wait_until_whole()
        self.assertEqual((self.writer(), self.servers()), (writer, servers))
        for node in (writer, other, "slave1"):
            self.shell(node, "mmm_config host --yes")
        self.shell(writer, "mmm_config apply --yes")
        self.shell(writer, "mmm_control restart --all")
        self.wait_until_whole()
        self.shell(writer, f"mmm_control switchover {writer}")
        self.wait_until_whole()
        for node in NODES:
            self.assertIn("Master_SSL_Verify_Server_Cert: Yes", self.shell(node, r"mariadb -e 'SHOW SLAVE STATUS\G'"))

    def fail_over(self, writes):
        writer, other = self.masters()
        self.lab("mysqld", writer, "kill")
        self.wait(f"writer={other}")
        began = time.time()
        self.wait_for("writes", lambda: writes.acknowledged()[-1] > began)
        self.wait_until_whole()

    def wait_until_caught_up(self, node):
        """A restored host replays all writes since its backup. On a slow disk that takes longer than the lab's `verify` waits,
        so only a host that stands still is a failure."""
        def applied(host):
            return self.sql(host, "SELECT @@gtid_current_pos")
        while (reached := applied(node)) != applied(self.writer()):
            self.wait_for(f"{node} to get beyond {reached}", lambda: applied(node) != reached)

    def test_is_upgraded_under_writes_and_its_backups_are_restored(self):
        self.publish(self.older)
        self.assertEqual({self.install(node) for node in NODES}, {self.version})
        writes = Writes(self.folder, rate=100)
        self.addCleanup(writes.stop)
        self.wait_for("writes", writes.acknowledged)
        self.back_up("full")
        self.back_up("later", "--incremental")
        self.back_up("latest", "--incremental")
        self.mark("logged")
        self.shell(self.writer(), f"mmm_backup --archive-logs --dest-dir {self.backups}")
        meaning = self.meaning_of_the_description()
        self.upgrade()
        self.assertEqual(self.meaning_of_the_description(), meaning)
        self.fail_over(writes)
        writes.stop()
        self.assertIn("lost 0, duplicated 0, longest", self.lab("verify", "--log", writes.log))

        self.assertIn("OK: ", self.shell("slave1", f"mmm_backup --verify --dest-dir {self.backups}"))
        self.shell("slave1", f"mmm_restore --src-dir {self.backups}")
        self.wait_until_whole()
        self.wait_until_caught_up("slave1")
        self.assertIn("lost 0, duplicated 0, longest", self.lab("verify", "--log", writes.log))

        self.sql(self.writer(), "DROP TABLE app.marks")
        self.shell("M1", f"pcs resource disable mysql-clone --wait; mmm_restore --cluster --src-dir {self.backups}")
        self.wait_until_whole()
        self.assertEqual({self.sql(node, MARKS) for node in NODES}, {"full,later,latest,logged"})


if __name__ == "__main__":
    unittest.main()
