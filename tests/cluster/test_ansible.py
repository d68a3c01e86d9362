# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The playbook of docs/ansible.md, run by ansible-playbook with the installed role. Only with MMM_EVERYTHING=1."""
import json
import os
import pathlib
import re
import subprocess
import time
import unittest

from mmmlab import configure
from support.cluster import ADDRESSES, NODES, PROGRAM, REPOSITORY, WRITER_IP
from support.first_steps import ACCOUNTS, DESCRIPTION, on_all
from support.restores import in_the_long_run
from support.running_site import RunningSite
from support.stage import STAGE
from support.typed_page import TypedPage
from support.waiting import patient

ROLES = os.path.join(STAGE, "usr/share/ansible/roles")
SECRET = "not-for-any-log"


def documented(language):
    page = pathlib.Path(REPOSITORY, "docs", "ansible.md").read_text(encoding="utf-8")
    return re.search(rf"```{language}\n(.*?)```", page, re.DOTALL)[1]


def run_ansible(*argv, **environment):
    return subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False, timeout=patient(900), env={**os.environ, "LC_ALL": "C.UTF-8", **environment})


class Playbook(TypedPage):
    """There is no ssh to the nodes: each has a Python of its own, which enters it. mmm-ha comes from the stage."""

    def setUp(self):
        super().setUp()
        self.inventory, self.log = documented("ini"), ""
        self.variables = {
            "ansible_connection": "local", "ansible_become": False,
            "ansible_python_interpreter": self.folder + "/python-{{ inventory_hostname }}",
            "mmm_ha_packages": ["pacemaker", "corosync", "pcs"], "mmm_ha_fencing": {}}

    def play(self, *options):
        """Returns the names of the tasks that report a change."""
        folder = pathlib.Path(self.folder)
        for node in self.nodes:
            (folder / f"python-{node}").write_text(f'#!/bin/sh\nexec {PROGRAM} exec {node} -- /usr/bin/python3 "$@"\n')
            (folder / f"python-{node}").chmod(0o755)
        (folder / "hosts").write_text(self.inventory)
        (folder / "play.yml").write_text(documented("yaml"))
        (folder / "lab.json").write_text(json.dumps(self.variables))
        done = run_ansible("ansible-playbook", "-vvv", "--diff", "-i", folder / "hosts", "-e", f"@{folder}/lab.json",
                           *options, folder / "play.yml", ANSIBLE_ROLES_PATH=ROLES, ANSIBLE_HOME=self.folder,
                           ANSIBLE_REMOTE_TMP=self.folder, ANSIBLE_PIPELINING="1")
        self.log += done.stdout
        self.assertEqual(done.returncode, 0, done.stdout[-5000:])
        self.say(" ".join(options) + done.stdout.split("PLAY RECAP")[1].lstrip(" *"))
        return [task.split("]")[0] for task in done.stdout.split("TASK [mmm_ha : ")[1:] if "\nchanged: [" in task]

    def state(self):
        look = ("find /etc/mmm-ha /etc/mysql /etc/corosync /etc/shadow /run/mysqld -type f -printf '%p %T@\\n'; "
                "cibadmin --query --scope resources || true")
        return [self.shell(node, look) for node in self.nodes]

    def play_without_effect(self, *options):
        before = self.state()
        changed = self.play(*options)
        self.assertEqual(self.state(), before)
        return changed

    def lose_the_writer(self):
        writer, other = self.masters()
        with self.writes(20) as run:
            self.lab("power", writer, "off")
            self.wait(f"writer={other}")
            self.wait_for_writes(run, time.time())
        self.assert_nothing_lost(run, [node for node in self.nodes if node != writer])


