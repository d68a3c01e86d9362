# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Each place that can hold a secret gets a marker of its own, and each marker may be found only where it is needed."""
import fnmatch
import re
import subprocess

import pytest

from support.chores import DESCRIPTION, MYSQL, ChoreTest, without_host
from support.cluster import PROGRAM
from support.scans import Scan
from support.sshd import give_ssh
from support.waiting import patient

AS_NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")
CERTIFICATE = "/etc/mysql/mmm-ha/server.pem"
CONF = f"{DESCRIPTION}*"
SETTINGS = (CONF, "/etc/mysql/mmm-ha/secrets.cnf", "/etc/mysql/*/zz-mmm.cnf.old")
# A server quotes an option that it does not know in its error log, which other users cannot read.
ERROR_LOGS = ("/var/log/mmm-ha/mysql-mysql.log", "/var/log/mysql/error.log")
UNKNOWN_SETTINGS = (*SETTINGS, *ERROR_LOGS)
CIB = ("/var/lib/pacemaker/*", "/var/log/pacemaker/*")
# The name of a marker: where a database host may have it.
PLACES = {
    "comment": (CONF,), "filekey": UNKNOWN_SETTINGS, "plugin": UNKNOWN_SETTINGS,
    "statement": SETTINGS, "own": SETTINGS,
    "hook": ("/etc/mmm-ha/alert.cnf",), "community": ("/etc/mmm-ha/alert.cnf",), "command": ("/etc/mmm-ha/backup.cnf",),
    "store": ("/etc/mmm-ha/rclone.conf",), "key": ("/etc/mmm-ha/backup.key",), "drill": ("/etc/mmm-ha/drill.cnf",),
    "option": ("/etc/mysql/*/y-site.cnf", *ERROR_LOGS), "device": CIB, "former": CIB, "description": CIB,
    "agent_password": (CONF, "/etc/mmm-ha/credentials.cnf"), "tls_secret": (CONF,), "cluster_password": (CONF,),
    "replication_password": (CONF, "/etc/mmm-ha/credentials.cnf"),
    "monitoring_password": (CONF, "/etc/mmm-ha/monitor.cnf"),
}
SECTIONS = """# the former one was {comment}
monitoring_password {monitoring_password}
<server default>
    loose_file_key_management_filekey = {filekey}
    init_connect = "SET @licence = '{statement}'"
    loose_some_plugin_option = {plugin}
</server>
<server M2>
    report_password = {own}
</server>
"""
FILES = {
    "alert.cnf": "[chat]\nprogram=/usr/share/mmm-ha/hooks/webhook\ntarget=https://chat.example/hooks/{hook}\n"
                 "[nms]\naddress=127.0.0.1\nversion=2c\ncommunity={community}\n",
    "backup.cnf": "[backup]\nput = /usr/bin/upload --login me:{command} {{}}\n",
    "rclone.conf": "[offsite]\ntype = b2\nkey = {store}\n",
    "backup.key": "{key}\n",
    "drill.cnf": "[client]\nuser = drill\npassword = {drill}\n",
}
DEVICE = ('<primitive id="power" description="{description}"><meta_attributes id="power-login">'
          '<nvpair id="power-login-code" name="access_code" value="{device}"/></meta_attributes></primitive>')
# What 0.7.0 has made of a section <server>.
PUBLIC_SETTING = '# From the sections <server> of cluster.conf.\nloose_file_key_management_filekey="{filekey}"\n'


class PlantedSecrets(ChoreTest):
    def setUp(self):
        super().setUp()
        self.wait_until_whole()
        give_ssh(self, "M1")
        self.markers = {name: f"Planted7{name.title()}X" for name in PLACES}
        self.markers.update(re.findall(r"(?m)^ *(\w+_password|tls_secret) +(\S+)", self.description()))
        self.output = ""

    def command(self, node, *argv, text="", status=0):
        """Keeps what it prints for the search. A marker goes by standard input, never by an argument."""
        done = subprocess.run([PROGRAM, "exec", node, "--", *argv], input=text, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False, timeout=patient(300))
        self.assertIn(done.returncode, (0, 1) if status is None else (status,), done.stdout)
        self.output += done.stdout
        return done.stdout

    def append(self, node, path, template):
        self.command(node, "sh", "-ec", f"umask 077; cat >>{path}", text=template.format(**self.markers))

    def plant_files(self):
        self.append("M1", DESCRIPTION, SECTIONS)
        for name, template in FILES.items():
            self.append("M1", f"/etc/mmm-ha/{name}", template)

    def scan(self, *nodes):
        return {node: Scan(node, list(self.markers.values())) for node in nodes}

    def misplaced(self, scan, places):
        found = scan.places_by_text()
        return [f"{name} in {place}" for name, marker in self.markers.items() for place in found[marker]
                if not any(fnmatch.fnmatch(place, pattern) for pattern in places.get(name, ()))]

    def markers_in(self, text):
        return [name for name, marker in self.markers.items() if marker in text]


