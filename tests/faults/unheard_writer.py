# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""No replica of the cluster receives the writer's binary log, and its server could confirm commits all the same."""
import json
import pathlib
import subprocess
import time

from faults.cancels import a_short_hold, histories, only_clients_reach
from faults.host import switch_on
from faults.leases import await_leases, await_return
from faults.outsider import outsider, password
from faults.promise import acknowledging_replicas, let_acknowledge
from faults.scenario import BOTH, OWN_TOKEN, scenario
from support.lab_cluster import PROGRAM, WRITER_IP, Writes
from support.waiting import patient

SLOW_CLIENTS = """
import os, sys, threading, time, pymysql
def connect():
    return pymysql.connect(host=sys.argv[1], user="app", password=sys.argv[2], autocommit=True, read_timeout=8)
def client(first):
    work, other = connect(), connect()
    time.sleep(first / 10)
    for number in range(first, 2000, 10):
        timer = threading.Timer(1, other.query, [f"KILL QUERY {work.thread_id()}"])
        timer.start()
        if work.query(f"INSERT INTO app.orders VALUES ({number}, SLEEP(0.9))") == 1:
            os.write(1, b"%d\\n" % number)
        timer.cancel()
for first in range(10):
    threading.Thread(target=client, args=(first,)).start()
"""


def missing_on(scene, node, writes):
    """Returns the times, in seconds, at which the writes that the node lacks were confirmed."""
    lines = [line.split() for line in pathlib.Path(writes.log).read_text().splitlines()]
    run = lines[0][3].removeprefix("run=")
    present = set(scene.sql(node, f"SELECT seq FROM app.writes WHERE run = '{run}'").split())
    return [int(line[2]) / 1e6 for line in lines if line[0] == "ack" and line[1] not in present]


def await_promotion(scene):
    scene.wait_for("the failover", lambda: scene.sql(scene.other, "SELECT @@read_only") == "0", 60)


def count_holds(scene):
    return scene.lab("logs", scene.writer_).count("no longer blocked")


@scenario(moves=1, longest=10)
def slow_statements_are_cancelled_on_a_writer_that_is_cut_off(scene):
    """Statements take 0.9 s and are cancelled after 1 s, so each commit waits for only 0.1 s. None is lost."""
    await_leases(scene)
    scene.stop_clients()  # a commit that queues behind another waiting one cannot be cancelled
    scene.sql(scene.writer_, "CREATE OR REPLACE TABLE app.orders (id INT PRIMARY KEY, slept INT)")
    confirmed = pathlib.Path(scene.folder, "confirmed")
    argv = [PROGRAM, "client", "--", "/usr/bin/python3", "-c", SLOW_CLIENTS, WRITER_IP, password(scene, "app")]
    with confirmed.open("w") as output, \
            subprocess.Popen(argv, stdout=output, stderr=subprocess.DEVNULL, env=scene.environment()) as clients:
        try:
            scene.wait_for("slow commits", lambda: len(confirmed.read_text().split()) > 20)
            with only_clients_reach(scene, scene.writer_):
                await_promotion(scene)
        finally:
            clients.terminate()
    scene.start_client()
    lost = set(confirmed.read_text().split()) - set(scene.sql(scene.other, "SELECT id FROM app.orders").split())
    assert not lost, lost
    await_return(scene, scene.writer_)


@scenario(servers=BOTH, lab=(*OWN_TOKEN, "--param", "lease=21"), longest=15, spoils=True)
def a_cut_off_writer_stops_confirming_beside_an_external_replica(scene):
    """No commit waits, because an external replica acknowledges. The clients are blocked all the same, and a flush of
    the firewall does not let them in. The note has the window."""
    with outsider(scene) as stranger:
        let_acknowledge(scene, stranger, members=2)
        scene.why_says("a replica outside the cluster", within=1)
        with a_short_hold(scene):
            scene.shell(scene.writer_, "nft flush ruleset; sleep 0.5")
            missing = missing_on(scene, scene.other, scene.run)
        window = max(missing, default=0) - min(missing, default=0)
        scene.note(f"{len(missing)} commits were confirmed within {1000 * window:.0f} ms after the cut")
        assert window < 0.2, window
        scene.writes_go_on()


@scenario(moves=1, servers=BOTH, longest=3, timeouts=True, spoils=True, quarantines=True)
def commits_that_only_an_external_replica_has_are_recovered(scene):
    """The guard is frozen, which widens its window. When the old writer returns, the history reports the loss, and
    `mmm_control quarantine --sql` gives the rows back."""
    await_leases(scene)
    scene.stop_clients()
    writes = Writes(scene.folder, rate=50, name=scene.lab_name)
    with outsider(scene) as stranger:
        scene.shell(scene.writer_, "pkill -STOP -x mmm-commits")
        stranger.receive_from(scene.writer_)
        scene.wait_for("the external replica", lambda: acknowledging_replicas(scene) == 3)
        with only_clients_reach(scene, scene.writer_):
            await_promotion(scene)
    writes.stop()
    scene.start_client()
    assert missing_on(scene, scene.other, writes)
    scene.wait(f"node={scene.writer_}:online", 120)
    scene.wait_back(scene.writer_)
    scene.wait_for("the corrected history", lambda: all(
        json.loads(told)["moves"][-1]["possible_loss"] for told in histories(scene, "--json")))
    scene.shell(scene.writer_, f"umask 077; printf '[client]\\nuser=app\\npassword={password(scene, 'app')}' >/run/app")
    script = scene.run_on(scene.writer_, "mmm_control", "quarantine", "--sql", "--login", "/run/app", scene.writer_)
    subprocess.run([PROGRAM, "exec", scene.other, "--", "mysql"], input=script, text=True, check=True,
                   env=scene.environment())
    assert not missing_on(scene, scene.other, writes)


@scenario(moves=1, longest=10)
def a_writer_that_is_cut_off_disconnects_its_socket_clients(scene):
    """No firewall can keep back the answer to such a client, so its connection ends while its commit waits."""
    await_leases(scene)
    scene.sql(scene.writer_, "CREATE TABLE app.local (id INT PRIMARY KEY)")
    scene.net(scene.writer_, "cut")
    began = time.monotonic()
    said = scene.shell(scene.writer_, "mysql -e 'INSERT INTO app.local VALUES (1)' 2>&1 || true")
    assert time.monotonic() - began < patient(2)
    assert "ERROR 2013" in said or "ERROR 2026" in said, said  # the second is the end of a connection with TLS
    await_promotion(scene)
    scene.net(scene.writer_, "heal")
    await_return(scene, scene.writer_)
    scene.sql(scene.other, "DROP TABLE app.local")


@scenario(servers=BOTH, longest=5)
def ordinary_work_blocks_no_client(scene):
    """64 clients at full speed, a slow link to both replicas, and a replica that loses its power."""
    before = count_holds(scene)
    load = Writes(scene.folder, name=scene.lab_name, workers=64, rate=100000, patience_ms=3000)
    scene.writes_for(8)
    load.stop()
    assert count_holds(scene) == before, "at full load"
    for delay in (10, 20, 30):
        for replica in (scene.other, "slave1"):
            scene.net(replica, "delay", str(delay))
        scene.writes_for(3)
    for replica in (scene.other, "slave1"):
        scene.net(replica, "heal")
    assert count_holds(scene) == before, "on a slow link"
    scene.power("slave1", "off")
    scene.wait("node=slave1:fenced")
    scene.writes_for(3)
    assert count_holds(scene) == before, "with one replica"
    switch_on(scene, "slave1")
