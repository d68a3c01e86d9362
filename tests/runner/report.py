# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A plugin of pytest: writes each result to the journal, and shows failures and progress as they come."""
import math
import time

import pytest

from runner.results import (EXPECTED_FAILURE, FAILED, NOT_RUN, PASSED, SKIPPED, Journal, Result, counts, say,
                            show_failure)
from runner.selection import name_of
from support.machine import lane_cpu_seconds
from support.shared_lab import SecondStart

PROGRESS_SECONDS = 60
OUTPUT_LINES = 30  # of what a failed test has printed
TOO_LATE = "the time that the command line allows is over"
CPU_AT_START = pytest.StashKey()


def pytest_addoption(parser):
    parser.addoption("--journal", metavar="FILE", help="add the results to FILE, and leave out the tests that it has")
    parser.addoption("--deadline", type=float, default=math.inf, metavar="EPOCH", help="begin no test after this time")


def pytest_configure(config):
    if config.option.journal and not hasattr(config, "workerinput"):
        config.pluginmanager.register(Report(Journal(config.option.journal)))


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    if time.time() >= item.config.option.deadline:
        pytest.skip(TOO_LATE)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item):
    item.stash[CPU_AT_START] = lane_cpu_seconds()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    """Runs in the lane; xdist sends the attribute along with the report."""
    (yield).get_result().cpu_seconds = round(lane_cpu_seconds() - item.stash[CPU_AT_START], 2)


def outcome_of(reports):
    """Returns the outcome and its text."""
    if failures := [report.longreprtext for report in reports if report.failed]:
        printed = (reports[-1].capstdout + reports[-1].capstderr).splitlines()[-OUTPUT_LINES:]
        return FAILED, "\n".join([*printed, *failures])
    if reasons := [report.wasxfail for report in reports if report.skipped and hasattr(report, "wasxfail")]:
        return EXPECTED_FAILURE, reasons[0].removeprefix("reason: ")
    if reasons := [report.longrepr[2].removeprefix("Skipped: ") for report in reports if report.skipped]:
        return NOT_RUN if reasons[0] == TOO_LATE else SKIPPED, reasons[0]
    return PASSED, reports[-1].capstdout


def result_of(reports):
    """One result for a test's set-up, call and clean-up."""
    outcome, text = outcome_of(reports)
    seconds = round(sum(report.duration for report in reports), 2)
    cpu_seconds = getattr(reports[-1], "cpu_seconds", None)  # a lane that has crashed reports none
    return Result(name_of(reports[0].nodeid), outcome, seconds, text, cpu_seconds)


class Report:
    def __init__(self, journal):
        self._journal = journal
        self._planned = 0
        self._results = []
        self._under_way = {}
        self._last_progress = time.monotonic()

    @pytest.hookimpl(tryfirst=True)
    def pytest_sessionstart(self, session):
        """Silences xdist's "bringing up nodes", which is not about the nodes of a cluster."""
        plugins = session.config.pluginmanager
        if distribution := plugins.get_plugin("dsession"):
            distribution.terminal = None
            plugins.set_blocked("terminaldistreporter")

    def pytest_xdist_node_collection_finished(self, ids):
        """Until a test has ended it counts as not run, whatever becomes of this process."""
        if not self._planned:
            self._planned = len(ids)
            self._journal.add(*(Result(name_of(node_id), NOT_RUN) for node_id in ids))

    def pytest_runtest_logreport(self, report):
        reports = self._under_way.setdefault(report.nodeid, [])
        reports.append(report)
        if report.failed:  # at once: the run may be stopped during the clean-up
            self._journal.add(result_of(reports))
        if report.when not in ("setup", "call"):  # the clean-up, or the crash of a worker
            self._finish(result_of(self._under_way.pop(report.nodeid)))

    def pytest_warning_recorded(self, warning_message, nodeid):
        if warning_message.category is SecondStart:
            say(f"   {name_of(nodeid)}: {warning_message.message}")

    @pytest.hookimpl(tryfirst=True)
    def pytest_report_teststatus(self):
        """No dots: they would stand between our lines."""
        return "", "", ""

    def _finish(self, result):
        self._journal.add(result)
        self._results.append(result)
        if result.outcome == FAILED:
            show_failure(result)
        elif result.outcome == EXPECTED_FAILURE:
            say(f"   {EXPECTED_FAILURE}: {result.name}: {result.text}")
        elif result.outcome == PASSED and result.name.startswith("faults/"):
            say(f"   {result.text.rstrip()}")
        if time.monotonic() - self._last_progress >= PROGRESS_SECONDS:
            self._last_progress = time.monotonic()
            say(f"   {len(self._results)} of {self._planned}: {counts(self._results)}")
