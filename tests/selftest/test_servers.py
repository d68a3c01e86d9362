# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""What the lab itself gives each kind of server; and how positions are understood."""
import os
import unittest
from unittest import mock

from mmmlab import dialect, firststart, hosts, network, servers, status, topology
from mmmlab.base import UsageError
from mmmlab.observe import Server, World


def site_files(kind, my_cnf=(), layout=()):
    """{name of a file: its lines}"""
    shape = topology.build(["M1", "M2"], server=kind, my_cnf=my_cnf).with_layout(layout)
    return {os.path.basename(path): text.splitlines()[1:] for path, text in hosts.site_files(servers.kind(kind), shape).items()}


class OptionFiles(unittest.TestCase):
    def test_the_lab_leaves_replication_to_the_product(self):
        for kind in servers.KINDS.values():
            names = " ".join({**kind.places(), **dialect.SMALL, **kind.small_settings()})
            self.assertNotRegex(names, "relay|log.bin|binlog|gtid|slave|replica|read_only|sync|server.id", kind.name)
        self.assertEqual(site_files("mysql-8.0"), {"y-layout.cnf": [], "zzz-lab.cnf": []})

    def test_a_server_in_a_prefix_is_told_where_its_files_are(self):
        with mock.patch.dict(os.environ, {"MMM_LAB_SERVERS": "/srv/x"}):
            for kind, name in (("mysql-8.0", "basedir"), ("mysql-5.6", "basedir"), ("mariadb-11.8", "plugin-dir")):
                self.assertTrue(servers.kind(kind).places()[name].startswith(f"/srv/x/{kind}"), kind)
        self.assertEqual(servers.kind("mariadb-10.11").places(), {})

    def test_a_layout_stands_before_the_products_file_and_a_change_behind_it(self):
        files = site_files("mariadb-10.11", ["log_warnings=9"], ["logs", "link"])
        self.assertEqual(sorted([*files, "zz-mmm.cnf"]), ["y-layout.cnf", "zz-mmm.cnf", "zzz-lab.cnf"])
        self.assertIn("log_bin = /var/log/mysql/mysql-bin.log", files["y-layout.cnf"])
        self.assertEqual(files["zzz-lab.cnf"], ["log_warnings = 9"])

    def test_the_last_change_counts_however_it_is_spelt_and_may_hold_an_equals_sign(self):
        found = site_files("mysql-5.6", ["relay-log-recovery=1", "RELAY_log-recovery=0", "x=a=b"])["zzz-lab.cnf"]
        self.assertEqual(found, ["gtid_mode = OFF", "enforce_gtid_consistency = 0", "relay_log_recovery = 0", "x = a=b"])

    def test_a_change_that_is_none_is_refused(self):
        for text in ("", "gtid_mode", "=1", "a b=1", "a=1\nb=2", "1x=2"):
            with self.assertRaises(UsageError, msg=text):
                topology.build(["a"], my_cnf=[text])
        with self.assertRaisesRegex(UsageError, "--layout has no 'elsewhere'"):
            topology.build(["a"]).with_layout(["elsewhere"])

    def test_what_was_asked_for_is_remembered(self):
        shape = topology.build(["a"], my_cnf=["x=1", "y=2"]).with_layout(["link"]).with_node("a", server="mariadb-11.8")
        self.assertEqual(topology.loads(topology.dumps(shape)), shape)


class Kinds(unittest.TestCase):
    def test_an_upgraded_node_has_a_kind_of_its_own(self):
        shape = topology.build(["a", "b"], server="mysql-5.7").with_node("a", server="mysql-8.0")
        self.assertEqual([servers.of(shape, name).name for name in ("a", "b", None)], ["mysql-8.0", "mysql-5.7", "mysql-5.7"])

    def test_those_of_conda_forge_are_unavailable_without_micromamba(self):
        with mock.patch.dict(os.environ, {"MMM_LAB_SERVERS": "/nonexistent", "PATH": "/nonexistent"}):
            self.assertEqual([name for name in servers.KINDS if servers.why_unavailable(name)],
                             ["mysql-5.7", "mysql-8.0", "mysql-8.4"])
            self.assertEqual(servers.why_unavailable("mysql-8.0"), "mysql-8.0 comes from conda-forge, and micromamba is not installed")

    def test_long_names_give_devices_of_their_own(self):
        ports = {network.port(name) for name in ("db1.example.com", "db1.example.org", "M1")}
        self.assertEqual(len(ports), 3)
        self.assertLessEqual(max(map(len, ports)), 15)


class Cursor:
    """Answers as a server would; remembers what it was asked."""

    def __init__(self, *answers):
        self.answers = list(answers)
        self.asked = []

    def execute(self, text, arguments=()):
        self.asked.append((text, arguments))

    def fetchone(self):
        return self.answers.pop(0)


