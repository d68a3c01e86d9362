# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Servers that look well from their own hosts, and do not give clients what they need."""
import contextlib
import json

from faults.network import accept_in_node, reject_in_node
from faults.scenario import AVAILABLE, BOTH, LOSSLESS, ONLY_COPY, scenario
from faults.scene import LabError
from support.lab_cluster import PROGRAM, WRITER_IP


def close_port(scene, node, packets=""):
    reject_in_node(scene, node, ("input", f"iifname != lo tcp dport 3306 {packets} reject with tcp reset"),
                   fault="firewall")


def is_replaced_behind_a_firewall(scene, packets):
    readers = scene.readers_of(scene.writer_)
    close_port(scene, scene.writer_, packets)
    scene.finds("writer_unreachable", scene.writer_)

    def has_moved():
        hosts = scene.hosts()
        if sum(role.startswith("reader(") for role in hosts[scene.writer_][2]) > len(readers):
            raise LabError(f"readers went to a host that nobody reaches: {hosts}")
        return any(role.startswith("writer(") for role in hosts[scene.other][2]) and not hosts[scene.writer_][2]
    scene.wait_for("the other master to be the writer", has_moved, 60)
    scene.writes_go_on()
    scene.stays(15, "no reader behind the firewall", lambda: not scene.readers_of(scene.writer_))
    accept_in_node(scene, scene.writer_)
    scene.wait_back(scene.writer_)


@scenario(moves=1, servers=BOTH, longest=3)
def a_firewall_keeps_new_clients_from_the_writer(scene):
    """New connections to the writer are rejected, and standing ones go on: the writer is moved."""
    is_replaced_behind_a_firewall(scene, "tcp flags syn")


@scenario(moves=1, longest=3)
def local_logins_go_on_behind_a_firewall(scene):
    """New connections to the writer are rejected, while a job on its own host keeps logging in: the writer is moved."""
    password = json.loads(scene.lab_file("passwords.json"))["app"]
    job = (f"while :; do for host in {scene.address(scene.writer_)} {WRITER_IP}; do "
           "mysql --no-defaults -h $host -u app -e 'DO SLEEP(2)' || sleep 1; done; done")
    with scene.beside(PROGRAM, "exec", scene.writer_, "--", "env", f"MYSQL_PWD={password}", "sh", "-c", job):
        is_replaced_behind_a_firewall(scene, "tcp flags syn")


@scenario(moves=1, servers=BOTH, longest=45)
def a_firewall_closes_the_writer(scene):
    """All connections to the writer's server are rejected: the writer is moved, and no reader address goes there."""
    is_replaced_behind_a_firewall(scene, "")


@scenario(lab=AVAILABLE, longest=56, keeps_all=True, stops_writes=ONLY_COPY)
def a_firewall_closes_a_writer_that_may_have_more(scene):
    """The same with durability=available: the writer stays, since a move could lose writes, and loses its readers."""
    close_port(scene, scene.writer_)
    scene.finds("writer_unreachable", "may lack committed transactions")
    scene.wait_for("no reader behind the firewall", lambda: not scene.readers_of(scene.writer_))
    scene.stays(5, "the writer stays", lambda: scene.writer() == scene.writer_)
    accept_in_node(scene, scene.writer_)


@scenario(longest=34)
def a_firewall_closes_all_servers(scene):
    """Every host's firewall closes the server's port: status names only that, and that clients wait."""
    for node in scene.nodes:
        close_port(scene, node)
    scene.finds("writer_unreachable")
    scene.why_says("a failover needs new connections to", within=100)
    for node in scene.nodes:
        codes = [each["code"] for each in scene.status(node)["warnings"] if each["code"] != "host_stalls"]
        assert set(codes) - {"commits_wait", "clients_held_back"} == {"writer_unreachable"}, \
            scene.control("why", node=node)
    for node in scene.nodes:
        accept_in_node(scene, node)
    scene.why_is_silent_on("never could")  # a host that has just started tries such an address once a minute


@scenario(longest=3)
def only_the_hosts_cannot_connect_to_the_writer(scene):
    """A firewall rejects new connections of the other hosts, and clients get in: no move."""
    others = ", ".join(scene.address(node) for node in scene.nodes if node != scene.writer_)
    close_port(scene, scene.writer_, f"tcp flags syn ip saddr {{ {others} }}")
    scene.finds("writer_unreachable")
    with scene.connections(2):
        scene.finds_no_more("writer_unreachable")
    scene.stays(15, "the writer stays", lambda: scene.writer() == scene.writer_)
    accept_in_node(scene, scene.writer_)


