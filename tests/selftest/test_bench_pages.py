# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""README has the figures of docs/performance.md. `tests/bench/run --readme` copies them."""
import unittest

from bench import pages


class Readme(unittest.TestCase):
    def test_has_the_measured_times(self):
        self.assertEqual(pages.cut(pages.README, "rivals")[1], pages.rivals_in_short())

    def test_has_the_measured_cost(self):
        self.assertEqual(pages.cut(pages.README, "cost")[1], pages.cost_in_short())


if __name__ == "__main__":
    unittest.main()
