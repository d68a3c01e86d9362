# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""`lab write --cancel-after`: a worker with the habits of real applications."""
import contextlib
import threading
import time

import pymysql

from .workload import Worker, uncertain

ER_DUPLICATE_COLUMN, ER_DUPLICATE_ENTRY = 1060, 1062
FAILURES = (pymysql.err.Error, OSError)


class Application(Worker):
    """Every second write is a transaction that also reads the latest rows. A write that takes too long is cancelled
    as drivers do it, and one whose outcome is unknown is tried again."""

    def __init__(self, *arguments, cancel_after):
        super().__init__(*arguments)
        self._cancel_after = cancel_after
        self._timeout += cancel_after + 1
        self._unfinished = None
        self._has_token = False

    def _prepare(self, cursor):
        """The token makes a second try harmless."""
        super()._prepare(cursor)
        if not self._has_token and not cursor.execute("SHOW COLUMNS FROM app.writes LIKE 'token'"):
            try:
                cursor.execute("ALTER TABLE app.writes ADD token BIGINT UNSIGNED UNIQUE")
            except pymysql.err.MySQLError as error:
                if error.args[0] != ER_DUPLICATE_COLUMN:
                    raise
        self._has_token = True

    def _insert(self):
        seq = self._unfinished or self._pace.number()
        began = time.monotonic_ns()
        timer = threading.Timer(self._cancel_after, self._cancel, (self._server, self._connection.thread_id()))
        timer.start()
        try:
            with self._connection.cursor() as cursor:
                self._write(cursor, seq)
        except FAILURES as error:
            self._note_error(seq, error)
            self._disconnect()
        else:
            self._unfinished = None
            self._log.write("ack", seq, self._server, (time.monotonic_ns() - began) // 1000)
        finally:
            timer.cancel()

    def _write(self, cursor, seq):
        is_transaction = seq % 2 == 0
        if is_transaction:
            cursor.execute("BEGIN")
            cursor.execute("SELECT seq FROM app.writes WHERE run = %s ORDER BY seq DESC LIMIT 8", (self._run,))
            for row in cursor.fetchall():
                self._log.seen(row[0], self._server)
        cursor.execute("INSERT INTO app.writes (run, seq, server, token) VALUES (%s, %s, @@server_id, %s)",
                       (self._run, seq, self._run << 32 | seq))
        if is_transaction:
            cursor.execute("COMMIT")

    def _note_error(self, seq, error):
        if self._unfinished and error.args[:1] == (ER_DUPLICATE_ENTRY,) and "token" in str(error):
            self._log.seen(seq, self._server)
            self._unfinished = None
        elif uncertain(error):
            self._log.write("unknown", seq, self._server, error)
            self._unfinished = seq
        else:
            self._log.write("failed", seq, self._server, error)

    def _cancel(self, server, session):
        """On the next writer that number is somebody else's."""
        with contextlib.suppress(*FAILURES), \
                pymysql.connect(connect_timeout=1, read_timeout=1, **self._account) as other, other.cursor() as cursor:
            if cursor.execute("SELECT 1 FROM DUAL WHERE @@server_id = %s", (server,)):
                cursor.execute(f"KILL QUERY {session}")
