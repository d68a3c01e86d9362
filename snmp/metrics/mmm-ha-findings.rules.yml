# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Two alerts for all that "mmm_control status" reports, also what later versions add.
groups:
  - name: mmm-ha-findings
    rules:
      - alert: MmmFinding
        expr: max by (resource, code, level, host) (mmm_finding{level!="unknown"})
        for: 30s
        labels:
          severity: "{{ $labels.level }}"
        annotations:
          summary: "{{ $labels.resource }}: {{ $labels.code }}{{ with $labels.host }} on {{ . }}{{ end }}"
          description: "mmm_control @{{ $labels.resource }} why names the cause and the next step."

      - alert: MmmVerdictUnknown
        expr: >-
          min by (resource) (mmm_verdict{level="unknown"}) == 1
          or time() - max by (resource) (max_over_time(mmm_snapshot_timestamp_seconds[1d])) > 240
          or absent(max_over_time(mmm_snapshot_timestamp_seconds[1d]))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "No node knows whether the database is well"
          description: "Run mmm_metrics on a node: mmm_finding says what it cannot check."
