# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the cluster tests share: a lab for each class of tests."""
import contextlib
import functools
import os
import shutil
import tempfile
import unittest

from mmmlab import servers
from support import shared_lab
from support.lab_cluster import ADDRESSES, NODES, PROGRAM, RATE, REPOSITORY, WRITER_IP, LabCluster, LabError, Writes, lab  # noqa: F401
from support.shared_lab import LOGS

os.environ.setdefault("LAB", f"c{os.getpid()}")  # nobody else's: tests take it down
LIGHT_RATE = 100  # writes a second. The fault catalogue writes faster, which takes a processor for each lab.


class ClusterTest(LabCluster, unittest.TestCase):
    """A class of tests with a lab of its own, that every test finds healthy: M1 and M2 are masters,
    slave1 is a slave. After a test that failed, or broke things for good, the next gets a new one.

    Classes with the same `@pytest.mark.lab(NAME)` and the same arguments share one lab. Their tests cope with
    either master as the writer, and with earlier moves in the history."""

    lab_arguments = ()

    def __init__(self, name="runTest"):
        super().__init__(name)
        if hasattr(self, name):  # pytest 8 also makes an instance without a test
            setattr(self, name, self.watched(getattr(self, name)))

    def watched(self, test):
        """The test, with the nodes' logs saved when it fails: before anything is taken down."""
        @functools.wraps(test)
        def run():
            try:
                test()
            except unittest.SkipTest:
                raise
            except BaseException:
                type(self).broken = True
                self.save_logs()
                raise
        return run

    @classmethod
    def setUpClass(cls):
        if not cls.shares_its_lab():
            cls.addClassCleanup(shared_lab.remove)
        cls.folder = tempfile.mkdtemp(prefix="mmm-cluster-")
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.broken = not cls.shares_its_lab()

    @classmethod
    def shares_its_lab(cls):
        return any(mark.name == "lab" for mark in getattr(cls, "pytestmark", ()))

    def setUp(self):
        for option, value in zip(self.lab_arguments, self.lab_arguments[1:]):
            if option == "--server" and (why := servers.why_unavailable(value)):
                self.skipTest(why)
        if type(self).broken:
            shared_lab.spoil()
        shared_lab.ensure(self.lab_arguments)
        type(self).broken = False
        if self.shares_its_lab():
            self.watched(self.wait_until_whole)()

    @classmethod
    def tearDownClass(cls):
        if cls.broken:
            shared_lab.spoil()

    def save_logs(self):
        path = shared_lab.save_logs(os.path.join(LOGS, f"{self.id()}.nodes.log"))
        self.say(f"what the nodes logged: {path}")

    def say(self, text):
        """A line in the log of the test run."""
        print(f"{self.id().split('.')[-1]}: {text}", flush=True)

    def assert_replicates(self, replica, source):
        self.wait(f"replicates={replica}:{source}")

    def assert_one_writer(self, host):
        """Nobody but `host` accepts writes."""
        self.wait(f"writer={host}")
        for node in NODES:
            with contextlib.suppress(LabError):
                self.assertEqual(self.sql(node, "SELECT @@global.read_only"), "0" if node == host else "1", node)

    # Writes through the writer address

    @contextlib.contextmanager
    def writes(self, rate=LIGHT_RATE, patience_ms=250, to=None):
        """Writes while the block runs, from when the first one is acknowledged. A client waits so long for an answer."""
        run = Writes(self.folder, rate, patience_ms=patience_ms, to=to)
        try:
            self.wait_for("a first acknowledged write", run.acknowledged)
            yield run
        finally:
            run.stop()

    def wait_for_writes(self, run, since, within=30):
        """Until writes are acknowledged again that began after `since`, in seconds since the epoch."""
        self.wait_for("acknowledged writes", lambda: [t for t in run.acknowledged() if t > since][20:], within)

    def assert_nothing_lost(self, run, nodes=NODES):
        """What was acknowledged is on these nodes, once, and these have the same rows."""
        told = lab("verify", "--log", run.log, "--nodes", ",".join(nodes)).splitlines()[-1]
        self.assertRegex(told, r"acknowledged [1-9]\d*, lost 0, duplicated 0,")
        self.say(told)
