# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Moves at the size of production: many sessions, open transactions, a candidate that is behind, a large log."""
import re
import time

from support.crowd import agents_peak, crowd, fill_log

from faults.scenario import BOTH, LOSSLESS, scenario

LARGE = (*LOSSLESS, "--my-cnf", "max_connections=2500")
CLOSED = "is read-only at "


def sessions_of_app(scene, node):
    """Counts the application's sessions. The watcher uses the same account, from the host's own address."""
    return int(scene.sql(node, "SELECT COUNT(*) FROM information_schema.PROCESSLIST "
                               f"WHERE USER = 'app' AND HOST NOT LIKE '{scene.address(node)}:%'"))


def holds(scene, node):
    """The settings by which a demotion holds commits."""
    return scene.sql(node, "SHOW GLOBAL VARIABLES WHERE Variable_name RLIKE '^binlog_(group_)?commit_|^(tx|transaction)_read_only'")


@scenario(moves=2, lab=LARGE, servers=BOTH, longest=4)
def moves_with_thousands_of_sessions(scene):
    """2000 sessions have been idle for a while at one move, and are new at the next: each time none stays on the former writer."""
    for former, host, idle_seconds in ((scene.writer_, scene.other, 3), (scene.other, scene.writer_, 0)):
        with crowd(scene, "idle", 2000), scene.work(f"a move with 2000 sessions, idle for {idle_seconds} s"):
            scene.writes_for(idle_seconds)
            scene.move_to(host)
            scene.wait_for(f"no session on {former}", lambda f=former: sessions_of_app(scene, f) == 0)
        scene.wait("settled")


@scenario(moves=1, lab=LARGE, servers=BOTH, longest=4, quick=True)
def open_transactions_at_a_move(scene):
    """32 clients are in transactions of 0.3 s: they commit, and the former writer has the site's settings afterwards."""
    before = holds(scene, scene.writer_)
    with crowd(scene, "transactions", 32) as outcome:
        scene.writes_for(1)
        scene.move_to(scene.other)
    scene.note(str(outcome))
    assert outcome["committed"] > 32 and outcome["cut"] <= 3, outcome
    assert holds(scene, scene.writer_) == before


@scenario(moves=1, lab=LARGE, servers=("mariadb-10.5", "mariadb-11.8", "mysql-5.7", "mysql-8.4"), longest=4)
def open_transactions_on_other_series(scene):
    """Transactions of 0.3 s commit at a move on older and newer servers, too."""
    open_transactions_at_a_move(scene)


def delete_slowly(scene, writer, other):
    """The writer needs a moment, and the other master 20 s."""
    scene.sql(writer, "DROP TABLE IF EXISTS app.nokey; CREATE TABLE app.nokey (a INT); INSERT INTO app.nokey VALUES (1);"
              f"SET binlog_format=STATEMENT; DELETE FROM app.nokey WHERE a > SLEEP(IF(@@hostname = '{other}', 20, 0))")


@scenario(moves=2, lab=LARGE, servers=BOTH, longest=18)
def moves_behind_a_slow_statement(scene):
    """The other master is at a slow DELETE. `plan` names it; a move that cannot wait leaves the writer untouched; one that can,
    and `pcs node standby`, close the writer once, when the candidate is through."""
    writer, other = scene.writer_, scene.other
    closings = scene.lab("logs", writer).count(CLOSED)
    began = time.time()
    delete_slowly(scene, writer, other)
    plan = scene.control("plan", "move_role", "writer", other)
    assert re.search(r"would wait.*\n.*DELETE FROM app.nokey.*without a primary key slow replication down: app.nokey", plan), plan
    told = scene.run_on(other, "sh", "-c", f"MMM_MOVE_TIMEOUT=3 mmm_control move_role writer {other} 2>&1")
    assert re.search(r"waiting \(clients can still write\)(.|\n)*\nERROR: .*DELETE FROM app.nokey.*Nothing was changed", told), told
    scene.note(told.strip().splitlines()[-1])
    assert scene.lab("logs", writer).count(CLOSED) == closings
    scene.move_to(other)
    assert scene.lab("logs", writer).count(CLOSED) == closings + 1
    assert scene.run.interruption(began) < 5000
    scene.wait("settled")

    closings = scene.lab("logs", other).count(CLOSED)
    delete_slowly(scene, other, writer)
    began = time.time()
    scene.run_on(other, "pcs", "node", "standby", other)
    scene.wait(f"writer={writer}", 120)
    assert scene.run.interruption(began, began + 15) < 2000  # later the server's shutdown takes its time
    assert scene.lab("logs", other).count(CLOSED) == closings + 1
    scene.run_on(other, "pcs", "node", "unstandby", other)
    scene.wait_back(other)


@scenario(moves=1, lab=LARGE, servers=BOTH, longest=21)
def a_crash_with_a_large_log(scene):
    """The writer dies with a log of 100 MB and commits that nobody has, and its archive has room for 30 MB. The host comes back by
    itself, the agent stays below 32 MB, and mysqlbinlog finds the commits in the copy. An old copy expires."""
    writer, archive = scene.writer_, "/var/lib/mmm-ha/archive"
    fill_log(scene, writer, 100)
    scene.shell(writer, f"mkdir -p {archive} && mount -t tmpfs -o size=30M none {archive}")
    scene.shell(writer, f"cd {archive} && mkdir tail-old tail-misdated && touch -d '31 days ago' tail-* && "
                        f"echo tail-old={31 * 86400 * 1000} >{archive}-ages")
    scene.cut_replication(writer, scene.other, "slave1")
    scene.wait_for("commits that wait", lambda: time.time() - scene.run.acknowledged()[-1] > 0.5)
    with agents_peak(scene, writer) as peak:
        scene.kill(writer)
        scene.wait(f"writer={scene.other}")
        scene.heal_replication(writer)
        scene.wait_back(writer)
    scene.note(f"the agent took {peak['MB']} MB")
    assert not scene.kept_apart and 0 < peak["MB"] < 32, peak
    assert "Write_rows" in scene.shell(writer, f"mysqlbinlog --no-defaults {archive}/crash-*/* >/run/read && grep Write_rows /run/read")
    scene.wait_for("the old copy to expire", lambda: "tail-old" not in scene.run_on(writer, "ls", archive))
    assert "tail-misdated" in scene.run_on(writer, "ls", archive)
    scene.shell(writer, f"rm /run/read; umount {archive}")


@scenario(lab=LARGE, servers=BOTH, longest=3)
def a_reader_address_leaves(scene):
    """The slave is set offline under readers: none of them hangs, and no session stays whose lock would stop the applier."""
    address = scene.readers_of("slave1")[0].removeprefix("reader(").removesuffix(")")
    with crowd(scene, "readers", 4, address) as outcome:
        scene.control("set_offline", "slave1")
        scene.wait_for("no session on the slave", lambda: sessions_of_app(scene, "slave1") == 0)
        scene.writes_for(6)
    assert outcome["long query ended"] and outcome["hanging"] == 0, outcome
    scene.control("set_online", "slave1")
