# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""mmm-ha and its rivals, each on three hosts of a lab. All sync each commit to InnoDB's log and the binary log.

Galera's switchover is a shutdown of the client's server."""
import contextlib
import json
import os
import pathlib
import subprocess

from mmmlab import configure, database, mysqld, passwords, template
from mmmlab.base import LabError as CommandError
from mmmlab.lab import Lab
from mmmlab.node import Node
from support.lab_cluster import ADDRESSES, NODES, WRITER_IP, LabCluster, LabError

COMMON = ("bind_address=0.0.0.0", "skip_name_resolve", "log_bin=binlog", "log_slave_updates", "binlog_format=ROW",
          "sync_binlog=1", "innodb_flush_log_at_trx_commit=1")
ACCOUNT = "SET sql_log_bin=0; CREATE USER rival IDENTIFIED BY 'rival'; GRANT ALL ON *.* TO rival"


class System(LabCluster):
    name = ""
    has_pacemaker = True
    entrances = tuple(ADDRESSES.values())  # where its users connect
    server = "mariadb-10.11"
    appliers = ()  # the settings for many clients, if the system does not bring them itself

    def __init__(self, lab_name, tuned=False, settings=()):
        self.lab_name, self.tuned = lab_name, tuned
        self.options = [word for each in settings for word in ("--my-cnf", each)]
        self.title = f"{self.name}, tuned" if tuned else self.name

    def node(self, name):
        return Node(Lab(self.lab_name, Lab.from_environment().base), name)

    @property
    def password(self):
        return passwords.of(self.node("M1").lab)["app"]

    def on_client(self, *argv, **how):
        return subprocess.Popen(["nsenter", f"--net=/run/netns/mmm-lab.{self.lab_name}.client", *argv], text=True,
                                stdin=subprocess.DEVNULL, env={**os.environ, "MYSQL_PWD": self.password}, **how)

    def row(self, node, statement):
        """Empty without an answer."""
        with contextlib.suppress(CommandError, *database.SQL_ERRORS), database.node_cursor(self.node(node)) as cursor:
            cursor.execute(statement)
            return cursor.fetchone() or {}
        return {}

    def writer(self):
        return next((node for node in NODES if self.row(node, "SELECT @@read_only AS r").get("r") == 0), None)

    def runs(self, node):
        return bool(mysqld.pids(self.node(node), mysqld.kind_of(self.node(node))))

    def bare_hosts(self, settings):
        """Without mmm-ha's settings and accounts. `settings` gives those of an address."""
        self.lab("up", "--no-configure", "--server", self.server, "--timing", "product", *self.options, within=600)
        for number, name in enumerate(NODES, 1):
            node = self.node(name)
            lines = ("[mysqld]", f"server_id={number}", *COMMON, *settings(ADDRESSES[name]), "")
            pathlib.Path(node.root(f"{mysqld.kind_of(node).folder}/zz-mmm.cnf")).write_text("\n".join(lines))
            template.fill_datadir(node, node.root("/var/lib/mysql"))
            if not self.has_pacemaker:
                boot = pathlib.Path(node.lab.node_path(name, "init.json"))
                boot.write_text(json.dumps({**json.loads(boot.read_text()), "cluster": False}))
                self.lab("power", name, "off")
                self.lab("power", name, "on")

    def start(self, node, options=""):
        self.run_on(node, "setpriv", "--reuid=mysql", "--regid=mysql", "--clear-groups", "sh", "-c",
                    f"setsid mysqld --defaults-file=/etc/mysql/my.cnf {options} >>/var/log/mysql/out 2>&1 </dev/null &")
        self.wait_for(f"the server of {node}", lambda: self.row(node, "SELECT 1"), 120)

    def mend(self, node):
        """What systemd or a person does for a host that is back."""


class MmmHa(System):
    name = "mmm-ha"
    entrances = (WRITER_IP,)

    def set_up(self):
        self.lab("up", "--server", self.server, "--durability", "lossless", "--timing", "product",
                 "--fencing", "both", "--param", "flap_count=0", *self.options, within=600)
        self.lab("fencing", "40")  # as good as a power device that has died with its host

    def switch_over(self, _old, new):
        self.run_on(new, "mmm_control", "move_role", "writer", new)


class MmmHaOnMysql(MmmHa):
    name = "mmm-ha on MySQL"
    server = "mysql-8.4"


