# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The hosts of a lab are made ready by the commands of docs/installation.md: `mmm_config new`, `mmm_config host`."""
import concurrent.futures
import os
import re

from . import boot, distribution, layout, mmm_files, mysqld, passwords, template
from .base import LabError, first_line, write_file
from .dialect import DATADIR, option_file, overridden
from .lab import REPOSITORY
from .node import NODE_ENV, Node
from .topology import ARBITER

DESCRIPTION = "/etc/mmm-ha/cluster.conf"
CREDENTIALS = "/etc/mmm-ha/credentials.cnf"
HOST_SECONDS = 240


def new_arguments(topology):
    """The options of `mmm_config new`. Pure."""
    def named(names):
        return ",".join(f"{name}={topology.find(name).ip}" for name in names)
    vote = {"device": "--quorum-device", "voter": "--voter"}.get(topology.third_vote)
    return ["--masters", named(topology.masters), *(["--slaves", named(topology.slaves)] if topology.slaves else []),
            "--writer", topology.writer_ip, "--readers", ",".join(topology.reader_ips),
            *(["--max-silence", "3"] if topology.timing == "product" else []),
            *([vote, named([ARBITER])] if vote else []),
            *(["--durability", topology.durability] if topology.durability else [])]


def site_files(kind, topology):
    """{path: text} of what a site has said itself. The product's file is zz-mmm.cnf: the layout stands before it, as on a
    host that has served for years, and --my-cnf behind it. Pure."""
    return {f"{kind.folder}/y-layout.cnf": option_file(layout.settings(topology.layout)),
            f"{kind.folder}/zzz-lab.cnf": option_file(overridden(kind.site_settings(), topology.my_cnf))}


def _read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def _mmm_config(node):
    """That of the stage, unless it is of a release that cannot make a host ready: then the checkout's."""
    if node.run(["mmm_config", "host", "--help"], check=False).returncode == 0:
        return "mmm_config"
    tree = boot.system_of(node.lab, node.name)
    return os.path.join(REPOSITORY, "build", f"stage-{tree.name}" if tree.has_own_build else "stage", "usr/sbin/mmm_config")


def _install(node):
    """What the packages do, and what an administrator has done before mmm-ha comes."""
    kind = mysqld.kind_of(node)
    if boot.system_of(node.lab, node.name).mysql_from:
        distribution.install_package(node, kind)
        template.add_application(node)
    else:
        distribution.install(node, kind)
        template.fill_datadir(node, node.root(DATADIR))
        login = option_file({"user": "root", "password": passwords.of(node.lab)["root"]}, "client")
        for path in (f"{NODE_ENV['HOME']}/.my.cnf", "/etc/mysql/debian.cnf"):  # the second is logrotate's
            write_file(node.root(path), login, 0o600)
    for path, text in site_files(kind, node.lab.topology).items():
        write_file(node.root(path), text)
    for name, text in mmm_files.kept(node.lab).items():
        own = re.sub(r"(?m)^(\s*this\s+)\S+", rf"\g<1>{node.name}", text)
        write_file(node.root(f"{mmm_files.NODE_FOLDER}/{name}"), own, 0o640)


def _describe(lab):
    first, *others = (Node(lab, host.name) for host in lab.topology.machines)
    first.run([_mmm_config(first), "new", *new_arguments(lab.topology)])
    text = _read(first.root(DESCRIPTION))
    if not lab.topology.monitoring:
        text = re.sub(r"(?m)^monitoring_password .*\n", "", text)
    if lab.topology.fencing == "both":
        text = f"fence_by_lease yes\n{text}"
    for node in (first, *others):
        write_file(node.root(DESCRIPTION), text, 0o600)


def make_ready(node, expects_faults):
    """Starts the server by its unit, and leaves it running. The command prints its steps when all are done; what the
    preflight then finds is no error where the lab was asked for it."""
    node.run(["systemctl", "unmask", mysqld.kind_of(node).unit])
    node.run(["systemctl", "start", mysqld.kind_of(node).unit], timeout=HOST_SECONDS)
    # The lab's cluster is made by hand. With a locked hacluster the command would start pcsd, which few tests need.
    node.run(["sed", "-i", "s/^hacluster:!:/hacluster:unusable:/", "/etc/shadow"])
    done = node.run([_mmm_config(node), "host", "--yes"], timeout=HOST_SECONDS, check=False)
    node.run(["sed", "-i", "s/^hacluster:unusable:/hacluster:!:/", "/etc/shadow"])
    if done.returncode and not (expects_faults and done.stdout):
        faults = "\n".join(line for line in done.stderr.splitlines() if not line.startswith("mmm_config: warning: "))
        raise LabError(f"{node.name}: mmm_config host: exit {done.returncode}: {first_line(faults)}")


def _make_arbiter_ready(node):
    """It has no database's packages."""
    distribution.remove_programs(node)
    node.run([_mmm_config(node), "host", "--yes"], timeout=HOST_SECONDS)


def stop_server(node):
    node.run(["systemctl", "stop", mysqld.kind_of(node).unit], timeout=HOST_SECONDS)


def _hand_over_server(node):
    stop_server(node)
    node.run(["systemctl", "unmask", mysqld.kind_of(node).unit])


def _on_all(lab, task):
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(task, (Node(lab, name) for name in lab.topology.names)))


def set_up(lab):
    """For nodes that run. Their servers run afterwards, as `mmm_config apply` expects them."""
    _on_all(lab, _install)
    if not lab.topology.by_mmm_config:
        _describe(lab)
    if lab.topology.third_vote:
        _make_arbiter_ready(Node(lab, ARBITER))
    _on_all(lab, lambda node: make_ready(node, bool(lab.topology.my_cnf)))
    passwords.learn(lab, _read(Node(lab, lab.topology.names[0]).root(CREDENTIALS)))


def stop_servers(lab):
    """For a lab without resources, whose user starts the servers by their units."""
    _on_all(lab, _hand_over_server)
