# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""`lab status`: a table."""
from . import disk, faults, observe
from .topology import ARBITER

HEADINGS = ["host", "address", "power", "cluster", "state", "server", "read_only", "roles",
            "source", "io/sql", "lag", "position"]


def _roles(world, name):
    found = world.addresses[name]
    roles = [f"writer({world.topology.writer_ip})"] if world.topology.writer_ip in found else []
    return roles + [f"reader({a})" for a in world.topology.reader_ips if a in found]


def _position(server):
    """With coordinates, those of its source too: only these can be compared between servers."""
    executed = (server.replication or {}).get("executed")
    own = server.position or "-"
    return f"{own} (source's {executed})" if executed else own


def _row(world, host):
    server = world.servers[host.name]
    seen = server.replication or {}
    view = world.view
    return [host.name, host.ip, world.power[host.name],
            view.node_state(host.name) if view else "?",
            (view.host_state(host.name) if view else None) or "-",
            server.status,
            ("yes" if server.read_only else "NO") if server.status == "up" else "-",
            ", ".join(_roles(world, host.name)) or "-",
            world.topology.by_ip(seen["source"]) if seen else "-",
            f"{seen['io']}/{seen['sql']}" if seen else "-",
            str(seen.get("lag")) if seen else "-",
            _position(server)]


def table(rows):
    widths = [max(len(row[i]) for row in rows) for i in range(len(rows[0]))]
    return ["  ".join(cell.ljust(w) for cell, w in zip(row, widths)).rstrip() for row in rows]


def _cluster_line(world):
    view = world.view
    if view is None:
        return "cluster: no node answers"
    return (f"cluster: {'quorate' if view.quorate else 'NO QUORUM'}, DC {view.dc or 'none'}, "
            f"promoted {' '.join(view.promoted()) or 'none'} (seen from {view.seen_from})")


def status(lab):
    world = observe.world(lab)
    upgraded = "".join(f" ({host.name}: {host.server})" for host in lab.topology.nodes if host.server)
    lines = [f"lab {lab.name}: {lab.topology.server}{upgraded}, masters {' '.join(lab.topology.masters)}, "
             f"{lab.dir}", _cluster_line(world), ""]
    lines += table([HEADINGS, *(_row(world, host) for host in world.topology.nodes)])
    if lab.topology.third_vote:
        lines.append(f"{ARBITER}: {lab.topology.third_vote}, power {world.power[ARBITER]}")
    lines += [f"network: {fault}" for fault in faults.describe(lab)]
    lines += disk.describe(lab)
    for name, server in world.servers.items():
        if server.replication and server.replication["error"]:
            lines.append(f"{name}: {server.replication['error']}")
    for failure in world.view.failures if world.view else []:
        lines.append(f"failed: {failure.get('op_key')} on {failure.get('node')}: "
                     f"{failure.get('exitstatus')} {failure.get('exitreason', '')}".rstrip())
    return lines
