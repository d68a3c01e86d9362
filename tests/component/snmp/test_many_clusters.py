# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Rules and dashboard in a Prometheus that watches several clusters, all with the same names."""
import contextlib
import glob
import json
import pathlib
import re
import socket
import subprocess
import tempfile
import unittest
import urllib.parse
import urllib.request

from support import stage
from support.canned_cluster import HISTORY, CannedCluster
from support.waiting import patient, wait_until

RULES = glob.glob(stage.path("/usr/share/mmm-ha/prometheus/*.yml"))
DASHBOARD = pathlib.Path(stage.path("/usr/share/mmm-ha/grafana/mmm-ha.json"))
METRICS = stage.path("/usr/sbin/mmm_metrics")
WELL, BROKEN = "192.0.2.1", "192.0.2.101"


def a_cluster(test, address, scene):
    cluster = CannedCluster(test)
    cluster.is_in(scene)
    cluster.write("mysql-mysql.history", HISTORY)
    cluster.write("corosync.conf", "totem {\n  # cluster_name: old\n  cluster_name: mmm\n}\n"
                                   f"nodelist {{\n  node {{\n    ring0_addr: {address}\n  }}\n}}\n")
    return cluster


def free_address():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


class Rules(unittest.TestCase):
    def assert_firing(self, series, names, expected):
        """`series` has the values of each minute; `expected` are the alerts after ten, with their clusters."""
        query = f'group by (alertname, cluster_address) (ALERTS{{alertstate="firing",alertname=~"{names}"}})'
        samples = [{"labels": f'{{alertname="{name}",cluster_address="{address}"}}', "value": 1}
                   for name, address in expected]
        test = {"interval": "1m",
                "input_series": [{"series": name, "values": values} for name, values in series.items()],
                "promql_expr_test": [{"expr": query, "eval_time": "10m", "exp_samples": samples}]}
        with tempfile.NamedTemporaryFile("w", suffix=".yml", encoding="utf-8") as file:
            json.dump({"rule_files": RULES, "tests": [test]}, file)
            file.flush()
            done = stage.run(["promtool", "test", "rules", file.name])
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_a_healthy_cluster_silences_no_other(self):
        series = {}
        for address, scene in ((WELL, "healthy"), (BROKEN, "no-quorum")):
            cluster = a_cluster(self, address, scene)
            if address == BROKEN:
                cluster.change("status", '"Promoted"', '"Unpromoted"')
            text = stage.run([METRICS], env=cluster.env).stdout
            for name, value in re.findall(r"(?m)^(mmm_.*) (\S+)$", text):
                series[name.replace("{", f'{{instance="{address}",')] = f"{value}x10"
        self.assert_firing(series, "MmmNoQuorum|MmmNoWriter", [("MmmNoQuorum", BROKEN), ("MmmNoWriter", BROKEN)])

    def test_a_silent_cluster_is_missed_but_not_the_labels_from_before_an_upgrade(self):
        series = {}
        for metric in ("mmm_snapshot_timestamp_seconds", "mmm_restorable_until_timestamp_seconds"):
            series[f'{metric}{{resource="mysql",instance="a"}}'] = "0 stale"
            series[f'{metric}{{cluster="mmm",cluster_address="{WELL}",resource="mysql",instance="a"}}'] = "_ 60+60x10"
            series[f'{metric}{{cluster="mmm",cluster_address="{BROKEN}",resource="mysql",instance="b"}}'] = "0 stale"
        missed = ("MmmMetricsStale", "MmmVerdictUnknown", "MmmLogsNotArchived")
        self.assert_firing(series, ".*", [(name, BROKEN) for name in missed])

    def test_no_rule_or_panel_mixes_clusters(self):
        for path in (*RULES, DASHBOARD):
            for labels in re.findall(r"\b(?:by|on) \((.*?)\)", pathlib.Path(path).read_text(encoding="utf-8")):
                self.assertRegex(labels, "^cluster, cluster_address, resource", path)

    def test_a_node_keeps_its_labels_without_pacemaker(self):
        cluster = a_cluster(self, WELL, "healthy")
        cluster.dies()
        self.assertIn(f'mmm_cluster_reachable{{cluster="mmm",cluster_address="{WELL}",resource="mysql"}} 0',
                      stage.run([METRICS], env=cluster.env).stdout)


class Dashboard(unittest.TestCase):
    def start(self, *argv, env=None):
        process = subprocess.Popen(argv, env=env, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)

    def setUp(self):
        self.clusters = {WELL: a_cluster(self, WELL, "healthy"), BROKEN: a_cluster(self, BROKEN, "no-quorum")}
        targets = []
        for cluster in self.clusters.values():
            targets.append(free_address())
            self.start(METRICS, f"--listen={targets[-1]}", "--max-age=1", env=cluster.env)
        home = self.clusters[WELL]
        job = {"job_name": "node", "scrape_interval": f"{round(patient(1))}s", "static_configs": [{"targets": targets}]}
        home.write("prometheus.yml", json.dumps({"rule_files": RULES, "scrape_configs": [job]}))
        self.address = free_address()
        self.start("prometheus", f"--config.file={home.path('prometheus.yml')}",
                   f"--storage.tsdb.path={home.path('data')}", f"--web.listen-address={self.address}")

    def ask(self, query, address=".*"):
        query = re.sub(r"\$(cluster|resource)", ".*", query).replace("$address", address)
        url = f"http://{self.address}/api/v1/query?{urllib.parse.urlencode({'query': query})}"
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=patient(10)) as answer:
            return [each["metric"] for each in json.load(answer)["data"]["result"]]

    def has_both(self):
        with contextlib.suppress(OSError):
            return len(self.ask("mmm_cluster_quorate")) == 2
        return False

    def test_it_has_a_row_for_each_cluster_and_shows_the_present_writer(self):
        panels = json.loads(DASHBOARD.read_text(encoding="utf-8"))["panels"]
        wait_until(self.has_both, "Prometheus has read both clusters", interval=0.2)
        verdicts, writers, *_ = [self.ask(target["expr"]) for target in panels[0]["targets"]]
        self.assertCountEqual([row["cluster_address"] for row in verdicts], [WELL, BROKEN])
        self.assertEqual([(row["cluster_address"], row["writer"]) for row in writers], [(WELL, "M2")])
        for panel in panels[1:]:
            for target in panel["targets"]:
                needs_a_server = re.search("mmm_(server|replication)_", target["expr"])
                found = {row["cluster_address"] for row in self.ask(target["expr"], WELL)}
                self.assertEqual(found, set() if needs_a_server else {WELL}, panel["title"])
                self.assertTrue(target.get("instant") or panel["type"] not in ("stat", "table"), panel["title"])

        writer, = [panel["targets"][0]["expr"] for panel in panels if panel["title"] == "Writer"]
        status = pathlib.Path(self.clusters[WELL].path("status")).read_text(encoding="utf-8")
        self.clusters[WELL].write("status", re.sub('"M([12])"', lambda found: f'"M{3 - int(found[1])}"', status))
        wait_until(lambda: [row["host"] for row in self.ask(writer)] == ["M1"], "only the new writer", interval=0.2)
