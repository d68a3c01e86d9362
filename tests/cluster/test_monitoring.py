# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster as SNMP and Prometheus see it, before and after its writer is lost, and what it tells by itself."""
import json
import re

from support import stage
from support.cluster import lab
from support.lab_cluster import accounts_of
from support.watched import Watched

ALERT = "/usr/share/mmm-ha/mmm_alert.xml"


class Alerts(Watched):
    def test_each_event_reaches_a_hook_and_snmptrapd(self):
        writer, other = self.masters()
        with open(stage.path(ALERT), encoding="utf-8") as file:  # as 0.3.0 had it
            old = re.sub(r".*-(refusal|waiting|alone|doubts)-.*", "", file.read().split("-->")[-1])
        self.run_on("M1", "cibadmin", "--modify", "--allow-create", "--scope=alerts", f"--xml-text={old}")
        self.assertRegex(self.run_on("M1", "mmm_control", "why"), "the alert mmm misses .*mmm-waiting-mysql.* Next: mmm_config alerts")
        self.set_up_monitoring(writer)
        self.wait_for("all is well", lambda: self.succeeds("M1", "mmm_control", "status", "--check"))

        self.sql("slave1", "STOP SLAVE")
        self.expect("finding_began", "mmmFindingBegan", code="replication_stopped", host="slave1", level="warning")
        self.expect("check_failed", "mmmCheckFailed", host="slave1")
        self.expect("state_changed", "mmmHostStateChanged", host="slave1")
        self.assert_all_displays_have_one_finding()
        self.run_on("M1", "systemctl", "stop", "mmm-alert")  # another node has to tell the end
        self.sql("slave1", "START SLAVE")
        self.expect("check_recovered", "mmmCheckRecovered", host="slave1")
        self.expect("finding_ended", "mmmFindingEnded", code="replication_stopped", host="slave1")
        self.assertEqual(len(self.hooked("finding_began", code="replication_stopped")), 1)

        self.sql(writer, f"ALTER USER {accounts_of('mmm_replication')} PASSWORD EXPIRE INTERVAL 3 DAY")
        self.run_on("M1", "mmm_control", "move_role", "writer", other)
        writer, other = other, writer
        self.expect("writer_moved", "mmmWriterMoved", host=writer)
        self.expect("failover_at_risk", "mmmFailoverAtRisk")

        self.cut_replication(writer, other, "slave1")
        self.daemon("client", "exec", writer, "--", "mysql", "-e", "CREATE TABLE app.killed (id INT)")
        self.expect("commits_waiting", "mmmCommitsWaiting", host=writer)
        waiting = self.sql(writer, "SELECT id FROM information_schema.processlist WHERE state LIKE 'Waiting for semi-sync%'")
        self.sql(writer, f"KILL QUERY {waiting}")
        self.expect("writer_alone", "mmmWriterAlone", host=writer)
        self.heal_replication(writer)
        self.expect("commits_resumed", "mmmCommitsResumed", host=writer)
        self.expect("writer_not_alone", "mmmWriterNotAlone", host=writer)

        self.sql("slave1", "CREATE TABLE app.errant (id INT); INSERT INTO app.errant VALUES (1)")
        self.expect("quarantined", "mmmHostQuarantinedNow", host="slave1")
        self.cut_replication(writer, other)
        self.daemon("client", "exec", writer, "--", "mysql", "-e", "CREATE TABLE app.only_here (id INT)")
        waiting = "SELECT id FROM information_schema.processlist WHERE state LIKE 'Waiting for semi-sync%'"
        self.sql(writer, f"KILL QUERY {self.wait_for('a waiting commit', lambda: self.sql(writer, waiting))}")
        self.expect("finding_began", "mmmFindingBegan", code="quarantined")
        self.wait_for("the record", lambda: "only one copy" in self.run_on(other, "mmm_control", "show"))
        type(self).broken, self.off = True, (writer,)
        lab("power", writer, "off")
        self.expect("move_refused", "mmmMoveRefused", host=other)
        self.expect("finding_began", "mmmFindingBegan", code="no_writer", level="critical")

    def assert_all_displays_have_one_finding(self):
        def problems():
            return json.loads(self.run_on("M1", "mmm_control", "status", "--json"))["warnings"]

        self.wait_for("one finding", lambda: [each["code"] for each in problems()] == ["replication_stopped"])
        findings = json.loads(self.run_on("M2", "mmm_control", "why", "--json"))["findings"]
        self.assertEqual([each for each in findings if each["is_problem"]], problems())
        self.assertRegex(self.run_on("M1", "sh", "-c", "mmm_control status --check; echo $?"), r"^MMM WARNING - .* problems=1\n1\s*$")
        self.assertEqual(re.findall(r'(?m)^mmm_finding.*code="(\w+)"', self.metrics("M1")), ["replication_stopped"])
        self.start_agents("M2")
        self.assertEqual(self.ask("snmpwalk", "M2", "-Oqv", "MMM-HA-MIB::mmmFindingCode").split(), ["replication_stopped"])
        self.wait_for_value("M2", "mmmClusterLevel.0", "INTEGER: warning(3)")


