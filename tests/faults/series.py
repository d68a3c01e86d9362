# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What is asked of every series of server that the lab has. The table of servers in results.md counts these runs."""
from faults.scenario import AVAILABLE, BOTH, LOSSLESS, MYSQL, scenario

WITH_SEMI_SYNC = ("mariadb-10.5", "mariadb-10.11", "mariadb-11.8", "mysql-5.7", "mysql-8.0", "mysql-8.4", "mysql-9.7")


def come_back(scene, node):
    scene.wait_back(node)
    scene.rebuild_kept_apart()
    scene.wait_until_whole()


def go_through_all(scene):
    if scene.server.startswith("mysql-5."):
        # It cannot roll an unconfirmed commit back. Without xtrabackup each of up to three clones stops its source.
        scene.declared = {"quarantines": True, "restarts": 3}
    scene.move_to(scene.other)
    scene.wait("settled")
    scene.kill(scene.other)
    scene.wait(f"writer={scene.writer_}")
    scene.writes_go_on()
    come_back(scene, scene.other)
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.power(scene.writer_, "on")
    come_back(scene, scene.writer_)
    told = scene.run_on(scene.other, "mmm_clone", "slave1", within=300)
    assert "OK: slave1 was rebuilt from " in told, told


@scenario(moves=3, servers=WITH_SEMI_SYNC, longest=14)
def a_move_a_kill_a_lost_host_and_a_clone(scene):
    """A planned move; the new writer's server is killed; the next writer's host loses its power; the slave is cloned."""
    go_through_all(scene)


@scenario(moves=3, servers=("mysql-5.6",), lab=AVAILABLE, longest=12)
def the_four_without_semi_sync(scene):
    """A move, a kill, a lost host and a clone on a server that has neither semi-synchronous replication nor GTID."""
    # Without xtrabackup nothing can copy the data of this server while it runs.
    assert "is stopped during the copy" in scene.run_on("M1", "mmm_clone", "--dry-run", "slave1")
    go_through_all(scene)


@scenario(moves=3, servers=BOTH, lab=(*LOSSLESS, "--layout"), longest=14)
def the_four_with_files_elsewhere(scene):
    """A move, a kill, a lost host and a clone where the logs have a file system of their own, and the data directory is a link
    to a mount point."""
    go_through_all(scene)


@scenario(servers=("mysql-5.7", MYSQL), lab=(*LOSSLESS, "--my-cnf", "relay-log="), spoils=True, longest=3)
def a_host_is_renamed(scene):
    """The relay log is named after the host, as under older releases of mmm_config, and the host gets another name: its server
    cannot open that log any more, and fetches everything again."""
    scene.run_on(scene.writer_, "pcs", "node", "standby", scene.other)
    scene.wait(f"mysqld={scene.other}:down")
    scene.run_on(scene.other, "hostname", "renamed")
    scene.run_on(scene.writer_, "pcs", "node", "unstandby", scene.other)
    scene.wait(f"replicates={scene.other}:{scene.writer_}")
