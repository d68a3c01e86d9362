# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A server that is no member of the cluster, on the lab's client host."""
import contextlib
import json

from faults.scene import LabError
from support.lab_cluster import WRITER_IP

FOLDER = "/var/lib/outsider"
COMMON = (f"--no-defaults --user=mysql --datadir={FOLDER}/data --tmpdir={FOLDER} --innodb-buffer-pool-size=16M "
          "--loose-innodb-log-file-size=8M")
RUNNING = f"--socket={FOLDER}/socket --pid-file={FOLDER}/pid --log-error={FOLDER}/log --server-id=50 --log-bin=out --binlog-format=ROW"
OF_MARIADB = "--rpl-semi-sync-slave-enabled=ON --gtid-domain-id=7"
OF_MYSQL = ("--plugin-load=semisync_slave.so --rpl-semi-sync-slave-enabled=ON --gtid-mode=ON --enforce-gtid-consistency=ON "
            "--mysqlx=OFF --performance-schema=OFF")


def password(scene, account):
    return json.loads(scene.lab_file("passwords.json"))[account]


class Outsider:
    def __init__(self, scene):
        self.scene = scene

    def shell(self, text):
        return self.scene.lab("client", "--", "sh", "-ec", text)

    def sql(self, statements):
        words = self.scene.in_dialect(statements)
        return self.scene.lab("client", "--", "mariadb", "--no-defaults", "-N", "-S", f"{FOLDER}/socket", "-e", words).strip()

    def answers(self):
        with contextlib.suppress(LabError):
            return self.sql("SELECT 1") == "1"
        return False

    def address(self):
        return self.shell("hostname -I").split()[0]

    def receive_from(self, writer):
        """With an account of its own, since the cluster's work only from its hosts."""
        account = "outsider@'%'"  # a scenario may change its address on the way
        self.scene.sql(writer, f"CREATE USER IF NOT EXISTS {account} IDENTIFIED BY 'Outside-1'; "
                               f"GRANT REPLICATION SLAVE ON *.* TO {account}")
        log, position = self.scene.sql(writer, "SHOW MASTER STATUS").split()[:2]
        self.sql(f"CHANGE MASTER TO MASTER_HOST='{WRITER_IP}', MASTER_USER='outsider', MASTER_PASSWORD='Outside-1', "
                 f"MASTER_LOG_FILE='{log}', MASTER_LOG_POS={position}, "
                 f"{'MASTER_USE_GTID=no' if self.scene.is_mariadb else 'MASTER_SSL=1'}; START REPLICA IO_THREAD")


@contextlib.contextmanager
def outsider(scene):
    """Of the members' kind, with semi-sync on for its receiver, as a site's template for replicas has it."""
    server = Outsider(scene)
    program = scene.shell("slave1", "readlink -f /usr/sbin/mysqld").strip()
    install = f"mariadb-install-db {COMMON} --skip-test-db" if scene.is_mariadb else f"{program} {COMMON} --initialize-insecure"
    server.shell(f"rm -rf {FOLDER}; install -d -o mysql {FOLDER}; {install} >{FOLDER}/installed 2>&1; "
                 f"setsid {program} {COMMON} {RUNNING} {OF_MARIADB if scene.is_mariadb else OF_MYSQL} </dev/null >/dev/null 2>&1 &")
    try:
        scene.wait_for("the server outside the cluster", server.answers, 60)
        yield server
    finally:
        with contextlib.suppress(LabError):
            server.shell(f"kill -9 $(cat {FOLDER}/pid)")
