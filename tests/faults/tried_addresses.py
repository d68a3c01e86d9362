# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What only a try shows: new clients are refused, or the next writer would not serve them."""
import contextlib
import json
import re
import shlex
import shutil
import subprocess

from faults.network import accept_in_node, reject_in_node
from faults.scenario import BOTH, LOSSLESS, MYSQL, scenario
from faults.scene import LabError
from support.lab_cluster import PROGRAM, WRITER_IP, accounts_of

CLIENT_FILE = "/etc/mmm-ha/client.cnf"


def wait_for_tries(scene, node, name):
    """A try counts from its first success on."""
    scene.wait_for(f"{node} to try {name}",
                   lambda: name in scene.shell(node, "cat /run/mmm-ha/mysql-mysql.tried || true"))


@contextlib.contextmanager
def an_account_like_the_applications(scene, *more_lines):
    """The other master tries it, as the manual says."""
    scene.sql(scene.writer_, "CREATE TABLE app.heartbeat (id INT PRIMARY KEY, at DATETIME); "
                             "CREATE USER canary IDENTIFIED BY 'Canary-4711'; "
                             "GRANT INSERT, DELETE ON app.heartbeat TO canary")
    lines = ("[client]", "user=canary", "password=Canary-4711", "database=app",
             "statement=REPLACE INTO heartbeat VALUES (1, NOW())", *more_lines)
    scene.shell(scene.other, "sed -i /^client-/d /run/mmm-ha/mysql-mysql.tried; umask 077; "
                             f"printf '%s\\n' {shlex.join(lines)} >{CLIENT_FILE}")
    wait_for_tries(scene, scene.other, "client-")
    yield
    scene.shell(scene.other, f"rm {CLIENT_FILE}")
    scene.sql(scene.writer(), "DROP USER canary; DROP TABLE app.heartbeat")


def is_critical(scene, code, *words):
    scene.wait_for(f"the critical finding {code} {words}", lambda: any(
        each["level"] == "critical" for each in scene.findings(code, *words)), 60)


def is_one_finding(scene, words, seconds):
    """For so long, in which all checks have met the fault, it is one short finding that quotes the server once."""
    def warnings():
        text = scene.shell("slave1", "COLUMNS=80 mmm_control status; true").partition("Warnings:\n")[2]
        return [each for each in re.split(r"(?m)^  (?=\S)", text) if each and "stood still" not in each]

    def is_one():
        found = warnings()
        return len(found) == 1 and len(found[0].splitlines()) <= 8 and " ".join(found[0].split()).count(words) == 1
    scene.wait_for(lambda: f"one finding with {words}: {warnings()}", is_one, 90)
    scene.stays(seconds, f"one finding with {words}", lambda: is_one() or scene.note(str(warnings())))
    scene.note(warnings()[0])


@scenario(moves=1, servers=BOTH, longest=25)
def the_writer_refuses_new_clients_in_many_ways(scene):
    """Settings, the account and triggers refuse new clients: status quotes the server once, and a switchover helps."""
    writer = scene.writer_
    read_only = "tx_read_only" if scene.is_mariadb else "transaction_read_only"
    trigger = ("CREATE TRIGGER app.unheard_of BEFORE INSERT ON app.heartbeat FOR EACH ROW "
               "SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = {}, MESSAGE_TEXT = '{}'")
    refusals = (
        ("SET GLOBAL init_connect = 'DO no_such_function()'", "SET GLOBAL init_connect = ''", "command failed"),
        ("ALTER USER canary ACCOUNT LOCK", "ALTER USER canary ACCOUNT UNLOCK", "is locked"),
        ("ALTER USER canary IDENTIFIED BY 'Other-4711'", "ALTER USER canary IDENTIFIED BY 'Canary-4711'", "denied"),
        ("ALTER USER canary WITH MAX_UPDATES_PER_HOUR 1",
         "ALTER USER canary WITH MAX_UPDATES_PER_HOUR 0", "max_updates"),
        ("REVOKE INSERT ON app.heartbeat FROM canary", "GRANT INSERT ON app.heartbeat TO canary", "command denied"),
        ("RENAME TABLE app.heartbeat TO app.gone", "RENAME TABLE app.gone TO app.heartbeat", "doesn't exist"),
        (trigger.format(31337, "words that nobody has seen"), "DROP TRIGGER app.unheard_of", "nobody has seen"),
        (trigger.format(9, "Access denied by the firewall"), "DROP TRIGGER app.unheard_of", "firewall"))
    with an_account_like_the_applications(scene):
        for refuse, allow, words in refusals:
            scene.sql(writer, refuse)
            is_critical(scene, "writes_failing", words)
            is_one_finding(scene, words, 3)
            scene.sql(writer, allow)
            scene.finds_no_more("writes_failing", 120)  # a wrong password is tried more and more rarely
    scene.sql(writer, f"SET GLOBAL {read_only} = ON")
    is_critical(scene, "writes_failing", "READ ONLY", f"mmm_control switchover {scene.other}")
    is_one_finding(scene, "READ ONLY", 10)
    assert scene.writer() == writer, "the writer stays without an order"
    scene.move_to(scene.other)
    scene.finds_no_more("writes_failing")
    scene.writes_go_on()
    scene.sql(writer, f"SET GLOBAL {read_only} = OFF")


