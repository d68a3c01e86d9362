# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Clients cancel their commits that wait for a replica, and MariaDB answers OK."""
import contextlib
import json
import pathlib
import subprocess

from faults.host import switch_on
from faults.outsider import password
from faults.promise import commits_wait, stays_closed
from faults.scenario import BOTH, BY_SWITCH, FIRST_READY, MARIADB, ONLY_COPY, OWN_TOKEN, Either, scenario
from faults.scene import FOLDER
from support.lab_cluster import REPOSITORY, THIRD_VOTE_IP, WRITER_IP


@contextlib.contextmanager
def only_clients_reach(scene, node):
    """In one step: while one replica is left, no commit waits. A writer that reached a third vote could win it."""
    own = scene.address(node)
    others = ", ".join([THIRD_VOTE_IP, *(scene.address(other) for other in scene.nodes if other != node)])
    with scene.around_fault(node, "island"):
        scene.on_switch(f"""table bridge island {{ chain cut {{ type filter hook forward priority 0;
                            ip saddr {own} ip daddr {{ {others} }} drop
                            ip daddr {own} ip saddr {{ {others} }} drop; }}; }}""")
    yield
    with scene.around_fault(node, "heal"):
        scene.on_switch("delete table bridge island")


def cut_until_fenced(scene):
    """Fencing takes its time, so that clients have time to cancel."""
    scene.lab("fencing", "4")
    with only_clients_reach(scene, scene.writer_):
        scene.wait(f"writer={scene.other}")
    scene.writes_go_on()
    scene.wait_back(scene.writer_)
    scene.lab("fencing", "0")


def histories(scene, *options):
    return [scene.run_on(node, "mmm_control", "history", "--last", "1", *options) for node in scene.nodes]


@scenario(moves=1, servers=BOTH, longest=26, cancel_ms=1000, lab=BY_SWITCH)
def the_writer_is_cut_off_under_a_cancelling_client(scene):
    """Only its clients reach the writer, and cancel after a second: they get no OK."""
    cut_until_fenced(scene)


@scenario(moves=1, longest=21, lab=BY_SWITCH)
def the_writer_is_cut_off_under_a_jdbc_client(scene):
    """The same with Statement.cancel() of MariaDB's JDBC driver."""
    subprocess.run(["tests/runner/install-packages", "debian/tests/extra-packages:Java"], cwd=REPOSITORY, check=True)
    scene.sql(scene.writer_, "CREATE OR REPLACE TABLE app.by_jdbc (id INT PRIMARY KEY)")
    told = pathlib.Path(scene.folder, "confirmed")
    argv = ["nsenter", f"--net=/run/netns/mmm-lab.{scene.lab_name}.client", "java", "-XX:TieredStopAtLevel=1",
            "-cp", "/usr/share/java/mariadb-java-client.jar", f"{FOLDER}/Orders.java",
            f"jdbc:mariadb://{WRITER_IP}/app?connectTimeout=1000&socketTimeout=5000"]
    environment = {**scene.environment(), "PASSWORD": password(scene, "app")}
    with told.open("w") as output, \
            subprocess.Popen(argv, stdout=output, stderr=subprocess.DEVNULL, env=environment) as java:
        try:
            scene.wait_for("a commit by JDBC", told.read_text, 60)
            cut_until_fenced(scene)
        finally:
            java.kill()
    confirmed = set(told.read_text().split())
    lost = confirmed - set(scene.sql(scene.other, "SELECT id FROM app.by_jdbc").split())
    scene.note(f"JDBC: {len(confirmed)} confirmed, {len(lost)} lost")
    assert not lost, lost


@contextlib.contextmanager
def a_short_hold(scene):
    for node in scene.nodes:
        scene.shell(node, r"sed -i -E 's/^( *token:).*/\1 8000/' /etc/corosync/corosync.conf")
    scene.run_on("slave1", "corosync-cfgtool", "-R")
    scene.writes_for(1)
    with scene.at_once(), only_clients_reach(scene, scene.writer_):
        scene.wait_for("the hold", lambda: "mmm_hold" in scene.shell(scene.writer_, "nft list tables"), 3)
        yield


@scenario(longest=3, lab=(*OWN_TOKEN, "--param", "lease=21", "--my-cnf", "extra_port=3307"), cancel_ms=1000,
          spoils=True)
