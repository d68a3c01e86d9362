# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""I13 and I14 notice what a scenario has not declared, and an outage that lasts. The cluster is made up."""
import dataclasses
import time
import types

import pytest

from faults import evidence, invariants, lasting_faults, watched
from faults.lasting_faults import FaultsInPlace, LastingFaults
from faults.scenario import POWER_SWITCH, Either, Scenario
from faults.stop_commands import stopped_by
from support.lab_cluster import LabError, verdict_of

PLAIN = Scenario("plain", None, "made-up")


def numbers(broken):
    return [line.split()[0] for line in broken]


def applied(*events):
    faults = FaultsInPlace()
    for event in events:
        faults.apply(*event.split(), 0)
    return faults


def test_the_default_cluster_is_readmes():
    assert "--timing product --fencing lease" in " ".join(PLAIN.lab_arguments)
    assert not PLAIN.has_power_switch
    assert dataclasses.replace(PLAIN, lab=POWER_SWITCH).has_power_switch


def test_a_scenario_allows_only_its_number_of_moves():
    either = dataclasses.replace(PLAIN, moves=Either(1, 2, "a race"))
    assert [moves for moves in range(4) if PLAIN.allows(moves)] == [0]
    assert [moves for moves in range(4) if either.allows(moves)] == [1, 2]


@pytest.mark.parametrize("lives, restarts", [([60], 0), ([0.1, 0.1], 1), ([60, 0.2, 60], 1), ([60, 60, 60], 2)])
def test_restarts_are_counted_by_the_servers_processes(lives, restarts):
    spans = [{"kind": "server", "node": "A", "process": pid, "since": 100 * pid, "until": 100 * pid + seconds}
             for pid, seconds in enumerate(lives)]
    assert watched.restarts(spans) == {"A": restarts}


@pytest.mark.parametrize("events, restarts, unexplained", [
    (["A kill"], {"A": 1}, {}),
    (["A kill"], {"A": 2}, {"A": 1}),
    (["A off", "A on"], {"A": 0, "B": 1}, {"B": 1}),
    (["A loss", "A replication", "A firewall"], {"A": 1}, {"A": 1}),
])
def test_a_fault_explains_one_restart_of_its_own_host(events, restarts, unexplained):
    assert invariants.unexplained_restarts(restarts, applied(*events).server_ends) == unexplained


@pytest.mark.parametrize("command, hosts", [
    ("mmm_clone B --from A", ["B"]),
    ("mmm_clone --dry-run B", []),
    ("pcs node standby B", ["B"]),
    ("pcs node unstandby B", []),
    ("mmm_control --strict restart --all", ["A", "B"]),
    ("sh -c systemctl stop corosync", ["A"]),
    ("mmm_control move_role writer B", []),
])
def test_a_command_declares_the_restarts_that_it_orders(command, hosts):
    assert stopped_by(command.split(), "A", ("A", "B")) == hosts


@pytest.mark.parametrize("declaration, facts", [
    ({"restarts": 1}, ({"A": 1}, [], [])),
    ({"quarantines": True}, ({}, [("A", "quarantine")], [])),
    ({"flaps": True}, ({}, [], ["A", "A"])),
])
def test_a_repair_has_to_be_declared(declaration, facts):
    assert numbers(invariants.check_declared(PLAIN, *facts)) == ["I13"]
    assert invariants.check_declared(dataclasses.replace(PLAIN, **declaration), *facts) == []


@pytest.mark.parametrize("gtids, rows, broken", [("0-1-5", "1", ["I13"]), ("0-1-6", "1", []), ("0-1-5", "1\n2", [])])
def test_a_quarantine_needs_something_that_the_writer_lacks(gtids, rows, broken):
    answers = {"A": (gtids, rows), "B": ("0-1-5,0-2-9", "1\n3")}
    cluster = types.SimpleNamespace(server="mariadb", is_mariadb=True, note=print,
                                    sql=lambda node, query: answers[node]["app.writes" in query])
    assert numbers(evidence.check_quarantine(cluster, "A", "B")) == broken


