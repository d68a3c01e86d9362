# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The passwords of the accounts stay in their file, whatever happens to the cluster."""
import contextlib
import json
import os
import re
import subprocess
import time
import unittest

from support.cluster import NODES, PROGRAM, REPOSITORY, ClusterTest, lab
from support.scans import Scan

LABS = os.environ.get("MMM_LAB_DIR") or "/var/tmp/mmm-lab"
FILE = "/etc/mmm-ha/credentials.cnf"
WRONG = "Wr0ng-S3cret-of-nobody"  # a password that does not work is none to be shown, too
PLANTED = "Planted-S3cret"  # shows that the scan finds what there is


class Passwords(ClusterTest):
    def setUp(self):
        super().setUp()
        with open(os.path.join(LABS, os.environ["LAB"], "passwords.json"), encoding="utf-8") as file:
            self.secrets = [*json.load(file).values(), WRONG]
        self.assertGreaterEqual(len(self.secrets), 3)
        self.told = ""

    def ask(self, node, *argv):
        """What a program prints in a node, also when it fails, is looked at in the end."""
        done = subprocess.run([PROGRAM, "exec", node, "--", *argv], capture_output=True, text=True, check=False,
                              stdin=subprocess.DEVNULL, timeout=120)
        self.told += done.stdout + done.stderr
        return done

    @contextlib.contextmanager
    def wrong_password(self, node):
        kept = self.run_on(node, "cat", FILE)
        self.write(node, re.sub("^password.*", f"password = {WRONG}", kept, flags=re.MULTILINE))
        try:
            yield
        finally:
            self.write(node, kept)

    @staticmethod
    def write(node, passwords):
        """Through a pipe: an argument would be what this test looks for."""
        subprocess.run([PROGRAM, "exec", node, "--", "tee", FILE], input=passwords, text=True, check=True,
                       stdout=subprocess.DEVNULL)

    def what_operators_do(self):
        writer, other = self.masters()
        self.assertEqual(self.ask(writer, "mmm_control", "move_role", "writer", other).returncode, 0)
        self.wait(f"writer={other}")
        self.wait_until_whole()
        for words in (["show"], ["checks"], ["history"], ["why"], ["plan", "move_role", "writer", writer],
                      ["move_role", "writer", "nobody"], ["set_offline"], ["no-such-command"]):
            self.ask(writer, "mmm_control", *words)
        for words in (["check", FILE], ["credentials", "--config-dir", "/etc/mmm-ha", "--output", "/nowhere/x"],
                      ["diff", "--config-dir", "/etc/mmm-ha"], ["no-such-command"]):
            self.ask(writer, "mmm_config", *words)

    def a_failed_login(self):
        with self.wrong_password("slave1"):
            self.wait_for("a refused login", lambda: "enied" in self.ask(
                "slave1", "mmm_control", "plan", "move_role", "writer", self.masters()[1]).stderr or
                "enied" in self.ask("slave1", "grep", "-h", "Access denied", "/var/log/pacemaker/pacemaker.log").stdout)
            self.run_on("slave1", "chmod", "644", FILE)
            self.ask("slave1", "mmm_control", "plan", "move_role", "writer", self.masters()[1])
            self.run_on("slave1", "chmod", "600", FILE)

    def test_are_in_no_log_process_attribute_or_file_but_their_own(self):
        began = time.time()
        scans = {node: Scan(node, self.secrets) for node in NODES}
        self.what_operators_do()
        self.a_failed_login()
        self.wait_until_whole()
        writer, other = self.masters()
        lab("mysqld", writer, "kill")
        self.wait(f"writer={other}")
        self.wait_until_whole()
        lab("rebuild", "slave1")
        self.wait_until_whole()
        for node, scan in scans.items():
            self.assertEqual(scan.places(), [], node)
        self.told += self.run_on(other, "cibadmin", "--query")
        self.told += self.run_on(other, "crm_mon", "-1", "--output-as=xml", "--include=all")
        for secret in self.secrets:
            self.assertNotIn(secret, self.told)
        self.say(f"{time.time() - began:.0f} s of a cluster's life, {len(self.told)} bytes told")

    def test_no_program_of_ours_listens(self):
        for node in NODES:
            listening = self.run_on(node, "ss", "-Hlnptu")
            self.assertIn(":3306", listening)
            self.assertIn("corosync", listening)
            self.assertNotIn("mmm_", listening)
            self.assertIn("mmm_mond", self.run_on(node, "sh", "-c", "cat /proc/[0-9]*/comm"))

    def test_would_be_found(self):
        scan = Scan("M1", [PLANTED])
        self.run_on("M1", "sh", "-c", f"echo {PLANTED} >/var/log/planted; rm /var/log/planted; echo {PLANTED[:7]}''{PLANTED[7:]} >/run/planted")
        with subprocess.Popen([PROGRAM, "exec", "M1", "--", "env", f"P={PLANTED}", "cat"], stdin=subprocess.PIPE) as held:
            self.wait_for("a process with it", lambda: PLANTED in self.run_on(
                "M1", "sh", "-c", "cat /proc/[0-9]*/environ | tr '\\0' '\\n' | grep ^P= || true"))
            places = scan.places()
            held.stdin.close()
        self.run_on("M1", "rm", "/run/planted")
        self.assertIn("environ of cat", places)
        self.assertIn("/run/planted", places)