class Positions(unittest.TestCase):
    def test_gtids_and_coordinates_are_told_apart(self):
        self.assertEqual(dialect.coordinates("binlog.000012:345"), ("binlog.000012", 345))
        for gtids in ("", "0-1-7", "0-1-7,1-2-3", "75cd2e5b-e5b7-11f1-aa06-026d6d000041:1",
                      "75cd2e5b-e5b7-11f1-aa06-026d6d000041:1-9,95cd2e5b-e5b7-11f1-aa06-026d6d000041:4"):
            self.assertIsNone(dialect.coordinates(gtids), gtids)

    def test_sets_of_several_servers_are_one_line(self):
        cursor = Cursor({"mode": "ON", "executed": "a:1-2,\nb:3"})
        self.assertEqual(servers.kind("mysql-9.7").position(cursor), "a:1-2,b:3")

    def test_replicas_wait_for_no_domain_that_their_source_has_left_out(self):
        cursor = Cursor({"logged": "0-1-9,4294967293-2-1"}, {"position": "0-1-9,4294967292-3-7,4294967293-2-1"})
        self.assertEqual(servers.kind("mariadb-10.11").position_for_replicas(cursor), "0-1-9,4294967293-2-1")

    def test_without_gtids_the_end_of_the_binlog_counts(self):
        cursor = Cursor({"mode": "OFF", "executed": ""}, {"File": "binlog.000002", "Position": 120})
        self.assertEqual(servers.kind("mysql-5.6").position(cursor), "binlog.000002:120")
        self.assertEqual(cursor.asked[1][0], "SHOW MASTER STATUS")

    def test_a_wait_knows_success_from_time_out_and_from_a_stopped_applier(self):
        gtids, place = "75cd2e5b-e5b7-11f1-aa06-026d6d000041:1-9", "binlog.000001:4"
        for kind, position, answer, met in (
                ("mysql-9.7", gtids, 0, True), ("mysql-9.7", gtids, 1, False),
                ("mysql-5.6", gtids, 0, True), ("mysql-5.6", gtids, -1, False),
                ("mysql-5.6", gtids, None, False), ("mysql-5.6", place, 3, True),
                ("mysql-5.6", place, -1, False), ("mysql-9.7", place, None, False),
                ("mariadb-11.8", "0-1-7", 0, True), ("mariadb-11.8", "0-1-7", -1, False)):
            found = servers.kind(kind).wait_for(Cursor({"waited": answer}), position, 5)
            self.assertEqual(found, met, (kind, position, answer))

    def test_no_wait_is_for_ever(self):
        cursor = Cursor({"waited": 0})
        servers.kind("mysql-5.6").wait_for(cursor, "binlog.000001:4", 0.0)
        self.assertEqual(cursor.asked[0][1], ("binlog.000001", 4, 1))

    def test_a_replica_by_position_tells_its_sources_coordinates(self):
        row = {"Master_Host": "192.168.0.65", "Slave_IO_Running": "Yes", "Slave_SQL_Running": "Yes",
               "Seconds_Behind_Master": 0, "Last_SQL_Error": "", "Last_IO_Error": "",
               "Relay_Master_Log_File": "binlog.000001", "Exec_Master_Log_Pos": 240,
               "Auto_Position": 0}
        found = servers.kind("mysql-5.6").replication(Cursor(row))
        self.assertEqual(found["executed"], "binlog.000001:240")
        server = Server("up", True, "binlog.000001:500", found)
        self.assertEqual(status._position(server), "binlog.000001:500 (source's binlog.000001:240)")
        found = servers.kind("mysql-5.6").replication(Cursor({**row, "Auto_Position": 1}))
        self.assertIsNone(found["executed"])

    def test_only_new_replicas_without_gtids_are_told_where_to_begin(self):
        link = {"source": "192.168.0.65"}
        seen = {"M1": Server("up", False, "binlog.000001:120"), "M2": Server("up", True, "binlog.000001:120"),
                "slave1": Server("up", True, "binlog.000001:9", link), "slave2": Server("down")}
        shape = topology.build(list(seen))
        world = World(shape, {}, None, seen, {})
        self.assertEqual(firststart.candidates(world, list(seen)), ["M2"])
        seen["M2"].position = "75cd2e5b-e5b7-11f1-aa06-026d6d000041:1"
        self.assertEqual(firststart.candidates(world, list(seen)), [])

    def test_replication_of_everything_speaks_each_versions_language(self):
        for kind, text in (("mysql-5.6", "CHANGE MASTER TO MASTER_HOST = %s"),
                           ("mysql-9.7", "CHANGE REPLICATION SOURCE TO SOURCE_HOST = %s")):
            cursor = Cursor()
            servers.kind(kind).replicate_all(cursor, "192.168.0.65", "binlog.000001", ("user", "secret"))
            self.assertTrue(cursor.asked[0][0].startswith(text), cursor.asked[0][0])
            self.assertIn("binlog.000001", cursor.asked[0][1])
            self.assertNotIn("secret", cursor.asked[0][0])

    def test_no_source_is_no_replication(self):
        self.assertIsNone(servers.kind("mysql-9.7").replication(Cursor(None)))


if __name__ == "__main__":
    unittest.main()
