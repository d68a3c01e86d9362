# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/second-site.md, typed into two labs under writes. With MMM_EVERYTHING=1 also failovers on either side, an interrupted
switch and the loss of a site, and on MySQL 8.0 what depends on the server."""
import time
import unittest

from support.alarms import move_and_restart_quietly, no_alarm
from support.restores import EVERYTHING, in_the_long_run
from support.two_sites import SECOND_WRITER_IP, TwoSites

PAGE = "second-site.md"
HABITS = """
CREATE TABLE app.`odd ``name` (id INT PRIMARY KEY, word VARCHAR(40), bytes BLOB) CHARSET utf8mb4;
INSERT INTO app.`odd ``name` VALUES (1, _utf8mb4 X'F09F9880275C', X'00FF0A0D1A');
CREATE VIEW app.seen AS SELECT id FROM app.`odd ``name`;
CREATE ROLE reading; GRANT SELECT ON app.* TO reading;
CREATE USER 'o''brien'@'%' IDENTIFIED BY 'secret'; GRANT reading TO 'o''brien'@'%';
CREATE EVENT app.nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DO 1
"""
SAME = ("SELECT id, HEX(word), HEX(bytes) FROM app.`odd ``name` JOIN app.seen USING (id)", "SHOW GRANTS FOR 'o''brien'@'%'")


class OnMariadb(TwoSites):
    lab_arguments = ("--durability", "lossless", "--param", "flap_count=0")

    def set_up_under_writes(self):
        first, second = self.first, self.second
        first.sql(first.writer(), HABITS)
        run = self.write_to(first)
        self.type_section(PAGE, "Set the second site up")
        run.stop()
        second.wait_until_standby_of(first.writer_ip)
        self.assert_has_all(second, run)
        for question in SAME:
            self.assertEqual(sorted(second.sql("N3", question).splitlines()), sorted(first.sql("M1", question).splitlines()))

    def assert_healthy_without_a_writer(self):
        first, second = self.first, self.second
        self.assertEqual(second.open_hosts(), [])
        self.assertNotIn("Warning", second.show() + first.show())
        self.assertEqual(second.show().count("reader("), 3)
        self.assertIn("none, as it should be", second.run_on("N2", "mmm_control", "why"))
        metrics = second.run_on("N2", "mmm_metrics")
        self.assertIn('mmm_cluster_standby{cluster="mmm-N1",cluster_address="192.168.0.165",resource="mysql",source="192.168.0.70:3306"} 1\n', metrics)
        self.assertNotRegex(metrics, r"(?m)^mmm_role_address_hosts.* 0$")
        self.assertIn("is a standby", second.run_on("N2", "mmm_control", "plan", "move_role", "writer", "N2"))
        acknowledging = first.sql(first.writer(), "SHOW STATUS LIKE 'Rpl_semi_sync_%_clients'").split()[-1]
        self.assertEqual(acknowledging, "2")
        self.assertEqual(second.told("N1", "mmm_site", "promote"), (1, "mmm_site: the source 192.168.0.70:3306 is writable; "
                                                                       "to make it read-only: mmm_site promote --close-source\n"))

    def switch(self, old, new, command):
        runs = self.cut_over(old, new, command)
        old.wait_until_standby_of(new.writer_ip)
        for site in (new, old):
            self.assert_has_all(site, *runs)
        self.assertIn("planned", new.run_on(new.writer(), "mmm_control", "history", "--last", "1"))
        self.assertEqual(new.sql(new.writer(), "SELECT STATUS FROM information_schema.EVENTS"), "ENABLED")

    def fail_on_either_side(self):
        first, second = self.first, self.second
        run = self.write_to(first)
        writer, other = first.masters()
        first.run_on(other, "mmm_control", "--strict", "move_role", "writer", other)
        first.wait_until_whole()
        second.lab("power", "N1", "off")
        first.lab("mysqld", other, "kill")
        first.wait(f"writer={writer}")
        self.wait_for_writes(run, time.time())
        second.wait("node=N1:fenced")
        second.lab("power", "N1", "on")
        second.lab("mysqld", "N2", "kill")
        if first.wait_for(f"a verdict on {other}", lambda: first.verdict_on(other), 60) != "ONLINE":
            first.run_on(writer, "mmm_clone", other, within=300)  # MySQL keeps a transaction of the last moment
        first.wait_until_whole()
        second.wait_until_standby_of(first.writer_ip)
        second.run_on("N1", "mmm_clone", "N2", within=300)
        self.assertEqual(second.run_on("N1", "mmm_control", "restart", "N3", within=300).strip(), "OK: Restarted N3.")
        run.stop()
        second.wait_until_standby_of(first.writer_ip)
        self.assert_has_all(second, run)

    def refuse_a_ticket_beside_an_open_source(self):
        second = self.second
        second.run_on("N1", "crm_ticket", "--ticket", "mmm-mysql", "--grant", "--force")
        second.wait_for("a refusal", lambda: "is still writable" in second.told("N1", "crm_mon", "-1")[1], 90)
        second.run_on("N1", "crm_ticket", "--ticket", "mmm-mysql", "--revoke", "--force")
        self.assertEqual(second.open_hosts(), [])
        second.run_on("N1", "pcs", "resource", "cleanup")
        second.wait_until_standby_of(self.first.writer_ip)

    def give_a_switch_up(self):
        """The command is killed when it has asked the first site to close."""
        first = self.first
        first.sql(first.writer(), "INSERT INTO mmm.site_terms SELECT COALESCE(MAX(number), 0) + 2, 1 FROM mmm.site_terms")
        first.wait_for("a closed site", lambda: "mmm_site reopen" in first.run_on("slave1", "mmm_control", "why"))
        self.assertEqual(first.open_hosts(), [])
        self.assertIn("is already read-only", self.shell("N1", "mmm_site promote --dry-run"))
        self.assertIn("OK: ", self.shell("M1", "mmm_site reopen"))
        first.wait_until_whole()
        self.second.wait_until_standby_of(first.writer_ip)

    def restart_all_nodes(self):
        first = self.first
        for action in ("off", "on"):
            for node in first.nodes:
                first.lab("power", node, action)
        for node in first.nodes:
            first.wait(f"mysqld={node}:up", 120)
        first.wait_for("a reason", lambda: "mmm_site reopen" in first.run_on("M1", "mmm_control", "why"))
        self.assertEqual(first.open_hosts(), [])
        self.assertIn("OK: ", self.shell("M1", "mmm_site reopen"))
        first.wait_until_whole()
        self.second.wait_until_standby_of(first.writer_ip)

    def lose_the_first_site(self):
        """It runs on, cut off, and takes writes that the second site never gets."""
        first, second = self.first, self.second
        stranded = self.write_to(first)
        self.wait_for_writes(stranded, time.time())
        first.lab("link", "cut")
        self.assertIn("--accept-loss", second.told("N1", "mmm_site", "promote", "--close-source")[1])
        self.type_section(PAGE, "The first site is lost")
        self.assertRegex(second.run_on(second.writer(), "mmm_control", "history", "--last", "1"),
                         r"(?s)unknown +accepted .*may have committed transactions after \S*\d")
        run = self.write_to(second)
        first.lab("link", "heal")
        first.wait_for("a closed first site", lambda: not first.open_hosts())
        stranded.stop()
        first.wait_for("three quarantines", lambda: first.run_on("M1", "mmm_control", "show", "--json").count(
            f"transactions that the writer {SECOND_WRITER_IP}:3306 lacks") == 3, 90)
        self.assertIn("app.writes", first.run_on("M1", "mmm_control", "quarantine", "M1"))
        self.shell("M1", "mmm_site fill --discard")
        run.stop()
        first.wait_until_standby_of(SECOND_WRITER_IP)
        self.assert_has_all(first, run)

    def test_follows_and_takes_over(self):
        first, second = self.first, self.second
        self.set_up_under_writes()
        self.assert_healthy_without_a_writer()
        if EVERYTHING:
            with no_alarm(second):
                move_and_restart_quietly(first)
            self.fail_on_either_side()
            self.refuse_a_ticket_beside_an_open_source()
        self.switch(first, second, lambda: self.type_section(PAGE, "Switch the sites"))
        self.switch(second, first, lambda: self.shell("slave1", "mmm_site promote --close-source"))
        if EVERYTHING:
            self.give_a_switch_up()
            self.restart_all_nodes()
            self.lose_the_first_site()


@in_the_long_run
class OnMysql(OnMariadb):
    lab_arguments = (*OnMariadb.lab_arguments, "--server", "mysql-8.0")
    second_server = "mysql-8.0"

    def test_follows_and_takes_over(self):
        first, second = self.first, self.second
        self.set_up_under_writes()
        self.assert_healthy_without_a_writer()
        self.fail_on_either_side()
        self.switch(first, second, lambda: self.type_section(PAGE, "Switch the sites"))
        self.switch(second, first, lambda: self.shell("slave1", "mmm_site promote --close-source"))
        self.lose_the_first_site()


if __name__ == "__main__":
    unittest.main()
