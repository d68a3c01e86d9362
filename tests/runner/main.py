# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the steps of a list in their order, and counts. tests/run calls it, and describes the options."""
import argparse
import contextlib
import dataclasses
import math
import multiprocessing
import os
import re
import sys
import time

from runner import lists
from runner.record import Record, digest_of_files
from runner.results import FAILED, NOT_RUN, RED, UNFINISHED, exit_status, say, summary
from runner.steps import LANES, BuildFailed, Scope, interrupt_on_signals
from support.machine import CpuClock
from support.waiting import PATIENCE

WORDS = {**lists.LISTS, **lists.KINDS}


def shard(text):
    match = re.fullmatch(r"(\d+)/(\d+)", text)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise argparse.ArgumentTypeError(f"'{text}' is not I/N with I from 1 to N")
    return text


def parse(argv):
    parser = argparse.ArgumentParser(prog="tests/run", usage="see tests/run --help", add_help=False)
    parser.add_argument("words", nargs="*")
    parser.add_argument("--only", default="")
    parser.add_argument("--within", type=float, default=math.inf)
    parser.add_argument("--shard", type=shard, default="1/1")
    parser.add_argument("--labs", type=int, choices=range(1, 17), metavar="N")
    parser.add_argument("--resume", action="store_true")
    parser.add_argument("--no-build", action="store_true")
    options = parser.parse_intermixed_args(argv)
    if unknown := [word for word in options.words if word not in WORDS]:
        parser.error(f"'{unknown[0]}' is no list and no kind of tests; there are {', '.join(WORDS)}")
    if not options.words and not options.only:
        options.words = ["usual"]
    options.labs = options.labs or (lists.RELEASE_LANES if "all" in options.words else LANES)
    return options


def steps_of(options):
    """Each step once. Those that are not split are dealt out to the shards."""
    named = [step for word in options.words for step in WORDS[word]] or lists.SEARCHED
    steps = list({step.name: step for step in named}.values())
    number, shards = map(int, options.shard.split("/"))
    own = [step for step in steps if not step.is_split][number - 1::shards]
    return [step for step in steps if step.is_split or step in own]


def record_of(options):
    """Each choice of tests has its own, so that a look at one red test leaves a stopped run as it is."""
    part = "" if options.shard == "1/1" else options.shard.replace("/", "-of-")
    name = "-".join(filter(None, [*options.words, part, options.only and f"only-{options.only}"]))
    record, digest = Record(os.path.join("build", "results", re.sub(r"[^\w.-]", "_", name)[:200])), digest_of_files()
    if not options.resume or record.digest() is None:
        record.begin(digest)
    elif record.digest() != digest:
        sys.exit(f"tests/run: files have changed since the run in {record.folder} began; leave out --resume")
    return record


def run_one(step, scope, record):
    journal = record.journal(step)
    with record.timing(step):
        step.run(scope, journal)
    if not any(result.outcome == NOT_RUN for result in journal.read()):
        record.finish(step)


def run_nicely(step, scope, record):
    """Whatever breaks this process off, its step stays unfinished, and so the run is not green."""
    os.nice(19)
    with contextlib.suppress(KeyboardInterrupt):
        run_one(step, dataclasses.replace(scope, builds=False), record)


def build_ahead(steps, scope, record):
    """Compiles on the processor time that the labs leave. Unlike a test, a compiler has no time limit to miss."""
    os.nice(19)
    done = set()
    try:
        for step in steps:
            journal = record.journal(step)
            with record.timing(step, only_cpu=True):
                if step.has_tests(scope, journal):
                    step.run_builds([command for command in step.builds_ahead if command not in done], journal)
                    done.update(step.builds_ahead)
    except (BuildFailed, KeyboardInterrupt):
        sys.exit(RED)


def start(function, *arguments):
    process = multiprocessing.get_context("fork").Process(target=function, args=arguments)
    process.start()
    return process


def wait_for_builds(builder, step, record):
    with record.timing(step):
        builder.join()
    if builder.exitcode:
        raise BuildFailed(step.name)


def run(steps, scope, record):
    background = []
    ahead = [step for step in steps if step.builds_ahead and scope.builds and not record.is_finished(step)]
    builder = start(build_ahead, ahead, scope, record) if ahead else None
    try:
        for step in steps:
            if record.is_finished(step) or time.time() >= scope.deadline:
                continue
            say(f"== {step.name}" + (", in the background" if step.in_background else ""))
            if step in ahead:
                wait_for_builds(builder, step, record)
            if step.in_background:
                with record.timing(step):
                    step.build(scope, record.journal(step))  # two builds must not meet in one folder
                background.append(start(run_nicely, step, scope, record))
            else:
                run_one(step, scope, record)
        for process in background:
            process.join()
    finally:
        for process in filter(None, [builder, *background]):
            process.terminate()
            process.join()


def times_table(steps, record):
    rows = [(step.name + (" (in the background)" if step.in_background else ""), *record.times(step)) for step in steps]
    lines = ["minutes  processor minutes",
             *(f"{seconds / 60:7.1f}  {cpu_seconds / 60:17.1f}  {name}" for name, seconds, cpu_seconds in rows),
             f"{'':7}  {sum(cpu_seconds for _, _, cpu_seconds in rows) / 60:17.1f}  in all"]
    with contextlib.closing(CpuClock()) as clock:
        if not clock.counts_labs:
            lines.append("The processor time of labs is missing, because the kernel refuses perf_event_open(2).")
    return "\n".join(lines)


def conclude(steps, record, is_release=False):
    """Prints the closing lines, and returns the exit status."""
    results = [result for step in steps for result in record.journal(step).read()]
    unfinished = [step.name for step in steps if not record.is_finished(step)]
    say(times_table(steps, record))
    if unfinished:
        say(f"NOT FINISHED: {', '.join(unfinished)}. The same command with --resume goes on from here.")
    say(summary(results, is_release))
    if unfinished:
        return RED if any(result.outcome == FAILED for result in results) else UNFINISHED
    return exit_status(results)


def main(argv):
    options = parse(argv)
    began = float(os.environ.get("MMM_RUN_BEGAN") or time.time())
    if "all" in options.words:
        os.environ["MMM_EVERYTHING"] = "1"
    steps, record = steps_of(options), record_of(options)
    scope = Scope(options.only, options.shard, options.labs, began + 60 * options.within, not options.no_build)
    interrupt_on_signals()
    say(f"Time limits are those of a quick machine times {PATIENCE:g}.")
    try:
        run(steps, scope, record)
    except KeyboardInterrupt:
        say("interrupted")
    except BuildFailed:
        pass  # it is among the results, and later steps would test old programs
    say(f"== {(time.time() - began) / 60:.1f} minutes; each test's result and times are in {record.folder}")
    return conclude(steps, record, is_release="all" in options.words)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
