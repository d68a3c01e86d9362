# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""With lease fencing alone, writes resume without an operator in whichever way one host fails."""
import concurrent.futures
import contextlib

from faults import host
from faults.leases import await_failover, await_leases, await_return, by_lease
from faults.process import PACEMAKER
from faults.scenario import BOTH, BY_SWITCH, COROSYNC_CHOOSES, FIRST_READY, MARIADB, Either, scenario

BLOCK_LIST = """
print("add table inet site; add set inet site blocked { type ipv4_addr; flags interval; }")
print("add element inet site blocked {")
print(",\\n".join(f"10.{i >> 13}.{i >> 5 & 255}.{(i & 31) * 8}/30" for i in range(100000)), "}")
"""
# The lab has no nftables.service, so the saved rules are loaded just before Corosync, and get time to run out.
COROSYNC_AFTER_FIREWALL = """#!/bin/sh
nft -f /etc/nftables.conf || exit
while nft list ruleset | grep -q expires; do sleep 0.5; done
exec /usr/sbin/corosync "$@"
"""
SAVED_LEASE = """table inet mmm_lease_3306 {
    set leased { type nf_proto; flags timeout; elements = { ipv4 timeout 4s }; }
    chain requests { type filter hook input priority 0; meta nfproto @leased accept; tcp dport 3306 drop; }
}"""


def has_lease(scene, node):
    return "mmm_lease" in scene.shell(node, "nft list tables")


def await_no_records(scene, node):
    scene.wait_for("the end of the records", lambda: "mmm-leased" not in scene.shell(node, "cibadmin -Q -o nodes"))


def await_fencing_ready(scene):
    scene.wait("settled", 120)
    assert not scene.findings("fencing_faulty") + scene.findings("fencing_missing")


@contextlib.contextmanager
def maintenance(scene, node):
    """Runs the commands on the node."""
    await_leases(scene)
    scene.shell(node, "pcs property set maintenance-mode=true")
    await_no_records(scene, node)
    yield
    scene.shell(node, "pcs property unset maintenance-mode")


@by_lease(moves=1, longest=25, timeouts=True)
def the_writers_pacemaker_dies_and_corosync_stays(scene):
    """Its lease is revoked, so it leaves the cluster, and the other master takes over."""
    await_leases(scene)
    scene.signal(scene.writer_, "KILL", *PACEMAKER)
    await_failover(scene)
    scene.reboot(scene.writer_)
    await_return(scene, scene.writer_)


@by_lease(moves=1, longest=10, timeouts=True)
def pcs_fences_members_by_their_leases(scene):
    """`pcs stonith fence` works for a replica and for the writer. Both return, and status finds nothing broken."""
    for node in ("slave1", scene.writer_):
        await_leases(scene)
        scene.shell(scene.other, f"pcs stonith fence {node}", within=120)
        scene.writes_go_on()
        await_return(scene, node)
    await_fencing_ready(scene)


@scenario(moves=1, longest=10)
def other_resources_leave_the_lease_in_force(scene):
    """The cluster has a disabled resource, one on the slave, and an address of another agent that moves with the
    writer. Only the slave cannot be fenced, and the writer's host loses its power."""
    resources = ("idle", "job", "front")
    scene.shell(scene.other, "set -e; pcs resource create idle ocf:pacemaker:Dummy --disabled;"
                "pcs resource create job ocf:pacemaker:Dummy --disabled; pcs constraint location job prefers slave1;"
                "pcs resource create front ocf:heartbeat:IPaddr2 ip=192.168.0.80 cidr_netmask=24 --disabled;"
                "pcs constraint colocation add front with promoted mysql-clone INFINITY;"
                "pcs resource enable job front --wait", within=180)
    assert [each["host"] for each in scene.findings("fencing_missing")] == ["slave1"]
    await_leases(scene)
    scene.power(scene.writer_, "off")
    await_failover(scene)
    scene.wait_for("the address", lambda: "192.168.0.80" in scene.shell(scene.other, "ip -o address"))
    host.switch_on(scene, scene.writer_)
    for resource in resources:
        scene.shell(scene.other, f"pcs resource delete {resource}", within=120)


@scenario(longest=3, spoils=True)
def a_host_boots_with_a_saved_firewall(scene):
    """The slave's ruleset was saved with the lease's tables in it. The slave returns all the same."""
    await_leases(scene)
    scene.run_on("slave1", "sh", "-ec",
                 'nft list ruleset >/etc/nftables.conf; printf %s "$1" >/usr/local/sbin/corosync;'
                 "chmod 755 /usr/local/sbin/corosync; sync -f /etc", "sh", COROSYNC_AFTER_FIREWALL)
    scene.power("slave1", "off")
    scene.wait("node=slave1:fenced")
    host.switch_on(scene, "slave1")


