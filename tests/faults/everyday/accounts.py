# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Accounts, passwords and certificates that are made, changed and removed."""
from faults.everyday.logins import SECRETS
from faults.everyday.own_log import follows_on
from faults.everyday.sessions import kill_sessions
from faults.scenario import BOTH, MYSQL, scenario
from support.lab_cluster import ADDRESSES

REPLICATION = tuple(f"mmm_replication@'{address}'" for address in ADDRESSES.values())
AGENT = ("mmm_agent@localhost", *(f"mmm_agent@'{address}'" for address in ADDRESSES.values()))


def new_password(scene, accounts, password):
    """On the writer; the replicas get it from there."""
    for account in accounts:
        scene.sql(scene.writer(), f"ALTER USER {account} IDENTIFIED BY '{password}'")


def write_password(scene, group, password):
    """Into the password file of each host."""
    for node in scene.nodes:
        scene.shell(node, f"sed -i '/^.{group}]/,/^password/s/^password.*/password={password}/' {SECRETS}")


def senders(scene):
    """Ends the connections by which the writer sends its log, as a short cut of the network does."""
    kill_sessions(scene, scene.writer(), "COMMAND LIKE 'Binlog Dump%'")


@scenario(moves=2, servers=BOTH, longest=9)
def passwords_are_changed(scene):
    """The agent's password, then replication's, is changed on the writer and then in the files of all hosts: before, between and
    after replicas connect again, the writer moves, and its server dies."""
    with scene.work("a new password of the agent"):
        new_password(scene, AGENT, "autumn-2026")
        scene.writes_for(5)
        write_password(scene, "mmm_agent", "autumn-2026")
    with scene.work("a new password of replication"):
        new_password(scene, REPLICATION, "winter-2026")
        write_password(scene, "mmm_replication", "winter-2026")
        senders(scene)
        for node in (scene.other, "slave1"):
            follows_on(scene, node)
    with scene.work("a move with the new passwords"):
        scene.move_to(scene.other)
    with scene.work("the writer killed with the new passwords"):
        scene.kill(scene.other)
        scene.writes_go_on()


@scenario(moves=1, servers=BOTH, longest=4)
def accounts_come_and_go(scene):
    """New users, roles and grants on the writer; accounts that are made on a replica alone, for a report or by mistake."""
    with scene.work("users, roles and grants on the writer"):
        scene.sql(scene.writer_, "CREATE USER reports@'%' IDENTIFIED BY 'report'; CREATE ROLE readers; GRANT SELECT ON app.* TO readers; "
                                 "GRANT readers TO reports@'%'; REVOKE readers FROM reports@'%'; DROP ROLE readers; FLUSH PRIVILEGES")
    for node in (scene.other, "slave1"):
        with scene.work("an account made there, and not on the writer", node):
            told = scene.shell(node, f"mysql -e \"CREATE USER only_{node}@localhost; GRANT SELECT ON app.* TO only_{node}@localhost\" 2>&1 || true")
            scene.note(f"{scene.role(node, scene.writer_)}: {told.strip() or 'done'}")
            follows_on(scene, node)
            scene.writes_for(10)
    with scene.work("a move after accounts were made and removed"):
        scene.move_to(scene.other)
    scene.sql(scene.writer(), "DROP USER reports@'%'")
    for node in scene.nodes:
        scene.shell(node, f"mysql -e 'SET sql_log_bin = 0; DROP USER IF EXISTS only_{scene.other}@localhost, only_slave1@localhost' || true")


CERTIFICATE = """
cd {folder} && openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=ca{number} -keyout ca-key.pem -out ca.pem 2>/dev/null &&
openssl req -newkey rsa:2048 -nodes -subj /CN=server{number} -keyout server-key.pem -out new.csr 2>/dev/null &&
openssl x509 -req -in new.csr -days 30 -CA ca.pem -CAkey ca-key.pem -CAcreateserial -out server-cert.pem 2>/dev/null &&
chown mysql: *.pem && rm new.csr"""


def new_certificate(scene, node, number):
    scene.shell(node, CERTIFICATE.format(folder="/var/lib/mysql", number=number))
    scene.sql(node, "FLUSH SSL" if scene.is_mariadb else "ALTER INSTANCE RELOAD TLS")


@scenario(moves=1, servers=(MYSQL,), longest=4)
def certificates_are_renewed(scene):
    """Each server gets a new certificate of a new authority while it runs, and replicas connect again."""
    for number, node in enumerate(scene.nodes):
        with scene.work("a new certificate", node):
            new_certificate(scene, node, number)
            senders(scene)
            scene.writes_for(2)
    with scene.work("a move with new certificates"):
        scene.move_to(scene.other)
