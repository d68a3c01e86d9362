# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""No false green: made-up tests go through the real pytest and ctest."""
import contextlib
import dataclasses
import json
import os
import pathlib
import re
import shutil
import subprocess
import textwrap
from unittest import mock

import pytest

from faults.catalogue import CATALOGUE
from faults.on_mysql import ON_MYSQL, ON_NEXT_MYSQL
from faults.plan import fixed_plan
from runner import lists, main
from runner.record import Record
from runner.results import EXPECTED_FAILURE, FAILED, GREEN, NOT_RUN, PASSED, RED, SKIPPED, UNFINISHED, Journal, Result
from runner.steps import BuildFailed, CTest, PyTest, Scope
from support import shared_lab
from support.lab_cluster import LabError
from support.machine import CpuClock

TESTS = pathlib.Path(__file__).resolve().parents[1]
ONE_LANE = Scope(lanes=1)


@pytest.fixture
def record(tmp_path):
    made = Record(tmp_path / "results")
    made.begin("digest")
    return made


@pytest.fixture
def step_with(tmp_path):
    def write(source):
        (tmp_path / "made").mkdir()
        (tmp_path / "made/test_up.py").write_text(textwrap.dedent(source))
        for name in ("pytest.ini", "conftest.py"):
            shutil.copy(TESTS / name, tmp_path)
        return PyTest(name="made", tests=("made/*",), root=str(tmp_path), is_split=True,
                      environment={"PYTHONPATH": str(TESTS)})
    return write


def run(step, record, scope=ONE_LANE):
    """Returns the exit status, and the outcomes by the last part of the tests' names."""
    main.run([step], scope, record)
    outcomes = {result.name.rpartition(".")[2]: result.outcome for result in record.journal(step).read()}
    return main.conclude([step], record), outcomes


def test_each_kind_of_failure_is_red_and_skips_count_by_case(step_with, record):
    step = step_with("""
        import unittest
        class Cases(unittest.TestCase):
            def test_good(self): pass
            def test_clean_up(self): self.addCleanup(self.fail)
            def test_part(self):
                with self.subTest(): self.fail()
        class WithoutAServer(unittest.TestCase):
            @classmethod
            def setUpClass(cls): raise unittest.SkipTest("no server")
            def test_one(self): pass
            def test_two(self): pass
        """)
    assert run(step, record) == (RED, {"test_good": PASSED, "test_clean_up": FAILED, "test_part": FAILED,
                                       "test_one": SKIPPED, "test_two": SKIPPED})


def test_an_exception_in_a_thread_is_red(step_with, record):
    step = step_with("""
        import threading
        def test_thread():
            thread = threading.Thread(target=lambda: 1 / 0)
            thread.start()
            thread.join()
        """)
    assert run(step, record) == (RED, {"test_thread": FAILED})


def test_an_expected_failure_is_green_but_listed_and_no_skip(step_with, record, capsys):
    step = dataclasses.replace(step_with("""
        import pytest
        def test_known(): pytest.xfail("the writer stays read-only")
        """), may_skip=False)
    assert run(step, record) == (GREEN, {"test_known": EXPECTED_FAILURE})
    assert capsys.readouterr().out.splitlines()[-2:] == [
        "expected failure: made/test_up.test_known: the writer stays read-only",
        "0 passed, 0 failed, 0 skipped, 1 failed as expected"]
    assert main.conclude([step], record, is_release=True) == GREEN
    assert "a release may have no expected failure" in capsys.readouterr().out


def test_an_expected_failure_does_not_hide_a_failed_clean_up(step_with, record):
    step = step_with("""
        import pytest
        def test_known(request):
            request.addfinalizer(lambda: 1 / 0)
            pytest.xfail("known")
        """)
    assert run(step, record) == (RED, {"test_known": FAILED})


def test_processor_time_includes_a_detached_process(step_with, record):
    with contextlib.closing(CpuClock()) as clock:
        if not clock.counts_labs:
            pytest.skip("the kernel refuses perf_event_open")
    step = step_with("""
        import subprocess, sys
        def test_busy():
            busy = "import time\\nwhile time.process_time() < 0.6: pass"
            subprocess.run(["setsid", "--fork", sys.executable, "-c", busy], stdout=subprocess.PIPE)
        def test_idle(): pass
        """)
    run(step, record)
    busy, idle = record.journal(step).read()
    assert idle.cpu_seconds < 0.5 < busy.cpu_seconds < record.times(step)[1]


def test_the_times_of_a_step_add_up_over_a_resumed_run(record):
    step = CTest(name="made-up", label="unit")
    with mock.patch("time.monotonic", side_effect=[0, 60, 100, 130]):
        with pytest.raises(KeyboardInterrupt), record.timing(step):
            raise KeyboardInterrupt
        with record.timing(step):
            pass
    assert main.times_table([step], record).splitlines()[1].split() == ["1.5", "0.0", "made-up"]


