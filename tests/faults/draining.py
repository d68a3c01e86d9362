# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What planned work and faults cost an application's requests."""
import contextlib
import time

from faults.cancels import only_clients_reach
from faults.host import switch_on
from faults.outsider import password
from faults.scenario import BOTH, MYSQL, enter_again, scenario
from faults.two_servers import PAIRS, VOTER_AND_OWN_TOKEN
from support.alarms import calm_down
from support.crowd import crowd
from support.lab_cluster import WRITER_IP
from support.waiting import patient

READER_IPS = ("192.168.0.71", "192.168.0.72", "192.168.0.73")
LOST_CONNECTION = {2006, 2013}
POOL_SIZE = 4
PAIR_WITH_DEVICE = PAIRS["device"]
PAIR_WITH_VOTER = (*VOTER_AND_OWN_TOKEN, "--param", "lease=21")


@contextlib.contextmanager
def no_request_fails(scene, kind="requests", writer=WRITER_IP):
    with contextlib.ExitStack() as clients:
        outcomes = {address: clients.enter_context(crowd(scene, "page_views", 1, address)) for address in READER_IPS}
        outcomes[writer] = clients.enter_context(crowd(scene, kind, 3, writer))
        yield
        scene.writes_for(1)
    scene.note(str(outcomes))
    assert all(each["requests"] and not each["failed"] and not each["hanging"] for each in outcomes.values()), outcomes
    scene.wait_for("the end of all drains", lambda: not any(is_draining(scene, node) for node in scene.nodes))


def is_draining(scene, node):
    return "mmm_drain" in scene.run_on(node, "nft", "list", "tables")


@scenario(moves=2, servers=BOTH, longest=4, quick=True)
def switchovers_cost_no_request(scene):
    """Two moves. No single request fails at any address. A pooled connection is closed between two transactions,
    and its failed write was not executed."""
    with crowd(scene, "pool", POOL_SIZE) as pool, no_request_fails(scene):
        for host in (scene.other, scene.writer_):
            scene.move_to(host)
            scene.wait("settled")
    scene.note(str(pool))
    assert 0 < pool["failed"] <= 2 * POOL_SIZE and set(pool["errors"]) <= LOST_CONNECTION, pool
    assert (pool["cut"], pool["failed but stored"], pool["hanging"]) == (0, 0, 0), pool


@scenario(moves=2, servers=BOTH, longest=4)
def switchovers_cut_no_procedure(scene):
    """The server shows a call that has committed a row as a SELECT. No call that gets an error was executed."""
    with crowd(scene, "procedures", POOL_SIZE) as calls:
        for host in (scene.other, scene.writer_):
            scene.writes_for(3)  # or the connections count as single requests
            scene.move_to(host)
            scene.wait("settled")
    scene.note(str(calls))
    assert calls["failed"] and (calls["failed but stored"], calls["hanging"]) == (0, 0), calls


@scenario(moves=3, servers=BOTH, longest=13)
def maintenance_costs_no_request(scene):
    """set_offline and `pcs node standby` for the writer, then a restart of all servers."""
    with no_request_fails(scene):
        scene.control("set_offline", scene.writer_)
        scene.wait(f"writer={scene.other}")
        scene.control("set_online", scene.writer_)
        scene.wait_until_whole()
        scene.run_on("slave1", "pcs", "node", "standby", scene.other)
        scene.wait(f"writer={scene.writer_}")
        scene.run_on("slave1", "pcs", "node", "unstandby", scene.other)
        scene.wait_back(scene.other)
        scene.wait_until_whole()
        scene.run_on("slave1", "mmm_control", "--strict", "restart", "--all", within=300)


@scenario(moves=2, servers=(MYSQL,), longest=3, spoils=True)
def switchovers_cost_no_request_with_tls_and_ipv6(scene):
    """The writer has an IPv6 address too, whose clients use TLS."""
    address = "fd00:6d6d:6d::70"
    scene.sql(scene.writer_, f"CREATE USER app@'fd00:%' IDENTIFIED BY '{password(scene, 'app')}'; "
                             "GRANT ALL ON app.* TO app@'fd00:%'")
    scene.run_on("slave1", "pcs", "resource", "update", "writer", f"ip={WRITER_IP} {address}")
    scene.wait_for("the address", lambda: address in scene.run_on(scene.writer_, "ip", "address"))
    with no_request_fails(scene, "encrypted_requests", address):
        for host in (scene.other, scene.writer_):
            scene.move_to(host)
            scene.wait("settled")
    scene.run_on("slave1", "pcs", "resource", "update", "writer", f"ip={WRITER_IP}")


