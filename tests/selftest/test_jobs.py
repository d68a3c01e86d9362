# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A run that is too short for all tests begins with what matters most."""
import unittest

from jobs import Job, Schedule, in_order

JOBS = [Job("component", f"component/{name}", 10) for name in "abc"] + [Job("cluster", f"cluster/{name}", 2) for name in "defgh"]


class TheOrder(unittest.TestCase):
    def test_begins_with_one_of_each_kind(self):
        for commit in ("1", "2", "3"):
            self.assertEqual({job.kind for job in in_order(JOBS, commit)[:2]}, {"component", "cluster"})
            self.assertCountEqual(in_order(JOBS, commit), JOBS)

    def test_goes_on_with_what_was_left_out_last_time(self):
        ordered = in_order(JOBS, "1", left_out=("cluster/g", "cluster/h", "component/c"))
        self.assertEqual({job.name for job in ordered[:3]}, {"cluster/g", "cluster/h", "component/c"})

    def test_begins_the_jobs_of_each_run_however_short_the_time_is(self):
        failovers = [Job("faults", f"faults/{server}", 5, in_each_run=True) for server in ("mariadb", "mysql")]
        schedule = Schedule(in_order([*JOBS, Job("faults", "faults/large", 1), *failovers], "1", left_out=("faults/large",)), 1)
        schedule.done(first := schedule.take(60), 600)
        self.assertCountEqual([first, schedule.take(1)], failovers)

    def test_gives_each_its_turn_as_commits_go_by(self):
        self.assertEqual({in_order(JOBS, str(commit))[2].name for commit in range(200)}, {job.name for job in JOBS})


class TheSchedule(unittest.TestCase):
    def setUp(self):
        self.seen, self.short, self.long = (Job("cluster", name, cases) for name, cases in (("seen", 2), ("short", 1), ("long", 10)))

    def schedule(self, *jobs, lanes=1):
        """One that has learnt that a case takes ten seconds."""
        schedule = Schedule([self.seen, *jobs], lanes)
        schedule.done(schedule.take(), 20)
        return schedule

    def test_gives_the_longest_first_while_there_is_time_for_all(self):
        self.assertEqual(self.schedule(self.short, self.long).take(), self.long)
        self.assertEqual(self.schedule(self.short, self.long, lanes=2).take(60), self.long)

    def test_gives_the_first_that_will_be_done_in_time(self):
        schedule = self.schedule(self.long, self.short)
        self.assertEqual([schedule.take(30), schedule.take(30)], [self.short, None])
        self.assertEqual(schedule.waiting, [self.long])

    def test_begins_each_kind_before_it_goes_on(self):
        other = Job("packages", "other", 1)
        self.assertEqual(self.schedule(self.long, other).take(30), other)

    def test_gives_nothing_when_all_are_given(self):
        self.assertIsNone(self.schedule().take())


if __name__ == "__main__":
    unittest.main()