def step_of_ci(name):
    return next(step for step in lists.LISTS["ci"] if step.name == name)


def test_ci_compiles_the_programs_with_warnings_as_errors(tmp_path):
    for path, script in ((".ci/run", (TESTS.parent / ".ci/run").read_text()),
                         ("tests/run", '#!/bin/sh\necho "$CXX" "$CXXFLAGS" "$@"\n')):
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(script)
        (tmp_path / path).chmod(0o755)
    told = subprocess.check_output([tmp_path / ".ci/run"], env={"PATH": os.environ["PATH"]}, text=True)
    assert told.split() == ["g++", "-Werror", "ci"]


def steps_with_unit_tests(name):
    return [step for step in lists.LISTS[name] if isinstance(step, CTest) and "unit" in step.label]


def test_ci_compiles_the_unit_tests_once_and_with_sanitizers():
    (step,) = steps_with_unit_tests("ci")
    assert step.sanitized and "fuzz" in step.label
    builds = [build for each in lists.LISTS["ci"] for build in each.builds]
    assert [build for build in builds if {"--all", "--checks"} & set(build.split())] == ["tests/build --checks asan"]
    presets = json.loads((TESTS.parent / "CMakePresets.json").read_text())["configurePresets"]
    flags = next(preset for preset in presets if preset["name"] == "asan")["cacheVariables"]["CMAKE_CXX_FLAGS"]
    assert {"-Werror", "-fsanitize=address,undefined"} <= set(flags.split())


def test_the_whole_list_has_the_unit_tests_of_the_programs_compiler():
    assert "build/release" in [step.folder for step in steps_with_unit_tests("all")]


def test_ci_is_red_without_mysql(tmp_path, record, monkeypatch):
    monkeypatch.chdir(TESTS.parent)
    without = {"PATH": str(tmp_path), "MMM_LAB_SERVERS": str(tmp_path)}
    step = dataclasses.replace(step_of_ci("parts-and-failovers"), environment=without)
    assert run(step, record, Scope(only="faults/kill-the-writers-server.mysql-8.0", lanes=1, builds=False))[0] == RED
    (result,) = record.journal(step).read()
    assert result.outcome == FAILED and "could not run" in result.text


@pytest.mark.parametrize("name", ["lint", "new-files"])
def test_ci_is_red_when_a_linter_cannot_run(tmp_path, record, name):
    (tmp_path / "CTestTestfile.cmake").write_text(f"""
        add_test(good true)
        add_test(shallow sh -c "exit 77")
        set_tests_properties(good shallow PROPERTIES LABELS {name} SKIP_RETURN_CODE 77)""")
    step = dataclasses.replace(step_of_ci(name), folder=str(tmp_path), builds=())
    assert run(step, record) == (RED, {"good": PASSED, "shallow": FAILED})


def test_a_run_goes_on_after_a_crash_and_tries_no_failure_again(step_with, record):
    step = step_with("""
        import os, pathlib
        def test_first():
            tried = pathlib.Path(__file__ + ".tried")
            if not tried.exists():
                tried.touch()
                os._exit(0)
        def test_second(): pass
        """)
    assert run(step, record) == (RED, {"test_first": FAILED, "test_second": NOT_RUN})
    assert run(step, record) == (RED, {"test_first": FAILED, "test_second": PASSED})


def test_a_run_without_time_is_not_green_until_it_has_gone_on(step_with, record):
    step = step_with("def test_late(): pass")
    step.run(Scope(lanes=1, deadline=1), record.journal(step))
    assert main.conclude([step], record) == UNFINISHED
    assert run(step, record) == (GREEN, {"test_late": PASSED})


@pytest.mark.parametrize("source", ["import missing_module", "def test_renamed(): pass"], ids=["broken", "renamed"])
def test_a_listed_test_that_is_not_found_is_red(step_with, record, source):
    step = dataclasses.replace(step_with(source), tests=("made/test_up.test_listed",))
    assert run(step, record) == (RED, {"made": FAILED})


def test_the_shards_together_have_each_test_once(step_with, record):
    step = step_with("def test_a(): pass\ndef test_b(): pass\ndef test_c(): pass")
    names = []
    for shard in ("1/2", "2/2"):
        record.begin("digest")
        names.append(sorted(run(step, record, Scope(lanes=1, shard=shard))[1]))
    assert names == [["test_a", "test_c"], ["test_b"]]


def test_the_shards_together_have_each_step():
    names = [step.name for number in (1, 2, 3) for step in main.steps_of(main.parse(["all", f"--shard={number}/3"]))]
    assert sorted(names) == sorted(step.name for step in lists.LISTS["all"] for _ in range(3 if step.is_split else 1))