@scenario(moves=1, longest=4, spoils=True)
def a_switchover_without_nftables(scene):
    """The move is made all the same, and the log says why requests may fail."""
    scene.shell(scene.writer_, "rm /usr/lib/*/libnftables.so.1*")
    scene.move_to(scene.other)
    scene.logs(scene.writer_, "the package nftables is not installed")


@scenario(moves=1, servers=BOTH, longest=16)
def a_pool_grows_while_the_writer_is_cut_off(scene):
    """The other hosts never hear of its new connections. None of these hangs after the failover."""
    with crowd(scene, "growing_pool", 20) as pool:
        scene.writes_for(2)
        # With slow fencing the old writer would end its server first, and with that the connections.
        with only_clients_reach(scene, scene.writer_):
            scene.wait(f"writer={scene.other}")
    scene.wait_back(scene.writer_)
    assert pool["requests"] and pool["hanging"] == 0, pool


enter_again(a_pool_grows_while_the_writer_is_cut_off, "with-a-quorum-device", __name__,
            moves=1, lab=PAIR_WITH_DEVICE, longest=15)


@scenario(longest=3)
def a_lost_slave_costs_the_writer_no_request(scene):
    """Corosync stands still as it does when the writer is cut off, but no connection is reset."""
    with crowd(scene, "requests", 3) as outcome:
        scene.power("slave1", "off")
        scene.wait("node=slave1:fenced")
    switch_on(scene, "slave1")
    assert outcome["requests"] and outcome["failed"] == 0, outcome


@scenario(lab=PAIR_WITH_VOTER, servers=BOTH, longest=18, spoils=True)
def a_break_at_the_only_replica_costs_no_request(scene):
    """The writer hears no other database host for less than Corosync's token: its clients only wait."""
    def waits():
        return scene.lab("logs", scene.writer_).count("new client connections wait")

    with crowd(scene, "requests", 8) as outcome, crowd(scene, "pool", POOL_SIZE) as pool:
        calm_down(scene, (*scene.nodes, "arbiter"))
        scene.net(scene.other, "cut")
        scene.wait_for("the writer to notice", waits, 3)
        scene.stays(2, "the break", waits)
        with scene.at_once():
            scene.net(scene.other, "heal")
        scene.writes_go_on()
        scene.writes_for(2)
    scene.note(f"{outcome}, {pool}")
    assert all(each["requests"] and (each["failed"], each["hanging"]) == (0, 0) for each in (outcome, pool))


@scenario(lab=PAIR_WITH_DEVICE, longest=60, timeouts=True, spoils=True)
def reads_go_on_until_the_lost_replica_is_fenced(scene):
    """The fencing takes 40 s. The writer has quorum and serves reads, until a waiting commit is killed. `status` tells
    of both holds, and afterwards no connection is left waiting."""
    waiting = "SELECT id FROM information_schema.processlist WHERE state LIKE 'Waiting for semi-sync%'"
    scene.lab("fencing", "40")
    scene.sql(scene.writer_, "SET GLOBAL max_connections = 1000")  # the lab's client leaves each waiting commit behind
    with crowd(scene, "pool", POOL_SIZE) as pool:
        scene.writes_for(2)
        scene.power(scene.other, "off")
        scene.finds("clients_held_back", "waiting commits")
        with crowd(scene, "page_views", 1) as reads:
            scene.stays(2, "the hold", lambda: scene.findings("clients_held_back"))
        scene.sql(scene.writer_, f"KILL QUERY {scene.sql(scene.writer_, waiting)}")
        scene.finds("clients_held_back", "readers too")
        scene.writes_go_on()
        released = time.monotonic()
    took = time.monotonic() - released
    scene.note(f"all connections had an answer {took:.1f} s after the hold; reads meanwhile: {reads}")
    assert reads["requests"] > 1 and reads["failed"] == 0, reads
    assert pool["hanging"] == 0 and took < patient(2), pool
    scene.finds_no_more("clients_held_back")
    scene.lab("fencing", "0")
    switch_on(scene, scene.other)
