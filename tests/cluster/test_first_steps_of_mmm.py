# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The quick start of docs/installation.md with MySQL, and with the three files of MySQL-MMM in place of a description."""
import glob
import os
import unittest

from support.cluster import REPOSITORY
from support.first_steps import FirstSteps, on_all

FILES = os.path.join(REPOSITORY, "tests", "data", "mmm-config", "seed-a")


class TheFilesOfMmmOnMySQL(FirstSteps):
    lab_arguments = ("--no-configure", "--server", "mysql-8.0")
    server = "systemctl enable --now mysql.service"

    def put_files_of_mmm(self, node):
        self.run_on(node, "mkdir", "-p", "/etc/mysql-mmm")
        for path in glob.glob(os.path.join(FILES, "*")):
            with open(path, encoding="utf-8") as file:
                self.write_on(node, f"/etc/mysql-mmm/{os.path.basename(path)}", file.read(), "640")

    def test_lead_to_a_cluster_that_fails_over(self):
        on_all(self.make_fresh)
        self.put_files_of_mmm("M1")
        told = self.follow("describe as MMM")["M1"]
        self.assertIn("durability lossless", told)
        self.assertIn("auto_set_online 10: ", told)
        self.copy_description()
        self.prepare_hosts()
        self.make_cluster()
        self.apply()
        self.wait_until_whole()
        self.fail_over()
        self.assertIn("OK: slave1 was rebuilt from ", self.run_on("M1", "mmm_clone", "slave1", within=300))


if __name__ == "__main__":
    unittest.main()
