# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Each ERROR and WARNING that our programs log on the machines has to be true of what was done to them."""
import re

OUR_LINE = re.compile(r"^\S+ \S+ (mysql|vip|transfer|mmm_\w+)\S*: (ERROR|WARNING): ")
# A state of the host that only an event of its own may cause.
BLAME = re.compile(r"NOTICE: .*(from ONLINE to REPLICATION_FAIL|is flapping)")

# An emulated host is slow, and may say so.
SLOWNESS = (r"WARNING: .*(did not (end|finish) in time|Lost connection to server|Can't connect to server on .*\((110|115)\))",
            r"WARNING: this host missed the notification that \w+ is the writer", r"WARNING: not checked: ",
            r"WARNING: no replica receives the binary log",
            r"WARNING: MariaDB may have confirmed a commit that was killed")
WITHOUT_REPLICA = (r"commits of clients wait, because no replica is connected", r"commits of clients wait for a replica, and go on waiting",
                   r"commits of clients waited for a semi-sync acknowledgement, although a replica had received them")
RECOVERY = (r"crash recovery rolled back", r"closed a stale connection from", r"a failover needs a new login to .*Can't connect")
POWER = (r"has lost its power, and may have lost received transactions", r"could not read master.info or relay-log.info", *RECOVERY)
# By event of a scenario, the lines that the event makes true.
TRUE_AFTER = {
    "taken over": (r"semi-synchronous replication does not match the resource's parameters",),
    "killed": (r"the server \(pid \d+\) has ended: reporting the failure to the cluster",
               r"the server does not run", r"Server has gone away", *RECOVERY, *WITHOUT_REPLICA),
    "lost": (*POWER, *WITHOUT_REPLICA),
    "cut": (r"corosync has not answered|has (had )?no quorum", r"could not make the server read-only, killing it instead",
            r"the server \(pid \d+\) has ended: reporting the failure to the cluster"),
    "fenced": (r"the host may have been fenced", r"the host has to rejoin the cluster", r"making the writer read-only",
               r"the fencing lease has run out"),
    "blackout": (*POWER, *WITHOUT_REPLICA),
    "accepted": (r"may lack transactions that it acknowledged", r"does not answer and may hold",
                 r"the promotion is waiting", r"quarantined: "),
    "alone": (r"cannot go on without a replica yet", r"commits without semi-sync, and has the only copy"),
}


def read(machine, since):
    """Of all boots since that time, in seconds since the epoch."""
    return machine.type(f"journalctl --quiet --no-pager --output=short-iso --priority=notice --since=@{int(since)}").splitlines()


def untrue(lines, events):
    """Pure."""
    true = [*SLOWNESS, *(pattern for event in events for pattern in TRUE_AFTER[event])]
    return [line for line in lines
            if BLAME.search(line) or (OUR_LINE.search(line) and not any(re.search(pattern, line) for pattern in true))]
