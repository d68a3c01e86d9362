# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Set-ups and habits that undermine the promise: who acknowledges, what it holds, and what people do to a server."""
import contextlib
import json
import os
import pathlib
import re
import time

from faults.forecasts import forecasts
from faults.host import switch_on
from faults.outsider import outsider
from faults.scenario import ANY, AVAILABLE, BOTH, BY_SWITCH, FIRST_READY, LOSSLESS, MARIADB, MYSQL, ONLY_COPY, Either, scenario
from faults.scene import LabError
from support.lab_cluster import PROGRAM, WRITER_IP
from support.waiting import wait_until

FIVE = (*LOSSLESS, "--nodes", "M1,M2,M3,slave1,slave2", "--masters", "M1,M2,M3")
OTHER_SERVERS_DUMP = "3e11fa47-71ca-11e1-9e33-c80aa9429999:1-500"


def change_link(scene, node, options):
    scene.replica_sql(node, f"STOP REPLICA; CHANGE MASTER TO {options}; START REPLICA")


def acknowledging_replicas(scene):
    return int(scene.sql(scene.writer(), "SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'").split()[1])


def becomes_a_bystander(scene, reason):
    scene.why_says("slave1: is a bystander", reason)
    scene.wait_for("one replica that acknowledges", lambda: acknowledging_replicas(scene) == 1)


def acknowledges_again(scene):
    scene.why_is_silent_on("bystander")
    scene.wait_for("two replicas that acknowledge", lambda: acknowledging_replicas(scene) == 2)


def stays_closed(scene, node):
    """A host whose promotion is refused keeps its server."""
    scene.stays(3, f"{node} closed", lambda: scene.sql(node, "SELECT @@global.read_only") == "1")


def has_a_doubt(scene, node, kind):
    sample = rf'mmm_host_doubts{{.*host="{node}",kind="{kind}"}} 1'
    scene.wait_for("the doubt in the metrics", lambda: re.search(sample, scene.run_on("slave1", "mmm_metrics")), 15)


def last_move(scene):
    return json.loads(scene.told_by_a_member("mmm_control", "history", "--json"))["moves"][-1]


def lose_the_writer_while_only_the_slave_receives(scene, until):
    scene.cut_replication(scene.writer_, scene.other)
    until()
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")


def commits_wait(scene):
    scene.wait_for("waiting commits", lambda: not scene.sql(
        scene.writer_, "SHOW STATUS LIKE 'Rpl_semi_sync_master_wait_sessions'").endswith("\t0"))


def let_acknowledge(scene, stranger, members):
    """`members` hosts of the cluster acknowledge already."""
    stranger.receive_from(scene.writer_)
    scene.wait_for(lambda: f"one more replica that acknowledges: {stranger.sql('SHOW REPLICA STATUS')}",
                   lambda: acknowledging_replicas(scene) == members + 1, 20)


@contextlib.contextmanager
def slave_as_a_bystander(scene):
    scene.run_on("slave1", "pcs", "resource", "update", "mysql", "bystanders=slave1")
    becomes_a_bystander(scene, "the parameter bystanders")
    yield
    scene.run_on("slave1", "pcs", "resource", "update", "mysql", "bystanders=")
    acknowledges_again(scene)


# Who acknowledges

@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, longest=63, stops_writes=ONLY_COPY, lab=BY_SWITCH)
def a_replica_outside_acknowledges(scene):
    """A replica outside the cluster has semi-sync on, and alone gets the last writes before the writer's host is lost: the
    cluster has told of that replica, and nobody is promoted before the writer is back."""
    with outsider(scene) as stranger:
        let_acknowledge(scene, stranger, members=2)
        began = time.monotonic()
        scene.why_says(f"a replica outside the cluster ({stranger.address()}) acknowledges")
        scene.note(f"told after {time.monotonic() - began:.0f} s")
        has_a_doubt(scene, scene.writer_, "gap")  # `why` has it from the term's record, which is written first
        assert "outside the cluster" in scene.show()
        forecasts(scene, "stops", scene.writer_, says="a replica outside the cluster")
        scene.cut_replication(scene.writer_, scene.other, "slave1")
        scene.writes_for(1)
        scene.power(scene.writer_, "off")
        scene.logs(scene.other, "acknowledges commits, so those commits may be missing on every host of the cluster")
        stays_closed(scene, scene.other)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)


