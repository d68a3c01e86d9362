# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The files that are new since 0.3.0. Only they have to pass clang-tidy, flake8 and ESLint."""
import functools
import shutil
import subprocess

from tree import Skip, Tree

LAST_UNCHECKED_COMMIT = "49ad09e4"


def ask_git(tree, base, *arguments):
    done = subprocess.run([needed("git"), "-c", f"safe.directory={tree.root}", "-c", "core.quotePath=false",
                           *arguments], cwd=tree.root, capture_output=True, text=True, check=False)
    if done.returncode:
        raise Skip(f"git does not have the history since {base}, which says what is new: {done.stderr.strip()}")
    return done.stdout.splitlines()


def only_changed(tree, base):
    """The tree without the files that are the same in the commit `base`."""
    git = functools.partial(ask_git, tree, base)
    same = set(git("ls-tree", "-r", "--name-only", base)) - set(git("diff", "--name-only", "--no-renames", base))
    return Tree(set(tree.paths) - same, tree.text, tree.root)


def only_new(tree, base=LAST_UNCHECKED_COMMIT):
    """The tree without the older files. These are followed commit by commit, so a move does not make one new."""
    git = functools.partial(ask_git, tree, base)
    old = set(git("ls-tree", "-r", "--name-only", base))
    changes = ("--name-status", "--find-renames", "--diff-filter=DR")
    for line in git("log", "--reverse", "--format=", *changes, f"{base}..HEAD") + git("diff", *changes, "HEAD"):
        _, path, *moved_to = line.split("\t")
        if path in old:
            old.remove(path)
            old.update(moved_to)
    return Tree(set(tree.paths) - old, tree.text, tree.root)


def needed(program):
    if not shutil.which(program):
        raise Skip(f"{program} is not installed")
    return program


def complaints(argv, root):
    """What a linter prints when it fails. One that fails in silence is a finding too."""
    done = subprocess.run(argv, cwd=root, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if done.returncode == 0:
        return []
    return (done.stdout + done.stderr).splitlines() or [f"{argv[0]} has ended with status {done.returncode}"]
