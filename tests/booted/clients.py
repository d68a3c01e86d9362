# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The lab's numbered writes and their audit, from outside the machines."""
import contextlib
import random
import threading

import pymysql

from mmmlab import verify, workload, writelog
from mmmlab.base import wait_until

from booted.network import OWN_ADDRESS, WRITER_ADDRESS

RATE = 5  # writes a second; an emulated processor has other work too
LOGIN = {"user": "app", "password": "app", "database": "app"}
ACCOUNT = (f"CREATE DATABASE app; CREATE USER app@'{OWN_ADDRESS}' IDENTIFIED BY 'app'; "
           f"GRANT SELECT, INSERT, CREATE ON app.* TO app@'{OWN_ADDRESS}'")
SQL_ERRORS = (pymysql.err.Error, OSError)


class PatientWorker(workload.Worker):
    retry_seconds = 0.5
    connect_seconds = 1


def connect(address, within):
    return pymysql.connect(host=address, connect_timeout=min(within, 2), read_timeout=within, write_timeout=within, autocommit=True,
                           cursorclass=pymysql.cursors.DictCursor, **LOGIN)


def ask(address, expression):
    """None when the server does not answer."""
    with contextlib.suppress(*SQL_ERRORS), connect(address, 5) as connection, connection.cursor() as cursor:
        cursor.execute(f"SELECT {expression} AS answer")
        return cursor.fetchone()["answer"]
    return None


class Writes:
    """Writes through an address until stop(), and meanwhile looks whether two servers are writable."""

    def __init__(self, path, machines, address=WRITER_ADDRESS):
        self._path = path
        self._machines = machines
        self._stop = threading.Event()
        run = random.randrange(1, 2**31)
        self.log = workload.Log(path, run, RATE)
        self.samples = self.two_writers = 0
        pace = workload.Pace(RATE)
        self._threads = [threading.Thread(target=self._watch, daemon=True),
                         *(PatientWorker({"host": address, **LOGIN}, run, pace, self.log, self._stop, 10) for _ in range(2))]
        for thread in self._threads:
            thread.start()

    def _watch(self):
        def is_writable(machine):
            return ask(machine.address, "@@read_only") == 0
        while not self._stop.wait(3):
            writable = [machine for machine in self._machines if is_writable(machine)]
            self.samples += 1
            self.two_writers += len(writable) > 1 and is_writable(writable[0])  # else the writer moved between two questions

    def wait_for_more(self, within=240):
        wanted = self.log.acknowledged + 2 * RATE
        wait_until(lambda: None if self.log.acknowledged >= wanted else "no commit returns", within, "writes", 0.5)

    def stop(self):
        self._stop.set()
        for thread in self._threads:
            thread.join()

    def audit(self, writer):
        """(the log, what the writer has of it, what is wrong), once the replicas have caught up."""
        position = ask(writer.address, "@@gtid_binlog_pos")
        tables, behind = {}, []
        for machine in self._machines:
            with connect(machine.address, 180) as connection, connection.cursor() as cursor:
                cursor.execute("SELECT MASTER_GTID_WAIT(%s, 120) AS answer", position.split(",")[0] if machine is not writer else "")
                behind += [machine.name] if cursor.fetchone()["answer"] != 0 else []
                tables[machine.name] = verify.rows_of(cursor)
        with open(self._path, encoding="utf-8") as file:
            log = writelog.parse(file)
        _, wrong = verify.report(log, tables, behind, writer.name)
        return log, writelog.compare(log, [row["seq"] for row in tables[writer.name] if row["run"] == log.run]), wrong
