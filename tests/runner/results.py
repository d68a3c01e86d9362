# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The results of a run, kept in a file as they come, so that a stopped run can go on."""
import collections
import dataclasses
import json
import os

PASSED, FAILED, SKIPPED, NOT_RUN = "passed", "failed", "skipped", "not run"
EXPECTED_FAILURE = "expected failure"  # pytest.xfail(): the test fails because of a known fault of the product
GREEN, RED, UNFINISHED = 0, 1, 3  # exit statuses; 2 is a wrong command line


@dataclasses.dataclass(frozen=True)
class Result:
    """One test case. The text says why it failed or was skipped. ctest does not report processor time."""
    name: str
    outcome: str
    seconds: float = 0.0
    text: str = ""
    cpu_seconds: float | None = None


class Journal:
    """A file with one line of JSON for each result."""

    def __init__(self, path):
        self.path = path

    def add(self, *results):
        with open(self.path, "a", encoding="utf-8") as file:
            file.write("".join(json.dumps(dataclasses.asdict(result)) + "\n" for result in results))

    def read(self):
        """The last result of each test, but nothing replaces a failure."""
        if not os.path.exists(self.path):
            return []
        latest = {}
        with open(self.path, encoding="utf-8") as file:
            for line in file:
                result = Result(**json.loads(line))
                if result.name not in latest or latest[result.name].outcome != FAILED:
                    latest[result.name] = result
        return list(latest.values())


def say(line):
    print(line, flush=True)


def show_failure(result):
    say(f"FAILED {result.name}\n    " + result.text.rstrip().replace("\n", "\n    "))


def counts(results):
    count = collections.Counter(result.outcome for result in results)
    expected = f", {count[EXPECTED_FAILURE]} failed as expected" if count[EXPECTED_FAILURE] else ""
    return f"{count[PASSED]} passed, {count[FAILED]} failed, {count[SKIPPED]} skipped{expected}"


def exit_status(results):
    outcomes = {result.outcome for result in results}
    if FAILED in outcomes:
        return RED
    if NOT_RUN in outcomes:
        return UNFINISHED
    return GREEN if outcomes & {PASSED, EXPECTED_FAILURE} else RED


def summary(results, is_release=False):
    """The closing lines of a run. Skips and tests that did not run are counted by module."""
    left_out = collections.Counter((result.outcome, result.name.partition(".")[0], result.text)
                                   for result in results if result.outcome in (SKIPPED, NOT_RUN))
    lines = [f"{outcome}: {number} of {module}" + (f": {reason}" if reason else "")
             for (outcome, module, reason), number in left_out.items()]
    expected = [result for result in results if result.outcome == EXPECTED_FAILURE]
    lines += [f"{EXPECTED_FAILURE}: {result.name}: {result.text}" for result in expected]
    if expected and is_release:
        lines.append("NOT READY FOR A RELEASE: a release may have no expected failure")
    for result in results:
        if result.outcome == FAILED:
            # A CI may keep only the end of its log.
            lines += [f"failed: {result.name}", *(f"    {line[:200]}" for line in result.text.splitlines()[-4:])]
    if not any(result.outcome in (PASSED, FAILED, EXPECTED_FAILURE) for result in results):
        lines.append("no test ran")
    return "\n".join([*lines, counts(results)])
