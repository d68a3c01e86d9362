# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Somebody writes to the other master when it should take over."""
import contextlib

from support.lab_cluster import PROGRAM, LabError

from faults.scenario import BOTH, scenario
from faults.silent_losses import compare_after_ring_writes


@contextlib.contextmanager
def written_to_by_hand(scene, node):
    """By a tool that takes the replica for the writer, and insists. On MariaDB replication then breaks there at the
    writer's next write."""
    scene.sql(scene.writer_, "CREATE TABLE app.by_hand (id INT AUTO_INCREMENT PRIMARY KEY)")
    scene.wait_for("the table", lambda: scene.sql(node, "SHOW TABLES IN app LIKE 'by_hand'"))
    opened = "read_only=OFF" if scene.is_mariadb else "super_read_only=OFF, GLOBAL read_only=OFF"
    statements = f"SET GLOBAL {opened}; INSERT INTO app.by_hand VALUES ()"
    with scene.beside(PROGRAM, "exec", node, "--", "sh", "-c", f"while :; do mysql -e '{statements}'; sleep 0.1; done"):
        scene.wait_for("a first row", lambda: scene.sql(node, "SELECT COUNT(*) > 0 FROM app.by_hand") == "1")
        yield


def both_are_back(scene):
    scene.writes_go_on()
    scene.wait_back(scene.writer_)
    if scene.is_mariadb and scene.writer() != scene.other:  # the writer takes none of its rows
        scene.wait_for("the quarantine", lambda: scene.verdict_on(scene.other) == "AWAITING_RECOVERY", 60)
    scene.wait_back(scene.other)
    scene.sql(scene.writer(), "DROP TABLE app.by_hand")
    if scene.other not in scene.kept_apart:  # else the master is quarantined, and its rows have reached nobody
        compare_after_ring_writes(scene)


@scenario(servers=BOTH, longest=26, two_by_hand=True, quarantines=True)
def kill_the_writer_while_the_other_master_is_written_to(scene):
    """The other master was opened by hand and written to when the writer's server dies: nothing that clients of the
    writer were told is lost, and writes are back when its server is, at the latest."""
    with written_to_by_hand(scene, scene.other):
        scene.kill(scene.writer_)
    both_are_back(scene)


@scenario(servers=BOTH, longest=90, two_by_hand=True, stops_writes="the other master has rows of its own",
          quarantines=True)
def lose_the_writer_while_the_other_master_is_written_to(scene):
    """The same, and the writer's server stays away for a while: the other master takes over with everything that
    clients were told, or not at all, however often the cluster tries."""
    with written_to_by_hand(scene, scene.other):
        scene.kill(scene.writer_)
        scene.lab("mysqld", scene.writer_, "stop")
    with contextlib.suppress(LabError):
        scene.wait(f"writer={scene.other}", 25)
        scene.note("the other master took over")
    scene.lab("mysqld", scene.writer_, "start")
    both_are_back(scene)
