# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps that a list consists of: each builds what it needs, and calls ctest or pytest once."""
import contextlib
import dataclasses
import glob
import math
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree

from runner.results import FAILED, PASSED, SKIPPED, Result, counts, say, show_failure
from support.machine import Stopwatch
from support.waiting import patient

SANITIZER_REPORTS = "build/asan/reports"  # compiled in, see sanitizer_options.cpp.in
PYTEST_FOUND_NO_TEST = 5
LANES = 2


@dataclasses.dataclass(frozen=True)
class Scope:
    """What the command line says about each step."""
    only: str = ""
    shard: str = "1/1"
    lanes: int = LANES
    deadline: float = math.inf  # seconds since the epoch
    builds: bool = True


class BuildFailed(Exception):
    pass


def interrupt_on_signals():
    """The first signal raises KeyboardInterrupt. Later ones do not: the clean-up takes seconds, and is worth them."""
    def handle_all(handler):
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, handler)

    def interrupt(*_):
        handle_all(lambda *_: None)
        raise KeyboardInterrupt
    handle_all(interrupt)


def pass_on_niceness(pid):
    """The kernel shares the processors among sessions first, and a new session would get a full share."""
    with contextlib.suppress(OSError), open(f"/proc/{pid}/autogroup", "w", encoding="ascii") as file:
        file.write(str(os.nice(0)))


def call(argv, environment=None):
    """Returns a program's exit status. An interruption is passed on, and the program may clean up."""
    with subprocess.Popen(argv, stdin=subprocess.DEVNULL, env={**os.environ, **(environment or {})},
                          start_new_session=True) as program:
        try:
            pass_on_niceness(program.pid)
            return program.wait()
        except KeyboardInterrupt:
            os.killpg(program.pid, signal.SIGTERM)
            program.wait()
            raise


def add_failure(journal, name, text):
    result = Result(name, FAILED, text=text)
    journal.add(result)
    show_failure(result)


@dataclasses.dataclass(frozen=True, kw_only=True)
class Step:
    name: str
    builds: tuple = ()  # command lines
    builds_ahead: tuple = ()  # more of them, which run at nice 19 during the earlier steps; never in build/release
    environment: dict = dataclasses.field(default_factory=dict)
    sanitized: bool = False
    is_split: bool = False  # among shards; another step goes to one shard, and only that one needs its build
    may_skip: bool = True
    in_background: bool = False  # it waits for no clock, and so can live on the processor time that later steps leave

    def run(self, scope, journal):
        if self.has_tests(scope, journal):
            self.build(scope, journal)
            self.check(scope, journal)

    def build(self, scope, journal):
        self.run_builds(self.builds if scope.builds else (), journal)

    def run_builds(self, commands, journal):
        for command in commands:
            log, watch = f"build/logs/{self.name}-build.log", Stopwatch()
            if call(["sh", "-c", f'{{ {command} 2>&1; echo "exit $?"; }} | tests/runner/progress compiling {log}']):
                add_failure(journal, f"{self.name}: {command}", f"the build has failed; see {log}")
                raise BuildFailed(command)
            say(f"   {command}: {watch}")

    def check(self, scope, journal):
        watch = Stopwatch()
        if self.sanitized:
            self.test_with_sanitizers(scope, journal)
        else:
            self.test(scope, journal)
        for result in () if self.may_skip else journal.read():
            if result.outcome == SKIPPED:
                add_failure(journal, result.name, f"this list needs the test, which could not run: {result.text}")
        say(f"   {self.name}: {counts(journal.read())} in {watch}")

    def test_with_sanitizers(self, scope, journal):
        """A report of any program is a failure, whatever the tests say."""
        shutil.rmtree(SANITIZER_REPORTS, ignore_errors=True)
        os.makedirs(SANITIZER_REPORTS)
        os.chmod(SANITIZER_REPORTS, 0o1777)
        try:
            self.test(scope, journal)
        finally:
            for path in sorted(glob.glob(f"{SANITIZER_REPORTS}/*")):
                with open(path, encoding="utf-8", errors="replace") as file:
                    add_failure(journal, f"sanitizer/{os.path.basename(path)}", file.read(6000))

    def has_tests(self, _scope, _journal):
        return True

    def test(self, scope, journal):
        raise NotImplementedError


