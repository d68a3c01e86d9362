# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Ordinary work that resembles the trigger of an automatic action. README.md names the tests of the other actions."""
from faults.beyond_gtids import on_all_hosts
from faults.data_checks import drop, fill, repeating
from faults.scenario import BOTH, scenario
from faults.two_servers import PAIRS, await_two_copies, is_alone_on_record


@scenario(servers=BOTH, longest=12)
def socket_clients_stay_connected_while_their_commits_wait(scene):
    """A script on the writer commits through the Unix socket, beside a large transaction and over slow links."""
    writer = scene.writer_
    fill(scene, "big", "(id INT PRIMARY KEY, n INT) ENGINE=InnoDB", 17)
    rounds = "SELECT rounds FROM app.slowest"
    with repeating(scene, "UPDATE app.big SET n = n + 1 WHERE id = 1"):
        for replica in (scene.other, "slave1"):
            scene.net(replica, "delay", "30")
        scene.sql(writer, "UPDATE app.big SET n = n + 1 WHERE id > 1")
        scene.writes_for(5)
        for replica in (scene.other, "slave1"):
            scene.net(replica, "heal")
        before = scene.sql(writer, rounds)  # the script would have ended with its connection
        scene.wait_for("more commits of the script", lambda: scene.sql(writer, rounds) != before, 10)
    drop(scene, "big")


@scenario(servers=BOTH, lab=PAIRS["voter"], longest=12)
def a_pair_keeps_two_copies_under_a_backup_lock(scene):
    """The only replica applies nothing for a while, and receives a large transaction. It still acknowledges."""
    writer = scene.writer_
    await_two_copies(scene)
    fill(scene, "big", "(id INT PRIMARY KEY, n INT) ENGINE=InnoDB", 17)
    with scene.session(scene.other, "FLUSH TABLES WITH READ LOCK; DO SLEEP(12)"):
        with scene.session(writer, "UPDATE app.big SET n = 1"):
            scene.stays(12, "two copies", lambda: not is_alone_on_record(scene, writer))
            on_all_hosts(scene, "SELECT MIN(n) FROM app.big", "1")
    drop(scene, "big")


@scenario(servers=BOTH, longest=3)
def a_planned_restart_puts_no_myisam_table_in_doubt(scene):
    """A replica is shut down cleanly while MyISAM tables are being written. Only its MEMORY tables are refilled."""
    def count_doubts():
        return scene.lab("logs", "slave1").count("so its MyISAM")

    before = count_doubts()
    scene.control("--strict", "restart", "slave1", node=scene.writer_)
    scene.wait("state=slave1:ONLINE")
    assert count_doubts() == before
