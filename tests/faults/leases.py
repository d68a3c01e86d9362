# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster without a power switch: a lost host is fenced by its lease, and goes on running."""
import contextlib
import functools
import time

from faults import host, network
from faults.cancels import only_clients_reach
from faults.scenario import BOTH, LOSSLESS, MARIADB, ONLY_COPY, Either, enter_again, scenario
from support import slow_server

WITH_A_VOTER = ("--nodes", "M1,M2", "--third-vote", "voter", *LOSSLESS)
CANCEL_MS = 1000
DAEMONS = ("corosync", "pacemaker.*", "mmm_.*", "mmm-.*")
by_lease = functools.partial(scenario, cancel_ms=CANCEL_MS, servers=BOTH)


def await_leases(scene):
    """A host that has just started needs a second until the others know of its lease."""
    for node in scene.nodes:
        scene.wait_for(f"the lease of {node}", lambda node=node: "expires" in scene.shell(node, "nft list ruleset"))
    scene.writes_for(1)


def await_failover(scene):
    """By the client's log, since the old writer may still have its address, and think itself writable."""
    next_writer = scene.sql(scene.other, "SELECT @@server_id")
    began = time.monotonic()
    scene.wait_for(f"writes on {scene.other}", lambda: [
        at for server, at in scene.run.acknowledged_by() if server == next_writer and at > began][20:], 60)


def await_return(scene, node):
    """Without a rebuild, and without costing the writer its role or its address."""
    scene.wait(f"node={node}:online", 120)
    scene.wait_back(node)
    scene.wait("settled", 120)
    if any("might be active on 2 nodes" in scene.new_log(each) for each in scene.nodes):
        scene.broken.append(f"I5 {node} has rejoined with addresses that other hosts have now")


@contextlib.contextmanager
def daemons_stand_still(scene, node):
    scene.signal(node, "STOP", *DAEMONS)
    try:
        yield
    finally:
        scene.signal(node, "CONT", *DAEMONS)


@by_lease(moves=1, longest=10)
def without_a_switch_only_clients_reach_the_writer(scene):
    """It is cut off from the other hosts, and comes back as a replica."""
    await_leases(scene)
    with only_clients_reach(scene, scene.writer_):
        await_failover(scene)
    await_return(scene, scene.writer_)


@by_lease(moves=1, longest=10)
def without_a_switch_the_firewall_is_flushed_before_a_cut(scene):
    """`nft flush ruleset` on all hosts, and then the writer is cut off from the others."""
    await_leases(scene)
    for node in reversed(scene.nodes):
        scene.shell(node, "nft flush ruleset")
    scene.shell(scene.writer_, "nft flush ruleset")
    with only_clients_reach(scene, scene.writer_):
        await_failover(scene)
        scene.shell(scene.other, "nft flush ruleset")
        scene.writes_for(2)
    await_return(scene, scene.writer_)


@by_lease(moves=2, longest=12, timeouts=True)
def without_a_switch_the_writer_is_cut_off_in_one_direction(scene):
    """Its host hears nothing of Corosync, and then the others hear nothing of it."""
    for direction in ("input", "output"):
        await_leases(scene)
        writer = scene.writer()
        network.reject_in_node(scene, writer, (direction, f"{network.RING} drop"))
        scene.wait(f"node={writer}:fenced")
        scene.writes_go_on()
        network.accept_in_node(scene, writer)
        await_return(scene, writer)


@by_lease(moves=1, longest=10, timeouts=True)
def without_a_switch_the_writers_daemons_stand_still(scene):
    """SIGSTOP to Corosync, Pacemaker and mmm_mond. The server runs, and only the kernel can stop it."""
    await_leases(scene)
    with daemons_stand_still(scene, scene.writer_):
        await_failover(scene)
        scene.writes_for(5)
    await_return(scene, scene.writer_)


@by_lease(moves=1, longest=10, timeouts=True)
def without_a_switch_the_writers_host_stands_still(scene):
    """SIGSTOP to everything on it, until the other master has taken over."""
    await_leases(scene)
    scene.power(scene.writer_, "pause")
    await_failover(scene)
    scene.power(scene.writer_, "resume")
    await_return(scene, scene.writer_)


@by_lease(moves=Either(0, 2, "the slave is lost just before or just after the promotion"), longest=61,
          fails_promotions=True, restarts=1, stops_writes=ONLY_COPY)
def without_a_switch_a_second_host_is_lost_during_the_failover(scene):
    """The slave loses its power when the others have just missed the writer, and returns first. Unless the failover was
    quicker, the slave may have lost acknowledged commits with its power."""
    await_leases(scene)
    with only_clients_reach(scene, scene.writer_):
        scene.wait(f"node={scene.writer_}:offline")
        scene.power("slave1", "off")
        scene.wait("no-writer")
        scene.power("slave1", "on")
        scene.wait("node=slave1:online", 120)
    await_return(scene, scene.writer_)
    scene.wait_back("slave1")


