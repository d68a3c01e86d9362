# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""README's steps on hosts as a careful site has them: no root login, unknown host keys, a firewall that drops what it
does not list, and a tuned primary. The tests of a class run in order, on the cluster that the first one makes."""
import re

import pytest

from support.chores import DESCRIPTION, MYSQL
from support.cluster import ADDRESSES, NODES, WRITER_IP
from support.first_steps import FRESH_HOST, on_all
from support.running_site import RunningSite
from support.sshd import give_ssh, give_ssh_with_sudo

NEW = ("mmm_config new --masters M1=192.168.0.65,M2=192.168.0.66 --slaves slave1=192.168.0.67 --max-silence 10 "
       f"--writer {WRITER_IP} --readers 192.168.0.71,192.168.0.72,192.168.0.73")
FIREWALL = """nft 'add table inet site; add set inet site tcp_ports { type inet_service; elements = { 22, 3306 } }
add set inet site udp_ports { type inet_service; }
add chain inet site input { type filter hook input priority 0; policy drop; }
add rule inet site input iif lo accept; add rule inet site input ct state established,related accept
add rule inet site input tcp dport @tcp_ports accept; add rule inet site input udp dport @udp_ports accept'"""
TUNING = ("log_bin = mysql-bin\nserver_id = 11\ninnodb_buffer_pool_size = 256M\ngroup_concat_max_len = 1000000\n"
          "innodb_ft_min_token_size = 2\ninnodb_lock_wait_timeout = 17\nslow_query_log = 1\nlong_query_time = 2.5\n"
          "character_set_server = utf8\ncollation_server = utf8_bin\nconcurrent_insert = 2\n"
          "thread_cache_size = 128\nmax_connections = 100\n"
          "secure_file_priv = /var/lib/mysql-import\nft_stopword_file = ''\nhot.key_buffer_size = 2M\n"
          "performance_schema = ON\nperformance-schema-instrument = 'stage/%=ON'\n")
# The list of docs/installation.md, "The primary's configuration", and values that are state and not configuration.
PER_HOST = re.compile(
    r"server_id|server_uu?id|hostname|report_host|wsrep_node_name|auto_increment_\w+|(super_)?read_only|"
    r"gtid_(domain_id|binlog_pos|binlog_state|current_pos|slave_pos|executed|purged)|rpl_semi_sync_\w+|"
    r"event_scheduler|\w*(log|pid)\w*_(file|basename|index)|log_error|relay_log")
FULL_TEXT = "SELECT COUNT(*) FROM app.items WHERE MATCH (note) AGAINST ('tv' IN BOOLEAN MODE)"
WITHOUT_VARIABLE = "SELECT @@hot.key_buffer_size, SUM(ENABLED = 'YES') FROM performance_schema.setup_instruments"
MAKE_DIRECTORY = "install -d -o mysql /var/lib/mysql-import"
INTERRUPTER = '#!/bin/sh\n[ "$1" != compare ] || exec pkill -KILL -x mmm_config\nexec /usr/sbin/mmm_control "$@"\n'
SCREEN = 40


