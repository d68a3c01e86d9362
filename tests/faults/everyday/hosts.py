# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts that are rebooted, and disks that fill up beside the database."""
import contextlib

from faults.scenario import BOTH, scenario


@scenario(longest=3, servers=BOTH)
def a_new_kernel_on_each_replica(scene):
    """The slave, then the other master, leaves the cluster in good order and boots, in the midst of writes."""
    for node in ("slave1", scene.other):
        with scene.work("a reboot", node):
            scene.run_on(node, "pacemakerd", "--shutdown")
            scene.power(node, "off")
            scene.writes_for(2)
            scene.power(node, "on")
            scene.wait_back(node)


@contextlib.contextmanager
def full(scene, node, folder):
    """The file system of that folder, which is a tmpfs, has no room left."""
    usual = scene.shell(node, f"findmnt -n -o SIZE -b -T {folder}").strip()
    scene.shell(node, f"mount -o remount,size=$(($(df -B1 --output=used {folder} | tail -1) + 65536)) $(findmnt -n -o TARGET -T {folder}); "
                      f"cat /dev/zero >{folder}/filler 2>/dev/null; true")
    try:
        yield
    finally:
        scene.shell(node, f"rm -f {folder}/filler; mount -o remount,size={usual} $(findmnt -n -o TARGET -T {folder})")


@scenario(moves=1, longest=8, servers=BOTH)
def run_is_full(scene):
    """/run, where sockets, temporary tables and the agent's notes are, is full on each host in turn; then on all, and the writer's
    server dies."""
    for node in ("slave1", scene.other, scene.writer_):
        with scene.work("/run is full", node), full(scene, node, "/run"):
            scene.writes_for(15)
    with scene.work("/run is full on the masters, the writer killed"), full(scene, scene.writer_, "/run"), full(scene, scene.other, "/run"):
        scene.kill(scene.writer_)
        scene.writes_go_on()
