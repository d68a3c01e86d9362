# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A backup has all the data or says that it has not, and the last whole one is never removed."""
import os
import pathlib
import subprocess

from support.copied_server import environment, option_file, run_step, step_argv
from support.restores import TwoServers


class OfMariadb(TwoServers):
    def test_outlast_renamed_ones_and_those_of_a_filtered_replica(self):
        store = self.new_folder()

        def back_up(server):
            name = run_step(server, "back-up", store).split("\n")[0]
            run_step(server, "expire", store)
            return name
        self.follow(self.replica, self.writer)
        os.rename(os.path.join(store, back_up(self.writer)), os.path.join(store, "20990101T030000Z"))
        self.writer.sql("INSERT INTO app.t (s) VALUES ('in the whole backup')")
        whole, position = back_up(self.writer), self.position(self.writer)
        self.replica.sql("STOP SLAVE", "SET GLOBAL replicate_ignore_table = 'app.t'", "START SLAVE")
        self.writer.sql("INSERT INTO app.t (s) VALUES ('filtered out')")
        self.wait_for_replica(self.replica, self.writer)
        partial = back_up(self.replica)
        self.assertLessEqual({"20990101T030000Z", whole, partial}, set(os.listdir(store)))
        self.assertEqual(self.restore(store)[0], position)

    def test_are_taken_by_the_servers_account_beside_files_that_only_root_may_read(self):
        os.mkdir(os.path.join(self.writer.datadir, "lost+found"), 0o700)
        os.chmod(option_file(self.writer), 0o600)
        with subprocess.Popen(step_argv(self.writer, "take"), env=environment(), stdout=subprocess.PIPE) as taking:
            taking.stdout.read(1)  # the tool now waits at the full pipe
            tool = pathlib.Path(f"/proc/{taking.pid}/task/{taking.pid}/children").read_text(encoding="ascii").strip()
            owner = pathlib.Path("/proc", tool).owner()
            taking.stdout.read()
        self.assertEqual((taking.returncode, owner), (0, "mysql"))


class OfMysql(TwoServers):
    kind = "mysql-8.0"

    def test_are_refused_for_an_unknown_engine_only_if_a_table_has_it(self):
        self.writer.sql("INSTALL PLUGIN example SONAME 'ha_example.so'")
        self.assertEqual(run_step(self.writer, "choose"), "clone")
        self.writer.sql("CREATE TABLE app.other (i INT) ENGINE=EXAMPLE")
        self.assertIn("the engine EXAMPLE (app.other)", self.refusal(self.writer, "back-up", self.new_folder()))
