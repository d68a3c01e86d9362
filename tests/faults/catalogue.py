# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""All scenarios, in the order in which their areas are told."""
from faults import everyday, host, network, operations, process, promise, released, replication, resources, scenario, series, third_vote

AREAS = (process, host, network, replication, promise, resources, operations, third_vote, series, released, everyday)
CATALOGUE = [entry for area in AREAS for entry in scenario.entered() if entry.area == scenario.area_of(area.__name__)]
