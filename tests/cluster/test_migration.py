# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/migration.md, "In place": servers in use become a cluster's under writes. Only with MMM_EVERYTHING=1."""
import glob
import os
import pathlib
import subprocess
import time

from support import documents
from support.cluster import ADDRESSES, NODES, PROGRAM, REPOSITORY, WRITER_IP, LabError
from support.first_steps import on_all
from support.restores import in_the_long_run
from support.running_site import RunningSite
from support.waiting import patient

SEED = os.path.join(REPOSITORY, "tests", "data", "mmm-config", "seed-a")
READERS = {"M1": "192.168.0.71", "M2": "192.168.0.72", "slave1": "192.168.0.73"}
MYSQL = ("--no-configure", "--server", "mysql-8.0")
GTIDS = "gtid_mode = ON\nenforce_gtid_consistency = ON\n"
APPLY = ("mmm_config", "apply", "--yes")


class InPlace(RunningSite):
    """The page's commands. `mmm_config cluster` finds the lab's cluster, and leaves it."""

    address = ADDRESSES["M1"]  # where the clients write

    def end_the_old_manager(self):
        """There is none."""

    def move_the_clients(self):
        self.assert_undisturbed(self.early)
        self.late = self.start_writes(WRITER_IP)

    def take_over(self, change=str):
        page = change(pathlib.Path(REPOSITORY, "docs", "migration.md").read_text(encoding="utf-8"))
        self.early = self.early or self.start_writes(self.address)
        self.type_steps(documents.sections(page)["In place"])
        self.wait_until_whole()
        self.assertEqual(self.run_on("M1", "mmm_config", "diff").splitlines()[-1],
                         "the cluster already matches the configuration; nothing to do")
        self.say(f"restarts and switchover: longest wait {self.late.interruption(self.late.acknowledged()[0]):.0f} ms")
        self.lose_the_writer(self.early, self.late)


@in_the_long_run
class ASingleServerWithoutABinaryLog(InPlace):
    def let_m1_ask_the_others(self):
        super().let_m1_ask_the_others()
        self.assertIn("restart mariadb once, because it has no binary log", self.run_on("M1", "mmm_config", "plan"))

    def end_the_old_manager(self):
        """The one restart is over."""
        self.early.stop()
        self.before_restart, self.early = self.early, self.start_writes(self.address)

    def test_is_restarted_once_and_copied(self):
        on_all(lambda node: self.start_server(node, ""))
        self.take_over()
        self.assert_nothing_lost(self.before_restart, self.survivors)


@in_the_long_run
class ASingleMysqlWithoutGtids(InPlace):
    lab_arguments = MYSQL
    unit = "mysql"

    def test_gets_gtids_while_it_runs(self):
        on_all(lambda node: self.start_server(node, ""))
        self.take_over()


@in_the_long_run
class AMysqlPrimaryWithReplicas(InPlace):
    lab_arguments = MYSQL
    unit = "mysql"

    def test_stays_the_writer(self):
        self.start_replicated({"M2": "M1", "slave1": "M1"}, GTIDS, "MASTER_AUTO_POSITION = 1")
        self.take_over()


@in_the_long_run
class TwoMastersUnderMmm(InPlace):
    address = WRITER_IP

    def end_the_old_manager(self):
        with self.assertRaisesRegex(LabError, "M2: mysql-mmm-agent runs or is enabled"):
            self.run_on("M1", *APPLY, within=300)
        on_all(lambda node: self.shell(node, "systemctl disable --now mysql-mmm-agent"))
        self.addresses = self.addresses_of_hosts()

    def addresses_of_hosts(self):
        return on_all(lambda node: self.shell(node, r"ip -4 -o address | grep -o '192.168.0.7[0-9]' | sort").split())

    def move_the_clients(self):
        super().move_the_clients()
        self.assertEqual(self.addresses_of_hosts(), self.addresses)

    def install_mmm(self, node):
        self.shell(node, "mkdir -p /etc/mysql-mmm; systemctl enable mysql-mmm-agent")
        for path in glob.glob(os.path.join(SEED, "*")):
            self.write_on(node, f"/etc/mysql-mmm/{os.path.basename(path)}", pathlib.Path(path).read_text(), "640")
        self.sql(node, "SET sql_log_bin = 0; GRANT SUPER, REPLICATION CLIENT, PROCESS ON *.* "
                       "TO mmm_agent@'192.168.0.%' IDENTIFIED BY '123456'")
        for address in (READERS[node], *([WRITER_IP] if node == "M1" else [])):
            self.shell(node, f"ip address add {address}/32 dev eth0")

    def test_keep_their_addresses(self):
        self.start_replicated({"M1": "M2", "M2": "M1", "slave1": "M1"}, "log_slave_updates\n")
        on_all(self.install_mmm)
        self.take_over(lambda page: page.replace(page[page.index(" --masters"):page.index("\nM1# scp")], "", 1))


