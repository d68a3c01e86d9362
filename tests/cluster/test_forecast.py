# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What `mmm_control plan lose` and the metric say of a state, against what happens when the hosts then lose their power.
`tests/run cluster` has a good and a bad state; MMM_EVERYTHING=1 all of them. Scenarios of the fault catalogue check
more forecasts (tests/faults/forecasts.py)."""
import concurrent.futures
import contextlib
import json
import os
import re
import secrets
import time

import pytest

from faults.promise import acknowledging_replicas
from faults.scene import Scene
from support.cluster import LabError
from support.durability import MovesOnAServer
from support.repeats import repeats_only
from support.restores import in_the_long_run
from support.waiting import patient

RATE = 30
AS_THE_UNIT = ("setpriv", "--reuid=nobody", "--regid=haclient", "--clear-groups", "--bounding-set=-all", "--no-new-privs")
# As long as a takeover needs, from when the cluster has missed the host.
STILL_SECONDS = 3


class Forecasts(MovesOnAServer):
    """A test brings a state about, notes with `self.undo` how it ends, and calls `holds`."""

    def setUp(self):
        super().setUp()
        self.scene = Scene(os.environ["LAB"], self.server, self.folder, 0, self.nodes)
        self.wait_until_whole()
        self.first, self.other = self.scene.writer_, self.scene.other = self.masters()
        if not self.sql(self.first, "SELECT 1 FROM mysql.user WHERE User = 'mmm_monitor' AND Host = '%'"):
            self.let_the_metrics_in()
        self.undoing = []
        self.asker = self.first
        self.wait_for("a good forecast to begin with", lambda: self.forecast(self.first)["outcome"] == "survives", 60)
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        self.run_of_writes = self.scene.run = stack.enter_context(self.writes(RATE))

    def let_the_metrics_in(self):
        secret = secrets.token_hex(12)
        right = "SLAVE MONITOR" if self.scene.is_mariadb else "REPLICATION CLIENT"
        self.sql(self.first, f"CREATE USER mmm_monitor IDENTIFIED BY '{secret}'; GRANT {right} ON *.* TO mmm_monitor")
        for node in self.nodes:
            self.scene.shell(node, f"printf '[mmm_monitor]\\npassword={secret}\\n' | "
                                   "install -m 640 -g haclient /dev/stdin /etc/mmm-ha/monitor.cnf")

    def forecast(self, *lost):
        [found] = json.loads(self.run_on(self.asker, "mmm_control", "plan", "lose", "--json", *lost))["forecasts"]
        return found

    def metric(self):
        text = self.run_on(self.asker, *AS_THE_UNIT, "mmm_metrics")
        if 'mmm_cluster_reachable{cluster="mmm",cluster_address="192.168.0.65",resource="mysql"} 0' in text:  # Pacemaker was too slow for this scrape
            return None
        outcome = re.search(r'mmm_cluster_writer_loss_forecast\{.*outcome="(\w+)"} 1', text)[1]
        self.assertIn(f'mmm_cluster_survives_writer_loss{{cluster="mmm",cluster_address="192.168.0.65",resource="mysql"}} {int(outcome == "survives")}\n', text)
        return outcome

    def undo(self, step):
        self.undoing.append(step)

    def types(self, command, undo=None):
        """The undoing is typed on a host that is left."""
        self.run_on(self.first, *command.split())
        if undo:
            self.undo(lambda: self.run_on(self.member(), "env", "MMM_MOVE_TIMEOUT=1", *undo.split()))

    def holds(self, outcome, *lost, says=""):
        """The forecast is this outcome with these words, and so is what happens. Afterwards the cluster is whole again."""
        forecast = None

        def as_expected():
            nonlocal forecast
            forecast = self.forecast(*lost)
            return forecast["outcome"] == outcome and says in json.dumps(forecast)
        try:
            self.wait_for(f"the forecast {outcome} with {says!r}", as_expected)
        except LabError as error:
            raise LabError(f"{error}: {forecast}") from error
        if lost == (self.first,):
            self.wait_for(f"the metric {outcome}", lambda: self.metric() == outcome, 10)
        self.say(self.run_on(self.asker, "mmm_control", "plan", "lose", *lost))
        told_before = self.times_told(forecast)
        began = time.time()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: self.scene.power(node, "off"), lost))
        for node in lost:
            self.wait(f"node={node}:offline")
        if outcome == "stops":
            self.writes_stop(forecast, told_before)
        else:
            self.writes_come_back(forecast, began)
        self.mend(lost, forecast)

    def times_told(self, forecast):
        """How often the agent has logged the beginning of the refusal that is foreseen."""
        refused = forecast["proof"] == "refused"
        return self.lab("logs", forecast["writer"]).count(forecast["proof_reasons"][0][:50]) if refused else 0

    def writes_stop(self, forecast, told_before):
        if forecast["proof"] == "refused":
            self.wait_for("the foreseen refusal in the log", lambda: self.times_told(forecast) > told_before, 60)
        if not forecast["quorum"]:
            self.wait("no-writer")
        since = time.time()
        self.scene.stays(patient(STILL_SECONDS), "no write", lambda: self.run_of_writes.acknowledged()[-1] < since)
        self.say("really: writes stopped")

    def writes_come_back(self, forecast, began):
        writer = forecast["writer"]
        self.wait(f"writer={writer}", 90)
        self.scene.writes_go_on()
        away, foreseen = self.run_of_writes.interruption(began), forecast["without_writes_ms"]
        self.run_of_writes.stop()
        try:
            told = self.lab("verify", "--log", self.run_of_writes.log, "--nodes", writer)
        except LabError as error:
            told = str(error)
        missing = int(re.findall(r"acknowledged \d+, lost (\d+), duplicated 0", told)[-1])
        self.say(f"really: {writer} writes after {away:.0f} ms (foreseen: {foreseen}), {missing} lost")
        self.assertEqual(missing > 0, forecast["outcome"] == "loses")
        self.assertGreater(away, foreseen / 3)
        self.assertLess(away, patient(foreseen + (15000 if len(forecast["not_measured"]) > len(forecast["fenced"]) else 4000)))

    def mend(self, lost, forecast):
        self.run_of_writes.stop()
        for step in reversed(self.undoing):
            step()
        for node in lost:
            if forecast["quorum"]:  # else the fencing that is on its way ends what has just booted
                self.wait(f"node={node}:fenced")
            self.scene.power(node, "on")
        for node in self.nodes:
            self.scene.wait_back(node, 180)
        self.scene.rebuild_kept_apart()

    def slave_in_standby(self):
        self.types("pcs node standby slave1", undo="pcs node unstandby slave1")
        self.wait("mysqld=slave1:down")


@pytest.mark.lab("forecasts")
class Lossless(Forecasts):
    def test_the_writer_of_a_healthy_cluster(self):
        everyone = self.run_on("slave1", "mmm_control", "--strict", "plan", "lose")
        self.assertEqual(re.findall(r"^If (\S+) died now, (.*)\.$", everyone, re.MULTILINE), [
            (self.first, f"{self.other} would take over"), (self.other, f"{self.first} would stay the writer"),
            ("slave1", f"{self.first} would stay the writer")])
        self.holds("survives", self.first, says='"proof": "holds"')

    def test_the_writer_in_manual_mode(self):
        self.types("mmm_control set_manual", undo="mmm_control set_active")
        with self.assertRaisesRegex(LabError, "exit 1"):
            self.run_on("slave1", "mmm_control", "--strict", "plan", "lose", self.first)
        self.holds("stops", self.first, says="mmm_control set_active")


@in_the_long_run
@pytest.mark.lab("forecasts")
class WhatPacemakerDecides(Forecasts):
    """These forecasts do not depend on the kind of server."""

    def test_a_forecast_that_is_killed_leaves_nothing(self):
        def traces():
            return self.scene.shell("slave1", "cibadmin --query --scope configuration; find /var/lib/pacemaker /tmp -maxdepth 2 -name 'shadow*'")
        before = traces()
        self.scene.shell("slave1", "mmm_control plan lose & until scheduler=$(pgrep -P $! -x crm_simulate); do kill -0 $! || exit 1; done; "
                                   "kill -KILL $! $scheduler || true")
        self.assertEqual(traces(), before)
        self.assertEqual(self.forecast(self.first)["outcome"], "survives")

    def test_the_writer_while_its_address_is_banned_from_the_other_master(self):
        self.types(f"pcs resource ban writer {self.other}", undo=f"pcs resource clear writer {self.other}")
        self.holds("stops", self.first, says="pcs constraint")

    def test_the_writer_while_the_fencing_device_is_disabled(self):
        self.types("pcs stonith disable power", undo="pcs stonith enable power")
        self.holds("stops", self.first, says="no enabled device")

    def test_the_writer_while_fencing_is_off(self):
        self.types("pcs property set stonith-enabled=false", undo="pcs property set stonith-enabled=true")
        self.holds("survives", self.first, says="fencing is off")


@in_the_long_run
@pytest.mark.lab("forecasts")
class MoreOfLossless(Forecasts):
    def test_the_writer_while_the_slave_is_in_standby(self):
        self.slave_in_standby()
        self.holds("stops", self.first, says="would wait for a replica")

    def test_the_other_master_while_the_slave_is_stopped_by_hand(self):
        self.scene.replica_sql("slave1", "STOP REPLICA")
        self.holds("survives", self.other, says="started a replica's replication I/O thread")

    def test_the_writer_while_the_other_master_receives_nothing(self):
        self.cut_replication(self.first, self.other)  # ends with the writer's power
        self.scene.writes_for(2)
        self.assertEqual(self.forecast(self.first)["outcome"], "unknown")  # the writer's host cannot ask the other master
        self.asker = "slave1"
        self.holds("survives", self.first)

    def test_the_writer_while_the_other_master_applies_nothing(self):
        self.scene.replica_sql(self.other, "STOP REPLICA SQL_THREAD")
        self.scene.writes_for(2)
        self.holds("survives", self.first, says="to apply its backlog")

    def test_the_writer_while_the_other_master_filters(self):
        self.ignore_table(self.other, "app.audit")
        self.undo(lambda: self.ignore_table(self.other, ""))
        self.holds("stops", self.first, says="may lack acknowledged rows")

    def ignore_table(self, node, table):
        set_filter = f"SET GLOBAL replicate_ignore_table='{table}'" if self.scene.is_mariadb else \
            f"CHANGE REPLICATION FILTER REPLICATE_IGNORE_TABLE=({table})"
        self.sql(node, f"STOP SLAVE; {set_filter}; START SLAVE")


@in_the_long_run
@pytest.mark.lab("forecasts")
class Available(Forecasts):
    def test_the_writer_while_it_goes_on_alone(self):
        def is_alone():
            """An agent starts its replica again as long as a commit waits for one."""
            waits = acknowledging_replicas(self.scene) > 0
            for node in (self.other, "slave1"):
                self.scene.replica_sql(node, "STOP REPLICA IO_THREAD")
            return not waits
        self.types("pcs resource update mysql durability=available --wait",
                   undo="pcs resource update mysql durability=lossless")
        self.wait_for("a writer whose commits wait for nobody", is_alone)
        self.scene.writes_for(3)
        self.holds("loses", self.first, says="transactions now")


@in_the_long_run
class WithoutGtid(Forecasts):
    server = "mysql-5.7"
    more_arguments = ("--my-cnf", "gtid_mode=OFF", "--my-cnf", "relay_log_recovery=1")

    def test_the_writer(self):
        self.holds("survives", self.first, says='"proof": "holds"')


@in_the_long_run
@pytest.mark.lab("moves-mysql")
@repeats_only("test_the_writer_while_the_other_master_receives_nothing",
              "test_the_writer_while_the_other_master_applies_nothing",
              "test_the_writer_while_the_other_master_filters")
class LosslessOnMysql(MoreOfLossless):
    server = "mysql-8.0"