@scenario(longest=3, lab=BY_SWITCH)
def a_saved_lease_is_loaded_in_a_cluster_without_leases(scene):
    """The ruleset was saved before a power switch replaced the lease. The cluster removes the old rules."""
    scene.run_on("slave1", "nft", SAVED_LEASE)
    scene.wait_for("the end of the reloaded lease", lambda: not has_lease(scene, "slave1"), 10)
    scene.wait_back("slave1")


@scenario(longest=3)
def the_site_has_a_large_block_list(scene):
    """The writer's firewall has a set of 100,000 networks. The lease is renewed about as often as without it."""
    def renewals():
        return int(scene.shell(scene.writer_, "timeout 5 sh -c 'while sleep 0.05; do cat /run/mmm-ha/*.lease; done'"
                                              " | grep until_ms | sort -u | wc -l"))
    usual = renewals()
    scene.run_on(scene.writer_, "sh", "-c", 'python3 -c "$1" | nft -f -', "sh", BLOCK_LIST)
    with_list = renewals()
    scene.shell(scene.writer_, "nft delete table inet site")
    assert 2 * with_list >= usual, f"{with_list} renewals instead of {usual}"


@scenario(moves=Either(0, 1, COROSYNC_CHOOSES), servers=BOTH, longest=20, timeouts=True)
def a_fenced_master_stays_away_until_it_reaches_the_other(scene):
    """Only the path between the masters is cut. Writes continue after the fenced master has stopped its server."""
    masters = (scene.writer_, scene.other)
    await_leases(scene)
    scene.net(scene.writer_, "cut-from", scene.other)
    fenced = scene.wait_for("a fenced master to stop",
                            lambda: [node for node in masters if not has_lease(scene, node)], 90)
    scene.writes_go_on()
    scene.stays(10, "it stays away", lambda: "mmm_away" in scene.shell(fenced[0], "nft list tables"))
    scene.net(scene.writer_, "heal")
    scene.wait(f"node={fenced[0]}:online", 120)
    scene.wait_back(fenced[0])


@scenario(moves=Either(0, 1, FIRST_READY), servers=BOTH, longest=70)
def cold_start_without_the_slave(scene):
    """All hosts lose their power, and only the masters boot. They know that the slave had a lease, and serve."""
    await_leases(scene)
    scene.cut_power_at_once(*scene.nodes)
    host.switch_on(scene, scene.writer_, scene.other)
    scene.writes_go_on(120)
    host.switch_on(scene, "slave1")


@scenario(moves=1, servers=BOTH, longest=14)
def the_slave_is_lost_in_maintenance_and_then_the_writer_crashes(scene):
    """The slave has kept its lease in maintenance, so it is fenced afterwards, and the failover works."""
    with maintenance(scene, scene.writer_):
        scene.power("slave1", "off")
        scene.wait("node=slave1:offline")
    scene.wait("node=slave1:fenced")
    scene.writes_go_on()
    scene.kill(scene.writer_)
    scene.wait(f"writer={scene.other}")
    scene.wait_back(scene.writer_)
    host.switch_on(scene, "slave1")


@by_lease(moves=1, longest=25, timeouts=True, stops_writes="maintenance forbids a failover")
def the_writer_is_cut_off_in_maintenance(scene):
    """It is fenced when the maintenance ends. It has not noticed that, and must not resume when it returns."""
    with maintenance(scene, scene.other):
        scene.net(scene.writer_, "cut")
        scene.wait(f"node={scene.writer_}:offline")
    await_failover(scene)
    scene.net(scene.writer_, "heal")
    for words in ("lost contact with the cluster during maintenance", "Result of start operation for mysql"):
        scene.wait_for(words, lambda words=words: words in scene.new_log(scene.writer_), 120)
    scene.wait_back(scene.writer_)


@scenario(longest=25, servers=(MARIADB,), timeouts=True)
def the_network_fails_in_maintenance(scene):
    """All hosts are apart until their leases have run out. The same servers continue afterwards."""
    def servers():
        return [scene.shell(node, "pidof mariadbd mysqld") for node in scene.nodes]
    before = servers()
    with maintenance(scene, scene.writer_):
        with scene.at_once():
            for node in (scene.writer_, scene.other):
                scene.net(node, "cut")
            for node in scene.nodes:
                scene.wait_for(f"{node} to suspend its lease",
                               lambda node=node: "suspended" in scene.shell(node, "cat /run/mmm-ha/*.lease"))
            for node in (scene.writer_, scene.other):
                scene.net(node, "heal")
        scene.writes_go_on()
        for node in scene.nodes:
            scene.wait(f"node={node}:online", 120)
        scene.wait("settled", 120)
    await_leases(scene)
    assert servers() == before


