# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# Alerts on the metrics of mmm_metrics. Every node reports the whole cluster, so that alerts are of the cluster: what
# the nodes say is taken together, and a node that is down silences nobody.
groups:
  - name: mmm-ha
    rules:
      - alert: MmmClusterUnreachable
        expr: mmm_cluster_reachable == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}Pacemaker does not answer on {{ $labels.instance }}"
          description: "On that node, run: systemctl status pacemaker corosync. The rest of the cluster may be healthy."

      # Whose series has ended is missed for a day. When nothing has been heard of any database for that long, or ever, no
      # series is left to say which it was.
      # The part behind "unless" leaves out what a node has reported under earlier labels, as before an upgrade.
      - alert: MmmMetricsStale
        expr: >-
          time() - max by (cluster, cluster_address, resource) (max_over_time(mmm_snapshot_timestamp_seconds[1d])
          unless max_over_time(mmm_snapshot_timestamp_seconds[1d]) < ignoring (cluster, cluster_address) group_left
          max without (cluster, cluster_address) (max_over_time(mmm_snapshot_timestamp_seconds[1d]))) > 240
          or absent(max_over_time(mmm_snapshot_timestamp_seconds[1d]))
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}No node reports {{ with $labels.resource }}the database {{ . }}{{ else }}any database{{ end }} any more"
          description: "mmm_metrics writes nothing, or node_exporter does not read its file. Run: systemctl list-timers mmm-metrics.timer"

      - alert: MmmNoQuorum
        expr: max by (cluster, cluster_address, resource) (mmm_cluster_quorate) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}No part of the cluster of {{ $labels.resource }} has quorum"
          description: "Nothing is promoted or moved, and the writer makes itself read-only. Bring the missing nodes back."

      - alert: MmmNoWriter
        expr: max by (cluster, cluster_address, resource) (mmm_cluster_has_writer) == 0 unless on (cluster, cluster_address, resource) mmm_cluster_standby
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The database {{ $labels.resource }} has no writer"
          description: "mmm_control why shows which host could become the writer, and what prevents that."

      - alert: MmmCommitsWait
        expr: max by (cluster, cluster_address, resource) (mmm_cluster_commit_wait_seconds) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}Commits on the writer of {{ $labels.resource }} are blocked"
          description: "The application's writes hang. mmm_control why names the cause and the next step."

      - alert: MmmDataDiffers
        expr: max by (cluster, cluster_address, resource, host) (mmm_host_data_compared_timestamp_seconds{result="differs"})
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The data of {{ $labels.host }} differs from the writer's"
          description: "mmm_control compare {{ $labels.host }} lists the rows."

      - alert: MmmCrashedTables
        expr: max by (cluster, cluster_address, resource, host) (mmm_host_unchecked_crash_timestamp_seconds)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}A crash may have changed tables on {{ $labels.host }}"
          description: "mmm_control compare checks these tables."

      - alert: MmmWriteOnReadOnlyMaster
        expr: max by (cluster, cluster_address, resource, host) (mmm_host_unchecked_write_timestamp_seconds)
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}A write on the read-only master {{ $labels.host }} may have undone commits on the writer"
          description: "mmm_control why names the tables, and mmm_control compare checks them."

      - alert: MmmOneCopyOnly
        expr: max by (cluster, cluster_address, resource) (mmm_cluster_has_one_copy) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The newest writes of {{ $labels.resource }} are on one host only"
          description: "There is no failover until a replica has caught up. mmm_control why says what the replicas lack."

      - alert: MmmNobodyToTakeOver
        expr: >-
          max by (cluster, cluster_address, resource) (mmm_host_is_next_writer) == 0
          and on (cluster, cluster_address, resource) max by (cluster, cluster_address, resource) (mmm_cluster_has_writer) == 1
          unless on (cluster, cluster_address, resource) mmm_maintenance == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}No host could take over if the writer of {{ $labels.resource }} were lost"
          description: "mmm_control why shows what prevents the promotion of each host."

      # Unknown is not yes, but one node that knows is enough. The monitoring account is optional, and without the account
      # (no mmm_server_answers) the forecast is never yes: then only "writes would stop" counts.
      - alert: MmmWouldNotSurviveWriterLoss
        expr: >-
          max by (cluster, cluster_address, resource) (mmm_cluster_survives_writer_loss) == 0
          and on (cluster, cluster_address, resource) max by (cluster, cluster_address, resource) (mmm_cluster_has_writer) == 1
          and on (cluster, cluster_address, resource) (mmm_server_answers or mmm_cluster_writer_loss_forecast{outcome="stops"} == 1)
          unless on (cluster, cluster_address, resource) mmm_maintenance == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The cluster of {{ $labels.resource }} is not known to survive the loss of its writer"
          description: "mmm_control plan lose says why, and what to do. If that command finds nothing, read the log of mmm_metrics."

      - alert: MmmFencingDoesNotWork
        expr: max by (cluster, cluster_address, resource) (mmm_cluster_fencing_works) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The cluster of {{ $labels.resource }} cannot fence all of its hosts"
          description: "There is no failover from a lost host until that host is fenced. mmm_control why names the device."

      - alert: MmmSeveralWriters
        expr: count by (cluster, cluster_address, resource) (max by (cluster, cluster_address, resource, host) (mmm_server_read_only) == 0) > 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}{{ $value }} servers of {{ $labels.resource }} are writable"
          description: "Somebody probably turned read_only off by hand. Find the writer with mmm_control show, and make the other servers read-only."

      - alert: MmmRoleAddressDown
        expr: max by (cluster, cluster_address, resource, role, address) (mmm_role_address_hosts) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}No host has the address {{ $labels.address }} of the role {{ $labels.role }}"
          description: "mmm_control why names the cause."

      - alert: MmmHostNotOnline
        expr: >-
          max by (cluster, cluster_address, resource, host) (mmm_host_state{state="ONLINE"}) == 0
          unless on (cluster, cluster_address, resource, host) mmm_host_keeps_delay
          unless on (cluster, cluster_address, resource) mmm_maintenance == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The host {{ $labels.host }} of {{ $labels.resource }} is not ONLINE"
          description: "mmm_control show gives the host's state, and mmm_control why names the cause."

      - alert: MmmHostQuarantined
        expr: max by (cluster, cluster_address, resource, host) (mmm_host_quarantined) == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The host {{ $labels.host }} of {{ $labels.resource }} is quarantined: it does not replicate, and cannot become the writer"
          description: "mmm_control why names the cause. Usually the host has transactions that the writer lacks. On that host, mmm_control quarantine HOST lists the transactions. Apply those that you need on the writer, then rebuild the host with mmm_clone."

      - alert: MmmPromiseInDoubt
        expr: max by (cluster, cluster_address, resource, host) (mmm_host_doubts{kind="gap"}) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}A failover of {{ $labels.resource }} would be refused, or may lose writes, according to a warning from {{ $labels.host }}"
          description: "mmm_control why shows the warning and what to do."

      - alert: MmmLoginFails
        expr: max by (cluster, cluster_address, resource, host) (mmm_host_failed_logins) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}{{ $labels.host }} cannot make a connection that a failover of {{ $labels.resource }} needs"
          description: "Existing connections are not affected. mmm_control why names the account and the error."

      - alert: MmmExpiresSoon
        expr: min by (cluster, cluster_address, resource, host, kind, name) (mmm_host_expiry_timestamp_seconds) - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The {{ $labels.kind }} {{ $labels.name }} on {{ $labels.host }} expires within 14 days"
          description: "mmm_control why has the date and the next step."

      - alert: MmmReplicationLag
        expr: >-
          max by (cluster, cluster_address, resource, host) (mmm_replication_lag_seconds) > 60
          unless on (cluster, cluster_address, resource, host) mmm_host_keeps_delay
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}{{ $labels.host }} is {{ $value }} s behind"
          description: "Run SHOW REPLICA STATUS on that host. A host that lags by more than max_backlog loses its reader role."

      # The writer replicates from the other master, and from nobody while that one is off.
      - alert: MmmReplicationStopped
        expr: >-
          (min by (cluster, cluster_address, resource, host) (mmm_replication_receiver_running) == 0
          or min by (cluster, cluster_address, resource, host) (mmm_replication_applier_running) == 0)
          unless on (cluster, cluster_address, resource, host) (max by (cluster, cluster_address, resource, host) (mmm_host_is_writer) == 1
          unless on (cluster, cluster_address, resource) (max by (cluster, cluster_address, resource, host) (mmm_host_is_writer) == 0
          and on (cluster, cluster_address, resource, host) max by (cluster, cluster_address, resource, host) (mmm_host_info{mode="master"}) == 1
          and on (cluster, cluster_address, resource, host) max by (cluster, cluster_address, resource, host) (mmm_host_state{state="ONLINE"}) == 1))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}{{ $labels.host }} does not replicate"
          description: "mmm_control checks {{ $labels.host }} shows the error."

      - alert: MmmServerDoesNotAnswer
        expr: max by (cluster, cluster_address, resource, host) (mmm_server_answers) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The server on {{ $labels.host }} does not accept the monitoring account"
          description: "The server is down, has too many connections, or its account differs from /etc/mmm-ha/monitor.cnf."

      - alert: MmmPassive
        expr: max by (cluster, cluster_address, resource) (mmm_cluster_mode{mode="passive"}) == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The cluster of {{ $labels.resource }} has been in PASSIVE mode for half an hour"
          description: "There is no failover in this mode. To end it, run: mmm_control set_active"

      - alert: MmmFailover
        expr: >-
          (time() - max by (cluster, cluster_address, resource) (mmm_last_move_timestamp_seconds{kind="failover"})) < 600
        labels:
          severity: info
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The writer of {{ $labels.resource }} was lost and another one took over"
          description: "mmm_control history shows the time without writes and any possible data loss."

      # Each node knows only what it has done itself, so one that is down is remembered for a day.
      - alert: MmmBackupTooOld
        expr: >-
          time() - max by (cluster, cluster_address, resource) (max_over_time(mmm_last_backup_timestamp_seconds[1d])
          unless max_over_time(mmm_snapshot_timestamp_seconds[1d]) < ignoring (cluster, cluster_address) group_left
          max without (cluster, cluster_address) (max_over_time(mmm_snapshot_timestamp_seconds[1d]))) > 26 * 3600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The database {{ $labels.resource }} has had no backup in the last 26 hours"
          description: "Run mmm_backup --if-spared on each host. One of them takes the backup, or shows why it fails."

      - alert: MmmBackupNotVerified
        expr: >-
          time() - max by (cluster, cluster_address, resource) (max_over_time(mmm_last_backup_verification_timestamp_seconds[1d])
          unless max_over_time(mmm_snapshot_timestamp_seconds[1d]) < ignoring (cluster, cluster_address) group_left
          max without (cluster, cluster_address) (max_over_time(mmm_snapshot_timestamp_seconds[1d]))) > 8 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}No backup of {{ $labels.resource }} has been verified for 8 days"
          description: "Run mmm_backup --verify on a host."

      - alert: MmmLogsNotArchived
        expr: >-
          time() - max by (cluster, cluster_address, resource) (max_over_time(mmm_restorable_until_timestamp_seconds[1d])
          unless max_over_time(mmm_snapshot_timestamp_seconds[1d]) < ignoring (cluster, cluster_address) group_left
          max without (cluster, cluster_address) (max_over_time(mmm_snapshot_timestamp_seconds[1d]))) > 300
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ with $labels.cluster }}{{ . }}: {{ end }}The binary logs of {{ $labels.resource }} have not been archived for 5 minutes"
          description: "mmm_backup --archive-logs on the writer shows why. mmm_backup --list shows the latest point in time that can be restored."
