# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A new finding needs a test that types its next step, or a reason."""
import pathlib
import re

from support.next_steps import BY_THE_TEST, NOT_TYPED, STEPS


def test_each_code_is_typed_or_has_a_reason():
    page = (pathlib.Path(__file__).parents[2] / "docs" / "troubleshooting.md").read_text(encoding="utf-8")
    typed = {*BY_THE_TEST, *(step.code for step in STEPS)}
    excused = [code for codes in NOT_TYPED.values() for code in codes]
    assert sorted([*typed, *excused]) == sorted(re.findall(r"(?m)^\| `(\w+)` \| \w+ \|", page))