@scenario(servers=BOTH, longest=3)
def a_replica_outside_comes_while_a_bystander_is_silent(scene):
    """A replica outside the cluster begins to acknowledge while the writer's agent cannot ask a bystander, and so cannot tell
    which of the two acknowledges: the cluster tells of that replica when the bystander answers again."""
    with slave_as_a_bystander(scene):
        with outsider(scene) as stranger:
            scene.run_on(scene.writer_, "nft", "add table inet cut; add chain inet cut out { type filter hook output priority 0 ; }; "
                         f"add rule inet cut out ip daddr {scene.address('slave1')} tcp dport 3306 drop")
            let_acknowledge(scene, stranger, members=1)
            scene.writes_for(10)  # several monitors of the writer
            scene.heal_replication(scene.writer_)
            scene.why_says(f"a replica outside the cluster ({stranger.address()}) acknowledges", within=30)
        scene.why_is_silent_on("a replica outside the cluster")


@scenario(longest=4)
def the_only_replica_is_killed_while_it_connects(scene):
    """Only the other master acknowledges. Again and again somebody kills its session on the writer, and once more while it
    connects again: each time it gets in, and commits go on."""
    with slave_as_a_bystander(scene):
        kill_connecting_replicas(scene, scene.writer_)


def kill_connecting_replicas(scene, writer):
    kill = "KILL CONNECTION USER mmm_replication"
    for _ in range(40):
        scene.sql(writer, f"{kill}; DO SLEEP({scene.random.uniform(0, 0.03):.4f}); {kill}")  # the moment is the fault
        scene.writes_go_on(30)
    scene.note(f"{scene.lab('logs', writer).count('old session, which kept')} sessions had to be ended by the agent")


@scenario(moves=1, servers=BOTH, longest=40,
          stops_writes="the only replica left is a bystander, which cannot acknowledge")
def a_slave_that_filters(scene):
    """A reporting slave leaves a table out, and alone receives when the writer's host is lost: it has not acknowledged, and the
    other master fetches nothing from it."""
    set_filter = "SET GLOBAL replicate_ignore_table='{}'" if scene.is_mariadb else "CHANGE REPLICATION FILTER REPLICATE_IGNORE_TABLE=({})"
    scene.sql("slave1", f"STOP SLAVE; {set_filter.format('app.audit')}; START SLAVE")
    becomes_a_bystander(scene, "replicate_ignore_table=app.audit")
    strangers = scene.lab("logs", scene.other).count("a replica outside the cluster")
    lose_the_writer_while_only_the_slave_receives(scene, lambda: commits_wait(scene))
    scene.logs(scene.other, "slave1 has acknowledged no transaction that", 5)
    switch_on(scene, scene.writer_)
    scene.writes_go_on()
    assert scene.lab("logs", scene.other).count("a replica outside the cluster") == strangers, "the lost writer is no stranger"
    scene.sql("slave1", f"STOP SLAVE; {set_filter.format('')}")
    scene.run_on(scene.other, "mmm_clone", "slave1", within=300)  # it has executed what nobody acknowledged
    acknowledges_again(scene)


@scenario(moves=1, servers=BOTH, longest=32)
def a_delayed_slave(scene):
    """A slave that is an hour behind on purpose alone receives when the writer's host is lost: it has not acknowledged, nobody
    waits for it, and it follows the next writer with its delay."""
    change_link(scene, "slave1", "MASTER_DELAY=3600")
    becomes_a_bystander(scene, "delayed by 3600 s")
    forecasts(scene, "stops", scene.other, says="slave1 is a bystander")
    lose_the_writer_while_only_the_slave_receives(scene, lambda: commits_wait(scene))
    scene.wait(f"replicates=slave1:{scene.other}")
    assert "SQL_Delay: 3600" in scene.sql("slave1", "SHOW SLAVE STATUS\\G")
    change_link(scene, "slave1", "MASTER_DELAY=0")
    scene.writes_go_on()
    switch_on(scene, scene.writer_)
    acknowledges_again(scene)


