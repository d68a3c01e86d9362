# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts the logs of a real cluster into the words of outline.cpp: what the cluster and the agent did, in order."""
import datetime
import re

STAMPED = re.compile(r"(\w{3} \d\d \d\d:\d\d:\d\d)(\.\d+)? (.*)")
OPERATION = re.compile(r"Result of (start|stop|promote|demote) operation for mysql on (\S+): (.*?) \| ")
FENCED = re.compile(r"Peer (\S+) was terminated \(\w+\) by .*: OK \| event=(\S+)")
NOTICE = re.compile(r"(?:mysql|mmm_mond)\(mysql\)\[\d+\]: NOTICE: (?!State of host)([^,]*)")
NUMBER = re.compile(r"(?<![A-Za-z0-9])\d[\d.:-]*")
FAILURE = re.compile(r"[\w ]+? \((.*)\)")  # "error (why)"
BY_PACEMAKER = {"Timed Out": "Timed Out", "interrupted by Killed": "killed"}  # its own reasons, and what they are in an outline


def time_of(stamp, fraction, year):
    """Seconds since the epoch."""
    return datetime.datetime.strptime(f"{year} {stamp}{fraction}", "%Y %b %d %H:%M:%S.%f").timestamp()


def stamped_lines(text, year):
    """(time, what was said) of a node's log in the order in which it was written. The agent's lines have no fractions of a
    second: they came after the line above them."""
    last = 0.0
    for line in text.splitlines():
        found = STAMPED.search(line)
        if found:
            last = max(last, time_of(found[1], found[2] or ".0", year))
            yield last, found[3]


def told_operation(action, host, result):
    if result == "ok":
        return f"{host} {action}"
    failure = FAILURE.fullmatch(result)
    reason = NUMBER.sub("N", failure[1] if failure else result)
    return f"{host} {action}: " + next((ours for theirs, ours in BY_PACEMAKER.items() if theirs in result), reason)


def outline(logs, since):
    """The lines for what happened since then. `logs`: a text for each node."""
    year = datetime.datetime.fromtimestamp(since).year
    events, fencings = [], set()
    for text in logs:
        for time, said in stamped_lines(text, year):
            if time < since:
                continue
            if operation := OPERATION.search(said):
                events.append((time, told_operation(*operation.groups())))
            elif notice := NOTICE.search(said):
                events.append((time, NUMBER.sub("N", notice[1])))
            elif (fenced := FENCED.search(said)) and fenced[2] not in fencings:  # each node tells of it
                fencings.add(fenced[2])
                events.append((time, f"{fenced[1]} is fenced"))
    return [line for _, line in sorted(events, key=lambda event: event[0])]
