# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Faults of the product by which scenarios are expected to fail. A release may have none."""
LOCKED_REPLICA = "on MySQL a backup's lock on a replica keeps the lease from fencing a lost writer"
LOSSY_HOST = "a host that loses many packets keeps Corosync's ring from working, and writes stop until it is repaired"
STUCK_STOP = "Pacemaker can hang on a fenced host before it stops a reader address, and later restarts that address"
