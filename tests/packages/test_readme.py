# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""README's commands, typed into the least that a release of Debian consists of, in a clone of the last commit."""
import os
import re
import shutil
import tempfile
import unittest

import packages
import root
from mmmlab import debian_tree
from root import REPOSITORY, run
from support.restores import in_the_long_run

LOCAL_AUTHORITIES = "/usr/local/share/ca-certificates"  # a site's mirror may have a certificate of theirs
# The tree becomes the root, which the lab's namespaces need. Whatever runs there ends with the command.
ENTER = """set -e
tree=$1 repository=$2
mount --bind "$tree" "$tree"; cd "$tree"
mkdir -p srv/origin host
mount -t proc proc proc; mount --rbind /sys sys; mount --rbind /dev dev; mount -t tmpfs -o mode=755 tmpfs run
mount --bind -o ro "$repository" srv/origin
pivot_root . host; umount -l host; hash -r
exec sh -ec "$3"
"""
# These tests are about what a clean system lacks. Other tests run optimised programs on both systems.
UNOPTIMISED = {"DEB_BUILD_OPTIONS": "noopt", "CCACHE_PREFIX": f"{REPOSITORY}/tests/builds/unoptimised"}


def block_behind(words):
    """The commands of README's block behind these words."""
    with open(os.path.join(REPOSITORY, "README.md"), encoding="utf-8") as file:
        block = re.search(rf"{re.escape(words)}.*?```console\n(.*?)```", file.read(), re.DOTALL)[1]
    return [line.removeprefix("# ") for line in block.splitlines() if line.startswith("# ")]


@in_the_long_run
@unittest.skipUnless(shutil.which("micromamba"), "GCC and CMake come from conda-forge, and micromamba is not installed")
class OnACleanDebian12(unittest.TestCase):
    codename = "bookworm"

    @classmethod
    def setUpClass(cls):
        os.makedirs(root.OUTPUT, exist_ok=True)
        cls.tree = tempfile.mkdtemp(prefix=f"{cls.codename}.", dir=root.OUTPUT)
        cls.addClassCleanup(shutil.rmtree, cls.tree)
        os.chmod(cls.tree, 0o755)
        debian_tree.bootstrap(cls.tree, cls.codename, root.mirror()[0])
        # Debian's installer adds this source, and debootstrap does not. Debian 12 has clang 22 only there.
        root.write(os.path.join(cls.tree, "etc/apt/sources.list.d/security.list"),
                   f"deb {root.mirror('Debian-Security')[0]} {cls.codename}-security main\n")
        debian_tree.install(cls.tree, "git")  # and no service starts: the network is this machine's
        shutil.copy(shutil.which("micromamba"), os.path.join(cls.tree, "usr/bin"))
        if os.path.isdir(LOCAL_AUTHORITIES):
            shutil.copytree(LOCAL_AUTHORITIES, cls.tree + LOCAL_AUTHORITIES, dirs_exist_ok=True)
        root.write(os.path.join(cls.tree, "etc/apt/apt.conf.d/yes"), 'APT::Get::Assume-Yes "true";\n')
        cls.typed(f"git config --global safe.directory '*'; git clone -q file:///srv/origin {REPOSITORY}", "/")

    @classmethod
    def typed(cls, command, folder=REPOSITORY):
        told = run(["unshare", "--mount", "--pid", "--fork", "--kill-child", "--propagation", "private", "--", "sh", "-c", ENTER, "sh",
                    cls.tree, REPOSITORY, f"cd {folder}; {command}"],
                   env={**debian_tree.environment(), **UNOPTIMISED})
        print(f"# {command}", *told.splitlines()[-12:], sep="\n", flush=True)
        return told

    def test_1_the_packages_are_made_and_installed(self):
        for command in block_behind("**Make the packages**"):
            self.typed(command)
        self.assertEqual(self.typed("mmm_control --version"), f"mmm_control {packages.version()}\n")
        self.assertNotRegex(self.typed("readelf --dynamic /usr/sbin/mmm_control"), "RPATH|RUNPATH")

    def test_2_the_demo_fails_over(self):
        self.assertIn("lost 0, duplicated 0, longest interruption", self.typed(block_behind("**See it**")[0]))

    def test_3_the_installed_packages_make_a_cluster_that_fails_over(self):
        self.typed("tests/runner/install-packages debian/tests/control:Depends")
        self.assertRegex(self.typed("debian/tests/cluster test_first_steps.TheShortWay"), r"(?m)^[1-9]\d* passed, 0 failed")


class OnACleanDebian13(OnACleanDebian12):
    codename = "trixie"


if __name__ == "__main__":
    unittest.main()
