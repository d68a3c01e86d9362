# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Two servers and a third vote with without_replica=continue, as mmm_config sets them up: the writer goes on alone, and nobody
takes over from it meanwhile."""
import contextlib
import re
import time

from faults.commits import metric
from faults.host import switch_on
from faults.scenario import ANY, BOTH, BY_SWITCH, FIRST_READY, LOSSLESS, ONLY_COPY, OWN_TOKEN, Either, enter_again
from faults.scene import LabError
from faults.slow_hosts import lengthen_token, slow_fencing
from mmmlab.topology import ARBITER
from support.waiting import patient

SECONDS_TO_GO_ALONE = 2
FAULT_FILE = "/run/mmm-ha/mysql-mysql.fault"
# Two nodes with a quorum device cannot fence by the lease.
PAIRS = {"voter": ("--nodes", "M1,M2", "--third-vote", "voter", *LOSSLESS),
         "device": ("--nodes", "M1,M2", "--third-vote", "device", *BY_SWITCH)}
# Nor can the lease fence a writer that commits alone.
VOTER_AND_SWITCH = ("--nodes", "M1,M2", "--third-vote", "voter", *BY_SWITCH)
VOTER_AND_OWN_TOKEN = ("--nodes", "M1,M2", "--third-vote", "voter", *OWN_TOKEN)
ONE_COPY = "the latest commits have only one copy"


def is_alone_on_record(scene, node):
    """By the configuration that this node has."""
    records = re.findall(r'value="move=(\d+);([^"]*)"', scene.run_on(node, "cibadmin", "--query", "--scope", "nodes"))
    return ";alone=" in max(records, key=lambda record: int(record[0]))[1]


def is_settled(scene):
    """A host can still be shown ONLINE when its return is waited for, and turn out to be flapping only later."""
    try:
        if scene.troubled_hosts():
            return False
        scene.wait("settled", 5)
    except LabError:
        return False
    return True


def await_two_copies(scene):
    scene.wait_for("a settled cluster", lambda: is_settled(scene), 120)
    scene.wait_for("two copies", lambda: not is_alone_on_record(scene, scene.writer()), 60)
    scene.wait_for("the alert's attribute to go", lambda: not scene.attribute(scene.writer(), "mmm-alone-mysql"))
    scene.why_is_silent_on("without_replica=continue is not in force")


def goes_on_alone(scene, writer):
    scene.writes_go_on()
    assert is_alone_on_record(scene, writer), "commits go on, and the record does not say that the writer is alone"
    assert ONE_COPY in scene.run_on(writer, "mmm_control", "show")
    assert metric(scene, writer, "mmm_cluster_has_one_copy") == 1


def is_refused(scene, node, words):
    told = scene.shell(node, "mmm_control why 2>&1 || true")
    return any("its promotion is refused" in line and words in line for line in told.splitlines())


def stays_refused(scene, node, words):
    scene.wait_for(f"the refusal of {node}", lambda: is_refused(scene, node, words), 120)
    scene.stays(5, f"{node} read-only", lambda: scene.sql(node, "SELECT @@read_only") == "1")


def kill_the_replica(scene):
    """The other master's server is killed: commits are back in 2 s, all displays tell of one copy until it has caught up."""
    began = time.time()
    scene.kill(scene.other)
    scene.lab("mysqld", scene.other, "stop")
    goes_on_alone(scene, scene.writer_)
    away = scene.run.interruption(began) / 1000
    scene.note(f"commits were away for {away:.1f} s")
    assert away < patient(SECONDS_TO_GO_ALONE), f"commits were away for {away:.1f} s"
    scene.why_says(ONE_COPY, "Next: bring ")
    assert "WRITES WOULD STOP" in scene.shell(scene.writer_, f"mmm_control plan lose {scene.writer_} || true")
    scene.lab("mysqld", scene.other, "start")
    scene.wait_back(scene.other)
    await_two_copies(scene)
    assert metric(scene, scene.writer_, "mmm_cluster_has_one_copy") == 0


def power_off_the_replica(scene):
    """The other master's host loses its power: the writer goes on alone, as the forecast has said."""
    assert "would keep accepting writes without a replica" in scene.run_on(scene.writer_, "mmm_control", "plan", "lose", scene.other)
    scene.power(scene.other, "off")
    goes_on_alone(scene, scene.writer_)
    switch_on(scene, scene.other)
    await_two_copies(scene)


