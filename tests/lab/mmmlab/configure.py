# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster's resources, made by `mmm_config apply`; the lab adds its fencing device and what it was asked for."""
from .base import LabError, wait_until
from .node import Node

POWER_SOCKET = "/run/lab-power/socket"
APPLY_SECONDS = 180


def device(topology):
    """The lab's power switch as a fencing device."""
    return ["pcs", "stonith", "create", "power", "fence_lab", f"socket={POWER_SOCKET}",
            f"pcmk_host_list={' '.join(host.name for host in topology.members)}"]


def commands(topology):
    """What is typed in the first node, one argument vector each. Parameters that the description cannot have are added
    before anything starts. Pure."""
    beside_files = topology.by_mmm_config and topology.durability
    more = [*([f"durability={topology.durability}"] if beside_files else []), *topology.params]
    apply_files = ["mmm_config", "apply", "--yes"]
    devices = [] if topology.fencing == "lease" else [device(topology)]
    if not more:
        return [*devices, apply_files]
    hold = ["crm_attribute", "--name", "stop-all-resources"]
    return [*devices, [*hold, "--update", "true"], apply_files, ["pcs", "resource", "update", "mysql", *more],
            [*hold, "--delete"]]


def apply(lab):
    node = Node(lab, lab.topology.names[0])
    for argv in commands(lab.topology):
        node.run(argv, timeout=APPLY_SECONDS)


def set_online(lab, deadline):
    """With auto_set_online=0 hosts wait for an operator, at their first start, too."""
    node = Node(lab, lab.topology.names[0])
    wait = node.run(["crm_resource", "--resource", "mysql", "--get-parameter", "auto_set_online"], check=False)
    if wait.stdout.strip() != "0":
        return
    for name in lab.topology.names:
        def probe(host=name):
            told = node.run(["mmm_control", "set_online", host], timeout=60).stdout.strip()
            return None if told.startswith("OK:") else told
        wait_until(probe, deadline, f"setting {name} online", 0.5)


def slow_down_fencing(lab, seconds):
    running = [node for name in lab.topology.names if (node := Node(lab, name)).init_pid() is not None]
    # The cluster discards what is changed on a node that is cut off.
    node = max(running, key=lambda one: one.run(["crm_node", "--quorum"], check=False).stdout.strip() == "1", default=None)
    if node is None or seconds < 0:
        raise LabError("no node runs" if node is None else "the time cannot be negative")
    change = ["--set-parameter", "takes", "--parameter-value", str(seconds)] if seconds else ["--delete-parameter", "takes"]
    node.run(["crm_resource", "--resource", "power", *change])
    node.run(["crm_resource", "--wait"], timeout=APPLY_SECONDS)
