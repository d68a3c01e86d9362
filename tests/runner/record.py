# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The folder in which a run keeps its results, and from which --resume goes on."""
import contextlib
import hashlib
import os
import pathlib
import shutil
import time

from lint.tree import Tree
from runner.results import Journal
from support.machine import CpuClock

CHANGED_BY_TESTS = ("tests/faults/ledger.tsv",)


def digest_of_files(root="."):
    """Of tests and documents too: both decide results."""
    digest = hashlib.sha256()
    for path in Tree.of_repository(os.path.abspath(root)).paths:
        if path not in CHANGED_BY_TESTS:
            digest.update(path.encode() + b"\0" + pathlib.Path(root, path).read_bytes())
    return digest.hexdigest()


class Record:
    def __init__(self, folder):
        self.folder = pathlib.Path(folder)

    def begin(self, digest):
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir(parents=True)
        (self.folder / "digest").write_text(digest)

    def digest(self):
        """Of the files that were tested; None if no run has begun."""
        path = self.folder / "digest"
        return path.read_text() if path.exists() else None

    def journal(self, step):
        return Journal(self.folder / f"{step.name}.jsonl")

    @contextlib.contextmanager
    def timing(self, step, only_cpu=False):
        """Adds the seconds and processor seconds of the block to those of the step, even if it is interrupted."""
        began = time.monotonic()
        with contextlib.closing(CpuClock()) as clock:
            try:
                yield
            finally:
                with open(self.folder / f"{step.name}.times", "a", encoding="ascii") as file:
                    file.write(f"{0 if only_cpu else time.monotonic() - began:.1f} {clock.seconds():.1f}\n")

    def times(self, step):
        """Returns the step's seconds and processor seconds, with its builds and its parts before a --resume."""
        path = self.folder / f"{step.name}.times"
        figures = [float(word) for word in path.read_text().split()] if path.exists() else []
        return sum(figures[::2]), sum(figures[1::2])

    def finish(self, step):
        (self.folder / f"{step.name}.done").touch()

    def is_finished(self, step):
        return (self.folder / f"{step.name}.done").exists()
