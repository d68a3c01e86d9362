# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""I11 and I12 notice a status that is not true. The cluster is made up."""
import types

import pytest

from faults import promised_failover, truth


class MadeUpScene:
    nodes = ("M1",)

    def __init__(self, folder):
        self.now, self.writes, self.warnings = 1000, [1000], []
        self.run = types.SimpleNamespace(acknowledged=lambda: self.writes)
        self.told = folder / "told"
        self.told.touch()

    def lab_path(self, *_parts):
        return self.told

    def status(self, _node=None):
        return {"writer": "M1", "reachable": True, "failover": {"outcome": "survives"}, "warnings": self.warnings}

    def findings(self, code):
        return [each for each in self.warnings if each["code"] == code]

    def finds(self, code):
        self.warnings.append({"code": code, "cause": "its cause"})


@pytest.fixture
def scene(tmp_path, monkeypatch):
    made = MadeUpScene(tmp_path)
    monkeypatch.setattr(promised_failover, "time", types.SimpleNamespace(time=lambda: made.now))
    monkeypatch.setattr(promised_failover, "patient", lambda seconds: seconds)
    monkeypatch.setattr(truth, "patient", lambda _seconds: 0)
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


def test_a_finding_must_end_with_its_trouble(scene):
    judge = truth.Truth(scene)
    assert judge.check_recovery() == []
    scene.finds("no_writer")
    assert judge.check_recovery() == ["I11 all is well again, and status still has no_writer: its cause"]


@pytest.mark.parametrize("seconds, writes, finding, is_broken", [
    (90, [1005], "server_down", False),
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
