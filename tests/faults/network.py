# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Cables are cut, frames are lost and late."""
import contextlib
import time

from support.lab_cluster import WRITER_IP, LabError
from support.waiting import patient

from faults.scenario import BOTH, COROSYNC_CHOOSES, Either, scenario

RING = "udp dport 5405"


def reject_in_node(scene, node, *rules, fault="ring"):
    """Packets that the node itself drops: what the switch cannot tell apart."""
    chains = "".join(f"chain {name} {{\n type filter hook {name} priority 0;\n {body}\n}}\n" for name, body in rules)
    with scene.around_fault(node, fault):
        scene.shell(node, f"printf '%s' 'table inet fault {{\n{chains}}}\n' | nft -f -")


def drop_ring(scene, node):
    reject_in_node(scene, node, ("output", f"{RING} drop"), ("input", f"{RING} drop"))


def accept_in_node(scene, node):
    with scene.around_fault(node, "accept"), contextlib.suppress(LabError):  # a reboot has removed the rules
        scene.shell(node, "nft delete table inet fault")


@scenario(moves=1, servers=BOTH, longest=17, quick=True)
def cut_off_the_writer(scene):
    """The writer's host is cut off from everybody: it is fenced before another one opens."""
    scene.net(scene.writer_, "cut")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.net(scene.writer_, "heal")
    scene.wait_back(scene.writer_)


@scenario(longest=3)
def cut_off_the_other_master(scene):
    """The other master's host is cut off and fenced; the slave acknowledges."""
    scene.net(scene.other, "cut")
    scene.wait(f"node={scene.other}:offline")
    scene.writes_go_on()
    scene.net(scene.other, "heal")
    scene.wait_back(scene.other)


@scenario(longest=3)
def cut_off_a_slave(scene):
    """The slave's host is cut off and fenced; the other master acknowledges."""
    scene.net("slave1", "cut")
    scene.wait("node=slave1:offline")
    scene.writes_go_on()
    scene.net("slave1", "heal")
    scene.wait_back("slave1")


@scenario(longest=14, timeouts=True)
def a_cable_flaps(scene):
    """The writer's host is cut off five times for a moment."""
    with scene.at_once():
        for _ in range(5):
            scene.net(scene.writer_, "cut")
            scene.net(scene.writer_, "heal")
    scene.wait_back(scene.writer_)
    scene.wait_back(scene.other)
    scene.writes_go_on()


