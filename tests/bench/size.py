# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Moves at the size of production: each dimension at its usual size and at ten times that, beside a control."""
import contextlib
import functools
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time

from support.crowd import agents_peak, crowd, fill_log
from support.lab_cluster import NODES, WRITER_IP, LabCluster, LabError, Writes

HERE = os.path.dirname(os.path.realpath(__file__))
JARS = ":".join(f"/usr/share/java/{name}.jar" for name in ("HikariCP", "mariadb-java-client", "slf4j-api", "slf4j-nop"))
SETTINGS = ("max_connections=6000", "innodb_buffer_pool_size=256M", "table_open_cache=6000", "max_binlog_size=1G")
PROBE_RATE = 100
SETTLING_SECONDS = 2.5  # for clients, until they are as a move would meet them


class Site(LabCluster):
    """A lab with durability=lossless."""

    def __init__(self, folder, server, nodes=NODES):
        self.folder, self.nodes, self.cut = folder, nodes, 0
        self.lab("down")
        self.lab("up", "--server", server, "--nodes", ",".join(nodes), "--masters", "M1,M2", "--durability", "lossless",
                 "--timing", "product", "--param", "flap_count=0", *(word for one in SETTINGS for word in ("--my-cnf", one)), within=600)
        self.sql(self.writer(), "CREATE TABLE app.crowd (id BIGINT AUTO_INCREMENT PRIMARY KEY)")
        with open(os.path.join(os.environ.get("MMM_LAB_DIR") or "/var/tmp/mmm-lab", os.environ["LAB"], "passwords.json"),
                  encoding="utf-8") as file:
            self.password = json.load(file)["app"]

    def writer(self):
        return "M1" if self.sql("M1", "SELECT @@read_only") == "0" else "M2"

    def many(self, statements):
        with open(os.path.join(self.folder, "many.sql"), "w", encoding="utf-8") as file:
            file.write(";\n".join(statements))
        self.run_on(self.writer(), "sh", "-c", 'mysql <"$1"', "sh", file.name, within=900)

    def on_client(self, *argv, **how):
        return subprocess.Popen(["nsenter", f"--net=/run/netns/mmm-lab.{os.environ['LAB']}.client", *argv], text=True,
                                stdin=subprocess.DEVNULL, env={**os.environ, "MYSQL_PWD": self.password}, **how)

    def sysbench(self, *words):
        return ["sysbench", os.path.join(HERE, "counted.lua"), f"--mysql-host={WRITER_IP}", "--mysql-user=app", "--mysql-db=app",
                f"--mysql-password={self.password}", "--db-ps-mode=disable", "--table-size=200000", "--rand-type=uniform", *words]

    @contextlib.contextmanager
    def application(self, argv, sessions):
        """Counts the transactions that it calls cut."""
        writer = self.writer()
        with tempfile.TemporaryFile("w+") as said, self.on_client(*argv, stdout=said, stderr=subprocess.DEVNULL) as program:
            try:
                self.wait_for("the application", lambda: int(self.sql(
                    writer, "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE USER = 'app'")) >= sessions + 4, 120)
                yield
            finally:
                program.kill()
            said.seek(0)
            self.cut += said.read().split().count("cut")

    def move(self, _writer, other):
        said = self.run_on(other, "mmm_control", "move_role", "writer", other)
        if not said.startswith("OK"):
            raise LabError(said)

    def kill(self, writer, _other):
        self.lab("mysqld", writer, "kill")

    def gap(self, event, meanwhile):
        """Milliseconds without writes."""
        writer, other = self.masters()
        probe = Writes(self.folder, PROBE_RATE, patience_ms=2000)
        try:
            self.wait_for("writes", probe.acknowledged)
            with meanwhile():
                time.sleep(SETTLING_SECONDS)
                if self.writer() != writer:
                    raise LabError(f"the writer has left {writer} by itself: {self.run_on(other, 'mmm_control', 'history')}")
                since = time.time()
                event(self, writer, other)
                self.wait(f"writer={other}")
                opened = time.time()
                self.wait_for("writes", lambda: probe.acknowledged()[-1] > opened + 0.5)
                until = probe.acknowledged()[-1]
        finally:
            probe.stop()
        self.wait_until_whole()
        self.lab("verify", "--log", probe.log, "--within", "300", within=400)
        return probe.interruption(since, until)


