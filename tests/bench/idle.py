#!/usr/bin/python3
# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What our programs cost a node at rest: idle.py SECONDS, run on the node. Prints JSON.

agents   milliseconds of processor time of all that Pacemaker's executor has run and awaited, which is our agents
daemon   the same of mmm_mond, with its children
"""
import contextlib
import json
import os
import sys
import time

TICK = 1000 / os.sysconf("SC_CLK_TCK")
PROCESS_CLOCK = 2  # of another process: clock_getcpuclockid(3)


def process(name):
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{pid}/comm", encoding="utf-8") as file:
                if file.read().strip() == name:
                    return int(pid)
        except OSError:
            continue
    raise SystemExit(f"{name} does not run")


def family(pid):
    """The process, its children, and theirs."""
    with open(f"/proc/{pid}/task/{pid}/children", encoding="ascii") as file:
        return [pid] + [one for child in file.read().split() for one in family(int(child))]


def own_time(pid):
    return time.clock_gettime_ns(~pid << 3 | PROCESS_CLOCK) / 1e6


def time_of_ended_children(pid):
    with open(f"/proc/{pid}/stat", encoding="utf-8") as file:
        fields = file.read().rpartition(")")[2].split()
    return (int(fields[13]) + int(fields[14])) * TICK


def main(seconds):
    executor, daemon = process("pacemaker-execd"), process("mmm_mond")

    def used():
        while os.path.exists(f"/proc/{daemon}"):
            with contextlib.suppress(OSError):  # a child has just ended, and now counts with its parent
                return (time_of_ended_children(executor),
                        sum(own_time(pid) + time_of_ended_children(pid) for pid in family(daemon)))
        raise SystemExit("mmm_mond has ended")
    before = used()
    time.sleep(seconds)  # the span that is measured
    after = used()
    json.dump({"agents": after[0] - before[0], "daemon": after[1] - before[1]}, sys.stdout)


main(int(sys.argv[1]))
