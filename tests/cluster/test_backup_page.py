# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""docs/backup.md, command by command: each does what the page says, and prints what it shows."""
import contextlib
import os
import re
import shlex
import shutil
import time
import unittest

from support.cluster import NODES, REPOSITORY, lab
from support.documents import Command, is_as_shown, sections
from support.durability import MovesOnAServer
from support.every_statement import next_second
from support.served_data import serving

# What differs from run to run besides GTIDs.
VARIABLE = ((r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", "TIME"),
            (r"^#\d{6} .*GTID (\S+).*", r"#TIME GTID \1"), (r"\d{8}T\d{6}Z", "NAME"),
            (r"\d+\.\d [KM]iB", "SIZE"), (r"in \d+ s", "in N s"), (r"\d+ tables", "N tables"),
            (r"(\d+-\d+-\d+,)+(?=\d+-\d+-\d+)", ""), (r"and M\d is the writer", "and M is the writer"))
ORDERS = "SELECT COUNT(*), SUM(id) FROM app.orders"


def page():
    with open(os.path.join(REPOSITORY, "docs", "backup.md"), encoding="utf-8") as file:
        return sections(file.read())


def plain(lines):
    for pattern, word in VARIABLE:
        lines = [re.sub(pattern, word, line) for line in lines]
    return lines


class ThePageOnBackups(MovesOnAServer):
    def setUp(self):
        if not (shutil.which("age") and shutil.which("rclone")):
            self.skipTest("age and rclone are not installed")
        super().setUp()
        self.typed, self.moment, self.orders, self.mistake = [], "", "", ""
        self.terminals = contextlib.ExitStack()
        self.addCleanup(self.terminals.close)

    def test_is_true(self):
        for steps in page().values():
            for step in steps:
                if isinstance(step, Command):
                    self.type(step)
                else:
                    getattr(self, "lab_" + re.sub(r"\W+", "_", step.name))()
            self.terminals.close()
        metrics = "".join(self.run_on(node, "mmm_metrics") for node in NODES)
        for name in ("last_backup", "last_backup_verification", "restorable_until"):
            latest = max(map(int, re.findall(rf"^mmm_{name}_timestamp_seconds\S* (\d+)$", metrics, re.MULTILINE)))
            self.assertAlmostEqual(latest, time.time(), delta=600)
        self.assert_status_knows_the_archive()

    def assert_status_knows_the_archive(self):
        """On the host that has neither taken the last backup nor archives."""
        writer, other = self.masters()

        def status():
            return self.run_on(other, "sh", "-c", "mmm_control status || true")
        self.wait_for("the backup", lambda: re.search(r"Last backup.* a restore can reach 2", status()), 60)
        self.assertNotIn("recovery only reaches", status())
        for node in NODES:
            self.run_on(node, "sh", "-ec", "echo max_archive_age = 1m >>/etc/mmm-ha/backup.cnf; "
                                           "systemctl disable --now mmm-archive-logs.timer")
        self.wait_for("the warning", lambda: f"on {writer}, run mmm_backup --archive-logs" in status(), 120)
        self.run_on(writer, "mmm_backup", "--archive-logs")
        self.wait_for("its end", lambda: "recovery only reaches" not in status(), 50)

    def type(self, command):
        text = command.text.replace("2026-12-18 05:29:00", self.moment).replace("0-1-181", self.mistake)
        self.typed.append(text)
        if "--serve" in text:
            printed = [self.terminals.enter_context(serving(command.host, *shlex.split(text)))]
        else:
            printed = self.run_on(command.host, "sh", "-c", f"exec 2>&1; {text}", within=400).splitlines()
        with self.subTest(text):
            self.assertTrue(not command.printed or is_as_shown(plain(command.printed), plain(printed)),
                            f"{command.host}# {text}: {printed}")

    def wait_until_archived(self):
        second = next_second()
        self.wait_for("the archive", lambda: any(
            int(until) >= second for until in re.findall(r'"restorable_to":(\d+)', self.run_on("M2", "mmm_backup", "--list", "--json"))),
            within=60)

    def lab_share_a_directory(self):
        self.sql("M1", "CREATE TABLE app.orders (id INT PRIMARY KEY AUTO_INCREMENT)")
        for node in NODES:
            self.run_on(node, "sh", "-c", f"mkdir -p /etc/cron.d; mount --bind {self.folder} /mnt")

    def lab_the_same_on_the_other_hosts(self):
        for node in NODES[1:]:
            for text in self.typed:
                self.run_on(node, "sh", "-c", text)

    def lab_orders_come_in(self):
        self.sql(self.writer(), "INSERT INTO app.orders VALUES (), (), ()")
        self.wait_until_archived()

    def lab_delete_the_orders(self):
        count, total = map(int, self.sql("M1", ORDERS).split())
        self.sql("M1", "DELETE FROM app.orders WHERE id < 4")
        self.mistake = re.search(r"\b0-\d+-\d+", self.sql("M1", "SELECT @@gtid_binlog_pos"))[0]
        self.sql("M1", "INSERT INTO app.orders VALUES (100)")
        self.orders = f"{count + 1}\t{total + 100}"
        self.wait_until_archived()

    def lab_drop_the_table(self):
        self.sql("M1", "INSERT INTO app.orders VALUES ()")
        self.orders = self.sql("M1", ORDERS)
        self.moment = self.run_on("M1", "date", "-d", f"@{next_second()}", "+%F %T").strip()
        self.sql("M1", "DROP TABLE app.orders")
        self.wait_until_archived()

    def lab_the_orders_are_back(self):
        self.wait_until_whole()
        for node in NODES:
            self.wait_for(f"the orders on {node}", lambda n=node: self.sql(n, "SHOW TABLES FROM app LIKE 'orders'")
                          and self.sql(n, ORDERS) == self.orders)

    def lab_set_up_the_remote_and_a_key(self):
        self.lab_orders_come_in()  # the archive has gone on after the restore
        shown = next(step for steps in page().values() for step in steps if isinstance(step, Command) and step.text.startswith("cat "))
        self.run_on("M1", "sh", "-ec", "mkdir /mnt/bucket; age-keygen -o /mnt/key 2>/dev/null")
        for node in NODES:
            lab("exec", node, "--", "sh", "-ec", """cd /etc/mmm-ha; cp /mnt/key backup.key; age-keygen -y backup.key >backup.pub
                printf '[offsite]\\ntype = alias\\nremote = /mnt/bucket\\n' >rclone.conf; printf '%s\\n' "$@" >backup.cnf""",
                "sh", *shown.printed)


if __name__ == "__main__":
    unittest.main()