def test_a_step_in_the_background_runs_nicely_beside_the_next_and_counts(tmp_path, record):
    os.mkfifo(tmp_path / "meeting")
    (tmp_path / "CTestTestfile.cmake").write_text("""
        add_test(first sh -c "nice >meeting; exit 1")
        add_test(second grep -x 19 meeting)
        set_tests_properties(first PROPERTIES LABELS first TIMEOUT 120)
        set_tests_properties(second PROPERTIES LABELS second TIMEOUT 120)""")
    steps = [CTest(name=name, label=name, folder=str(tmp_path), in_background=name == "first")
             for name in ("first", "second")]
    main.run(steps, ONE_LANE, record)
    assert [result.outcome for step in steps for result in record.journal(step).read()] == [FAILED, PASSED]
    assert all(map(record.is_finished, steps))
    assert main.conclude(steps, record) == RED


def test_a_build_ahead_runs_once_and_nicely_beside_the_earlier_steps(tmp_path, record, monkeypatch):
    monkeypatch.chdir(TESTS.parent)
    os.mkfifo(tmp_path / "meeting")
    (tmp_path / "CTestTestfile.cmake").write_text("""
        add_test(early grep -x 19 meeting)
        add_test(late test -e built)
        set_tests_properties(early PROPERTIES LABELS early TIMEOUT 120)
        set_tests_properties(late PROPERTIES LABELS late)""")
    build = f"mkdir {tmp_path}/once && nice >{tmp_path}/meeting && touch {tmp_path}/built"
    late = CTest(name="made-up", label="late", folder=str(tmp_path), builds_ahead=(build,))
    steps = [CTest(name="early", label="early", folder=str(tmp_path)), late, dataclasses.replace(late, name="last")]
    main.run(steps, ONE_LANE, record)
    assert [result.outcome for step in steps for result in record.journal(step).read()] == [PASSED] * 3


def test_no_build_ahead_can_meet_another_in_its_folder():
    steps = lists.LISTS["all"]
    assert all(re.fullmatch(r"tests/build --\w+", build) for step in steps for build in step.builds)  # build/release
    assert {build.split()[-1] for step in steps for build in step.builds_ahead} == {
        "asan", "debian-13", "dev", "tests/packages/build"}


def test_only_the_release_test_has_more_labs():
    labs = [main.parse(words).labs for words in (["usual"], ["ci"], ["all"], ["all", "--labs=1"])]
    assert labs == [2, 2, lists.RELEASE_LANES, 1]


@pytest.mark.parametrize("when", ["builds", "builds_ahead"])
def test_a_build_that_fails_is_red(when, record, monkeypatch):
    monkeypatch.chdir(TESTS.parent)
    step = CTest(name="made-up", label="unit", **{when: ("false",)})
    with pytest.raises(BuildFailed):
        main.run([step], ONE_LANE, record)
    assert main.conclude([step], record) == RED


def test_ctest_is_red_for_a_missing_program_and_for_a_label_without_tests(tmp_path, record):
    (tmp_path / "CTestTestfile.cmake").write_text("""
        add_test(good true)
        add_test(bad false)
        add_test(missing not-built)
        set_tests_properties(good bad missing PROPERTIES LABELS unit)""")
    step = CTest(name="unit", label="unit", folder=str(tmp_path))
    assert run(step, record) == (RED, {"good": PASSED, "bad": FAILED, "missing": FAILED})
    assert run(dataclasses.replace(step, name="none", label="none"), record) == (RED, {"none": FAILED})


def test_a_later_pass_does_not_replace_a_failure(tmp_path):
    journal = Journal(tmp_path / "journal")
    journal.add(Result("a", FAILED), Result("a", PASSED))
    assert journal.read() == [Result("a", FAILED)]


def test_a_run_does_not_go_on_with_other_files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    options = main.parse(["all", "--resume"])
    assert main.record_of(options).digest() == main.record_of(options).digest()
    (tmp_path / "new.cpp").touch()
    with pytest.raises(SystemExit, match="files have changed"):
        main.record_of(options)


def test_a_lab_is_started_twice_at_most_and_then_shared():
    def starts(*errors):
        left = list(errors)

        def lab(command, *_, **__):
            if command == "up" and (error := left.pop(0)):
                raise error
        return mock.patch.multiple(shared_lab, lab=lab, save_logs=str)
    with starts(LabError("one"), LabError("two")), pytest.warns(shared_lab.SecondStart):
        with pytest.raises(LabError, match="two"):
            shared_lab.ensure(())
    with starts(subprocess.TimeoutExpired("lab", 1), None), pytest.warns(shared_lab.SecondStart):
        shared_lab.ensure(())
        shared_lab.ensure(())  # a third start would find the list empty
    shared_lab.spoil()


def test_the_fixed_plan_has_each_scenario():
    runs = fixed_plan().runs
    assert {name for name, _, _ in runs} == {"random-mix", *(scenario.name for scenario in CATALOGUE)}
    assert {scenario.name for scenario in CATALOGUE if "mysql-8.0" in scenario.servers} >= set(ON_MYSQL)
    assert {name for name, server, _ in runs if server == "mysql-8.4"} >= set(ON_NEXT_MYSQL)
