# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Sessions: those of monitoring agents, and those that somebody kills."""
import contextlib

from support.lab_cluster import PROGRAM, LabError

from faults.scenario import BOTH, LOSSLESS, scenario

PROCESSES = "information_schema.PROCESSLIST"


def asking(scene, node, what, pause=0.05):
    """A program that asks again and again, each time by a new connection."""
    return scene.beside(PROGRAM, "exec", node, "--", "sh", "-c", f"while :; do mysql -e '{what}' >/dev/null 2>&1; sleep {pause}; done")


@scenario(moves=2, servers=BOTH, longest=5)
def monitoring_agents(scene):
    """Exporters and health checks ask all servers all the time, as the writer moves and as its server dies."""
    status = "SHOW SLAVE STATUS" if scene.is_mariadb else "SHOW REPLICA STATUS"
    what = (f"{status}; SHOW GLOBAL STATUS; SHOW ENGINE INNODB STATUS; SELECT * FROM {PROCESSES}; "
            "SELECT TABLE_NAME, DATA_LENGTH FROM information_schema.TABLES")
    with contextlib.ExitStack() as agents:
        for node in scene.nodes:
            agents.enter_context(asking(scene, node, what))
        with scene.work("monitoring agents, and a move"):
            scene.writes_for(3)
            scene.move_to(scene.other)
        with scene.work("monitoring agents, and the writer killed"):
            scene.kill(scene.other)
            scene.writes_go_on()


def kill_sessions(scene, node, which, word="KILL"):
    """As pt-kill and cron jobs do: whatever fits, without a look at what it is."""
    killed = 0
    for number in scene.sql(node, f"SELECT ID FROM {PROCESSES} WHERE {which} AND ID <> CONNECTION_ID()").split():
        with contextlib.suppress(AssertionError):  # it has gone
            scene.sql(node, f"{word} {number}")
            killed += 1
    return killed


@scenario(servers=BOTH, longest=4)
def somebody_kills_sessions(scene):
    """Somebody kills the agent's sessions, those that send the binary log to the replicas, the threads of a replica, and then all
    there are: nothing moves. To kill a replica's threads is to say STOP REPLICA: START REPLICA is the way back."""
    for node in scene.nodes:
        with scene.work("the agent's sessions killed", node):
            for _ in range(5):
                kill_sessions(scene, node, "USER = 'mmm_agent'")
    with scene.work("the writer's sessions to its replicas killed"):
        kill_sessions(scene, scene.writer_, "COMMAND LIKE 'Binlog Dump%'")
    for node in (scene.other, "slave1"):
        with scene.work("the threads of replication killed", node):
            kill_sessions(scene, node, "USER = 'system user'")
            scene.writes_for(5)
            scene.replica_sql(node, "START REPLICA")
    for node in ("slave1", scene.other, scene.writer_):
        with scene.work("every session of a client killed", node):
            kill_sessions(scene, node, "USER NOT IN ('system user', 'event_scheduler')")


PROBED = (*LOSSLESS, "--my-cnf", "skip-name-resolve=0", "--my-cnf", "max_connect_errors=10")


@scenario(moves=1, lab=PROBED, servers=BOTH, longest=3)
def port_probes(scene):
    """A check on each host connects to the others' servers and hangs up at once, as load balancers and Nagios do: with
    max_connect_errors a server then turns away everybody from that host."""
    with scene.work("port probes from each host to each server"):
        for node in scene.nodes:
            for other in scene.nodes:
                scene.shell(node, f"for i in $(seq 30); do bash -c 'exec 3<>/dev/tcp/{scene.address(other)}/3306'; done")
        scene.writes_for(10)
    with scene.work("a move after port probes"):
        scene.move_to(scene.other)


def is_full(scene, node):
    """Clients have all connections but a few. MySQL has one more for administrators, which the agent may have just then."""
    try:
        return int(scene.sql(node, f"SELECT COUNT(*) FROM {PROCESSES} WHERE USER = 'app'")) > 20
    except AssertionError as turned_away:
        return "ERROR 1040" in str(turned_away)


@scenario(moves=1, servers=BOTH, longest=4)
def nobody_closes_connections(scene):
    """A pool without a limit fills max_connections on the writer and on the other master: a move is done all the same."""
    for node in (scene.writer_, scene.other):
        scene.sql(node, "SET GLOBAL max_connections = 30")
    with scene.work("max_connections used up, and a move"), scene.connections(40):
        scene.wait_for("the connections", lambda: is_full(scene, scene.writer_))
        scene.writes_for(5)
        # Not move_to(), which logs in to the new writer: the pool may fill that one before a replica connects, which then
        # keeps the one place for administrators. The watcher, which is connected already, sees whether the server opens.
        told = scene.control("move_role", "writer", scene.other)
        if not told.startswith("OK: "):
            raise LabError(f"move_role writer {scene.other}: {told.strip()}")
        scene.writes_go_on()
    scene.wait(f"writer={scene.other}")
    for node in (scene.writer_, scene.other):
        scene.sql(node, "SET GLOBAL max_connections = 100")
