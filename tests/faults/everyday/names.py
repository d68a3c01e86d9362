# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Name services that are wrong on one host."""
import contextlib

from faults.scenario import BOTH, LOSSLESS, scenario

# As a cluster that was configured by hand: mmm_config gives the agents the addresses.
BY_NAME = (*LOSSLESS, "--param", "host_map=")


@contextlib.contextmanager
def wrong_names(scene, node):
    """The node takes both masters for itself, by such a line as Debian's installer writes."""
    scene.shell(node, "cp /etc/hosts /etc/hosts.right; sed -i '/M1\\|M2/d' /etc/hosts; echo '127.0.1.1 M1 M2' >>/etc/hosts")
    try:
        yield
    finally:
        scene.shell(node, "cat /etc/hosts.right >/etc/hosts; rm /etc/hosts.right")


@scenario(lab=BY_NAME, servers=BOTH, longest=2)
def a_slave_does_not_know_the_masters(scene):
    """The slave's /etc/hosts is wrong, and its server is restarted: it replicates, the other servers notice nothing."""
    with wrong_names(scene, "slave1"):
        scene.kill("slave1")
        scene.wait("mysqld=slave1:up")
        scene.assert_replicates("slave1", scene.writer_)
        scene.writes_go_on()


@scenario(lab=BY_NAME, moves=1, servers=BOTH, longest=3)
def the_next_writer_does_not_know_the_others(scene):
    """The other master's /etc/hosts is wrong when the writer's server is killed: it takes over all the same."""
    with wrong_names(scene, scene.other):
        scene.kill(scene.writer_)
        scene.wait(f"writer={scene.other}")
        scene.writes_go_on()
        scene.wait_back(scene.writer_)
