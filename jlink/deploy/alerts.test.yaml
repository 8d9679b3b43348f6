# Each alert fires for the member or cluster "bad", and not for "good".
rule_files: [alerts.yaml]

tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="kvd", instance="bad"}', values: 0x60}
      - {series: 'up{job="kvd", instance="good"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdMemberDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: A member does not respond. Its log and exit code say why.

  - interval: 1m
    input_series:
      - {series: 'up{job="kvd", instance="m1", namespace="bad"}', values: 0x60}
      - {series: 'up{job="kvd", instance="m2", namespace="bad"}', values: 0x60}
      - {series: 'up{job="kvd", instance="m3", namespace="bad"}', values: 1x60}
      - {series: 'up{job="kvd", instance="m1", namespace="good"}', values: 0x60}
      - {series: 'up{job="kvd", instance="m2", namespace="good"}', values: 1x60}
      - {series: 'up{job="kvd", instance="m3", namespace="good"}', values: 1x60}
      - {series: 'up{job="kvd", instance="r1", namespace="good"}', values: 1 0x60}
      - {series: 'etcd_server_is_learner{job="kvd", instance="r1", namespace="good"}', values: 1 stale}
    alert_rule_test:
      - alertname: KvdMajorityDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, namespace: bad, severity: critical}
            exp_annotations:
              summary: Half of the members or more do not respond. See docs/recovery.md.

  - interval: 1m
    input_series:
      - {series: 'kvd_server_learner_state{job="kvd", instance="bad", state="stuck"}', values: 1x60}
      - {series: 'kvd_server_learner_state{job="kvd", instance="good", state="replica"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdJoinStuck
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, state: stuck, severity: warning}
            exp_annotations:
              summary: A member has caught up, but gets no vote. kvsh status and its log say why.

  - interval: 1m
    input_series:
      - {series: 'kvd_server_learner_state{job="kvd", instance="bad", state="joining"}', values: 1x60}
      - {series: 'kvd_server_learner_state{job="kvd", instance="good", state="replica"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdJoinSlow
        eval_time: 40m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, state: joining, severity: warning}
            exp_annotations:
              summary: A member that joins has not caught up. kvsh status and its log show its lag.

  - interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{job="kvd", instance="bad"}', values: 0x60}
      - {series: 'etcd_server_has_leader{job="kvd", instance="good"}', values: 1x19 0 1x40}
    alert_rule_test:
      - alertname: KvdNoLeader
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: A member has no leader. Check its connections to the others.

  - interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="kvd", instance="bad"}', values: 0+1x60}
      - series: 'etcd_server_leader_changes_seen_total{job="kvd", instance="good"}'
        values: 1x10 2 3 4x50
    alert_rule_test:
      - alertname: KvdFrequentElections
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: The leader changes often. Check disks, network and CPU limits.

  - interval: 1m
    input_series:
      - {series: 'etcd_server_proposals_failed_total{job="kvd", instance="bad"}', values: 0+120x60}
      - {series: 'etcd_server_proposals_failed_total{job="kvd", instance="good"}', values: 0+6x60}
    alert_rule_test:
      - alertname: KvdFailingProposals
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: Writes fail. Check the leader and the load.

  - interval: 1m
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kvd", instance="bad", le="0.128"}'
        values: 0+90x60
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kvd", instance="good", le="0.128"}'
        values: 0+100x60
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kvd", instance="bad", le="0.512"}'
        values: 0+100x60
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kvd", instance="good", le="0.512"}'
        values: 0+100x60
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kvd", instance="bad", le="+Inf"}'
        values: 0+100x60
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kvd", instance="good", le="+Inf"}'
        values: 0+100x60
    alert_rule_test:
      - alertname: KvdSlowDisk
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: Syncs of the log are slow, and every write waits for one.

  - interval: 1m
    input_series:
      - {series: 'kvd_storage_failed{job="kvd", instance="bad"}', values: 0x10 1 stale}
      - {series: 'kvd_storage_failed{job="kvd", instance="good"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdStorageFailed
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: A member has stopped because its storage failed. See docs/recovery.md.

  - interval: 1m
    input_series:
      - {series: 'kvd_network_peer_log_losses_total{job="kvd", instance="bad"}', values: 0x10 1x50}
      - {series: 'kvd_network_peer_log_losses_total{job="kvd", instance="good"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdMemberLostEntries
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: This leader ignores a member that has lost entries. Its log names it.

  - interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd", instance="bad"}', values: 85x60}
      - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd", instance="good"}', values: 75x60}
      - {series: 'etcd_server_quota_backend_bytes{job="kvd", instance="bad"}', values: 100x60}
      - {series: 'etcd_server_quota_backend_bytes{job="kvd", instance="good"}', values: 100x60}
    alert_rule_test:
      - alertname: KvdQuotaNearlyFull
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: Writes will be refused. Compact, or raise --quota-backend-bytes.

  # In the mode space, "good" is compacted at 70 %, and "full" has no history to remove.
  - interval: 1m
    input_series:
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd", instance="bad"}'
        values: 0+4x240
      - {series: 'etcd_server_quota_backend_bytes{job="kvd", instance="bad"}', values: 1000x240}
      - {series: 'kvd_auto_compaction_mode{job="kvd", instance="bad", mode="off"}', values: 1x240}
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd", instance="slow"}'
        values: 100+1x240
      - {series: 'etcd_server_quota_backend_bytes{job="kvd", instance="slow"}', values: 1000x240}
      - {series: 'kvd_auto_compaction_mode{job="kvd", instance="slow", mode="off"}', values: 1x240}
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd", instance="good"}'
        values: 0+4x175 550+4x37 550+4x26
      - {series: 'etcd_server_quota_backend_bytes{job="kvd", instance="good"}', values: 1000x240}
      - {series: 'kvd_auto_compaction_mode{job="kvd", instance="good", mode="space"}', values: 1x240}
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd", instance="full"}'
        values: 0+4x240
      - {series: 'etcd_server_quota_backend_bytes{job="kvd", instance="full"}', values: 1000x240}
      - {series: 'kvd_auto_compaction_mode{job="kvd", instance="full", mode="space"}', values: 1x240}
    alert_rule_test:
      - alertname: KvdQuotaFillsFast
        eval_time: 170m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: At this rate the quota is used up within four hours. Compact, or raise it.
      - alertname: KvdQuotaFillsFast
        eval_time: 210m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: At this rate the quota is used up within four hours. Compact, or raise it.
          - exp_labels: {job: kvd, instance: full, severity: warning}
            exp_annotations:
              summary: At this rate the quota is used up within four hours. Compact, or raise it.

  - interval: 1m
    input_series:
      - {series: 'kvd_data_needed_bytes{job="kvd", instance="bad"}', values: 80x60}
      - {series: 'kvd_data_needed_bytes{job="kvd", instance="good"}', values: 70x60}
      - {series: 'kvd_data_limit_bytes{job="kvd", instance="bad"}', values: 100x60}
      - {series: 'kvd_data_limit_bytes{job="kvd", instance="good"}', values: 100x60}
    alert_rule_test:
      - alertname: KvdDataMemoryNearlyFull
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: Writes will be refused. Delete keys and compact, or add memory.

  - interval: 1m
    input_series:
      - {series: 'process_open_fds{job="kvd", instance="bad"}', values: 900x60}
      - {series: 'process_open_fds{job="kvd", instance="good"}', values: 700x60}
      - {series: 'process_max_fds{job="kvd", instance="bad"}', values: 1000x60}
      - {series: 'process_max_fds{job="kvd", instance="good"}', values: 1000x60}
    alert_rule_test:
      - alertname: KvdFewFileDescriptors
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: Raise the limit for open files.

  - interval: 1m
    input_series:
      - series: 'kvd_tls_certificate_expiry_timestamp_seconds{job="kvd", instance="bad"}'
        values: 500000x60
      - series: 'kvd_tls_certificate_expiry_timestamp_seconds{job="kvd", instance="good"}'
        values: 700000x60
    alert_rule_test:
      - alertname: KvdCertificateExpires
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: A certificate expires within a week. Replace its files.

  - interval: 1m
    input_series:
      - series: 'kvd_network_peer_connection_faults{job="kvd", instance="bad"}'
        values: 2x60
      - series: 'kvd_network_peer_connection_faults{job="kvd", instance="good"}'
        values: 0x60
    alert_rule_test:
      - alertname: KvdPeerConnectionsFail
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: New connections between members fail. Do not restart them; kvsh status says why.

  - interval: 1m
    input_series:
      # The leader changes every two minutes, and b does not know the age.
      - {series: 'kvd_backup_age_seconds{job="kvd", zone="bad", instance="a"}', values: 100 100 0 0 100 100 0 0}
      - {series: 'kvd_backup_age_seconds{job="kvd", zone="bad", instance="b"}', values: 0 0 Inf Inf 0 0 Inf Inf}
      - {series: 'kvd_backup_age_seconds{job="kvd", zone="good", instance="a"}', values: 100x60}
      - {series: 'kvd_backup_max_lag_seconds{job="kvd", zone="bad", instance="a"}', values: 5x60}
      - {series: 'kvd_backup_max_lag_seconds{job="kvd", zone="bad", instance="b"}', values: 5x60}
      - {series: 'kvd_backup_max_lag_seconds{job="kvd", zone="good", instance="a"}', values: 300x60}
    alert_rule_test:
      - alertname: KvdBackupBehind
        eval_time: 7m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: critical}
            exp_annotations:
              summary: The backup is behind. kvsh status and the leader's log tell why.

  - interval: 1m
    input_series:
      - {series: 'kvd_backup_writing{job="kvd", zone="bad", instance="a"}', values: 0x60}
      - {series: 'kvd_backup_writing{job="kvd", zone="good", instance="a"}', values: 0x60}
      - {series: 'kvd_backup_writing{job="kvd", zone="good", instance="b"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdNoBackupWriter
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: critical}
            exp_annotations:
              summary: No member writes the backup. The leader needs kvd and --backup-url.

  - interval: 1m
    input_series:
      - {series: 'kvd_backup_failures_total{job="kvd", zone="bad"}', values: 0+1x60}
      - {series: 'kvd_backup_failures_total{job="kvd", zone="good"}', values: 0 1x60}
      - {series: 'kvd_backup_gaps_total{job="kvd", instance="bad"}', values: 1x90}
      - {series: 'kvd_backup_gaps_total{job="kvd", instance="good"}', values: 0x90}
    alert_rule_test:
      - alertname: KvdBackupFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: warning}
            exp_annotations:
              summary: A step of the backup keeps failing. kvsh status and the leader's log tell why.
      - alertname: KvdBackupGap
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: The backup had a gap. Read the member's log, and run kvd backup verify.
      - alertname: KvdBackupGap
        eval_time: 80m
        exp_alerts: []

  - interval: 1m
    input_series:
      - {series: 'kvd_backup_snapshot_interval_seconds{job="kvd", zone="bad"}', values: 600x240}
      - {series: 'kvd_backup_snapshot_interval_seconds{job="kvd", zone="good"}', values: 600x240}
      - {series: 'kvd_backup_snapshot_interval_seconds{job="kvd", zone="idle"}', values: 600x240}
      - {series: 'kvd_backup_checked_timestamp_seconds{job="kvd", zone="bad"}', values: 1x240}
      - {series: 'kvd_backup_checked_timestamp_seconds{job="kvd", zone="good"}', values: 0+60x240}
      - {series: 'kvd_backup_snapshot_timestamp_seconds{job="kvd", zone="bad"}', values: 1x240}
      - {series: 'kvd_backup_snapshot_timestamp_seconds{job="kvd", zone="good"}', values: 0+60x240}
      - {series: 'kvd_backup_snapshot_timestamp_seconds{job="kvd", zone="idle"}', values: 1x240}
      - {series: 'kvd_backup_revision{job="kvd", zone="bad"}', values: 1+1x240}
      - {series: 'kvd_backup_revision{job="kvd", zone="good"}', values: 1+1x240}
      - {series: 'kvd_backup_revision{job="kvd", zone="idle"}', values: 1x240}
    alert_rule_test:
      - alertname: KvdBackupNotChecked
        eval_time: 210m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: warning}
            exp_annotations:
              summary: The backup was not read back for two snapshot intervals. Run kvd backup verify.
      - alertname: KvdBackupSnapshotOld
        eval_time: 90m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: warning}
            exp_annotations:
              summary: The newest snapshot of the backup is older than two intervals. kvsh status tells why.

  - interval: 1m
    input_series:
      - {series: 'kvd_members_with_different_data{job="kvd", instance="bad"}', values: 1x60}
      - {series: 'kvd_members_with_different_data{job="kvd", instance="good"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdMemberDataDiffers
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: A member's data differs from that of the others. kvsh status names it.

  - interval: 1m
    input_series:
      - {series: 'kvd_data_contradicted{job="kvd", instance="bad"}', values: 1x60}
      - {series: 'kvd_data_contradicted{job="kvd", instance="good"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdDataContradicted
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: A majority has other data than this member, so it sends no snapshot. Replace it.

  - interval: 1m
    input_series:
      - {series: 'kvd_storage_missing_bytes{job="kvd", instance="bad"}', values: 5000000x60}
      - {series: 'kvd_storage_missing_bytes{job="kvd", instance="good"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdDiskTooSmall
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: The storage engine lacks room to free deleted data. Enlarge the disk.

  - interval: 1m
    input_series:
      - {series: 'kvd_log_damaged{job="kvd", instance="bad"}', values: 1x60}
      - {series: 'kvd_log_damaged{job="kvd", instance="good"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdLogDamaged
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: The log of this member is damaged, so it may not start again. Replace it.