@scenario(servers=BOTH, longest=3)
def a_pool_takes_all_connections(scene):
    """A pool takes most of the writer's connections, and then all: status names its owner, and nothing moves."""
    limit = int(scene.sql(scene.writer_, "SELECT @@max_connections"))
    used = int(scene.sql(scene.writer_, "SHOW STATUS LIKE 'Threads_connected'").split()[-1])
    with scene.connections(limit * 95 // 100 - used):
        scene.finds("connections_scarce", "app@")
        with scene.connections(limit):
            scene.finds("connections_exhausted", "app@")


@scenario(servers=BOTH, longest=31)
def the_applications_writes_wait_and_fail(scene):
    """A forgotten transaction holds a row, then a trigger refuses INSERTs: status says so, and nobody is killed."""
    writer = scene.writer_
    scene.sql(writer, "CREATE TABLE app.stock (id INT PRIMARY KEY, n INT); INSERT INTO app.stock VALUES (1, 0)")
    with scene.session(writer, "BEGIN; UPDATE app.stock SET n = 1; DO SLEEP(300)"):
        holder = scene.wait_for("the lock", lambda: scene.sql(
            writer, "SELECT id FROM information_schema.processlist WHERE info = 'DO SLEEP(300)'"))
        with scene.session(writer, "UPDATE app.stock SET n = 2"):
            scene.finds("writes_blocked", f"session {holder} of ")
            scene.sql(writer, f"KILL {holder}")
    scene.finds_no_more("writes_blocked")
    scene.sql(writer, "CREATE TRIGGER app.refuses BEFORE INSERT ON app.writes FOR EACH ROW SIGNAL SQLSTATE '45000'")
    scene.finds("writes_failing")
    scene.sql(writer, "DROP TRIGGER app.refuses; DROP TABLE app.stock")


@scenario(longest=3)
def a_page_is_damaged(scene):
    """InnoDB refuses a table of the other master: status names the file and the way out, until the table is gone."""
    scene.sql(scene.writer_, "CREATE TABLE app.orders (id INT PRIMARY KEY, pad CHAR(200)) "
                             "SELECT seq AS id, REPEAT('x', 200) AS pad FROM app.seq_1_to_2000")
    scene.wait_for("the table", lambda: scene.sql(scene.other, "SHOW TABLES FROM app LIKE 'orders'"))
    scene.run_on("slave1", "pcs", "node", "standby", scene.other)
    scene.wait(f"mysqld={scene.other}:down")
    scene.shell(scene.other, "cd /var/lib/mysql; rm -f ib_buffer_pool; "
                             f"printf damaged | dd of=app/orders.ibd bs=1 seek={12 * 16384 + 5000} conv=notrunc")
    scene.run_on("slave1", "pcs", "node", "unstandby", scene.other)
    scene.wait_back(scene.other)
    with contextlib.suppress(LabError):
        scene.sql(scene.other, "SELECT MAX(pad) FROM app.orders")
    scene.finds("data_damaged", "app/orders.ibd", f"mmm_clone {scene.other}")
    scene.sql(scene.writer_, "DROP TABLE app.orders")


@scenario(lab=(*LOSSLESS, "--my-cnf", "thread_handling=pool-of-threads", "--my-cnf", "thread_pool_size=1"), longest=39)
def heavy_queries_fill_the_thread_pool(scene):
    """The writer's thread pool answers late because of heavy queries: the server is not killed."""
    scene.writes_for(15)  # the lab is new, and an address whose first tries fail is not tried again for long
    server = scene.shell(scene.writer_, "pidof mariadbd mysqld")
    scene.shell(scene.writer_, f"renice -n 19 -p $(ls /proc/{server.strip()}/task)")
    scene.shell(scene.writer_, "for i in $(seq 16); do mysql -e 'DO SLEEP(2); SET STATEMENT max_statement_time=6 FOR "
                               "SELECT SUM(CRC32(seq)) FROM app.seq_1_to_9000000000' 2>/dev/null & done; wait")
    scene.logs(scene.writer_, "answers late, but it is working")
    if scene.shell(scene.writer_, "pidof mariadbd mysqld") != server:
        raise LabError("the busy server was restarted")


@scenario(lab=(*LOSSLESS, "--param", "max_backlog=5"), servers=BOTH, longest=3)
def a_slave_receives_slowly(scene):
    """A slave applies at once what a narrow link brings: it loses its readers until it has caught up."""
    slave = scene.address("slave1")
    port = scene.sql(scene.writer_, "SELECT SUBSTRING_INDEX(host, ':', -1) FROM information_schema.processlist "
                                    f"WHERE command LIKE 'Binlog Dump%' AND host LIKE '{slave}:%'")
    scene.shell(scene.writer_, f"""set -e; tc qdisc add dev eth0 root handle 1: htb
        tc class add dev eth0 parent 1: classid 1:1 htb rate 100mbit quantum 1500
        tc qdisc add dev eth0 parent 1:1 tbf rate 32kbit burst 2k limit 8m
        tc filter add dev eth0 parent 1: protocol ip u32 match ip dst {slave} match ip dport {port} 0xffff flowid 1:1
        """)
    scene.finds("replication_lag", "slave1")
    scene.wait_for("no reader address", lambda: not scene.readers_of("slave1"))
    scene.stays(10, "behind in status", lambda: any(
        host["name"] == "slave1" and host["state"] == "REPLICATION_DELAY" and host["lag_seconds"] != 0
        for host in scene.status()["hosts"]))
    scene.shell(scene.writer_, "tc qdisc del dev eth0 root")


@scenario(servers=BOTH, longest=3)
def the_candidates_binary_log_is_gone(scene):
    """Somebody has moved the other master's current binary log away: status does not promise a failover."""
    base = scene.sql(scene.other, "SELECT @@log_bin_basename")
    log = scene.shell(scene.other, f"ls {base}.[0-9]*[0-9] | tail -1").strip()
    scene.shell(scene.other, f"mv {log} {log}.away")
    scene.finds("login_fails", "slave1", f"could not replicate from {scene.other}")
    if scene.status()["failover"]["outcome"] == "survives":
        raise LabError("status promises a failover after which no replica could acknowledge")
    scene.shell(scene.other, f"mv {log}.away {log}")