@scenario(moves=1, servers=BOTH, longest=14, lab=AVAILABLE, quarantines=True)
def a_delayed_slave_has_the_last_writes(scene):
    """With durability=available only a delayed slave has the last second: the other master takes over, the history names the
    delay, and the slave keeps the writes."""
    change_link(scene, "slave1", "MASTER_DELAY=3600")
    becomes_a_bystander(scene, "delayed by 3600 s")
    lose_the_writer_while_only_the_slave_receives(scene, lambda: scene.writes_for(2))
    scene.wait_for("the loss in the history", lambda: "delayed by 3600 s" in str(last_move(scene)))
    scene.why_says("slave1: quarantined", "its relay log is kept")
    scene.power(scene.writer_, "on")
    scene.wait_back(scene.writer_)
    scene.kept_apart.append("slave1")


@scenario(servers=BOTH, longest=3)
def an_operator_names_a_bystander(scene):
    """The parameter bystanders names the slave, and then no longer: it ceases to acknowledge, and begins again."""
    scene.run_on("slave1", "pcs", "resource", "update", "mysql", "bystanders=slave1")
    becomes_a_bystander(scene, "the parameter bystanders")
    scene.run_on("slave1", "pcs", "resource", "update", "mysql", "bystanders=")
    acknowledges_again(scene)


@scenario(moves=2, servers=BOTH, longest=15, lab=FIVE)
def two_writers_are_lost_in_turn(scene):
    """Five hosts, three masters: the writer's host is lost, and while it is away the next one's. The third master takes over."""
    lost = []

    def next_writer():
        return next((host for host, (_, _, roles) in scene.hosts().items() if f"writer({WRITER_IP})" in roles and host not in lost), None)

    forecasts(scene, "survives", "slave1", "slave2", writer=scene.writer_)
    forecasts(scene, "stops", scene.writer_, "slave2", proof="refused", says="slave2 does not answer and may hold")
    for _ in range(2):
        lost.append(scene.writer())
        scene.power(lost[-1], "off")
        scene.wait(f"writer={scene.wait_for('another writer', next_writer, 90)}")
        scene.writes_go_on()
        scene.wait("settled")
    switch_on(scene, *lost)


# What people do to a server

@scenario(moves=1, servers=(MYSQL,), longest=4)
def read_only_is_persisted(scene):
    """Somebody has typed SET PERSIST read_only=OFF on the writer, whose server is killed later: it starts closed, and why tells
    of the stored value."""
    scene.sql(scene.writer_, "SET PERSIST super_read_only=OFF; SET PERSIST read_only=OFF")
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.wait_back(scene.writer_)
    assert "was writable without being promoted" not in scene.lab("logs", scene.writer_)
    scene.why_says(f"{scene.writer_}: SET PERSIST has stored read_only=OFF", "RESET PERSIST read_only")
    scene.sql(scene.writer_, "RESET PERSIST")
    scene.why_is_silent_on("PERSIST")


@scenario(moves=3, servers=BOTH, longest=5, spoils=True)
def a_second_channel(scene):
    """The slave has a named channel that never ran, and the other master one that feeds it from outside: two moves and a failover
    later both channels are there, the feed runs, and all hosts have what was fed in."""
    def define(node, address):
        source = f"MASTER_HOST='{address}', MASTER_USER='feed', MASTER_PASSWORD='feed'"
        scene.sql(node, f"CHANGE MASTER 'erp' TO {source}, MASTER_USE_GTID=no" if scene.is_mariadb else
                  f"CHANGE MASTER TO {source}, MASTER_AUTO_POSITION=1, MASTER_SSL=1 FOR CHANNEL 'erp'")

    def feed(number):
        source.sql(f"INSERT INTO erp.orders VALUES ({number})")
        for node in scene.nodes:
            scene.wait_for(f"order {number} on {node}", lambda node=node: scene.sql(node, "SHOW DATABASES LIKE 'erp'") and
                           scene.sql(node, "SHOW TABLES FROM erp") and scene.sql(node, "SELECT MAX(id) FROM erp.orders") == str(number), 60)

    with outsider(scene) as source:
        source.sql("CREATE USER feed IDENTIFIED BY 'feed'; GRANT replication SLAVE ON *.* TO feed")
        source.sql("RESET MASTER; CREATE DATABASE erp; CREATE TABLE erp.orders (id INT PRIMARY KEY)")
        for node in ("slave1", scene.other):
            define(node, source.address())
        scene.sql(scene.other, "START SLAVE 'erp'" if scene.is_mariadb else "START REPLICA FOR CHANNEL 'erp'")
        feed(1)
        if scene.is_mariadb:  # the ring brings the feed back, which stops the applier until the agent's next look
            scene.wait_for("the agent to see the feed", lambda: scene.sql(scene.other, "SELECT @@gtid_ignore_duplicates") == "1")
            scene.assert_replicates(scene.other, scene.writer_)
        scene.move_to(scene.other)
        scene.wait(f"replicates=slave1:{scene.other}")
        feed(2)
        scene.move_to(scene.writer_)
        feed(3)
        scene.kill(scene.writer_)
        scene.wait(f"writer={scene.other}")
        scene.wait_back(scene.writer_)
        feed(4)
        assert "erp" in scene.sql("slave1", "SHOW ALL SLAVES STATUS" if scene.is_mariadb else "SHOW REPLICA STATUS")
        scene.sql(scene.other, "STOP SLAVE 'erp'" if scene.is_mariadb else "STOP REPLICA FOR CHANNEL 'erp'")
        scene.why_is_silent_on("a named replication channel is running")