def power_off_the_writer(scene):
    """The writer's host loses its power: the other master opens alone with every write."""
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    goes_on_alone(scene, scene.other)
    switch_on(scene, scene.writer_)
    await_two_copies(scene)


def cut_off_the_writer(scene):
    """The writer's host is cut off: the other master opens alone. The old writer's commits wait, yet the old writer does not change
    its copy of the configuration, which would compete with the cluster's copy."""
    def records_of_being_alone():
        return len(re.findall(rf"@value=move=\d+;writer={scene.writer_};\S*;alone=", scene.lab("logs", scene.writer_)))

    before = records_of_being_alone()
    # The old writer sees its commits wait before it loses quorum, and is fenced well after that.
    lengthen_token(scene, 4000, [ARBITER])
    with slow_fencing(scene):
        scene.net(scene.writer_, "cut")
        with scene.session(scene.writer_, "INSERT INTO app.writes (run, seq, server) VALUES (0, 0, 0)"):  # a commit that waits
            scene.wait(f"writer={scene.other}")
        scene.net(scene.writer_, "heal")
        scene.wait_back(scene.writer_)
    assert records_of_being_alone() == before, "the writer has changed the configuration while it was cut off"
    await_two_copies(scene)


def lose_the_writer_before_the_replica_has_caught_up(scene):
    """The writer is alone; the other master comes back and has fetched nothing when the writer's host is lost. The other master
    is refused until the writer is back."""
    scene.power(scene.other, "off")
    goes_on_alone(scene, scene.writer_)
    scene.cut_replication(scene.writer_, scene.other)
    scene.power(scene.other, "on")
    scene.wait_for("a judgement of the other master", lambda: scene.attribute(scene.other, "master-mysql"), 120)
    scene.power(scene.writer_, "off")
    stays_refused(scene, scene.other, scene.writer_)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)
    await_two_copies(scene)


def lose_the_writer_before_the_replica_boots(scene):
    """The writer is alone and is lost; then the other master boots, with a configuration from before. It is refused until the
    writer is back."""
    scene.power(scene.other, "off")
    goes_on_alone(scene, scene.writer_)
    scene.wait(f"node={scene.other}:fenced")  # else that would hit it after its boot
    scene.power(scene.writer_, "off")
    scene.power(scene.other, "on")
    stays_refused(scene, scene.other, scene.writer_)
    switch_on(scene, scene.writer_)
    scene.writes_go_on(120)
    await_two_copies(scene)


def lose_the_new_writer_before_the_former_one_boots(scene):
    """After a failover the new writer is alone and is lost; then the former one boots, and may take itself for the last writer.
    It is refused until the new writer is back."""
    scene.power(scene.writer_, "off")
    scene.wait(f"writer={scene.other}")
    goes_on_alone(scene, scene.other)
    scene.power(scene.other, "off")
    scene.power(scene.writer_, "on")
    stays_refused(scene, scene.writer_, scene.other)
    scene.power(scene.other, "on")
    scene.writes_go_on(120)
    for node in scene.nodes:
        scene.wait_back(node)
    await_two_copies(scene)


def the_agent_is_killed_between_the_steps(scene):
    """The writer's agent is killed before and after it records that it is alone, and before and after commits wait again."""
    for going, returning in ((0, 2), (1, 3)):
        writer, other = scene.masters()
        for step, word in ((going, "stop"), (returning, "start")):
            scene.shell(writer, f"echo alone:{step} >{FAULT_FILE}")
            scene.lab("mysqld", other, word)
            scene.wait_for(f"step {step}", lambda writer=writer: not scene.shell(writer, f"ls {FAULT_FILE} || true").strip(), 90)
            scene.writes_go_on()
        for node in scene.nodes:
            scene.wait_back(node)
        await_two_copies(scene)


def a_host_has_not_confirmed(scene):
    """The other master's agent has not confirmed the parameter, as one of an older version: commits wait, and why says so."""
    scene.lab("mysqld", scene.other, "stop")
    goes_on_alone(scene, scene.writer_)
    scene.lab("mysqld", scene.other, "start")
    scene.wait_back(scene.other)
    await_two_copies(scene)
    scene.signal(scene.other, "STOP", "pacemaker-execd")  # no monitor confirms it again
    scene.run_on(scene.writer_, "pcs", "node", "attribute", scene.other, "mmm-continue-mysql=")
    scene.freeze(scene.other)
    scene.why_says("is not in force", scene.other)
    scene.why_says("commits wait")
    assert not is_alone_on_record(scene, scene.writer_)
    scene.thaw(scene.other)
    scene.signal(scene.other, "CONT", "pacemaker-execd")
    scene.wait_back(scene.other)
    await_two_copies(scene)


