# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
# promtool test rules: RULES is replaced by the paths of the files.
rule_files:
  - RULES
evaluation_interval: 15s
tests:
  - name: a finding that two nodes report is one alert, and a verdict is unknown only when no node knows it
    interval: 15s
    input_series:
      - series: 'mmm_finding{resource="mysql",instance="m1",code="quarantined",level="warning",host="M2"}'
        values: "1x8"
      - series: 'mmm_finding{resource="mysql",instance="m2",code="quarantined",level="warning",host="M2"}'
        values: "1x8"
      - series: 'mmm_snapshot_timestamp_seconds{resource="mysql",instance="m1"}'
        values: "0+15x20"
      - series: 'mmm_verdict{resource="mysql",instance="m1",level="unknown"}'
        values: "0x8 1x12"
      - series: 'mmm_verdict{resource="mysql",instance="s1",level="unknown"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 2m
        alertname: MmmFinding
        exp_alerts:
          - exp_labels: {resource: mysql, code: quarantined, level: warning, host: M2, severity: warning}
            exp_annotations:
              summary: "mysql: quarantined on M2"
              description: "mmm_control @mysql why names the cause and the next step."
      - eval_time: 2m
        alertname: MmmVerdictUnknown
      - eval_time: 4m
        alertname: MmmVerdictUnknown
        exp_alerts:
          - exp_labels: {resource: mysql, severity: warning}
            exp_annotations:
              summary: "No node knows whether the database is well"
              description: "Run mmm_metrics on a node: mmm_finding says what it cannot check."

  - name: a node without Pacemaker is told, and does not hide the writer
    interval: 15s
    input_series:
      - series: 'mmm_cluster_reachable{resource="mysql",instance="m1"}'
        values: "0x20"
      - series: 'mmm_cluster_reachable{resource="mysql",instance="m2"}'
        values: "1x20"
      - series: 'mmm_cluster_has_writer{resource="mysql",instance="m2"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 45s
        alertname: MmmClusterUnreachable
      - eval_time: 2m
        alertname: MmmClusterUnreachable
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, instance: m1}
            exp_annotations:
              summary: "Pacemaker does not answer on m1"
              description: "On that node, run: systemctl status pacemaker corosync. The rest of the cluster may be healthy."
      - eval_time: 2m
        alertname: MmmNoWriter
  - name: metrics that have ended are missed
    interval: 15s
    input_series:
      - series: 'mmm_snapshot_timestamp_seconds{resource="mysql",instance="m1"}'
        values: "0+15x40 stale"
    alert_rule_test:
      - eval_time: 14m
        alertname: MmmMetricsStale
      - eval_time: 16m
        alertname: MmmMetricsStale
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "No node reports the database mysql any more"
              description: "mmm_metrics writes nothing, or node_exporter does not read its file. Run: systemctl list-timers mmm-metrics.timer"
  - name: no writer counts after half a minute, a failover's gap does not
    interval: 15s
    input_series:
      - series: 'mmm_cluster_has_writer{resource="mysql",instance="m1"}'
        values: "1 0 1 1 1 1 0 0 0 0 0 0"
      - series: 'mmm_cluster_has_writer{resource="mysql",instance="m2"}'
        values: "1 0 1 1 1 1 0 0 0 0 0 0"
    alert_rule_test:
      - eval_time: 30s
        alertname: MmmNoWriter
      - eval_time: 2m15s
        alertname: MmmNoWriter
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "The database mysql has no writer"
              description: "mmm_control why shows which host could become the writer, and what prevents that."
  - name: a forecast that is not good is told after five minutes, unless one node knows better
    interval: 1m
    input_series:
      - series: 'mmm_cluster_has_writer{resource="mysql",instance="m1"}'
        values: "1x20"
      - series: 'mmm_cluster_survives_writer_loss{resource="mysql",instance="m1"}'
        values: "0x20"
      - series: 'mmm_cluster_survives_writer_loss{resource="mysql",instance="m2"}'
        values: "1x9 0x10"
      - series: 'mmm_server_answers{resource="mysql",host="M1",instance="m1"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 14m
        alertname: MmmWouldNotSurviveWriterLoss
      - eval_time: 16m
        alertname: MmmWouldNotSurviveWriterLoss
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql}
            exp_annotations:
              summary: "The cluster of mysql is not known to survive the loss of its writer"
              description: "mmm_control plan lose says why, and what to do. If that command finds nothing, read the log of mmm_metrics."
  - name: without a monitoring account an unknown forecast is no alert, and writes that would stop are one
    interval: 1m
    input_series:
      - series: 'mmm_cluster_has_writer{resource="mysql",instance="m1"}'
        values: "1x20"
      - series: 'mmm_cluster_survives_writer_loss{resource="mysql",instance="m1"}'
        values: "0x20"
      - series: 'mmm_cluster_writer_loss_forecast{resource="mysql",outcome="unknown",instance="m1"}'
        values: "1x9 0x10"
      - series: 'mmm_cluster_writer_loss_forecast{resource="mysql",outcome="stops",instance="m1"}'
        values: "0x9 1x10"
      - series: 'mmm_server_answers{resource="another",host="M1",instance="m1"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 9m
        alertname: MmmWouldNotSurviveWriterLoss
      - eval_time: 16m
        alertname: MmmWouldNotSurviveWriterLoss
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql}
            exp_annotations:
              summary: "The cluster of mysql is not known to survive the loss of its writer"
              description: "mmm_control plan lose says why, and what to do. If that command finds nothing, read the log of mmm_metrics."
  - name: data that differs is an alert until a comparison finds the data equal
    interval: 1m
    input_series:
      - series: 'mmm_host_data_compared_timestamp_seconds{resource="mysql",host="slave1",result="differs",instance="m1"}'
        values: "30x4 stale"
      - series: 'mmm_host_data_compared_timestamp_seconds{resource="mysql",host="slave1",result="differs",instance="m2"}'
        values: "30x4 stale"
      - series: 'mmm_host_data_compared_timestamp_seconds{resource="mysql",host="slave1",result="equal",instance="m1"}'
        values: "_x5 300x5"
      - series: 'mmm_host_data_compared_timestamp_seconds{resource="mysql",host="M2",result="incomplete",instance="m1"}'
        values: "30x10"
    alert_rule_test:
      - eval_time: 1m
        alertname: MmmDataDiffers
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql, host: slave1}
            exp_annotations:
              summary: "The data of slave1 differs from the writer's"
              description: "mmm_control compare slave1 lists the rows."
      - eval_time: 6m
        alertname: MmmDataDiffers
  - name: tables that nobody has compared after a crash are an alert after a quarter of an hour
    interval: 1m
    input_series:
      - series: 'mmm_host_unchecked_crash_timestamp_seconds{resource="mysql",host="M1",instance="m1"}'
        values: "1x20 stale"
    alert_rule_test:
      - eval_time: 14m
        alertname: MmmCrashedTables
      - eval_time: 16m
        alertname: MmmCrashedTables
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: M1}
            exp_annotations:
              summary: "A crash may have changed tables on M1"
              description: "mmm_control compare checks these tables."
      - eval_time: 22m
        alertname: MmmCrashedTables
  - name: quorum is lost when no part of the cluster has it
    interval: 15s
    input_series:
      - series: 'mmm_cluster_quorate{resource="mysql",instance="m1"}'
        values: "0x20"
      - series: 'mmm_cluster_quorate{resource="mysql",instance="m2"}'
        values: "1x4 0x15"
    alert_rule_test:
      - eval_time: 1m
        alertname: MmmNoQuorum
      - eval_time: 3m
        alertname: MmmNoQuorum
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "No part of the cluster of mysql has quorum"
              description: "Nothing is promoted or moved, and the writer makes itself read-only. Bring the missing nodes back."
  - name: two open servers are one too many, two nodes that see the same one are not
    interval: 15s
    input_series:
      - series: 'mmm_server_read_only{resource="mysql",host="M1",instance="m1"}'
        values: "0x20"
      - series: 'mmm_server_read_only{resource="mysql",host="M1",instance="m2"}'
        values: "0x20"
      - series: 'mmm_server_read_only{resource="mysql",host="M2",instance="m2"}'
        values: "1x8 0x11"
    alert_rule_test:
      - eval_time: 1m30s
        alertname: MmmSeveralWriters
      - eval_time: 3m
        alertname: MmmSeveralWriters
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "2 servers of mysql are writable"
              description: "Somebody probably turned read_only off by hand. Find the writer with mmm_control show, and make the other servers read-only."
  - name: hosts and addresses
    interval: 15s
    input_series:
      - series: 'mmm_host_state{resource="mysql",host="M2",state="ONLINE",instance="m1"}'
        values: "0x20"
      - series: 'mmm_host_state{resource="mysql",host="M2",state="HARD_OFFLINE",instance="m1"}'
        values: "1x20"
      - series: 'mmm_host_quarantined{resource="mysql",host="M2",instance="m1"}'
        values: "1x20"
      - series: 'mmm_host_doubts{resource="mysql",host="M1",kind="gap",instance="m1"}'
        values: "1x20"
      - series: 'mmm_host_doubts{resource="mysql",host="M2",kind="risk",instance="m1"}'
        values: "1x20"
      - series: 'mmm_host_failed_logins{resource="mysql",host="slave1",instance="m1"}'
        values: "1x20"
      - series: 'mmm_host_expiry_timestamp_seconds{resource="mysql",host="M1",kind="certificate",name="server",instance="m1"}'
        values: "1200000x20"
      - series: 'mmm_host_expiry_timestamp_seconds{resource="mysql",host="M2",kind="certificate",name="server",instance="m1"}'
        values: "1300000x20"
      - series: 'mmm_role_address_hosts{resource="mysql",role="reader",address="192.168.0.72",instance="m1"}'
        values: "0x20"
      - series: 'mmm_replication_lag_seconds{resource="mysql",host="slave1",source="M1",instance="m1"}'
        values: "61x20"
      - series: 'mmm_replication_receiver_running{resource="mysql",host="slave1",source="M1",instance="m1"}'
        values: "1x20"
      - series: 'mmm_replication_applier_running{resource="mysql",host="slave1",source="M1",instance="m1"}'
        values: "0x20"
      - series: 'mmm_server_answers{resource="mysql",host="M2",instance="m1"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 3m
        alertname: MmmHostNotOnline
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: M2}
            exp_annotations:
              summary: "The host M2 of mysql is not ONLINE"
              description: "mmm_control show gives the host's state, and mmm_control why names the cause."
      - eval_time: 3m
        alertname: MmmHostQuarantined
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql, host: M2}
            exp_annotations:
              summary: "The host M2 of mysql is quarantined: it does not replicate, and cannot become the writer"
              description: "mmm_control why names the cause. Usually the host has transactions that the writer lacks. On that host, mmm_control quarantine HOST lists the transactions. Apply those that you need on the writer, then rebuild the host with mmm_clone."
      - eval_time: 3m
        alertname: MmmPromiseInDoubt
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql, host: M1}
            exp_annotations:
              summary: "A failover of mysql would be refused, or may lose writes, according to a warning from M1"
              description: "mmm_control why shows the warning and what to do."
      - eval_time: 3m
        alertname: MmmLoginFails
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql, host: slave1}
            exp_annotations:
              summary: "slave1 cannot make a connection that a failover of mysql needs"
              description: "Existing connections are not affected. mmm_control why names the account and the error."
      - eval_time: 3m
        alertname: MmmExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: M1, kind: certificate, name: server}
            exp_annotations:
              summary: "The certificate server on M1 expires within 14 days"
              description: "mmm_control why has the date and the next step."
      - eval_time: 3m
        alertname: MmmRoleAddressDown
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql, role: reader, address: 192.168.0.72}
            exp_annotations:
              summary: "No host has the address 192.168.0.72 of the role reader"
              description: "mmm_control why names the cause."
      - eval_time: 3m
        alertname: MmmReplicationLag
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: slave1}
            exp_annotations:
              summary: "slave1 is 61 s behind"
              description: "Run SHOW REPLICA STATUS on that host. A host that lags by more than max_backlog loses its reader role."
      - eval_time: 3m
        alertname: MmmReplicationStopped
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: slave1}
            exp_annotations:
              summary: "slave1 does not replicate"
              description: "mmm_control checks slave1 shows the error."
      - eval_time: 3m
        alertname: MmmServerDoesNotAnswer
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: M2}
            exp_annotations:
              summary: "The server on M2 does not accept the monitoring account"
              description: "The server is down, has too many connections, or its account differs from /etc/mmm-ha/monitor.cnf."
  - name: a writer whose other master is off is not accused
    interval: 15s
    input_series:
      - series: 'mmm_replication_receiver_running{resource="mysql",host="M1",source="M2",instance="m1"}'
        values: "0x40"
      - series: 'mmm_host_is_writer{resource="mysql",host="M1",instance="m1"}'
        values: "1x40"
      - series: 'mmm_host_is_writer{resource="mysql",host="M2",instance="m1"}'
        values: "0x40"
      - series: 'mmm_host_info{resource="mysql",host="M1",mode="master",instance="m1"}'
        values: "1x40"
      - series: 'mmm_host_info{resource="mysql",host="M2",mode="master",instance="m1"}'
        values: "1x40"
      - series: 'mmm_host_state{resource="mysql",host="M2",state="ONLINE",instance="m1"}'
        values: "0x20 1x19"
    alert_rule_test:
      - eval_time: 4m
        alertname: MmmReplicationStopped
      - eval_time: 9m
        alertname: MmmReplicationStopped
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: M1}
            exp_annotations:
              summary: "M1 does not replicate"
              description: "mmm_control checks M1 shows the error."
  - name: nobody would take over, and nobody could be fenced
    interval: 15s
    input_series:
      - series: 'mmm_cluster_has_writer{resource="mysql",instance="m1"}'
        values: "1x40"
      - series: 'mmm_host_is_next_writer{resource="mysql",host="M1",instance="m1"}'
        values: "0x40"
      - series: 'mmm_host_is_next_writer{resource="mysql",host="M2",instance="m1"}'
        values: "1x4 0x35"
      - series: 'mmm_cluster_fencing_works{resource="mysql",instance="m1"}'
        values: "1x4 0x35"
    alert_rule_test:
      - eval_time: 1m
        alertname: MmmFencingDoesNotWork
      - eval_time: 4m
        alertname: MmmFencingDoesNotWork
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "The cluster of mysql cannot fence all of its hosts"
              description: "There is no failover from a lost host until that host is fenced. mmm_control why names the device."
      - eval_time: 4m
        alertname: MmmNobodyToTakeOver
      - eval_time: 8m
        alertname: MmmNobodyToTakeOver
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql}
            exp_annotations:
              summary: "No host could take over if the writer of mysql were lost"
              description: "mmm_control why shows what prevents the promotion of each host."
  - name: a forgotten passive mode, metrics that stand still, and a failover
    interval: 1m
    input_series:
      - series: 'mmm_cluster_mode{resource="mysql",mode="passive",instance="m1"}'
        values: "1x60"
      - series: 'mmm_snapshot_timestamp_seconds{resource="mysql",instance="m1"}'
        values: "0+60x30 1800x30"
      - series: 'mmm_last_move_timestamp_seconds{resource="mysql",kind="failover",instance="m1"}'
        values: "_x9 600x50"
    alert_rule_test:
      - eval_time: 25m
        alertname: MmmPassive
      - eval_time: 32m
        alertname: MmmPassive
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql}
            exp_annotations:
              summary: "The cluster of mysql has been in PASSIVE mode for half an hour"
              description: "There is no failover in this mode. To end it, run: mmm_control set_active"
      - eval_time: 34m
        alertname: MmmMetricsStale
      - eval_time: 36m
        alertname: MmmMetricsStale
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "No node reports the database mysql any more"
              description: "mmm_metrics writes nothing, or node_exporter does not read its file. Run: systemctl list-timers mmm-metrics.timer"
      - eval_time: 15m
        alertname: MmmFailover
        exp_alerts:
          - exp_labels: {severity: info, resource: mysql}
            exp_annotations:
              summary: "The writer of mysql was lost and another one took over"
              description: "mmm_control history shows the time without writes and any possible data loss."
      - eval_time: 25m
        alertname: MmmFailover
  - name: backups and the archive grow old, by the node that has the latest
    interval: 1h
    input_series:
      - series: 'mmm_last_backup_timestamp_seconds{resource="mysql",instance="m1"}'
        values: "-200000+0x2"
      - series: 'mmm_last_backup_timestamp_seconds{resource="mysql",instance="m2"}'
        values: "-93000+0x2"
      - series: 'mmm_last_backup_verification_timestamp_seconds{resource="mysql",instance="m2"}'
        values: "-690600+0x2"
      - series: 'mmm_restorable_until_timestamp_seconds{resource="mysql",instance="m1"}'
        values: "600x2"
    alert_rule_test:
      - eval_time: 14m
        alertname: MmmBackupTooOld
      - eval_time: 17m
        alertname: MmmBackupTooOld
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "The database mysql has had no backup in the last 26 hours"
              description: "Run mmm_backup --if-spared on each host. One of them takes the backup, or shows why it fails."
      - eval_time: 69m
        alertname: MmmBackupNotVerified
      - eval_time: 72m
        alertname: MmmBackupNotVerified
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql}
            exp_annotations:
              summary: "No backup of mysql has been verified for 8 days"
              description: "Run mmm_backup --verify on a host."
      - eval_time: 14m
        alertname: MmmLogsNotArchived
      - eval_time: 17m
        alertname: MmmLogsNotArchived
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "The binary logs of mysql have not been archived for 5 minutes"
              description: "mmm_backup --archive-logs on the writer shows why. mmm_backup --list shows the latest point in time that can be restored."
  - name: commits wait, and then the writer goes on without a replica
    interval: 15s
    input_series:
      - series: 'mmm_cluster_commit_wait_seconds{resource="mysql",instance="m1"}'
        values: "0 0 7 0x8"
      - series: 'mmm_cluster_has_one_copy{resource="mysql",instance="m1"}'
        values: "0 0 0 1x8"
    alert_rule_test:
      - eval_time: 15s
        alertname: MmmCommitsWait
      - eval_time: 30s
        alertname: MmmCommitsWait
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "Commits on the writer of mysql are blocked"
              description: "The application's writes hang. mmm_control why names the cause and the next step."
      - eval_time: 90s
        alertname: MmmOneCopyOnly
      - eval_time: 2m
        alertname: MmmOneCopyOnly
        exp_alerts:
          - exp_labels: {severity: critical, resource: mysql}
            exp_annotations:
              summary: "The newest writes of mysql are on one host only"
              description: "There is no failover until a replica has caught up. mmm_control why says what the replicas lack."
  - name: somebody has written on the read-only master
    input_series:
      - series: 'mmm_host_unchecked_write_timestamp_seconds{resource="mysql",host="m2",instance="m1"}'
        values: "1700000000"
    alert_rule_test:
      - eval_time: 1m
        alertname: MmmWriteOnReadOnlyMaster
        exp_alerts:
          - exp_labels: {severity: warning, resource: mysql, host: m2}
            exp_annotations:
              summary: "A write on the read-only master m2 may have undone commits on the writer"
              description: "mmm_control why names the tables, and mmm_control compare checks them."
  - name: a slave is delayed on purpose
    interval: 1m
    input_series:
      - series: 'mmm_host_state{resource="mysql",host="slave2",state="ONLINE",instance="m1"}'
        values: "0x9"
      - series: 'mmm_replication_lag_seconds{resource="mysql",host="slave2",source="M1",instance="m1"}'
        values: "3600x9"
      - series: 'mmm_host_keeps_delay{resource="mysql",host="slave2",instance="m1"}'
        values: "1x9"
    alert_rule_test:
      - eval_time: 5m
        alertname: MmmHostNotOnline
      - eval_time: 5m
        alertname: MmmReplicationLag
