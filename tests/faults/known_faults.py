# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Faults of the product by which scenarios are expected to fail. A release may have none."""
COLD_START = "after a power cut of most hosts, the lease cannot fence one that stays away, and no server starts"
NETWORK_OUTAGE = "after an outage of the whole network, the lease cannot fence a host that stays cut off"
DECLINED_FENCING = "status keeps calling the fencing faulty after the lease has declined to fence a cluster member"
CUT_BETWEEN_HOSTS = "a fenced host that reaches only some members rejoins Corosync, and can stop all writes"
LOCKED_REPLICA = "on MySQL a backup's lock on a replica keeps the lease from fencing a lost writer"
EARLY_RETURN = "a fenced host can rejoin before Pacemaker has stopped its addresses, which are then recovered"
MEMORY_TABLE = "a MEMORY table that is being written stops the replication of a host whose server has restarted"
UNHEARD_WRITER = "a writer that reaches no replica keeps its role, and its commits wait until the network is repaired"
LOSSY_HOST = "a host that loses many packets keeps Corosync's ring from working, and writes stop until it is repaired"
