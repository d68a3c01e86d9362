# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A quiet day excuses hosts that a busy machine has stalled, and nothing that their warning hides."""
import unittest

from support.alarms import tells_only_of_stalls


def stall(host):
    return {"code": "host_stalls", "cause": f"{host} stood still"}


def answer(cause, problems):
    return f"MMM WARNING - M1 is the writer. {cause} | problems={problems}"


class AStall(unittest.TestCase):
    def test_is_excused_on_any_number_of_hosts(self):
        self.assertTrue(tells_only_of_stalls(answer("M1 stood still", 1), [stall("M1")]))
        self.assertTrue(tells_only_of_stalls(answer("M1 stood still", 2), [stall("M1"), stall("M2")]))

    def test_does_not_excuse_a_problem_behind_it(self):
        lasting = {"code": "reader_missing", "cause": "a reader address is on no host"}
        self.assertFalse(tells_only_of_stalls(answer("M1 stood still", 2), [stall("M1"), lasting]))

    def test_does_not_excuse_a_problem_that_has_passed_since(self):
        self.assertFalse(tells_only_of_stalls(answer("M1 stood still", 2), [stall("M1")]))
        self.assertFalse(tells_only_of_stalls(answer("a reader address is on no host", 1), [stall("M1")]))
