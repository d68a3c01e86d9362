# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts lose their power, stand still, and come back."""
import contextlib
import os

from faults.forecasts import forecasts
from faults.process import SERVERS
from faults.scenario import BOTH, BY_SWITCH, FIRST_READY, LOSSLESS, MYSQL, ONLY_COPY, Either, enter_again, scenario
from support.waiting import wait_until

SYNCED_RELAY_LOG = (*LOSSLESS, "--my-cnf", "sync_relay_log=1")


def switch_on(scene, *nodes):
    """Several hosts are switched on together, without a wait for writes in between."""
    with scene.at_once() if len(nodes) > 1 else contextlib.nullcontext():
        for node in nodes:
            scene.power(node, "on")
    for node in nodes:
        scene.wait_back(node)


@scenario(moves=1, servers=BOTH, longest=13, quick=True)
def power_off_the_writers_host(scene):
    """The writer's host loses its power for a while: fenced, the other master takes over, nothing is lost."""
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    assert scene.hosts()[scene.writer_][1:] == ("HARD_OFFLINE", []), scene.show()
    switch_on(scene, scene.writer_)


enter_again(power_off_the_writers_host, "with-a-switch", __name__, moves=1, longest=13, lab=BY_SWITCH)


@scenario(longest=3)
def power_off_the_other_masters_host(scene):
    """The other master's host loses its power: the writer goes on as soon as the slave alone acknowledges."""
    forecasts(scene, "survives", scene.other, writer=scene.writer_)
    scene.power(scene.other, "off")
    scene.wait(f"node={scene.other}:fenced")
    scene.writes_go_on()
    switch_on(scene, scene.other)


@scenario(longest=3)
def power_off_a_slaves_host(scene):
    """A slave's host loses its power: the writer goes on as soon as the other master alone acknowledges."""
    forecasts(scene, "survives", "slave1", writer=scene.writer_)
    scene.power("slave1", "off")
    scene.wait("node=slave1:fenced")
    scene.writes_go_on()
    switch_on(scene, "slave1")


@scenario(moves=1, longest=20)
def the_writers_host_boots_at_once(scene):
    """As after a kernel's panic: the writer's host is gone and back within seconds."""
    scene.reboot(scene.writer_)
    scene.wait_back(scene.writer_)
    scene.wait_back(scene.other)
    scene.writes_go_on()


@scenario(moves=1, servers=BOTH, longest=10, timeouts=True, lab=BY_SWITCH)
def with_a_switch_the_writers_host_stands_still(scene):
    """SIGSTOP to everything on the writer's host, as a paused virtual machine: it is rebooted before another one opens."""
    scene.power(scene.writer_, "pause")
    scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.wait_back(scene.writer_)


@scenario(longest=3, timeouts=True)
def a_host_stands_still_for_a_moment(scene):
    """Everything on the writer's host stops for less than Corosync's token: nothing, or a move, but no second writer."""
    with scene.at_once():
        scene.power(scene.writer_, "pause")
        scene.power(scene.writer_, "resume")
    scene.writes_go_on()
    scene.wait_back(scene.writer_)


@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, longest=90)
def power_off_all(scene):
    """All hosts lose their power at once under writes, and come back in an order chosen by the seed."""
    nodes = scene.random.sample(scene.nodes, len(scene.nodes))
    for node in nodes:
        scene.power(node, "off")
    scene.note(f"back in the order {' '.join(reversed(nodes))}")
    switch_on(scene, *reversed(nodes))
    scene.writes_go_on(120)


@scenario(moves=1, servers=BOTH, longest=78, lab=SYNCED_RELAY_LOG)
def cold_start_without_the_last_writer(scene):
    """All lose their power, with sync_relay_log=1; the last writer stays away: the others know together that nothing is missing, and serve."""
    for node in scene.nodes:
        scene.power(node, "off")
    switch_on(scene, scene.other, "slave1")
    scene.wait(f"writer={scene.other}", 120)
    scene.writes_go_on()
    switch_on(scene, scene.writer_)


