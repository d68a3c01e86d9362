# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/manual-setup.md, word for word, on a cluster without resources."""
import re
import shlex
import xml.etree.ElementTree as ElementTree

from support.cluster import NODES, ClusterTest
from support.first_steps import ACCOUNTS
from support.documents import is_as_shown
from support.installation import DEVICE, block, blocks, meaning, option_file, pcs_lines

SCRATCH = "/run/home/crmsh.xml"
SETTINGS = "/etc/mysql/mariadb.conf.d/90-mmm.cnf"
START = "setsid --fork mariadbd --user=mysql >/dev/null 2>&1 </dev/null"  # what systemd's unit does
PASSWORDS = ("of-the-agent", "of-replication")


class TheInstallation(ClusterTest):
    lab_arguments = ("--no-configure",)

    def setUp(self):
        new = type(self).broken
        super().setUp()
        if new:
            type(self).broken = True  # until all of it is done
            self.preflight()
            self.create_resources()
            type(self).broken = False

    def preflight(self):
        command = next(line for line in block("```sh").splitlines() if line.startswith("crm_resource"))
        for number, node in enumerate(NODES, 1):
            self.set_up_server(number, node)
        for node in NODES:
            self.assertIn("returned 0 (", self.run_on(node, "sh", "-c", command))
        for node in NODES:
            self.sql(node, "SHUTDOWN")
            self.wait(f"mysqld={node}:down")

    def set_up_server(self, number, node):
        """A host as Debian's packages leave it, and then the document's steps 2 to 4."""
        self.run_on(node, "sh", "-ec", "rm -r /etc/mysql/mariadb.conf.d/zz* /etc/mmm-ha /etc/mysql/mmm-ha")
        for_newer_servers = "loose-slave_connections_needed_for_purge = 0\n"  # the document has it below the file
        self.write_on(node, SETTINGS, option_file(number, node) + for_newer_servers)
        self.run_on(node, "sh", "-c", START)
        self.wait(f"mysqld={node}:up")
        self.sql(node, ACCOUNTS)
        agent, replication = PASSWORDS
        accounts = re.sub(r"(mmm_replication@\S+ IDENTIFIED BY )'\.\.\.'", rf"\1'{replication}'", block("```sql"))
        accounts = accounts.replace("'...'", f"'{agent}'")
        self.run_on(node, "sh", "-ec", 'printf %s "$1" | mariadb', "sh", accounts)
        make, edit = (line.removeprefix("# ") for line in blocks("console")[1].splitlines())
        self.run_on(node, "sh", "-ec", make)
        passwords = blocks("ini")[1]
        for word in PASSWORDS:
            passwords = passwords.replace("password = ...", f"password = {word}", 1)
        self.write_on(node, edit.split()[1], passwords)

    def write_on(self, node, path, text):
        """Into a file, whose mode stays if there is one."""
        self.run_on(node, "sh", "-ec", 'printf %s "$2" >"$1"', "sh", path, text)

    def create_resources(self):
        lines = pcs_lines()
        name, kind, agent, *options = DEVICE
        self.run_on("M1", "sh", "-c", lines[0])
        self.run_on("M1", "pcs", kind, "create", name, agent, *options)
        for line in lines[1:]:
            self.run_on("M1", "sh", "-c", line)
        self.wait_until_whole()

    def cib(self):
        return ElementTree.fromstring(self.run_on("M1", "pcs", "cluster", "cib"))

    def test_the_cluster_looks_as_shown(self):
        command, *shown = blocks("console")[-1].splitlines()
        self.assertEqual(command, "# mmm_control show")
        if self.writer() != "M1":  # either master may be the first
            self.run_on("M1", "mmm_control", "move_role", "writer", "M1")
        self.wait_for("what the document shows", lambda: is_as_shown(shown, self.show().splitlines()))

    def test_the_cluster_serves(self):
        self.assertEqual({host: state for host, (_, state, _) in self.hosts().items()}, dict.fromkeys(NODES, "ONLINE"))
        self.assertEqual([len(self.readers_of(host)) for host in NODES], [1, 1, 1])
        with self.writes() as run:
            pass
        self.assert_nothing_lost(run)

    def test_pacemaker_finds_nothing_to_complain_of(self):
        self.assertEqual(self.run_on("M1", "sh", "-c", "crm_verify -L -V 2>&1"), "")
        for resource in ("mysql", "writer", "reader:0"):
            self.assertIn("returned 0 (", self.run_on("M1", "crm_resource", "--validate", "--resource", resource))

    def test_the_preflight_works_on_a_running_cluster(self):
        for node in NODES:
            self.assertIn("returned 0 (", self.run_on(node, "crm_resource", "--validate=10", "--resource", "mysql"))

    def test_pcs_and_crmsh_describe_the_agents(self):
        for agent, parameter in (("ocf:mmm:mysql", "masters"), ("ocf:mmm:vip", "cidr_netmask")):
            self.assertRegex(self.run_on("M1", "pcs", "resource", "describe", agent), rf"(?m)^  {parameter}\b")
            self.assertRegex(self.run_on("M1", "crm", "ra", "info", agent), rf"(?m)^{parameter}\b")

    def test_crmsh_shows_what_pcs_has_made(self):
        shown = self.run_on("M1", "crm", "configure", "show")
        for words in ("primitive mysql ocf:mmm:mysql", "clone reader-clone reader", "promotable=true"):
            self.assertIn(words, shown)
        self.assertNotIn("xml <", shown)

    def test_the_crmsh_commands_say_the_same(self):
        name, kind, agent, *options = DEVICE
        device = f"primitive {name} {kind}:{agent} params {shlex.join(options)} op monitor interval=60s\n"
        nodes = "".join(f'<node id="{i}" uname="{node}"/>' for i, node in enumerate(NODES, 1))
        empty = self.run_on("M1", "cibadmin", "--empty").replace("<nodes/>", f"<nodes>{nodes}</nodes>")
        commands = device + block("<!-- tested: crmsh -->\n```")
        self.run_on("M1", "sh", "-c", f'printf %s "$1" >{SCRATCH}; printf %s "$2" | CIB_file={SCRATCH} crm configure',
                    "sh", empty, commands)
        made = ElementTree.fromstring(self.run_on("M1", "cat", SCRATCH))
        self.assertEqual(meaning(made), meaning(self.cib()))


if __name__ == "__main__":
    import unittest
    unittest.main()
