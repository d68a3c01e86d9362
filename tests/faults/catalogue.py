# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""All scenarios, in the order in which their areas are told."""
from faults import (any_sql, beyond_gtids, busy_or_hung, cancels, client_troubles, commits, configuration_copies, data_checks, draining, emergency_exit, everyday, fenced_server, forgetting,
                    forgotten_writer, host, lease_recovery, leases, look_alikes, network, operations, parking, process, promise,
                    released, rebuilds, repairs, replication, resources, scenario, series, silent_losses, slow_hosts, stale_views, third_vote, timing, tried_addresses, true_status,
                    two_servers, unannounced, unheard_writer)

AREAS = (process, host, slow_hosts, network, replication, promise, commits, emergency_exit, cancels, silent_losses, any_sql, beyond_gtids, data_checks, true_status, resources, operations, configuration_copies, third_vote,
         leases, lease_recovery, parking, fenced_server, forgotten_writer, unheard_writer, timing, stale_views, repairs, rebuilds, client_troubles, tried_addresses, busy_or_hung, draining, two_servers, forgetting, unannounced, series, released, look_alikes, everyday)
CATALOGUE = [entry for area in AREAS for entry in scenario.entered() if entry.area == scenario.area_of(area.__name__)]
