# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The most common faults again, on a cluster that holds an ordinary site's schema."""
from faults import host, operations, parking, process
from faults.scenario import BOTH, enter_again

for act, rules in ((operations.a_planned_move, {"moves": 1, "longest": 4}),
                   (process.kill_the_writers_server, {"moves": 1, "longest": 7}),
                   (parking.a_parked_server_serves_nobody, {}),
                   (process.kill_a_slaves_server, {}),
                   (host.power_off_all, {"longest": 60})):
    enter_again(act, "on-an-ordinary-site", __name__, servers=BOTH, has_site=True, **rules)
