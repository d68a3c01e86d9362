# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""A Debian in a directory: made by debootstrap, filled by its own apt. Nothing of it runs as a service."""
import os
import shutil

from .base import run, write_file

BARE = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "HOME": "/root", "DEBIAN_FRONTEND": "noninteractive"}
NO_SERVICES = "#!/bin/sh\nexit 101\n"
MAKE_SECONDS = 1800
# In a mount namespace of its own, so that nothing stays mounted, whatever becomes of the program.
ENTER = """set -e
if [ "$2" ]; then mount -t overlay overlay -o "lowerdir=$1,upperdir=$2,workdir=$3" "$4"; fi
mount -t proc proc "$4/proc"
mount -t tmpfs tmpfs "$4/dev"
for device in null zero random urandom tty; do : >"$4/dev/$device"; mount --bind "/dev/$device" "$4/dev/$device"; done
root=$4; shift 4; exec chroot "$root" "$@"
"""


def entering(root, argv, lower="", upper="", work=""):
    """The command line that runs argv in a root: in the directory itself, or in layers over others."""
    return ["unshare", "--mount", "--propagation", "private", "--", "sh", "-c", ENTER, "sh", lower, upper, work, root, *argv]


def environment():
    """That of programs in a tree: bare, but for what leads to the mirror."""
    return {**BARE, **{name: value for name, value in os.environ.items() if name.endswith("_proxy")}}


def _inside(tree, *argv):
    run(entering(tree, argv), timeout=MAKE_SECONDS, env=environment(), shown=argv[:2])


def bootstrap(tree, codename, mirror):
    """The least that a release consists of."""
    run(["debootstrap", "--variant=minbase", codename, tree, mirror], timeout=MAKE_SECONDS, env=environment(),
        shown=["debootstrap", codename])


def install(tree, wanted):
    """Installs what satisfies these dependencies, in the words of a control file."""
    write_file(os.path.join(tree, "usr/sbin/policy-rc.d"), NO_SERVICES, 0o755)
    write_file(os.path.join(tree, "etc/dpkg/dpkg.cfg.d/quickly"), "force-unsafe-io\n")
    _inside(tree, "apt-get", "update", "-qq")
    _inside(tree, "apt-get", "satisfy", "-y", "-qq", "--no-install-recommends", wanted)
    _inside(tree, "apt-get", "clean")


def install_files(tree, debs):
    """Installs packages that are here, with all that they depend on."""
    folder = "/var/cache/apt/given"
    os.makedirs(tree + folder)
    for deb in debs:
        shutil.copy(deb, tree + folder)
    _inside(tree, "apt-get", "install", "-y", "-qq", "--no-install-recommends", "-o", "Dpkg::Options::=--force-confold",
            *(f"{folder}/{os.path.basename(deb)}" for deb in debs))
    shutil.rmtree(tree + folder)
