# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters in which some hosts have the programs of the last release."""
import fcntl
import os
import subprocess

from faults.host import switch_on
from faults.scenario import BOTH, scenario
from mmmlab.dialect import servers_directory
from support.stage import REPOSITORY, STAGE

RELEASE = "beeb671"
AGENT = "usr/lib/ocf/resource.d/mmm/mysql"
PROGRAMS = ("usr/sbin", "usr/lib/mmm-ha", "usr/lib/ocf/resource.d/mmm")


def released_stage():
    """Built once from the repository's history, and kept beside the lab's servers. MMM_RELEASED_STAGE names a stage that is there."""
    if given := os.environ.get("MMM_RELEASED_STAGE"):
        return given
    checkout = os.path.join(servers_directory(), f"mmm-ha-{RELEASE}")
    os.makedirs(checkout, exist_ok=True)
    with open(f"{checkout}.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        subprocess.run(["sh", "-c", 'test -e build/stage/usr/sbin/mmm_control || { git -C "$1" archive "$2" | tar -x && tests/build; }',
                        "sh", REPOSITORY, RELEASE], cwd=checkout, check=True, capture_output=True)
    return os.path.join(checkout, "build", "stage")


def install(scene, node, stage):
    """As a package does: each file is replaced at once, and the daemons run on."""
    scene.run_on(node, "sh", "-c", 'cd "$1" && shift && for file in $(find "$@" -type f); do '
                 'cp "$file" "/$file.new" && mv "/$file.new" "/$file"; done', "sh", stage, *PROGRAMS, within=120)


def restart(scene, node):
    scene.kill(node)
    scene.writes_go_on()
    scene.wait_back(node)
    scene.wait("settled")


def kill_the_writer(scene):
    writer, other = scene.masters()
    scene.kill(writer)
    scene.wait(f"writer={other}")
    scene.writes_go_on()
    scene.wait_back(writer)
    scene.wait("settled")


def move(scene):
    scene.move_to(scene.masters()[1])
    scene.wait("settled")


@scenario(moves=9, servers=BOTH, longest=13, spoils=True, flaps=True,
          has_site=False)  # a MEMORY table stops the replication of 0.7.0
def an_upgrade_from_the_last_release(scene):
    """All hosts get the last release, which makes both masters the writer once. Then the hosts are upgraded in turn while they
    run. With one master of each version the writer is moved, killed and switched off, in both directions."""
    for node in scene.nodes:
        install(scene, node, released_stage())
    restart(scene, "slave1")
    restart(scene, scene.other)
    kill_the_writer(scene)
    move(scene)
    assert scene.run_on("slave1", "sha256sum", f"/{AGENT}")[:64] != scene.run_on("slave1", "sha256sum", f"{STAGE}/{AGENT}")[:64], \
        "the agent is not that of the release"

    install(scene, scene.other, STAGE)
    move(scene)
    move(scene)
    kill_the_writer(scene)
    install(scene, "slave1", STAGE)
    kill_the_writer(scene)
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    switch_on(scene, scene.writer_)
    scene.wait("settled")

    install(scene, scene.writer_, STAGE)
    move(scene)
    kill_the_writer(scene)
    assert scene.run_on("slave1", "pcs", "node", "attribute").count("first=") == 2
