# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What real hosts do slowly: fencing outlasts trap_period, a shutdown ends the host's attributes, servers start one after the other."""
import concurrent.futures
import contextlib
import json

from faults.everyday.own_log import follows_on
from faults.host import switch_on
from faults.scenario import BOTH, BY_SWITCH, FIRST_READY, OWN_TOKEN, Either, scenario

FENCING_SECONDS = 20


@contextlib.contextmanager
def slow_fencing(scene):
    scene.lab("fencing", str(FENCING_SECONDS))
    yield
    scene.lab("fencing", "0")


def lengthen_token(scene, token_ms=10000, voters=()):
    """Spoils the lab: a running Corosync can lose its quorum when the time-out is lowered again."""
    for node in (*scene.nodes, *voters):
        scene.shell(node, f"sed -i -E 's/^( *token:).*/\\1 {token_ms}/' /etc/corosync/corosync.conf")
    scene.shell(scene.nodes[-1], "corosync-cfgtool -R")


@contextlib.contextmanager
def never_logs(scene, nodes, *texts):
    def counts():
        return {(node, text): log.count(text) for node in nodes for log in [scene.lab("logs", node)] for text in texts}
    before = counts()
    yield
    new = [f"{node} has logged: {text}" for (node, text), count in counts().items() if count > before[node, text]]
    assert not new, "; ".join(new)


def last_move(scene, former):
    def finished():
        move = json.loads(scene.control("history", "--json", node="slave1"))["moves"][-1]
        return move["from"] == former and move["interruption_ms"] is not None and move
    return scene.wait_for(f"the move from {former} in the history", finished)


def serves_readers(scene, node):
    return scene.attribute(node, "mmm-state-mysql") == "ONLINE" and "192.168.0.7" in scene.shell(node, "ip -4 address")


@scenario(moves=1, longest=45, spoils=True, lab=(*OWN_TOKEN, "--param", "lease=25"))  # a lease that suits the long token
def replicas_outlast_a_slow_corosync(scene):
    """The writer's host is lost, and Corosync lists the host for another 22 s. The replicas stay ONLINE."""
    lengthen_token(scene)
    with never_logs(scene, (scene.other, "slave1"), "to REPLICATION_FAIL"):
        scene.power(scene.writer_, "off")
        scene.wait(f"writer={scene.other}")
        scene.writes_go_on()
    switch_on(scene, scene.writer_)


@scenario(moves=1, servers=BOTH, longest=45, lab=BY_SWITCH)
def replicas_outlast_a_slow_fencing(scene):
    """The writer's host is lost, and fencing takes 20 s. The replicas stay ONLINE with their readers, and the history counts the wait.
    The host that returns replicates at once, though the new writer still has its former connection."""
    replicas = (scene.other, "slave1")
    with slow_fencing(scene), never_logs(scene, replicas, "to REPLICATION_FAIL", "ERROR: "):
        scene.power(scene.writer_, "off")
        scene.stays(FENCING_SECONDS - 2, "the slave serves readers", lambda: serves_readers(scene, "slave1"))
        scene.wait(f"writer={scene.other}")
        scene.writes_go_on()
        move = last_move(scene, scene.writer_)
    assert move["kind"] == "failover" and move["interruption_ms"] > 10000, move
    with never_logs(scene, [scene.writer_], "somebody has started replication", "Failed reading log event"):
        switch_on(scene, scene.writer_)
        follows_on(scene, scene.writer_)


@scenario(moves=1, longest=45, lab=BY_SWITCH)
def a_writer_is_cut_off_during_a_slow_fencing(scene):
    """The writer lives on without a network for 20 s. It does not claim that a replica has its waiting commits, and no replica is blamed."""
    with slow_fencing(scene), never_logs(scene, scene.nodes, "although a replica had received them", "from ONLINE to REPLICATION_FAIL"):
        scene.net(scene.writer_, "cut")
        scene.wait(f"writer={scene.other}")
        scene.writes_go_on()
    scene.net(scene.writer_, "heal")
    scene.wait_back(scene.writer_)


@scenario(moves=Either(0, 1, FIRST_READY), longest=50, lab=BY_SWITCH)
def the_writers_server_dies_during_a_slow_fencing(scene):
    """The cluster fences the slave for 20 s when the writer's server is killed. The other master is not blamed for the wait."""
    with slow_fencing(scene), never_logs(scene, (scene.other,), "to REPLICATION_FAIL"):
        scene.power("slave1", "off")
        scene.wait("node=slave1:unclean")
        scene.kill(scene.writer_)
        scene.wait("node=slave1:fenced")
        scene.writes_go_on()
    switch_on(scene, "slave1", scene.writer_)


@scenario(moves=1, longest=4)
def the_writers_host_shuts_down(scene):
    """Pacemaker stops on the writer's host, as at a reboot. The history calls the move planned, though that host has left."""
    scene.shell(scene.writer_, "systemctl stop corosync", within=120)
    scene.wait(f"writer={scene.other}")
    move = last_move(scene, scene.writer_)
    assert move["kind"] == "planned", move
    scene.power(scene.writer_, "off")
    switch_on(scene, scene.writer_)


@scenario(moves=Either(0, 1, "M2 may be the writer already"), servers=BOTH, longest=69,
          has_site=False)  # with MyISAM tables, the master whose comparison ends first is promoted
def the_last_writer_is_preferred_after_a_power_cut(scene):
    """The second of `masters` is the writer and the first one is behind when all hosts lose their power. The last writer opens again."""
    first, second = sorted((scene.writer_, scene.other))
    if scene.writer() != second:
        scene.move_to(second)
        scene.wait("settled")
    scene.cut_replication(first, second)
    scene.writes_for(2)
    with never_logs(scene, scene.nodes, "somebody has started replication", f"{first} is the writer, at"):
        for node in scene.nodes:
            scene.power(node, "off")
        scene.heal_replication(first)
        with scene.at_once(), concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: scene.power(node, "on"), scene.nodes))
        scene.wait(f"writer={second}", 120)
        scene.writes_go_on()
    for node in scene.nodes:
        scene.wait_back(node)
