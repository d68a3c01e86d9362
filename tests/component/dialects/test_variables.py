# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The table of `mmm_config variables` has each variable of the families that matter, on every kind of server."""
import os
import re
import tempfile
import unittest

from mmmlab import fetch, servers
from support import stage
from support.database_server import MMM_CONFIG, Server, account_statements

FAMILIES = re.compile(
    r"binlog|log_bin|relay_log|gtid|slave|replica|master|source_(info|verify)|^rpl_|^rbr_|^report_|^server_u?u?id|"  # replication and its logs
    r"^sync_|^innodb_(flush|doublewrite|support_xa|fast_shutdown|force_recovery|use_fdatasync)|^xa_|"                # durability
    r"read_only$|^offline_mode|^event_scheduler|"
    r"password|^authentication_|^ssl_|^tls_|secure_(auth|transport)|^max_(user_)?connect|^connect_timeout|^host_cache|roles|"  # logins
    r"^skip_(name|net|grant)|^bind_address|^init_|"
    r"^sql_|^autocommit|^completion_type|^t(x|ransaction)_|^character_set_|^collation_|^lc_|^time_zone|^net_|^idle_|"  # sessions
    r"^(wait|interactive|lock_wait)_timeout|^max_(statement|execution)_time|^max_allowed_packet")
UNRELATED = re.compile(r"^(performance_schema|wsrep|group_replication|mysqlx|log_slow|innodb_master|clone)_")


def known_names():
    table = stage.run([MMM_CONFIG, "variables"]).stdout
    names = {name for line in table.splitlines() if line.startswith("| `") for name in re.findall(r"`(\w+)`", line.split("|")[1])}
    return names | {name.replace("slave", "replica").replace("master", "source") for name in names}


class Variables:
    kind = ""

    @classmethod
    def setUpClass(cls):
        if why := servers.why_unavailable(cls.kind):
            raise unittest.SkipTest(why)
        kind = servers.kind(cls.kind)
        fetch.ensure(kind)
        folder = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="mmm-variables-", dir="/var/tmp"))
        os.chmod(folder, 0o755)
        cls.server = Server(kind, folder, 1)
        cls.addClassCleanup(cls.server.kill)
        cls.server.create()
        cls.server.start()
        cls.server.sql("SET GLOBAL read_only = 0", *account_statements(cls.kind))

    def test_each_is_in_the_table(self):
        names = {row["Variable_name"] for row in self.server.sql("SHOW GLOBAL VARIABLES")}
        that_matter = {name for name in names if FAMILIES.search(name) and not UNRELATED.search(name)}
        self.assertGreater(len(that_matter), 100)
        self.assertEqual(sorted(that_matter - known_names()), [], "decide on each in lib/model/server/variable_table.cpp")

    def test_the_agent_reads_all_whatever_the_defaults_of_sessions_are(self):
        self.server.sql("SET GLOBAL sql_select_limit = 1, GLOBAL autocommit = 0, GLOBAL sql_mode = 'ANSI,NO_BACKSLASH_ESCAPES', "
                        "GLOBAL max_join_size = 1")
        self.addCleanup(self.server.sql, "SET GLOBAL sql_select_limit = DEFAULT, GLOBAL autocommit = 1, GLOBAL sql_mode = DEFAULT, "
                                         "GLOBAL max_join_size = DEFAULT")
        probe = self.server.probe()
        self.addCleanup(probe.close)
        self.assertIn("PROCESS", probe("settings")["privileges"].split(","))
        self.assertEqual(probe("facts")["identity"].split()[0], "1")


for _name in servers.KINDS:
    _title = re.sub(r"\W", "", _name.title())
    globals()[_title] = type(_title, (Variables, unittest.TestCase), {"kind": _name, "__module__": __name__})

if __name__ == "__main__":
    unittest.main()
