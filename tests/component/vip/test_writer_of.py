# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The writer's address comes up when the database's agent says that the server of this host is open, and not before."""
import fcntl
import os
import pathlib
import unittest

from support.vip_net import NOT_RUNNING, QUIET, SUCCESS, V4, VipTest
from support.waiting import wait_until

NOTES = pathlib.Path("/run/mmm-ha")  # not in the network's namespace


def is_free(lock):
    try:
        fcntl.lockf(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        return False
    return True


class TheWritersAddress(VipTest):
    resource = f"writer-{os.getpid()}"  # nobody else's, as are its notes
    database = f"database-{os.getpid()}"

    def setUp(self):
        super().setUp()
        NOTES.mkdir(exist_ok=True)
        self.known, self.open = (NOTES / f"mysql-{self.database}.{suffix}" for suffix in ("state", "open"))
        self.known.touch()
        for note in (self.known, self.open, NOTES / f"vip-{self.resource}.waiting"):
            self.addCleanup(note.unlink, missing_ok=True)
        self.addCleanup(self.do, "stop", ip=V4)
        self.parameters = {"ip": V4, "writer_of": self.database, **QUIET}

    def is_there(self):
        return f"{V4}/24" in self.host.addresses("eth0")

    def test_comes_up_when_the_server_opens(self):
        self.do("start", **self.parameters)
        self.assertFalse(self.is_there())
        self.do("monitor", **self.parameters)
        self.check(self.probe(**self.parameters), SUCCESS)
        self.open.touch()
        wait_until(self.is_there, "the address")
        self.do("monitor", **self.parameters)

    def test_is_there_at_once_when_the_server_is_open(self):
        self.open.touch()
        self.do("start", **self.parameters)
        self.assertTrue(self.is_there())

    def test_comes_up_when_the_former_writers_host_has_left_it(self):
        self.peer.ip("addr", "add", f"{V4}/24", "dev", "eth0")
        parameters = {**self.parameters, "nodad": "false"}
        started = self.do("start", **parameters)
        self.assertRegex(started.log, f"address {V4} is in use.*checking again when the database server becomes writable")
        self.open.touch()
        self.do("monitor", **parameters)
        self.assertFalse(self.is_there())
        self.peer.ip("addr", "del", f"{V4}/24", "dev", "eth0")
        wait_until(self.is_there, "the address")

    def test_does_not_come_up_while_another_host_answers_for_it(self):
        self.peer.ip("addr", "add", f"{V4}/24", "dev", "eth0")
        self.do("start", **{**self.parameters, "nodad": "false"})
        with open(NOTES / f"vip-{self.resource}.waiting", "r+b") as lock:
            self.open.touch()
            wait_until(lambda: is_free(lock), "the end of the process that waited", 30)
        self.assertFalse(self.is_there())

    def test_does_not_come_up_after_a_stop(self):
        self.do("start", **self.parameters)
        with open(NOTES / f"vip-{self.resource}.waiting", "r+b") as lock:
            self.do("stop", **self.parameters)
            self.check(self.probe(**self.parameters), NOT_RUNNING)
            self.open.touch()
            wait_until(lambda: is_free(lock), "the end of the process that waited")
        self.assertFalse(self.is_there())

    def test_does_not_wait_for_a_server_that_nobody_knows(self):
        self.known.unlink()
        started = self.do("start", **self.parameters)
        self.assertIn(f'writer_of="{self.database}": no ocf:mmm:mysql resource of that name', started.log)
        self.assertTrue(self.is_there())


if __name__ == "__main__":
    unittest.main()