class Monitoring(Watched):
    def test_a_failover_is_seen_and_told(self):
        writer, other = self.masters()
        self.set_up_monitoring(writer)
        snmpd = self.start_agents(other)
        self.assert_shows(other, writer, replica=other)
        moves = int(re.search(r"Counter32: (\d+)", self.get(other, "mmmMoves.0"))[1])

        lab("mysqld", writer, "stop")
        self.wait(f"writer={other}")
        self.wait_for_one("mmmWriterMoved", f"mmmEventHost.0 = STRING: {other}", f"mmmEventFrom.0 = STRING: {writer}",
                          "mmmEventMoveKind.0 = INTEGER: failover(3)", "mmmEventInterruption.0 = Gauge32: ")
        self.wait_for_value(other, "mmmClusterWriter.0", f"STRING: {other}")
        self.wait_for_value(other, "mmmMoves.0", f"Counter32: {moves + 1}")
        self.wait_for_value(other, f"mmmMoveKind.{moves + 1}", "INTEGER: failover(3)")
        self.wait_for_value(other, f'mmmHostState."{writer}"', "INTEGER: hardOffline(3)")

        self.end(snmpd)
        self.start_snmpd(other)
        self.wait_for_value(other, "mmmClusterWriter.0", f"STRING: {other}")

        self.forget_traps()  # a new alert also tells of a state that is less than a minute old, such as the lab's first ONLINE
        lab("mysqld", writer, "start")
        self.wait(f"state={writer}:ONLINE")
        self.wait_for_one("mmmHostStateChanged", f"mmmEventHost.0 = STRING: {writer}", "mmmEventState.0 = INTEGER: online(1)")
        self.wait_for_value(other, f'mmmLinkReceiver."{writer}"', "INTEGER: running(3)")
        lab("power", "slave1", "off")
        self.wait_for_one("mmmHostStateChanged", "mmmEventHost.0 = STRING: slave1",
                          "mmmEventState.0 = INTEGER: hardOffline(3)")
        # Pacemaker alerts of a lost node a moment before it enters the loss in its status.
        offline = 'mmm_host_state{cluster="mmm",cluster_address="192.168.0.65",resource="mysql",host="slave1",state="HARD_OFFLINE"} 1\n'
        self.wait_for("slave1 offline in the metrics", lambda: offline in self.metrics(other), 10)
        self.assert_no_secret_in_the_logs()

    def assert_shows(self, node, writer, replica):
        walked = self.ask("snmpwalk", node, "MMM-HA-MIB::mmmHaMIB")
        for line in (f"mmmClusterWriter.0 = STRING: {writer}", f'mmmHostReadOnly."{writer}" = INTEGER: false(2)',
                     f'mmmHostReadOnly."{replica}" = INTEGER: true(1)', f'mmmLinkSource."{replica}" = STRING: {writer}',
                     f'mmmHostLag."{replica}" = Gauge32: 0 seconds', 'mmmHostState."slave1" = INTEGER: online(1)',
                     f'mmmRoleHost."writer"."192.168.0.70" = STRING: {writer}'):
            self.assertIn(f"MMM-HA-MIB::{line}\n", walked)
        self.assertRegex(walked, rf'mmmHostPosition\."{writer}" = STRING: 0-\d+-\d+')
        table = self.ask("snmptable", node, "-Ci", "-Cw", "1000", "MMM-HA-MIB::mmmHostTable")
        self.assertRegex(table, rf'(?m)^ *"{writer}" +192\.168\.0\.\d+ +master +online ')
        metrics = self.metrics(node)
        for sample in (f'mmm_server_read_only{{cluster="mmm",cluster_address="192.168.0.65",resource="mysql",host="{writer}"}} 0',
                       f'mmm_replication_lag_seconds{{cluster="mmm",cluster_address="192.168.0.65",resource="mysql",host="{replica}",source="{writer}"}} 0',
                       'mmm_cluster_quorate{cluster="mmm",cluster_address="192.168.0.65",resource="mysql"} 1'):
            self.assertIn(f"{sample}\n", metrics)

    def assert_no_secret_in_the_logs(self):
        for node in ("M1", "M2"):
            self.assertNotIn(self.password, lab("logs", node))


if __name__ == "__main__":
    import unittest
    unittest.main()
