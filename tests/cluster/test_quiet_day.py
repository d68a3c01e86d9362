# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A healthy cluster does a day's work in the set-ups of the manual, and `status --check` wakes nobody.
The tests of a load balancer, a watchdog and a second site do the same in their own clusters (support/alarms.py)."""
import contextlib

import pytest

from faults.everyday.schema_changes import OSC
from support.alarms import CALM, NO_ALARM, calm_down, checks_of, free_share, wait_until_ok
from support.cluster import ClusterTest
from support.crowd import crowd
from support.log_holders import commit_computes, fill_a_log, paging
from support.wrong_clock import boot_with_wrong_clock

LOSSLESS = ("--durability", "lossless", *CALM)
# Each stays in force for those behind it.
SET_UPS = {
    "readers off the writer": "pcs -- constraint colocation add reader-clone with Promoted mysql-clone -500",
    "readers off a host": "pcs constraint location reader-clone avoids slave1",
    "another agent's address": "pcs resource create front ocf:heartbeat:IPaddr2 ip=192.168.0.80 cidr_netmask=24; "
                               "pcs constraint colocation add front with promoted mysql-clone INFINITY; "
                               "pcs constraint order promote mysql-clone then start front symmetrical=false",
    "a delay of fencing": "pcs resource meta mysql priority=1; pcs property set priority-fencing-delay=15s",
    "levels of fencing": "pcs stonith level add 1 M1 power",
    "automatic rebuilds, and ping_ips": "pcs resource update mysql rebuild=auto ping_ips=192.168.0.50",
    "durability=available": "pcs resource update mysql durability=available",
    "a bystander": "pcs resource update mysql bystanders=slave1",
}
KEYS = """cd /etc/mysql; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout key.pem -out cert.pem
chown mysql key.pem cert.pem; printf '[mysqld]\\nssl_cert=%s/cert.pem\\nssl_key=%s/key.pem\\n' $PWD $PWD >>my.cnf"""


class QuietDay(ClusterTest):
    def setUp(self):
        super().setUp()
        calm_down(self, self.nodes)
        self.alarms = []
        wait_until_ok(self, "M1")

    def shell(self, node, text):
        return self.run_on(node, "sh", "-ec", text, within=300)

    def refused_logins(self):
        return sum(int(self.sql(node, "SHOW GLOBAL STATUS LIKE 'Aborted_connects'").split()[1]) for node in self.nodes)

    @contextlib.contextmanager
    def quietly(self, work):
        with checks_of(self, self.nodes) as answers:
            yield
        alarms = [f"{work}: {answer}" for answer in answers if not answer.startswith(NO_ALARM)]
        alarms += [f"{work}: {answer}" for answer in answers if answer.startswith("MMM OK") and "would stop" in answer]
        self.say("\n".join([f"{work}: {len(answers)} checks, {len(alarms)} alarms", *alarms]))
        self.alarms += alarms

    def switch_over(self):
        self.shell("M1", f"mmm_control --strict move_role writer {self.masters()[1]}")

    def wait_for_reports(self, writer):
        """After a break Corosync stands still for some seconds, and then reports that commits have waited."""
        self.shell(writer, "attrd_updater --name after-the-break --update 1")
        self.wait_for("Corosync to deliver", lambda: self.attribute(writer, "after-the-break"))
        query = "attrd_updater --name mmm-waiting-mysql --query || true"
        self.wait_for("the end of the wait", lambda: "since=" not in self.shell(writer, query))

    def break_the_network_shortly(self):
        """For less than Corosync's token. A pair's writer has no other replica, and its commits wait meanwhile."""
        writer, replica = self.masters()
        with crowd(self, "requests", 4) as outcome:
            self.lab("net", replica, "cut")
            self.shell(replica, "sleep 2")
            self.lab("net", replica, "heal")
            self.wait_for_reports(writer)
            wait_until_ok(self, replica)
        self.assertEqual((outcome["failed"], outcome["hanging"]), (0, 0), outcome)

    def move_and_restart(self):
        with self.quietly("switchovers under calls of a procedure"), crowd(self, "procedures", 4) as calls:
            for _ in range(2):
                self.shell("M1", "sleep 3")  # or the connections count as single requests
                self.switch_over()
        self.assertEqual(calls["failed but stored"], 0, calls)
        with self.quietly("restart --all"):
            self.shell("M1", "mmm_control --strict restart --all")


class WholeDay:
    set_ups = SET_UPS

    def load_data(self):
        writer = self.writer()
        self.sql(writer, "CREATE TABLE app.stock (id INT AUTO_INCREMENT PRIMARY KEY, pad CHAR(100)); "
                         "INSERT INTO app.stock VALUES (1, REPEAT('x', 100))")
        with self.quietly("repeated imports, and statements that change nothing"):
            self.shell(writer, """yes 'INSERT IGNORE INTO stock VALUES (1, 0); UPDATE stock SET id = id;
                INSERT INTO stock VALUES (1, 0) ON DUPLICATE KEY UPDATE id = 1; DELETE FROM stock WHERE id = 0;
                BEGIN; SELECT * FROM stock; ROLLBACK; DO SLEEP(0.2);' | head -n 300 | mysql app""")
        with self.quietly("a large transaction that takes 8 s to reach the replicas"):
            self.shell(writer, """tc qdisc add dev eth0 root handle 1: htb
                tc class add dev eth0 parent 1: classid 1:1 htb rate 7mbit quantum 1500
                for port in $(mysql -Ne 'SHOW PROCESSLIST' | grep 'Binlog Dump' | cut -f3 | cut -d: -f2); do
                    tc filter add dev eth0 parent 1: protocol ip u32 match ip dport $port 0xffff flowid 1:1
                done
                mysql app -e "BEGIN; $(yes 'INSERT INTO stock (pad) SELECT pad FROM stock;' | head -n 15) COMMIT"
                tc qdisc del dev eth0 root""")

    def hold_the_log(self):
        """Nobody else writes meanwhile: commits that wait behind such work are a true alarm."""
        writer = self.writer()
        server, log = self.shell(writer, "pidof -s mariadbd mysqld"), fill_a_log(self, writer)
        with self.quietly("paging through the binary log"):
            self.shell(writer, paging(log, 30))
        with self.quietly("a commit of few rows that computes for long"):
            commit_computes(self, writer, 20)
        self.assertEqual(self.shell(writer, "pidof -s mariadbd mysqld"), server)

    def maintain_data(self):
        with self.quietly("dumps"):
            for node in self.nodes:
                self.shell(node, "mysqldump --single-transaction --routines --events app >/dev/null")
        with self.quietly("online schema changes"):
            self.sql(self.writer(), "ALTER TABLE app.stock ADD INDEX (pad), LOCK=NONE")
            if "--server" not in self.lab_arguments:
                self.shell(self.writer(), OSC.format(column="one", chunk=500, sleep=0))
        with self.quietly("a backup, and a comparison"):
            self.shell("slave1", "umask 077; mkdir /var/lib/backup; "
                                 r"printf '[backup]\ndirectory = /var/lib/backup\n' >/etc/mmm-ha/backup.cnf; "
                                 "mmm_backup --compress; mmm_control --strict compare")

    def demand_tls(self):
        accounts = self.sql("M1", "SELECT GROUP_CONCAT(User, '@', QUOTE(Host)) FROM mysql.user "
                                  "WHERE User = 'mmm_agent' AND Host <> 'localhost'")
        self.sql(self.writer(), f"ALTER USER {accounts} REQUIRE SSL")
        for node in self.nodes:
            self.wait_for("the account",
                          lambda node=node: self.sql(node, "SELECT 1 FROM mysql.user WHERE ssl_type = 'ANY'"))
        for node in self.nodes:
            wait_until_ok(self, node)
        before = self.refused_logins()
        with self.quietly("an account that demands TLS"):
            self.shell("M1", "mysql -e 'DO SLEEP(12)'")
        self.assertEqual(self.refused_logins(), before)

    def test_wakes_nobody(self):
        for node in self.nodes:
            self.shell(node, KEYS)
        boot_with_wrong_clock(self, "M2", 300)
        self.shell("M1", "mmm_control --strict restart --all")
        wait_until_ok(self, "M1")
        denials = self.lab("logs").count("Access denied")
        self.load_data()
        self.hold_the_log()
        with self.writes(20, patience_ms=10000) as run:
            self.maintain_data()
            self.break_the_network_shortly()
            self.move_and_restart()
            for name, commands in self.set_ups.items():
                with self.quietly(name):
                    self.shell("M1", f"{commands}; crm_resource --wait")
                    self.switch_over()
            with self.quietly("a slave in standby"):
                self.shell("M1", "pcs node standby slave1 --wait; pcs node unstandby slave1")
                self.wait_until_whole()
        self.assertEqual(self.lab("logs").count("Access denied"), denials)
        self.demand_tls()
        self.assertEqual(self.alarms, [])
        self.assert_nothing_lost(run)


