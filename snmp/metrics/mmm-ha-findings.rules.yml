# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Two alerts for all that "mmm_control status" reports, also what later versions add.
groups:
  - name: mmm-ha-findings
    rules:
      - alert: MmmFinding
        expr: max by (cluster, cluster_address, resource, code, level, host) (mmm_finding{level!="unknown"})
        for: 30s
        labels:
          severity: "{{ $labels.level }}"
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}{{ $labels.resource }}: {{ $labels.code }}{{ with $labels.host }} on {{ . }}{{ end }}"
          description: "mmm_control @{{ $labels.resource }} why names the cause and the next step."

      # The part behind "unless" leaves out what a node has reported under earlier labels, as before an upgrade.
      - alert: MmmVerdictUnknown
        expr: >-
          min by (cluster, cluster_address, resource) (mmm_verdict{level="unknown"}) == 1
          or time() - max by (cluster, cluster_address, resource) (max_over_time(mmm_snapshot_timestamp_seconds[1d])
          unless max_over_time(mmm_snapshot_timestamp_seconds[1d]) < ignoring (cluster, cluster_address) group_left
          max without (cluster, cluster_address) (max_over_time(mmm_snapshot_timestamp_seconds[1d]))) > 240
          or absent(max_over_time(mmm_snapshot_timestamp_seconds[1d]))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}No node knows whether the database is well"
          description: "Run mmm_metrics on a node: mmm_finding says what it cannot check."
