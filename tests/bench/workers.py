# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""How long a replica needs for a backlog with the settings of mmm_config host, and with one worker."""
import json
import time

from faults.new_words import as_taken_by
from mmmlab.lab import Lab
from rivals.full_load import network_disks
from support.lab_cluster import WRITER_IP, LabCluster

SERVERS = ("mariadb-10.11", "mariadb-11.8", "mysql-8.0", "mysql-8.4")
TRANSACTIONS = 2000
TABLES = ("CREATE TABLE app.pages (id INT AUTO_INCREMENT PRIMARY KEY, url VARCHAR(99), UNIQUE (url(5))); "
          "CREATE TABLE app.stock (id INT AUTO_INCREMENT PRIMARY KEY, sku INT UNIQUE, n INT); "
          "CREATE TABLE app.loads (id INT PRIMARY KEY)")


class Backlogs(LabCluster):
    def __init__(self, server):
        self._server = server
        self._is_mariadb = server.startswith("mariadb")
        self._writer, self._other = self.masters()
        self._loads = 0
        self.sql(self._writer, TABLES)
        self._sysbench(10000, "prepare")

    def _sysbench(self, rows, *words):
        with open(Lab.from_environment().path("passwords.json"), encoding="utf-8") as file:
            password = json.load(file)["app"]
        self.lab("client", "--", "sysbench", "oltp_update_non_index", f"--mysql-host={WRITER_IP}", "--mysql-user=app",
                 "--mysql-db=app", f"--mysql-password={password}", f"--table-size={rows}", "--rand-type=uniform",
                 *words)

    def many_clients(self, rows):
        self._sysbench(rows, "--threads=64", f"--events={TRANSACTIONS}", "--time=0", "run")

    def one_client(self, statement, count):
        self.sql(self._writer, ";".join(statement.format(n=n, sku=n % 300) for n in range(count)))

    def _applier(self, node, verb):
        self.sql(node, as_taken_by(self._server, f"{verb} SLAVE SQL_THREAD"))

    def _has_all(self, node):
        return self.sql(node, "SHOW TABLES FROM app LIKE 'loads'") and \
            self.sql(node, "SELECT COUNT(*) FROM app.loads") == str(self._loads)

    def _end_load(self):
        self._loads += 1
        self.sql(self._writer, f"INSERT INTO app.loads VALUES ({self._loads})")

    def seconds_to_apply(self, load):
        """With workers, and without. One host after the other, because they share the processors."""
        if self._is_mariadb:
            settings = {self._other: "slave_parallel_mode=conservative", "slave1": "slave_parallel_mode=none"}
        else:
            settings = {self._other: "replica_parallel_workers=64", "slave1": "replica_parallel_workers=1"}
        self._end_load()
        for node, setting in settings.items():
            self.wait_for(f"{node} to have all", lambda node=node: self._has_all(node), 300)
            self._applier(node, "STOP")
            self.sql(node, f"SET GLOBAL {setting}")  # the agent may have paused the workers for the last load
        load(self)
        self._end_load()
        seconds = []
        for node in settings:
            began = time.monotonic()
            self._applier(node, "START")
            self.wait_for(f"{node} to apply the load", lambda node=node: self._has_all(node), 300)
            seconds.append(time.monotonic() - began)
        return seconds


LOADS = {
    "64 clients, 10,000 rows": lambda hosts: hosts.many_clients(10000),
    "64 clients, 20 rows": lambda hosts: hosts.many_clients(20),
    "one client, REPLACE": lambda hosts: hosts.one_client(
        "REPLACE app.stock (sku, n) VALUES ({sku}, {n})", TRANSACTIONS),
    "one client, unique prefix": lambda hosts: hosts.one_client(
        "DELETE FROM app.pages; INSERT INTO app.pages (url) VALUES ('/page{n}')", TRANSACTIONS // 2),
}


def measure(servers):
    """The heading and the rows of a table."""
    rows = []
    with network_disks():
        for server in servers:
            LabCluster().lab("down")
            LabCluster().lab("up", "--server", server, "--timing", "product", "--param", "flap_count=0", within=400)
            hosts = Backlogs(server)
            rows.append([server, *("{:.1f} / {:.1f}".format(*hosts.seconds_to_apply(load)) for load in LOADS.values())])
        LabCluster().lab("down")
    return ["seconds: our settings / one worker", *LOADS], rows
