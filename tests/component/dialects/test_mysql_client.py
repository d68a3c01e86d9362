# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The programs with MySQL's own client library in place of MariaDB's: `cmake -DMMM_MYSQL_CLIENT=mysqlclient`."""
import os
import re
import subprocess
import sys
import unittest

from mmmlab import fetch, fetch_debian, servers
from mmmlab.dialect import servers_directory
from support.restores import in_the_long_run
from support.stage import REPOSITORY

SUITE = "sid"  # Debian's only one with MySQL
LIBRARY = os.path.join(servers_directory(), "libmysqlclient")
PKG_CONFIG = "usr/lib/x86_64-linux-gnu/pkgconfig"
BUILD = os.path.join(REPOSITORY, "build", "mysqlclient")
PROBE = os.path.join(BUILD, "tests", "component", "dialects", "dialect_probe")
TESTS = os.path.join(os.path.dirname(os.path.realpath(__file__)), "test_dialects.py")
TRIED = ("a_replica_follows_and_is_seen_to", "the_agent_gets_in_over_the_network", "a_commit_waits_for_a_replica",
         "settings_and_privileges_are_read", "a_closed_server_refuses_writes_until_it_is_opened")


def unpack_library(work):
    apt = fetch_debian.Apt(os.path.join(work, "apt"), SUITE)
    names = [name for name in apt.plan(("libmysqlclient-dev",)) if name.startswith("libmysqlclient")]
    for package in apt.download(names):
        subprocess.run(["dpkg-deb", "-x", package, os.path.join(work, "prefix")], check=True)
    with open(os.path.join(work, "prefix", PKG_CONFIG, "mysqlclient.pc"), "r+", encoding="utf-8") as file:
        text = re.sub("^prefix=", f"prefix={LIBRARY}", file.read(), flags=re.MULTILINE)
        file.seek(0)
        file.write(text)


@in_the_long_run
class MySQLsClientLibrary(unittest.TestCase):
    def run_program(self, *argv, **environment):
        done = subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              check=False, env={**os.environ, **environment})
        self.assertEqual(done.returncode, 0, f"{argv[0]}: {done.stdout[-3000:]}")
        return done.stdout

    def compile_probe(self):
        """It loads a library of a later system, and finds them where the server of that system has its own."""
        self.run_program(
            "cmake", "--preset", "release", "-B", BUILD, "-DMMM_MYSQL_CLIENT=mysqlclient",
            f"-DCMAKE_CXX_FLAGS=-isystem {LIBRARY}/usr/include",
            PKG_CONFIG_PATH=os.path.join(LIBRARY, PKG_CONFIG))
        self.run_program("cmake", "--build", BUILD, "--target", "dialect_probe")
        server = fetch.ensure(servers.kind("mysql-9.7"))
        self.run_program(
            "patchelf", "--set-interpreter", f"{server}/usr/lib64/ld-linux-x86-64.so.2", "--force-rpath", "--set-rpath",
            f"{LIBRARY}/usr/lib/x86_64-linux-gnu:{server}/usr/lib/x86_64-linux-gnu", PROBE)

    def test_reaches_a_server_of_mysql(self):
        fetch.obtain(os.path.basename(LIBRARY), fetch_debian.NEEDED, unpack_library)
        self.compile_probe()
        with open(PROBE, "rb") as file:
            self.assertIn(b"libmysqlclient.so", file.read())
        said = self.run_program(sys.executable, "-B", TESTS, *(f"MySQL97.test_{name}" for name in TRIED), MMM_DIALECT_PROBE=PROBE)
        self.assertIn(f"Ran {len(TRIED)} tests", said)


if __name__ == "__main__":
    unittest.main()