@in_the_long_run
class BareHosts(Playbook):
    nodes = (*NODES, "slave2")
    lab_arguments = ("--nodes", ",".join(nodes), "--no-configure")

    def test_become_a_cluster_that_grows_and_fails_over(self):
        self.make_all_fresh()
        device = {"agent": "fence_lab", "socket": configure.POWER_SOCKET, "pcmk_host_list": " ".join(NODES),
                  "password": f"{SECRET}<&"}
        self.variables.update(mmm_ha_fencing={"power": device},
                              mmm_ha_alerts=f"[nms]\naddress=127.0.0.1\nversion=2c\ncommunity={SECRET}\n")
        self.assertIn("Make the Pacemaker cluster", self.play_without_effect("--check"))
        self.play()
        writer, = (node for node in NODES if self.sql(node, "SELECT @@read_only") == "0")
        self.sql(writer, "CREATE TABLE app.early (id INT PRIMARY KEY); INSERT INTO app.early VALUES (7)")
        self.assertEqual(self.play_without_effect(), [])

        self.inventory += "slave2 ansible_host=192.168.0.68\n"
        device["pcmk_host_list"] += " slave2"
        foreseen = self.play_without_effect("--check")
        # Check mode cannot plan "apply" before the hosts have their accounts for the new one.
        foreseen.insert(foreseen.index("Write alert.cnf"), "Apply cluster.conf, and wait until clients can write")
        self.assertEqual(self.play(), [*foreseen, "Register the recipients"])
        self.assertEqual(self.sql("slave2", "SELECT id FROM app.early"), "7")
        self.wait_until_whole()
        for password in (SECRET, *re.findall(r"_password +(\S+)", self.run_on("M1", "cat", DESCRIPTION))):
            self.assertFalse(password in self.log)
        self.lose_the_writer()


@in_the_long_run
class TheClusterOfAnotherTool(Playbook):
    lab_arguments = ("--no-configure",)

    def make_fresh(self, node):
        self.shell(node, "rm -f /etc/mmm-ha/* /etc/mysql/*.conf.d/zz*; systemctl enable --now mariadb")
        self.shell(node, "echo hacluster:own | chpasswd")
        self.sql(node, ACCOUNTS)

    def test_gets_the_database(self):
        on_all(self.make_fresh)
        self.make_fencing_device()
        foreign = "cat /etc/corosync/corosync.conf; grep hacluster /etc/shadow"
        before = self.shell("M1", foreign)
        self.variables["mmm_ha_make_cluster"] = False
        self.play()
        self.assertEqual(self.shell("M1", foreign), before)
        self.assertEqual(self.play_without_effect("--check"), [])
        self.variables["mmm_ha_cluster_conf"] = self.run_on("M1", "cat", DESCRIPTION) + "max_kill_retries 5\n"
        self.assertEqual(self.play(), ["Write cluster.conf", "Apply cluster.conf, and wait until clients can write"])
        self.wait_until_whole()
        self.lose_the_writer()


@in_the_long_run
class APrimaryInUse(Playbook, RunningSite):
    def test_is_taken_over_while_it_takes_writes(self):
        self.start_replicated({"M2": "M1", "slave1": "M1"}, "")
        self.make_the_fencing_device()
        self.variables["mmm_ha_make_cluster"] = False
        early = self.start_writes(ADDRESSES["M1"])
        self.sql("slave1", "STOP SLAVE")
        with self.assertRaisesRegex(AssertionError, "replication on slave1 is not running"):
            self.play("--check")
        self.sql("slave1", "START SLAVE")
        self.play()
        self.assertIn("M1 is the primary and remains the writer", self.log)
        self.assertEqual(self.play_without_effect(), [])
        self.assert_undisturbed(early)
        RunningSite.lose_the_writer(self, early, self.start_writes(WRITER_IP))


@in_the_long_run
class TheRole(unittest.TestCase):
    def test_passes_ansible_lint(self):
        folder = os.path.join(REPOSITORY, "mmm-compat/ansible")
        done = run_ansible("env", "-C", folder, "ansible-lint", "--offline", "mmm_ha")
        self.assertEqual(done.returncode, 0, done.stdout)