@scenario(moves=Either(0, 1, "the restart takes the scores for a moment"), longest=3)
def all_cluster_daemons_stop_in_maintenance(scene):
    """All hosts stop Pacemaker and Corosync at once, right after the maintenance has begun. Writes continue."""
    await_leases(scene)
    scene.shell(scene.writer_, "pcs property set maintenance-mode=true")
    for command in ("systemctl stop corosync", "systemctl start pacemaker"):
        with concurrent.futures.ThreadPoolExecutor(len(scene.nodes)) as pool:
            list(pool.map(lambda node, command=command: scene.shell(node, command, within=120), scene.nodes))
        scene.writes_for(6)
    for node in scene.nodes:
        scene.wait(f"node={node}:online", 120)
    scene.shell(scene.writer_, "crm_resource --wait; pcs property unset maintenance-mode", within=120)
    await_leases(scene)


@scenario(longest=3)
def mmm_mond_is_killed_in_maintenance(scene):
    """No monitor restarts it, so the host gives its lease up. A saved ruleset does not bring the lease back."""
    scene.shell("slave1", "nft list ruleset >/run/saved.nft")
    with maintenance(scene, scene.writer_):
        scene.signal(scene.writer_, "KILL", "mmm_mond")
        for node in scene.nodes:
            scene.wait_for(f"the end of the lease of {node}", lambda node=node: not has_lease(scene, node))
        scene.shell("slave1", "nft -f /run/saved.nft")
        scene.wait_for("the end of the reloaded lease", lambda: not has_lease(scene, "slave1"), 4)
        scene.writes_for(5)
    await_leases(scene)


@scenario(longest=90, restarts=1, stops_writes="a server runs outside the cluster",
          moves=Either(0, 1, FIRST_READY))
def a_missing_host_runs_its_server_by_hand(scene):
    """After a stop of the whole cluster only the masters start it, and the slave runs a server without a lease."""
    await_leases(scene)
    for node in (scene.other, "slave1", scene.writer_):
        scene.shell(node, "systemctl stop corosync", within=120)
    scene.shell("slave1", "setsid mysqld --user=mysql --read-only --skip-slave-start >/dev/null 2>&1 &")
    scene.wait("mysqld=slave1:up")
    for node in (scene.writer_, scene.other):
        scene.shell(node, "systemctl start pacemaker", within=120)
    scene.wait_for("a refusal", lambda: any("runs outside the cluster" in scene.new_log(node)
                                            for node in (scene.writer_, scene.other)), 120)
    scene.shell("slave1", "mysqladmin shutdown")
    scene.writes_go_on(120)
    scene.shell("slave1", "systemctl start pacemaker", within=120)


@scenario(longest=20, timeouts=True, stops_writes="passive mode forbids a failover")
def the_writer_is_cut_off_for_a_moment_in_passive_mode(scene):
    """Nothing would replace it, so it is not fenced, and it resumes when the network is back."""
    await_leases(scene)
    scene.control("set_passive")
    await_no_records(scene, scene.other)
    scene.net(scene.writer_, "cut")
    scene.wait_for("a request to fence it",
                   lambda: any("Requesting fencing" in scene.new_log(node) for node in scene.nodes))
    scene.wait_for("its lease to run out", lambda: "fencing lease has run out" in scene.new_log(scene.writer_))
    scene.net(scene.writer_, "heal")
    scene.writes_go_on()
    scene.wait(f"node={scene.writer_}:online", 120)
    scene.wait("settled", 120)
    scene.control("set_active")


@scenario(moves=1, longest=20)
def the_slave_restarts_pacemaker_in_node_maintenance_and_the_writer_is_lost(scene):
    """The slave has its mmm_mond again, which answers the fence agent."""
    await_leases(scene)
    scene.shell(scene.other, "pcs node maintenance slave1 --wait", within=120)
    scene.shell("slave1", "systemctl stop corosync; systemctl start pacemaker", within=120)
    scene.wait_for("its daemon", lambda: "Result of probe operation for mysql on slave1" in scene.new_log("slave1")
                   and scene.shell("slave1", "pgrep -x mmm-lease || true"), 90)
    scene.power(scene.writer_, "off")
    scene.wait(f"node={scene.writer_}:fenced")
    scene.shell(scene.other, "pcs node unmaintenance slave1")
    await_failover(scene)
    host.switch_on(scene, scene.writer_)
