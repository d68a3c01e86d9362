# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of restores between two plain servers share."""
import contextlib
import glob
import os
import shutil
import subprocess
import unittest

import pytest

from support.copied_server import (LIMIT, PASSWORDS, REPLICATION, Pair, environment, run_step, step_argv, wait_until)
from support.every_statement import state_of
from support.waiting import patient

EVERYTHING = bool(os.environ.get("MMM_EVERYTHING"))
in_the_long_run = pytest.mark.long


def options(**values):
    return ";".join(f"{name}={value}" for name, value in values.items())


def runner(server):
    """As every_statement.py wants it."""
    return lambda statements: [tuple(map(str, row.values())) for row in server.sql(*statements)]


def pieces_of(store):
    return sorted(path for path in glob.glob(os.path.join(store, "logs", "*", "*")) if "index" not in os.path.basename(path))


class TwoServers(unittest.TestCase):
    """The writer is backed up, and the replica gets what is restored. A class has one pair."""

    kind = "mariadb-10.11"
    settings = {}

    @classmethod
    def setUpClass(cls):
        cls.pair = Pair(cls.kind, **cls.settings)
        cls.addClassCleanup(cls.pair.close)
        cls.writer, cls.replica = cls.pair.writer, cls.pair.replica
        cls.folder = os.path.dirname(cls.writer.folder)
        cls.tell(cls.writer, "open")

    @staticmethod
    def tell(server, *words):
        with contextlib.closing(server.probe()) as agent:
            return agent(*words)

    @classmethod
    def follow(cls, server, source):
        cls.tell(server, "source", "127.0.0.1", source.port, REPLICATION, PASSWORDS[REPLICATION], "", "")
        cls.tell(server, "start")
        cls.wait_for_replica(server, source)

    @classmethod
    def position(cls, server):
        name = "gtid_current_pos" if cls.kind.startswith("mariadb") else "gtid_executed"
        return server.value(f"@@global.{name}").replace("\n", "")

    @classmethod
    def wait_for_replica(cls, server, source):
        wait_until(lambda: cls.position(server) == cls.position(source),
                   lambda: f"the replica has all: {cls.tell(server, 'facts')}", interval=0.05)

    @classmethod
    def state(cls, server):
        return state_of(runner(server), cls.kind)

    @staticmethod
    def archive(server, store, **more):
        return dict(line.split("=", 1) for line in run_step(server, "archive", store, options(cluster="ours", **more)).split("\n"))

    @classmethod
    def restore(cls, store, server=None, **wish):
        """Until the server runs on the restored data. Gives its position, and the last piece that was read."""
        server = server or cls.replica
        told = run_step(server, "restore", store, options(**wish)).split("\n")
        server.kill()
        run_step(server, "exchange")
        run_step(server, "remove-old")
        server.start()
        return told

    def refusal(self, server, step, *arguments, **more):
        done = subprocess.run(step_argv(server, step, *arguments), env={**environment(), **more}, capture_output=True,
                              text=True, check=False, timeout=patient(LIMIT))
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        return done.stderr

    def new_folder(self, like=None):
        path = os.path.join(self.folder, f"{self.id().split('.')[-1][:40]}-{len(os.listdir(self.folder))}")
        if like:
            shutil.copytree(like, path)
        else:
            os.mkdir(path)
        return path