def a_short_break_only_holds_the_clients_back(scene):
    """The writer is cut off for less than Corosync's token: no failover, and the firewall is as it was."""
    with a_short_hold(scene):
        assert "3307 timeout" in scene.shell(scene.writer_, "nft list set inet mmm_hold_3306 held")
    scene.writes_go_on()
    assert "mmm_hold" not in scene.shell(scene.writer_, "nft list tables")


@scenario(longest=25, lab=(*OWN_TOKEN, "--param", "lease=21"), spoils=True)
def nft_hangs_when_a_hold_should_end(scene):
    """The guard has loaded the library before, and ends the hold. No log claims that nftables is missing."""
    library = "library=$(echo /usr/lib/*/libnftables.so.1)"

    def replace_nft(node):
        """Loading the library waits for ever."""
        scene.shell(node, f"{library}; mkfifo $library.new; mv --backup $library.new $library")

    with a_short_hold(scene):
        released = scene.lab("logs", scene.writer_).count("no longer blocked")
        replace_nft(scene.writer_)
    scene.logs(scene.writer_, "no longer blocked", 15, before=released)
    scene.writes_go_on()
    replace_nft(scene.other)
    scene.control("restart", scene.other)
    scene.why_says("not checked: whether clients can be held back")
    for node in (scene.writer_, scene.other):
        scene.shell(node, f"{library}; mv $library~ $library")
    scene.why_is_silent_on("held back")


@scenario(moves=Either(0, 1, FIRST_READY), servers=(MARIADB, "mariadb-10.5"), longest=36, cancel_ms=1000,
          stops_writes=ONLY_COPY, lab=BY_SWITCH)
def a_killed_commit_is_confirmed(scene):
    """No replica is connected to the writer, and clients cancel. The cluster warns until a replica is back. The second
    time the writer's host is lost instead: nobody is promoted before it returns."""
    def disconnect_replicas():
        scene.cut_replication(scene.writer_, scene.other, "slave1")
        scene.sql(scene.writer_, "KILL CONNECTION USER mmm_replication")

    disconnect_replicas()
    scene.why_says("only one copy")
    scene.heal_replication(scene.writer_)
    scene.why_is_silent_on("only one copy")
    disconnect_replicas()
    scene.why_says("only one copy")
    scene.power(scene.writer_, "off")
    scene.why_says("its promotion is refused", "has committed without a replica")
    stays_closed(scene, scene.other)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)


@scenario(longest=3, cancel_ms=2)
def cancels_on_a_healthy_cluster(scene):
    """An impatient client cancels most of its writes while the replicas work: that is no trouble."""
    scene.writes_for(10)
    scene.note(scene.sql(scene.writer_, "SHOW STATUS LIKE 'Rpl_semi_sync_master_no_tx'"))
    scene.note(f"{scene.lab('logs', scene.writer_).count('a commit that was killed')} records in this lab")
    scene.why_is_silent_on("only one copy", 10)


@scenario(moves=1, longest=25, lab=BY_SWITCH, quarantines=True)
def a_former_writer_returns_with_a_killed_commit(scene):
    """A DBA on the cut-off writer kills the waiting commits, over the socket. When the host is back, no history says
    any more that the failover has lost nothing."""
    scene.lab("fencing", "6")
    waiting = "SELECT id FROM information_schema.processlist WHERE state LIKE 'Waiting for semi-sync%'"
    with only_clients_reach(scene, scene.writer_):
        session = scene.wait_for("a waiting commit", lambda: scene.sql(scene.writer_, waiting))
        scene.wait_for("the hold", lambda: "mmm_hold" in scene.shell(scene.writer_, "nft list tables"), 3)
        scene.sql(scene.writer_, f"KILL QUERY {session}")
        scene.wait(f"writer={scene.other}")
    scene.wait_back(scene.writer_)
    scene.lab("fencing", "0")
    scene.why_says(": quarantined: ", "confirmed writes may be lost")
    scene.wait_for(lambda: f"the corrected history: {histories(scene)}", lambda: all(
        "came back with committed" in str(json.loads(told)["moves"]) for told in histories(scene, "--json")))


@scenario(moves=1, servers=BOTH, longest=18)
def a_rollback_stands_under_its_failover(scene):
    """The writer's host is lost with a commit that no replica has, and rolls it back when it returns."""
    scene.cut_replication(scene.writer_, scene.other, "slave1")
    commits_wait(scene)
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    switch_on(scene, scene.writer_)
    scene.wait_for(lambda: f"the rollback under the failover: {histories(scene)}", lambda: all(
        f"-> {scene.other}" in told and f"{scene.writer_} rolled back" in told for told in histories(scene)))
