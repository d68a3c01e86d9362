# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Each break as a test of `tests/run all`."""
import pathlib
import subprocess

import pytest

from breaks.rules import BREAKS


@pytest.mark.parametrize("name", [broken.name for broken in BREAKS])
def test_is_noticed(name):
    subprocess.run([pathlib.Path(__file__).with_name("run"), name], check=True)