class OnMariaDB(WholeDay, QuietDay):
    lab_arguments = LOSSLESS


class OnMySQL(WholeDay, QuietDay):
    lab_arguments = ("--server", "mysql-8.0", "--my-cnf", "log_error_verbosity=3", *LOSSLESS)  # logs refused logins
    # The other setups only change Pacemaker's configuration.
    set_ups = {name: SET_UPS[name] for name in ("durability=available", "a bystander")}


class WithADelayedSlave(QuietDay):
    nodes = ("M1", "M2", "slave1", "slave2")
    lab_arguments = ("--nodes", ",".join(nodes), "--layout", "mount", "--param", "max_backlog=10", *LOSSLESS)

    def wait_for_delay(self, state):
        self.wait_for(f"the delay in {state}", lambda: f"(MASTER_DELAY=3600), so its state is {state}"
                      in self.shell("M1", "mmm_control why || true"), 90)

    def test_wakes_nobody(self):
        with self.quietly("a disk that is well used"):
            self.shell("M1", "set $(df -k --output=used,avail /var/lib/mysql | tail -1); "
                             "fallocate -l $(($2 - ($1 + $2) / 5))K /var/lib/mysql/ballast")
            self.wait_for("the new figure", lambda: 0.15 < free_share(self, "M1", "/var/lib/mysql") < 0.25)
        self.shell("M1", "pcs resource update mysql bystanders=slave2; "
                         "pcs constraint location reader-clone avoids slave2")
        statements = "STOP SLAVE; CHANGE MASTER TO MASTER_DELAY = 3600; START SLAVE"
        self.sql("slave2", statements)
        wait_until_ok(self, "M1")
        with self.writes(20, patience_ms=10000):
            with self.quietly("a slave that is delayed on purpose"):
                self.wait_for_delay("REPLICATION_DELAY")
                self.switch_over()
                self.shell("M1", "pcs node standby slave2 --wait; pcs node unstandby slave2 --wait")
                self.wait_for_delay("")
        self.assertEqual(self.alarms, [])


