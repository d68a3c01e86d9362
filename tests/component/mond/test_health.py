# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_health beside a real server and mmm_mond, as a user without privileges."""
import concurrent.futures
import contextlib
import json
import os
import signal
import socket
import subprocess
import time
import unittest

from support import netns, stage
from support.mond_host import MondTest
from support.mysql_host import die_with_parent, wait_until
from support.waiting import patient

PROGRAM = stage.path("/usr/sbin/mmm_health")
NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", "--pdeathsig=KILL")
CHECKS = ("/primary", "/replica", "/read-only", "/health", "/liveness")
PORT = 8008
MOST_CONNECTIONS, CLIENT_PATIENCE = 256, 5


class HealthTest(MondTest):
    def setUp(self):
        super().setUp()
        self.host.run("cp", PROGRAM, "/run/mmm_health")  # where that user gets to
        self.service = subprocess.Popen(self.host.inside(*NOBODY, "/run/mmm_health", "--listen", str(PORT)),
                                        stdin=subprocess.DEVNULL, preexec_fn=die_with_parent)
        self.addCleanup(self.service.wait)
        self.addCleanup(self.service.kill)
        wait_until(self.listens, "it listens")

    def connect(self):
        with concurrent.futures.ThreadPoolExecutor(1, initializer=netns.enter, initargs=[self.host.root("/proc/1/ns/net")]) as inside:
            connection = inside.submit(socket.socket).result()
        self.addCleanup(connection.close)
        connection.settimeout(patient(10))
        connection.connect(("127.0.0.1", PORT))
        return connection

    def listens(self):
        with contextlib.suppress(ConnectionRefusedError):
            return self.connect()
        return None

    def send(self, request):
        """(status, body); no status when the connection was ended without an answer."""
        with self.connect() as connection, connection.makefile("rb") as answer:
            with contextlib.suppress(ConnectionError):
                connection.sendall(request)
                head, _, body = answer.read().partition(b"\r\n\r\n")
                return (int(head.split()[1]) if head else None), body.decode()
        return None, ""

    def ask(self, path, method="GET"):
        return self.send(f"{method} {path} HTTP/1.0\r\n\r\n".encode())

    def passed(self):
        return [path for path in CHECKS if self.ask(path)[0] == 200]

    def wait_until_passed(self, *paths):
        wait_until(lambda: self.passed() == list(paths), lambda: f"200 for {paths} alone: {self.ask('/read-only')}")

    def command(self, *words):
        return self.host.run(*NOBODY, "/run/mmm_health", *words)


class TheChecks(HealthTest):
    def test_follow_the_life_of_a_writer(self):
        self.assertEqual(self.passed(), [])
        self.assertIn('has not started the resource "mysql"', json.loads(self.ask("/")[1])["reason"])
        self.started()
        self.monitor(self.host)
        self.wait_until_passed("/replica", "/read-only", "/health", "/liveness")
        self.assertEqual(json.loads(self.ask("/replica?lag=5")[1])["reason"], "the lag is unknown")
        self.assertEqual([self.command(check).returncode for check in ("primary", "replica", "/replica?lag=5")], [1, 0, 1])

        self.promote(self.host)
        self.wait_until_passed("/primary", "/read-only", "/health", "/liveness")
        self.assertEqual([self.ask("/", method) for method in ("HEAD", "OPTIONS")], [(200, "")] * 2)
        self.assertEqual(self.send(b"GET /primary HTTP/1.1\r\nHost: m1\r\n\r\n")[0], 200)
        done = self.command("primary")
        self.assertEqual((done.returncode, json.loads(done.stdout)["role"]), (0, "primary"))

        daemon = self.daemon()
        os.kill(daemon, signal.SIGSTOP)
        self.do(self.host, "demote")
        self.assertEqual(self.ask("/primary")[0], 503)  # without a word of the daemon
        self.wait_until_passed()
        os.kill(daemon, signal.SIGCONT)

        self.promote(self.host)
        self.wait_until_passed("/primary", "/read-only", "/health", "/liveness")
        self.host.signal(signal.SIGSTOP)
        self.wait_until_passed("/liveness")
        self.host.signal(signal.SIGKILL)
        wait_until(lambda: json.loads(self.ask("/health")[1])["state"] == "stopped", "the server is told as stopped")

    def test_of_a_writer_outlast_a_new_daemon(self):
        self.started()
        self.promote(self.host)
        self.monitor(self.host, 8, role="Promoted")
        self.wait_until_passed("/primary", "/read-only", "/health", "/liveness")
        os.kill(self.daemon(), signal.SIGKILL)
        wait_until(lambda: not self.daemons(), "the daemon is gone")
        self.launch("mysql")
        end = time.monotonic() + 4  # longer than a report counts
        while time.monotonic() < end:
            self.assertEqual(self.ask("/primary")[0], 200)


class TheService(HealthTest):
    def test_tells_what_is_wrong_with_a_request(self):
        for path, status in (("/primry", 404), ("/replica?lag=10MB", 400), ("/replica?lags=1", 400), ("/replica?", 503)):
            answer = self.ask(path)
            self.assertEqual(answer[0], status, path)
            self.assertTrue(json.loads(answer[1])["reason"], path)
        self.assertEqual(self.ask("/primary", "POST")[0], 405)
        self.assertEqual(self.send(b"GET /health HTTP/1.0\r\nX-Long: " + b"a" * 16000 + b"\r\n\r\n")[0], 503)
        self.assertIn(self.send(b"GET /health HTTP/1.0\r\nX-Long: " + b"a" * 70000 + b"\r\n\r\n")[0], (431, None))
        self.assertIn(self.send(b"\x16\x03\x01\x00\xff\r\n\r\n")[0], (400, None))
        self.assertEqual(self.ask("/health")[0], 503)

    def test_is_not_held_up_by_more_slow_clients_than_it_keeps(self):
        slow = []
        for _ in range(MOST_CONNECTIONS + 50):
            slow.append(self.connect())
            slow[-1].sendall(b"GET /prim")
        began = time.monotonic()
        self.assertEqual(self.ask("/health")[0], 503)
        self.assertLess(time.monotonic() - began, patient(0.5))

        def is_ended(connection):
            try:
                connection.sendall(b"a")  # a client that goes on talking gets no more time
                return connection.recv(1, socket.MSG_DONTWAIT) == b""
            except BlockingIOError:
                return False
            except ConnectionError:
                return True
        for connection in slow:
            connection.settimeout(None)
        self.assertEqual([is_ended(connection) for connection in (slow[0], slow[-1])], [True, False])
        wait_until(lambda: is_ended(slow[-1]), "the end of a slow client", CLIENT_PATIENCE + 2, 0.2)

    def test_says_what_is_wrong_with_its_command_line(self):
        for words, status, told in ((["--listen", str(PORT)], 1, "could not listen at port 8008: Address already in use"),
                                    (["--listen", "localhost:1"], 2, "numeric address"), ([], 2, "name one check"),
                                    (["writer"], 2, "no such check"), (["replica", "--lag", "x"], 2, "seconds"),
                                    (["--resource", "../x", "primary"], 2, "not a valid resource name")):
            done = self.command(*words)
            self.assertEqual((done.returncode, done.stdout), (status, ""), words)
            self.assertIn(told, done.stderr)


if __name__ == "__main__":
    unittest.main()
