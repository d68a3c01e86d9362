# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The network that clients come by, and what addresses count for."""
import contextlib
import re
import subprocess

from support.lab_cluster import WRITER_IP

from faults.scenario import AVAILABLE, Either, scenario

CARD = "lan0"


def ip(scene, where, *arguments):
    subprocess.run(["ip", "-n", f"mmm-lab.{scene.lab_name}.{where}", *arguments], check=True, timeout=15, capture_output=True)


@contextlib.contextmanager
def a_network_for_clients(scene):
    """The writer's address is on a second network card of each host, beside that of the cluster. Yields what switches the
    links of all these cards on or off."""
    for node in scene.nodes:
        # Each card answers for its own addresses only, as cards of different networks do.
        scene.shell(node, "echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore")
        ip(scene, "switch", "link", "add", f"l-{node}", "type", "veth", "peer", "name", CARD, "netns",
           f"mmm-lab.{scene.lab_name}.{node}")
        ip(scene, "switch", "link", "set", f"l-{node}", "master", f"br-{scene.lab_name}", "up")
        ip(scene, node, "link", "set", CARD, "up")
    use(scene, f"ip={WRITER_IP}/32", f"nic={CARD}")
    yield lambda word: [ip(scene, "switch", "link", "set", f"l-{node}", word) for node in scene.nodes]
    use(scene, f"ip={WRITER_IP}", "nic=")
    for node in scene.nodes:
        ip(scene, "switch", "link", "delete", f"l-{node}")
        scene.shell(node, "echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore")


def use(scene, *parameters):
    scene.run_on("M1", "pcs", "resource", "update", "writer", *parameters)
    scene.run_on("M1", "crm_resource", "--wait", "--timeout", "60")
    scene.writes_go_on()


def failed_to_start(scene):
    """The hosts on which the writer's address could not be started lately."""
    found = scene.run_on("M1", "crm_mon", "-1", "--output-as=xml", "--include=failures")
    return re.findall(r'op_key="writer_start_0" node="(\w+)"', found)


@scenario(moves=Either(1, 6, "the masters take turns for as long as no address can start"), longest=26)
def the_switch_of_the_clients_restarts(scene):
    """The links of all hosts to the clients' network are down for a while, so that the writer's address can be nowhere. It
    is back soon after them, without anybody's help."""
    with a_network_for_clients(scene) as links:
        links("down")
        for node in (scene.writer_, scene.other):
            scene.wait_for(f"a failed start on {node}", lambda n=node: n in failed_to_start(scene), 60)
        links("up")
        scene.writes_go_on(30)


@scenario(moves=Either(0, 1, "the host with fewer readers may be the writer already"), longest=4,
          lab=(*AVAILABLE, "--nodes", "M1,M2"))
def two_masters_lose_each_other(scene):
    """Two hosts without a third vote are cut from each other, and the other one has more readers' addresses: the writer's
    host survives, as priority-fencing-delay says."""
    with a_delay_for_the_writer(scene):
        writer = fewest_readers(scene)
        if scene.writer() != writer:
            scene.move_to(writer)
        other = next(node for node in scene.nodes if node != writer)
        scene.net(writer, "cut-from", other)
        scene.wait(f"node={other}:fenced")
        scene.wait(f"writer={writer}")
        scene.net(writer, "heal")
        scene.wait_back(other)
        scene.writes_go_on()


@contextlib.contextmanager
def a_delay_for_the_writer(scene):
    """As docs/fencing.md says, and an odd number of readers' addresses."""
    def configure(addresses, *delay):
        for words in (("resource", "update", "reader", f"ip={' '.join(f'192.168.0.{71 + i}' for i in range(addresses))}"),
                      ("resource", "meta", "reader-clone", f"clone-max={addresses}", f"clone-node-max={addresses}"), *delay):
            scene.run_on("M1", "pcs", *words)
        scene.run_on("M1", "crm_resource", "--wait", "--timeout", "60")
    configure(3, ("resource", "meta", "mysql", "priority=1"), ("property", "set", "priority-fencing-delay=15s"))
    yield
    configure(2, ("resource", "meta", "mysql", "priority="), ("property", "unset", "priority-fencing-delay"))


def fewest_readers(scene):
    return min(scene.nodes, key=lambda node: len(scene.readers_of(node)))
