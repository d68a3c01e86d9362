# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""`lab verify`: what was acknowledged against what the servers hold."""
import hashlib

import pymysql

from . import database, observe, servers, writelog
from .base import Deadline, LabError
from .dialect import coordinates
from .node import Node

QUERY_SECONDS = 60
MOST_READINGS = 3
ER_NO_SUCH_TABLE = 1146


def _catch_up(lab, world, names, within):
    """Give the replicas that run the time to reach the writer; returns who did not."""
    if world.only_writable is None:
        return []
    with database.node_cursor(Node(lab, world.only_writable)) as cursor:
        position = servers.of(lab.topology, world.only_writable).position_for_replicas(cursor)
    deadline = Deadline(within)
    behind = []
    for name in names:
        source = world.replicates(name)
        comparable = source == world.only_writable or coordinates(position) is None
        if name == world.only_writable or source is None or not position or not comparable:
            continue
        with database.node_cursor(Node(lab, name), deadline.seconds + 5) as cursor:
            if not servers.of(lab.topology, name).wait_for(cursor, position, deadline.left()):
                behind.append(name)
    return behind


def rows_of(cursor):
    """All rows of app.writes in order; none when the table never came here."""
    try:
        cursor.execute("SELECT id, run, seq, server, CAST(at AS CHAR) AS at FROM app.writes ORDER BY id")
    except pymysql.err.MySQLError as error:
        if error.args[0] != ER_NO_SUCH_TABLE:
            raise
        return []
    return cursor.fetchall()


def _rows(node):
    with database.node_cursor(node, QUERY_SECONDS) as cursor:
        return rows_of(cursor)


def _tables(lab, world, names, within):
    """(the rows of each server, who did not catch up). A write that its client has given up can still arrive, when TCP
    sends it again. So the writer is read before and after the others, and if it has got a row all are read anew."""
    def writers_rows():
        return _rows(Node(lab, world.only_writable)) if world.only_writable in names else None
    for _ in range(MOST_READINGS):
        before = writers_rows()
        behind = _catch_up(lab, world, names, within)
        tables = {name: _rows(Node(lab, name)) for name in names if name != world.only_writable}
        after = writers_rows()
        if before == after or behind:
            break
    return {name: tables.get(name, after) for name in names}, behind


def _checksum(rows):
    digest = hashlib.sha256()
    for row in rows:
        digest.update("\t".join(str(value) for value in row.values()).encode() + b"\n")
    return digest.hexdigest()[:12]


def _read_log(path):
    try:
        with open(path, encoding="utf-8") as file:
            return writelog.parse(file)
    except OSError as error:
        raise LabError(f"{path}: {error.strerror}") from None


def _moment(seq: int | str) -> str:
    return f"write {seq}" if isinstance(seq, int) else f"the {seq} of the run"


def report(log, tables, behind, writer=None):
    """(lines, what is wrong) for the rows of each server. Pure.

    Lost altogether is what the writer lacks, for that is what an application misses; without one
    writer to ask, what no server has. A replica that lacks rows (because it is in quarantine,
    say) is a server that differs.
    """
    lines, lost, duplicated = [], log.confirmed(), set()
    for name, rows in tables.items():
        found = writelog.compare(log, [row["seq"] for row in rows if row["run"] == log.run])
        lost &= found.lost if writer in (None, name) else lost
        duplicated |= found.duplicated
        lines.append(f"{name}: rows {found.rows}, lost {len(found.lost)}, duplicated "
                     f"{len(found.duplicated)}, unexpected {len(found.unexpected)}, "
                     f"checksum {_checksum(rows)}{' (behind)' if name in behind else ''}")
    ms, before, after = log.interruption()
    if log.unknown or log.failed:
        lines.append(f"outcome unknown {len(log.unknown)}, refused {len(log.failed)}")
    if before is not None:
        lines.append(f"longest interruption from {_moment(before)} to {_moment(after)}")
    lines.append(f"acknowledged {len(log.acknowledged)}, lost {len(lost)}, "
                 f"duplicated {len(duplicated)}, longest interruption {ms:.0f} ms")
    wrong = [f"{n} {what}" for n, what in ((len(lost), "acknowledged writes lost"),
                                           (len(duplicated), "writes duplicated")) if n]
    if len({_checksum(rows) for rows in tables.values()}) > 1:
        wrong.append("the servers differ")
    return lines, wrong


def verify(lab, path, only, within):
    """Print-ready lines, and the reason why it is not all right ('' when it is)."""
    log = _read_log(path)
    world = observe.world(lab)
    names = [n for n in world.running if not only or n in only]
    absent = [n for n in only if n not in names]
    if not names:
        raise LabError("no server runs that could be compared")
    hung = [n for n in names if world.servers[n].status == "hung"]
    try:
        tables, behind = _tables(lab, world, [n for n in names if n not in hung], within)
    except database.SQL_ERRORS as error:
        raise LabError(f"a server was lost while comparing: {database.sql_message(error)}") from None
    writer = world.only_writable if world.only_writable in tables else None
    lines, wrong = report(log, tables, behind, writer)
    wrong += [f"the server of {name} does not run" for name in absent]
    wrong += [f"{name} does not answer" for name in hung]
    wrong += [f"{name} did not catch up within {within:g} s" for name in behind]
    return lines, "; ".join(wrong)