@scenario(moves=1, longest=10)
def cut_the_writers_ring(scene):
    """Only Corosync's packets of the writer's host are lost; clients and replicas still reach it. It is fenced first."""
    drop_ring(scene, scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    accept_in_node(scene, scene.writer_)
    scene.wait_back(scene.writer_)


@scenario(moves=Either(0, 1, COROSYNC_CHOOSES), longest=7, timeouts=True)
def two_hosts_do_not_reach_each_other(scene):
    """Writer and other master are cut from each other, the slave reaches both: one of them goes on."""
    scene.net(scene.writer_, "cut-from", scene.other)
    scene.wait_for("a loss of the ring", lambda: not all_online(scene), 60)
    scene.net(scene.writer_, "heal")
    for node in scene.nodes:
        scene.wait_back(node)
    scene.writes_go_on()


def all_online(scene):
    try:
        for node in scene.nodes:
            scene.wait(f"node={node}:online", 1)
    except AssertionError:
        return False
    return True


@scenario(longest=3, servers=BOTH)
def cut_replication_to_the_other_master(scene):
    """The other master receives nothing for ten seconds while the cluster is well: the slave acknowledges, no move."""
    scene.cut_replication(scene.other, scene.writer_)
    scene.writes_for(10)
    scene.heal_replication(scene.other)


@scenario(moves=1, servers=BOTH, longest=35, restarts=1, timeouts=True)
def cut_replication_to_all(scene):
    """No replica hears of the writer, and the cluster is well. The writer acknowledges nothing alone, and the other
    master takes over."""
    next_writer = scene.sql(scene.other, "SELECT @@server_id")
    scene.cut_replication(scene.writer_, scene.other, "slave1")
    since = time.monotonic() + 3
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    assert {server for server, at in scene.run.acknowledged_by() if at > since} == {next_writer}
    scene.heal_replication(scene.writer_)
    for node in (scene.writer_, scene.other):
        scene.wait_back(node)


@scenario(moves=1, longest=35, restarts=1, timeouts=True)
def the_writers_firewall_drops_its_replicas(scene):
    """Only incoming packets are dropped, so the replicas receive one commit that they cannot acknowledge."""
    replicas = ", ".join(scene.address(node) for node in (scene.other, "slave1"))
    reject_in_node(scene, scene.writer_, ("input", f"ip saddr {{ {replicas} }} tcp dport 3306 drop"), fault="firewall")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    accept_in_node(scene, scene.writer_)
    scene.wait_back(scene.writer_)


@scenario(moves=1, servers=BOTH, longest=24)
def cut_replication_to_all_then_kill(scene):
    """The same, and the writer's host is lost while commits wait: what nobody was told of may go, nothing else."""
    scene.cut_replication(scene.writer_, scene.other, "slave1")
    scene.wait_for("commits that wait", lambda: waiting_commits(scene), 20)
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.power(scene.writer_, "on")
    scene.wait_back(scene.writer_)


def waiting_commits(scene):
    shown = scene.sql(scene.writer_, "SELECT COUNT(*) FROM information_schema.processlist WHERE user = 'app' AND time > 0 "
                                     "AND info LIKE 'INSERT%'")
    return int(shown) > 0


@scenario(longest=3)
def a_lossy_network(scene):
    """One frame in fifty of the writer's host is lost for fifteen seconds: no move."""
    scene.net(scene.writer_, "loss", "2")
    scene.writes_for(15)
    scene.net(scene.writer_, "heal")


@scenario(longest=3)
def a_slow_network(scene):
    """Frames of the writer's host arrive 30 ms late for fifteen seconds: no move."""
    scene.net(scene.writer_, "delay", "30")
    scene.writes_for(15)
    scene.net(scene.writer_, "heal")


@scenario(moves=Either(0, 1, COROSYNC_CHOOSES), longest=30, timeouts=True, restarts=1)
def a_very_bad_network(scene):
    """Thirty in a hundred frames of the writer's host are lost, the rest is late. It leaves, and stays away until the repair."""
    lose_many_frames(scene, scene.writer_)


@scenario(moves=Either(0, 1, "the writer may demote itself before the slave has left"), longest=30, timeouts=True, restarts=1)
def a_slave_has_a_very_bad_network(scene):
    """The same for the slave, without which the masters' ring works."""
    lose_many_frames(scene, "slave1")


def lose_many_frames(scene, node):
    scene.net(node, "delay", "50")
    scene.net(node, "loss", "30")
    scene.wait(f"node={node}:fenced", 60)
    scene.writes_go_on()
    began = time.time()
    scene.writes_for(20)
    assert scene.run.interruption(began) < patient(2000), f"{node} has disturbed the cluster again"
    scene.net(node, "heal")
    for each in scene.nodes:
        scene.wait_back(each)
    scene.writes_go_on()


@scenario(moves=1, longest=4)
def kill_the_writer_of_a_replica_that_is_behind(scene):
    """The other master has not applied ten seconds of writes when the writer dies: it applies them before it opens."""
    scene.replica_sql(scene.other, "STOP REPLICA SQL_THREAD")
    scene.writes_for(10)
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.wait_back(scene.writer_)


@scenario(moves=1, longest=3)
def announcements_are_lost(scene):
    """Nobody hears who has the writer's address after a move, for two seconds: it is told again."""
    scene.on_switch(f"table bridge deaf {{\n chain announcements {{\n type filter hook forward priority -10;\n"
                    f"arp operation request arp saddr ip {WRITER_IP} drop\n"
                    f"arp operation reply arp saddr ip {WRITER_IP} arp daddr ip {WRITER_IP} drop\n}}\n}}\n")
    scene.control("move_role", "writer", scene.other)
    scene.wait(f"writer={scene.other}")
    scene.on_switch("delete table bridge deaf")
    scene.writes_go_on()


@scenario(moves=1, longest=2)
def without_a_name_service(scene):
    """No name resolves anywhere: a move does not need one."""
    for node in scene.nodes:
        scene.shell(node, "cp /etc/resolv.conf /run/resolv.kept 2>/dev/null; echo 'nameserver 192.168.0.250' > /etc/resolv.conf")
    scene.control("move_role", "writer", scene.other)
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    for node in scene.nodes:
        scene.shell(node, "cp /run/resolv.kept /etc/resolv.conf 2>/dev/null || rm -f /etc/resolv.conf")
