# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts as the distribution leaves them, and the commands of docs/installation.md, "Quick start", typed there."""
import concurrent.futures
import re
import subprocess

from support.cluster import NODES, PROGRAM, ClusterTest
from support.installation import DEVICE, document
from support.waiting import patient

DESCRIPTION = "/etc/mmm-ha/cluster.conf"
# What Debian's packages leave on a host: a cluster of its own, and a server that listens to nobody else.
FRESH_HOST = """
for name in pacemakerd corosync; do pkill -x $name || true; while pgrep -x $name >/dev/null; do sleep 0.1; done; done
rm -rf /etc/mysql/mmm-ha /etc/corosync/* /etc/mmm-ha /var/lib/pcsd/* /var/lib/pacemaker/cib/* /var/lib/corosync/* /etc/mysql/*.conf.d/zz*
mkdir -p /etc/mmm-ha
cat >/etc/corosync/corosync.conf <<end
totem {
	version: 2
	cluster_name: debian
	crypto_cipher: none
	crypto_hash: none
}
quorum {
	provider: corosync_votequorum
}
nodelist {
	node {
		name: node1
		nodeid: 1
		ring0_addr: 127.0.0.1
	}
}
end
systemctl enable --now pcsd.service pacemaker.service
systemctl enable corosync.service
"""
ACCOUNTS = ("SET sql_log_bin = 0; SELECT CONCAT('DROP USER ', GROUP_CONCAT(QUOTE(User), '@', QUOTE(Host))) INTO @dropping "
            "FROM mysql.user WHERE User IN ('mmm_agent', 'mmm_replication'); PREPARE dropping FROM @dropping; EXECUTE dropping")


def blocks():
    """name -> (the nodes it is for, its commands), in the documents' order. The runbooks have the later changes."""
    pages = document("installation.md") + document("runbooks.md")
    found = re.findall(r"^<!-- tested: ([^,\n]*), on ([^\n]*) -->\n```bash\n(.*?)^```", pages, re.MULTILINE | re.DOTALL)
    return {name: (nodes.split(), text) for name, nodes, text in found}


def on_all(task):
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return dict(zip(NODES, pool.map(task, NODES)))


class FirstSteps(ClusterTest):
    """`server` is what the distribution's package of the database leaves, as lines of a shell."""

    server = ""

    def write_on(self, node, path, text, mode):
        self.run_on(node, "sh", "-ec", 'printf %s "$2" >"$1.new"; chmod "$3" "$1.new"; mv "$1.new" "$1"', "sh",
                    path, text, mode)

    def make_fresh(self, node):
        self.run_on(node, "sh", "-ec", FRESH_HOST + self.server, within=120)
        self.sql(node, ACCOUNTS)  # the lab's own

    def follow(self, name, nodes=()):
        """Runs a block where the document says, and gives what it printed, by node."""
        documented, text = blocks()[name]
        return {node: self.run_on(node, "sh", "-ec", text, within=300) for node in nodes or documented}

    @staticmethod
    def told(node, *argv):
        """(exit status, what the command said on both its outputs)"""
        done = subprocess.run([PROGRAM, "exec", node, "--", *argv], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False, timeout=patient(300))
        return done.returncode, done.stdout

    def copy_description(self, nodes=("M2", "slave1")):
        """There is no ssh between the nodes."""
        self.assertEqual(blocks()["copy"][1].splitlines(),
                         [f"scp -p {DESCRIPTION} {node}:/etc/mmm-ha/" for node in ("M2", "slave1")])
        text = self.run_on("M1", "cat", DESCRIPTION)
        for node in nodes:
            self.write_on(node, DESCRIPTION, text, "600")

    def make_fencing_device(self):
        name, kind, agent, *options = DEVICE
        self.run_on("M1", "pcs", kind, "create", name, agent, *options)

    def prepare_hosts(self):
        for node, told in self.follow("hosts").items():
            self.assertIn(f"{node} is ready", told)

    def make_cluster(self):
        self.assertIn("pcs stonith create power-slave1 ", self.follow("cluster")["M1"])
        self.make_fencing_device()

    def apply(self):
        self.assertIn("\napplied; ", self.follow("apply")["M1"])

    def fail_over(self):
        writer, other = self.masters()
        with self.writes() as run:
            self.lab("power", writer, "off")
            self.wait(f"writer={other}")
            self.lab("power", writer, "on")
            if self.wait_for(f"the cluster judges {writer}", lambda: self.verdict_on(writer), 60) != "ONLINE":
                # MySQL keeps a transaction of the last moment (docs/mysql.md), and `why` says what to do then.
                self.assertIn(f"mmm_clone {writer}", self.run_on(other, "mmm_control", "why"))
                self.run_on(other, "mmm_clone", writer, within=300)
        self.wait_until_whole()
        self.assert_nothing_lost(run)
