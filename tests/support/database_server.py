# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Real servers of every kind, on loopback, with the accounts that mmm_config makes."""
import contextlib
import ctypes
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest

import pymysql

from mmmlab import fetch, servers
from mmmlab.dialect import option_arguments
from support import stage
from support.waiting import patient, wait_until

MMM_CONFIG = os.environ.get("MMM_CONFIG") or stage.path("/usr/sbin/mmm_config")
PROBE = os.environ.get("MMM_DIALECT_PROBE") or os.path.join(
    stage.REPOSITORY, "build", "release", "tests", "component", "dialects", "dialect_probe")
LIMIT = 60  # seconds anything may take that is waited for
AGENT, REPLICATION = "mmm_agent", "mmm_replication"
PASSWORDS = {AGENT: "agent-S3cret", REPLICATION: "repl-S3cret", "app": "app-S3cret"}
PR_SET_PDEATHSIG = 1

_libc = ctypes.CDLL(None, use_errno=True)


def die_with_parent():
    _libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def replication_settings(kind):
    """These servers have no cluster that would set them up."""
    older = {"log-slave-updates": None, "binlog_format": "ROW", "slave_net_timeout": 4, "skip-slave-start": None}
    if kind.unit == "mariadb":
        return {**older, "gtid_strict_mode": 1, "slave_parallel_threads": 64, "slave_parallel_mode": "conservative"}
    gtids = {"gtid_mode": "ON", "enforce_gtid_consistency": "ON"}
    tables = {"master_info_repository": "TABLE", "relay_log_info_repository": "TABLE"}
    if kind.name == "mysql-5.6":
        return {**older, **tables}
    closed = {"super_read_only": 1, "secure_file_priv": "NULL"}
    if kind.name == "mysql-5.7":
        return {**older, **gtids, **tables, **closed, "plugin-load-add": "semisync_master.so;semisync_slave.so",
                "rpl_semi_sync_slave_enabled": 1}
    # From 8.0 on the scheduler runs by default, and an event that a test enables on a replica would write there.
    return {**gtids, **closed, "event_scheduler": "OFF", "skip-replica-start": None, "log_replica_updates": 1, "replica_net_timeout": 4,
            "plugin-load-add": "semisync_source.so;semisync_replica.so;mysql_clone.so", "rpl_semi_sync_replica_enabled": 1}


def account_statements(kind):
    """What mmm_config prints, with passwords in place of its marks."""
    done = stage.run([MMM_CONFIG, "grants", "--server", kind, "--from", "127.0.0.1"])
    assert done.returncode == 0, done.stderr
    text = done.stdout
    for account in (AGENT, REPLICATION):
        text = text.replace(f"<password of {account}>", f"'{PASSWORDS[account]}'")
    lines = [line for line in text.splitlines() if not line.startswith("--")]
    return [statement.strip() for statement in "\n".join(lines).split(";") if statement.strip()]


class Probe:
    """The agent's port to a server, logged in as the agent."""

    def __init__(self, where, account=AGENT, password=None, *options):
        self._process = subprocess.Popen([PROBE, where, account, *options], stdin=subprocess.PIPE, env=stage.CLEAN_ENV,
                                         stdout=subprocess.PIPE, text=True, preexec_fn=die_with_parent)
        try:
            self.greeting = self._ask(PASSWORDS[account] if password is None else password)
        except BaseException:
            self.close()
            raise

    def __call__(self, *words):
        """The answer by name; fails the test when the server refused."""
        answer = self.ask(*words)
        if "error" in answer:
            raise AssertionError(f"{' '.join(map(str, words))}: {answer['error']}")
        return answer

    def ask(self, *words):
        """The same with a refusal as an answer."""
        return self._ask("\t".join(map(str, words)))

    def _ask(self, line):
        self._process.stdin.write(line + "\n")
        self._process.stdin.flush()
        answer = {}
        for said in self._process.stdout:
            if said == ".\n":
                return answer
            name, _, value = said.rstrip("\n").partition("=")
            answer[name] = value
        raise AssertionError(f"the probe ended: {self._process.wait()}")

    def close(self):
        self._process.stdin.close()
        self._process.stdout.close()
        self._process.wait(patient(LIMIT))


