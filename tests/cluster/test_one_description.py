# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""An edit of cluster.conf on one host, and `mmm_config apply` there, change all hosts: under writes, with a command
that is killed on its way, and with a host that is down."""
import re
import time

import pytest

from support.chores import DESCRIPTION, MYSQL, ChoreTest, without_host
from support.cluster import ADDRESSES, NODES, WRITER_IP, Writes, lab
from support.first_steps import FRESH_HOST, on_all
from support.running_site import RunningSite
from support.sshd import give_ssh

APPLY = ("mmm_config", "apply", "--yes")
NEW = ("mmm_config", "new", "--masters", "M1=192.168.0.65,M2=192.168.0.66", "--slaves", "slave1=192.168.0.67",
       "--writer", WRITER_IP, "--readers", "192.168.0.71,192.168.0.72,192.168.0.73")
OF_THE_SITE = "@@global.sql_mode, @@global.collation_server, @@global.max_connections, @@global.time_zone, " \
              "@@lower_case_table_names"
PATIENCE_MS = 10000
SLAVE2 = "192.168.0.68"


class APrimaryOfItsOwnKind(RunningSite):
    """The empty hosts have the package's settings, and root's client has the DBA's habits."""

    settings = ("log_bin = mysql-bin\nserver_id = 11\nsql_mode = NO_ENGINE_SUBSTITUTION\nmax_connections = 222\n"
                "character_set_server = latin1\ncollation_server = latin1_german1_ci\ndefault_time_zone = +09:00\n")

    def start_site(self):
        on_all(lambda node: self.start_server(node, self.settings if node == "M1" else ""))
        self.shell("M1", r"printf '[mysql]\ntable\nvertical\nverbose\nsafe-updates\nhost=192.168.0.66\n' >/run/habits")
        give_ssh(self, "M1")
        self.run_on("M1", *NEW)
        return self.start_writes(ADDRESSES["M1"])

    def assert_is_taken_over(self, early, before):
        self.wait_until_whole()
        self.assert_undisturbed(early)
        self.assertEqual({self.sql(node, f"SELECT {OF_THE_SITE}") for node in NODES}, {before})
        self.assertNotIn("different settings", self.told("M2", "mmm_control", "status")[1])
        self.wait_for("the monitoring account", lambda: "mmm_server_read_only{" in self.run_on("M2", "mmm_metrics"))

    def test_is_taken_over_by_two_commands(self):
        early = self.start_site()
        before = self.sql("M1", f"SELECT {OF_THE_SITE}")
        self.make_the_fencing_device()
        self.shell("M1", "cp .my.cnf plain; cat /run/habits >>.my.cnf")
        status, told = self.told("M1", *APPLY)
        self.shell("M1", "mv plain .my.cnf")
        self.assertEqual(status, 0, told)
        self.assertRegex(told, "gets a copy of the data, accounts, settings and plugins")
        self.assert_is_taken_over(early, before)


@pytest.mark.long
class AMysqlPrimaryOfItsOwnKind(APrimaryOfItsOwnKind):
    lab_arguments = ("--no-configure", *MYSQL)
    unit = "mysql"


@pytest.mark.long
class HostsWithoutACluster(APrimaryOfItsOwnKind):
    def test_is_taken_over_by_two_commands(self):
        on_all(lambda node: self.shell(node, FRESH_HOST.replace("/etc/mysql/*.conf.d/zz*", "") + "touch /etc/mmm-ha/x"))
        early = self.start_site()
        before = self.sql("M1", f"SELECT {OF_THE_SITE}")
        self.shell("M1", f"sed -i 's/^max_silence.*/max_silence 10/' {DESCRIPTION}")
        self.run_on("M1", *APPLY, within=600)
        self.assertIn("by mmm-lease", self.told("M1", "mmm_control", "status")[1])
        self.assert_is_taken_over(early, before)


class Described(ChoreTest):
    def setUp(self):
        super().setUp()
        self.wait_until_whole()
        if self.writer() != "M1":
            self.control("M1", "switchover", "M1")
            self.wait_until_whole()
        give_ssh(self, *self.nodes)
        self.run_on("M1", *APPLY, within=300)
        self.run_ = Writes(self.folder, 20, patience_ms=PATIENCE_MS)
        self.addCleanup(self.run_.stop)
        self.wait_for("a first acknowledged write", self.run_.acknowledged)

    def edit(self, change, node="M1"):
        self.put(node, DESCRIPTION, change(self.run_on(node, "cat", DESCRIPTION)))

    def apply(self, node="M1"):
        with self.running(node, *APPLY) as command:
            return command.end()

    def assert_applies(self, killed_at=None):
        if killed_at:
            with self.running("M1", *APPLY) as command:
                command.until(killed_at)
                command.signal("KILL")
            self.wait_for("the end of its step", lambda: not "".join(self.run_on(
                node, "sh", "-c", "pgrep -f '[/]pcs |^[c]rm_|^[m]mm_(config|control)' || true").strip()
                for node in ("M1", "M2")), 120)
        status, told = self.apply()
        self.say(told)
        self.assertEqual(status, 0, told)
        return told

    def assert_ends_well(self, may_fail=False):
        self.wait_until_whole()
        self.assertIn("nothing to do", self.apply()[1])
        self.wait_for_writes(self.run_, time.time())
        self.run_.stop()
        self.assert_nothing_lost(self.run_, self.nodes)
        with open(self.run_.log, encoding="utf-8") as log:
            self.assertEqual([line for line in log if line.startswith(("failed", "unknown")) and not may_fail], [])

    def values(self, variable):
        return [self.sql(node, f"SELECT @@global.{variable}") for node in NODES]

    def status(self, command="status"):
        return self.run_on("M2", "sh", "-c", f"mmm_control {command} || true")


