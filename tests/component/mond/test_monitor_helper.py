# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The process beside mmm_mond that carries out the cluster's monitors, and what happens without it."""
import os
import signal
import subprocess
import unittest

from support import stage
from support.mond_host import MondTest, children_of, name_of, status_of
from support.mysql_host import AGENT, DEGRADED, GENERIC, LIMIT, die_with_parent, wait_until
from support.waiting import patient

SOCKET = "/run/mmm-ha/mysql-mysql.monitor"


class TheMonitorHelper(MondTest):
    def setUp(self):
        super().setUp()
        self.daemon_pid = self.started()
        wait_until(lambda: os.path.exists(self.host.root(SOCKET)), "the helper listens")

    def helper(self):
        return next((pid for pid in children_of(self.daemon_pid) if name_of(pid) == "mmm-monitor"), None)

    def a_monitor_that_complains(self):
        """Its exit code and reason reach the cluster. Gives the process that wrote it into the log, as the host
        counts processes."""
        self.monitor(self.host, DEGRADED, 'parameter ping_interval="soon"', ping_interval="soon")
        [line] = [line for line in self.log().splitlines() if 'ERROR: parameter ping_interval="soon"' in line]
        os.unlink(self.host.root("/run/agents.log"))
        return int(line.partition("mysql(mysql)[")[2].partition("]")[0])

    def as_the_host_counts(self, pid):
        with open(f"/proc/{pid}/status", encoding="ascii") as file:
            return next(int(line.split()[-1]) for line in file if line.startswith("NSpid:"))

    def test_carries_out_one_monitor_after_the_other(self):
        helper = self.as_the_host_counts(self.helper())
        self.assertEqual([self.a_monitor_that_complains() for _ in range(3)], [helper] * 3)

    def test_leaves_its_work_to_the_agent_when_it_is_stopped_or_killed(self):
        helper = self.helper()
        inside = self.as_the_host_counts(helper)
        for number in (signal.SIGSTOP, signal.SIGKILL):
            with self.subTest(number.name):
                os.kill(helper, number)
                self.assertNotEqual(self.a_monitor_that_complains(), inside)
        wait_until(self.helper, "there is another one", 15 + LIMIT)

    def test_ends_with_the_agent_that_asked(self):
        helper = self.helper()
        self.host.signal(signal.SIGSTOP)  # the monitor waits for the server
        variables = self.host.environment("monitor", {"check_timeout": 60}, {"interval": 3000, "role": "Unpromoted"}, {})
        with subprocess.Popen(self.host.inside(AGENT, "monitor"), env=variables, stderr=subprocess.DEVNULL,
                              preexec_fn=die_with_parent, start_new_session=True) as agent:
            wait_until(lambda: status_of(helper, "Threads") > 1, "the monitor is under way")
            os.killpg(agent.pid, signal.SIGKILL)
            wait_until(lambda: self.helper() != helper, "the helper has ended as well")

    def test_tells_of_a_server_that_hangs(self):
        self.host.signal(signal.SIGSTOP)
        outcome = self.monitor(self.host, GENERIC, "the server does not answer", check_timeout=60)
        self.assertLess(outcome.seconds, patient(10))

    @unittest.skipIf(stage.SANITIZED, f"{stage.SANITIZED}: they hold freed memory back")
    def test_does_not_grow(self):
        def memory():
            return status_of(self.helper(), "RssAnon")
        helper = self.helper()
        for _ in range(50):
            self.monitor(self.host)
        before = memory()
        for _ in range(300):
            self.monitor(self.host)
        print(f"KiB of memory: {before}, after 300 monitors {memory()}")
        self.assertLess(memory() - before, 128)
        self.assertEqual(self.helper(), helper)