@pytest.mark.long
class MariaDB(RunningSite):
    plugin = "plugin_load_add = server_audit\nserver_audit_events = CONNECT\n"
    more_plugins = ("query_response_time", "metadata_lock_info")

    @staticmethod
    def as_dba(command):
        return "runuser", "-u", "dba", "--", "sh", "-c", f"cd; {command}"

    def sudo(self, command, node="M1"):
        status, told = self.told(node, *self.as_dba(f"sudo {command}"))
        self.say(f"{node}$ sudo {command}\n{told}")
        return status, told

    def assert_refused(self, command, *words):
        status, told = self.sudo(command)
        self.assertEqual(status, 1, told)
        for each in words:
            self.assertIn(each, told)
        return told

    def open_ports(self, protocol, ports):
        on_all(lambda node: self.run_on(node, "nft", f"add element inet site {protocol}_ports {{ {ports} }}"))

    def variables(self, node):
        rows = (line.split("\t", 1) for line in self.sql(node, "SHOW GLOBAL VARIABLES").splitlines())
        return {tuple(row) for row in rows if not PER_HOST.fullmatch(row[0])}

    def make_site(self):
        on_all(lambda node: self.shell(node, FRESH_HOST.replace("/etc/mysql/*.conf.d/zz*", "") + "touch /etc/mmm-ha/x"))
        self.shell("M1", MAKE_DIRECTORY)
        on_all(lambda node: self.start_server(node, TUNING + self.plugin if node == "M1" else ""))
        self.sql("M1", "CREATE TABLE app.items (id INT PRIMARY KEY, note TEXT, FULLTEXT (note)); "
                       "INSERT INTO app.items VALUES (1, 'a tv set')")
        self.shell("M1", r"printf '[mysql]\ntee = /var/log/sessions.log\n' >/etc/mysql/conf.d/tee.cnf")
        on_all(lambda node: self.shell(node, FIREWALL))
        give_ssh_with_sudo(self)

    def test_1_is_taken_over_by_a_sudo_user_behind_a_firewall(self):
        self.make_site()
        early = self.start_writes(ADDRESSES["M1"])
        self.assertEqual(self.sudo(NEW)[0], 0)
        self.assert_refused("mmm_config apply --yes", "Host key verification failed", "accept the host key")
        for node in NODES[1:]:
            self.run_on("M1", *self.as_dba(f"ssh -oStrictHostKeyChecking=accept-new {ADDRESSES[node]} true"))
        self.assert_refused("mmm_config plan", "2224/tcp of M2", "5405/udp of slave1", "9989/tcp of M1",
                            "M2 lacks /var/lib/mysql-import")
        on_all(lambda node: self.shell(node, MAKE_DIRECTORY))
        self.open_ports("tcp", "2224")
        self.open_ports("udp", "5405")
        self.assertNotIn("2224", self.assert_refused("mmm_config apply --yes", "9989/tcp of M2"))
        self.assertEqual(self.run_on("M2", "ls", "/etc/mmm-ha"), "")
        self.open_ports("tcp", "9989")

        plan = self.sudo("mmm_config plan")[1]
        self.assertLessEqual(len(plan.splitlines()), SCREEN, plan)
        self.assertNotRegex(plan, "(concurrent_insert|thread_cache_size|character_set_server) is ")
        status, told = self.sudo("mmm_config apply --yes")
        self.assertEqual(status, 0, told)
        self.wait_until_whole()
        self.assert_undisturbed(early)
        self.assertIn("nothing to do", self.sudo("mmm_config apply --yes")[1])
        self.assertEqual(self.told("M1", "test", "-s", "/var/log/sessions.log")[0], 1)

        self.assertEqual(self.sudo("mmm_control restart --all --pending")[0], 0)
        self.wait_until_whole()
        for node in NODES[1:]:
            self.assertEqual(self.sql(node, FULL_TEXT), "1")
            self.assertEqual(self.sql(node, WITHOUT_VARIABLE), self.sql("M1", WITHOUT_VARIABLE))
            self.assertSetEqual(self.variables(node), self.variables("M1"))
        tuned = self.sql("M2", "SELECT @@innodb_buffer_pool_size >> 20, @@group_concat_max_len")
        self.assertEqual(tuned, "256\t1000000")

    def let_root_in(self):
        on_all(lambda node: self.shell(node, "rm -f /etc/ssh/sshd_config.d/site.conf"))
        give_ssh(self, *NODES)

    def apply(self, node="M1"):
        status, told = self.told(node, "mmm_config", "apply", "--yes")
        self.assertEqual(status, 0, told)
        return told

    def test_2_takes_names_addresses_and_server_options_without_a_restart(self):
        self.let_root_in()
        plugins = "".join(f"plugin_load_add = {name}\n" for name in self.more_plugins)
        self.shell("M1", f"sed -i 's/192.168.0.73$/&, 192.168.0.79/; 1i tls_names db.example.com' {DESCRIPTION}; "
                         f'printf %s "$1" >>{DESCRIPTION}; systemctl enable mmm-archive-logs.timer',
                   f'<server default>\ninit_connect = "SET NAMES utf8mb4"  # was "SET NAMES latin1"\n'
                   f"{plugins}skip-slow-query-log\njoin_buffer_size = 1000000\nconcurrent_insert = 0\n</server>\n")
        self.shell("M2", r"printf '#!/bin/sh\nexit 1\n' >/usr/local/bin/install; chmod 755 /usr/local/bin/install")
        self.assertIn("plugin_load_add", self.apply())
        self.assertIn("nothing to do", self.run_on("M1", "mmm_config", "diff"))
        for node in NODES:
            self.assertEqual(self.sql(node, "SELECT @@init_connect, @@slow_query_log"), "SET NAMES utf8mb4\t0")
            options = self.shell(node, "cat /etc/mysql/*/zz-mmm.cnf /etc/mysql/mmm-ha/secrets.cnf")
            self.assertEqual([name for name in self.more_plugins if name not in options], [])
            self.run_on(node, "systemctl", "is-enabled", "mmm-archive-logs.timer")
            for name in ("-verify_hostname db.example.com", f"-verify_hostname {node}", "-verify_ip 192.168.0.79"):
                self.shell("M1", f"openssl s_client -starttls mysql -connect {ADDRESSES[node]}:3306 {name} "
                                 "-verify_return_error -CAfile /etc/mysql/mmm-ha/ca.pem </dev/null >/dev/null 2>&1")

    def test_3_repairs_the_settings_of_a_server_that_is_down(self):
        self.let_root_in()
        whole = self.run_on("M1", "cat", DESCRIPTION)
        write = f'printf %s "$1" >{DESCRIPTION}'
        section = "<server slave1>\ntmpdir = /run/temporary\n{}</server>\n"
        self.shell("M1", write, whole + section.format("key_buffer_size = 4000G\n"))
        status, told = self.told("M1", "mmm_config", "diff")
        self.assertEqual(status, 3, told)
        self.assertIn(f"'{DESCRIPTION}' on line {len(whole.splitlines()) + 2}): /run/temporary does not exist", told)
        self.assertIn("the caches would need", told)
        self.shell("slave1", "mkdir -m 1777 /run/temporary")
        self.shell("M1", write, whole + section.format(""))
        self.apply()
        self.shell("slave1", "rmdir /run/temporary")
        self.assertNotEqual(self.told("M1", "mmm_control", "restart", "slave1")[0], 0)
        self.shell("M1", write, whole)
        self.apply()
        self.run_on("M1", "mmm_control", "restart", "slave1", within=300)
        self.wait_until_whole()

    def test_4_refuses_a_second_apply_and_a_replaced_machine(self):
        self.let_root_in()
        self.shell("M1", f"sed -i '1i rebuild auto' {DESCRIPTION}")
        self.shell("M1", "mkfifo /run/answer; exec 3<>/run/answer; "
                         "setsid --fork script -qfc 'mmm_config apply' /run/first <&3 >/dev/null 2>&1")
        self.wait_for("the question", lambda: "[y/n]" in self.shell("M1", "cat /run/first || true"), 120)
        for node in ("M1", "M2"):
            status, told = self.told(node, "mmm_config", "apply", "--yes")
            self.assertEqual(status, 1, told)
            self.assertIn('another "mmm_config apply" is running', told)
        self.shell("M1", "echo n >/run/answer; while pgrep -x mmm_config >/dev/null; do sleep 0.1; done")
        self.shell("M1", "sed -i /^slave1,/d .ssh/known_hosts")
        status, told = self.told("M1", "mmm_config", "apply", "--yes")
        self.assertEqual(status, 1, told)
        self.assertIn("Host key verification failed", told)

    def test_5_says_that_the_server_refuses_root(self):
        self.sql(self.writer(), "ALTER USER root@localhost IDENTIFIED BY 'Another-4711'")
        told = self.wait_for("the refusal", lambda: (lambda done: done[0] and done[1])(
            self.told("slave1", "mmm_config", "host", "--dry-run")), 30)
        self.assertIn(".my.cnf", told)
        self.assertNotRegex(told, "not running|systemctl start")


