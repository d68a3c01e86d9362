# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a cluster that `mmm_config` has made keeps from the network, and from machines that are not its hosts."""
import re
import subprocess
import time
import unittest

from support.cluster import ADDRESSES, NODES, PROGRAM, WRITER_IP, ClusterTest, LabError
from support.first_steps import DESCRIPTION
from support.repeats import repeats_only
from support.restores import in_the_long_run

CREDENTIALS = "/etc/mmm-ha/credentials.cnf"
CLIENT_IP = "192.168.0.50"
# Prints what of the words it has seen in the packets of its host, when its input ends.
LISTENER = """
import select, socket, sys
wire = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x800))
wire.bind(("eth0", 0x800))
print("listening", flush=True)
seen = b""
while wire in select.select([wire, sys.stdin], [], [])[0]:
    seen += wire.recv(65536)
print(*(word for word in sys.argv[1:] if word.encode() in seen))
"""
OWN_CERTIFICATE = r"""cd /etc/mysql
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout key.pem -out cert.pem 2>&1
chown mysql key.pem cert.pem
printf '[mysqld]\nssl_cert=%s/cert.pem\nssl_key=%s/key.pem\n' $PWD $PWD >"$(dirname */zz-mmm.cnf)/y-tls.cnf"
mmm_config host --yes"""


