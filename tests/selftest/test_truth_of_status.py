# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""I11 and I12 notice a status that is not true. The cluster is made up."""
import json
import subprocess
import types

import pytest

from faults import promised_failover, truth
from faults.scene import Scene
from support import lab_cluster, waiting

CRASH = "sh -c 'ulimit -c 0; kill -SEGV $$'"
HANG = "exec sleep 60"
NO_JSON = "echo ERROR"


class MadeUpScene(Scene):
    """Its mmm_control is a function of the shell."""

    def __init__(self, folder):
        super().__init__("made-up", "", folder, 1, ("M1",))
        self.now, self.writes, self.warnings = 1000, [1000], []
        self.run = types.SimpleNamespace(acknowledged=lambda: self.writes, is_stopped=False)
        self.told = folder / "told"
        self.told.touch()
        self.program = None
        self.level = "warning"
        self.boot = self._first_boots["M1"] = 1

    def lab_path(self, *_parts):
        return self.told

    def boot_of(self, _node):
        return self.boot

    def member(self):
        return "M1"

    def shell(self, _node, text, within):
        status = {"writer": "M1", "reachable": True, "failover": {"outcome": "survives"}, "warnings": self.warnings,
                  "level": self.level}
        program = self.program or f"echo '{json.dumps(status)}'"
        return subprocess.run(["sh", "-c", f"mmm_control() {{ {program}; }}; {text}"], capture_output=True, text=True,
                              check=True, timeout=0.1 if program == HANG else within).stdout

    def finds(self, code):
        self.warnings.append({"code": code, "cause": "its cause"})


@pytest.fixture
def scene(tmp_path, monkeypatch):
    made = MadeUpScene(tmp_path)
    monkeypatch.setattr(promised_failover, "time", types.SimpleNamespace(time=lambda: made.now))
    monkeypatch.setattr(promised_failover, "patient", lambda seconds: seconds)
    monkeypatch.setattr(truth, "patient", lambda _seconds: 0)
    monkeypatch.setattr(waiting, "PATIENCE", 0)
    monkeypatch.setattr(lab_cluster, "lab", lambda *_arguments, **_options: "")
    return made


@pytest.mark.parametrize("has_finding, told, broken", [
    (True, "finding_began no_writer\n", []),
    (False, "finding_began no_writer\n", ["I11 no write, and status on M1 had no finding"]),
    (True, "finding_ended no_writer\n", ["I11 no write, and no hook was told"]),
])
def test_a_trouble_needs_a_finding_and_a_hook(scene, has_finding, told, broken):
    judge = truth.Truth(scene)
    if has_finding:
        scene.finds("no_writer")
    scene.told.write_text(told)
    judge._hold("no write", lambda: True)
    assert judge.stop() == broken


@pytest.mark.parametrize("level, code, broken", [
    ("critical", "commits_wait", []),
    ("warning", "writes_blocked", []),
    ("warning", "server_silent", ["I11 no write, and status on M1 was only warning, with server_silent"]),
])
def test_an_outage_must_be_critical(scene, level, code, broken):
    judge = truth.Truth(scene)
    scene.level = level
    scene.finds(code)
    scene.told.write_text(f"finding_began {code}\n")
    judge._hold("no write", lambda: True, is_outage=True)
    assert judge.stop() == broken


@pytest.mark.parametrize("is_stopped", [False, True])
def test_a_client_that_the_scenario_has_stopped_has_no_outage(scene, is_stopped):
    judge = truth.Truth(scene)
    scene.run.is_stopped = is_stopped
    rounds = iter([False, False, False])  # one look, with its two waits
    judge._ended.wait = lambda _seconds: next(rounds, True)
    judge.run()
    broken = ["I11 no write for 15 s, and status on M1 had no finding", "I11 no write for 15 s, and no hook was told"]
    assert judge.stop() == ([] if is_stopped else broken)


def test_a_finding_must_end_with_its_trouble(scene):
    judge = truth.Truth(scene)
    assert judge.check_recovery() == []
    scene.finds("no_writer")
    assert judge.check_recovery() == ["I11 all is well again, and status still has no_writer: its cause"]


@pytest.mark.parametrize("seconds, writes, finding, is_broken", [
    (90, range(1005, 1090), "server_down", False),
    (90, [1005], "server_down", True),
    (90, [1080], "server_down", True),
    (10, [], "server_down", False),
    (10, [], "promotion_refused", True),
])
def test_a_promised_failover_must_happen(scene, seconds, writes, finding, is_broken):
    judge = promised_failover.PromisedFailover(scene)
    with judge.around("M1", "off"):
        scene.writes += writes
    scene.now += seconds
    scene.finds(finding)
    with judge.around("M1", "on"):
        assert not judge.broken
    assert bool(judge.broken) == is_broken


@pytest.mark.parametrize("program, fault, is_broken", [
    (CRASH, "", True),
    (HANG, "", True),
    (NO_JSON, "", True),
    (HANG, "mysqld M1 freeze", True),
    (HANG, "power M2 off", True),
    (CRASH, "net M1 cut", True),
    (HANG, "power M1 pause", False),
    (NO_JSON, "fenced", False),
])
def test_only_a_host_that_was_hit_need_not_answer(scene, program, fault, is_broken):
    eleven, twelve = truth.Truth(scene), promised_failover.PromisedFailover(scene)
    scene.program = program
    if fault == "fenced":
        scene.boot = None
    elif fault:
        scene.lab(*fault.split())
    eleven._hold("no write", lambda: True)
    with twelve.around("M1", "off"):
        pass
    broken = [line.partition(":")[0] for line in eleven.stop() + twelve.broken]
    assert broken == (["I11 status on M1 gave no answer", "I12 status on M1 gave no answer"] if is_broken else [])


def test_a_status_without_its_keys_fails_the_run(scene, monkeypatch):
    judge = truth.Truth(scene)
    scene.program = "echo {}"
    monkeypatch.setattr(judge._ended, "wait", lambda _seconds: False)
    judge.start()
    (broken,) = judge.stop()
    assert broken.startswith("I11 could not be checked") and "KeyError" in broken
    with pytest.raises(KeyError), promised_failover.PromisedFailover(scene).around("M1", "off"):
        pass
