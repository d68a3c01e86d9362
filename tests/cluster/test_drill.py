# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""`mmm_control drill` under other clients' writes. `tests/run cluster` has the planned drill and its refusals; MMM_EVERYTHING=1 also
--kill, --fence and interruptions, and MySQL 8.0."""
import json
import os
import pty
import re
import secrets
import subprocess
import time

import pytest

from support.cluster import PROGRAM
from support.durability import MovesOnAServer
from support.repeats import repeats_only
from support.restores import in_the_long_run
from support.waiting import patient

RATE = 30
ACCOUNT = "/etc/mmm-ha/drill.cnf"
REFUSED = "ERROR: The drill was not started, and nothing was changed: "


class Drills(MovesOnAServer):
    def setUp(self):
        super().setUp()
        self.wait_until_whole()
        self.first, self.other = self.masters()
        if not self.sql(self.first, "SELECT 1 FROM mysql.user WHERE User = 'mmm_drill'"):
            self.add_account("mmm_drill", "CREATE, DROP, INSERT, SELECT, UPDATE ON app.mmm_drill", ACCOUNT)
        self.wait_for("a good forecast", lambda: "would take over." in self.run_on(self.other, "mmm_control", "plan", "lose"))
        self.constraints = self.read_constraints()

    def add_account(self, user, rights, file, more=""):
        secret = secrets.token_hex(12)
        self.sql(self.first, f"CREATE USER {user} IDENTIFIED BY '{secret}'; GRANT {rights} TO {user}")
        for node in self.nodes:
            self.run_on(node, "sh", "-c", f"umask 77; printf '[client]\\nuser={user}\\npassword={secret}\\ndatabase=app\\n{more}' >{file}")

    def read_constraints(self):
        return self.run_on("slave1", "cibadmin", "--query", "--scope", "constraints")

    def drill(self, *words, node="slave1"):
        return self.run_on(node, "env", f"MMM_MOVE_TIMEOUT={patient(60):.0f}", "mmm_control", "drill", *words, within=300)

    def tables(self):
        return self.sql(self.writer(), "SHOW TABLES FROM app LIKE 'mmm%'")

    def assert_nothing_is_left(self, writer):
        self.wait_until_whole()
        self.assert_one_writer(writer)
        self.assertEqual(self.tables(), "")
        self.assertEqual(self.read_constraints(), self.constraints)
        self.wait_for("no failed action", lambda: "Failed Resource" not in self.run_on("slave1", "crm_mon", "-1"))

    def passes(self, option, node, steps):
        """The drill's figure is about that of a client outside."""
        with self.writes(RATE, patience_ms=1000) as run:
            began = time.time()
            result = json.loads(self.drill("--yes", "--json", *option, node=node))
            outside = run.interruption(began)
        self.say(f"{result}; a client outside: {outside:.0f} ms")
        self.assertEqual((result["passed"], result["lost"], result["problems"]), (True, 0, []))
        self.assertEqual([(step["step"], step["from"], step["to"]) for step in result["steps"]], steps)
        self.assertAlmostEqual(result["time"], began, delta=patient(30))
        longest = max(step["without_writes_ms"] for step in result["steps"])
        self.assertLess(longest, outside + patient(500))
        self.assertGreater(longest, outside - patient(1500))  # that client may wait for a time-out
        self.assert_nothing_is_left(self.first)
        self.assert_nothing_lost(run)

    def begun(self, node, *words, until):
        """A drill that has told this of its progress."""
        process = subprocess.Popen([PROGRAM, "exec", node, "--", "sh", "-c", 'echo $$ >&2; exec mmm_control drill --yes "$@"', "-", *words],
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.addCleanup(process.communicate)
        pid = process.stderr.readline().strip()
        self.assertTrue(any(until in line for line in process.stderr), f"the drill has not said {until!r}")
        return process, lambda signal: self.run_on(node, "sh", "-c", f"kill -{signal} {pid}")

    def answered(self, answer):
        """What a drill says at a terminal."""
        ours, theirs = pty.openpty()
        os.write(ours, f"{answer}\n".encode())
        done = subprocess.run([PROGRAM, "exec", "slave1", "--", "mmm_control", "drill"], stdin=theirs, capture_output=True, text=True,
                              check=False, timeout=patient(180))
        os.close(ours)
        os.close(theirs)
        self.assertIn(f"The drill moves the writer from {self.first} to {self.other}, and moves the writer back.", done.stderr)
        return done.stdout


@pytest.mark.lab("moves")
class Planned(Drills):
    def test_moves_there_and_back(self):
        self.passes([], self.first, [("move", self.first, self.other), ("move", self.other, self.first)])

    def test_refuses_and_changes_nothing(self):
        moves = self.run_on("slave1", "mmm_control", "history")
        self.add_account("mighty", "ALL ON *.*", "/run/mighty.cnf")
        self.add_account("astray", "ALL ON app.*", "/run/astray.cnf", "host=192.168.0.67\\n")
        self.add_account("weak", "CREATE, INSERT, SELECT ON app.*", "/run/weak.cnf")
        for words, node, reason in (
                ((), "slave1", "the drill was not confirmed"),
                (("--yes", "--kill"), "slave1", f"run the drill on {self.first}"),
                (("--yes", "--fence"), self.first, f"run the drill on {self.other}"),
                (("--yes", "--account", "/run/none.cnf"), "slave1", "write [client]"),
                (("--yes", "--account", "/run/mighty.cnf"), "slave1", "could write to a read-only server"),
                (("--yes", "--account", "/run/astray.cnf"), "slave1", "does not lead to the writer"),
                (("--yes", "--account", "/run/weak.cnf"), "slave1", "DROP command denied")):
            self.assertRegex(self.drill(*words, node=node), f"^{REFUSED}.*{re.escape(reason)}")
        self.assertRegex(self.answered("n"), f"^{REFUSED}the drill was not confirmed")
        self.sql(self.first, "CREATE TABLE app.mmm_drill (mine INT PRIMARY KEY)")
        self.assertRegex(self.drill("--yes"), f"^{REFUSED}.*that was not created by a drill")
        self.sql(self.first, "DROP TABLE app.mmm_drill")
        self.run_on("slave1", "mmm_control", "set_manual")
        self.assertRegex(self.drill("--yes"), f'^{REFUSED}the forecast for the loss of {self.first} is "stops"')
        self.run_on("slave1", "mmm_control", "set_active")
        self.assertEqual(self.run_on("slave1", "mmm_control", "history"), moves)
        self.assert_nothing_is_left(self.first)


@in_the_long_run
@pytest.mark.lab("moves")
class Rough(Drills):
    def test_asks_at_a_terminal(self):
        told = self.answered("y")
        self.say(told)
        self.assertRegex(told, r"^OK: The drill of \d{4}/\d\d/\d\d \d\d:\d\d:\d\d [+-]\d{4} has passed: \d+ writes .*, 0 writes lost\.\n"
                               rf"  move, {self.first} -> {self.other}: \d+ ms without writes, 0 writes lost\n")
        self.assert_nothing_is_left(self.first)

    def steps_of_a_failover(self, blow):
        return [(blow, self.first, self.other), ("return", self.other, self.other), ("move", self.other, self.first)]

    def test_kills_the_server(self):
        server = self.run_on(self.first, "cat", "/run/mysqld/mysqld.pid")
        self.passes(["--kill"], self.first, self.steps_of_a_failover("kill"))
        self.assertNotEqual(self.run_on(self.first, "cat", "/run/mysqld/mysqld.pid"), server)

    def test_fences_the_host(self):
        self.run_on(self.first, "touch", "/run/before-the-drill")
        self.passes(["--fence"], self.other, self.steps_of_a_failover("fence"))
        self.run_on(self.first, "test", "!", "-e", "/run/before-the-drill")

    def is_interrupted(self, node, *words, until):
        with self.writes(RATE) as run:
            process, send = self.begun(node, *words, until=until)
            send("INT")
            told = process.stdout.read()
            self.say(told)
            self.assertEqual(process.wait(), 130)
            self.assertRegex(told, r"^ERROR: The drill of .* has not passed: .*, 0 writes lost\.")
            self.assertIn("interrupted", told)
        self.assert_nothing_is_left(re.search(r"the writer is (\S+)", told)[1])
        self.assert_nothing_lost(run)

    def test_is_interrupted_in_a_move(self):
        self.is_interrupted("slave1", until="moving the writer")

    def test_is_interrupted_after_the_kill(self):
        self.is_interrupted(self.first, "--kill", until="killing")

    def test_is_interrupted_while_it_fences(self):
        self.is_interrupted("slave1", "--fence", until="fencing")

    def test_is_killed_and_typed_again(self):
        _, send = self.begun("slave1", until="moving the writer")
        self.wait(f"writer={self.other}")
        send("KILL")
        self.assertEqual(self.tables(), "mmm_drill")
        self.run_on("slave1", "pcs", "resource", "clear", "mysql-clone")  # the move's constraint would expire by itself
        self.wait_until_whole()
        self.wait_for("a drill that passes", lambda: self.drill("--yes").startswith("OK: "), 60)
        self.assert_nothing_is_left(self.other)


@in_the_long_run
@pytest.mark.lab("moves-mysql")
@repeats_only("test_kills_the_server", "test_refuses_and_changes_nothing")
class OnMysql(Planned, Rough):
    server = "mysql-8.0"
