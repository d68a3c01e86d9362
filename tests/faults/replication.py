# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Replication that breaks, transactions that only one host has, servers that must not be promoted."""
import json
import re

from faults.forecasts import forecasts
from faults.host import switch_on
from faults.process import SERVERS
from faults.process import freeze_the_writers_server
from faults.scenario import AVAILABLE, BOTH, BY_SWITCH, enter_again, scenario

PLAIN = "CREATE TABLE IF NOT EXISTS app.plain (id INT PRIMARY KEY, v INT)"


def kept_apart(scene, node, within=90):
    return scene.wait_for(f"{node} to be kept apart",
                          lambda: scene.attribute(node, "mmm-state-mysql") in ("AWAITING_RECOVERY", "REPLICATION_FAIL"), within)


def await_plain_row(scene, node):
    scene.wait_for("the row", lambda: scene.sql(node, "SHOW TABLES FROM app LIKE 'plain'") and
                   scene.sql(node, "SELECT COUNT(*) FROM app.plain") == "1")


def not_logged(scene, node, statement):
    """A change that no other host hears of, as an operator's mistake makes it."""
    change = f"SET SESSION sql_log_bin = 0; {statement}"
    if not scene.is_mariadb:
        change = f"SET GLOBAL super_read_only = 0; {change}; SET GLOBAL super_read_only = 1"
    scene.sql(node, change)


@scenario(moves=1, servers=BOTH, longest=64, timeouts=True, lab=BY_SWITCH)
def the_only_acknowledging_replica_hangs(scene):
    """The other master receives nothing, the slave that acknowledged hangs, the writer dies: nobody is promoted
    before the slave is asked. Thawed, it gives what it has."""
    scene.cut_replication(scene.other, scene.writer_)
    scene.writes_for(5)
    scene.freeze("slave1")
    scene.power(scene.writer_, "off")
    scene.wait(f"node={scene.writer_}:fenced")
    scene.heal_replication(scene.other)
    scene.thaw("slave1")
    scene.wait(f"writer={scene.other}", 120)
    scene.writes_go_on()
    switch_on(scene, scene.writer_)


@scenario(moves=1, servers=BOTH, longest=22)
def the_candidate_gets_the_rest_from_the_slave(scene):
    """The other master receives nothing for five seconds, then the writer's host is lost: what the slave acknowledged
    is fetched from it before the other master opens."""
    scene.cut_replication(scene.other, scene.writer_)
    scene.writes_for(5)
    on_the_slave, on_the_candidate = (int(scene.sql(node, "SELECT COUNT(*) FROM app.writes")) for node in ("slave1", scene.other))
    assert on_the_slave > on_the_candidate, "the candidate is not behind"
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.heal_replication(scene.other)
    scene.writes_go_on()
    scene.assert_replicates("slave1", scene.other)
    switch_on(scene, scene.writer_)


@scenario(moves=1, servers=BOTH, longest=25)
def the_writer_dies_while_it_sends_a_transaction(scene):
    """The replicas have the beginning of a large transaction, whose end never comes: nobody waits for it."""
    replicas = (scene.other, "slave1")
    scene.sql(scene.writer_, "CREATE TABLE app.large (id INT PRIMARY KEY AUTO_INCREMENT, b BLOB)")
    for node in replicas:  # the megabyte of the transaction below is cut off in its middle
        scene.shell(node, "nft add table inet part; nft add chain inet part in '{ type filter hook input priority 0 ; }'; "
                          f"nft add rule inet part in ip saddr {scene.address(scene.writer_)} tcp sport 3306 "
                          "meta length gt 1400 quota over 300 kbytes counter drop")
    rows = ", ".join(["(REPEAT('x', 4000))"] * 250)
    with scene.session(scene.writer_, f"INSERT INTO app.large (b) VALUES {rows}"):
        for node in replicas:
            scene.wait_for(f"a part of the transaction on {node}",
                           lambda node=node: "packets 0 " not in scene.shell(node, "nft list table inet part"))
        scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}", 120)
    scene.writes_go_on()
    for node in replicas:
        scene.shell(node, "nft delete table inet part")
    scene.wait_back(scene.writer_)
    scene.sql(scene.other, "DROP TABLE app.large")


def restarted_with_unapplied_relay_log(scene, how):
    scene.replica_sql(scene.other, "STOP REPLICA SQL_THREAD")
    scene.cut_replication("slave1", scene.writer_)
    scene.writes_for(3)
    scene.power(scene.writer_, "off")
    how()
    scene.wait(f"writer={scene.other}", 120)
    scene.heal_replication("slave1")
    scene.writes_go_on()
    scene.assert_replicates("slave1", scene.other)
    switch_on(scene, scene.writer_)


