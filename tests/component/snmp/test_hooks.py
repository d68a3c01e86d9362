# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_alert, called as Pacemaker calls it, with programs as recipients."""
import http.server
import json
import os
import threading
import time
import unittest

from support import stage
from support.canned_cluster import CannedCluster
from support.waiting import patient, wait_until

PROGRAM = stage.path("/usr/lib/mmm-ha/mmm_alert")
EXAMPLES = stage.path("/usr/share/mmm-ha/hooks")
REASON = """ERROR: "quoted" \\ $(touch x) `id` & 'ü'"""


class Hooks(unittest.TestCase):
    def setUp(self):
        self.cluster = CannedCluster(self)
        os.mkdir(self.cluster.path("memory"))
        self.told = self.cluster.path("told")

    def program(self, text, name="hook"):
        self.cluster.write(name, f"#!/bin/sh\n{text}\n", 0o755)
        return self.cluster.path(name)

    def call(self, group, kind, **variables):
        self.cluster.write("alert.cnf", f"[hook]\n{group}\n", 0o640)
        return stage.run([PROGRAM], env={
            **self.cluster.env, "PATH": f"{self.cluster.folder}:{stage.CLEAN_ENV['PATH']}", "CRM_alert_recipient": "hook",
            "settings": self.cluster.path("alert.cnf"), "MMM_ALERT_MEMORY": self.cluster.path("memory"),
            "CRM_alert_kind": kind, "CRM_alert_node": "M2", **{f"CRM_alert_{name}": value for name, value in variables.items()}})

    def move(self, group):
        self.cluster.write("mysql-mysql.history", f"move number=2 time={int(time.time() * 1000)} kind=failover who=cluster "
                           "from=M1 to=M2 closed= opened=0-1-9 interruption=234\n")
        return self.call(group, "resource", rsc="mysql", task="promote", rc="0")

    def fail_a_check(self, group):
        return self.call(group, "attribute", attribute_name="mmm-checks-mysql",
                         attribute_value=f"mysql=0,{int(time.time())},{REASON}")

    def lines(self):
        with open(self.told, encoding="utf-8") as file:
            return file.read().splitlines()

    def test_get_variables_and_json(self):
        hook = self.program(f"{{ cat; env; echo nice=$(nice); }} >{self.told}")
        done = self.move(f"program={hook}\ntarget=somebody")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        first, *variables = self.lines()
        event = json.loads(first)
        self.assertAlmostEqual(event.pop("time"), time.time(), delta=60)
        self.assertEqual(event, {"event": "writer_moved", "text": "M2 is the writer (failover, from M1)", "resource": "mysql",
                                 "host": "M2", "state": None, "check": None, "reason": None, "from": "M1", "move": "failover",
                                 "interruption_ms": 234, "code": None, "level": None})
        self.assertLessEqual({"MMM_EVENT=writer_moved", "MMM_FROM=M1", "MMM_MOVE=failover", "MMM_STATE=", "MMM_TARGET=somebody"},
                             set(variables))
        self.assertGreaterEqual(int(variables[-1].removeprefix("nice=")), 10)

    def test_get_only_the_events_that_they_want_and_text_as_it_is(self):
        hook = self.program(f'{{ cat; printf "%s\\n" "$MMM_REASON"; }} >>{self.told}')
        group = f"program={hook}\nevents=check_failed, quarantined"
        self.move(group)
        self.fail_a_check(group)
        event, variable = self.lines()
        self.assertEqual((json.loads(event)["reason"], variable), (REASON, REASON))

    def test_that_hang_are_killed_with_their_children(self):
        hook = self.program(f"sleep 600 & echo $! >{self.told}; wait")
        began = time.monotonic()
        done = self.move(f"program={hook}\ntimeout=1")
        self.assertLess(time.monotonic() - began, patient(5))
        self.assertEqual(done.returncode, 1)
        self.assertIn("did not finish in time", done.stderr)
        wait_until(lambda: not os.path.exists(f"/proc/{self.lines()[0]}/exe"), "the child is gone")

    def test_that_fail_or_are_set_up_wrongly_are_logged(self):
        hook = self.program("echo no network >&2; exit 7")
        for group, told in ((f"program={hook}", "exited with status 7: no network"), ("program=/nowhere", "could not execute"),
                            ("program=mail", "absolute path"), (f"program={hook}\ntimeout=60", "from 1 to 20"),
                            (f"program={hook}\nevents=moved", "writer_moved"), (f"program={hook}\nversion=3", "not a valid option")):
            done = self.move(group)
            self.assertEqual(done.returncode, 1, group)
            self.assertIn(told, done.stderr)

    def test_the_example_for_mail_hands_the_event_to_mail(self):
        self.program(f'{{ printf "%s\\n" "$@"; cat; }} >{self.told}', "mail")
        self.assertEqual(self.fail_a_check(f"program={EXAMPLES}/mail\ntarget=dba@example.org").returncode, 0)
        self.assertEqual(self.lines()[:5], ["-s", "mmm-ha mysql: the check mysql of M2 has failed", "--", "dba@example.org",
                                            f"the check mysql of M2 has failed: {REASON}"])

    def test_the_example_for_a_webhook_posts_the_event(self):
        posts = []

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self):  # pylint: disable=invalid-name
                posts.append((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
                self.send_response(204 if len(posts) == 1 else 500)
                self.end_headers()

            def log_message(self, *_):
                pass
        with http.server.HTTPServer(("127.0.0.1", 0), Receiver) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            group = f"program={EXAMPLES}/webhook\ntarget=http://127.0.0.1:{server.server_port}/in?token=S3cret&to=[a]"
            self.assertEqual(self.fail_a_check(group).returncode, 0)
            refused = self.move(group)
            server.shutdown()
        self.assertEqual((posts[0][0], posts[0][1]["reason"]), ("/in?token=S3cret&to=[a]", REASON))
        self.assertEqual(refused.returncode, 1)
        self.assertIn("500", refused.stderr)
        self.assertNotIn("S3cret", refused.stderr)


if __name__ == "__main__":
    unittest.main()
