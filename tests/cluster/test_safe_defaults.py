# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A user who sets no option loses no confirmed commit, and the cluster acts on what it knows."""
import contextlib
import subprocess
import time
import unittest

from support.chores import MYSQL, ChoreTest
from support.cluster import NODES, PROGRAM, WRITER_IP, LabError
from support.repeats import repeats_only
from support.restores import in_the_long_run

STEADY = ("--param", "flap_count=0")
# Prints the number of each order that is confirmed. An INSERT that takes a second is cancelled.
APPLICATION = """
import itertools, sys, threading, pymysql
def connect():
    place = {"unix_socket" if "/" in sys.argv[1] else "host": sys.argv[1]}
    return pymysql.connect(**place, user=sys.argv[2], password=sys.argv[3], autocommit=True, read_timeout=20)
work, other = connect(), connect()
for number in itertools.count(1):
    cancel = threading.Timer(1, other.query, [f"KILL QUERY {work.thread_id()}"])
    cancel.start()
    work.query(f"INSERT INTO app.orders VALUES ({number})")
    cancel.cancel()
    cancel.join()
    print(number, flush=True)
"""
# As Ansible's role ha_cluster does at each run.
REMOVE_ALL_ATTRIBUTES = """cd /run; cibadmin --query >old.xml; cp old.xml new.xml
CIB_file=new.xml cibadmin --force --delete-all --xpath '//nodes/node/instance_attributes'
crm_diff --no-version -o old.xml -n new.xml | cibadmin --patch --xml-pipe"""
AS_ADMINISTRATOR = ("SET sql_log_bin = 0 /*!50708 , GLOBAL super_read_only = 0 */; {}; "
                    "SET sql_log_bin = 1 /*!50708 , GLOBAL super_read_only = 1 */")


class SafeDefaults(ChoreTest):
    def wait_for_rows(self, node, query, rows):
        def has_them():
            with contextlib.suppress(LabError):
                return self.sql(node, query) == rows
        self.wait_for(f"{rows} on {node}", has_them)

    def wait_until_why_says(self, node, words):
        self.wait_for(f"'why' to say '{words}'", lambda: words in self.control(node, "why"), 90)

    def assert_promotion_is_refused(self, node, reason):
        self.wait_for("the refusal", lambda: reason in self.control(node, "promote", node), 120)
        self.assertEqual(self.sql(node, "SELECT @@read_only"), "1")


