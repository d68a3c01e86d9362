# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts stall and are lost, with the timing that a new cluster gets."""
import json
import time

from faults.host import switch_on
from faults.process import kill_the_writers_server
from faults.scenario import BOTH, BY_SWITCH, scenario
from mmmlab import configure, power
from mmmlab.lab import Lab
from support.waiting import patient

STALL = 2.5  # seconds


@scenario(longest=5)
def hosts_stall_twenty_times(scene):
    """Each host in turn stands still for 2.5 s: nobody is fenced, nothing moves, and status names the value to set."""
    def servers():
        return [scene.shell(node, "pidof mariadbd mysqld; grep -c 'Members left' /var/log/cluster/corosync.log; :")
                for node in scene.nodes]

    before, lab = servers(), Lab.from_environment()
    for turn in range(20):
        node, end = scene.nodes[turn % len(scene.nodes)], time.monotonic() + STALL
        power.ask(lab, "pause", node)  # the start of the lab's program would lengthen the stall
        time.sleep(max(0, end - time.monotonic()))
        power.ask(lab, "resume", node)
        scene.writes_for(1.5 + scene.random.random())
        assert servers() == before, f"stall {turn + 1}, of {node}, has cost a host or a server"
    scene.finds("host_stalls", "max_silence")
    for node in scene.nodes:
        scene.shell(node, "corosync-cmapctl -m stats -C schedmiss")


@scenario(moves=1, lab=BY_SWITCH, servers=BOTH, longest=10)
def the_history_tells_what_a_lost_host_has_cost(scene):
    """The writer's host is lost: the history has the time that the client has waited, and status the fencing."""
    scene.assert_replicates(scene.writer_, scene.other)
    began = time.time()
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    if not scene.is_mariadb:  # else the first commits may wait for a second
        scene.logs(scene.other, f"replication connection that {scene.writer_} has left behind")

    def outage():
        move = json.loads(scene.control("history", "--json", node=scene.other))["moves"][-1]
        return move["to"] == scene.other and move["outage"] and move

    move, waited = scene.wait_for("the parts of the outage", outage), scene.run.interruption(began)
    scene.note(str(move["outage"]))
    for told in (move["outage"]["total_ms"], move["interruption_ms"]):
        assert abs(told - waited) < patient(1000), f"the history says {told} ms; the client has waited {waited:.0f} ms"
    switch_on(scene, scene.writer_)
    assert f"{scene.writer_} was fenced by power" in " ".join(scene.shell("slave1", "mmm_control status; :").split())


@scenario(moves=1, lab=(*BY_SWITCH, "--nodes", "M1,M2,slave1,slave2,slave3,slave4,slave5"), longest=12)
def one_of_seven_hosts_is_lost(scene):
    """Corosync's default times grow with each host. A new cluster of seven notices a loss as soon as one of three."""
    times = scene.shell("slave1", "corosync-cmapctl -g runtime.config.totem.token runtime.config.totem.consensus")
    assert [line.split()[-1] for line in times.splitlines()] == ["750", "2750"], times
    the_history_tells_what_a_lost_host_has_cost(scene)


@scenario(moves=1, lab=BY_SWITCH, longest=25, spoils=True)
def the_fencing_device_comes_back(scene):
    """The device is lost with the writer's host, and is back after more than ten attempts: nobody has to help."""
    def connect_device(path, *nodes):
        for node in nodes:
            scene.run_on(node, "ln", "-sfn", path, "/run/device")

    connect_device(configure.POWER_SOCKET, *scene.nodes)
    scene.shell("slave1", "pcs stonith update power socket=/run/device pcmk_reboot_retries=1 && crm_resource --wait")
    connect_device("/run/nowhere", scene.other, "slave1")
    scene.power(scene.writer_, "off")
    scene.wait_for("15 attempts", lambda: scene.lab("logs", "slave1").count("was not terminated") >= 15, 90)
    connect_device(configure.POWER_SOCKET, scene.other, "slave1")
    scene.wait(f"writer={scene.other}", 20)
    scene.finds_no_more("fencing_faulty", within=90)
    scene.shell("slave1", f"pcs stonith update power socket={configure.POWER_SOCKET} pcmk_reboot_retries=")
    switch_on(scene, scene.writer_)


@scenario(moves=1, lab=BY_SWITCH, longest=4, spoils=True)
def a_failover_waits_for_no_slow_fencing_device(scene):
    """Each host has a device that needs 10 s to start, and the writer's server is killed: no device is moved."""
    def stops_of_devices():
        return sum(scene.lab("logs", node).count("Result of stop operation for power") for node in scene.nodes)

    for node in scene.nodes:
        scene.shell("slave1", f"pcs stonith create power-{node} fence_lab monitor_takes=10 pcmk_host_list={node} "
                              "op monitor interval=1h")
    scene.shell("slave1", "mmm_config apply --yes && crm_resource --wait", within=180)
    before, began = stops_of_devices(), time.time()
    kill_the_writers_server(scene)
    assert stops_of_devices() == before, f"devices were moved; {scene.run.interruption(began):.0f} ms without writes"
    for node in scene.nodes:
        scene.shell("slave1", f"pcs stonith delete power-{node}")
