# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A plugin of pytest: writes each result to the journal, and shows failures and progress as they come."""
import math
import time

import pytest

from runner.results import FAILED, NOT_RUN, PASSED, SKIPPED, Journal, Result, counts, say, show_failure
from runner.selection import name_of
from support.shared_lab import SecondStart

PROGRESS_SECONDS = 60
OUTPUT_LINES = 30  # of what a failed test has printed
TOO_LATE = "the time that the command line allows is over"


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


def result_of(reports):
    """One result for a test's set-up, call and clean-up."""
    name, seconds = name_of(reports[0].nodeid), round(sum(report.duration for report in reports), 2)
    if failures := [report.longreprtext for report in reports if report.failed]:
        printed = (reports[-1].capstdout + reports[-1].capstderr).splitlines()[-OUTPUT_LINES:]
        return Result(name, FAILED, seconds, "\n".join([*printed, *failures]))
    if reasons := [report.longrepr[2].removeprefix("Skipped: ") for report in reports if report.skipped]:
        return Result(name, NOT_RUN if reasons[0] == TOO_LATE else SKIPPED, seconds, reasons[0])
    return Result(name, PASSED, seconds, reports[-1].capstdout)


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
        elif result.outcome == PASSED and result.name.startswith("faults/"):
            say(f"   {result.text.rstrip()}")
        if time.monotonic() - self._last_progress >= PROGRESS_SECONDS:
            self._last_progress = time.monotonic()
            say(f"   {len(self._results)} of {self._planned}: {counts(self._results)}")
