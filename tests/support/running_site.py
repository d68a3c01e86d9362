# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Servers as a site runs them before it has mmm-ha, and a client that writes while they are taken over."""
import pathlib
import time

from support.cluster import ADDRESSES, NODES, Writes
from support.first_steps import ACCOUNTS, on_all
from support.sshd import give_ssh
from support.typed_page import TypedPage

RATE = 20
PATIENCE_MS = 10000


class RunningSite(TypedPage):
    lab_arguments = ("--no-configure",)
    unit = "mariadb"
    early = None

    def start_server(self, node, settings):
        self.shell(node, 'cd "$(dirname /etc/mysql/*/zz-mmm.cnf)"; rm zz* /etc/mmm-ha/*; '
                         'printf "[mysqld]\\nbind_address = *\\n%s" "$1" >z-site.cnf; systemctl enable --now "$2"',
                   settings, self.unit)
        self.sql(node, ACCOUNTS)

    def start_replicated(self, sources, settings, start=None):
        """M1 takes the writes. Without `start` the links go by file and position."""
        def start_one(node):
            self.start_server(node, f"server_id = {11 + NODES.index(node)}\nlog_bin = mysql-bin\n{settings}"
                                    f"read_only = {int(node != 'M1')}\n")
            plugin = "WITH mysql_native_password" if self.unit == "mysql" else ""
            self.sql(node, f"SET sql_log_bin = 0; CREATE USER slave@'192.168.0.%' IDENTIFIED {plugin} BY '123456'; "
                           "GRANT REPLICATION SLAVE ON *.* TO slave@'192.168.0.%'")
        on_all(start_one)
        for replica, source in sources.items():
            file, position = self.sql(source, "SHOW MASTER STATUS").split()[:2]
            place = start or f"MASTER_LOG_FILE = '{file}', MASTER_LOG_POS = {position}"
            self.sql(replica, f"CHANGE MASTER TO MASTER_HOST = '{ADDRESSES[source]}', MASTER_USER = 'slave', "
                              f"MASTER_PASSWORD = '123456', MASTER_CONNECT_RETRY = 1, {place}; START SLAVE")
            self.assert_replicates(replica, source)

    def let_m1_ask_the_others(self):
        give_ssh(self, "M1")

    def start_writes(self, address):
        run = Writes(self.folder, RATE, patience_ms=PATIENCE_MS, to=address)
        self.addCleanup(run.stop)
        self.wait_for("a first acknowledged write", run.acknowledged)
        return run

    def assert_undisturbed(self, run):
        """Ends the run. No request has failed, as each would at a restart."""
        self.wait_for_writes(run, time.time())
        run.stop()
        lines = pathlib.Path(run.log).read_text(encoding="utf-8").splitlines()
        self.assertEqual([line for line in lines if line.startswith(("failed", "unknown", "down"))], [])
        self.say(f"take-over: no failed request, longest wait {run.interruption(run.acknowledged()[0]):.0f} ms")

    def lose_the_writer(self, *runs):
        """The last run still writes through the writer's address."""
        writer, other = self.masters()
        self.survivors = [node for node in NODES if node != writer]
        self.lab("power", writer, "off")
        self.wait(f"writer={other}")
        self.wait_for_writes(runs[-1], time.time())
        for run in reversed(runs):
            run.stop()
            self.assert_nothing_lost(run, self.survivors)
