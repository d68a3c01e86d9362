# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The ledger of the catalogue: one row for each scenario and server, with its runs on the newest sources."""
import collections
import dataclasses
import fcntl
import os
import subprocess

FOLDER = os.path.dirname(os.path.realpath(__file__))
PATH = os.path.join(FOLDER, "ledger.tsv")
TRIALS = os.path.normpath(os.path.join(FOLDER, "..", "..", "build", "trials.tsv"))
UNKNOWN = "unknown"  # the state of a stage of which nobody knows what it was built from
SEEDS_KEPT = 3
PREAMBLE = ("# SPDX-FileCopyrightText: mmm-ha contributors\n# SPDX-License-Identifier: GPL-2.0-or-later\n"
            "# Written by `tests/run all` and `tests/run faults --record`; README.md explains the columns.\n")


@dataclasses.dataclass(frozen=True)
class Entry:
    """All runs of one scenario on one server and state. The fields are the columns of the file."""
    scenario: str
    server: str
    state: str
    last: str  # when the last of them began, in UTC and ISO 8601, so that the texts sort as the times do
    passed: int = 0
    failed: int = 0
    acknowledged: int = 0
    lost: int = 0
    twice: int = 0
    two_writers: int = 0  # samples
    longest_ms: int = 0   # without writes
    failed_seeds: tuple = ()

    @property
    def runs(self):
        return self.passed + self.failed


COLUMNS = tuple(field.name for field in dataclasses.fields(Entry))
SUMS = ("passed", "failed", "acknowledged", "lost", "twice", "two_writers")


def entry_of(run, server, state):
    return Entry(run.name, server, state, run.began, int(not run.broken), int(bool(run.broken)), run.acknowledged, run.lost,
                 run.duplicated, run.two_writers, round(run.interruption), (run.seed,) if run.broken else ())


def total(entries):
    """One entry for all of these, under the names of the latest."""
    entries = sorted(entries, key=lambda entry: entry.last)
    seeds = dict.fromkeys(seed for entry in entries for seed in entry.failed_seeds)
    return dataclasses.replace(entries[-1], **{name: sum(getattr(entry, name) for entry in entries) for name in SUMS},
                               longest_ms=max(entry.longest_ms for entry in entries), failed_seeds=tuple(seeds)[-SEEDS_KEPT:])


def grouped(entries, key):
    groups = collections.defaultdict(list)
    for entry in entries:
        groups[key(entry)].append(entry)
    return groups


def condensed(entries):
    """Of each scenario and server, the runs on the state that it ran on last."""
    kept = []
    for _, group in sorted(grouped(entries, lambda entry: (entry.server, entry.scenario)).items()):
        state = max(group, key=lambda entry: entry.last).state
        kept.append(total(entry for entry in group if entry.state == state))
    return kept


def to_text(entries):
    rows = [(*dataclasses.astuple(entry)[:-1], ",".join(map(str, entry.failed_seeds)) or "-") for entry in entries]
    return PREAMBLE + "".join("\t".join(map(str, row)) + "\n" for row in (COLUMNS, *rows))


def parse(text):
    """ValueError for a line that is no entry: to pass over it would drop its failures with the next run."""
    entries = []
    for number, line in enumerate(text.splitlines(), 1):
        cells = tuple(line.split("\t"))
        if not line or line.startswith("#") or cells == COLUMNS:
            continue
        try:
            if len(cells) != len(COLUMNS):
                raise ValueError(f"{len(COLUMNS)} columns are wanted")
            seeds = () if cells[-1] == "-" else tuple(map(int, cells[-1].split(",")))
            entries.append(Entry(*cells[:4], *map(int, cells[4:-1]), seeds))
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
    """Several sessions may add at once, and each may be killed."""
    folder = os.open(os.path.dirname(os.path.abspath(path)), os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        text = to_text(condensed([*read(path), *entries]))
        with open(f"{path}.new", "w", encoding="utf-8") as file:
            file.write(text)
        os.replace(f"{path}.new", path)
    finally:
        os.close(folder)


def join(path, other):
    """Takes over what another machine has run. Rows that both have got from the repository count once."""
    own = {(entry.scenario, entry.server): entry for entry in read(path)}
    with open(other, encoding="utf-8") as file:
        add(path, *(entry for entry in parse(file.read()) if entry != own.get((entry.scenario, entry.server))))


def source_state(stage=None):
    """That of this tree, or that which a stage was built from."""
    return subprocess.run([os.path.join(FOLDER, "source-state"), *([stage] if stage else [])], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
