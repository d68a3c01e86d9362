# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The writer's agent notices a reset of its binary log, and takes nothing else for one."""
import concurrent.futures
import contextlib
import fcntl
import pathlib
import re
import signal

from support.mysql_host import PROMOTED, wait_until
from support.replicated import Replication

FILES = "/run/mmm-ha/mysql-mysql"


class AWritersLog(Replication):
    names = ("m1", "m2")

    def monitor_finds_a_reset(self):
        self.monitor(self.m1, PROMOTED, role="Promoted")
        return self.m1.state()["survey.reset"] == "1"

    @contextlib.contextmanager
    def monitor_paused_before_its_lock(self):
        """A lease on the lock's file holds the monitor up when it opens that file."""
        with concurrent.futures.ThreadPoolExecutor() as pool, open(self.m1.root(f"{FILES}.replication-lock")) as lock:
            fcntl.fcntl(lock, fcntl.F_SETSIG, signal.SIGURG)  # which is ignored, unlike SIGIO
            fcntl.fcntl(lock, fcntl.F_SETLEASE, fcntl.F_WRLCK)
            result = pool.submit(self.monitor_finds_a_reset)
            wait_until(lambda: fcntl.fcntl(lock, fcntl.F_GETLEASE) != fcntl.F_WRLCK, "the monitor wants its lock")
            yield result

    def save_position_as_mond_does(self):
        state = pathlib.Path(self.m1.root(f"{FILES}.state"))
        line = f"survey.executed={self.m1.value('@@gtid_binlog_pos')}"
        state.write_text(re.sub("(?m)^survey.executed=.*$", line, state.read_text()))

    def test_is_not_reset_when_mond_has_looked_later_than_the_monitor(self):
        self.assertFalse(self.monitor_finds_a_reset())
        with self.monitor_paused_before_its_lock() as found_a_reset:
            self.write(self.m1)
            self.save_position_as_mond_does()
        self.assertFalse(found_a_reset.result())

    def test_is_reset_by_reset_master(self):
        self.write(self.m1)
        self.assertFalse(self.monitor_finds_a_reset())
        self.m1.sql("RESET MASTER")
        self.assertTrue(self.monitor_finds_a_reset())
