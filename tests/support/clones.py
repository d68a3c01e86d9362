# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of mmm_clone share."""
import subprocess
import time

from support.cluster import PROGRAM
from support.durability import MovesOnAServer

LEFT_BY_A_TRANSFER = r"ls -d /var/lib/mysql/.mmm* /var/lib/.mmm* /var/lib/*.mmm* 2>/dev/null; pgrep -l mmm_transfer; true"


class Clones(MovesOnAServer):
    def clone(self, host, *options, typed_on="M1"):
        return self.run_on(typed_on, "mmm_clone", *options, host, within=300)

    def rebuild_under_writes(self):
        """The slave gets the data of the master that does not write, and nothing that clients wrote is missing."""
        _, spared = self.masters()
        with self.writes() as run:
            began = time.time()
            self.assertIn(f"OK: slave1 was rebuilt from {spared}, and replicates.", self.clone("slave1"))
            self.assertEqual(self.hosts()["slave1"][1], "ONLINE")
            self.wait_for_writes(run, time.time())
            self.say(f"{time.time() - began:.1f} s, longest interruption {run.interruption(began):.0f} ms")
        self.wait_until_whole()
        self.assert_nothing_lost(run)
        self.assert_clean("slave1")

    def rebuild_a_master_from_a_slave(self):
        """What an administrator types on a slave is in its log, and no reason to keep the new data apart."""
        _, spared = self.masters()
        self.sql("slave1", "FLUSH TABLES")
        self.assertIn(f"OK: {spared} was rebuilt from slave1, and replicates.", self.clone(spared, "--from", "slave1"))
        self.assert_clean(spared)

    def fill(self, megabytes):
        """So much data that a transfer takes its time."""
        writer = self.writer()
        self.sql(writer, "CREATE OR REPLACE TABLE app.filler (id INT PRIMARY KEY AUTO_INCREMENT, b LONGBLOB)")
        for _ in range(megabytes // 8):
            self.sql(writer, "INSERT INTO app.filler (b) SELECT REPEAT(RANDOM_BYTES(1024), 8192)")

    def assert_clean(self, host):
        """Nothing of a transfer is left anywhere, soon after its end."""
        self.wait_for("no resource to be left", lambda: "mmm-clone" not in self.run_on("M1", "cibadmin", "--query"))

        def left():
            return self.run_on(host, "sh", "-c", LEFT_BY_A_TRANSFER).strip()
        self.wait_for(lambda: f"nothing to be left, but there is {left()}", lambda: not left())

    def begin(self, host, *options):
        """mmm_clone in the background, once data is coming."""
        running = subprocess.Popen([PROGRAM, "exec", "M1", "--", "mmm_clone", *options, host], text=True,
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.wait_for("the transfer", lambda: f"{host} gets the data of" in self.show())
        return running