@pytest.mark.long
class MySQL(MariaDB):
    lab_arguments = ("--no-configure", *MYSQL)
    unit = "mysql"
    plugin = "plugin_load_add = connection_control.so\nconnection_control_max_connection_delay = 3000\n"
    more_plugins = ("rewriter.so", "version_token.so")


@pytest.mark.long
class AnInterruptedTakeOver(RunningSite):
    def test_compares_the_replicas_when_it_is_repeated(self):
        self.start_replicated({"M2": "M1", "slave1": "M1"}, "log_slave_updates\n", "MASTER_USE_GTID = slave_pos")
        self.sql("M1", "CREATE TABLE app.orders (id INT PRIMARY KEY) SELECT seq AS id FROM app.seq_1_to_100")
        give_ssh(self, "M1")
        self.shell("M1", NEW.replace(" --max-silence 10", ""))  # pcs does not know the lab's own cluster
        self.make_the_fencing_device()
        self.shell("M1", 'cd /usr/local/bin; printf %s "$1" >mmm_control; chmod 755 mmm_control', INTERRUPTER)
        self.assertIn("compare the replicas' data", self.told("M1", "mmm_config", "apply", "--yes")[1])
        self.shell("M1", "rm /usr/local/bin/mmm_control")
        self.assertEqual(self.told("M1", "mmm_config", "diff")[0], 3)
        status, told = self.told("M1", "mmm_config", "apply", "--yes")
        self.assertEqual(status, 0, told)
        self.assertNotIn("nothing to do", told)
        self.wait_for("a failover", lambda: "would work now" in self.told("M1", "mmm_control", "status")[1], 60)