@scenario(moves=1, servers=BOTH, longest=46)
def the_candidate_is_killed_with_an_unapplied_relay_log(scene):
    """The other master alone acknowledged, has not applied it, and is killed as the writer is lost: nothing is lost."""
    restarted_with_unapplied_relay_log(scene, lambda: scene.kill(scene.other))


@scenario(moves=1, servers=BOTH, longest=32)
def the_candidate_is_stopped_with_an_unapplied_relay_log(scene):
    """The same with a server that is shut down in good order."""
    restarted_with_unapplied_relay_log(scene, lambda: scene.signal(scene.other, "TERM", *SERVERS))


@scenario(moves=1, servers=BOTH, longest=36)
def the_slave_starts_while_the_writer_is_being_lost(scene):
    """The slave alone acknowledged, has not applied it, and is killed right before the writer's host is lost. It starts
    when nobody knows of that loss yet, and the other master gets what it has all the same."""
    scene.replica_sql("slave1", "STOP REPLICA SQL_THREAD")
    scene.cut_replication(scene.other, scene.writer_)
    scene.writes_for(3)
    scene.kill("slave1")
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}", 120)
    scene.heal_replication(scene.other)
    scene.writes_go_on()
    switch_on(scene, scene.writer_)


@scenario(moves=1, servers=BOTH, longest=17)
def the_candidate_is_delayed_on_purpose(scene):
    """The other master applies an hour later what it receives, and alone acknowledges, when the writer dies: it applies
    all of it at once."""
    change = "CHANGE MASTER TO MASTER_DELAY" if scene.is_mariadb else "CHANGE REPLICATION SOURCE TO SOURCE_DELAY"
    scene.replica_sql(scene.other, f"STOP REPLICA; {change} = 3600; START REPLICA")
    scene.cut_replication("slave1", scene.writer_)
    scene.writes_for(5)
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.heal_replication("slave1")
    scene.writes_go_on()
    switch_on(scene, scene.writer_)


@scenario(servers=BOTH, longest=34)
def the_candidates_applier_has_stopped_at_an_error(scene):
    """The other master cannot apply an event (error 1032) when the writer dies: it is not promoted, the old writer comes
    back; the other master is rebuilt."""
    scene.sql(scene.writer_, f"{PLAIN}; DELETE FROM app.plain; INSERT INTO app.plain VALUES (1, 1)")
    await_plain_row(scene, scene.other)
    not_logged(scene, scene.other, "DELETE FROM app.plain")
    scene.sql(scene.writer_, "DELETE FROM app.plain WHERE id = 1")
    kept_apart(scene, scene.other)
    scene.writes_go_on()
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.writer_}", 120)
    scene.writes_go_on()
    scene.kept_apart.append(scene.other)


@scenario(longest=3, servers=BOTH, spoils=True)
def a_log_that_a_replica_needs_is_purged(scene):
    """The slave is off while the writer purges its binary logs: the cluster serves, the slave is kept apart with the
    reason, and mmm_clone rebuilds the slave."""
    scene.power("slave1", "off")
    scene.wait("node=slave1:fenced")
    scene.writes_for(2)
    for node in (scene.writer_, scene.other):
        scene.sql(node, "FLUSH BINARY LOGS")
    scene.writes_for(2)
    for node in (scene.writer_, scene.other):
        scene.wait_for(f"{node} purges", lambda node=node: purged(scene, node), 90)  # a sender to the dead host keeps its log for net_write_timeout
    scene.power("slave1", "on")
    kept_apart(scene, "slave1", 120)
    scene.writes_go_on()
    scene.note(f"slave1: {scene.attribute('slave1', 'mmm-reason-mysql')}")
    scene.follow_advice("slave1")


def purged(scene, node):
    logs = scene.sql(node, "SHOW BINARY LOGS").splitlines()
    scene.sql(node, f"PURGE BINARY LOGS TO '{logs[-1].split()[0]}'")
    return len(scene.sql(node, "SHOW BINARY LOGS").splitlines()) == 1


@scenario(longest=3, two_by_hand=True)
def a_replica_is_opened_by_hand(scene):
    """SET GLOBAL read_only=0 on the other master and on the slave: closed again; clients never reach it as writer."""
    for node in (scene.other, "slave1"):
        scene.sql(node, "SET GLOBAL read_only = 0")
    for node in (scene.other, "slave1"):  # the monitor of a replica runs every 3 s
        scene.wait_for(f"{node} closed", lambda node=node: scene.sql(node, "SELECT @@global.read_only") == "1", 6)


