# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Clients in numbers, as user app from the lab's client host: crowd_program.py KIND COUNT [ADDRESS].

Prints a line when all are there, and on SIGTERM what became of them, as JSON. KIND is a function of this file."""
import collections
import contextlib
import json
import os
import resource
import select
import signal
import sys
import threading
import time

import pymysql

sys.path.insert(0, os.path.join(os.path.dirname(os.path.dirname(os.path.realpath(__file__))), "lab"))
from mmmlab import passwords, workload  # noqa: E402  (needs the path above)
from mmmlab.lab import Lab  # noqa: E402

TRANSACTION_SECONDS = 0.3
RETRY_SECONDS = 0.02


def run_each(count, work):
    for _ in range(count):
        threading.Thread(target=work, daemon=True).start()
        time.sleep(TRANSACTION_SECONDS / count)  # so that they are at different points


def idle(connect, count):
    """Connections that do nothing."""
    held = [connect() for _ in range(count)]

    def outcome():
        ended = select.poll()
        for connection in held:
            ended.register(connection._sock, select.POLLIN)
        return {"told": len(ended.poll(0))}
    return outcome


def transactions(connect, count):
    """Each changes two rows within 0.3 s, again and again. One that fails after its first change was cut."""
    seen = collections.Counter(committed=0, cut=0)

    def work():
        connection = None
        while True:
            has_begun = False
            try:
                connection = connection or connect()
                for _ in range(2):
                    connection.cursor().execute("INSERT INTO crowd VALUES ()")
                    has_begun = True
                    time.sleep(TRANSACTION_SECONDS / 2)  # the application's own work
                connection.commit()
                seen["committed"] += 1
            except pymysql.Error:
                seen["cut"] += has_begun
                connection = None
                time.sleep(RETRY_SECONDS)
    connect().cursor().execute("CREATE TABLE IF NOT EXISTS crowd (id BIGINT AUTO_INCREMENT PRIMARY KEY)")
    run_each(count, work)
    return lambda: seen


def readers(connect, count):
    """One has read a table within a transaction, one waits for a long query, the others connect for each request."""
    holder, pooled, answered = connect(), connect(), {}
    holder.cursor().execute("SELECT COUNT(*) FROM writes")

    def ask_once():
        with contextlib.suppress(pymysql.Error):
            pooled.cursor().execute("SELECT SLEEP(600)")
        answered["pooled"] = time.monotonic()

    def work():
        while True:
            with contextlib.suppress(pymysql.Error), connect() as connection:
                connection.cursor().execute("SELECT SLEEP(0.2)")
            answered[threading.get_ident()] = time.monotonic()
            time.sleep(RETRY_SECONDS)
    run_each(1, ask_once)
    run_each(count, work)
    return lambda: {"holder": holder.open, "long query ended": "pooled" in answered,
                    "hanging": sum(time.monotonic() - at > 4 for who, at in answered.items() if who != "pooled")}


def main(kind, count, address=None):
    lab = Lab.from_environment()
    account = {"host": address or lab.topology.writer_ip, "user": "app", "database": "app", "password": passwords.of(lab)["app"]}
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    workload._enter_client(lab)
    outcome = {"idle": idle, "transactions": transactions, "readers": readers}[kind](lambda: pymysql.connect(**account), int(count))
    print("there", flush=True)
    signal.sigwait([signal.SIGTERM])
    print(json.dumps(outcome()), flush=True)
    os._exit(0)  # saying goodbye would wait for servers that are gone


if __name__ == "__main__":
    main(*sys.argv[1:])
