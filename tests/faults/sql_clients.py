# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Clients that send the SQL of sql_grammar: sql_clients.py SEED SERVER FEATURE.., until SIGTERM.

As user app through the writer's address. At the end they print how many statements have succeeded."""
import contextlib
import itertools
import signal
import sys
import threading

import lab_modules  # noqa: F401  pylint: disable=unused-import
import pymysql
import sql_grammar
from mmmlab import passwords, workload
from mmmlab.lab import Lab

CLIENTS = 6
PAUSE_SECONDS = 0.02
TRY_SECONDS = 0.2
FIRST_CLIENT_ERROR = 2000
LAST_CLIENT_ERROR = 2999
READ_ONLY = (1290, 1792, 1836)


def ends_session(error):
    number = error.args[0] if error.args and isinstance(error.args[0], int) else 0
    return number == 0 or FIRST_CLIENT_ERROR <= number <= LAST_CLIENT_ERROR or number in READ_ONLY


def settle_prepared(cursor, client):
    """What a transaction manager does after an error."""
    cursor.execute("XA RECOVER")
    for row in cursor.fetchall():
        xid = row[3].decode() if isinstance(row[3], bytes) else row[3]
        if xid.startswith(client.name):
            cursor.execute(f"XA COMMIT '{xid}'")


def send_piece(cursor, statements, counter):
    for statement in statements:
        try:
            cursor.execute(statement)
            next(counter)
        except pymysql.err.Error as error:
            # Only a new session gets out of an XA transaction whatever its state is.
            if ends_session(error) or (statement.startswith("XA ") and not statement.startswith("XA END")):
                raise


def run_client(account, client, stop, counter):
    while not stop.is_set():
        with contextlib.suppress(pymysql.err.Error, OSError), pymysql.connect(**account) as connection:
            cursor = connection.cursor()
            cursor.execute("SET lock_wait_timeout=2, innodb_lock_wait_timeout=1")
            settle_prepared(cursor, client)
            while not stop.wait(PAUSE_SECONDS):
                send_piece(cursor, client.next_piece(), counter)
        stop.wait(TRY_SECONDS)


def main(seed, server, *features):
    lab = Lab.from_environment()
    account = {"host": lab.topology.writer_ip, "user": "app", "password": passwords.of(lab)["app"], "autocommit": True,
               "database": sql_grammar.SCHEMA, "connect_timeout": 1, "read_timeout": 8, "charset": "utf8mb4"}
    schema = sql_grammar.Schema(seed, features, server)
    stop, counter = threading.Event(), itertools.count()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    workload._enter_client(lab)
    threads = [threading.Thread(target=run_client,
                                args=(account, sql_grammar.Client(seed, number, features, schema), stop, counter))
               for number in range(CLIENTS)]
    for thread in threads:
        thread.start()
    stop.wait()
    for thread in threads:
        thread.join()
    print(next(counter))


if __name__ == "__main__":
    main(*sys.argv[1:])
