# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""After a restore of the cluster no GTID names a second transaction."""
import os

from support.cluster import lab
from support.durability import MovesOnAServer
from support.restores import in_the_long_run

BILLION = 10 ** 9


@in_the_long_run
class MariaDB1011(MovesOnAServer):
    def billion_of_next_write(self):
        gtid = self.sql(self.writer(), "DROP TABLE IF EXISTS app.none; SELECT @@last_gtid")
        return int(gtid.rsplit("-", 1)[1]) // BILLION

    def move_to(self, node):
        self.run_on(node, "mmm_control", "move_role", "--cold", "writer", node)
        self.wait_until_whole()

    def test_the_writer_skips_the_numbers_of_the_other_masters_gap(self):
        type(self).broken = True
        os.chmod(self.folder, 0o755)
        store = os.path.join(self.folder, "store")
        first, second = self.masters()
        self.run_on("slave1", "mmm_backup", "--dest-dir", store, within=400)
        name, = (each for each in os.listdir(store) if each[0].isdigit())
        lab("power", first, "off")
        self.wait(f"writer={second}")
        lab("power", first, "on")
        self.wait_until_whole()
        for node in (first, second):
            self.move_to(node)
            self.assertEqual(self.billion_of_next_write(), 1)

        self.run_on(second, "pcs", "node", "standby", first, "--wait")
        self.run_on(second, "mmm_restore", "--cluster", "--src-dir", store, "--version", name, within=600)

        self.assertEqual((self.writer(), self.billion_of_next_write()), (second, 2))