class WithAQuorumDevice(QuietDay):
    nodes = ("M1", "M2")
    lab_arguments = ("--nodes", "M1,M2", "--third-vote", "device", *LOSSLESS)

    def test_wakes_nobody(self):
        with self.writes(20, patience_ms=10000):
            self.break_the_network_shortly()
            self.move_and_restart()
        self.assertEqual(self.alarms, [])


class WithoutGtid(WithAQuorumDevice):
    nodes = QuietDay.nodes
    lab_arguments = ("--server", "mysql-5.7", "--my-cnf", "gtid_mode=OFF", "--my-cnf", "relay_log_recovery=1",
                     "--my-cnf", "slave_parallel_workers=0", *CALM)  # as `mmm_config host` leaves a server without GTID


@pytest.mark.lab("calm")
class WithAWrongClock(QuietDay):
    lab_arguments = LOSSLESS

    def test_a_crashed_server_is_started_again(self):
        type(self).broken = True  # the clock stays wrong
        boot_with_wrong_clock(self, "M1", 3600)
        for writer in ("M2", "M1"):
            self.shell("M2", f"mmm_control --strict move_role writer {writer}")
            self.wait_until_whole()
            self.lab("mysqld", "M1", "kill")
            self.wait("state=M1:HARD_OFFLINE")
            wait_until_ok(self, "M2")
