# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The files a node boots from: what it mounts, its configuration, its place on the disk."""
import contextlib
import json
import os
import shutil

from . import layout, servers, systems, topology
from .base import write_file
from .lab import SOURCE_DIR
from .topology import CLIENT, NETWORK

# Directories a node has for itself alone, empty at first: (path, mode, owner, group)
OWN_DIRS = [
    ("/var/lib/pacemaker", 0o750, "hacluster", "haclient"),
    ("/var/lib/pacemaker/cib", 0o750, "hacluster", "haclient"),
    ("/var/lib/pacemaker/pengine", 0o750, "hacluster", "haclient"),
    ("/var/lib/pacemaker/blackbox", 0o750, "hacluster", "haclient"),
    ("/var/lib/pacemaker/cores", 0o750, "hacluster", "haclient"),
    ("/var/lib/corosync", 0o755, "root", "root"),
    ("/var/log", 0o755, "root", "root"),
    ("/var/log/pacemaker", 0o770, "hacluster", "haclient"),
    ("/var/log/cluster", 0o755, "root", "root"),
    ("/var/log/crmsh", 0o750, "root", "root"),
    (layout.LOG_DIR, 0o750, "mysql", "adm"),
]
BOUND = ["/var/lib/pacemaker", "/var/lib/corosync", "/var/log"]
# Trees of its system that a node sees and may change for itself; the stage adds to each.
OVERLAID = ["/usr", "/etc", "/var/lib"]


def create_layer(lab):
    """The lab's own layer over /usr: the fencing agent, what stands in for systemd, and the program that holds servers
    down."""
    for folder, program in (("sbin", "fence_lab"), ("bin", "systemctl")):
        with open(os.path.join(SOURCE_DIR, program), encoding="utf-8") as file:
            write_file(lab.path("layer", "usr", folder, program), file.read(), 0o755)
    write_file(lab.path("layer", "held"), "#!/bin/sh\necho 'held down by the lab' >&2\nexit 1\n", 0o755)


def system_of(lab, name):
    """What a node, or the client, runs."""
    return systems.system(CLIENT.system if name == CLIENT.name else lab.topology.find(name).system)


def _overlays(lab, name):
    trees, system = [], system_of(lab, name)
    for target in OVERLAID:
        layers = [lab.path("layer") + target, lab.stage(system) + target]
        own = lab.node_path(name, "overlay", target.strip("/").replace("/", "-"))
        trees.append({"target": target, "upper": os.path.join(own, "upper"),
                      "work": os.path.join(own, "work"),
                      "lower": [d for d in layers if os.path.isdir(d)] + [system.tree + target]})
    return trees


def _config(lab, name):
    kind = servers.of(lab.topology, None if name == CLIENT.name else name)
    bound = [*BOUND, layout.data_mount(lab, name)]
    speed = lab.topology.housekeeping
    return {
        "hostname": name,
        "cluster": name in [host.name for host in lab.topology.members],
        "pid_file": lab.node_path(name, "pid"),
        "power_dir": lab.path("power"),
        "hold_mark": lab.node_path(name, "held"),
        "held_program": lab.path("layer", "held"),
        "server_programs": kind.programs,
        "overlays": _overlays(lab, name),
        "binds": [{"source": lab.node_path(name, "own") + path, "target": path} for path in bound],
        "disks": layout.disks(lab, name),
        "environment": {"MMM_HOUSEKEEPING_SPEED": str(speed)} if speed != 1 else {},
        "home": lab.node_path(name, "home"),
    }


def etc_path(lab, name, *parts):
    """Where a file of the node's /etc is on the disk; only for a node that is off."""
    return lab.node_path(name, "overlay", "etc", "upper", *parts)


def hosts_file(topology):
    lines = ["127.0.0.1 localhost", "::1 localhost"]
    for host in (*topology.machines, CLIENT):
        lines += [f"{host.ip} {host.name}", f"{host.ip6} {host.name}"]
    return "\n".join(lines) + "\n"


def create_host(lab, name):
    """Lay out a host's disk: private directories, /etc, and the file its pid 1 reads."""
    for path, mode, owner, group in OWN_DIRS:
        real = lab.node_path(name, "own") + path
        os.makedirs(real, exist_ok=True)
        os.chmod(real, mode)
        shutil.chown(real, owner, group)
    os.makedirs(lab.node_path(name, "home"), mode=0o700)
    layout.create(lab, name)
    write_file(etc_path(lab, name, "hosts"), hosts_file(lab.topology))
    write_file(etc_path(lab, name, "hostname"), f"{name}\n")
    write_file(etc_path(lab, name, "resolv.conf"), f"# no name server in {NETWORK}.0/24\n")
    _write_config(lab, name)


def _write_config(lab, name):
    write_file(lab.node_path(name, "init.json"), json.dumps(_config(lab, name), indent=1))


def change_node(lab, name, **changes):
    """Notes that a node has another system or another server, also for its next boot."""
    write_file(lab.path("topology.json"), topology.dumps(lab.topology.with_node(name, **changes)))
    lab.forget_topology()
    _write_config(lab, name)


def change_system(lab, name, system):
    """A node that is off gets another system, with that system's server. Its data and its configuration stay; programs
    that it changed do not."""
    with contextlib.suppress(FileNotFoundError):
        shutil.rmtree(lab.node_path(name, "overlay", "usr"))
    change_node(lab, name, system=system, server=servers.default(system))
