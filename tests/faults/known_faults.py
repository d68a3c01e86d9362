# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Faults of the product by which scenarios are expected to fail. A release may have none."""
LOCKED_REPLICA = "on MySQL a backup's lock on a replica keeps the lease from fencing a lost writer"
