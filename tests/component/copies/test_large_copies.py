# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What only shows with much data or an old archive: limits of memory and of disks, and the pace of a copy."""
import glob
import hashlib
import os
import subprocess
import tempfile
import time
import unittest

from support.copied_server import PROBE, environment, run_step
from support.restores import TwoServers, in_the_long_run, options

OLD_SERVERS = ",".join(f"{number:08x}-71ca-11e1-9e33-c80aa9429999:1-{number * 1234567}" for number in range(1, 101))


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()


def after(transactions):
    return f"{OLD_SERVERS},ffffffff-71ca-11e1-9e33-c80aa9429999:1-{transactions}"


class AnOldArchive(unittest.TestCase):
    """MySQL's, with a hundred former servers in each GTID set. Its index is as all releases since 0.2.0 write it."""

    def put(self, path, text):
        os.makedirs(os.path.dirname(os.path.join(self.store, path)), exist_ok=True)
        with open(os.path.join(self.store, path), "w", encoding="utf-8") as file:
            file.write(text)

    def put_index(self, pieces):
        earlier = ""
        for first in range(1, pieces + 1, 256):
            text = f"format=1;cluster=ours;until=0;earlier={earlier};log=;offset=0;lacks_since=0;restored_at=0\n"
            for n in range(first, min(first + 256, pieces + 1)):
                text += (f"piece={n};link={'next' if n > 1 else 'fresh'};parent=0;since={20 * n};until={20 * n + 20};"
                         f"before={after(10 * n)};after={after(10 * n + 10)};runs=;"
                         f"file=logs/{first // 256:06}/{n:09}-M1;compression=zstd;encrypted=0;bytes=9;sha256=\n")
            is_last = first + 256 > pieces
            earlier = "logs/index" if is_last else f"logs/{first // 256:06}/index-{digest(text)[:16]}"
            self.put(earlier, f"{text}sha256={digest(text)}\n")

    def test_expires_in_little_memory(self):
        self.store = self.enterContext(tempfile.TemporaryDirectory())
        self.put_index(int(os.environ.get("MMM_PIECES", 8640)))
        self.put("20261218T030000Z/data", "")
        self.put("20261218T030000Z/about", f"format=1\nway=clone\ncluster=ours\nposition={after(10005)}\n")
        limit = [] if os.environ.get("MMM_SANITIZED") else ["prlimit", f"--data={64 << 20}"]
        subprocess.run([*limit, PROBE, "expire", "", "", "", "", "", self.store], env=environment(), check=True)
        with open(os.path.join(self.store, "logs", "expired"), encoding="utf-8") as file:
            self.assertEqual(file.read(), "1000\n")


class Copying(TwoServers):
    def setUp(self):
        self.store = self.new_folder()

    def back_up(self, **more):
        return run_step(self.writer, "back-up", self.store, options(cluster="ours", **more)).split("\n")[0]

    def create(self, table, *statements):
        self.addCleanup(self.writer.sql, f"DROP TABLE IF EXISTS {table}")
        self.writer.sql(*statements)


class OnAnyServer(Copying):
    def test_a_replay_has_the_limits_that_the_writer_had_raised(self):
        self.replica.restart_with(max_heap_table_size="16K", innodb_tmpdir="/tmp", slave_max_allowed_packet="1M",
                                  max_allowed_packet="1M")
        self.back_up()
        self.create("app.heap", "SET max_heap_table_size = 64 << 20",
                    "CREATE TABLE app.heap (s CHAR(200)) ENGINE=MEMORY", "INSERT INTO app.heap VALUES ('x')",
                    *["INSERT INTO app.heap SELECT * FROM app.heap"] * 12)
        columns = ", ".join(f"c{number} CHAR(255) CHARACTER SET latin1" for number in range(40))
        self.create("app.wide", "SET innodb_strict_mode = OFF", f"CREATE TABLE app.wide ({columns})")
        self.create("app.long", "CREATE TABLE app.long (i INT, b LONGBLOB)",
                    "INSERT INTO app.long VALUES (1, REPEAT('b', 3 << 20))", "ALTER TABLE app.long ADD PRIMARY KEY (i)")
        self.archive(self.writer, self.store)
        self.restore(self.store)
        self.assertEqual(self.replica.value("(SELECT LENGTH(b) FROM app.long)"), 3 << 20)

    def test_a_backup_keeps_to_its_rate_with_several_threads(self):
        self.writer.sql("INSERT INTO app.t (s) VALUES ('x')")
        pages = sum(map(os.path.getsize, glob.glob(f"{self.writer.datadir}/ibdata*")))
        began = time.monotonic()
        self.back_up(rate="3M", parallel=4)
        self.assertGreater(time.monotonic() - began, pages / (3 << 20))
        self.restore(self.store, parallel=8, memory="64M")
        self.assertEqual(*(server.value("(SELECT COUNT(*) FROM app.t)") for server in (self.writer, self.replica)))


class OnMariadb(OnAnyServer):
    def test_a_restore_stops_before_its_disk_is_full(self):
        def refusal_with(mebibytes):
            disk = self.new_folder()
            subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={mebibytes}M", "none", disk], check=True)
            self.addCleanup(subprocess.run, ["umount", disk], check=True)
            said = self.refusal(self.replica, "verify", self.store, options(into=f"{disk}/proof"))
            self.assertEqual(os.listdir(disk), [])
            return said
        with open(os.path.join(self.store, self.back_up(compression="zstd"), "about"), encoding="utf-8") as file:
            data = int(dict(line.split("=", 1) for line in file)["data_bytes"]) >> 20
        self.create("app.zeros", "CREATE TABLE app.zeros (b LONGBLOB) ENGINE=MyISAM",
                    *["INSERT INTO app.zeros VALUES (REPEAT('0', 3 << 20))"] * 10)
        self.archive(self.writer, self.store)
        self.assertRegex(refusal_with(data), "^not enough disk space for .*/proof: the restored data needs")
        self.assertIn("with the logs unpacked so far: not enough disk space", refusal_with(data + data // 20 + 75))


@in_the_long_run
class OnMysql80(OnAnyServer):
    kind = "mysql-8.0"

    def test_a_very_large_gtid_set_makes_small_pages(self):
        holes = "".join(f":{10 ** 9 + 4 * number}-{10 ** 9 + 4 * number + 1}" for number in range(7000))
        self.writer.sql(f"SET GLOBAL gtid_purged = '+aaaaaaaa-71ca-11e1-9e33-c80aa9429999{holes}'")
        self.back_up()
        for _ in range(30):
            self.writer.sql("INSERT INTO app.t (s) VALUES ('x')")
            self.archive(self.writer, self.store)
        self.assertEqual(len(glob.glob(f"{self.store}/logs/000000/index-*")), 2)
        self.restore(self.store)
        self.assertEqual(*(server.value("(SELECT COUNT(*) FROM app.t)") for server in (self.writer, self.replica)))


del OnAnyServer  # its tests run in the classes that name a server

if __name__ == "__main__":
    unittest.main()
