# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Clients in numbers, as user app from the lab's client host: crowd_program.py KIND COUNT [ADDRESS [PORT]].

Prints a line when all are there, and on SIGTERM what became of them, as JSON. KIND is a function of this file."""
import collections
import contextlib
import functools
import itertools
import json
import os
import resource
import select
import signal
import ssl
import sys
import threading
import time

import pymysql

sys.path.insert(0, os.path.join(os.path.dirname(os.path.dirname(os.path.realpath(__file__))), "lab"))
from mmmlab import passwords, workload  # noqa: E402  (needs the path above)
from mmmlab.lab import Lab  # noqa: E402

TRANSACTION_SECONDS = 0.3
RETRY_SECONDS = 0.02
LAST_ANSWER_SECONDS = 15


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


class Tally:
    """Clients that repeat a request until the end, and never try one again."""

    def __init__(self):
        self.errors, self.seconds, self.clients, self.is_over = [], [], [], False

    def start(self, request):
        def work():
            while not self.is_over:
                began = time.monotonic()
                try:
                    request()
                except (pymysql.Error, OSError) as error:
                    self.errors.append(error.args[0])
                    print(time.strftime("%T"), "a request has failed:", error, file=sys.stderr)
                self.seconds.append(time.monotonic() - began)
                time.sleep(RETRY_SECONDS)
        self.clients.append(threading.Thread(target=work, daemon=True))
        self.clients[-1].start()

    def outcome(self):
        self.is_over, until = True, time.monotonic() + LAST_ANSWER_SECONDS
        for client in self.clients:
            client.join(until - time.monotonic())
        return {"requests": len(self.seconds), "failed": len(self.errors), "errors": sorted(set(self.errors), key=str),
                "hanging": sum(client.is_alive() for client in self.clients),
                "slowest": round(max(self.seconds, default=0), 2)}


def page_views(connect, count, last_statement="SELECT 2"):
    """Each request connects, reads, works for 30 ms, and sends one more statement."""
    def request():
        with connect(autocommit=True) as connection:
            connection.query("SELECT 1")
            time.sleep(0.03)  # the application's own work
            connection.query(last_statement)
    tally = Tally()
    for _ in range(count):
        tally.start(request)
    return tally.outcome


def requests(connect, count):
    """Page views that write."""
    with connect() as connection:
        connection.query("CREATE TABLE IF NOT EXISTS crowd (id BIGINT AUTO_INCREMENT PRIMARY KEY)")
    return page_views(connect, count, "INSERT INTO crowd VALUES ()")


def encrypted_requests(connect, count):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with connect(ssl=context) as connection:
        assert connection._sock.cipher()
    return requests(functools.partial(connect, ssl=context), count)


def pool(connect, count):
    """Lasting connections. Half of them write single rows, the others two rows in a transaction."""
    tally, tokens, failed, cut, own = Tally(), itertools.count(time.time_ns()), [], [], threading.local()

    def request(is_single):
        token, has_begun = next(tokens), False
        connection, own.connection = getattr(own, "connection", None) or connect(autocommit=is_single), None
        try:
            connection.query(f"INSERT INTO tokens (token) VALUES ({token})")
            has_begun = True
            if not is_single:
                time.sleep(0.05)  # the application's own work
                connection.query(f"INSERT INTO tokens (token) VALUES ({token})")
                connection.commit()
        except pymysql.Error:
            failed.append(token)
            cut.append(has_begun)
            raise
        own.connection = connection

    def outcome():
        seen = tally.outcome()
        stored = connect().cursor().execute("SELECT 1 FROM tokens WHERE token IN %s", [[0, *failed]])
        return {**seen, "cut": sum(cut), "failed but stored": stored}
    connect().query("CREATE TABLE IF NOT EXISTS tokens (id SERIAL PRIMARY KEY, token BIGINT)")
    for number in range(count):
        tally.start(functools.partial(request, number % 2 == 0))
    return outcome


def procedures(connect, count):
    """Lasting connections call a procedure that commits a row, and then reads for 0.4 s."""
    tally, tokens, failed, own = Tally(), itertools.count(time.time_ns()), [], threading.local()

    def request():
        token = next(tokens)
        connection, own.connection = getattr(own, "connection", None) or connect(autocommit=True), None
        try:
            connection.query(f"CALL place({token})")
        except pymysql.Error:
            failed.append(token)
            raise
        own.connection = connection

    def outcome():
        seen = tally.outcome()
        return {**seen, "failed but stored": connect().cursor().execute("SELECT 1 FROM placed WHERE token IN %s", [[0, *failed]])}
    with connect() as connection:
        connection.query("CREATE TABLE IF NOT EXISTS placed (token BIGINT PRIMARY KEY)")
        connection.query("DROP PROCEDURE IF EXISTS place")
        connection.query("CREATE PROCEDURE place(t BIGINT) BEGIN INSERT INTO placed VALUES (t); SELECT SLEEP(0.4) INTO @a; END")
    for _ in range(count):
        tally.start(request)
    return outcome


def growing_pool(connect, count):
    """One connection writes. While it gets no answer, up to `count` further ones are opened, without a time-out."""
    tally, answered = Tally(), [time.monotonic()]
    first = connect(autocommit=True)
    first.query("CREATE TABLE IF NOT EXISTS crowd (id BIGINT AUTO_INCREMENT PRIMARY KEY)")

    def write():
        with contextlib.suppress(pymysql.Error):
            while True:
                first.query("INSERT INTO crowd VALUES ()")
                answered[0] = time.monotonic()
                time.sleep(RETRY_SECONDS)

    def request():
        connect(autocommit=True).query("INSERT INTO crowd VALUES ()")
        time.sleep(1)  # the application's own work

    def grow():
        while len(tally.clients) < count:
            if time.monotonic() - answered[0] > 0.1:
                tally.start(request)
            time.sleep(RETRY_SECONDS)
    run_each(1, write)
    run_each(1, grow)
    return tally.outcome


KINDS = (idle, transactions, readers, page_views, requests, encrypted_requests, pool, procedures, growing_pool)


def main(kind, count, address=None, port=3306):
    lab = Lab.from_environment()
    account = {"host": address or lab.topology.writer_ip, "user": "app", "database": "app", "password": passwords.of(lab)["app"]}
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    workload._enter_client(lab)
    connect = functools.partial(pymysql.connect, **account, port=int(port))
    outcome = {each.__name__: each for each in KINDS}[kind](connect, int(count))
    print("there", flush=True)
    signal.sigwait([signal.SIGTERM])
    print(json.dumps(outcome()), flush=True)
    os._exit(0)  # saying goodbye would wait for servers that are gone


if __name__ == "__main__":
    main(*sys.argv[1:])