@scenario(moves=0, servers=BOTH, longest=61)
def cold_start_without_the_other_master(scene):
    """All lose their power; the other master stays away: the last writer opens again, acknowledged by the slave."""
    for node in scene.nodes:
        scene.power(node, "off")
    switch_on(scene, scene.writer_, "slave1")
    scene.wait(f"writer={scene.writer_}", 120)
    scene.writes_go_on()
    switch_on(scene, scene.other)


@scenario(moves=1, servers=BOTH, longest=23, lab=SYNCED_RELAY_LOG, restarts=1)
def power_off_writer_and_slave(scene):
    """Two of three hosts are gone, with sync_relay_log=1: without quorum nobody serves; one comes back, and with it the writes."""
    forecasts(scene, "stops", scene.writer_, "slave1", quorum=False)
    scene.power(scene.writer_, "off")
    scene.power("slave1", "off")
    scene.wait("no-writer")
    switch_on(scene, "slave1")
    scene.wait(f"writer={scene.other}", 120)
    scene.writes_go_on()
    switch_on(scene, scene.writer_)


@scenario(longest=41, restarts=1)
def power_off_both_replicas(scene):
    """The writer alone is left, without quorum and without anybody who acknowledges: it closes."""
    forecasts(scene, "stops", scene.other, "slave1", quorum=False)
    scene.power(scene.other, "off")
    scene.power("slave1", "off")
    scene.wait("no-writer")
    switch_on(scene, "slave1")
    scene.wait(f"writer={scene.writer_}", 120)
    scene.writes_go_on()
    switch_on(scene, scene.other)


@scenario(moves=2, servers=BOTH, longest=12)
def one_host_after_the_other(scene):
    """The writer's host is lost; when it is back, the next writer's: back where it was, nothing lost."""
    for lost, successor in ((scene.writer_, scene.other), (scene.other, scene.writer_)):
        scene.power(lost, "off")
        scene.wait(f"writer={successor}")
        scene.writes_go_on()
        switch_on(scene, lost)
        scene.wait("settled", 120)


@scenario(moves=2, servers=BOTH, longest=15)
def the_writers_host_loses_what_was_not_synced(scene):
    """The writer's host loses its power, and with it what its kernel had not yet written to the disk."""
    scene.own_disk(scene.other)
    scene.move_to(scene.other)
    scene.disk(scene.other, "fail")
    scene.power(scene.other, "off")
    scene.wait(f"writer={scene.writer_}")
    scene.writes_go_on()
    switch_on(scene, scene.other)


def lose_what_was_not_synced(scene, *nodes):
    scene.cut_power_at_once(*nodes, unsynced=nodes)


def leave_the_last_writes_in_the_slaves_relay_log(scene, other):
    scene.cut_replication(other, scene.writer())
    scene.replica_sql("slave1", "STOP REPLICA SQL_THREAD")
    scene.writes_for(1)


@scenario(moves=1, servers=BOTH, longest=45)
def a_replica_loses_what_was_not_synced(scene):
    """The only replica that has acknowledged the last writes loses them with its power. It fetches them again, and then the
    writer's host is lost: nothing is missing."""
    scene.own_disk("slave1")
    leave_the_last_writes_in_the_slaves_relay_log(scene, scene.other)
    lose_what_was_not_synced(scene, "slave1")
    switch_on(scene, "slave1")
    scene.wait_for("the end of the doubt about slave1", lambda: not scene.attribute("slave1", "mmm-unproven-mysql"))
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    scene.heal_replication(scene.other)
    scene.writes_go_on()
    switch_on(scene, scene.writer_)


@scenario(moves=Either(1, 2, FIRST_READY), servers=BOTH, longest=53, stops_writes=ONLY_COPY, restarts=1)
def writer_and_replica_lose_what_was_not_synced(scene):
    """The writer and the only replica that has acknowledged the last writes lose their power together. The other master is refused
    until the writer is back, and nothing is missing."""
    for node in ("slave1", scene.other):
        scene.own_disk(node)
    scene.move_to(scene.other)
    scene.wait("settled")
    writer, other = scene.other, scene.writer_
    leave_the_last_writes_in_the_slaves_relay_log(scene, other)
    lose_what_was_not_synced(scene, "slave1", writer)
    scene.power("slave1", "on")
    scene.wait_for("the refusal", lambda: "its promotion is refused" in scene.shell(other, "mmm_control why || true"), 120)
    scene.stays(5, f"{other} read-only", lambda: scene.sql(other, "SELECT @@read_only") == "1")
    scene.heal_replication(other)
    switch_on(scene, writer)
    scene.writes_go_on(120)


