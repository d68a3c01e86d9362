# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Searches a node's processes and files for texts, with node_scan.py."""
import json
import os
import subprocess

from support.cluster import PROGRAM, REPOSITORY
from support.waiting import patient

SCAN = os.path.join(REPOSITORY, "tests", "support", "node_scan.py")
# The last two have the password of the server's root, which is none of the product's.
FILES_OF_PASSWORDS = {"/etc/mmm-ha/credentials.cnf", "/etc/mmm-ha/cluster.conf", "/etc/mysql/debian.cnf",
                      "/run/home/.my.cnf"}


class Scan:
    """Searches from now on. The texts go to the node by standard input, not by a command line."""

    def __init__(self, node, texts):
        with open(SCAN, encoding="utf-8") as file:
            script = file.read()
        self._process = subprocess.Popen([PROGRAM, "exec", node, "--", "/usr/bin/python3", "-c", script], text=True,
                                         stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._process.stdin.write(json.dumps(texts) + "\n")
        self._process.stdin.flush()
        if self._process.stdout.readline() != "looking\n":
            raise AssertionError(f"no scan in {node}")

    def places_by_text(self):
        """Ends the scan."""
        output, _ = self._process.communicate(timeout=patient(120))
        return json.loads(output)

    def places(self):
        """Ends the scan. Leaves out the files that are meant to hold passwords."""
        return sorted(set().union(*self.places_by_text().values()) - FILES_OF_PASSWORDS)
