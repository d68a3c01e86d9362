# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Pacemaker forgets that the writer is promoted, while its server stays writable."""
import contextlib

from faults.scenario import BOTH, scenario

# A restart of Pacemaker erases the writer's score, so a switchover may follow the end of the maintenance.
AFTER_A_RESTART = range(0, 2)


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
    scene.wait_for("Pacemaker to know the writer again",
                   lambda: f"Promoted {scene.writer_}" in scene.run_on("slave1", "crm_mon", "-1"), 60)
    scene.writes_for(5)
    assert openings() == before, f"{scene.other} was made writable"
    for replica in (scene.other, "slave1"):
        scene.assert_replicates(replica, scene.writer_)
    scene.run_on(scene.writer_, "pcs", "node", "unmaintenance", scene.writer_)


def restart_pacemaker(scene):
    scene.run_on(scene.writer_, "pacemakerd", "--shutdown")
    scene.wait_for("Pacemaker's end", lambda: not scene.shell(scene.writer_, "pgrep -x pacemakerd || true"), 60)
    scene.writes_for(3)
    scene.run_on(scene.writer_, "systemctl", "start", "pacemaker")


@scenario(moves=AFTER_A_RESTART, servers=BOTH, longest=5)
def pacemaker_restarts_in_node_maintenance(scene):
    """As for an upgrade of its packages. Pacemaker promotes the other master before it has probed the writer."""
    with writer_in_maintenance(scene):
        restart_pacemaker(scene)


@scenario(moves=AFTER_A_RESTART, longest=15)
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
