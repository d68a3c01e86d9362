# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""`lab rebuild`: a node's server gets a new data directory, as freshly installed.

It then fetches everything from the writer's first binary log, which works because no lab purges
one. It does so as another server than before: what a replica finds in its source's log under its
own server-id it takes for something it has already. Killed at any point and run again, it starts
over.
"""
import contextlib
import glob
import os
import shutil

from . import boot, firststart, hosts, layout, mysqld, standby, template
from .base import LabError, write_file
from .dialect import DATADIR, option_file

WRITER_SECONDS = 60
SERVER_ID_STEP = 100  # a lab's nodes are 1 to 16
STATE_FILES = ("/run/mmm-ha/*.state", "/var/lib/mmm-ha/*")


def rebuild(node):
    """Returns when the new server answers."""
    if boot.system_of(node.lab, node.name).mysql_from:
        raise LabError("only its package makes new data for this server; use mmm_clone")
    with standby.stopped(node) as managed:
        _forget(node)
        template.create(node.lab, node.name)
        template.fill_datadir(node, node.root(DATADIR))
        layout.remove_logs(node)
        _give_next_server_id(node)
        mysqld.lift(node)
        hosts.make_ready(node, expects_faults=True)  # the others have data
        hosts.stop_server(node)
    if managed:
        firststart.point_at_writer(node.lab, [node.name], WRITER_SECONDS)


def _forget(node):
    """What the agent remembers of this host: quarantine, place in replication, history."""
    for pattern in STATE_FILES:
        for path in glob.glob(node.root(pattern)):
            with contextlib.suppress(FileNotFoundError):
                if os.path.isdir(path):
                    shutil.rmtree(path)
                else:
                    os.unlink(path)


def _give_next_server_id(node):
    """In the last of the option files."""
    path = node.root(f"{mysqld.kind_of(node).folder}/zzzz-rebuilt.cnf")
    number = node.lab.topology.find(node.name).number
    with contextlib.suppress(FileNotFoundError), open(path, encoding="utf-8") as file:
        number = int(file.read().rpartition("=")[2])
    write_file(path, option_file({"server_id": number + SERVER_ID_STEP}))
