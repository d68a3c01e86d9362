# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The writer's server is killed under writes with durability=available: never more is lost than is reported.
MMM_ROUNDS sets how often. The fault catalogue has the kills with durability=lossless."""
import statistics

from support.durability import MovesOnAServer, rounds


class Kills:
    """Of the writer's server, which is back before the next one."""

    def test_the_writers_server_is_killed_again_and_again(self):
        interruptions = []
        for number in range(rounds(1)):
            with self.writes() as run:
                self.wait_for("a hundred writes", lambda run=run: len(run.acknowledged()) > 100)
                killed, successor = self.kill_writer_under_writes(run)
            acknowledged, lost, duplicated, longest = self.verdict(run, (successor, "slave1"))
            interruptions.append(longest)
            self.assertGreater(acknowledged, 100)
            self.assertEqual(duplicated, 0)
            self.assert_loss_is_accounted_for(killed, lost)
            self.make_whole(killed)
            self.assert_one_writer(successor)
            self.say(f"round {number + 1}: lost {lost}, duplicated {duplicated}, {longest} ms without writes")
        self.say(f"{self.server} {self.profile}, {len(interruptions)} kills: median "
                 f"{statistics.median(interruptions):.0f} ms, longest {max(interruptions)} ms without writes")


class MySQL56(Kills, MovesOnAServer):
    """It has no semi-synchronous replication here: the profile can only be the available one."""

    server = "mysql-5.6"
    profile = "available"
    # It starts with GTIDs only if it logs what it applies, and its first start is before `mmm_config host`.
    more_arguments = ("--my-cnf", "gtid_mode=ON", "--my-cnf", "enforce_gtid_consistency=1",
                      "--my-cnf", "log_bin=mysql-bin", "--my-cnf", "log_slave_updates=1")

    def assert_loss_is_accounted_for(self, killed, lost):
        reported = 0
        if lost:
            self.wait_until_back(killed)
            reported = sum(loss["count"] for loss in self.losses(killed))
        self.assertLessEqual(lost, reported)


if __name__ == "__main__":
    import unittest
    unittest.main()