@in_the_long_run
class TwoMysqlMastersUnderKeepalived(InPlace):
    lab_arguments = MYSQL
    unit = "mysql"
    address = WRITER_IP

    def let_m1_ask_the_others(self):
        super().let_m1_ask_the_others()
        status, told = self.told("M1", "mmm_config", "plan")
        self.assertEqual(status, 1, told)
        self.assertIn("M1 and M2 are writable", told)
        self.assertIn("on M1: keepalived runs or is enabled", told)
        self.sql("M2", "SET GLOBAL read_only = 1")

    def end_the_old_manager(self):
        self.shell("M1", "systemctl disable keepalived")

    def test_go_on_by_file_and_position(self):
        self.start_replicated({"M1": "M2", "M2": "M1", "slave1": "M1"}, "")
        self.sql("M2", "SET GLOBAL read_only = 0")
        self.shell("M1", f"mkdir -p /etc/keepalived; echo {WRITER_IP} >/etc/keepalived/addresses.conf; "
                         f"systemctl enable keepalived; ip address add {WRITER_IP}/32 dev eth0")
        self.take_over(lambda page: page.replace(" --writer ", " --without-gtid --writer ", 1))


@in_the_long_run
class AnInterruptedTakeOver(RunningSite):
    def reboot(self, node):
        """The lab's nodes start no server by themselves, so this does what systemd would."""
        self.lab("power", node, "off")
        self.wait(f"node={node}:fenced")
        self.lab("power", node, "on")
        self.shell(node, "if systemctl is-enabled mariadb; then systemctl start mariadb; fi")
        self.wait("quorate")

    def assert_it_works(self, run):
        self.wait_for_writes(run, time.time(), 120)
        for node in ("M2", "slave1"):
            self.assert_replicates(node, "M1")

    def interrupt_at(self, step):
        """Ends `apply` when it begins that step."""
        with subprocess.Popen([PROGRAM, "exec", "M1", "--", *APPLY], stdin=subprocess.DEVNULL, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as command:
            said = ""
            while f"mmm_config: {step}" not in said:
                line = command.stdout.readline()
                self.assertTrue(line, said)
                said += line
            command.terminate()
            command.wait(patient(60))

    def test_leaves_a_working_database_and_promotes_no_unchecked_replica(self):
        self.start_replicated({"M2": "M1", "slave1": "M1"}, "")
        self.sql("M1", "CREATE TABLE app.old (id INT PRIMARY KEY); INSERT INTO app.old VALUES (1), (2)")
        self.wait_for("the rows", lambda: self.sql("M2", "SELECT @@gtid_slave_pos") == "0-11-2")
        self.sql("M2", "SET sql_log_bin = 0; DELETE FROM app.old WHERE id = 1")
        self.run_on("M1", "mmm_config", "new", "--masters", "M1=192.168.0.65,M2=192.168.0.66",
                    "--slaves", "slave1=192.168.0.67", "--writer", WRITER_IP, "--readers", ",".join(READERS.values()))
        self.copy_description()
        self.make_the_fencing_device()
        run = self.start_writes(ADDRESSES["M1"])
        for node in reversed(NODES):
            status, told = self.told(node, "mmm_config", "host", "--yes")
            self.assertEqual((status, "would get different settings" in told), (0, False), told)
            self.assert_it_works(run)
        for node in ("slave1", "M1"):
            self.shell(node, "systemctl restart mariadb")  # what a reboot does to the server
            self.assert_it_works(run)
        for step in ("configure settings and replication on M2", "configure settings and replication on slave1",
                     "configure settings and replication on M1", "put the running servers", "stop systemd from"):
            self.interrupt_at(step)
            self.assert_it_works(run)
        self.assertIn("take-over of the running database has not finished", self.told("M2", "mmm_control", "why")[1])
        self.reboot("M1")
        self.assert_it_works(run)
        for step in ("put the virtual IPs", "enable failover"):
            self.interrupt_at(step)
            self.assert_it_works(run)
        self.told("M1", *APPLY)
        self.wait_for("the cluster's own comparison", lambda: self.hosts()["M2"][1] == "AWAITING_RECOVERY" and
                      "differs from M1 in app.old" in self.told("M1", "mmm_control", "why")[1], 120)
        self.assertIn("app.old", self.told("M1", "mmm_control", "compare")[1])
        self.assertIn("If M1 failed now, writes would stop", self.told("M1", "mmm_control", "status")[1])

        self.lab("power", "M1", "off")
        self.wait_for("the refusal", lambda: "in app.old" in str(self.attribute("M2", "mmm-refusal-mysql")), 90)
        run.stop()
        self.run_on("M2", "mmm_control", "promote", "--accept-loss", "M2")
        self.wait("writer=M2")
        self.assertRegex(" ".join(self.run_on("M2", "mmm_control", "history").split()),
                         "accepted .* differs from M1 in app.old")
        self.assert_nothing_lost(run, ("M2", "slave1"))
