# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The nodes' copies of the cluster's configuration (CIB) differ."""
import os
import re

from faults.scenario import BOTH, scenario

REFUSED = "current num_updates is greater than the replacement"
HEAD_START = 40  # more status updates than a node gets by itself while it joins
TICKET = "<ticket_state id='padding-{}'/>"


def version(scene, node, name):
    return int(re.search(rf' {name}="(\d+)"', scene.run_on(node, "cibadmin", "--query", "--no-children"))[1])


def set_epoch_on_disk(scene, node, epoch):
    path = scene.lab_path("nodes", node, "own/var/lib/pacemaker/cib/cib.xml")
    with open(path, "r+", encoding="utf-8") as file:
        text = re.sub(r' epoch="\d+"', f' epoch="{epoch}"', file.read(), count=1)
        file.seek(0)
        file.write(text)
        file.truncate()
    os.unlink(f"{path}.sig")


def add_tickets(tickets):
    """A shell command. A ticket is one status update on a node that lacks the ticket, and none on the other nodes."""
    return f'cibadmin --modify --scope status --xml-text "<status><tickets>{tickets}</tickets></status>"'


def add_tickets_singly(scene, node, count):
    """With priority: Pacemaker bears a frozen daemon for 30 s only."""
    scene.run_on(node, "nice", "-n", "-15", "sh", "-c", f"for n in $(seq {count}); do {add_tickets(TICKET.format('$n'))}; done")


@scenario(moves=1, servers=BOTH, longest=20, timeouts=True, spoils=True)
def a_former_writer_refuses_the_configuration(scene):
    """The former writer boots with its own configuration under the cluster's epoch, as after a change in a partition, and counts more
    status updates than the DC before it has joined. Pacemaker refuses the DC's copy; the agent gets the copy replaced, and follows."""
    former = scene.writer_
    scene.power(former, "off")
    scene.wait(f"writer={scene.other}")
    scene.wait("settled")
    set_epoch_on_disk(scene, former, version(scene, "slave1", "epoch"))
    add_tickets_singly(scene, "slave1", HEAD_START)  # so that the DC's copy is the one that counts
    tickets = version(scene, "slave1", "num_updates") + HEAD_START
    scene.shell("slave1", add_tickets("".join(TICKET.format(n + 1) for n in range(tickets))))
    coordinator = scene.run_on("slave1", "crmadmin", "--dc_lookup", "--quiet").split()[0]
    refusals = scene.lab("logs", former).count(REFUSED)
    scene.signal(coordinator, "STOP", "pacemaker-based")  # the DC sends its copy only after the tickets
    try:
        scene.power(former, "on")
        scene.wait_for("the DC's offer to join", lambda: coordinator in scene.shell(former, "crmadmin --dc_lookup --timeout 1000 || true"))
        add_tickets_singly(scene, former, tickets)
    finally:
        scene.signal(coordinator, "CONT", "pacemaker-based")
    scene.logs(former, REFUSED, within=20, before=refusals)
    scene.wait(f"replicates={former}:{scene.other}", 40)
    scene.run_on("slave1", "cibadmin", "--delete", "--xpath", "/cib/status/tickets")
    scene.wait_back(former)
