# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Pacemaker forgets that the writer is promoted, while its server stays writable."""
import contextlib

from faults.scenario import BOTH, scenario


@contextlib.contextmanager
def writer_in_maintenance(scene):
    """The other master must not be made writable meanwhile, not even for a moment."""
    def openings():
        return scene.lab("logs", scene.other).count("phase 4 of 6")

    before = openings()
    scene.run_on(scene.writer_, "pcs", "node", "maintenance", scene.writer_)
    scene.wait(f"node={scene.writer_}:maintenance")
    scene.writes_for(3)
    yield
    scene.wait_for("the writer's score", lambda: scene.attribute(scene.writer_, "master-mysql") == "1000", 60)
    scene.run_on("slave1", "crm_resource", "--wait", "--timeout", "60")
    scene.writes_for(5)
    assert openings() == before, f"{scene.other} was made writable"
    for replica in (scene.other, "slave1"):
        scene.assert_replicates(replica, scene.writer_)
    scene.run_on(scene.writer_, "pcs", "node", "unmaintenance", scene.writer_)
    scene.writes_for(3)


def restart_pacemaker(scene):
    scene.run_on(scene.writer_, "pacemakerd", "--shutdown")
    scene.wait_for("Pacemaker's end", lambda: not scene.shell(scene.writer_, "pgrep -x pacemakerd || true"), 60)
    scene.writes_for(3)
    probes = scene.lab("logs", scene.writer_).count("Result of probe operation for mysql")
    scene.run_on(scene.writer_, "systemctl", "start", "pacemaker")
    scene.logs(scene.writer_, "Result of probe operation for mysql", before=probes)


@scenario(servers=BOTH, longest=3)
def pacemaker_restarts_in_node_maintenance(scene):
    """As for an upgrade of its packages. Pacemaker promotes the other master before it has probed the writer."""
    with writer_in_maintenance(scene):
        restart_pacemaker(scene)


@scenario(longest=15)
def pacemaker_restarts_on_a_writer_that_the_candidate_cannot_reach(scene):
    """A firewall rejects the other master's logins. A refused connection is no evidence of a stopped server."""
    with writer_in_maintenance(scene):
        scene.run_on(scene.other, "nft", "add table inet cut; add chain inet cut out { type filter hook output "
                     f"priority 0; }}; add rule inet cut out ip daddr {scene.address(scene.writer_)} tcp dport 3306 "
                     "tcp flags syn reject with tcp reset")
        before = scene.lab("logs", scene.other).count("may still be writable")
        restart_pacemaker(scene)
        scene.logs(scene.other, "may still be writable", before=before)
        scene.heal_replication(scene.other)


@scenario(longest=5)
def the_writer_is_refreshed_in_node_maintenance(scene):
    """`pcs resource refresh` erases the writer's history."""
    with writer_in_maintenance(scene):
        for _ in range(3):
            scene.run_on("slave1", "crm_resource", "--refresh", "--force", "--node", scene.writer_)
            scene.writes_for(4)