# Tables without transactions would lose other rows on each host, and then only an operator can choose.
@scenario(moves=1, servers=BOTH, longest=77, has_site=False)
def all_hosts_lose_what_was_not_synced(scene):
    """All hosts lose their power at once, and with it what their kernels had not yet written to their disks."""
    hosts = ["slave1", scene.other, scene.writer_]
    for node in hosts[:2]:
        scene.own_disk(node)
    scene.move_to(scene.other)
    scene.own_disk(scene.writer_)
    lose_what_was_not_synced(scene, *hosts)
    switch_on(scene, *hosts)
    scene.wait("settled")
    scene.writes_go_on()


@scenario(moves=Either(1, 3, "the disk fails just before or just after the term is recorded"), servers=(MYSQL,),
          longest=30, fails_promotions=True)
def the_candidates_disk_fails_while_it_records_its_term(scene):
    """The writer's server is killed, and the other master's disk fails in the midst of its promotion. That promotion fails, and
    leaves a gap in the numbers of the moves. The last writer opens again, and nothing is missing."""
    writer, candidate = scene.other, scene.writer_
    scene.move_to(writer)  # a gap shows only between two moves
    scene.own_disk(candidate)
    scene.wait("settled")
    with open(scene.root(candidate, "/var/log/pacemaker/pacemaker.log"), encoding="utf-8", errors="replace") as log:
        log.seek(0, os.SEEK_END)
        scene.signal(writer, "KILL", *SERVERS)
        wait_until(lambda: "promotion, phase 3 of" in log.read(), "the candidate to record its term", 60, interval=0.002)
    scene.fail_disk_now(candidate)
    scene.wait(f"mysqld={candidate}:down")
    scene.wait(f"writer={writer}", 120)
    scene.power(candidate, "off")
    scene.wait(f"node={candidate}:fenced")
    switch_on(scene, candidate)


def cut_power_and_empty(scene, node, name):
    """MariaDB does not sync master.info and relay-log.info when it makes them, so a power cut may leave them without content."""
    scene.power(node, "off")
    os.truncate(scene.lab_path("nodes", node, "own", "var", "lib", "mysql", name), 0)


@scenario(longest=3)
def replicas_cannot_read_their_source(scene):
    """A power cut leaves master.info empty on one replica, the next one relay-log.info on the other: both follow again."""
    for node, name in zip(scene.random.sample((scene.other, "slave1"), 2), ("master.info", "relay-log.info")):
        scene.note(f"{name} of {node}")
        cut_power_and_empty(scene, node, name)
        scene.wait(f"node={node}:fenced")
        switch_on(scene, node)
        scene.assert_replicates(node, scene.writer_)
        scene.wait_for(f"the end of the doubt about {node}", lambda node=node: not scene.attribute(node, "mmm-unproven-mysql"))


@scenario(moves=Either(0, 1, FIRST_READY), longest=44, stops_writes=ONLY_COPY, restarts=1)
def the_only_acknowledging_replica_cannot_read_its_source(scene):
    """The last writes are in the slave's relay log alone when it loses its power with the writer, and its master.info or
    relay-log.info is empty afterwards: the other master gets these writes, or is refused until the last writer is back."""
    scene.cut_replication(scene.other, scene.writer_)
    scene.replica_sql("slave1", "STOP REPLICA SQL_THREAD")
    scene.writes_for(1)
    name = scene.random.choice(("master.info", "relay-log.info"))
    scene.note(name)
    cut_power_and_empty(scene, "slave1", name)
    scene.power(scene.writer_, "off")
    scene.power("slave1", "on")

    def decision():
        if scene.shell(scene.other, "mysql -Ne 'SELECT @@read_only' || true").strip() == "0":
            return "opened"  # an opening without the slave's last writes shows as their loss
        return "slave1 may lack transactions that it acknowledged" in scene.shell(scene.other, "mmm_control why || true") and "refused"
    scene.note(scene.wait_for("an opening or a refusal", decision, 120))
    scene.heal_replication(scene.other)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)
