# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Two hosts and a third vote: the cuts and power losses of three hosts, with a quorum device and with a node that only votes."""
from faults import host, network
from faults.forecasts import forecasts
from faults.scenario import AVAILABLE, COROSYNC_CHOOSES, Either, enter_again
from mmmlab.topology import ARBITER

KINDS = {"with-a-quorum-device": "device", "with-a-voter": "voter"}


def has_three_votes(scene):
    return "Total votes:      3" in scene.shell(scene.member(), "corosync-quorumtool -s || true")


def await_arbiter(scene):
    scene.wait_for("three votes", lambda: has_three_votes(scene), 120)
    scene.wait("quorate", 120)


def await_its_loss(scene):
    scene.wait_for("the loss of the third vote", lambda: not has_three_votes(scene), 60)


def cut_off_the_arbiter(scene):
    """The third vote is cut off: the hosts go on."""
    scene.net(ARBITER, "cut")
    await_its_loss(scene)
    scene.writes_for(12)  # longer than the lease
    scene.net(ARBITER, "heal")
    await_arbiter(scene)


def power_off_the_arbiter(scene):
    """The third vote loses its power: the hosts go on."""
    if ARBITER in scene.run_on(scene.writer_, "crm_node", "--list"):  # a quorum device is not a node
        forecasts(scene, "survives", ARBITER, writer=scene.writer_)
    else:
        forecasts(scene, "survives", scene.writer_, says="the quorum device decides")
    scene.power(ARBITER, "off")
    await_its_loss(scene)
    scene.writes_for(12)
    scene.power(ARBITER, "on")
    await_arbiter(scene)


def power_off_arbiter_and_other_master(scene):
    """The writer has one vote of three, and closes; with the third vote back it opens again."""
    scene.power(ARBITER, "off")
    await_its_loss(scene)
    forecasts(scene, "stops", scene.other, quorum=False)
    scene.power(scene.other, "off")
    scene.wait("no-writer")
    scene.power(ARBITER, "on")
    scene.wait(f"writer={scene.writer_}", 120)
    scene.writes_go_on()
    host.switch_on(scene, scene.other)


def the_hosts_do_not_reach_each_other(scene):
    """The hosts are cut from each other, and the third vote reaches both: one of them goes on."""
    network.two_hosts_do_not_reach_each_other(scene)


def cut_the_writers_ring(scene):
    """Only Corosync's packets of the writer's host are lost. The device reaches both hosts, and votes for the first: the other is fenced."""
    if scene.writer_ != "M1":
        network.cut_the_writers_ring(scene)
        return
    network.drop_ring(scene, scene.writer_)
    scene.wait(f"node={scene.other}:fenced")
    scene.writes_go_on()
    network.accept_in_node(scene, scene.writer_)
    scene.wait_back(scene.other)
    scene.wait(f"writer={scene.writer_}")


def power_off_all(scene):
    """Both hosts and the third vote lose their power under writes, and come back."""
    scene.power(ARBITER, "off")
    for node in scene.nodes:
        scene.power(node, "off")
    scene.power(ARBITER, "on")
    host.switch_on(scene, *scene.random.sample(scene.nodes, len(scene.nodes)))
    scene.writes_go_on(120)


# With durability=available a writer that is cut off commits alone until it is fenced, and is quarantined for that.
SCENARIOS = (
    (network.cut_off_the_writer, {"moves": 1, "longest": 16, "quarantines": True}),
    (network.cut_off_the_other_master, {"longest": 4}),
    (the_hosts_do_not_reach_each_other, {"moves": Either(0, 1, COROSYNC_CHOOSES), "longest": 40, "timeouts": True, "quarantines": True}),
    (cut_off_the_arbiter, {"longest": 3}),
    (power_off_the_arbiter, {"longest": 3}),
    (power_off_arbiter_and_other_master, {"longest": 27, "restarts": 1}),
    (power_off_all, {"longest": 77}),
)
# A voter is on the ring, and loses the writer's host as the other master does. A device has a connection of its own.
RING_CUTS = {
    "device": (cut_the_writers_ring, {"moves": Either(0, 1, "the device votes for M1, which may be the writer"), "longest": 9, "restarts": 1}),
    "voter": (network.cut_the_writers_ring, {"moves": 1, "longest": 9}),
}

for prefix, vote in KINDS.items():
    for act, rules in (*SCENARIOS, RING_CUTS[vote]):
        enter_again(act, prefix, __name__, lab=("--nodes", "M1,M2", "--third-vote", vote, *AVAILABLE), **rules)