@contextlib.contextmanager
def control(_site, _size):
    yield contextlib.nullcontext


@contextlib.contextmanager
def idle_connections(site, size):
    yield functools.partial(crowd, site, "idle", size)


@contextlib.contextmanager
def tables_in_use(site, size):
    site.many(["CREATE DATABASE many", *(f"CREATE TABLE many.t{n} (id INT PRIMARY KEY)" for n in range(size))])

    def use_all():
        site.many(f"SELECT 1 FROM many.t{n}" for n in range(size))
        return contextlib.nullcontext()
    yield use_all
    site.many(["DROP DATABASE many"])


@contextlib.contextmanager
def scheduled_events(site, size):
    site.many(["CREATE DATABASE many", *(f"CREATE EVENT many.e{n} ON SCHEDULE EVERY 1 YEAR DO DO 1" for n in range(size))])
    yield contextlib.nullcontext
    site.many(["DROP DATABASE many"])


@contextlib.contextmanager
def sysbench_threads(site, size):
    yield functools.partial(site.application, site.sysbench(f"--threads={size}", "--time=0", "run"), size)


@contextlib.contextmanager
def connections_of_hikaricp(site, size):
    argv = ["java", "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-cp", JARS, os.path.join(HERE, "Pool.java"),
            f"jdbc:mariadb://{WRITER_IP}/app", str(size)]
    yield functools.partial(site.application, argv, size)


@contextlib.contextmanager
def megabytes_in_the_log(site, size):
    def fill():
        fill_log(site, site.writer(), size)
        return contextlib.nullcontext()
    yield fill


# With its sizes, and whether each event is worth repeating.
DIMENSIONS = {control: ((0,), True), idle_connections: ((500, 5000), True), scheduled_events: ((50, 500), True),
              sysbench_threads: ((3, 32), True), connections_of_hikaricp: ((10, 100), True),
              tables_in_use: ((200, 2000), True), megabytes_in_the_log: ((90, 900), False)}


def row(site, name, meanwhile, times, controls):
    site.cut = 0
    moves = statistics.median(site.gap(Site.move, meanwhile) for _ in range(times))
    cut = site.cut
    with contextlib.ExitStack() as watches:
        peak = watches.enter_context(agents_peak(site, site.writer())) if times == 1 else {}
        kills = site.gap(Site.kill, meanwhile)
    controls.setdefault("moves", moves)
    controls.setdefault("kills", kills)
    cells = [name, f"{moves / controls['moves']:.1f}x", f"{kills / controls['kills']:.1f}x",
             f"{cut} in {times}" if "sysbench" in name or "hikari" in name else "", str(peak.get("MB", ""))]
    print(" ", *cells, f"({moves:.0f} and {kills:.0f} ms)", sep="  ", file=sys.stderr, flush=True)
    return cells


HEAD = ["switchover", "kill -9", "transactions cut in switchovers", "agent, MB"]


def measure(server, times, only):
    """A head and rows. `only` names dimensions; empty for all."""
    def is_wanted(name):
        return not only or name in only
    rows, controls = [], {}
    with tempfile.TemporaryDirectory() as folder:
        site = Site(folder, server)
        site.on_client(*site.sysbench("prepare"), stdout=subprocess.DEVNULL).wait()
        for dimension, (sizes, repeats) in DIMENSIONS.items():
            for size in sizes if dimension is control or is_wanted(dimension.__name__) else ():
                with dimension(site, size) as meanwhile:
                    name = f"{size or ''} {dimension.__name__.replace('_', ' ')}".strip()
                    rows.append(row(site, name, meanwhile, times if repeats else 1, controls))
    return ["three hosts, with", *HEAD], rows[1:]  # the first is the measure of the others


def measure_hosts(server, times):
    rows, controls = [], {}
    with tempfile.TemporaryDirectory() as folder:
        for hosts in (3, 7, 16):
            try:
                site = Site(folder, server, ("M1", "M2", *(f"s{n:02}" for n in range(1, hosts - 1))))
                cells = row(site, str(hosts), contextlib.nullcontext, times, controls)
                rows.append(cells[:3])
            except LabError as failure:
                print(f"{hosts} hosts are more than this machine carries: {failure}", file=sys.stderr)
                break
    return ["hosts", *HEAD[:2]], rows[1:]
