# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_backup and mmm_restore: all hosts have lost their data, and it comes back up to the moment before a mistake."""
import json
import os
import subprocess

import pytest

from support.cluster import NODES, PROGRAM
from support.durability import MovesOnAServer

DATA = "/var/lib/mysql"
# In the place of crm_resource.
PROMOTED_BEFORE_BAN = """#!/bin/sh
case "$*" in *--ban*) mmm_control move_role writer {host} >&2 ;; esac
exec /tmp/crm_resource "$@"
"""
TOOLS_CONF = """this slave1
default_copy_method scp
<host default>
    ssh_user root
    backup_dir {backups}
</host>
<host slave1>
    ip 192.168.0.67
    mode slave
</host>
"""


class Backups(MovesOnAServer):
    last_transaction = "SELECT @@global.gtid_binlog_pos"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        os.chmod(cls.folder, 0o755)  # a backup is proved by a server, which has to get to it

    def rows(self, node):
        return self.sql(node, "SELECT COUNT(*), SUM(CRC32(CONCAT_WS('-', run, seq))) FROM app.writes")

    def on_disk(self, *parts):
        """A directory that all hosts have, as by NFS."""
        return os.path.join(self.folder, *parts)

    def back_up(self, host, *options):
        return self.run_on(host, "mmm_backup", "--dest-dir", self.on_disk("backups"), *options, within=300)

    def make_a_mistake(self):
        """Gives what was there before, and the last transaction of that."""
        writer = self.writer()
        before = self.rows(writer), self.sql(writer, self.last_transaction).replace("\n", "")
        self.sql(writer, "DELETE FROM app.writes")
        self.wait_for("the mistake to be everywhere", lambda: self.sql("slave1", "SELECT COUNT(*) FROM app.writes") == "0")
        return before

    def lose_all_data(self):
        """But for the backups, and the binary logs of a host."""
        os.makedirs(self.on_disk("logs"))
        self.run_on("slave1", "sh", "-c", f"cp {DATA}/binlog.* {self.on_disk('logs')}")
        self.run_on("M1", "pcs", "resource", "disable", "mysql-clone", "--wait=120", within=200)
        for node in NODES:
            self.run_on(node, "find", DATA, "-mindepth", "1", "-delete")

    def interrupt_an_exchange(self, host):
        """The old data is out of its place, and the new is not yet in it."""
        self.run_on("M1", "crm_resource", "--ban", "--resource", "mysql-clone", "--node", host)
        self.wait(f"mysqld={host}:down", within=90)
        self.run_on(host, "sh", "-c", f"""set -e
            if mountpoint -q {DATA}; then
                new={DATA}/.mmm-new old={DATA}/.mmm-old
            else
                new=$(dirname {DATA})/.mmm-mysql-new old=$(dirname {DATA})/.mmm-mysql-old
            fi
            mkdir -p $new.entering $old
            cp -a {DATA}/* $new.entering
            mv {DATA}/* $old
            mountpoint -q {DATA} || rmdir {DATA}""", within=120)
        self.run_on("M1", "crm_resource", "--clear", "--resource", "mysql-clone", "--node", host)

    def bring_an_empty_cluster_back_to_before_a_mistake(self):
        with self.writes() as run:
            self.assertRegex(self.back_up("slave1", "--compress"), "^OK: slave1 is backed up to ")
            self.wait_for("more writes", lambda: len(run.acknowledged()) > 1000)
        self.assertIn("is good", self.back_up("slave1", "--verify"))
        self.assert_nothing_lost(run)
        wanted, last = self.make_a_mistake()
        self.lose_all_data()
        for node in NODES:
            told = self.run_on(node, "mmm_restore", "--src-dir", self.on_disk("backups"), "--logs", self.on_disk("logs"),
                               "--to-gtid", last, within=300)
            self.assertIn(f"OK: {node} has the data of ", told)
        self.run_on("M1", "pcs", "resource", "enable", "mysql-clone")
        self.wait_until_whole()
        for node in NODES:
            self.assertEqual(self.rows(node), wanted, node)
            self.run_on(node, "mmm_restore", "--remove-old")  # a later clone in this lab would keep it


