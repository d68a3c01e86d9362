# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Troubles that would show only at the next failover, and that the hosts find before."""
import re

from faults.everyday.accounts import REPLICATION
from faults.everyday.settings import switch
from faults.scenario import BOTH, LOSSLESS, MARIADB, MYSQL, scenario

ACCOUNT = ", ".join(REPLICATION)


def only_on(scene, node, statements):
    """Past the binary log, and past super_read_only."""
    opened = not scene.is_mariadb and node != scene.writer()
    scene.sql(node, f"{'SET GLOBAL super_read_only = 0; ' * opened}SET sql_log_bin = 0; {statements}{'; SET GLOBAL super_read_only = 1' * opened}")


def with_password(password):
    return ", ".join(f"{account} IDENTIFIED BY '{password}'" for account in REPLICATION)


def password_of_replication(scene):
    return scene.shell("slave1", "sed -n '/^.mmm_replication]/,$s/^password *= *//p' /etc/mmm-ha/credentials.cnf | head -1").strip().strip('"')


def has_metric(scene, sample):
    scene.wait_for(f"the metric {sample}", lambda: re.search(sample, scene.run_on("slave1", "mmm_metrics")), 45)


@scenario(moves=1, servers=BOTH, longest=3)
def the_replication_password_expires(scene):
    """The links that stand notice nothing. why, plan and the metrics name the account, and no switchover goes there. A password that
    will expire is named with its date."""
    only_on(scene, scene.other, f"ALTER USER {ACCOUNT} PASSWORD EXPIRE")
    scene.note(scene.why_says("slave1", f"login to {scene.other} as mmm_replication", within=60))
    scene.why_says(scene.other, "the password of mmm_replication@192.168.0.65 has expired")
    has_metric(scene, r'mmm_host_failed_logins{.*host="slave1"} 1')
    scene.wait_for("a lower score", lambda: int(scene.attribute(scene.other, "master-mysql")) <= 375)
    assert f"slave1 cannot log in to {scene.other}" in scene.shell("slave1", f"mmm_control plan lose {scene.writer_} || true")
    assert re.search("^ERROR: .*as mmm_replication", scene.control("move_role", "writer", scene.other))
    assert not scene.not_online() and scene.writer() == scene.writer_

    only_on(scene, scene.other, f"ALTER USER {with_password(password_of_replication(scene))} PASSWORD EXPIRE INTERVAL 9 DAY")
    scene.why_is_silent_on("login to")
    scene.note(scene.why_says(scene.other, "the password of mmm_replication@192.168.0.65 expires on 20"))
    has_metric(scene, r'mmm_host_expiry_timestamp_seconds{.*kind="password",name="mmm_replication@192.168.0.65"} \d{10}')
    only_on(scene, scene.other, f"ALTER USER {ACCOUNT} PASSWORD EXPIRE NEVER")
    scene.move_to(scene.other)
    scene.why_is_silent_on("the password of")


@scenario(moves=1, servers=(MARIADB,), lab=(*LOSSLESS, "--nodes", "M1,M2,M3,slave1", "--masters", "M1,M2,M3"),
          longest=4)
def the_master_that_takes_logins_is_chosen(scene):
    """Of two candidates the better one has a locked replication account. The other one takes over."""
    writer = scene.writer()
    first, second = (master for master in ("M1", "M2", "M3") if master != writer)
    only_on(scene, first, f"ALTER USER {ACCOUNT} ACCOUNT LOCK")
    scene.wait_for("a lower score", lambda: int(scene.attribute(first, "master-mysql")) <= 375, 120)
    scene.kill(writer)
    scene.wait(f"writer={second}")
    scene.writes_go_on()
    only_on(scene, first, f"ALTER USER {ACCOUNT} ACCOUNT UNLOCK")
    scene.wait_back(writer)


@scenario(moves=0, servers=(MARIADB,), longest=3)
def a_wrong_password_locks_no_account(scene):
    """The slave's replication account has another password, and four wrong ones would lock it. Each master tries once, and again
    when the account has changed."""
    before = switch(scene, "slave1", max_password_errors=4)
    only_on(scene, "slave1", f"ALTER USER {with_password('another-one')}")
    scene.why_says("login to slave1 as mmm_replication", "Access denied", "(tried from M1, M2)", within=90)
    tries_no_more(scene, "slave1")
    only_on(scene, "slave1", f"ALTER USER {with_password(password_of_replication(scene))}")
    scene.why_is_silent_on("login to")
    switch(scene, "slave1", **before)


def tries_no_more(scene, node):
    def denied():
        return int(scene.sql(node, "SHOW GLOBAL STATUS LIKE 'Access_denied_errors'").split()[1])
    scene.writes_for(40)  # the host publishes the change of its accounts, which allows one more try
    count = denied()
    scene.stays(45, "no further login with the wrong password", lambda: denied() == count)