@scenario(moves=1, servers=(MYSQL,), longest=4, spoils=True)
def a_dump_sets_gtid_purged(scene):
    """A dump of another server is loaded on the writer, with the head that mysqldump writes: the cluster tells at once, refuses a
    move, and moves when the replicas are cloned."""
    scene.sql(scene.writer_, f"SET SESSION sql_log_bin=0; SET GLOBAL gtid_purged='+{OTHER_SERVERS_DUMP}'; "
                             "CREATE TABLE app.imported (id INT PRIMARY KEY)")
    for node in (scene.other, "slave1"):
        scene.why_says(f"{node} lacks {OTHER_SERVERS_DUMP}", f"mmm_clone {node}", within=20)
    reply = scene.shell("slave1", f"mmm_control move_role writer {scene.other} 2>&1 || true")
    assert "GTID_PURGED" in reply and scene.writer() == scene.writer_, reply
    for node in (scene.other, "slave1"):
        scene.follow_advice(node)
    scene.why_is_silent_on("GTID_PURGED")
    scene.move_to(scene.other)


@scenario(servers=BOTH, longest=3, lab=AVAILABLE, spoils=True)
def the_writers_log_is_reset(scene):
    """Somebody types RESET MASTER on the writer: the cluster tells that its log continues no replica, and both are cloned."""
    scene.writes_for(10)
    scene.stop_clients()
    reset = "STOP REPLICA; RESET MASTER" + ("; STOP REPLICA; SET GLOBAL gtid_slave_pos=''" if scene.is_mariadb else "")
    scene.replica_sql(scene.writer_, reset)
    scene.why_says(f"{scene.other} has transactions of the writer that are no longer in the writer's binary log", within=20)
    reply = scene.shell("slave1", f"mmm_control move_role writer {scene.other} 2>&1 || true")
    assert "ERROR" in reply and scene.writer() == scene.writer_, reply
    for node in (scene.other, "slave1"):
        scene.follow_advice(node)
    scene.why_is_silent_on("no longer in the writer's binary log")
    scene.start_client()


@scenario(moves=1, servers=BOTH, longest=3, lab=AVAILABLE, spoils=True)
def all_logs_are_reset_by_hand(scene):
    """A DBA resets the binary logs of all hosts, and writes to the writer in between. The replicas lack nothing in the end, and
    mmm_control compare ends the warning about reused GTIDs without a clone."""
    replicas = (scene.other, "slave1")
    reset = "STOP REPLICA; RESET MASTER; STOP REPLICA; " + ("SET GLOBAL gtid_slave_pos=''" if scene.is_mariadb else "RESET REPLICA")
    scene.writes_for(10)
    scene.stop_clients()
    scene.sql(scene.writer_, "CREATE TABLE app.before_reset (id INT PRIMARY KEY)")
    for node in replicas:
        scene.wait_for(f"the table on {node}", lambda node=node: scene.sql(node, "SHOW TABLES FROM app LIKE 'before_reset'"))
        scene.replica_sql(node, "STOP REPLICA")
    scene.replica_sql(scene.writer_, reset)
    scene.sql(scene.writer_, "INSERT INTO app.before_reset VALUES (1)")
    for node in replicas:
        scene.why_says(node, "has used the same GTIDs for new transactions")
    for node in replicas:
        scene.replica_sql(node, f"{reset}; START REPLICA")
        scene.wait_for(f"the row on {node}", lambda node=node: scene.sql(node, "SELECT id FROM app.before_reset"))
    scene.replica_sql(scene.writer_, "START REPLICA")
    scene.run_on(scene.writer_, "mmm_control", "--strict", "compare")
    scene.why_is_silent_on("binary log")
    for node in replicas:  # the result "equal" would count as left behind
        scene.run_on(node, "pcs", "node", "attribute", node, "mmm-compared-mysql=")
    scene.start_client()
    scene.move_to(scene.other)
    scene.writes_go_on()


