# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""client.py ADDRESS...: the one client of all systems. It prints "NUMBER SECONDS HOST" for each acknowledged row.

It writes to one server, and tries all of them while that one fails or is silent, as an ideal proxy would.
With REQUESTS in its environment it also makes single requests of 30 ms there, and prints "request ok|failed" for each.
"""
import itertools
import os
import sys
import threading
import time

import pymysql

PAUSE = 0.02
SILENCE = 0.25  # seconds


class Client:
    def __init__(self, address):
        self._numbers = itertools.count(time.time_ns() // 1000)
        self._current, self._search_at = address, time.time() + SILENCE

    def _is_turn_of(self, address):
        return address == self._current or time.time() > self._search_at

    def _write_while_in_turn(self, address):
        with pymysql.connect(host=address, user="app", password=os.environ["MYSQL_PWD"], autocommit=True,
                             connect_timeout=SILENCE, read_timeout=1) as connection:
            cursor = connection.cursor()
            cursor.execute("SELECT @@hostname")
            host = cursor.fetchone()[0]
            while self._is_turn_of(address):
                number = next(self._numbers)
                connection.query(f"INSERT INTO app.numbers VALUES ({number})")
                os.write(1, f"{number} {time.time()} {host}\n".encode())
                if self._is_turn_of(address):
                    self._current, self._search_at = address, time.time() + SILENCE
                time.sleep(PAUSE)

    def request(self):
        while True:
            try:
                with pymysql.connect(host=self._current, user="app", password=os.environ["MYSQL_PWD"],
                                     autocommit=True, read_timeout=10) as connection:
                    connection.query("SELECT 1")
                    time.sleep(0.03)  # the application's own work
                    connection.query(f"INSERT INTO app.numbers VALUES ({next(self._numbers)})")
                os.write(1, b"request ok\n")
            except (pymysql.Error, OSError):
                os.write(1, b"request failed\n")
            time.sleep(0.05)

    def serve(self, address):
        while True:
            try:
                if self._is_turn_of(address):
                    self._write_while_in_turn(address)
            except (pymysql.Error, OSError):
                if address == self._current:
                    self._search_at = 0
            time.sleep(PAUSE)


if __name__ == "__main__":
    client = Client(sys.argv[1])
    for each in sys.argv[1:]:
        threading.Thread(target=client.serve, args=(each,)).start()
    for _ in range(int(os.environ.get("REQUESTS", 0))):
        threading.Thread(target=client.request).start()