@scenario(servers=BOTH, longest=3)
def the_writer_refuses_the_clusters_accounts(scene):
    """The agent's account, then that of replication, is locked on the writer: many checks fail, with one finding."""
    for user in ("mmm_agent", "mmm_replication"):
        scene.sql(scene.writer_, f"SET sql_log_bin = 0; ALTER USER {accounts_of(user)} ACCOUNT LOCK")
        is_one_finding(scene, "is locked", 45)
        scene.sql(scene.writer_, f"SET sql_log_bin = 0; ALTER USER {accounts_of(user)} ACCOUNT UNLOCK")
        scene.why_is_silent_on("is locked")


@scenario(servers=BOTH, longest=89)
def the_tried_statement_waits_for_a_replica(scene):
    """No replica can log in for 30 s, so commits wait: the tries of the `statement` do not pile up on the writer."""
    def sessions(user):
        return scene.sql(scene.writer_, f"SELECT id FROM information_schema.processlist WHERE user = '{user}'").split()

    def set_account(word):
        scene.sql(scene.writer_, f"SET sql_log_bin = 0; ALTER USER {accounts_of('mmm_replication')} ACCOUNT {word}")
    usual = scene.sql(scene.writer_, "SELECT @@max_connections")
    scene.sql(scene.writer_, "SET GLOBAL max_connections = 3000")  # the lab's client leaves each waiting commit behind
    with an_account_like_the_applications(scene):
        set_account("LOCK")
        scene.sql(scene.writer_, ";".join(f"KILL {session}" for session in sessions("mmm_replication")))
        scene.wait_for("a try that waits", lambda: scene.sql(
            scene.writer_, "SELECT id FROM information_schema.processlist WHERE user = 'canary' AND time > 2"))
        scene.stays(30, "few sessions of the tries", lambda: len(sessions("canary")) <= 3)
        scene.finds("commits_wait")
        set_account("UNLOCK")
        scene.writes_go_on()
        scene.finds_no_more("writes_failing")
    scene.sql(scene.writer_, f"SET GLOBAL max_connections = {usual}")


@scenario(moves=1, servers=BOTH, longest=4, restarts=1)
def the_writer_can_start_no_thread(scene):
    """The writer's server lets nobody in, not even the agent: status quotes it, and its advice brings a failover."""
    writer = scene.writer_
    scene.sql(writer, "SET GLOBAL thread_cache_size = 0; FLUSH LOCAL THREADS" if scene.is_mariadb
              else "SET GLOBAL thread_cache_size = 0")
    scene.shell(writer, "setpriv --reuid=mysql --regid=mysql --clear-groups "
                        "prlimit --nproc=1: --pid $(pidof mariadbd mysqld)")
    is_critical(scene, "writes_failing", "thread", f"mmm_control switchover --now {scene.other}")
    is_one_finding(scene, "new thread", 20)
    scene.note(scene.control("switchover", "--now", scene.other))
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.wait_back(writer)


@scenario(longest=3)
def a_firewall_closes_only_the_floating_addresses(scene):
    """New connections to the writer's address are rejected, and then those to a reader address: status names each."""
    reader = scene.readers_of("slave1")[0].removeprefix("reader(").removesuffix(")")
    for node, address in ((scene.other, WRITER_IP), ("slave1", WRITER_IP), (scene.other, reader)):
        wait_for_tries(scene, node, address)
    reject = "ip daddr {} tcp dport 3306 tcp flags syn reject with tcp reset"
    reject_in_node(scene, scene.writer_, ("input", reject.format(WRITER_IP)), fault="firewall")
    is_critical(scene, "writer_address", WRITER_IP)
    accept_in_node(scene, scene.writer_)
    scene.finds_no_more("writer_address")
    reject_in_node(scene, "slave1", ("input", reject.format(reader)), fault="firewall")
    scene.finds("address_down", reader)
    accept_in_node(scene, "slave1")