CERTIFICATES = """mkdir -p /etc/mysql/tls && cd /etc/mysql/tls && cat > ca.pem <<END && cat > ca-key.pem <<END2 &&
{ca}
END
{key}
END2
openssl req -newkey rsa:2048 -nodes -subj /CN={address} -keyout key.pem -out new.csr 2>/dev/null &&
echo subjectAltName=IP:{address}$(printf ,IP:192.168.0.%s 70 71 72 73) > names &&
openssl x509 -req -in new.csr -days 30 -CA ca.pem -CAkey ca-key.pem -CAcreateserial -extfile names -out cert.pem 2>/dev/null &&
chown mysql *.pem && printf '[mysqld]\\nssl_ca=%s/ca.pem\\nssl_cert=%s/cert.pem\\nssl_key=%s/key.pem\\n' $PWD $PWD $PWD \\
    > "$(dirname ../*/zz-mmm.cnf)/zzz-tls.cnf"
"""
TLS_FILES = {"CA": "/etc/mysql/tls/ca.pem", "CERT": "/etc/mysql/tls/cert.pem", "KEY": "/etc/mysql/tls/key.pem"}


def give_certificates(scene):
    """One authority, a certificate for each host's address and the floating ones, and servers that have started with them."""
    scene.shell("slave1", "cd /tmp && openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=site -keyout ca-key.pem "
                          "-out ca.pem 2>/dev/null")
    authority = {name: scene.shell("slave1", f"cat /tmp/{file}").strip() for name, file in (("ca", "ca.pem"), ("key", "ca-key.pem"))}
    for node in ("slave1", scene.other, scene.writer_):
        scene.shell(node, CERTIFICATES.format(address=scene.address(node), **authority))
        scene.run_on(node, "pcs", "node", "standby", node)
        scene.wait(f"mysqld={node}:down")
        scene.run_on(node, "pcs", "node", "unstandby", node)
        scene.wait_back(node)
        scene.wait("settled")


def demand_certificate(scene, account, kind="X509"):
    writer = scene.writer()
    for host in scene.sql(writer, f"SELECT host FROM mysql.user WHERE user='{account}' AND host <> 'localhost'").split():
        scene.sql(writer, f"ALTER USER {account}@'{host}' REQUIRE {kind}")


def has_verified_link(scene, node):
    status = scene.sql(node, "SHOW SLAVE STATUS\\G")
    return all(line in status for line in (f"_SSL_Cert: {TLS_FILES['CERT']}", "_SSL_Verify_Server_Cert: Yes"))


def replicate_with_certificates(scene):
    give_certificates(scene)
    files = ", ".join(f"MASTER_SSL_{name}='{path}'" for name, path in TLS_FILES.items())
    writer, other = scene.masters()
    scene.wait(f"replicates={writer}:{other}")
    for node in scene.nodes:
        change_link(scene, node, f"MASTER_SSL=1, {files}, MASTER_SSL_VERIFY_SERVER_CERT=1")
    demand_certificate(scene, "mmm_replication")
    return writer, other


@scenario(moves=1, servers=BOTH, longest=29, spoils=True)
def waiting_commits_are_freed_over_tls(scene):
    """Replication's account demands a certificate, and only the other master acknowledges. It receives a commit without
    acknowledging it, and on MariaDB its sessions are killed while they connect: commits go on."""
    writer, other = replicate_with_certificates(scene)
    with slave_as_a_bystander(scene):
        for _ in range(3):
            scene.replica_sql(other, "STOP REPLICA; SET GLOBAL rpl_semi_sync_slave_enabled = 0; START REPLICA")
            scene.sql(writer, "CREATE DATABASE acknowledged; DROP DATABASE acknowledged")
            scene.writes_go_on()
        if scene.is_mariadb:
            kill_connecting_replicas(scene, writer)


