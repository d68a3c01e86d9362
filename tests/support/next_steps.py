# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""How each finding is provoked, and which of the commands in its next step an operator then types."""
import dataclasses
import re

NORTH, SOUTH, REPORTS = NODES = ("db-n.example.org", "db-s.example.org", "reports-1")
# A command reaches to the end of its clause.
COMMAND = re.compile(r"\b(?:pcs|crm_\w+|cibadmin|mmm_[a-z]+|SET GLOBAL|ALTER TABLE|START)\b[^,;()]*")


@dataclasses.dataclass(frozen=True)
class Step:
    """The scripts run on the host `on`. In them, and as `on`, $writer, $other and $slave stand for the hosts."""
    code: str
    provoke: str
    typed: str  # how the command begins; the test takes the whole of it from the finding
    on: str = "$slave"
    repair: str = ""  # what the finding asks for in words, before its command
    tidy: str = ""


def meta(resource, name, value):
    return f"crm_resource -r {resource} --meta -p {name} -v {value}"


UNLOGGED = "mysql -e 'SET sql_log_bin = 0; {}'"
HELPER = "pcs resource create licence ocf:pacemaker:Dummy --disabled; "
STEPS = (
    Step("fencing_missing", "crm_attribute -n stonith-enabled -v false", "pcs property"),
    Step("fencing_faulty", meta("pdu", "target-role", "Stopped"), "pcs"),
    Step("passive", "crm_attribute -n maintenance-mode -v true", "pcs"),
    Step("passive", "mmm_control set_passive", "mmm_control"),
    Step("passive", meta("shop-servers", "is-managed", "false"), "pcs"),
    Step("database_disabled", meta("shop-servers", "target-role", "Unpromoted"), "pcs"),
    Step("alert_outdated", "install -m 640 -g haclient /dev/null /etc/mmm-ha/alert.cnf; "
         r"printf '[note]\nprogram=/usr/bin/true\n' >/etc/mmm-ha/alert.cnf; "
         "cibadmin --modify --allow-create --scope configuration "
         "--xml-text '<configuration><alerts/></configuration>'; "
         "cibadmin --modify --allow-create --scope alerts --xml-file /usr/share/mmm-ha/mmm_alert.xml", "mmm_config",
         tidy="systemctl stop mmm-alert; cibadmin --delete --xpath //alert"),
    Step("host_in_maintenance", "crm_attribute -N $other -n maintenance -v on", "pcs"),
    Step("host_taken_out", "crm_standby -N $other -v on", "pcs"),
    Step("host_taken_out", "mmm_control set_offline $other", "mmm_control"),
    Step("host_taken_out", "mmm_control set_manual", "mmm_control set_active"),
    Step("host_taken_out", "crm_resource --ban -r shop-servers -N $other --promoted", "pcs"),
    Step("host_taken_out", "pcs constraint location shop-servers rule role=Promoted "
         "score=-INFINITY '#uname' eq $other", "pcs"),
    Step("move_not_cleared", "crm_resource --move -r shop-servers -N $other --promoted", "pcs"),
    Step("no_writer", "pcs constraint ticket add berlin Promoted shop-servers loss-policy=demote", "crm_ticket",
         tidy="cibadmin --delete --xpath //rsc_ticket"),
    Step("writer_address", meta("orders", "target-role", "Stopped"), "pcs"),
    Step("writer_address", HELPER + "pcs constraint order licence then orders", "pcs",
         tidy="pcs resource delete licence --force"),
    Step("writer_address", "ip address add 192.168.0.70/32 dev eth0", "pcs resource refresh"),
    Step("address_down", meta("browsing-clone", "target-role", "Stopped"), "pcs"),
    Step("reader_missing", "for n in 0 1 2; do crm_resource --fail -r browsing:$n -N $slave; done", "pcs"),
    Step("server_down", meta("shop", "failure-timeout", "0") + "; kill -KILL $server", "pcs",
         tidy=meta("shop", "failure-timeout", "5s")),
    # With the kill above, the host flaps.
    Step("host_not_online", "pcs resource update shop flap_count=1 --wait; kill -KILL $server",
         "mmm_control set_online", tidy="pcs resource update shop flap_count=1000"),
    Step("restart_pending", r"printf '[mysqld]\nback_log = 77\n' >>/etc/mysql/my.cnf", "mmm_control"),
    # A pause that has lasted for too long.
    Step("restart_unfinished", "mmm_control restart --pause $other; "
         "pcs node attribute $other mmm-restart-shop=stopping-$(($(date +%s) - 4000))", "mmm_control"),
    Step("second_writer", "mmm_control set_passive; pcs node maintenance $slave --wait; "
         "mysql -e 'SET GLOBAL read_only = 0'", "SET",
         tidy="pcs node unmaintenance $slave; mmm_control set_active"),
    Step("replication_stopped", "mysql -e 'STOP SLAVE SQL_THREAD'", "START"),
    # Refused clients try again, because a connection that an agent has held for a moment becomes free.
    Step("connections_exhausted", "mysql -e 'SET GLOBAL max_connections = 20'; for i in $(seq 20); do "
         "while $as_app -e 'DO SLEEP(600)' 2>&1 | grep -q 1040; do sleep 0.5; done >/dev/null 2>&1 & done",
         "SET", on="$writer",
         tidy="mysql -e 'KILL USER app; SET GLOBAL max_connections = 100'"),
    Step("connections_scarce", "mysql -e 'SET GLOBAL max_connections = 40'; for i in $(seq 36); do "
         "$as_app -e 'DO SLEEP(600)' >/dev/null 2>&1 & done", "SET",
         tidy="mysql -e 'KILL USER app; SET GLOBAL max_connections = 100'"),
    Step("risky_setting", "mysql -e 'CREATE TABLE app.`old-words` (id INT PRIMARY KEY) ENGINE=MyISAM'; "
         "pcs resource update shop lease=22", "ALTER", on="$writer"),
    # The mark that a take-over leaves on a replica.
    Step("data_unchecked",
         'pcs node attribute $slave "mmm-compared-shop=at=1;with=$writer;result=incomplete;inherited=1"',
         "mmm_control"),
    Step("data_differs", UNLOGGED.format("DELETE FROM app.stock") + "; mmm_control compare $slave || true",
         "mmm_clone"),
    Step("quarantined", "mysql -e 'INSERT INTO app.stock VALUES (3)'", "mmm_clone"),
    Step("host_rebuilding", "pcs constraint location add cli-ban-mmm-clone-$other shop-servers $other -INFINITY",
         "pcs"),
    Step("backup_failing", r"umask 077; printf '[backup]\ndirectory = /var/lib/backup\n' >/etc/mmm-ha/backup.cnf; "
         "touch /var/lib/backup; ! mmm_backup", "mmm_backup", repair="rm /var/lib/backup; mkdir /var/lib/backup"),
    Step("commits_wait", "pcs node standby $other $slave --wait; "
         "mysql -e 'INSERT INTO app.stock VALUES (4)' >/dev/null 2>&1 &",
         "pcs node", on="$writer", tidy="pcs node unstandby --all"),
    Step("one_copy", "pcs resource update shop without_replica=continue --wait; "
         "while mmm_control why | grep -q 'not in force'; do :; done; pcs node standby $other $slave --wait; "
         "mysql -e 'INSERT INTO app.stock VALUES (5)'", "pcs", on="$writer",
         tidy="pcs node unstandby --all; pcs resource update shop without_replica="),
)
# The test provokes these while it makes its cluster, or with the lab's power switch.
BY_THE_TEST = ("setting_missing", "not_fenced", "writer_lost", "host_offline", "promotion_refused")