class Settings(Described):
    def test_reach_all_servers_and_only_those_that_need_it_restart(self):
        starts = self.server_starts()
        whole = self.run_on("M1", "cat", DESCRIPTION)
        for wrong in ("max_conections 300", "sql_mode STRICTLY", "lower_case_table_names 1", "sync_binlog 0"):
            self.put("M1", DESCRIPTION, f"{whole}<server default>\n{wrong}\n</server>\n")
            status, told = self.apply()
            self.assertEqual(status, 1, told)
            self.assertRegex(told, rf"{wrong.split()[0]}.* on line {len(whole.splitlines()) + 2}")
            self.assertEqual(self.run_on("M2", "cat", DESCRIPTION), whole)
        self.put("M1", DESCRIPTION, f"{whole}<server default>\nmax-connections = 333\nmax_allowed_packet 32M\n"
                                    "sql_mode 'ANSI_QUOTES'\n</server>\n"
                                    "<server slave1>\nmax_connections 90\nback_log 77\n</server>\n")
        self.assert_applies(killed_at="prepare M2")
        self.assertEqual(self.values("max_connections"), ["333", "333", "90"])
        self.assertEqual(set(self.values("max_allowed_packet")), {str(32 << 20)})
        self.assertEqual(self.server_starts(), starts)
        self.wait_for("the pending setting", lambda: "restart: back_log" in self.status(), 60)
        self.assertIn("OK: Restarted slave1.", self.control("M1", "restart", "--all", "--pending"))
        self.assertEqual(self.sql("slave1", "SELECT @@back_log, @@max_connections"), "77\t90")
        self.sql("M2", "SET GLOBAL sql_mode = ''")
        self.wait_for("the note", lambda: 'for a few minutes now, sql_mode is "" on M2' in self.status("why"), 60)
        self.assertNotIn("max_connections", self.status("why"))
        self.assertNotIn("sql_mode", self.status())
        self.assert_applies()
        self.assertEqual(set(self.values("sql_mode")), {"ANSI_QUOTES"})
        self.assert_ends_well()


@pytest.mark.long
class Passwords(Described):
    def test_change_while_a_host_is_down(self):
        lab("power", "slave1", "off")
        self.wait("node=slave1:fenced")
        self.edit(lambda text: re.sub(r"(?m)^( *(agent|replication)_password .*)$", r"\1x", text))
        self.assertIn("slave1 is down", self.assert_applies(killed_at="prepare M2"))
        lab("power", "slave1", "on")
        give_ssh(self, *self.nodes)
        self.wait("mysqld=slave1:up")
        self.wait_for("the finding", lambda: "cluster.conf is out of date on slave1" in self.status(), 90)
        self.assertIn("has a newer cluster.conf than this host", self.apply("slave1")[1])
        self.assert_applies()
        self.wait_for("a failover to be possible", lambda: "would work now" in self.status(), 120)
        self.assert_ends_well()


@pytest.mark.long
class Parameters(Described):
    def moves(self):
        return len(re.findall("M1 -> M2|M2 -> M1", self.control("M2", "history")))

    def test_that_need_a_restart_change_host_by_host(self):
        moves_before = self.moves()
        self.edit(lambda text: text.replace("<host default>", "<host default>\n    mysql_pidfile /run/mysqld/new.pid")
                  .replace("mmm_agent", "new_agent"))
        self.assert_applies(killed_at="start the server of ")
        for node in NODES:
            self.run_on(node, "test", "-s", "/run/mysqld/new.pid")
        self.assertEqual(self.writer(), "M2")
        self.assertEqual(self.moves(), moves_before + 1)
        self.assertNotIn("mmm-new-parameters", self.run_on("M1", "cibadmin", "--query", "--scope", "resources"))
        self.assert_ends_well(may_fail=True)  # idle connections end at the switchover


@pytest.mark.long
class Hosts(Described):
    nodes = (*NODES, "slave2")
    lab_arguments = ("--nodes", ",".join(nodes))

    def test_leave_join_and_are_replaced(self):
        self.start_pcsd()
        whole = self.run_on("M1", "cat", DESCRIPTION)
        self.put("M1", DESCRIPTION, without_host(whole, "slave2", "192.168.0.74"))
        self.assert_applies(killed_at="wait for the server on slave2 to stop")
        self.assertNotIn("slave2", self.show())
        self.assertEqual(self.sql("M2", f"SELECT User FROM mysql.user WHERE Host = '{SLAVE2}'"), "")

        self.make_new_machine("slave2")
        self.put("M1", DESCRIPTION, whole)
        self.assert_applies(killed_at="copy the data to slave2")
        self.wait_until_whole()

        self.run_on("M1", "sh", "-ec", "(umask 077; printf '[backup]\\ndirectory = /mnt\\n' >/etc/mmm-ha/backup.cnf); "
                                       "systemctl enable mmm-archive-logs.timer")
        self.make_new_machine("M2")
        self.assert_applies(killed_at="start the cluster on M2")
        self.run_on("M2", "sh", "-ec", "test -s /etc/mmm-ha/backup.cnf; systemctl is-enabled mmm-archive-logs.timer")
        self.assert_ends_well()
        self.assertIn("M2 is now the writer", self.control("M1", "switchover", "M2"))


@pytest.mark.long
class SettingsOfMysql(Settings):
    lab_arguments = MYSQL


class HostsOfMysql(Hosts):
    lab_arguments = (*Hosts.lab_arguments, *MYSQL)
    unit = "mysql"
