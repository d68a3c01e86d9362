# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a commit costs: the same servers with plain replication, with bare semi-sync, and as the agent runs them, in turns."""
import contextlib
import math
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time

import size

SECONDS = 3
PLAIN = "plain replication"
SETTINGS = (("sync_relay_log", 1), ("sync_binlog", 0), ("innodb_flush_log_at_trx_commit", 2))
WIDEST_INTERVAL = 2  # its upper end as a multiple of its lower end
FOR_EVER_MS = "4294967295"
BATCH = """
import os, pymysql, sys, time
connection = pymysql.connect(host=sys.argv[1], user="app", password=os.environ["MYSQL_PWD"], database="app")
cursor = connection.cursor()
for _ in range(5000):
    cursor.execute("INSERT INTO crowd VALUES ()")
began = time.monotonic()
connection.commit()
print(1000 * (time.monotonic() - began))
"""


def settle(site):
    """No run pays for the backlog of the one before."""
    writer = site.writer()
    site.sql(writer, "INSERT INTO app.crowd VALUES ()")
    last = site.sql(writer, "SELECT MAX(id) FROM app.crowd")
    for node in site.nodes:
        site.wait_for(f"{node} to catch up", lambda n=node: site.sql(n, "SELECT MAX(id) FROM app.crowd") == last, 300)


def load(site):
    """Transactions a second, the 99th percentile of a transaction with its commit, and the commit of a batch, both in ms."""
    settle(site)
    with site.on_client(*site.sysbench("--threads=8", f"--time={SECONDS}", "--percentile=99", "run"), stdout=subprocess.PIPE) as program:
        said = program.communicate()[0]
    settle(site)
    with site.on_client("/usr/bin/python3", "-c", BATCH, size.WRITER_IP, stdout=subprocess.PIPE) as program:
        batch = float(program.communicate()[0])
    return (float(re.search(r"transactions: +\d+ +\(([\d.]+) per sec", said)[1]),
            float(re.search(r"99th percentile: +([\d.]+)", said)[1]), batch)


class Profiles:
    def __init__(self, site):
        self._site, self._writer = site, site.writer()
        self._switch = site.sql(self._writer, "SHOW GLOBAL VARIABLES WHERE Variable_name RLIKE 'semi_sync_(master|source)_enabled'").split()[0]

    def _pcs(self, *words):
        self._site.run_on(self._writer, "pcs", *words)
        self._site.run_on(self._writer, "crm_resource", "--wait")

    @contextlib.contextmanager
    def setting(self, nodes, name, value):
        before = {node: self._site.sql(node, f"SELECT @@{name}") for node in nodes}
        for node in nodes:
            self._site.sql(node, f"SET GLOBAL {name} = {value}")
        yield
        for node in nodes:
            self._site.sql(node, f"SET GLOBAL {name} = {before[node]}")

    def _use(self, durability, timeout):
        self._pcs("resource", "update", "mysql", f"durability={durability}")
        self._site.wait_for(durability, lambda: self._site.sql(
            self._writer, f"SELECT @@{self._switch}, @@{self._switch.replace('enabled', 'timeout')}").split() == ["1", timeout])

    def _without_agent(self):
        """In maintenance no monitor runs."""
        self._pcs("property", "set", "maintenance-mode=true")
        for name, switch in random.sample([(PLAIN, 0), ("bare semi-sync", 1)], 2):
            with self.setting([self._writer], self._switch, switch):
                yield name
        self._encrypt(0)
        yield "bare semi-sync without TLS"
        self._encrypt(1)
        self._pcs("property", "set", "maintenance-mode=false")

    def _encrypt(self, switch):
        for node in set(self._site.nodes) - {self._writer}:
            self._site.sql(node, f"STOP SLAVE; CHANGE MASTER TO MASTER_SSL = {switch}, "
                                 f"MASTER_SSL_VERIFY_SERVER_CERT = {switch}; START SLAVE")

    def _available(self):
        self._use("available", "1000")
        yield "available"
        self._use("lossless", FOR_EVER_MS)

    def _lossless_with(self, name, value):
        with self.setting(self._site.nodes, name, value):
            yield f"lossless, {name}={value}"

    def in_turn(self, with_settings):
        """Gives the name of each profile while it is in force, in a new order each time."""
        groups = [self._without_agent(), self._available(), ["lossless"],
                  *(self._lossless_with(*each) for each in SETTINGS if with_settings)]
        for group in random.sample(groups, len(groups)):
            yield from group


def share(rates, plain):
    """The geometric mean of each turn's ratio, with its 95 % confidence interval; a dash if that says nothing."""
    logs = [math.log(rate / base) for rate, base in zip(rates, plain)]
    mean, freedom = statistics.fmean(logs), len(logs) - 1
    if freedom < 2:
        return f"{math.exp(mean):.0%}"
    students_t = 1.96 + 2.37 / freedom + 2.82 / freedom**2 + 3.4 / freedom**3  # within 1 %
    margin = students_t * statistics.stdev(logs) / math.sqrt(len(logs))
    if math.exp(2 * margin) > WIDEST_INTERVAL:
        return "-"
    return f"{math.exp(mean):.0%} ({100 * math.exp(mean - margin):.0f}..{100 * math.exp(mean + margin):.0f})"


def rows_of(site, turns, with_settings):
    results, profiles = {name: [] for name in (PLAIN, "bare semi-sync", "available", "lossless")}, Profiles(site)
    for turn in range(turns):
        for name in profiles.in_turn(with_settings and turn < turns / 2):
            results.setdefault(name, []).append(load(site))
            print(" ", time.strftime("%T"), name, *(f"{figure:.0f}" for figure in results[name][-1]), file=sys.stderr, flush=True)
    columns = {name: list(zip(*each)) for name, each in results.items()}
    return [[name, f"{statistics.median(rates):.0f}", "" if name == PLAIN else share(rates, columns[PLAIN][0]),
             f"{statistics.median(slow):.0f}", f"{statistics.median(batch):.0f}"] for name, (rates, slow, batch) in columns.items()]


def measure(server, turns):
    """Two tables, each a head and rows. The other settings and the slower network get half the turns."""
    head = ["transactions a second", "ratio", "99th percentile, ms", "commit of 5000 inserts, ms"]
    with tempfile.TemporaryDirectory() as folder:
        site = size.Site(folder, server)
        site.on_client(*site.sysbench("prepare"), stdout=subprocess.DEVNULL).wait()
        near = rows_of(site, turns, with_settings=True)
        for node in set(site.nodes) - {site.writer()}:
            site.lab("net", node, "delay", "0.5")
        far = rows_of(site, math.ceil(turns / 2), with_settings=False)
    return ([server, *head], near), ([f"{server}, 1 ms to each replica and back", *head], far)
