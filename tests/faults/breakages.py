# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Ways in which a replica breaks so that only new data helps."""
import contextlib
import json

from faults.scenario import LOSSLESS
from faults.scene import LabError

DATA = "/var/lib/mysql"
AUTO = (*LOSSLESS, "--param", "rebuild=auto", "--param", "flap_count=1000")


def a_day_passes(scene):
    for node in scene.nodes:
        scene.shell(node, "sed -i s/^rebuilt_at=.*/rebuilt_at=1/ /var/lib/mmm-ha/mysql-mysql.host")


def rebuilds_of(scene, node, asked=None):
    history = json.loads(scene.control("history", "--json", node=asked or node))
    return [each for each in history.get("rebuilds", ()) if each["host"] == node]


def at_full_strength(scene, within=180):
    def is_whole():
        copies = "mmm-clone" in scene.told_by_a_member("cibadmin", "--query", "--scope", "resources")
        return not copies and not scene.not_online()
    scene.wait_for("all hosts to be ONLINE by themselves", is_whole, within)


@contextlib.contextmanager
def rebuilt(scene, node, cause):
    """What happens in the block makes the cluster rebuild the node once, for that cause."""
    before = len(rebuilds_of(scene, node))
    scene.ordered_stops.append(node)

    def new_ones():
        with contextlib.suppress(LabError):  # the host may be off
            return rebuilds_of(scene, node)[before:]
    yield
    new = scene.wait_for(f"the rebuild of {node}", new_ones, 240)
    assert len(new) == 1 and cause in new[0]["cause"], new
    at_full_strength(scene)


@contextlib.contextmanager
def stopped(scene, node):
    scene.run_on(node, "crm_standby", "--node", node, "--update", "on")
    scene.wait_for("the server's end", lambda: not scene.shell(node, "pidof mysqld mariadbd; true").strip(), 60)
    yield
    scene.run_on(node, "crm_standby", "--node", node, "--delete")


def after_a_kill(scene, node, command):
    """The command is through before Pacemaker starts the server again. The cluster may be first with the kill."""
    with scene.around_fault(node, "kill"):
        scene.shell(node, f"server=$(pidof mysqld mariadbd); kill -STOP $server; {command}; kill -KILL $server; true")


def empty(scene, node):
    after_a_kill(scene, node, f"find {DATA} -mindepth 1 -delete")


def damage(scene, node):
    after_a_kill(scene, node, f"yes damaged | head -c 6M | dd of={DATA}/ibdata1 conv=notrunc status=none; "
                              f"rm -f {DATA}/*.dblwr")


def purge_log(scene, node):
    writer = scene.writer()

    def is_purged():
        last = scene.sql(writer, "FLUSH LOCAL BINARY LOGS; SHOW BINARY LOGS").splitlines()[-1].split()[0]
        return needed not in scene.sql(writer, f"PURGE BINARY LOGS TO '{last}'; SHOW BINARY LOGS")
    with stopped(scene, node):
        scene.writes_go_on()
        needed = scene.sql(writer, "SHOW BINARY LOGS").splitlines()[-1].split()[0]
        scene.wait_for("the purge", is_purged)


def by_hand(scene, node, statements):
    opened = "{}" if scene.is_mariadb else "SET GLOBAL super_read_only = 0; {}; SET GLOBAL super_read_only = 1"
    scene.sql(node, opened.format(statements))


def stop_appliers(scene, nodes, unlogged="DELETE FROM app.drift"):
    writer = scene.writer()
    scene.sql(writer, "CREATE TABLE app.drift (id INT PRIMARY KEY); INSERT INTO app.drift VALUES (1); "
                      "CREATE TABLE app.ready (id INT PRIMARY KEY)")
    for node in nodes:
        scene.wait_for("the row", lambda node=node: scene.sql(node, "SHOW TABLES FROM app LIKE 'ready'"))
        by_hand(scene, node, f"SET sql_log_bin = 0; {unlogged}")
    scene.sql(writer, "UPDATE app.drift SET id = 2; DROP TABLE app.drift, app.ready")