@dataclasses.dataclass(frozen=True, kw_only=True)
class CTest(Step):
    label: str
    folder: str = "build/release"
    options: tuple = ()

    def test(self, scope, journal):
        chosen = ["--tests-regex", re.escape(scope.only), "--no-tests=ignore"] if scope.only else ["--no-tests=error"]
        with tempfile.TemporaryDirectory(prefix="mmm-ctest-") as folder:
            report = os.path.join(folder, "junit.xml")
            status = call(["ctest", "--test-dir", self.folder, "--label-regex", f"^{self.label}$", *chosen, "--quiet",
                           "--parallel", str(os.cpu_count()), "--output-junit", report, *self.options],
                          self.environment)
            cases = ElementTree.parse(report).iter("testcase") if os.path.exists(report) else ()
            results = [ctest_result(case) for case in cases]
        journal.add(*results)
        failures = [result for result in results if result.outcome == FAILED]
        for result in failures:
            show_failure(result)
        if status and not failures:
            add_failure(journal, self.name, f"ctest has ended with status {status}")


def ctest_result(case):
    """JUnit's file also says "skipped" of a program that is missing."""
    name, seconds = case.get("name"), float(case.get("time") or 0)
    if case.get("status") == "run":
        return Result(name, PASSED, seconds)
    output = case.findtext("system-out") or ""
    message = next((skipped.get("message", "") for skipped in case.iter("skipped")), "")
    if message.startswith("SKIP_"):
        reason = re.search(r"(?:: Skipped\n|^skipped: )(.+)", output, re.MULTILINE)  # GoogleTest's, or the lint's
        return Result(name, SKIPPED, seconds, reason[1] if reason else "no reason given")
    return Result(name, FAILED, seconds, f"{message}\n{output}".strip() or "no output: it crashed, or took too long")


@dataclasses.dataclass(frozen=True, kw_only=True)
class PyTest(Step):
    tests: tuple  # patterns of names, as selection.name_of() gives them
    options: tuple = ()
    extra_lanes: int = 0  # for tests that need less of the machine than a lab does
    most_lanes: float = math.inf
    case_seconds: int = 1800  # after which a case counts as hung, on a quick machine
    root: str = "tests"

    def command(self, scope, journal):
        folders = dict.fromkeys(os.path.join(self.root, pattern.partition("/")[0]) for pattern in self.tests)
        return [sys.executable, "-B", "-m", "pytest", *folders, *(f"--listed={pattern}" for pattern in self.tests),
                f"--only={scope.only}", f"--shard={scope.shard if self.is_split else '1/1'}",
                f"--journal={journal.path}", *self.options, "-qq", "--tb=short"]

    def has_tests(self, scope, journal):
        """Spares the build where --only leaves nothing, and shows a wrong list before the lanes stumble over it."""
        done = subprocess.run([*self.command(scope, journal), "--collect-only"], capture_output=True, text=True,
                              env={**os.environ, **self.environment}, check=False)
        if done.returncode not in (0, PYTEST_FOUND_NO_TEST):
            add_failure(journal, self.name, done.stdout + done.stderr)
        return done.returncode == 0

    def test(self, scope, journal):
        status = call([*self.command(scope, journal), "--no-summary", "-o", "console_output_style=classic",
                       f"--deadline={scope.deadline}", f"--timeout={patient(self.case_seconds)}",
                       f"--numprocesses={min(scope.lanes + self.extra_lanes, self.most_lanes)}", "--dist=loadgroup",
                       "--max-worker-restart=0"], self.environment)
        if status and not any(result.outcome == FAILED for result in journal.read()):
            add_failure(journal, self.name, f"pytest has ended with status {status}")
