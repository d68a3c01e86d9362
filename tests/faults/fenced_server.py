# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A host that was fenced by its lease answers no client, whatever happens to its firewall."""
from faults import host
from faults.leases import await_failover, await_leases, await_return, by_lease
from faults.outsider import password
from support.lab_cluster import PROGRAM

READER = """
import sys, time, pymysql
end = time.time() + 5
while time.time() < end:
    try:
        pymysql.connect(host=sys.argv[1], user="app", password=sys.argv[2], connect_timeout=0.05, read_timeout=0.3)
        print("answered")
    except pymysql.OperationalError:
        time.sleep(0.01)
"""


def answers_during_flushes(scene):
    flushes = "for i in $(seq 20); do nft flush ruleset; sleep 0.3; done"
    with scene.beside(PROGRAM, "exec", scene.writer_, "--", "sh", "-c", flushes):
        said = scene.lab("client", "--", "/usr/bin/python3", "-c", READER, scene.address(scene.writer_),
                         password(scene, "app"))
    return said.count("answered")


@by_lease(moves=1, longest=10, timeouts=True)
def a_fenced_host_without_pacemaker_stops_its_server(scene):
    """Corosync is killed on the writer, which ends Pacemaker too. Neither a flush nor the Unix socket gives a read."""
    await_leases(scene)
    scene.signal(scene.writer_, "KILL", "corosync")
    await_failover(scene)
    assert not scene.shell(scene.writer_, "mysql -Ne 'SELECT 1' 2>/dev/null || true")
    assert answers_during_flushes(scene) == 0
    scene.power(scene.writer_, "off")
    host.switch_on(scene, scene.writer_)


@by_lease(moves=1, longest=10, timeouts=True)
def a_fenced_host_with_a_frozen_corosync_survives_a_flush(scene):
    """The writer cannot know that it was fenced. Its lease has run out, and a flush does not remove that rule."""
    await_leases(scene)
    scene.signal(scene.writer_, "STOP", "corosync")
    await_failover(scene)
    answers = answers_during_flushes(scene)
    scene.signal(scene.writer_, "CONT", "corosync")
    assert answers == 0
    await_return(scene, scene.writer_)
