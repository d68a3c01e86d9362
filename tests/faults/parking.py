# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A network fault restarts no server, except a writer that has commits to roll back."""
from faults.leases import await_leases, await_return
from faults.scenario import BOTH, FIRST_READY, Either, scenario

KNOCK = "import socket, sys; print(socket.socket().connect_ex((sys.argv[1], 3306)))"
REFUSED = "111"


def server_pid(scene, node):
    return scene.shell(node, "pidof mariadbd mysqld || true").strip()


def await_parking(scene, node):
    scene.wait_for(f"{node} to park its server", lambda: "is parked" in scene.new_log(node), 60)


@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, longest=40, timeouts=True, restarts=1,
          stops_writes="no host has quorum")
def the_whole_network_is_away(scene):
    """All hosts are apart until the replicas have parked their servers. The same two servers continue afterwards."""
    replicas = (scene.other, "slave1")
    await_leases(scene)
    before = [server_pid(scene, node) for node in replicas]
    with scene.at_once():
        for node in replicas:
            scene.net(node, "cut")
        for node in replicas:
            await_parking(scene, node)
        for node in replicas:
            scene.net(node, "heal")
    scene.writes_go_on(60)
    for node in scene.nodes:
        await_return(scene, node)
    assert [server_pid(scene, node) for node in replicas] == before


@scenario(servers=BOTH, longest=3)
def a_parked_server_serves_nobody(scene):
    """The slave is cut off. Its port stays closed through a firewall reload, and it returns with the same server."""
    await_leases(scene)
    before = server_pid(scene, "slave1")
    scene.net("slave1", "cut")
    await_parking(scene, "slave1")
    scene.shell("slave1", "nft flush ruleset")
    assert scene.run_on("slave1", "python3", "-c", KNOCK, scene.address("slave1")).strip() == REFUSED
    scene.writes_go_on()
    scene.net("slave1", "heal")
    await_return(scene, "slave1")
    assert server_pid(scene, "slave1") == before


@scenario(longest=3)
def a_host_is_cut_off_again_during_its_start(scene):
    """The slave's start waits for the writer's server when the second cut comes. Its server is parked again."""
    def count(words):
        return scene.new_log("slave1").count(words)
    await_leases(scene)
    before = server_pid(scene, "slave1")
    scene.net("slave1", "cut")
    await_parking(scene, "slave1")
    scene.cut_replication(scene.writer_, "slave1")
    with scene.at_once():
        scene.net("slave1", "heal")
        scene.wait_for("the start", lambda: count("the server runs already"), 60)
        scene.net("slave1", "cut")
        scene.wait_for("the second parking", lambda: count("is parked") > 1, 60)
        scene.heal_replication(scene.writer_)
        scene.net("slave1", "heal")
    await_return(scene, "slave1")
    assert server_pid(scene, "slave1") == before


@scenario(longest=3)
def a_paused_replica_keeps_its_server(scene):
    """The other master's host stands still until it is fenced."""
    await_leases(scene)
    before = server_pid(scene, scene.other)
    scene.power(scene.other, "pause")
    scene.wait(f"node={scene.other}:fenced")
    scene.power(scene.other, "resume")
    await_parking(scene, scene.other)
    await_return(scene, scene.other)
    assert server_pid(scene, scene.other) == before


@scenario(longest=3)
def a_parked_server_ends_with_pacemaker(scene):
    """The operator stops the cluster on a host that is cut off. No server stays behind."""
    await_leases(scene)
    scene.net("slave1", "cut")
    await_parking(scene, "slave1")
    scene.shell("slave1", "systemctl stop corosync", within=120)
    scene.wait_for("the server's end", lambda: not server_pid(scene, "slave1"), 10)
    scene.net("slave1", "heal")
    scene.shell("slave1", "systemctl start pacemaker", within=120)
    await_return(scene, "slave1")


@scenario(longest=3)
def a_parked_server_ends_in_standby(scene):
    """The slave is put in standby while it is cut off, so no start follows its return."""
    await_leases(scene)
    scene.net("slave1", "cut")
    await_parking(scene, "slave1")
    scene.wait("node=slave1:fenced")
    scene.shell(scene.writer_, "pcs node standby slave1")
    scene.net("slave1", "heal")
    scene.wait_for("the server's end", lambda: not server_pid(scene, "slave1"), 60)
    scene.shell(scene.writer_, "pcs node unstandby slave1")
    await_return(scene, "slave1")