class MariaDB1011(ClusterTest):
    lab_arguments = ("--durability", "lossless")

    def password(self, user):
        return re.search(rf'\[{user}]\npassword = "(.*)"', self.run_on("M1", "cat", CREDENTIALS))[1]

    def stranger(self, user, statement):
        """The command line of a client on a machine that is no host of the cluster."""
        program = ("import sys, pymysql; pymysql.connect(host=sys.argv[1], user=sys.argv[2], password=sys.argv[3], "
                   "ssl={'cipher': 'DEFAULT'} if sys.argv[5] else None).cursor().execute(sys.argv[4])")
        has_tls = self.sql("M1", "SELECT @@ssl_cert") != "NULL"
        return ["client", "--", "/usr/bin/python3", "-c", program, WRITER_IP, user, self.password(user),
                statement, "1" * has_tls]

    def assert_strangers_are_refused(self):
        for user in ("mmm_replication", "mmm_agent"):
            with self.assertRaisesRegex(LabError, "Access denied"):
                self.lab(*self.stranger(user, "DO 1"))

    def is_verified(self, node):
        return "_SSL_Verify_Server_Cert: Yes" in self.sql(node, "SHOW SLAVE STATUS\\G")

    def readable_on_the_wire(self):
        """A ping's pattern shows that the listener finds what there is."""
        words = ("value-of-a-row", "password-of-an-account", "SHOW ALL SLAVES STATUS", "SHOW REPLICA STATUS", "planted")
        writer = self.writer()
        with subprocess.Popen([PROGRAM, "exec", "slave1", "--", "/usr/bin/python3", "-c", LISTENER, *words],
                              text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as listener:
            self.assertEqual(listener.stdout.readline(), "listening\n")
            self.run_on(writer, "ping", "-c1", "-p", b"planted".hex(), ADDRESSES["slave1"])
            self.sql(writer, f"CREATE USER shop IDENTIFIED BY '{words[1]}'; DROP USER shop; "
                             f"CREATE TABLE app.notes (id INT PRIMARY KEY, note TEXT); "
                             f"INSERT INTO app.notes VALUES (1, '{words[0]}')")
            self.wait_for("the row", lambda: self.sql("slave1", "SHOW TABLES IN app LIKE 'notes'") and
                          self.sql("slave1", "SELECT note FROM app.notes"))
            self.run_on(writer, "crm_resource", "--resource", "mysql", "--validate=10")
            self.sql(writer, "DROP TABLE app.notes")
            return listener.communicate(timeout=60)[0].strip()

    def test_replication_is_encrypted_and_verified_also_after_a_failover(self):
        writer, other = self.masters()
        self.assertEqual(self.readable_on_the_wire(), "planted")
        self.assertTrue(self.is_verified(other) and self.is_verified("slave1"))
        with self.writes() as run:
            self.lab("mysqld", writer, "kill")
            self.wait(f"writer={other}")
            self.wait_for_writes(run, time.time())
        self.wait_until_whole()
        self.assert_nothing_lost(run)
        self.assertTrue(self.is_verified(writer) and self.is_verified("slave1"))

    def test_the_accounts_work_only_from_the_hosts(self):
        self.assert_strangers_are_refused()

    def test_an_account_for_the_network_goes_once_no_stranger_uses_it(self):
        account = "mmm_replication@'192.168.0.%'"
        self.sql(self.writer(), f"CREATE USER {account} IDENTIFIED BY '{self.password('mmm_replication')}'")
        login = [PROGRAM, *self.stranger("mmm_replication", "DO SLEEP(300)")]
        with subprocess.Popen(login, stderr=subprocess.DEVNULL) as stranger:
            session = self.wait_for("the stranger", lambda: self.sql(
                self.writer(), "SELECT ID FROM information_schema.PROCESSLIST "
                               f"WHERE HOST LIKE '{CLIENT_IP}:%' AND INFO LIKE 'DO SL%'"))
            with self.assertRaisesRegex(LabError, f"{CLIENT_IP} is logged in as mmm_replication on {self.writer()}"):
                self.run_on("slave1", "mmm_config", "host", "--yes")
            self.sql(self.writer(), f"KILL {session}")
            stranger.wait(60)
        for node in NODES:
            self.assertIn("drop 'mmm_replication'@'192.168.0.%'", self.run_on(node, "mmm_config", "host", "--yes"))
        self.assert_strangers_are_refused()

    def test_a_server_without_the_clusters_certificate_is_not_believed(self):
        """Its host does not tell of the change, as somebody in the middle would not."""
        type(self).broken = True
        for node in ("M1", "slave1"):
            self.run_on(node, "sh", "-ec", f"echo monitoring_password S3cret >>{DESCRIPTION}; mmm_config host --yes")

        def is_monitored():
            return bool(re.search('mmm_server_read_only{.*"slave1"', self.run_on("M1", "mmm_metrics")))
        self.wait_for("the monitoring's login", is_monitored)
        self.run_on("slave1", "sh", "-ec",
                    "cd /etc/mysql/mmm-ha; openssl req -x509 -newkey rsa:2048 -nodes -keyout server.pem -out new "
                    f"-subj /CN={ADDRESSES['slave1']} -addext subjectAltName=IP:{ADDRESSES['slave1']} 2>&1; "
                    "cat new >>server.pem")
        self.sql("slave1", "FLUSH LOCAL SSL")
        self.wait_for("a finding", lambda: re.search("login to slave1.*has shown a certificate of the cluster before",
                                                     self.run_on("M1", "sh", "-c", "mmm_control why || true")), 90)
        self.assertFalse(is_monitored())

    @in_the_long_run
    def test_the_site_changes_to_its_own_certificates(self):
        type(self).broken = True
        with self.writes(20, patience_ms=10000) as run:
            for node in NODES:
                self.run_on(node, "sh", "-ec", OWN_CERTIFICATE)
            self.run_on("M1", "mmm_control", "--strict", "restart", "--all", within=600)
            self.wait_until_whole()
            self.wait_for_writes(run, time.time())
        self.assert_nothing_lost(run)
        self.assertEqual({self.sql(node, "SELECT @@ssl_cert") for node in NODES}, {"/etc/mysql/cert.pem"})
        self.assertEqual(self.readable_on_the_wire(), "planted")


@in_the_long_run
@repeats_only("test_replication_is_encrypted_and_verified_also_after_a_failover",
              "test_the_accounts_work_only_from_the_hosts", "test_the_site_changes_to_its_own_certificates")
class MySQL80(MariaDB1011):
    lab_arguments = (*MariaDB1011.lab_arguments, "--server", "mysql-8.0")

    def test_a_client_goes_on_verifying_by_the_servers_own_authority(self):
        cipher = self.run_on("M1", "mysql", "--no-defaults", "--host", ADDRESSES["M1"], "--ssl-mode=VERIFY_CA",
                             "--batch", "--ssl-ca=/var/lib/mysql/ca.pem", "--user=mmm_agent",
                             f"--password={self.password('mmm_agent')}", "--execute=SELECT @@ssl_cert")
        self.assertIn("/etc/mysql/mmm-ha/server.pem", cipher)


class AThirdVote(ClusterTest):
    lab_arguments = ("--no-configure", "--nodes", "M1,M2", "--third-vote", "voter")

    def test_keeps_no_secret_of_the_database(self):
        secrets = re.findall(r"(?:agent_password|replication_password|tls_secret) +(\S+)",
                             self.run_on("M1", "cat", DESCRIPTION))
        kept = self.run_on("arbiter", "sh", "-c", "cat /etc/mmm-ha/*")
        self.assertEqual([secret in kept for secret in secrets], [False] * 3)
        self.assertNotIn("take the passwords", self.run_on("arbiter", "mmm_config", "host", "--dry-run"))


if __name__ == "__main__":
    unittest.main()