@by_lease(longest=1.5)
def without_a_switch_replicas_are_lost(scene):
    """The slave loses its power, and the other master its ring. Both are fenced, and the writer's lease holds."""
    await_leases(scene)
    scene.power("slave1", "off")
    scene.wait("node=slave1:fenced")
    host.switch_on(scene, "slave1")
    await_leases(scene)
    network.drop_ring(scene, scene.other)
    scene.wait(f"node={scene.other}:fenced")
    scene.writes_for(2)
    network.accept_in_node(scene, scene.other)
    await_return(scene, scene.other)


@by_lease(longest=1.5, spoils=True)
def without_a_switch_a_replica_is_lost_while_it_starts(scene):
    """The slave boots, and its server starts slowly. It has a lease before its server runs, so it is fenced by that."""
    scene.shell("slave1", f"touch {slow_server.START}")
    slow_server.prepare(scene, "slave1")
    scene.power("slave1", "off")
    scene.wait("node=slave1:fenced")
    scene.power("slave1", "on")
    scene.wait_for("the server's process", lambda: scene.shell("slave1", "pgrep -f '[-]-read-only=1' || true"), 120)
    assert "mmm_lease" in scene.shell("slave1", "nft list tables")
    scene.writes_for(2)
    network.drop_ring(scene, "slave1")
    scene.wait("node=slave1:fenced")
    # The rules go with the server, which the host stops for want of a quorum.
    assert "expires" not in scene.shell("slave1", "nft list set inet mmm_lease_3306 leased || true")
    scene.wait_for("the server's end", lambda: not scene.shell("slave1", "pgrep -f '[-]-read-only=1' || true"), 60)
    scene.shell("slave1", f"rm {slow_server.START}")
    network.accept_in_node(scene, "slave1")
    await_return(scene, "slave1")


@by_lease(moves=Either(0, 1, "the restart takes the writer's score for a moment"), longest=1.5, servers=(MARIADB,))
def without_a_switch_ordinary_work_trips_no_lease(scene):
    """mmm_mond is killed and upgraded, Corosync pauses for 2 s, the processors are busy, and in maintenance all
    daemons restart."""
    writer, mond = scene.writer_, "/usr/lib/mmm-ha/mmm_mond"
    logged = scene.lab("logs", writer).count("the fencing lease has run out")
    busy = "for i in $(seq 20); do timeout 6 sh -c 'while :; do :; done' & done; wait"
    for work in ("pkill -KILL -x mmm_mond", f"cp -p {mond} {mond}.new && mv {mond}.new {mond}",
                 "pkill -KILL -x mmm-lease", "pkill -STOP -x corosync; sleep 2; pkill -CONT -x corosync", busy):
        await_leases(scene)
        scene.shell(writer, work)
        scene.writes_for(5)
    scene.shell(writer, "pcs property set maintenance-mode=true")
    scene.shell(writer, "systemctl stop pacemaker corosync", within=120)
    scene.writes_for(6)
    scene.shell(writer, "systemctl start corosync pacemaker", within=120)
    scene.wait("quorate")
    # The restart has taken its score, so a switchover may follow the maintenance.
    assert scene.sql(writer, "SELECT @@read_only") == "0"
    scene.shell(writer, "crm_resource --wait; pcs property unset maintenance-mode", within=120)
    await_leases(scene)
    assert scene.lab("logs", writer).count("the fencing lease has run out") == logged


@by_lease(longest=10, servers=(MARIADB,), timeouts=True)
def without_a_switch_mmm_mond_stands_still(scene):
    """The writer's lease runs out, and clients wait until a monitor has started the daemon anew."""
    await_leases(scene)
    before = scene.lab("logs", scene.writer_).count("has not renewed the fencing lease")
    scene.shell(scene.writer_, "pkill -STOP -x 'mmm_mond|mmm-lease'")
    scene.logs(scene.writer_, "has not renewed the fencing lease", before=before)
    scene.writes_go_on()


@by_lease(longest=1.5, servers=(MARIADB,))
def without_a_switch_one_slow_link_trips_no_lease(scene):
    """The slave's round trip grows to 200 ms, so a renewal takes longer than the interval between two."""
    await_leases(scene)
    scene.net("slave1", "delay", "100")
    scene.writes_for(8)
    scene.net("slave1", "heal")


for act in (without_a_switch_only_clients_reach_the_writer, without_a_switch_the_writers_host_stands_still):
    enter_again(act, "with-a-voter", __name__, lab=WITH_A_VOTER, servers=BOTH, moves=1, longest=12, timeouts=True,
                cancel_ms=CANCEL_MS)