def strike(scene, node, fault):
    """Gives what undoes the fault."""
    if fault == "kill":
        with contextlib.suppress(LabError):  # it may be down already
            scene.kill(node)
        return lambda: None
    if fault == "power":
        scene.power(node, "off")
        return lambda: scene.power(node, "on")
    scene.net(node, "cut")
    return lambda: scene.net(node, "heal")


def pause(scene, longest):
    """The moment of a fault is the point of these runs, so this is a time and no condition."""
    seconds = scene.random.uniform(0, longest)
    scene.stays(seconds, "the pause", lambda: True)
    return f"{seconds:.2f} s"


def faults_around_the_records(scene):
    """The replica is killed, loses its power or is cut off. At a random moment around the record that the writer is alone, or
    around its lifting, one of the hosts meets such a fault too. No acknowledged write is lost."""
    faults = ("kill", "power", "cut")
    first, second = scene.random.choice(faults), scene.random.choice(faults)
    victim = scene.writer_ if scene.random.random() < 0.75 else scene.other
    scene.repairs_at_once = True  # the moments of the repairs are part of the race
    undo_first = strike(scene, scene.other, first)
    if scene.random.random() < 0.5 and victim == scene.writer_:
        moment = f"{pause(scene, 1.5 if first == 'kill' else 5)} later"
        undo_second = strike(scene, victim, second)
        undo_first()
    else:
        scene.wait_for("the record", lambda: is_alone_on_record(scene, scene.writer_), 60)
        undo_first()
        scene.wait(f"replicates={scene.other}:{scene.writer_}", 120)
        moment = f"{pause(scene, 4)} after its return"
        undo_second = strike(scene, victim, second)
    scene.note(f"{first} of the replica, {moment} {second} of the {'writer' if victim == scene.writer_ else 'replica'}")
    pause(scene, 15)  # in which a host without all writes must not take over
    undo_second()
    scene.writes_go_on(180)
    for node in scene.nodes:
        scene.wait_back(node, 180)
    await_two_copies(scene)


SCENARIOS = (
    (kill_the_replica, {"longest": 4, "servers": BOTH}),
    (power_off_the_replica, {"longest": 10, "servers": BOTH}),
    (power_off_the_writer, {"moves": 1, "longest": 13, "servers": BOTH}),
    (lose_the_writer_before_the_replica_has_caught_up, {"moves": Either(0, 1, FIRST_READY), "longest": 68, "servers": BOTH, "stops_writes": ONLY_COPY}),
    (lose_the_writer_before_the_replica_boots, {"moves": Either(0, 1, FIRST_READY), "longest": 99, "stops_writes": ONLY_COPY}),
    (lose_the_new_writer_before_the_former_one_boots, {"moves": Either(1, 2, FIRST_READY), "longest": 104, "stops_writes": ONLY_COPY}),
    (faults_around_the_records, {"moves": ANY, "longest": 180, "timeouts": True, "servers": BOTH}),
)
LOSE_A_LONE_WRITER = (lose_the_writer_before_the_replica_has_caught_up, lose_the_writer_before_the_replica_boots,
                      lose_the_new_writer_before_the_former_one_boots, faults_around_the_records)
WITH_A_VOTER = (
    (cut_off_the_writer, {"moves": 1, "longest": 60, "timeouts": True, "spoils": True, "lab": VOTER_AND_OWN_TOKEN}),
    (the_agent_is_killed_between_the_steps, {"longest": 9}),
    (a_host_has_not_confirmed, {"longest": 23, "timeouts": True, "stops_writes": "the writer may not go on alone"}),
)

for prefix, vote, own in (("two-servers-and-a-voter", "voter", WITH_A_VOTER), ("two-servers-and-a-device", "device", ())):
    for act, rules in (*SCENARIOS, *own):
        lab = VOTER_AND_SWITCH if vote == "voter" and act in LOSE_A_LONE_WRITER else PAIRS[vote]
        enter_again(act, prefix, __name__, **{"lab": lab, **rules})
