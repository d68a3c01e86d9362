# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The folder in which a run keeps its results, and from which --resume goes on."""
import hashlib
import os
import pathlib
import shutil

from lint.tree import Tree
from runner.results import Journal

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

    def finish(self, step):
        (self.folder / f"{step.name}.done").touch()

    def is_finished(self, step):
        return (self.folder / f"{step.name}.done").exists()
