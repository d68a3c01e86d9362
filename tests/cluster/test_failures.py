# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A failure that needs other clients than the fault catalogue has: they wait forever for an answer."""
import time

import pytest

from support.cluster import WRITER_IP, lab
from support.durability import MovesOnAServer


@pytest.mark.lab("commands")
class Failures(MovesOnAServer):
    def assert_taken_over(self, run, failed, successor, since, what):
        """The successor serves writes, slave1 follows it; then all are whole again."""
        self.wait(f"writer={successor}")
        self.assert_replicates("slave1", successor)
        self.wait_for_writes(run, time.time())
        self.say(f"{what}: {run.interruption(since):.0f} ms without writes")
        self.wait_until_whole()
        self.assertEqual(self.writer(), successor)
        self.assert_one_writer(successor)
        self.assertEqual(len(self.readers_of(failed)), 1)

    def test_the_writers_host_loses_its_power(self):
        writer, other = self.masters()
        with self.writes(patience_ms=600000) as run:
            self.wait_for("the other host to know of the clients", lambda: WRITER_IP in self.run_on(
                other, "sh", "-c", "cat /run/mmm-ha/clients-*"))
            pulled = time.time()
            lab("power", writer, "off")
            self.wait(f"node={writer}:fenced")
            self.wait(f"writer={other}")
            self.assertEqual(self.hosts()[writer][1:], ("HARD_OFFLINE", []))
            lab("power", writer, "on")
            self.assert_taken_over(run, writer, other, pulled, "power off")
            # Else some clients would still wait for the dead host.
            self.assertTrue("resetting the connections that" in lab("logs", other), "nobody told the clients")
        self.assert_nothing_lost(run)


if __name__ == "__main__":
    import unittest
    unittest.main()