@scenario(longest=15, servers=BOTH)
def replication_is_stopped_by_hand(scene):
    """STOP REPLICA on the slave: it stays stopped, and is REPLICATION_FAIL. On the other master, too: now every commit
    would wait for ever, so the agent that sees this first starts its replica again."""
    scene.replica_sql("slave1", "STOP REPLICA")
    scene.wait("state=slave1:REPLICATION_FAIL")
    scene.writes_go_on()
    scene.replica_sql(scene.other, "STOP REPLICA")
    scene.writes_go_on()
    for node in (scene.other, "slave1"):
        scene.replica_sql(node, "START REPLICA")
        scene.assert_replicates(node, scene.writer_)


@scenario(longest=3)
def a_replica_is_pointed_at_another_source(scene):
    """The slave is made a replica of the other master by hand: the agent points it at the writer again."""
    scene.sql("slave1", f"STOP SLAVE; CHANGE MASTER TO MASTER_HOST='{scene.address(scene.other)}'; START SLAVE")
    scene.assert_replicates("slave1", scene.writer_)
    scene.writes_go_on()


@scenario(moves=1, lab=AVAILABLE, servers=BOTH, longest=15, quarantines=True)
def available_a_writer_that_went_on_alone_is_lost(scene):
    """durability=available: no replica hears of the writer, it goes on alone and its host is lost: what is missing is
    reported when it is back, with its number."""
    def history(node):
        return json.loads(scene.control("history", "--json", node=node))

    def has_new_loss(node):
        return any(loss["fate"] == "quarantined" and loss not in earlier for loss in history(node)["losses"])

    earlier = [loss for node in scene.nodes for loss in history(node)["losses"]]
    own_rows = f"SELECT COUNT(*) FROM app.writes WHERE server = {scene.sql(scene.writer_, 'SELECT @@server_id')}"
    scene.cut_replication(scene.writer_, scene.other, "slave1")
    scene.writes_for(3)
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    switch_on(scene, scene.writer_)
    assert f"{scene.writer_} does not answer and may have committed" in scene.control("history", "--last", "1", node=scene.other)
    scene.wait_for("the loss in every history", lambda: all(map(has_new_loss, scene.nodes)), 60)
    assert scene.hosts()[scene.writer_][1:] == ("AWAITING_RECOVERY", []), scene.show()
    assert int(scene.sql(scene.writer_, own_rows)) > int(scene.sql(scene.other, own_rows)), "its own rows are gone"
    link = scene.sql(scene.writer_, scene.in_dialect("SHOW REPLICA STATUS\\G"))
    assert not re.search("_(IO|SQL)_Running: (Yes|Connecting)", link), link


@scenario(moves=1, lab=AVAILABLE, servers=BOTH, longest=3, keeps_all=True)
def available_kill_the_writers_server(scene):
    """durability=available: with replicas that acknowledge, a killed server loses nothing either."""
    forecasts(scene, "survives", scene.writer_, proof="has_gaps")
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.wait_back(scene.writer_)


enter_again(freeze_the_writers_server, "available", __name__, moves=1, lab=AVAILABLE, longest=12, timeouts=True, keeps_all=True)
enter_again(the_candidate_gets_the_rest_from_the_slave, "available", __name__, moves=1, lab=AVAILABLE, longest=12, keeps_all=True)


@scenario(longest=3)
def the_ring_closes_after_a_clone(scene):
    """The other master is quarantined while the writes go on, and is then cloned. Its new binary log begins after the writer's
    position in the ring. The writer replicates from that master again."""
    writer, other = scene.writer_, scene.other
    scene.sql(writer, f"{PLAIN}; DELETE FROM app.plain; INSERT INTO app.plain VALUES (1, 1)")
    await_plain_row(scene, other)
    not_logged(scene, other, "DELETE FROM app.plain")
    scene.sql(writer, "DELETE FROM app.plain WHERE id = 1")
    kept_apart(scene, other)
    scene.writes_go_on()
    scene.follow_advice(other)
    scene.wait_until_whole()
    # A receiver that is refused runs for a moment at each try. Only a statement that arrives proves the ring.
    scene.sql(other, "ANALYZE TABLE app.writes")
    logged = scene.sql(other, "SELECT @@gtid_binlog_pos")
    scene.wait_for("the other master's statement on the writer", lambda: scene.sql(writer, f"SELECT MASTER_GTID_WAIT('{logged}', 0)") == "0")
