# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Commits wait for a replica, and the operator sets durability=available, as `why` advises."""
import contextlib
import time

from faults.configuration_copies import record_of
from faults.host import switch_on
from faults.scenario import BOTH, BY_SWITCH, scenario
from support.waiting import patient

SECONDS_TO_FREE = 10  # from the end of the command
ADVICE = "allow commits without a replica: "


def set_by_pcs(durability):
    return f"pcs resource update mysql durability={durability}"


def set_by_mmm_config(durability):
    return f"sed -i 's/^durability .*/durability {durability}/' /etc/mmm-ha/cluster.conf && mmm_config apply --yes"


def advice(scene):
    """The commands of `why`, once commits have waited for long enough to be reported."""
    return scene.why_says("commits wait", ADVICE).partition(ADVICE)[2]


def frees_the_commits(scene, command):
    writer = scene.writer_
    assert "durability=lossless" in record_of(scene, writer)
    scene.shell(writer, command)
    typed = time.time()
    scene.writes_go_on(SECONDS_TO_FREE + 5)
    assert "durability=available" in record_of(scene, writer), "commits go on, and the record promises a second copy"
    took = next(moment for moment in scene.run.acknowledged() if moment > typed) - typed
    scene.note(f"commits went on after {took:.1f} s")
    assert took < patient(SECONDS_TO_FREE), f"commits went on after {took:.1f} s"
    scene.why_is_silent_on("commits wait")


@contextlib.contextmanager
def lossless_again(scene, set_durability):
    """Under writes, of which some always wait for a replica."""
    try:
        yield
    finally:
        scene.shell(scene.writer_, set_durability("lossless"))
    scene.wait_for("the term's promise", lambda: "durability=lossless" in record_of(scene, scene.writer_), 90)
    assert "4294967295" in scene.sql(scene.writer_, "SHOW GLOBAL VARIABLES LIKE 'rpl_semi_sync_%_timeout'")


def free_commits_without_replicas(scene, finding):
    with lossless_again(scene, set_by_pcs):
        for node in (scene.other, "slave1"):
            scene.lab("mysqld", node, "stop")
        scene.finds(finding)
        frees_the_commits(scene, advice(scene))
        for node in (scene.other, "slave1"):
            scene.lab("mysqld", node, "start")
        for node in (scene.other, "slave1"):
            scene.wait_back(node)


@scenario(servers=BOTH, longest=35)
def available_frees_commits_without_replicas(scene):
    """The servers of both replicas are down, and commits wait. The command that why advises frees them, after the
    writer's record has lost its promise."""
    free_commits_without_replicas(scene, "commits_wait")


@scenario(servers=BOTH, longest=36)
def available_frees_commits_that_fill_the_server(scene):
    """Commits that wait for a replica have taken all of the writer's connections, and further clients keep trying.
    The command that why advises frees the commits all the same."""
    limit = scene.sql(scene.writer_, "SELECT @@max_connections")
    scene.sql(scene.writer_, "SET GLOBAL max_connections = 30")
    free_commits_without_replicas(scene, "connections_exhausted")
    scene.sql(scene.writer_, f"SET GLOBAL max_connections = {limit}")


@scenario(servers=BOTH, longest=60, lab=BY_SWITCH)
def available_frees_commits_by_mmm_config(scene):
    """The other master's host is lost, and the writer's packets do not reach the slave, which its server goes on
    counting. durability available in cluster.conf, and mmm_config apply, free the commits."""
    with lossless_again(scene, set_by_mmm_config):
        scene.power(scene.other, "off")
        scene.wait(f"node={scene.other}:fenced")
        scene.cut_replication(scene.writer_, "slave1")
        assert advice(scene) == set_by_pcs("available")
        frees_the_commits(scene, set_by_mmm_config("available"))
        scene.heal_replication(scene.writer_)
        switch_on(scene, scene.other)
        scene.wait_back("slave1")