class ThreeHosts(SafeDefaults):
    lab_arguments = ("--layout", "mount", *STEADY)

    def setUp(self):
        super().setUp()
        self.wait_until_whole()

    def test_a_resource_without_the_parameter_loses_no_commit_when_the_writer_is_cut_off(self):
        writer, other = self.masters()
        self.run_on(writer, "crm_resource", "--resource", "mysql", "--delete-parameter", "durability")
        self.wait("settled")
        with self.writes(patience_ms=3000) as run:
            self.lab("fencing", "4")
            for node in (other, "slave1"):
                self.lab("net", writer, "cut-from", node)
            self.wait(f"writer={other}")
            self.lab("net", writer, "heal")
            self.wait_for_writes(run, time.time())
        self.lab("fencing", "0")
        self.assert_nothing_lost(run, (other, "slave1"))
        self.wait_until_whole()

    def assert_cancelled_commits_are_kept(self, place, user):
        writer, other = self.masters()
        self.sql(writer, "DROP TABLE IF EXISTS app.orders; CREATE TABLE app.orders (id INT PRIMARY KEY)")
        self.lab("fencing", "4")
        argv = [PROGRAM, "exec", writer, "--", "/usr/bin/python3", "-c", APPLICATION,
                place, user, self.passwords()[user]]
        with subprocess.Popen(argv, text=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as application:
            confirmed = {application.stdout.readline().strip()}
            self.lab("net", writer, "cut")
            confirmed.update(application.stdout.read().split())
        self.wait(f"writer={other}")
        self.assertEqual(confirmed - set(self.sql(other, "SELECT id FROM app.orders").split()), set())
        self.lab("fencing", "0")
        self.lab("net", writer, "heal")
        self.wait_until_whole()

    def test_a_client_on_the_writers_host_is_held_back(self):
        self.assert_cancelled_commits_are_kept(WRITER_IP, "app")

    def test_a_client_on_the_unix_socket_is_held_back(self):
        self.assert_cancelled_commits_are_kept("/run/mysqld/mysqld.sock", "root")

    def test_a_difference_outlasts_a_removal_of_all_attributes_and_keeps_readers_away(self):
        writer, other = self.masters()
        self.sql(writer, "CREATE TABLE app.prices (id INT PRIMARY KEY)")
        self.wait_for_rows(other, "SELECT COUNT(*) FROM app.prices", "0")
        self.sql(other, AS_ADMINISTRATOR.format("INSERT INTO app.prices VALUES (2)"))
        self.run_on(writer, "sh", "-c", f"mmm_control compare; {REMOVE_ALL_ATTRIBUTES}")
        self.wait_until_why_says(writer, "its data differs")
        self.wait_for("the readers to leave", lambda: self.hosts()[other][1:] == ("AWAITING_RECOVERY", []))
        self.sql(other, AS_ADMINISTRATOR.format("DELETE FROM app.prices"))
        self.control(writer, "--strict", "compare")
        self.wait_until_whole()

    def test_myisam_tables_are_compared_after_a_crash_and_a_master_that_lacks_rows_is_not_promoted(self):
        type(self).broken = True
        writer, other = self.masters()
        count = "SELECT COUNT(*) FROM app.visits WHERE page = 'home'"
        self.sql(writer, "CREATE TABLE app.visits (id INT PRIMARY KEY, page CHAR(9)) ENGINE=MyISAM")
        self.sql(writer, "INSERT INTO app.visits VALUES (0, 'away'); DELETE FROM app.visits; "
                         "CREATE TABLE app.sooner (id INT)")
        self.wait_for_rows(other, "SELECT COUNT(*) FROM app.sooner", "0")
        self.lab("mysqld", other, "kill")
        self.wait_for("the cluster's own comparison",
                      lambda: "comparing the tables that are in doubt" in self.lab("logs", other), 90)
        self.wait_until_whole()

        self.run_on(other, "sync", "--file-system", "/var/lib/mysql")
        self.sql(writer, "INSERT INTO app.visits VALUES " + ", ".join(f"({row}, 'home')" for row in range(500)))
        self.wait_for_rows(other, count, "500")
        self.sql(writer, "CREATE TABLE app.later (id INT PRIMARY KEY)")  # its commit syncs the replica's position
        self.wait_for_rows(other, "SELECT COUNT(*) FROM app.later", "0")
        self.lab("disk", other, "fail")
        self.lab("power", other, "off")
        self.wait(f"node={other}:fenced")
        self.lab("power", other, "on")
        self.wait_until_why_says(writer, "its data differs")
        self.assertEqual(self.hosts()[other][1:], ("AWAITING_RECOVERY", []))
        self.lab("power", writer, "off")
        self.assert_promotion_is_refused(other, "may lack committed rows")


@in_the_long_run
@repeats_only("test_a_client_on_the_unix_socket_is_held_back",
              "test_myisam_tables_are_compared_after_a_crash_and_a_master_that_lacks_rows_is_not_promoted")
class ThreeHostsOfMysql(ThreeHosts):
    lab_arguments = (*ThreeHosts.lab_arguments, *MYSQL)


class TheReadOnlyMaster(SafeDefaults):
    """MySQL refuses such writes by itself."""

    def test_passes_on_its_maintenance_but_no_row(self):
        writer, other = self.masters()
        self.sql(writer, "CREATE TABLE app.accounts (id INT PRIMARY KEY, balance INT, note CHAR(9)); "
                         "INSERT INTO app.accounts VALUES (1, 0, 'new')")
        self.wait_for_rows(other, "SELECT balance FROM app.accounts", "0")
        self.sql(other, "CREATE USER reports; FLUSH PRIVILEGES; ANALYZE TABLE app.accounts")
        self.wait_for("the maintenance on the slave", lambda: len(
            {self.sql(node, "SELECT @@gtid_binlog_pos") for node in NODES}) == 1, 60)
        self.wait_until_whole()

        self.sql(other, "STOP SLAVE SQL_THREAD")
        self.sql(writer, "UPDATE app.accounts SET balance = 100")
        self.sql(other, "UPDATE app.accounts SET note = 'mailed'; START SLAVE SQL_THREAD")
        self.wait_until_why_says(writer, "app.accounts")
        for node in (writer, "slave1"):
            self.assertEqual(self.sql(node, "SELECT balance, note FROM app.accounts"), "100\tnew")
        self.wait(f"state={other}:AWAITING_RECOVERY")


class TwoHosts(SafeDefaults):
    nodes = ("M1", "M2")
    lab_arguments = ("--nodes", "M1,M2")

    def test_the_writer_goes_on_alone_and_the_stale_master_is_not_promoted(self):
        writer, other = self.masters()
        self.run_on(writer, "pcs", "node", "standby", other)
        self.wait(f"mysqld={other}:down")
        with self.writes(patience_ms=15000) as run:
            self.wait_for_writes(run, time.time())
        self.lab("power", writer, "off")
        self.wait(f"node={writer}:fenced")
        self.run_on(other, "pcs", "node", "unstandby", other)
        self.assert_promotion_is_refused(other, "--accept-loss")


if __name__ == "__main__":
    unittest.main()