class PasswordsWithQueryLogs(ClusterTest):
    """The servers log every statement, from before the set-up on."""
    logs = ("/run/mysqld/general.log", "/run/mysqld/slow.log")
    settings = ("general_log=1", f"general_log_file={logs[0]}", "slow_query_log=1", f"slow_query_log_file={logs[1]}", "long_query_time=0")
    lab_arguments = tuple(word for setting in settings for word in ("--my-cnf", setting))

    def change_passwords(self, old, new):
        script = "".join(f"s/{before}/{after}/\n" for before, after in zip(old, new))
        for node in (*self.masters(), "slave1"):
            subprocess.run([PROGRAM, "exec", node, "--", "sed", "-i", "-f", "-", "/etc/mmm-ha/cluster.conf"], input=script, text=True, check=True)
            self.run_on(node, "mmm_config", "host", "--yes")
            self.assertIn(new[1], self.run_on(node, "cat", FILE))

    def test_are_nowhere_after_a_set_up_a_move_a_clone_a_change_and_a_purge(self):
        with open(os.path.join(LABS, os.environ["LAB"], "passwords.json"), encoding="utf-8") as file:
            old = [password for user, password in json.load(file).items() if user.startswith("mmm_")]
        new = ["N3w-of-the-agent", "N3w-of-replication"]
        scans = {node: Scan(node, old + new) for node in NODES}
        writer, other = self.masters()
        self.run_on(writer, "mmm_control", "move_role", "writer", other)
        self.wait(f"writer={other}")
        self.wait_until_whole()
        self.run_on(other, "mmm_clone", "slave1", within=300)
        self.wait_until_whole()
        self.change_passwords(old, new)
        self.wait_until_whole()
        self.assertEqual({node: scan.places() for node, scan in scans.items()}, {node: [f"{FILE}.old"] for node in NODES})
        self.assertEqual(self.run_on("slave1", "stat", "-c", "%U %a", f"{FILE}.old"), "root 600\n")
        for log in self.logs:
            self.run_on("slave1", "grep", "-qE", "START (SLAVE|REPLICA)", log)

        self.run_on("slave1", "systemctl", "stop", "pacemaker", "corosync")
        self.run_on("slave1", "sh", os.path.join(REPOSITORY, "debian", "mmm-ha-resource-agents.postrm"), "purge")
        self.assertEqual(self.run_on("slave1", "find", "/etc", "-path", "/etc/mmm-ha/*"), "")


class PasswordsWithRawQueryLogsOfMysql(PasswordsWithQueryLogs):
    lab_arguments = (*PasswordsWithQueryLogs.lab_arguments, "--my-cnf", "log_raw=1", "--server", "mysql-8.0")


if __name__ == "__main__":
    unittest.main()
