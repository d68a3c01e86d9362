# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""`lab logs`: what the programs of a node have logged."""
import contextlib
import glob
import os
from collections.abc import Iterator

from .lab import Lab
from .node import Node

LOGS = [("pacemaker", "var/log/pacemaker/pacemaker.log"),
        ("pacemakerd", "var/log/pacemaker/pacemakerd.out"),
        ("corosync", "var/log/cluster/corosync.log"),
        ("corosync", "var/log/cluster/corosync.out"),
        ("corosync", "var/log/corosync/corosync.log"),
        ("quorum", "var/log/units/corosync-q*"),
        ("haproxy", "var/log/units/haproxy"),
        ("mysqld", "var/log/units/m*"),
        ("mysqld", "var/log/mmm-ha/*.log"),
        ("mysqld", "var/log/mysql/error.log")]


def texts(lab: Lab, name: str) -> Iterator[str]:
    """The text of each log file, with the node and the program in front of each line."""
    pid = Node(lab, name).init_pid()
    root = f"/proc/{pid}/root" if pid else lab.node_path(name, "own")  # only a node that runs shows its other disks
    for program, pattern in LOGS:
        for path in sorted(glob.glob(pattern, root_dir=root)):
            whole = os.path.join(root, path)
            with contextlib.suppress(OSError), open(whole, encoding="utf-8", errors="replace") as file:
                yield "".join(f"{name} {program}: {line.rstrip()}\n" for line in file)
