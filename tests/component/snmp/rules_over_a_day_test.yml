# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# promtool test rules: RULES is replaced by the paths of the files.
rule_files:
  - RULES
# A file has one interval, and a day in the steps of rules_test.yml would take promtool half a minute.
evaluation_interval: 10m
tests:
  - name: metrics that ended over a day ago are missed, like those that never came
    interval: 15s
    input_series:
      - series: 'mmm_snapshot_timestamp_seconds{resource="mysql",instance="m1"}'
        values: "0+15x40 stale"
    alert_rule_test:
      - eval_time: 25h
        alertname: MmmMetricsStale
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No node reports any database any more"
              description: "mmm_metrics writes nothing, or node_exporter does not read its file. Run: systemctl list-timers mmm-metrics.timer"