class WithAVoter(PlantedSecrets):
    nodes = ("M1", "M2")
    lab_arguments = ("--nodes", "M1,M2", "--third-vote", "voter")
    places_on_the_vote = {"cluster_password": (DESCRIPTION,), "device": CIB, "former": CIB, "description": CIB}
    client = "mariadb"

    def plant_all(self):
        self.plant_files()
        folder = self.run_on("M1", "sh", "-c", "dirname /etc/mysql/*/zz-mmm.cnf").strip()
        self.append("M1", f"{folder}/y-site.cnf", "[mysqld]\nloose_vault_login = {option}\n")
        self.run_on("M1", "chown", "mysql", f"{folder}/y-site.cnf")
        for value in ("former", "device"):
            self.command("M1", "cibadmin", "--modify", "--xml-pipe",
                         text=DEVICE.format(description=self.markers["description"], device=self.markers[value]))
        # As after an "apply" of 0.7.0.
        self.append("M2", f"{folder}/zz-mmm.cnf", PUBLIC_SETTING)
        self.run_on("M2", "cp", "-p", f"{folder}/zz-mmm.cnf", f"{folder}/zz-mmm.cnf.old")
        self.command("arbiter", "sh", "-ec", f"cat >{DESCRIPTION}; cp -p {DESCRIPTION} {DESCRIPTION}.old",
                     text=self.description())

    def report(self):
        """A program of the site has logged all that it could read."""
        log = "/var/log/pacemaker/pacemaker.log"
        known = [marker for name, marker in self.markers.items() if name not in ("comment", "former")]
        self.command("M1", "sh", "-c", f"cat >>{log}", text=f"a script says {' '.join(known)}\n")
        self.command("M1", "mmm_control", "report", "/run/report.tar")
        text = self.run_on("M1", "tar", "-xOf", "/run/report.tar")
        for part in ("a script says [removed]", "server_id = ", "<host M2>", 'name="pcmk_host_list" value="M1'):
            self.assertIn(part, text)
        return text

    def test_stay_where_they_are_needed(self):
        self.plant_all()
        scans = self.scan(*self.nodes, "arbiter")
        self.command("M1", "mmm_config", "apply", "--yes")
        self.assertIn("nothing to do", self.command("M1", "mmm_config", "apply", "--yes"))
        writer, replica = self.masters()
        self.command(writer, "mmm_clone", replica)  # which restarts that server, too
        self.wait_until_whole()
        self.sql(replica, "SET GLOBAL init_connect = CONCAT(@@init_connect, ', @b = 1')")
        for argv in (("mmm_control", "status"), ("mmm_control", "why"), ("mmm_config", "plan"), ("mmm_config", "diff"),
                     ("mmm_config", "host", "--dry-run"), ("mmm_metrics",)):
            self.command(replica, *argv, status=None)
        self.assertIn("mmm_server_read_only{", self.output)

        found = {node: self.misplaced(scan, PLACES if node in self.nodes else self.places_on_the_vote)
                 for node, scan in scans.items()}
        for node in self.nodes:
            public = self.run_on(node, "sh", "-c", '"$@" grep -rhsa Planted7 /etc /run /var/lib /var/log || true', "sh",
                                 *AS_NOBODY)
            found[f"nobody on {node}"] = self.markers_in(public)
        found["output"] = self.markers_in(self.output)
        found["CIB"] = self.markers_in(self.run_on("M1", "cibadmin", "--query"))
        found["report"] = self.markers_in(self.report())
        self.maxDiff = None
        self.assertEqual({where: what for where, what in found.items() if what}, {"CIB": ["device", "description"]})

        self.assertIn(self.markers["statement"], self.sql(replica, "SELECT @@init_connect"))
        self.assertEqual(self.run_on(replica, "sh", "-c", "ps -o user= -p $(cat /run/mysqld/mysqld.pid)"), "mysql\n")
        self.run_on("M2", "sh", "-ec", "cd $(dirname /etc/mysql/*/zz-mmm.cnf); "
                                       r"printf '[client]\nuser = later\n' >zzzz.cnf; chmod 644 zzzz.cnf")
        self.assertIn("--user=later", self.run_on("M2", *AS_NOBODY, self.client, "--print-defaults"))


@pytest.mark.long
class OfMysqlWithAQuorumDevice(WithAVoter):
    lab_arguments = ("--nodes", "M1,M2", "--third-vote", "device", *MYSQL)
    places_on_the_vote = {}
    client = "mysql"

    def test_stay_where_they_are_needed(self):
        option = "--clone-ssl-ca="
        scan = Scan(self.masters()[1], [option])
        super().test_stay_where_they_are_needed()
        self.assertIn("cmdline of mysqld", scan.places_by_text()[option], "CLONE has not verified its donor")


@pytest.mark.long
class ARemovedHost(PlantedSecrets):
    def remove_slave(self):
        self.command("M1", "sh", "-c", f"cat >{DESCRIPTION}",
                     text=without_host(self.description(), "slave1", "192.168.0.73"))
        return self.command("M1", "mmm_config", "apply", "--yes")

    def test_keeps_only_what_its_server_needs(self):
        self.start_pcsd()
        self.plant_files()
        self.command("M1", "mmm_config", "apply", "--yes")
        self.append("slave1", "/etc/mmm-ha/other.key", "the only copy\n")
        verify = ("openssl", "verify", "-CAfile", "/etc/mysql/mmm-ha/ca.pem", "-untrusted", CERTIFICATE, CERTIFICATE)
        self.command("slave1", *verify)

        self.assertRegex(self.remove_slave(), "slave1 keeps these files .*: other.key;")

        settings = dict.fromkeys(("filekey", "statement", "plugin"), ("/etc/mysql/mmm-ha/secrets.cnf",))
        self.assertEqual(self.misplaced(self.scan("slave1")["slave1"], settings), [])
        self.command("slave1", *verify, status=2)
        self.command("slave1", "sh", "-c", "! test -e /var/lib/pcsd/known-hosts -o -e /etc/corosync/authkey")
        self.command("slave1", "sh", "-ec", f"systemctl unmask {self.unit}; systemctl start {self.unit}")
        self.assertIn(self.markers["statement"], self.sql("slave1", "SELECT @@init_connect"))


@pytest.mark.long
class ARemovedHostOfMysql(ARemovedHost):
    lab_arguments = MYSQL
    unit = "mysql"