@scenario(moves=0, servers=(MARIADB,), longest=3)
def a_wrong_password_of_the_agent_is_not_repeated(scene):
    """The agent's account on the other master has another password for the other hosts. No check of theirs repeats its login."""
    accounts = [f"mmm_agent@'{scene.address(node)}'" for node in (scene.writer_, "slave1")]
    hashed = scene.sql(scene.other, "SELECT Password FROM mysql.user WHERE User = 'mmm_agent' LIMIT 1")
    only_on(scene, scene.other, "ALTER USER " + ", ".join(f"{each} IDENTIFIED BY 'another-one'" for each in accounts))
    scene.why_says(f"login to {scene.other} as mmm_agent", "Access denied", within=90)
    tries_no_more(scene, scene.other)
    only_on(scene, scene.other, "ALTER USER " + ", ".join(f"{each} IDENTIFIED BY PASSWORD '{hashed}'" for each in accounts))
    scene.why_is_silent_on("login to")


@scenario(moves=0, servers=(MARIADB,), longest=3)
def a_firewall_drops_new_connections(scene):
    """Only new connections from the slave to the other master are dropped."""
    scene.shell(scene.other, "nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; }; "
                             f"add rule inet wall in ip saddr {scene.address('slave1')} tcp dport 3306 tcp flags syn drop'")
    scene.note(scene.why_says("slave1: ", f"login to {scene.other}", "firewalls", within=90))
    scene.shell(scene.other, "nft delete table inet wall")
    scene.why_is_silent_on("login to")


@scenario(moves=1, servers=BOTH, longest=31)
def the_other_master_skips_errors(scene):
    """Its applier leaves out an acknowledged UPDATE of a row that it lacks. why names the setting, and when the writer's server dies
    the other master does not take over with the wrong rows."""
    scene.sql(scene.writer_, "CREATE TABLE app.stock (id INT PRIMARY KEY, n INT); INSERT INTO app.stock VALUES (1, 0), (2, 0)")
    scene.wait_for("the rows", lambda: scene.sql(scene.other, "SHOW TABLES FROM app LIKE 'stock'") and
                   scene.sql(scene.other, "SELECT COUNT(*) FROM app.stock") == "2")
    switch(scene, scene.other, slave_exec_mode="'IDEMPOTENT'")
    only_on(scene, scene.other, "DELETE FROM app.stock WHERE id = 1")
    scene.sql(scene.writer_, "UPDATE app.stock SET n = 7")
    scene.note(scene.why_says(scene.other, "slave_exec_mode=IDEMPOTENT", "cannot take over without data loss"))
    assert "_exec_mode is" in scene.shell(scene.other, "crm_resource --resource mysql --validate=10 2>&1 || true")
    scene.kill(scene.writer_)
    scene.writes_go_on(120)
    assert scene.sql(scene.writer(), "SELECT GROUP_CONCAT(n) FROM app.stock") == "7,7"
    switch(scene, scene.other, slave_exec_mode="'STRICT'")
    scene.sql(scene.writer_, "DROP TABLE app.stock")
    scene.wait_back(scene.writer_)
    scene.move_to(scene.other)


@scenario(moves=0, servers=BOTH, longest=3)
def a_statement_with_a_password_fails_on_the_slave(scene):
    """The server's error quotes the statement. The error's number leaves the host, and the password does not."""
    only_on(scene, "slave1", "CREATE USER shop@'%'")
    scene.sql(scene.writer_, "create user shop@'%' identified by 'Tr0ub4dor-secret'")
    scene.note(scene.why_says("slave1", "1396"))
    told = [scene.control(*words) for words in (["why"], ["show", "--json"], ["checks"])]
    told += [scene.run_on(scene.other, "cibadmin", "--query"), scene.lab("logs", scene.other)]
    assert not [text for text in told if "Tr0ub4dor" in text]
    only_on(scene, "slave1", "DROP USER shop@'%'")
    scene.replica_sql("slave1", "START REPLICA")
    scene.sql(scene.writer_, "DROP USER shop@'%'")


@scenario(moves=1, servers=(MYSQL,), longest=4, spoils=True)
def a_change_of_passwords_is_refused(scene):
    """The policy takes the agent's new password, and not that of replication. Both old ones still count."""
    only_on(scene, scene.other, "INSTALL COMPONENT 'file://component_validate_password'")
    scene.shell(scene.other, r"sed -i -E 's/^( *agent_password +).*/\1Spring-2027-agent/; s/^( *replication_password +).*/\1spring2027replica/' "
                             "/etc/mmm-ha/cluster.conf")
    told = scene.shell(scene.other, "! mmm_config host --yes 2>&1")
    assert "policy" in told and "cluster.conf" in told and "Nothing was changed" in told, told
    assert scene.sql(scene.other, "SELECT @@super_read_only, COUNT(*) FROM mysql.user WHERE user = 'mmm_trial'").split() == ["1", "0"]
    scene.move_to(scene.other)
