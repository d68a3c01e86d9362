# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Backups, and the locks that they take."""
from faults.scenario import BOTH, MARIADB, scenario

DUMP = "--single-transaction --flush-logs --routines --events --databases app"
COPY = "/var/lib/mysql-copy"  # on the disk of the node's data


@scenario(servers=BOTH, longest=2)
def a_dump_on_each_host(scene):
    """A consistent dump with new logs is taken on each host in turn: nothing moves, and nobody is kept apart."""
    for node in (scene.writer_, scene.other, "slave1"):
        scene.shell(node, f"mysqldump {DUMP} >/dev/null")
        scene.writes_go_on()


@scenario(servers=BOTH, longest=4)
def dumps_with_positions_and_locks(scene):
    """What backup scripts add to a dump: the position in the log, a lock over everything, the place of the replica, for which
    mysqldump stops its applier."""
    source, replica = ("--master-data", "--dump-slave") if scene.is_mariadb else ("--source-data", "--dump-replica")
    whole = "mysqldump --all-databases --routines --events --triggers"
    for node in (scene.writer_, scene.other, "slave1"):
        with scene.work("a dump with its position", node):
            scene.shell(node, f"{whole} --single-transaction {source}=2 >/dev/null")
        with scene.work("a dump that locks all tables and rotates the logs", node):
            scene.shell(node, f"{whole} --lock-all-tables --flush-logs {source}=2 >/dev/null")
    for node in (scene.other, "slave1"):
        with scene.work("a dump with the replica's place", node):
            scene.shell(node, f"{whole} --single-transaction {replica}=2 >/dev/null")


@scenario(longest=4, servers=(MARIADB,))
def physical_backups(scene):
    """mariadb-backup on each host, on replicas with the options that stop the applier while temporary tables are open."""
    for node, options in ((scene.writer_, ""), (scene.other, "--slave-info --safe-slave-backup"), ("slave1", "--slave-info")):
        with scene.work(f"mariadb-backup {options}", node):
            scene.shell(node, f"mariadb-backup --backup {options} --target-dir={COPY} 2>/var/log/backup.log && "
                              f"mariadb-backup --prepare --target-dir={COPY} 2>>/var/log/backup.log; s=$?; rm -rf {COPY}; exit $s")


def hold(scene, node, statements):
    """A session that keeps what the statements took, and is forgotten."""
    return scene.session(node, f"{statements}; SELECT SLEEP(1000)")


def held(scene, node):
    scene.wait_for("the session", lambda: scene.sql(
        node, "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE INFO = 'SELECT SLEEP(1000)'") != "0")


def end_forgotten(scene, node):
    for number in scene.sql(node, "SELECT ID FROM information_schema.PROCESSLIST WHERE INFO = 'SELECT SLEEP(1000)'").split():
        scene.sql(node, f"KILL {number}")


def stages(scene):
    """How a physical backup keeps commits out at its end."""
    return ("BACKUP STAGE START; BACKUP STAGE FLUSH; BACKUP STAGE BLOCK_DDL; BACKUP STAGE BLOCK_COMMIT" if scene.is_mariadb
            else "LOCK INSTANCE FOR BACKUP; FLUSH TABLES WITH READ LOCK")


@scenario(moves=2, servers=BOTH, longest=4)
def a_forgotten_lock_where_the_writer_shall_go(scene):
    """A backup script died and left its lock on the other master, when the writer's server is lost: that one takes over with all
    that was acknowledged, and does not wait for the script."""
    for lock in ("FLUSH TABLES WITH READ LOCK", stages(scene)):
        writer, other = scene.masters()
        with scene.work(f"{lock} held on the other master, the writer lost"), hold(scene, other, lock):
            held(scene, other)
            scene.writes_for(2)
            scene.lab("mysqld", writer, "stop")
            try:
                scene.wait(f"writer={other}")
                scene.writes_go_on()
            finally:
                scene.lab("mysqld", writer, "start")


@scenario(moves=3, servers=BOTH, longest=19)
def a_move_away_from_locks(scene):
    """Locks that somebody holds on the writer when it is asked to move: the move is refused, or done in bounded time."""
    for lock in ("LOCK TABLES app.locked WRITE", "LOCK TABLES app.locked READ", stages(scene)):
        writer, other = scene.masters()
        scene.sql(writer, "CREATE TABLE IF NOT EXISTS app.locked (id INT PRIMARY KEY)")
        with scene.work(f"{lock} held at a move"), hold(scene, writer, lock):
            held(scene, writer)
            scene.note(scene.control("move_role", "writer", other).strip().splitlines()[0])
            end_forgotten(scene, writer)
    scene.sql(scene.writer(), "DROP TABLE app.locked")
