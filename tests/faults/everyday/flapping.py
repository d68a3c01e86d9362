# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Servers that die more often than flap_count allows."""
from faults.scenario import BOTH, FIRST_READY, Either, scenario


@scenario(moves=Either(1, 8, FIRST_READY), servers=BOTH, longest=30, flaps=True)
def a_query_that_kills_the_server(scene):
    """An application sends a query that kills whichever server it gets to, eight times: both masters flap, and there is a
    writer again each time."""
    for _ in range(8):
        writer = scene.writer()
        scene.kill(writer)
        scene.writes_go_on()
    for node in (scene.writer_, scene.other):
        scene.wait_back(node)
