# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The ledger of the catalogue: the last result of each scenario, server and seed."""
import dataclasses
import fcntl
import os

FOLDER = os.path.dirname(os.path.realpath(__file__))
PATH = os.path.join(FOLDER, "ledger.tsv")
TRIALS = os.path.normpath(os.path.join(FOLDER, "..", "..", "build", "trials.tsv"))
PASSED, FAILED, KNOWN_FAULT = "passed", "failed", "known-fault"
PREAMBLE = ("# SPDX-FileCopyrightText: mmm-ha contributors\n# SPDX-License-Identifier: GPL-2.0-or-later\n"
            "# Written by `tests/run all` and `tests/run faults --record`; README.md explains the columns.\n")


@dataclasses.dataclass(frozen=True)
class Entry:
    """One run. The fields are the columns of the file."""
    scenario: str
    server: str
    seed: int
    began: str  # in UTC and ISO 8601, so that the texts sort as the times do
    result: str
    seconds: int = 0
    cpu_seconds: int = 0
    acknowledged: int = 0
    lost: int = 0
    twice: int = 0
    two_writers: int = 0  # samples
    longest_ms: int = 0   # without writes


COLUMNS = tuple(field.name for field in dataclasses.fields(Entry))


def entry_of(run, server):
    result = PASSED if not run.broken else KNOWN_FAULT if run.excuse else FAILED
    return Entry(run.name, server, run.seed, run.began, result, round(run.seconds), round(run.cpu_seconds),
                 run.acknowledged, run.lost, run.duplicated, run.two_writers, round(run.interruption))


def latest(entries):
    by_run = {(entry.server, entry.scenario, entry.seed): entry for entry in sorted(entries, key=lambda one: one.began)}
    return [by_run[key] for key in sorted(by_run)]


def to_text(entries):
    return PREAMBLE + "".join("\t".join(map(str, row)) + "\n" for row in (COLUMNS, *map(dataclasses.astuple, entries)))


def parse(text):
    """ValueError for a line that is no entry: to pass over it would drop its failure with the next run."""
    entries = []
    for number, line in enumerate(text.splitlines(), 1):
        cells = tuple(line.split("\t"))
        if not line or line.startswith("#") or cells == COLUMNS:
            continue
        try:
            entries.append(Entry(*(field.type(cell)
                                   for field, cell in zip(dataclasses.fields(Entry), cells, strict=True))))
        except ValueError as error:
            raise ValueError(f"line {number} is no entry: {error}") from None
    return entries


def read(path):
    try:
        with open(path, encoding="utf-8") as file:
            return parse(file.read())
    except FileNotFoundError:
        return []


def add(path, *entries):
    """Several lanes may add at once, and each may be killed."""
    folder = os.open(os.path.dirname(os.path.abspath(path)), os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        text = to_text(latest([*read(path), *entries]))
        with open(f"{path}.new", "w", encoding="utf-8") as file:
            file.write(text)
        os.replace(f"{path}.new", path)
    finally:
        os.close(folder)
