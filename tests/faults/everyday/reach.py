# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Servers that run well, and that no client reaches."""
from faults.scenario import BOTH, scenario
from faults.scene import LabError

MY_CNF = "/etc/mysql/my.cnf"


def stays_the_writer(scene):
    """The other master is no choice: not for a command, and not when the writer's server dies."""
    told = scene.control("move_role", "writer", scene.other)
    if not told.startswith("ERROR: Can't move role"):
        raise LabError(f"the move was not refused: {told}")
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.writer_}")
    scene.writes_go_on()


@scenario(servers=BOTH, longest=25)
def a_server_that_listens_to_itself_only(scene):
    """bind-address=127.0.0.1 on the other master, and its server is restarted: it does not become the writer."""
    scene.shell(scene.other, f"cp {MY_CNF} {MY_CNF}.right; printf '[mysqld]\\nbind-address=127.0.0.1\\n' >>{MY_CNF}")
    scene.kill(scene.other)
    scene.wait(f"state={scene.other}:HARD_OFFLINE")
    stays_the_writer(scene)
    scene.shell(scene.other, f"cat {MY_CNF}.right >{MY_CNF}; rm {MY_CNF}.right")
    scene.kill(scene.other)


@scenario(servers=BOTH, longest=24)
def a_packet_filter_before_the_server(scene):
    """A packet filter on the other master's host lets nobody to its server: it does not become the writer."""
    scene.shell(scene.other, "nft add table inet filter_in; nft add chain inet filter_in in '{ type filter hook input priority 0 ; }'; "
                             "nft add rule inet filter_in in iifname != lo tcp dport 3306 reject with tcp reset")
    scene.wait(f"state={scene.other}:HARD_OFFLINE", 120)
    stays_the_writer(scene)
    scene.shell(scene.other, "nft delete table inet filter_in")