class Server:
    """A server with a data directory, socket and port of its own."""

    def __init__(self, kind, folder, number, changes=()):
        self.kind, self.number, self.port = kind, number, free_port()
        self.folder = os.path.join(folder, f"s{number}")
        self.datadir = os.path.join(self.folder, "data")
        self.socket = os.path.join(self.folder, "socket")
        self._changes = dict(changes)
        self._process = None
        for path in (self.folder, self.datadir, os.path.join(self.folder, "tmp")):
            os.mkdir(path)
            shutil.chown(path, "mysql", "mysql")

    def settings(self):
        mine = {"datadir": self.datadir, "socket": self.socket, "port": self.port,
                "pid-file": f"{self.folder}/pid", "tmpdir": f"{self.folder}/tmp",
                "log-error": f"{self.folder}/error.log", "bind-address": "127.0.0.1", "server-id": self.number,
                "log-bin": "binlog", "relay-log": "relay", "skip-name-resolve": None,
                "innodb_buffer_pool_size": "16M", "read_only": 1}
        return {**mine, **self.kind.places(), **self.kind.small_settings(), **replication_settings(self.kind),
                **self.kind.site_settings(), **self._changes}

    def create(self):
        """From the empty data directory that the labs keep, too: MySQL takes ten seconds to make one."""
        if not self.kind.origin:  # the machine's own server changes with its package
            self._initialise(self.datadir)
            return
        empty = fetch.obtain(f"{self.kind.name}.data", (), lambda work: self._initialise(os.path.join(work, "prefix")))
        subprocess.run(["cp", "-a", "--reflink=auto", "--sparse=always", f"{empty}/.", self.datadir], check=True)
        with contextlib.suppress(FileNotFoundError):
            os.unlink(os.path.join(self.datadir, "auto.cnf"))  # each server makes up an identity of its own

    def _initialise(self, datadir):
        os.makedirs(datadir, mode=0o700, exist_ok=True)
        for path in (os.path.dirname(datadir), datadir):
            shutil.chown(path, "mysql", "mysql")
        done = subprocess.run(self.kind.install_argv(datadir, f"{self.folder}/tmp"), input=self.kind.install_input(), text=True,
                              capture_output=True, check=False, env=stage.CLEAN_ENV, timeout=patient(LIMIT))
        assert done.returncode == 0, done.stdout + done.stderr

    def start(self, **changes):
        settings = {**self.settings(), **changes}
        # As mysql from the beginning: a process that changes its user forgets to die with its parent.
        self._process = subprocess.Popen([self.kind.binary, "--no-defaults", *option_arguments(settings)],
                                         user="mysql", group="mysql", extra_groups=[], env=stage.CLEAN_ENV,
                                         stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                         preexec_fn=die_with_parent)
        wait_until(self._answers, f"{self.kind.name} answers, see {self.folder}/error.log")

    def _answers(self):
        if self._process.poll() is not None:
            with open(f"{self.folder}/error.log", encoding="utf-8", errors="replace") as log:
                raise AssertionError(f"{self.kind.name} ended: {log.read()[-2000:]}")
        try:
            self.sql("SELECT 1")
        except (pymysql.err.Error, OSError):
            return False
        return True

    def restart_with(self, **settings):
        self.kill()
        self._changes.update(settings)
        self.start()

    def kill(self):
        if self._process is not None:
            self._process.kill()
            self._process.wait()
            self._process = None

    def session(self, user="root", **options):
        return pymysql.connect(unix_socket=self.socket, user=user, password=PASSWORDS.get(user, ""), autocommit=True,
                               cursorclass=pymysql.cursors.DictCursor, read_timeout=patient(LIMIT), **options)

    def sql(self, *statements):
        """As root; the rows of the last statement."""
        connection = self.session()
        try:
            with connection.cursor() as cursor:
                for statement in statements:
                    cursor.execute(statement)
                return list(cursor.fetchall()) if cursor.description else []
        finally:
            connection.close()

    def value(self, expression):
        return next(iter(self.sql(f"SELECT {expression} AS value")[0].values()))

    def probe(self, *options):
        return Probe(self.socket, AGENT, None, *options)


class Pair:
    """A writer and a replica, both closed, made from one installation."""

    def __init__(self, kind_name, **changes):
        if why := servers.why_unavailable(kind_name):
            raise unittest.SkipTest(why)
        self.kind = servers.kind(kind_name)
        fetch.ensure(self.kind)
        self._folder = tempfile.TemporaryDirectory(prefix="mmm-dialects-", dir="/var/tmp")
        os.chmod(self._folder.name, 0o755)
        self._servers = []
        try:
            self.writer, self.replica = (self._make(number, changes) for number in (1, 2))
        except BaseException:
            self.close()
            raise

    def _make(self, number, changes):
        server = Server(self.kind, self._folder.name, number, changes)
        self._servers.append(server)
        server.create()
        server.start()
        for statement in [*account_statements(self.kind.name), "SET sql_log_bin = 0", "CREATE DATABASE app",
                          "CREATE TABLE app.t (i INT PRIMARY KEY AUTO_INCREMENT, s VARCHAR(40)) ENGINE=InnoDB",
                          f"CREATE USER app@localhost IDENTIFIED BY '{PASSWORDS['app']}'",
                          "GRANT ALL ON app.* TO app@localhost"]:
            server.sql(*self._as_root(statement))
        server.sql("SET GLOBAL read_only = 1")
        return server

    @staticmethod
    def _as_root(statement):
        """Each statement has a session of its own, so the binary log is left out in each."""
        return ["SET GLOBAL read_only = 0", "SET sql_log_bin = 0", statement]

    def replicate(self):
        """Opens the writer and points the replica at it, as the agent does."""
        writer, replica = self.writer.probe(), self.replica.probe()
        writer("open")
        replica("close", 5)
        here = writer("facts")
        place = here["binlog_place"].split(":")
        before = replica("facts")
        if (before.get("receiver"), before.get("applier")) == ("running", "yes"):  # what the test before wrote last
            replica(*(["wait", here["executed"]] if here["executed"] else ["wait_place", *place]), 20000)
        replica("stop")
        replica("source", "127.0.0.1", self.writer.port, REPLICATION, PASSWORDS[REPLICATION], *place)
        replica("start")
        wait_until(lambda: replica("facts")["receiver"] == "running", "the replica receives")
        return writer, replica

    def close(self):
        for server in self._servers:
            server.kill()
        self._folder.cleanup()
