# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Each ERROR and WARNING that our programs log on the machines has to be true of what was done to them."""
import re

OUR_LINE = re.compile(r"\b(ERROR|WARNING): ")
# A state of the host that only an event of its own may cause.
BLAME = re.compile(r"from ONLINE to REPLICATION_FAIL|is flapping")

# By event of a scenario, the lines that the event makes true.
TRUE_AFTER = {
    "leaves": (),
    "stops": (),
    "killed": (),
    "lost": (),
    "cut": (),
    "blackout": (),
    "accepted": (),
    "alone": (),
}


def read(machine, since):
    """Of all boots since that time, in seconds since the epoch."""
    return machine.type(f"journalctl --quiet --no-pager --output=short-iso --priority=notice --since=@{int(since)}").splitlines()


def untrue(lines, events):
    """Pure."""
    true = [pattern for event in events for pattern in TRUE_AFTER[event]]
    return [line for line in lines
            if BLAME.search(line) or (OUR_LINE.search(line) and not any(re.search(pattern, line) for pattern in true))]
