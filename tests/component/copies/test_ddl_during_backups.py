# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Whatever DDL runs beside mariadb-backup, a backup is whole, or is taken again, or fails."""
import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import threading

from support.copied_server import run_step
from support.restores import TwoServers, in_the_long_run

ROTATION = "RENAME TABLE t TO old{n}; CREATE TABLE t LIKE old{n}; INSERT INTO t (id) VALUES ({n})"
OTHER_DDL = ("TRUNCATE t; INSERT INTO t (id) VALUES ({n}); CREATE TABLE new{n} LIKE t; "
             "INSERT INTO new{n} SELECT * FROM t; ALTER TABLE new{n} ADD KEY (id); OPTIMIZE TABLE t")
REPLACEMENT = "DROP TABLE t; CREATE TABLE t LIKE first; INSERT INTO t (id) VALUES ({n})"


class ABackup(TwoServers):
    @contextlib.contextmanager
    def ddl(self, engine, statements, goes_on=lambda: True, without_pause=False):
        """Notes the tables' rows after each statement, by GTID. A whole copy can fit into such a pause."""
        self.writer.sql("CREATE OR REPLACE DATABASE logs", "USE logs", f"CREATE TABLE t (id INT) ENGINE={engine}",
                        "CREATE TABLE first LIKE t")
        self.states, stop = {}, threading.Event()

        def round_of(number):
            return statements.format(n=number).split("; ") + [
                f"DROP TABLE IF EXISTS old{number - 3}, new{number - 3}"] * (number >= 3)

        def rush():
            for first in itertools.count(step=50):
                self.writer.sql("USE logs", *(each for n in range(first, first + 50) for each in round_of(n)))
                if stop.is_set():
                    return

        def work():
            for number in itertools.count():
                for statement in round_of(number):
                    self.writer.sql("USE logs", statement)
                    if not goes_on():  # asked at once: the backup's next attempt may begin before the round ends
                        stop.set()
                    self.states[self.position(self.writer)] = self.rows(self.writer)
                if stop.is_set():
                    return
        with concurrent.futures.ThreadPoolExecutor() as pool:
            worker = pool.submit(rush if without_pause else work)
            try:
                yield
            finally:
                stop.set()
                worker.result()

    @staticmethod
    def rows(server):
        names = [row["Tables_in_logs"] for row in server.sql("SHOW TABLES FROM logs")]
        return {name: server.sql(f"SELECT id FROM logs.{name}") for name in names}

    def assert_is_whole(self, engine, statements, **options):
        store = self.new_folder()
        with self.ddl(engine, statements, **options):
            run_step(self.writer, "back-up", store)
        self.restore(store)
        self.assertEqual(self.rows(self.replica), self.states[self.position(self.replica)])

    def assert_fails(self, engine, statements, **options):
        store = self.new_folder()
        with self.ddl(engine, statements, **options):
            self.assertIn("created again during the copy (logs.t", self.refusal(self.writer, "back-up", store))
        self.assertEqual(os.listdir(store), [".lock"])

    def test_fails_while_myisam_tables_are_rotated_all_the_time(self):
        self.assert_fails("MyISAM", ROTATION, without_pause=True)

    @in_the_long_run
    def test_fails_while_tables_are_replaced_in_other_ways(self):
        self.assert_fails("Aria", REPLACEMENT)
        self.assert_fails("MyISAM", "ALTER TABLE t ENGINE=InnoDB; ALTER TABLE t ENGINE=MyISAM")

    def test_is_taken_again_after_a_rotation(self):
        log = pathlib.Path(self.writer.datadir, "ddl.log")  # each attempt begins it anew
        log.unlink(missing_ok=True)
        self.assert_is_whole("MyISAM", ROTATION, goes_on=lambda: not log.exists() or b"RENAME" not in log.read_bytes())

    @in_the_long_run
    def test_is_whole_beside_other_ddl(self):
        for engine, statements in (("InnoDB", ROTATION), ("InnoDB", REPLACEMENT), ("InnoDB", OTHER_DDL),
                                   ("MyISAM", OTHER_DDL), ("Aria", OTHER_DDL)):
            with self.subTest(engine=engine, statements=statements):
                self.assert_is_whole(engine, statements)
