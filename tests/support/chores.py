# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of restarts, quarantines, reports and changed descriptions share."""
import contextlib
import json
import os
import re
import subprocess

from support.cluster import NODES, PROGRAM, ClusterTest, lab
from support.waiting import patient

DESCRIPTION = "/etc/mmm-ha/cluster.conf"
LOGIN = "/run/app.cnf"
MYSQL = ("--server", "mysql-8.0")
AVAILABLE = ("--durability", "available")


def without_host(description, name, reader):
    text = re.sub(rf"<host {name}>.*?</host>\n", "", description, flags=re.DOTALL)
    return re.sub(rf", *({name}|{re.escape(reader)})\b", "", text)


class Running:
    """A command in a node, whose two outputs are read while it runs."""

    def __init__(self, test, node, argv):
        self._test, self._node, self.lines = test, node, []
        self.process = subprocess.Popen([PROGRAM, "exec", node, "--", "sh", "-c", 'echo $$; exec "$@"', "sh", *argv], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.pid = self.process.stdout.readline().strip()

    def until(self, text):
        for line in self.process.stdout:
            self.lines.append(line)
            if text in line:
                return
        self._test.fail(f"it has ended without {text!r}: {self.lines}")

    def enter(self):
        self.process.stdin.write("\n")
        self.process.stdin.flush()

    def signal(self, name):
        self._test.run_on(self._node, "kill", f"-{name}", self.pid)

    def end(self):
        """(exit status, all that it has said)"""
        rest = self.process.stdout.read()
        return self.process.wait(patient(60)), "".join(self.lines) + rest


class ChoreTest(ClusterTest):
    unit = "mariadb"

    @contextlib.contextmanager
    def running(self, node, *argv):
        command = Running(self, node, argv)
        with command.process:
            try:
                yield command
            finally:
                command.process.terminate()

    def control(self, node, *words):
        return self.run_on(node, "mmm_control", *words, within=300)

    def put(self, node, path, text, mode="600"):
        self.run_on(node, "sh", "-ec", 'printf %s "$2" >"$1.new"; chmod "$3" "$1.new"; mv "$1.new" "$1"', "sh", path, text, mode)

    def make_new_machine(self, node):
        self.run_on(node, "sh", "-ec", f"""systemctl stop corosync; pkill -x 'mysqld|mariadbd' || true
            rm -rf /etc/corosync/* /etc/mmm-ha /etc/mysql/mmm-ha /etc/mysql/*.conf.d/zz* /run/mmm-ha/* /var/lib/mmm-ha/*
            rm -rf /var/lib/pacemaker/cib/* /var/lib/corosync/* /var/lib/pcsd/known-hosts
            find /var/lib/mysql -mindepth 1 -delete; cp -a "$0"/template/*/data/. /var/lib/mysql
            systemctl unmask {self.unit}; systemctl enable --now {self.unit}""", self.lab_folder(), within=120)

    def server_starts(self):
        return {node: self.run_on(node, "sh", "-c", "stat -c %Y /run/mysqld/mysqld.pid; cat /run/mysqld/mysqld.pid") for node in NODES}

    @staticmethod
    def lab_folder():
        return os.path.join(os.environ.get("MMM_LAB_DIR", "/var/tmp/mmm-lab"), os.environ["LAB"])

    @classmethod
    def passwords(cls):
        with open(os.path.join(cls.lab_folder(), "passwords.json"), encoding="utf-8") as file:
            return json.load(file)

    def write_login(self, node):
        self.put(node, LOGIN, f"[client]\nuser = app\npassword = \"{self.passwords()['app']}\"\n")

    def lose_with_the_writer(self, statements):
        """The writer M1 commits these alone, which needs durability=available, and dies. M2 takes over."""
        self.cut_replication("M1", "M2", "slave1")
        self.sql("M1", statements)
        if "MariaDB" in self.sql("M1", "SELECT VERSION()"):
            self.sql("M1", "SET GLOBAL innodb_log_checkpoint_now = 1")  # finished ones, which no server takes back
        lab("mysqld", "M1", "kill")
        self.wait("writer=M2")
        self.heal_replication("M1")

    def strand(self, statements):
        """M1 then comes back quarantined."""
        self.lose_with_the_writer(statements)
        self.wait_for("the quarantine", lambda: ": quarantined: " in self.control("M2", "why", "M1"), 90)

    def description(self):
        return self.run_on("M1", "cat", DESCRIPTION)

    def describe(self, text):
        for node in type(self).nodes:
            self.put(node, DESCRIPTION, text)

    def start_pcsd(self):
        """With the password that "mmm_config host" gives the user hacluster."""
        password = re.search(r"^cluster_password +(\S+)", self.description(), re.MULTILINE)[1]
        for node in type(self).nodes:
            self.run_on(node, "sh", "-ec", 'echo "hacluster:$1" | chpasswd; systemctl start pcsd', "sh", password)