class Galera(System):
    name = "Galera"
    has_pacemaker = False
    appliers = ("loose_wsrep_slave_threads=64",)  # its manual allows as many as wsrep_cert_deps_distance shows
    TUNING = "evs.suspect_timeout=PT3S;evs.keepalive_period=PT0.5S;evs.inactive_check_period=PT0.25S"

    def set_up(self):
        self.bare_hosts(lambda address: (
            "wsrep_on=ON", "wsrep_provider=/usr/lib/galera/libgalera_smm.so", "innodb_autoinc_lock_mode=2",
            f"wsrep_cluster_address=gcomm://{','.join(ADDRESSES.values())}", f"wsrep_node_address={address}",
            "wsrep_slave_threads=4", f"wsrep_provider_options='{self.TUNING if self.tuned else ''}'"))
        for node in NODES:
            self.start(node, "--wsrep-new-cluster" if node == "M1" else "")

    def wait_until_whole(self):
        self.wait_for("three synced nodes", lambda: all(
            self.row(node, "SHOW STATUS LIKE 'wsrep_local_state'").get("Value") == "4" for node in NODES), 120)

    def switch_over(self, old, _new):
        """There is no writer to move, so the client's server is shut down."""
        self.sql(old, "SHUTDOWN")
        self.wait(f"mysqld={old}:down")

    def mend(self, node):
        self.start(node, "$(galera_recovery 2>/dev/null)")


class GroupReplication(System):
    """It suspects a member after 5 s, and looks at its suspicions then and every 15 s. So any expel time-out from
    1 to 15 s costs over 20 s."""
    name = "Group Replication"
    has_pacemaker = False
    server = "mysql-8.4"
    appliers = ("replica_parallel_workers=64",)

    def set_up(self):
        seeds = ",".join(f"{address}:33061" for address in ADDRESSES.values())
        self.bare_hosts(lambda address: (
            "gtid_mode=ON", "enforce_gtid_consistency=ON", f"report_host={address}", "super_read_only=ON",
            "plugin_load_add=group_replication.so", *(f"group_replication_{each}" for each in (
                "group_name=6d6d6d00-0000-0000-0000-000000000001", f"local_address={address}:33061",
                f"group_seeds={seeds}", "recovery_get_public_key=ON",
                f"member_expel_timeout={0 if self.tuned else 5}"))))
        for node in NODES:
            self.start(node, "--group-replication-start-on-boot=OFF --super-read-only=OFF")
            self.sql(node, f"{ACCOUNT}; CHANGE REPLICATION SOURCE TO SOURCE_USER='rival', SOURCE_PASSWORD='rival' "
                           "FOR CHANNEL 'group_replication_recovery'")
            self.sql(node, f"SET GLOBAL group_replication_bootstrap_group={node == 'M1'}; START GROUP_REPLICATION; "
                           "SET GLOBAL group_replication_bootstrap_group=OFF")

    def wait_until_whole(self):
        online = "SELECT SUM(member_state = 'ONLINE') AS n FROM performance_schema.replication_group_members"
        self.wait_for("three members", lambda: all(self.row(node, online).get("n") == 3 for node in NODES), 150)

    def switch_over(self, old, new):
        self.sql(old, f"SELECT group_replication_set_as_primary('{self.sql(new, 'SELECT @@server_uuid')}')")

    def mend(self, node):
        if not self.runs(node):
            self.start(node)


class HeartbeatMariadb(System):
    name = "ocf:heartbeat:mariadb"
    # Without on-fail=fence each further action on a frozen server has to time out first.
    TUNING = ("op monitor interval=2s timeout=5s role=Promoted on-fail=fence "
              "monitor interval=3s timeout=5s role=Unpromoted")

    def set_up(self):
        self.bare_hosts(lambda _: ("read_only=1", "slave_net_timeout=4"))
        for node in NODES:
            self.start(node)
            self.sql(node, ACCOUNT)
            # The agent promotes nobody until each host has a GTID.
            self.sql(node, "SET server_id=1; CREATE DATABASE seed; SET GLOBAL gtid_slave_pos='0-1-1'; SHUTDOWN")
            self.wait(f"mysqld={node}:down")
            if not self.tuned:  # as after `pcs cluster setup`
                self.run_on(node, "sed", "-i", "/token/d; /consensus/d", "/etc/corosync/corosync.conf")
        self.run_on("M1", "corosync-cfgtool", "-R")
        self.run_on("M1", *configure.device(self.node("M1").lab.topology))
        self.run_on("M1", "pcs", "resource", "create", "db", self.name, "binary=/usr/sbin/mariadbd",
                    f"node_list={' '.join(NODES)}", "replication_user=rival", "replication_passwd=rival",
                    "test_user=rival", "test_passwd=rival", *(self.TUNING.split() if self.tuned else ()),
                    "promotable", "notify=true")

    def wait_until_whole(self):
        def is_whole():
            writer = self.writer()
            links = [self.row(node, "SHOW SLAVE STATUS") for node in NODES if node != writer]
            if any(link.get("Last_IO_Errno") == 1236 or link.get("Last_SQL_Errno") for link in links):
                raise LabError("a host has diverged")
            return writer and all(link.get("Seconds_Behind_Master") == 0 for link in links)
        self.wait_for("two replicas", is_whole, 90)
        self.run_on(self.writer(), "crm_resource", "--wait")

    def switch_over(self, old, new):
        self.run_on(new, "crm_standby", "--node", old, "--update", "on")

    def mend(self, node):
        other = next(each for each in NODES if each != node)
        self.run_on(other, "sh", "-c", f"crm_standby --node {node} --delete; crm_resource --cleanup")
