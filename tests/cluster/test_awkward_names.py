# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Applications' names stay text in Pacemaker, on the terminal, in JSON, on the page, in traps and in hooks."""
import json
import os
import re
import subprocess

from support.cluster import PROGRAM, lab
from support.waiting import patient
from support.watched import UNPRIVILEGED, Watched

# The harmful characters follow one outside ASCII, where Pacemaker 2.1.5 stops escaping.
SCHEMA = "订单 Größe"
TABLE = "ä <&> \x1b[2J\nforged 100%"
SHOWN = "订单 Größe.ä <&>  [2J forged 100%"
QUOTES = "ö \"a\" 'b' `c` \\;,=<&"
LONGEST = "ü" * 64
EVENTS = (TABLE, QUOTES, "清" * 64)
USER = "jörg 李 <&\"'\n\x1b".ljust(128, "u")
PAGE = "http://127.0.0.1:9867/status.json"


def quoted(*names):
    return ".".join("`" + name.replace("`", "``") + "`" for name in names)


class AwkwardNames(Watched):
    def sql(self, node, statement):
        return super().sql(node, f"SET NAMES utf8mb4; {statement}")

    def shown(self, node, *argv):
        """What a program prints, whatever its exit status. It has to be UTF-8, and harmless to a terminal."""
        text = subprocess.run([PROGRAM, "exec", node, "--", *argv], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, check=False, timeout=patient(120)).stdout.decode()
        self.assertNotRegex(text, "[\x00-\x08\x0b-\x1f\x7f-\x9f]|\nforged", argv)
        return text

    def create_objects(self, writer):
        user = f"{quoted(USER)}@localhost"
        self.tables = [quoted(SCHEMA, TABLE), quoted(QUOTES, QUOTES), quoted(LONGEST, LONGEST)]
        self.sql(writer, "; ".join([
            f"CREATE USER {user}", f"GRANT EVENT ON *.* TO {user}",
            *(f"CREATE DATABASE {quoted(name)}" for name in (SCHEMA, QUOTES, LONGEST)),
            *(f"CREATE TABLE {table} (id INT PRIMARY KEY); INSERT INTO {table} VALUES (1)" for table in self.tables),
            *(f"CREATE DEFINER={user} EVENT {quoted(SCHEMA, name)} ON SCHEDULE EVERY 1 DAY DO DO 1"
              for name in EVENTS)]))

    def assert_events_run_on(self, host):
        self.wait(f"writer={host}")
        self.wait_for(f"the events on {host}", lambda: self.sql(
            host, "SELECT COUNT(*) FROM information_schema.EVENTS WHERE STATUS = 'ENABLED'") == str(len(EVENTS)))

    def move_and_fail_over(self, writer, other):
        """The first promotion is recorded by Pacemaker's tools, and the second by the broker."""
        self.run_on(other, "mount", "--bind", "/bin/false", "/usr/lib/mmm-ha/mmm_broker")
        self.run_on(other, "rm", "/run/mmm-ha/broker.socket")
        self.assertIn("OK:", self.shown(writer, "mmm_control", "move_role", "writer", other))
        self.assert_events_run_on(other)
        self.wait_until_whole()
        lab("mysqld", other, "kill")
        self.assert_events_run_on(writer)
        self.wait_until_whole()

    def back_up(self):
        os.chmod(self.folder, 0o755)
        for options in ((), ("--verify",)):
            self.run_on("slave1", "mmm_backup", "--dest-dir", f"{self.folder}/backups", *options, within=300)

    def compare(self, writer):
        self.sql("slave1", "SET sql_log_bin=0; " + "; ".join(f"DELETE FROM {table}" for table in self.tables))
        for command in ("compare", "why"):
            text = self.shown(writer, "mmm_control", command)
            for name in (SHOWN, QUOTES, LONGEST):
                self.assertIn(name, text, command)
        report = json.loads(self.run_on(writer, "sh", "-c", "mmm_control compare --json || true"))
        self.assertIn(repr(TABLE)[1:-1], repr(report))

    def break_replication(self, writer):
        self.sql(writer, f"DELETE FROM {self.tables[0]}")
        self.wait("state=slave1:REPLICATION_FAIL")

        def has_reason(*argv):
            answer = json.loads(self.shown(writer, *argv))
            return SHOWN in ((answer["status"] if PAGE in argv else answer)["hosts"][2]["reason"] or "")
        self.wait_for("the reason", lambda: has_reason("mmm_control", "status", "--json"))
        self.wait_for("the reason on the page", lambda: has_reason("curl", "-sS", PAGE))
        for command in ("show", "why", "status"):
            self.assertIn(" ".join(SHOWN.split()), " ".join(self.shown(writer, "mmm_control", command).split()))
        for argv in (("mmm_control", "checks"), ("mmm_control", "history"), ("mmm_metrics",)):
            self.shown(writer, *argv)
        self.wait_for("the name at the hook", lambda: any(
            SHOWN in each["reason"] for each in self.hooked("state_changed", state="REPLICATION_FAIL")))
        self.wait_for("the name in a trap", lambda: self.received("mmmHostStateChanged", SHOWN))

    def test_pass_through_the_life_of_a_cluster(self):
        writer, other = self.masters()
        self.create_objects(writer)
        self.move_and_fail_over(writer, other)
        self.back_up()
        self.set_up_monitoring(writer)
        self.daemon("page", "exec", writer, "--", *UNPRIVILEGED, "--pdeathsig=TERM",
                    "mmm_metrics", "--listen=127.0.0.1:9867")
        self.compare(writer)
        self.break_replication(writer)
        self.assertNotRegex(self.run_on(writer, "cibadmin", "--query"), "[^\n -~]|&#")
        self.assertEqual(re.findall(".*(?:XML Error|parser error|Invalid byte sequence).*", lab("logs")), [])
