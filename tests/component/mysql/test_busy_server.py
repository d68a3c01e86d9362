# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A server that works, and answers each statement just in time."""
import contextlib
import os
import select
import socket
import socketserver
import threading
import time

import pymysql

from support.mond_host import MondTest
from support.mysql_host import DEGRADED

ANSWER_SECONDS = 2


@contextlib.contextmanager
def slow_answers(path):
    """For new connections to the server's socket."""
    class Relay(socketserver.BaseRequestHandler):
        def handle(self):
            with socket.socket(socket.AF_UNIX) as server, contextlib.suppress(OSError):
                server.connect(f"{path}.real")
                while data := (sender := select.select([server, self.request], [], [])[0][0]).recv(1 << 16):
                    time.sleep(ANSWER_SECONDS if sender is server else 0)
                    (self.request if sender is server else server).sendall(data)

    os.rename(path, f"{path}.real")
    with socketserver.ThreadingUnixStreamServer(path, Relay) as relay:
        relay.daemon_threads = True
        threading.Thread(target=relay.serve_forever).start()
        try:
            yield
        finally:
            relay.shutdown()
            os.rename(f"{path}.real", path)


def compute_until_killed(client):
    with contextlib.suppress(pymysql.Error):
        client.query("DO BENCHMARK(1e12, MD5(1))")


class ABusyServer(MondTest):
    def test_has_a_monitor_that_ends_before_pacemakers_time_out(self):
        self.started()
        with contextlib.closing(self.host.connect()) as client:
            work = threading.Thread(target=compute_until_killed, args=(client,))
            work.start()
            try:
                with slow_answers(self.host.root("/run/mysqld/mysqld.sock")):
                    self.do(self.host, "monitor", DEGRADED, "too slowly for a whole check",
                            meta={"interval": 3000, "role": "Unpromoted", "timeout": 6000})
            finally:
                self.host.sql(f"KILL QUERY {client.thread_id()}")
                work.join()
