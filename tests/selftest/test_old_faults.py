# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The faults that tests/simulation/sharp brings back can still be brought back."""
import os
import sys
import unittest

REPOSITORY = os.path.dirname(os.path.dirname(os.path.dirname(os.path.realpath(__file__))))
sys.path.append(os.path.join(REPOSITORY, "tests", "simulation"))

from breaks.rules import BREAKS  # noqa: E402
from old_faults import OLD_FAULTS  # noqa: E402  (needs the line above)


class AnOldFaultOrABreak(unittest.TestCase):
    def test_changes_what_the_sources_have(self):
        for fault in (*OLD_FAULTS, *BREAKS):
            for path, text, _ in fault.changes:
                with self.subTest(fault.name, path=path), open(os.path.join(REPOSITORY, path), encoding="utf-8") as file:
                    self.assertEqual(file.read().count(text), 1, text)


if __name__ == "__main__":
    unittest.main()
