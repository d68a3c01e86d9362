# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm_restore --serve in a lab."""
import contextlib
import subprocess

from support.lab_cluster import PROGRAM
from support.waiting import patient


@contextlib.contextmanager
def serving(host, *argv):
    """Gives the line by which the command says that its server runs."""
    with subprocess.Popen([PROGRAM, "exec", host, "--", *argv], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True) as process:
        try:
            yield process.stdout.readline().strip()
        finally:
            process.terminate()
            process.communicate(timeout=patient(120))
