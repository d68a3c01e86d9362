# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands of docs/installation.md for somebody who has Pacemaker already."""
from booted import readme
from support.first_steps import ACCOUNTS, FirstSteps, on_all


class AnExistingCluster(FirstSteps):
    lab_arguments = ("--no-configure",)

    def make_fresh(self, node):
        self.run_on(node, "sh", "-ec", "rm -f /etc/mmm-ha/* /etc/mysql/*.conf.d/zz*; systemctl enable --now mariadb")
        self.sql(node, ACCOUNTS)

    def wait_until_whole(self):
        """The lab's "settled" would ask for readers."""
        for node in self.nodes:
            self.wait(f"state={node}:ONLINE")
        self.wait_for("the writer's address", lambda: "writer(" in self.run_on("slave1", "mmm_control", "show"))

    def test_gets_a_database_that_fails_over(self):
        on_all(self.make_fresh)
        self.make_fencing_device()
        for step in readme.block_behind("### In an existing Pacemaker cluster", "docs/installation.md"):
            if step.command.startswith("scp "):
                self.copy_description()
            elif step.command == "mmm_config host":
                self.prepare_hosts()
            else:
                self.run_on("M1", "sh", "-c", step.command)
        self.wait_until_whole()
        self.assertRegex(self.told("M1", "mmm_control", "status")[1], "(?s)Durability: +lossless.*load-threshold")
        self.fail_over()