@scenario(moves=4, servers=BOTH, longest=14, spoils=True)
def replication_logs_in_with_a_certificate(scene):
    """The DBA has given each link a certificate and verification, which the account demands: the links keep both over a move and
    a failover. Then the parameters name the files, and the agent's account demands a certificate, too."""
    writer, other = replicate_with_certificates(scene)
    scene.kill(writer)  # the next writer forgets its source
    scene.wait(f"writer={other}")
    scene.run_on(other, "pcs", "node", "standby", writer)
    # The agent tries its logins every 30 s.
    scene.stays(35, "a writer without a source logs in with its certificate",
                lambda: "login:" not in (scene.attribute(other, "mmm-doubts-mysql") or ""))
    scene.run_on(other, "pcs", "node", "unstandby", writer)
    scene.wait_back(writer)
    scene.move_to(writer)
    scene.wait("settled")
    assert has_verified_link(scene, other) and has_verified_link(scene, "slave1")
    scene.run_on(writer, "pcs", "resource", "update", "mysql", *(f"tls_{name.lower()}={path}" for name, path in TLS_FILES.items()))
    scene.wait("settled")
    demand_certificate(scene, "mmm_agent")
    scene.move_to(other)
    scene.wait("settled")
    assert has_verified_link(scene, writer) and has_verified_link(scene, "slave1")
    demand_certificate(scene, "mmm_agent", "NONE")
    scene.run_on(writer, "pcs", "resource", "update", "mysql", *(f"tls_{name.lower()}=" for name in TLS_FILES))


@scenario(servers=BOTH, longest=3)
def a_transaction_is_skipped(scene):
    """An applier stops at a duplicate key, after a FLUSH on the other master: why advises no skip, and the manual's statements skip it."""
    scene.sql(scene.writer_, "DROP TABLE IF EXISTS app.skip; CREATE TABLE app.skip (id INT PRIMARY KEY)")
    scene.wait_for("the table", lambda: scene.sql("slave1", "SHOW TABLES FROM app LIKE 'skip'"))
    opening = "" if scene.is_mariadb else "SET GLOBAL super_read_only=0; "
    if scene.is_mariadb:
        scene.sql(scene.other, "FLUSH PRIVILEGES")
        scene.wait_for("a second domain", lambda: "," in scene.sql("slave1", "SELECT @@global.gtid_slave_pos"))
    scene.sql("slave1", f"{opening}SET sql_log_bin=0; INSERT INTO app.skip VALUES (1)")
    scene.sql(scene.writer_, "INSERT INTO app.skip VALUES (1)")
    assert "skip" not in scene.why_says("slave1: ", "applier error 1062").partition("Next: ")[2]
    manual = (pathlib.Path(__file__).parents[2] / "docs" / "troubleshooting.md").read_text(encoding="utf-8")
    advice = re.search(rf"(?m)^\| {'MariaDB' if scene.is_mariadb else 'MySQL'} \| (.*) \|$", manual)[1]
    gtid = re.search(r"transaction '([^']+)'", scene.sql("slave1", "SHOW SLAVE STATUS\\G"))
    for statements in re.findall("`(.*?)`", advice):
        scene.replica_sql("slave1", statements.replace("GTID OF THE ERROR", gtid[1] if gtid else ""))
        scene.wait("state=slave1:ONLINE")


@scenario(servers=BOTH, longest=3)
def what_the_promise_rests_on_is_watched(scene):
    """Somebody makes commits unsafe on a running server: why and the metrics tell without a preflight, and forget it again."""
    scene.sql(scene.other, "SET GLOBAL sync_binlog=0")
    scene.why_says(f'{scene.other}: sync_binlog is "0"')
    has_a_doubt(scene, scene.other, "risk")
    scene.sql(scene.other, "SET GLOBAL sync_binlog=1")
    scene.why_is_silent_on("sync_binlog")