@scenario(lab=(*LOSSLESS, "--param", "max_backlog=30"), servers=BOTH, longest=3)
def reads_queue_behind_an_alter_on_the_slave(scene):
    """A report holds up an ALTER on the slave: no alarm until reads wait too, and status names the report."""
    scene.sql(scene.writer_, "CREATE TABLE app.orders (id INT PRIMARY KEY)")
    scene.wait_for("the table", lambda: scene.sql("slave1", "SHOW TABLES FROM app LIKE 'orders'"))
    with scene.session("slave1", "BEGIN; SELECT * FROM app.orders; DO SLEEP(600)"):
        report = scene.wait_for("the report", lambda: scene.sql(
            "slave1", "SELECT id FROM information_schema.processlist WHERE info = 'DO SLEEP(600)'"))
        scene.sql(scene.writer_, "ALTER TABLE app.orders ADD note INT")
        scene.stays(15, "no alarm while no client waits", lambda: not scene.findings("writes_blocked"))
        with scene.session("slave1", "SELECT * FROM app.orders"):
            scene.finds("writes_blocked", "slave1", f"session {report} of ")
            scene.finds("replication_lag", "slave1", f"session {report} of ", within=90)
            scene.sql("slave1", f"KILL {report}")
    scene.sql(scene.writer_, "DROP TABLE app.orders")


@scenario(moves=2, longest=21, spoils=True)
def the_candidate_has_no_link_to_the_clients(scene):
    """The writer's address has its own cable. Without it no failover is promised; with it the host is tried again."""
    def switch(*words):
        subprocess.run(["ip", "-n", f"mmm-lab.{scene.lab_name}.switch", "link", *words], check=True, timeout=15)
    for node in scene.nodes:
        switch("add", f"l-{node}", "type", "veth", "peer", "name", "lan0", "netns", f"mmm-lab.{scene.lab_name}.{node}")
        switch("set", f"l-{node}", "master", f"br-{scene.lab_name}", "up")
        scene.shell(node, "echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore; ip link set lan0 up")

    def update(address, card, timeout):
        scene.shell("slave1", f"pcs resource update writer ip={address} nic={card} meta failure-timeout={timeout} && "
                              "crm_resource --wait --timeout 60")
        scene.writes_go_on()
    usual = scene.shell("slave1", "crm_resource -r writer --meta -g failure-timeout").strip()
    update(f"{WRITER_IP}/32", "lan0", "1h")
    switch("set", f"l-{scene.writer_}", "down")
    scene.wait(f"writer={scene.other}")
    scene.finds("failover_stops", scene.writer_, "lan0", "has no link")
    switch("set", f"l-{scene.writer_}", "up")
    scene.wait_for("the end of the address's failure", lambda: "writer" not in scene.shell(
        "slave1", "crm_mon -1 --include=none,failcounts"), 10)
    scene.finds_no_more("failover_stops")
    scene.move_to(scene.writer_)
    update(WRITER_IP, "", usual)


@scenario(servers=BOTH, longest=3)
def the_application_could_not_log_in_on_the_candidate(scene):
    """The other master lacks an account that is in use, and then refuses client.cnf: no failover is promised."""
    scene.sql(scene.writer_, "SET sql_log_bin = 0; CREATE USER shop IDENTIFIED BY 'Shop-4711'")
    with scene.beside(PROGRAM, "exec", "slave1", "--", "env", "MYSQL_PWD=Shop-4711",
                      "mysql", "--no-defaults", "-h", WRITER_IP, "-u", "shop", "-e", "DO SLEEP(600)"):
        scene.finds("failover_stops", "shop@%", within=90)
    scene.sql(scene.writer_, "SET sql_log_bin = 0; DROP USER shop")
    scene.finds_no_more("failover_stops", within=60)
    with an_account_like_the_applications(scene):
        scene.sql(scene.other, "SET GLOBAL init_connect = 'DO no_such_function()'")
        scene.finds("failover_stops", "client.cnf")
        scene.sql(scene.other, "SET GLOBAL init_connect = ''")
        scene.finds_no_more("failover_stops")


@scenario(servers=(MYSQL,), longest=3)
def the_masters_have_different_rsa_keys(scene):
    """The keys differ: the plan says so, and status warns once client.cnf names the writer's key."""
    shutil.copy(scene.root(scene.writer_, "/var/lib/mysql/public_key.pem"), scene.root(scene.other, "/run/writer.pem"))
    scene.shell(scene.other, "cd /var/lib/mysql; rm private_key.pem public_key.pem")
    scene.control("restart", scene.other)
    scene.why_says(scene.other, "RSA key")
    if "RSA key" not in scene.control("plan", "move_role", "writer", scene.other) or scene.findings("failover_stops"):
        raise LabError(f"keys that may harm nobody are no remark: {json.dumps(scene.status())}")
    with an_account_like_the_applications(scene, "server-public-key-path=/run/writer.pem"):
        scene.finds("failover_stops", "RSA key", "copy private_key.pem and public_key.pem", within=90)
    for key in ("/var/lib/mysql/private_key.pem", "/var/lib/mysql/public_key.pem"):
        shutil.copyfile(scene.root(scene.writer_, key), scene.root(scene.other, key))
    scene.control("restart", scene.other)