NOT_TYPED = {
    "its command only shows more; what mends the cause depends on what it shows": (
        "cluster_unreadable", "votes_unknown", "no_quorum", "writer_suspect", "replication_lag", "not_promotable",
        "server_silent", "server_overloaded", "writes_blocked", "writer_read_only", "writer_trouble",
        "failover_unknown", "writer_unreachable"),
    "it needs ssh; tests/cluster/test_one_description.py types its command": ("settings_differ", "description_differs"),
    "tests/cluster/test_backup_page.py provokes it, and types its commands": ("backup_behind",),
    "it needs small disks; tests/cluster/test_full_disks.py takes its steps": ("disk_space",),
    "it needs a full load; tests/cluster/test_full_load.py types its commands": ("failover_slow",),
    "it names no command": (
        "clients_held_back",
        "fencing_unknown", "mixed_versions", "continue_not_in_force", "agent_locked_out", "host_busy",
        "automatic_rebuild", "state_files_unwritable", "servers_not_queried"),
    "a person has to supply a password, a definer or a package": (
        "expires_soon", "events_off", "replica_too_old", "login_fails"),
    "it passes on the step of its cause": (
        "failover_stops", "failover_loses", "failover_unverifiable", "rebuild_refused"),
    "its command is that of host_offline, server_down or quarantined": (
        "vote_missing", "resource_blocked", "data_damaged"),
    "tests/faults/rebuilds.py and timing.py provoke it, and type the same command": ("old_data_kept", "host_stalls"),
    "tests/faults/tried_addresses.py provokes it, and types the same commands": ("writes_failing",),
    "it needs a second site; tests/cluster/test_second_site.py types the same commands": ("standby_unusable",),
}
