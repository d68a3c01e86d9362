# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The quick start of docs/installation.md on hosts as RPMs leave them, behind a firewall with the documented ports only."""
import re
import unittest

from support.cluster import NODES
from support.first_steps import DESCRIPTION, FRESH_HOST, FirstSteps, on_all
from support.installation import document

# No example of a cluster, no pcsd, nothing of /etc/mysql but the lab's small sizes, and a server that has not been started.
RPM_HOST = FRESH_HOST[:FRESH_HOST.index("cat >/etc/corosync")] + """
mkdir -p /etc/my.cnf.d
small=$(cat /etc/mysql/*.conf.d/y-lab.cnf)
rm -rf /etc/mysql /run/mysqld
"""
RED_HATS_MARIADB = """
rm /usr/sbin/mysqld; mv /usr/sbin/mariadbd /usr/libexec/; ln -s mariadbd /usr/libexec/mysqld
install -d -o mysql /run/mariadb /var/log/mariadb
printf '[client-server]\\n\\n!includedir /etc/my.cnf.d\\n' >/etc/my.cnf
printf '[client]\\nsocket=/var/lib/mysql/mysql.sock\\n' >/etc/my.cnf.d/client.cnf
printf '%s\\n' "$small" datadir=/var/lib/mysql socket=/var/lib/mysql/mysql.sock log-error=/var/log/mariadb/mariadb.log \\
    pid-file=/run/mariadb/mariadb.pid tmpdir=/run/mariadb >/etc/my.cnf.d/mariadb-server.cnf
"""
# The client's socket is compiled into the programs of the RPMs.
ORACLES_MYSQL = """
mv /usr/lib/systemd/system/mysql.service /usr/lib/systemd/system/mysqld.service
install -d -o mysql /run/mysqld; install -o mysql /dev/null /var/log/mysqld.log
printf '%s\\n' '[client]' socket=/var/lib/mysql/mysql.sock "$small" datadir=/var/lib/mysql socket=/var/lib/mysql/mysql.sock \\
    log-error=/var/log/mysqld.log pid-file=/var/run/mysqld/mysqld.pid >/etc/my.cnf
"""
FIREWALL = """nft -f - <<end
table inet wall {{
    chain in {{
        type filter hook input priority 0; policy drop
        ct state established,related accept
        iif lo accept
        meta l4proto {{ icmp, icmpv6 }} accept
        {rules}
    }}
}}
end
"""


def documented_ports():
    """As rules of nft."""
    rows = re.findall(r"^\| (\d+(?:-\d+)?)/(tcp|udp) \|", document("installation.md"), re.MULTILINE)
    return "\n".join(f"{protocol} dport {ports} accept" for ports, protocol in rows)


class RedHatsMariaDB(FirstSteps):
    lab_arguments = ("--no-configure",)
    server = RED_HATS_MARIADB
    unit = "mariadb"
    places = ("mysql_cnf +/etc/my.cnf", "mysql_binary +/usr/libexec/mysqld", "mysql_pidfile +/run/mariadb/mariadb.pid")

    def make_fresh(self, node):
        self.run_on(node, "sh", "-ec", RPM_HOST + self.server + FIREWALL.format(rules=documented_ports()), within=120)

    def test_the_short_way_leads_to_a_cluster_that_clones_and_fails_over(self):
        on_all(self.make_fresh)
        self.follow("describe")
        for line in (*self.places, "mysql_socket +/var/lib/mysql/mysql.sock"):
            self.assertRegex(self.run_on("M1", "cat", DESCRIPTION), rf"(?m)^ +{line}$")
        self.copy_description()
        self.prepare_hosts()
        for node in NODES:
            self.run_on(node, "systemctl", "is-active", "pcsd")
        self.make_cluster()
        self.apply()
        self.wait_until_whole()
        self.assertIn("OK: slave1 was rebuilt from ", self.run_on("M1", "mmm_clone", "slave1", within=300))
        self.assertIn("masked", self.told("slave1", "systemctl", "start", self.unit)[1])
        self.fail_over()


class OraclesMySQL(RedHatsMariaDB):
    lab_arguments = ("--no-configure", "--server", "mysql-8.0")
    server = ORACLES_MYSQL
    unit = "mysqld"
    places = ("mysql_cnf +/etc/my.cnf", "mysql_binary +/usr/sbin/mysqld")


if __name__ == "__main__":
    unittest.main()