@pytest.mark.parametrize("code, verdict",
                         [("quarantine", "AWAITING_RECOVERY"), ("recovery", None), ("kept_out 1", None)])
def test_a_verdict_goes_by_the_code_of_the_reason(code, verdict):
    assert verdict_of({"mmm-state-mysql": "AWAITING_RECOVERY", "mmm-why-mysql": code}) == verdict


@pytest.mark.parametrize("line, is_excused", [
    ("I14 no writes", True), ("LabError: not within 60 s", True),
    ("I1 lost", False), ("I2 two", False), ("I4 errant", False), ("I9 1 programs of ours crashed", False),
    ("AssertionError: rows differ", False), ("LabError: M2 read-only: not for 5 s", False),
])
def test_a_known_fault_excuses_only_a_lack_of_availability(line, is_excused):
    known = dataclasses.replace(PLAIN, known_fault="this")
    assert invariants.is_excused(["I9 no writes for 9 s", line], known, True) == is_excused
    assert not invariants.is_excused([line], known, was_verified=False)
    assert not invariants.is_excused([line], PLAIN, True)


def test_the_watcher_has_to_see_each_server_in_the_end():
    spans = [{"kind": "server", "node": "A", "until": 9}, {"kind": "server", "node": "B", "until": 3}]
    assert invariants.check_samples(spans, ["A", "B"]) == ["I2 the watcher has lost sight of B"]


def test_a_move_has_to_begin_at_the_previous_writer():
    assert invariants.check_history({2: ("A", "B")}, [], ("A", "B"), None) == []
    assert numbers(invariants.check_history({2: ("C", "B")}, [], ("A", "B"), None)) == ["I10"]


def test_the_losses_of_an_earlier_client_count(monkeypatch):
    verdicts = {"first": evidence.Verdict(10, 2, 0, 700), "last": evidence.Verdict(5, 0, 0, 30)}
    monkeypatch.setattr(evidence, "verify", lambda _scene, log, _nodes: verdicts[log])
    clients = [types.SimpleNamespace(log=log) for log in verdicts]
    scene = types.SimpleNamespace(run=clients[-1], clients=clients)
    assert evidence.verify_all_clients(scene, ()) == evidence.Verdict(15, 2, 0, 700)


@pytest.mark.parametrize("events, votes, expected", [
    (["A off"], 3, True),
    (["A off", "B replication"], 3, False),
    (["A off", "B off"], 5, True),
    (["A freeze", "A kill", "B cut"], 3, True),
    (["A cut"], 2, False),
    (["A cut", "B freeze", "B off", "B on"], 3, True),
    (["A cut", "B cut", "B off", "B on"], 3, False),
])
def test_a_majority_is_counted_by_the_hosts_without_a_fault(events, votes, expected):
    assert applied(*events).leave_a_majority(votes) == expected


class MadeUpScene:
    backlog_seconds = 0
    repairs_at_once = False
    run = types.SimpleNamespace(is_stopped=False)

    def __init__(self, has_writes):
        self.has_writes, self.waits = has_writes, []

    def writes_after(self, began, _within):
        self.waits.append(began - time.time())
        if not self.has_writes:
            raise LabError("no writes")


def play(scene, *events, expects_writes=True):
    judge = LastingFaults(scene, 3, expects_writes)
    for event in events:
        with judge.around(*event.split()):
            pass
    return numbers(judge.broken)


def test_writes_have_to_resume_before_the_repair():
    assert play(MadeUpScene(True), "A off", "A on") == []
    assert play(MadeUpScene(False), "A off", "A on") == ["I14"]
    assert play(MadeUpScene(False), "A off", "A on", expects_writes=False) == []


def test_a_double_fault_is_judged_from_its_first_repair_on():
    assert play(MadeUpScene(False), "A off", "B off", "B on") == []
    assert play(MadeUpScene(False), "A off", "B off", "B on", "A on") == ["I14"]


def test_a_partition_is_held_until_a_fenced_host_could_have_disturbed_the_others():
    scene = MadeUpScene(True)
    play(scene, "A cut-from", "A heal")
    assert scene.waits == [pytest.approx(lasting_faults.PARTITION_SECONDS, abs=1)]
