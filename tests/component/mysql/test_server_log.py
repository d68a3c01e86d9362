# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What a server says is kept, and a start that fails gives the server's own reason."""
import os
import shutil
import unittest

from support.mysql_host import GENERIC, SERVER, MysqlTest

FOLDER = "/var/log/mmm-ha"
OUTPUT = FOLDER + "/mysql-mysql.log"


class OneHost(MysqlTest):
    def setUp(self):
        [self.host] = self.new_hosts("m1")

    def text(self, path):
        with open(self.host.root(path), encoding="utf-8") as file:
            return file.read()

    def shell(self, command):
        done = self.host.run("sh", "-ec", command)
        self.assertEqual(done.returncode, 0, done.stderr)


class AServerWithoutAnErrorLog(OneHost):
    def setUp(self):
        super().setUp()
        self.host.configure(log_error=None)

    def test_has_its_output_kept_and_each_start_gives_its_own_reason(self):
        self.host.configure(first_fault="S3cret")
        outcome = self.do(self.host, "start", GENERIC)
        self.assertEqual(outcome.reason,
                         f"could not start the server: it ended with \"unknown variable 'first_fault'\"; see {OUTPUT}")
        self.host.configure(first_fault=None, second_fault=1)
        self.do(self.host, "start", GENERIC, "second_fault")
        self.host.configure(second_fault=None)
        self.do(self.host, "start")
        self.assertRegex(self.text(OUTPUT), "(?s)first_fault.*second_fault.*ready for connections")
        self.assertEqual(os.stat(self.host.root(OUTPUT)).st_mode & 0o777, 0o600)

    def test_begins_a_new_file_when_the_old_one_is_large(self):
        self.shell(f"mkdir {FOLDER}; truncate -s 17M {OUTPUT}")
        self.host.configure(a_fault=1)
        self.do(self.host, "start", GENERIC, "a_fault")
        self.assertLess(len(self.text(OUTPUT)), 100000)
        self.assertEqual(os.path.getsize(self.host.root(OUTPUT + ".old")), 17 << 20)

    def test_starts_when_the_disk_of_the_logs_is_full(self):
        self.shell("mount -t tmpfs -o size=4k,mode=755 tmpfs /var/log; head -c 4096 /dev/zero >/var/log/filler")
        self.do(self.host, "start")
        self.assertEqual(self.text(OUTPUT), "")

    def test_starts_when_the_file_cannot_be_made(self):
        self.shell("mount -t tmpfs -o ro tmpfs /var/log")
        self.assertIn("its output is not kept", self.do(self.host, "start").log)

    def test_gets_no_file_in_a_folder_that_others_may_change(self):
        self.shell(f"install -d -o mysql {FOLDER}")
        self.assertIn("set its owner to root", self.do(self.host, "start").log)
        self.assertEqual(os.listdir(self.host.root(FOLDER)), [])


class AServerWithAnErrorLog(OneHost):
    def test_gives_the_reason_of_this_start_from_there(self):
        for fault in ("first_fault", "second_fault"):
            self.host.configure(**{"first_fault": None, fault: 1})
            self.do(self.host, "start", GENERIC, fault, f"see {self.host.path('error.log')}")

    def test_may_have_it_from_the_parameter(self):
        self.host.configure(a_fault=1)
        log = self.host.path("data/other.log")
        self.do(self.host, "start", GENERIC, "a_fault", f"see {log}", log=log)

    def test_is_heard_before_it_has_opened_that(self):
        self.host.write("my.cnf", "no_group = 1\n")
        self.do(self.host, "start", GENERIC, "option without preceding group", f"see {OUTPUT}")

    def test_is_heard_when_a_library_is_missing(self):
        program = shutil.copy(SERVER, self.host.path("mariadbd"))
        with open(program, "r+b") as file:
            file.seek(file.read().index(b"libcrypt.so"))
            file.write(b"libabsnt.so")
        self.do(self.host, "start", GENERIC, "shared libraries: libabsnt.so", f"see {OUTPUT}", binary=program)


if __name__ == "__main__":
    unittest.main()
