# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""site_client.py TABLE...: changes a row of each table once a second, through the writer's address, until it is
ended. The first table must have transactions: if its commit waits, no write follows that cannot be rolled back."""
import itertools
import sys
import time

import lab_modules  # noqa: F401
import pymysql
from mmmlab import passwords, workload
from mmmlab.lab import Lab

INTERVAL = 0.2
ROUND_INTERVAL = 1


def write(account, tables):
    with pymysql.connect(connect_timeout=1, read_timeout=2, autocommit=True, **account) as connection:
        for turn in itertools.count():
            for table in tables:
                row = turn % 20
                if not connection.query(f"UPDATE {table} SET n = n + 1 WHERE id = {row}"):
                    connection.query(f"INSERT INTO {table} VALUES ({row}, 0)")  # a restart empties a MEMORY table
            time.sleep(ROUND_INTERVAL)


def main(tables):
    lab = Lab.from_environment()
    account = {"host": lab.topology.writer_ip, "user": "app", "password": passwords.of(lab)["app"]}
    workload._enter_client(lab)
    while True:
        try:
            write(account, tables)
        except (pymysql.err.Error, OSError):
            time.sleep(INTERVAL)


if __name__ == "__main__":
    main(sys.argv[1:])
