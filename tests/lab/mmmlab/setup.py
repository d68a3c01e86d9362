# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""lab up and lab down."""
import contextlib
import concurrent.futures
import os
import shutil
import subprocess

from . import (boot, cluster, conditions, configure, disk, distribution, fetch, firststart, hosts, mysqld, network,
               passwords, power, procs, servers, systems, template, topology)
from .base import CLEAN_ENV, Deadline, LabError, run, wait_until, write_file
from .lab import DEFAULT_BASE, NETNS_DIR, REPOSITORY
from .topology import CLIENT

FORM_SECONDS = 180
SETTLE_SECONDS = 180
NEEDED = ["ip", "nft", "nsenter", "unshare", "setpriv", "ping", "corosync", "pacemakerd", "pcs"]


def check_machine():
    if os.geteuid() != 0:
        raise LabError("the lab needs root (namespaces, mounts)")
    missing = [p for p in NEEDED if not shutil.which(p, path=CLEAN_ENV["PATH"])]
    if missing:
        raise LabError(f"not installed: {' '.join(missing)} (see tests/lab/README.md)")


def _refuse_place(lab):
    """Where a node mounts something of its own, its disk cannot be."""
    for tree in (*boot.OVERLAID, "/run", "/proc", "/sys", "/dev"):
        if f"{lab.dir}/".startswith(f"{tree}/"):
            raise LabError(f"MMM_LAB_DIR={lab.base}: a lab cannot live below {tree}")


def ensure_stage(lab, system):
    """Build the programs under test when there is no install tree of them yet."""
    stage = lab.stage(system)
    if os.path.isdir(stage):
        return
    builder = os.path.join(REPOSITORY, "tests", "build")
    if not os.path.exists(builder):
        raise LabError(f"there is no stage at {stage} and no tests/build to make one")
    done = subprocess.run([builder, *([system.name] if system.has_own_build else [])], stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          errors="replace", check=False)
    if done.returncode != 0:
        lines = (done.stderr or done.stdout).strip().splitlines()
        raise LabError(f"tests/build failed (exit {done.returncode}): "
                       f"{lines[-1] if lines else 'no output'}")
    if not os.path.isdir(stage):
        raise LabError(f"tests/build made no stage at {stage}")


def _refuse_leftovers(lab):
    if lab.all_netns() or os.path.exists(lab.dir):
        raise LabError(f"lab '{lab.name}' exists already (lab down removes it)")


def _create_hosts(lab):
    boot.create_layer(lab)
    for host in (*lab.topology.machines, CLIENT):
        boot.create_host(lab, host.name)
    cluster.write_corosync(lab)
    cluster.write_first_cib(lab)


def _power_on_everything(lab):
    """All at once: a first election among nodes that start together is the fast one."""
    with concurrent.futures.ThreadPoolExecutor() as pool:
        names = [host.name for host in (*lab.topology.machines, CLIENT)]
        list(pool.map(lambda name: power.ask(lab, "plug", name), names))


def _wait_for_cluster(lab):
    def probe():
        seen = cluster.view(lab, lab.topology.names)
        if seen is None:
            return "no node answers crm_mon"
        if not seen.quorate:
            return "no quorum"
        absent = [host.name for host in lab.topology.members if not seen.online(host.name)]
        return f"not online: {' '.join(absent)}" if absent else None
    wait_until(probe, FORM_SECONDS, "forming the cluster", 0.2)


def _wait_until_settled(lab):
    """settled is content with servers that are down; here all of them have to be up."""
    deadline = Deadline(SETTLE_SECONDS)
    for name in lab.topology.names:
        conditions.wait(lab, f"mysqld={name}:up", deadline)
    if lab.topology.by_mmm_config:
        configure.set_online(lab, deadline)
    firststart.point_at_writer(lab, lab.topology.names, deadline)
    conditions.wait(lab, "settled", deadline)


def up(lab, wanted, configured, files=None):
    """files: MMM's, from which mmm_config makes the cluster."""
    check_machine()
    servers.check(wanted.nodes[0].system, wanted.server)
    system = systems.system(wanted.nodes[0].system)
    with lab.exclusively("up"):
        _refuse_leftovers(lab)
        _refuse_place(lab)
        system.ensure()
        ensure_stage(lab, system)
        fetch.ensure(servers.of(wanted))
        os.makedirs(lab.dir)
        write_file(lab.path("topology.json"), topology.dumps(wanted))
        if files:
            files.keep(lab)
        passwords.create(lab)
        network.create_switch(lab)
        if wanted.beside:
            network.join_switches(lab)
        _create_hosts(lab)
        power.start_switch(lab)
        _power_on_everything(lab)
        if not system.mysql_from:
            template.create(lab, wanted.names[0])
        hosts.set_up(lab)
        _wait_for_cluster(lab)
        cluster.forget_first_cib(lab)
        if configured:
            configure.apply(lab)
            _wait_until_settled(lab)
        else:
            hosts.stop_servers(lab)


def change_server(node, name):
    """Gives a node whose server does not run the programs of another version, as an upgrade of its packages does."""
    lab = node.lab
    system = lab.topology.find(node.name).system
    servers.check(system, name)
    old, new = mysqld.kind_of(node), servers.on(system, name)
    if new.unit != old.unit:
        raise LabError(f"{node.name} has {old.name}, whose data is nothing for {name}")
    if mysqld.pids(node, old) or mysqld.held(node):
        raise LabError(f"the server of {node.name} runs, or is held down (pcs node standby {node.name})")
    fetch.ensure(new)
    distribution.install(node, new)
    boot.change_node(lab, node.name, server=name)


def change_system(lab, node, system):
    """Gives a node that is off another system, with the programs that are built for it."""
    if node.init_pid() is not None:
        raise LabError(f"{node.name} runs (lab power {node.name} off)")
    system.ensure()
    ensure_stage(lab, system)
    boot.change_system(lab, node.name, system.name)


def _umount_below(directory):
    """The lab mounts nothing outside its nodes; should something be there, it must not be
    emptied by the removal of the directory."""
    with open("/proc/self/mountinfo", encoding="utf-8") as file:
        points = [line.split()[4] for line in file]
    for point in reversed(points):
        if point.startswith(directory + "/"):
            run(["umount", "-l", point])


def down(lab):
    """Processes first (by namespace), then the namespaces, then the files."""
    if os.geteuid() != 0:
        raise LabError("the lab needs root (namespaces, mounts)")
    with lab.exclusively("down"):
        # The switch first: while it lives it would boot nodes that reboot.
        for netns in sorted(lab.all_netns(), key=lambda n: n != lab.netns("switch")):
            disk.end_stall(lab, netns.removeprefix(lab.netns_prefix))
            procs.kill_all_in(os.path.join(NETNS_DIR, netns))
        for netns in lab.all_netns():
            procs.kill_all_in(os.path.join(NETNS_DIR, netns))
            network.delete_namespace(netns)
        if os.path.isdir(lab.dir):
            disk.await_free(lab)
            _umount_below(lab.dir)
            shutil.rmtree(lab.dir)
        if lab.base == DEFAULT_BASE:
            with contextlib.suppress(OSError):  # it has other labs, or is a mount point
                os.rmdir(lab.base)
