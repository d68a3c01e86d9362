# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Settings that sites have in my.cnf, each with a switchover and a failover."""
import contextlib

from faults.everyday.sessions import kill_sessions
from faults.everyday.settings import switch
from faults.scenario import BOTH, MARIADB, MYSQL, scenario

HABIT_FILE = "$(dirname /etc/mysql/*/zz-mmm.cnf)/zzz-habit.cnf"


def literal(value):
    return value if str(value).replace(".", "").isdigit() else f"'{value}'"


def reconnect(scene):
    """A default counts for new sessions only."""
    for node in scene.nodes:
        kill_sessions(scene, node, "USER IN ('mmm_agent', 'mmm_replication')")


@contextlib.contextmanager
def on_all_hosts(scene, **settings):
    """In the running servers, and for their next start where the variable is an option, too."""
    # The server would ignore these, and status would take their removal from the file for a change.
    no_options = ("sql_select_limit",) if scene.is_mariadb else ("sql_select_limit", "sql_safe_updates")
    lines = "".join(f"loose_{name.replace('tx_', 'transaction_')} = {value}\\n" for name, value in settings.items()
                    if name not in no_options)
    before = {}
    for node in scene.nodes:
        scene.shell(node, f"printf '[mysqld]\\n{lines}' >{HABIT_FILE}")
        before[node] = switch(scene, node, **{name: literal(value) for name, value in settings.items()})
    reconnect(scene)
    yield
    for node in scene.nodes:
        scene.shell(node, f"rm {HABIT_FILE}")
        switch(scene, node, **{name: literal(value) for name, value in before[node].items()})


def switch_and_fail_over(scene, what):
    with scene.work(f"a switchover with {what}"):
        scene.move_to(scene.other)
    with scene.work(f"a failover with {what}"):
        scene.kill(scene.other)
        scene.wait(f"writer={scene.writer_}")
        scene.writes_go_on()
        scene.wait_back(scene.other)
        scene.rebuild_kept_apart()


def try_habit(scene, **settings):
    with on_all_hosts(scene, **settings):
        switch_and_fail_over(scene, ", ".join(settings))


@scenario(moves=2, servers=(MARIADB,), longest=3)
def autocommit_is_off(scene):
    """An application's vendor demands autocommit=0. The agent leaves no transaction open."""
    with on_all_hosts(scene, autocommit=0):
        scene.sql(scene.writer_, "STOP SLAVE; START SLAVE")  # the ring's applier gets the default, too
        scene.writes_for(3)
        switch_and_fail_over(scene, "autocommit")
    for node in scene.nodes:
        assert scene.sql(node, "SELECT COUNT(*) FROM information_schema.innodb_trx t JOIN information_schema.processlist p ON p.id = "
                               "t.trx_mysql_thread_id WHERE p.user LIKE 'mmm%' AND t.trx_started < CONVERT_TZ(NOW(), @@time_zone, 'SYSTEM') - INTERVAL 5 SECOND") == "0", node


@scenario(moves=2, servers=BOTH, longest=4)
def sql_is_ansi(scene):
    """Double quotes are for names, and a backslash escapes nothing."""
    try_habit(scene, sql_mode="ANSI,NO_BACKSLASH_ESCAPES")


@scenario(moves=2, servers=(MARIADB,), longest=4)
def sql_is_oracles(scene):
    """sql_mode=ORACLE has another grammar, and an empty string is NULL."""
    try_habit(scene, sql_mode="ORACLE,EMPTY_STRING_IS_NULL")


@scenario(moves=2, servers=BOTH, longest=15)
def statements_and_waits_are_limited(scene):
    """All sessions get the client's --safe-updates. The server ends a statement after half a second, a wait for a lock
    after 1 s, and an idle session after 2 s. Its messages are German, so no decision can depend on their words."""
    limit = {"max_statement_time": 0.5, "lc_messages": "de_DE"} if scene.is_mariadb else {"max_execution_time": 500}
    try_habit(scene, sql_select_limit=2, sql_safe_updates=1, wait_timeout=2, lock_wait_timeout=1, **limit)


@scenario(moves=2, servers=BOTH, longest=3)
def transactions_are_serializable_and_chained(scene):
    """Each read takes locks, and each COMMIT begins the next transaction."""
    try_habit(scene, completion_type="CHAIN", **{"tx_isolation" if scene.is_mariadb else "transaction_isolation": "SERIALIZABLE"})


@scenario(moves=2, servers=BOTH, longest=4)
def replication_is_compressed(scene):
    """Minimal row images in compressed events, and slave_compressed_protocol beside semi-synchronous replication.
    MySQL cannot roll a compressed log back, so its killed writer can be quarantined."""
    scene.declared = {"quarantines": not scene.is_mariadb}
    compressed = {"log_bin_compress": 1, "log_bin_compress_min_len": 10} if scene.is_mariadb else {"binlog_transaction_compression": 1}
    try_habit(scene, slave_compressed_protocol=1, binlog_row_image="MINIMAL", **compressed)


@scenario(moves=2, servers=(MYSQL,), longest=15)
def two_replicas_shall_acknowledge_and_keep_their_relay_logs(scene):
    """After a failover only one replica is left, so the agent lets one be enough. relay_log_purge=0 is left from MHA."""
    try_habit(scene, rpl_semi_sync_master_wait_for_slave_count=2, relay_log_purge=0)