@pytest.mark.lab("copies")
class MariaDB1011(Backups):
    def test_bring_an_empty_cluster_back_to_before_a_mistake(self):
        self.bring_an_empty_cluster_back_to_before_a_mistake()

    def told(self, host, *argv):
        """What a command says on both ways, whatever becomes of it."""
        done = subprocess.run([PROGRAM, "exec", host, "--", *argv], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=300, check=False)
        return done.returncode, done.stdout

    def test_finish_what_was_interrupted(self):
        self.interrupt_an_exchange("slave1")
        self.wait_for("the reason", lambda: "type mmm_restore on this host" in self.run_on("M1", "mmm_control", "why", "slave1"))
        code, said = self.told("slave1", "mmm_restore")
        self.assertEqual(code, 0, said)
        self.assertIn("OK: slave1 has the data of the restore that was interrupted, and replicates", said)
        self.wait_until_whole()
        self.assertIn("mmm_restore --remove-old", self.run_on("M1", "sh", "-c", "mmm_control why slave1; true"))
        self.run_on("slave1", "mmm_restore", "--remove-old")

    def test_keep_the_data_of_a_host_that_is_promoted_between_the_check_and_the_stop(self):
        writer, other = self.masters()
        backups, inode = self.on_disk("promoted"), ("stat", "-c", "%i", f"{DATA}/ibdata1")
        self.run_on("slave1", "mmm_backup", "--dest-dir", backups, within=300)
        self.run_on(other, "mmm_restore", "--remove-old")
        before = self.run_on(other, *inode)
        self.run_on(other, "sh", "-ec", 'cp /usr/sbin/crm_resource /tmp/crm_resource; printf %s "$1" >/tmp/late; chmod +x /tmp/late; '
                                        "mount --bind /tmp/late /usr/sbin/crm_resource", "sh", PROMOTED_BEFORE_BAN.format(host=other))
        try:
            code, said = self.told(other, "mmm_restore", "--src-dir", backups)
        finally:
            self.run_on(other, "umount", "--lazy", "/usr/sbin/crm_resource")
        self.assertEqual(code, 1, said)
        self.assertIn(f"{other} has become the writer meanwhile", said)
        self.wait_until_whole()
        self.assertEqual(self.run_on(other, *inode), before)
        self.assertIn(f"{writer} -> {other}", self.run_on(other, "mmm_control", "history"))

    def test_take_the_command_lines_and_the_file_of_mysql_mmm(self):
        backups = self.on_disk("as-mmm")
        self.run_on("slave1", "sh", "-c", 'mkdir -p /etc/mysql-mmm; printf %s "$1" >/etc/mysql-mmm/mmm_tools.conf; '
                                          "chmod 644 /etc/mysql-mmm/mmm_tools.conf", "sh", TOOLS_CONF.format(backups=backups))
        code, said = self.told("slave1", "mmm_backup", "--host", "slave1", "--copy-method", "scp")
        self.assertEqual(code, 0, said)
        self.assertIn(f"slave1 is backed up to {backups}/", said)
        self.assertIn("everybody may read it: chmod 640", said)
        code, said = self.told("slave1", "mmm_restore", "--version", "list")
        self.assertEqual((code, said.count("slave1  up to")), (0, 1), said)
        listed = json.loads(self.run_on("slave1", "mmm_restore", "--version", "list", "--json"))
        self.assertIn(f"{listed['name']}  {listed['host']}  up to {listed['position']}\n", said)
        planned = json.loads(self.run_on("slave1", "mmm_restore", "--dest-dir", "/var/tmp/planned", "--dry-run", "--json"))
        self.assertRegex(planned["plan"], f"^the data of {listed['name']} .* goes into /var/tmp/planned$")
        code, said = self.told("slave1", "mmm_clone", "--host", "M2", "--clone-mode", "master-slave", "--dry-run")
        self.assertEqual(code, 0, said)
        self.assertIn("slave1 gets the data of M2 by ", said)
        code, said = self.told(self.writer(), "mmm_backup", "--dest-dir", backups)
        self.assertEqual(code, 3, said)
        self.assertIn("run mmm_backup on slave1", said)


@pytest.mark.lab("copies-mysql")
class MySQL80(Backups):
    server = "mysql-8.0"
    last_transaction = "SELECT @@global.gtid_executed"

    def test_bring_an_empty_cluster_back_to_before_a_mistake(self):
        self.bring_an_empty_cluster_back_to_before_a_mistake()


if __name__ == "__main__":
    import unittest
    unittest.main()