@scenario(moves=1, servers=BOTH, longest=20)
def a_promotion_waits(scene):
    """The writer's host is lost while the candidate does not reach the slave's server: as long as the promotion waits for the slave,
    show gives the candidate no writer's role and its own state, and why calls no server open."""
    scene.run_on(scene.other, "nft", "add table inet cut; add chain inet cut out { type filter hook output priority 0 ; }; "
                 f"add rule inet cut out ip daddr {scene.address('slave1')} tcp dport 3306 drop")
    before = scene.lab("logs", scene.other).count("the promotion is waiting")
    scene.power(scene.writer_, "off")
    scene.logs(scene.other, "the promotion is waiting", before=before)
    _, state, roles = scene.hosts()[scene.other]
    why = scene.control("why", node=scene.other)
    assert state != "HARD_OFFLINE" and f"writer({WRITER_IP})" not in roles, scene.show()
    assert "is being promoted" in why and "writable" not in why and "is the writer" not in why, why
    scene.heal_replication(scene.other)
    scene.wait(f"writer={scene.other}")
    switch_on(scene, scene.writer_)


# Losses that nothing told of

@scenario(moves=Either(0, 1, FIRST_READY), servers=(MARIADB,), longest=42, stops_writes=ONLY_COPY)
def start_slave_while_the_writer_is_lost(scene):
    """The slave alone has acknowledged, and has not applied. The writer's host is lost, and somebody restarts the slave's
    replication, which drops its relay log: nobody is promoted before the writer is back."""
    scene.sql("slave1", "STOP SLAVE SQL_THREAD")
    scene.cut_replication(scene.writer_, scene.other)
    scene.writes_for(0.5)
    scene.power(scene.writer_, "off")
    scene.sql("slave1", "STOP SLAVE; START SLAVE")
    scene.logs(scene.other, "slave1 may lack transactions that it acknowledged", 30)
    stays_closed(scene, scene.other)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)


@scenario(servers=BOTH, longest=71, stops_writes=ONLY_COPY, moves=Either(0, 1, FIRST_READY))
def the_writer_is_shut_down_while_commits_wait(scene):
    """No replica receives, and somebody shuts the writer's server down, which tells the waiting clients that their commits are
    done: the next writer has them."""
    scene.cut_replication(scene.writer_, scene.other, "slave1")
    commits_wait(scene)
    scene.signal(scene.writer_, "TERM", "mysqld", "mariadbd")
    scene.logs(scene.other, "was shut down outside the cluster", 90)
    scene.heal_replication(scene.writer_)
    scene.wait_back(scene.writer_)
    scene.writes_go_on(120)


@scenario(moves=ANY, servers=BOTH, longest=150)
def a_power_cut_right_after_a_move(scene):
    """Within two seconds of a planned move the power of the new writer's host is cut, or that of all hosts."""
    victims = scene.random.choice(([scene.other], [scene.other], [scene.other, scene.writer_, "slave1"]))
    moment = scene.random.uniform(0, 2) * scene.random.random()  # most often while the move is fresh
    scene.note(f"{' '.join(victims)} after {moment:.2f} s")
    with scene.beside(PROGRAM, "exec", "slave1", "--", "mmm_control", "move_role", "writer", scene.other):
        open_mark = scene.root(scene.writer_, "/run/mmm-ha/mysql-mysql.open")
        wait_until(lambda: not os.path.exists(open_mark), "the demotion", 30, interval=0.002, error=LabError)
        time.sleep(moment)  # the moment is the fault
        for node in victims:
            scene.power(node, "off")
    if len(victims) == 1:
        scene.wait(f"writer={scene.writer_}", 90)
        scene.writes_go_on()
    switch_on(scene, *reversed(victims))
    scene.writes_go_on(120)
    scene.run_on("slave1", "pcs", "resource", "clear", "mysql-clone")  # mmm_control may have lost its power; its constraint expires


@scenario(servers=(MARIADB,), longest=3)
def a_quarantine_outlasts_a_boot(scene):
    """Somebody has written to the slave, whose host then boots and cannot compare its data with the writer's."""
    scene.sql("slave1", "CREATE DATABASE by_hand")
    scene.why_says("slave1: quarantined")
    scene.cut_replication(scene.writer_, "slave1")
    scene.power("slave1", "off")
    scene.wait("node=slave1:fenced")
    scene.power("slave1", "on")
    scene.wait("mysqld=slave1:up")
    scene.why_says("slave1: quarantined", "by_hand")
    scene.heal_replication(scene.writer_)
    scene.kept_apart.append("slave1")
