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
              runbook: docs/alerts.md#kvdmemberdown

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
              runbook: docs/alerts.md#kvdmajoritydown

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
              runbook: docs/alerts.md#kvdjoinstuck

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
              runbook: docs/alerts.md#kvdjoinslow

  - interval: 1m
    input_series:
      - {series: 'kvd_replica_lag_seconds{job="kvd", instance="bad"}', values: 1+60x4}
      - {series: 'kvd_replica_lag_seconds{job="kvd", instance="unknown"}', values: Inf Inf Inf Inf Inf}
      - {series: 'kvd_replica_lag_seconds{job="kvd", instance="restarted"}', values: 1 1 1 1 Inf}
      - {series: 'kvd_replica_lag_seconds{job="kvd", instance="good"}', values: 1x4}
    alert_rule_test:
      - alertname: KvdReplicaBehind
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: A replica may lack more than 30 s of writes, which a failover to it would lose.
              runbook: docs/alerts.md#kvdreplicabehind
          - exp_labels: {job: kvd, instance: unknown, severity: warning}
            exp_annotations:
              summary: A replica may lack more than 30 s of writes, which a failover to it would lose.
              runbook: docs/alerts.md#kvdreplicabehind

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
              runbook: docs/alerts.md#kvdnoleader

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
              runbook: docs/alerts.md#kvdfrequentelections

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
              runbook: docs/alerts.md#kvdfailingproposals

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
              runbook: docs/alerts.md#kvdslowdisk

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
              runbook: docs/alerts.md#kvdstoragefailed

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
              runbook: docs/alerts.md#kvdmemberlostentries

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
              summary: A full voter stops all writes. Compact, or raise --quota-backend-bytes.
              runbook: docs/alerts.md#kvdquotanearlyfull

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
              runbook: docs/alerts.md#kvdquotafillsfast
      - alertname: KvdQuotaFillsFast
        eval_time: 210m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: At this rate the quota is used up within four hours. Compact, or raise it.
              runbook: docs/alerts.md#kvdquotafillsfast
          - exp_labels: {job: kvd, instance: full, severity: warning}
            exp_annotations:
              summary: At this rate the quota is used up within four hours. Compact, or raise it.
              runbook: docs/alerts.md#kvdquotafillsfast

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
              summary: A voter will refuse writes, a learner will stop. Add memory, or delete keys.
              runbook: docs/alerts.md#kvddatamemorynearlyfull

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
              runbook: docs/alerts.md#kvdfewfiledescriptors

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
              runbook: docs/alerts.md#kvdcertificateexpires

  - interval: 1m
    input_series:
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="bad", instance="a", port="client"}', values: 281474976710655x60}
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="bad", instance="b", port="client"}', values: 281474976710654x60}
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="good", instance="a", port="client"}', values: 5x60}
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="good", instance="a", port="peer"}', values: 6x60}
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="open", instance="a", port="peer"}', values: 6x60}
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="open", instance="auto-tls", port="peer"}', values: 0x60}
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="copying", instance="a", port="client"}', values: 5x60}
      - {series: 'kvd_tls_trust_digest{job="kvd", namespace="copying", instance="b", port="client"}', values: 5x10 7x50}
      - {series: 'kvd_tls_lost_revocations{job="kvd", instance="bad", port="peer"}', values: 2x60}
      - {series: 'kvd_tls_lost_revocations{job="kvd", instance="good", port="peer"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdTrustDiffers
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, namespace: bad, port: client, severity: warning}
            exp_annotations:
              summary: Members have different CAs or revocation lists. Run kvsh status as root.
              runbook: docs/alerts.md#kvdtrustdiffers
          - exp_labels: {job: kvd, namespace: open, port: peer, severity: warning}
            exp_annotations:
              summary: Members have different CAs or revocation lists. Run kvsh status as root.
              runbook: docs/alerts.md#kvdtrustdiffers
      - alertname: KvdRevocationsLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, port: peer, severity: warning}
            exp_annotations:
              summary: Revocations have disappeared. Install the newest revocation list.
              runbook: docs/alerts.md#kvdrevocationslost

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
              runbook: docs/alerts.md#kvdpeerconnectionsfail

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
              runbook: docs/alerts.md#kvdbackupbehind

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
              summary: No member writes the backup. Give all kvd members --backup-url.
              runbook: docs/alerts.md#kvdnobackupwriter

  - interval: 1m
    input_series:
      - {series: 'kvd_backup_writing{job="kvd", zone="down", instance="a"}', values: 1x2 stale}
      - {series: 'up{job="kvd", zone="down", instance="a"}', values: 1x2 0x60}
      - {series: 'kvd_backup_writing{job="kvd", zone="removed", instance="b"}', values: 1x2 stale}
    alert_rule_test:
      - alertname: KvdNoBackupWriter
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, zone: down, severity: critical}
            exp_annotations:
              summary: No member writes the backup. Give all kvd members --backup-url.
              runbook: docs/alerts.md#kvdnobackupwriter

  - interval: 1m
    input_series:
      - {series: 'kvd_backup_failures_total{job="kvd", zone="bad"}', values: 0+1x60}
      - {series: 'kvd_backup_failures_total{job="kvd", zone="good"}', values: 0 1x60}
      - {series: 'kvd_backup_gaps_total{job="kvd", instance="bad"}', values: 1x90}
      - {series: 'kvd_backup_gaps_total{job="kvd", instance="good"}', values: 0x90}
      - {series: 'kvd_backup_cleanup_failing{job="kvd", zone="bad"}', values: 1x30 0 1x60}
      - {series: 'kvd_backup_cleanup_failing{job="kvd", zone="good"}', values: 0x50 1x40}
    alert_rule_test:
      - alertname: KvdBackupCleanupFailing
        eval_time: 70m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: warning}
            exp_annotations:
              summary: Expired pieces of the backup are not deleted. Restores are not affected.
              runbook: docs/alerts.md#kvdbackupcleanupfailing
      - alertname: KvdBackupFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: warning}
            exp_annotations:
              summary: A step of the backup keeps failing. kvsh status and the leader's log tell why.
              runbook: docs/alerts.md#kvdbackupfailing
      - alertname: KvdBackupGap
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: warning}
            exp_annotations:
              summary: The backup had a gap. Read the member's log, and run kvd backup verify.
              runbook: docs/alerts.md#kvdbackupgap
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
              runbook: docs/alerts.md#kvdbackupnotchecked
      - alertname: KvdBackupSnapshotOld
        eval_time: 90m
        exp_alerts:
          - exp_labels: {job: kvd, zone: bad, severity: warning}
            exp_annotations:
              summary: The newest snapshot of the backup is older than two intervals. kvsh status tells why.
              runbook: docs/alerts.md#kvdbackupsnapshotold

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
              runbook: docs/alerts.md#kvdmemberdatadiffers

  - interval: 1m
    input_series:
      - {series: 'kvd_peers_with_different_keys{job="kvd", namespace="bad", instance="m1"}', values: 2x10 0x10}
      - {series: 'kvd_peers_with_different_keys{job="kvd", namespace="bad", instance="m2"}', values: 1x10 0x10}
      - {series: 'kvd_peers_with_different_keys{job="kvd", namespace="good", instance="m1"}', values: 0x20}
    alert_rule_test:
      - alertname: KvdMemberKeysDiffer
        eval_time: 1m
        exp_alerts:
          - exp_labels: {job: kvd, namespace: bad, severity: critical}
            exp_annotations:
              summary: Members have different data. Copy all data directories before you replace a member.
              runbook: docs/alerts.md#kvdmemberkeysdiffer
      - alertname: KvdMemberKeysDiffer
        eval_time: 12m
        exp_alerts: []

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
              summary: A majority has other data than this member, so it serves no data. Replace it.
              runbook: docs/alerts.md#kvddatacontradicted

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
              runbook: docs/alerts.md#kvddisktoosmall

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
              runbook: docs/alerts.md#kvdlogdamaged

  # A second member that has yet to start.
  - interval: 1m
    input_series:
      - {series: 'up{job="kvd", instance="m1"}', values: 1x60}
      - {series: 'up{job="kvd", instance="m2"}', values: 0x60}
      - {series: 'etcd_server_has_leader{job="kvd", instance="m1"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdMajorityDown
        eval_time: 20m
        exp_alerts: []

  - interval: 1m
    input_series:
      - {series: 'up{job="node", instance="other"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdJobVanished
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Prometheus finds no member, so no other alert can fire.
              runbook: docs/alerts.md#kvdjobvanished

  # One job of two is gone, and the other was renamed. Other targets have the same instance name.
  - interval: 1m
    input_series:
      - {series: 'up{job="kvd", instance="bad"}', values: 1x5 stale}
      - {series: 'up{job="etcd", instance="good"}', values: 1x5 stale}
      - {series: 'up{job="kube-etcd", instance="good"}', values: 1x60}
      - {series: 'up{job="node", instance="bad"}', values: 1x60}
      - {series: 'up{job="kvd", namespace="other", instance="bad"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdJobVanished
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, severity: critical}
            exp_annotations:
              summary: Prometheus finds no member, so no other alert can fire.
              runbook: docs/alerts.md#kvdjobvanished

  - interval: 1m
    input_series:
      - {series: 'etcd_debugging_server_alarms{job="kube-etcd", instance="bad", alarm_type="NOSPACE"}', values: 1x60}
      - {series: 'etcd_debugging_server_alarms{job="kvd", instance="good", alarm_type="NOSPACE"}', values: 1x5 0x55}
    alert_rule_test:
      - alertname: KvdAlarm
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kube-etcd, alarm_type: NOSPACE, severity: critical}
            exp_annotations:
              summary: An alarm makes the cluster refuse writes. kvsh status says how to end it.
              runbook: docs/alerts.md#kvdalarm

  # etcd has restarted under NOSPACE, "bad" with a larger quota. The others refuse only one client.
  - interval: 1m
    input_series:
      - {series: 'grpc_server_handled_total{job="etcd", namespace="bad", grpc_method="Put", grpc_code="ResourceExhausted"}', values: 0+9x60}
      - {series: 'etcd_server_apply_duration_seconds_count{job="etcd", namespace="bad", op="Put", success="false"}', values: 0+9x60}
      - {series: 'etcd_mvcc_put_total{job="etcd", namespace="bad"}', values: 0x60}
      - {series: 'grpc_server_handled_total{job="etcd", namespace="full", grpc_method="Put", grpc_code="ResourceExhausted"}', values: 0+9x60}
      - {series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd", namespace="full"}', values: 100x60}
      - {series: 'etcd_server_quota_backend_bytes{job="etcd", namespace="full"}', values: 100x60}
      - {series: 'etcd_mvcc_put_total{job="etcd", namespace="full"}', values: 0x60}
      - {series: 'grpc_server_handled_total{job="etcd", namespace="busy", grpc_method="Put", grpc_code="ResourceExhausted"}', values: 0+9x60}
      - {series: 'etcd_server_apply_duration_seconds_count{job="etcd", namespace="busy", op="Put", success="false"}', values: 0+9x60}
      - {series: 'etcd_mvcc_put_total{job="etcd", namespace="busy"}', values: 0+1x60}
      - {series: 'grpc_server_handled_total{job="etcd", namespace="idle", grpc_method="Put", grpc_code="ResourceExhausted"}', values: 0+9x60}
      - {series: 'etcd_server_apply_duration_seconds_count{job="etcd", namespace="idle", op="Alarm"}', values: 0+9x60}
      - {series: 'etcd_mvcc_put_total{job="etcd", namespace="idle"}', values: 0x60}
      - {series: 'grpc_server_handled_total{job="etcd", namespace="limited", grpc_method="Put", grpc_code="ResourceExhausted"}', values: 0+9x60}
      - {series: 'etcd_server_apply_duration_seconds_count{job="etcd", namespace="limited", op="Put", success="false"}', values: 0+9x60}
      - {series: 'etcd_mvcc_put_total{job="etcd", namespace="limited"}', values: 0x60}
      - {series: 'kvd_data_limit_bytes{job="etcd", namespace="limited"}', values: 9x60}
    alert_rule_test:
      - alertname: KvdCallsFail
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: etcd, namespace: bad, severity: critical}
            exp_annotations:
              summary: Calls fail at this member through no fault of their clients. Run kvsh status.
              runbook: docs/alerts.md#kvdcallsfail
          - exp_labels: {job: etcd, namespace: full, severity: critical}
            exp_annotations:
              summary: Calls fail at this member through no fault of their clients. Run kvsh status.
              runbook: docs/alerts.md#kvdcallsfail

  # Few writes that all fail count; rare failures and a short outage do not.
  - interval: 1m
    input_series:
      - {series: 'kvd_server_failed_calls_total{job="kvd", instance="bad", type="Put"}', values: 0+2x60}
      - {series: 'etcd_server_request_duration_seconds_count{job="kvd", instance="bad", type="Range", success="true"}', values: 0+9000x60}
      - {series: 'kvd_server_failed_calls_total{job="kvd", instance="good", type="Put"}', values: 0+2x60}
      - {series: 'etcd_server_request_duration_seconds_count{job="kvd", instance="good", type="Put", success="true"}', values: 0+900x60}
      - {series: 'kvd_server_failed_calls_total{job="kvd", instance="good", type="Txn"}', values: 0x18 500x40}
      - {series: 'grpc_server_handled_total{job="kvd", instance="good", grpc_type="unary", grpc_service="etcdserverpb.KV", grpc_code="Unavailable"}', values: 0+9x60}
      - {series: 'grpc_server_handled_total{job="kvd", instance="good", grpc_type="unary", grpc_service="etcdserverpb.KV", grpc_code="OK"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdCallsFail
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: Calls fail at this member through no fault of their clients. Run kvsh status.
              runbook: docs/alerts.md#kvdcallsfail

  # Members of etcd.
  - interval: 1m
    input_series:
      - {series: 'grpc_server_handled_total{job="kvd", instance="bad", grpc_type="unary", grpc_service="etcdserverpb.KV", grpc_code="Unavailable"}', values: 0+9x60}
      - {series: 'grpc_server_handled_total{job="kvd", instance="bad", grpc_type="unary", grpc_service="etcdserverpb.KV", grpc_code="OK"}', values: 0x60}
      - {series: 'grpc_server_handled_total{job="kvd", instance="good", grpc_type="unary", grpc_service="etcdserverpb.KV", grpc_code="ResourceExhausted"}', values: 0+9x60}
      - {series: 'grpc_server_handled_total{job="kvd", instance="good", grpc_type="unary", grpc_service="etcdserverpb.KV", grpc_code="Unavailable"}', values: 0x60}
      - {series: 'grpc_server_handled_total{job="kvd", instance="good", grpc_type="unary", grpc_service="etcdserverpb.KV", grpc_code="OK"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdCallsFail
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: Calls fail at this member through no fault of their clients. Run kvsh status.
              runbook: docs/alerts.md#kvdcallsfail

  - interval: 1m
    input_series:
      - {series: 'etcd_server_proposals_pending{job="kvd", instance="bad"}', values: 1x60}
      - {series: 'etcd_server_proposals_applied_total{job="kvd", instance="bad"}', values: 7x60}
      - {series: 'etcd_server_proposals_pending{job="kvd", instance="good"}', values: 9x60}
      - {series: 'etcd_server_proposals_applied_total{job="kvd", instance="good"}', values: 0+1x60}
      - {series: 'etcd_server_proposals_pending{job="kvd", instance="new"}', values: 1x60}
      - {series: 'etcd_server_proposals_applied_total{job="kvd", instance="new"}', values: 0x60}
      - {series: 'kvd_server_learner_state{job="kvd", instance="new", state="joining"}', values: 1x60}
    alert_rule_test:
      - alertname: KvdWritesStall
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: Writes wait at this member, and it applies none. Check its disk.
              runbook: docs/alerts.md#kvdwritesstall

  - interval: 1m
    input_series:
      - {series: 'kvd_network_listener_full_seconds_total{job="kvd", instance="bad"}', values: 0+60x60}
      - {series: 'kvd_network_listener_full_seconds_total{job="kvd", instance="good"}', values: 0+1x60}
    alert_rule_test:
      - alertname: KvdPortFull
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: A port has no room for new connections. Find the client that holds them.
              runbook: docs/alerts.md#kvdportfull

  - interval: 1m
    input_series:
      - {series: 'kvd_client_capacity_refused_total{job="kvd", instance="bad", resource="leases"}', values: 0x15 1x45}
      - {series: 'kvd_client_capacity_refused_total{job="kvd", instance="good", resource="leases"}', values: 0x5 9x55}
    alert_rule_test:
      - alertname: KvdClientsRefused
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, resource: leases, severity: warning}
            exp_annotations:
              summary: Clients are refused for lack of room or time. kvsh status names one of them.
              runbook: docs/alerts.md#kvdclientsrefused

  - interval: 1m
    input_series:
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="pair", instance="a", resource="watchers"}', values: 60x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="pair", instance="a", resource="watchers"}', values: 100x60}
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="pair", instance="b", resource="watchers"}', values: 31x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="pair", instance="b", resource="watchers"}', values: 100x60}
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="pair", instance="c", resource="watchers"}', values: 0x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="pair", instance="c", resource="watchers"}', values: 100x60}
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="pair", instance="a", resource="streams"}', values: 80x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="pair", instance="a", resource="streams"}', values: 100x60}
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="pair", instance="b", resource="streams"}', values: 10x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="pair", instance="b", resource="streams"}', values: 100x60}
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="small", instance="a", resource="watchers"}', values: 30x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="small", instance="a", resource="watchers"}', values: 100x60}
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="small", instance="b", resource="watchers"}', values: 0x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="small", instance="b", resource="watchers"}', values: 20x60}
      - {series: 'kvd_client_capacity_used{job="kvd", namespace="sole", instance="a", resource="streams"}', values: 110x60}
      - {series: 'kvd_client_capacity_limit{job="kvd", namespace="sole", instance="a", resource="streams"}', values: 100x60}
    alert_rule_test:
      - alertname: KvdNoRoomForFailover
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, namespace: pair, instance: a, resource: watchers, severity: warning}
            exp_annotations:
              summary: This member has no room for the clients of a member that stops. Run kvsh status.
              runbook: docs/alerts.md#kvdnoroomforfailover
          - exp_labels: {job: kvd, namespace: pair, instance: b, resource: watchers, severity: warning}
            exp_annotations:
              summary: This member has no room for the clients of a member that stops. Run kvsh status.
              runbook: docs/alerts.md#kvdnoroomforfailover
          - exp_labels: {job: kvd, namespace: small, instance: b, resource: watchers, severity: warning}
            exp_annotations:
              summary: This member has no room for the clients of a member that stops. Run kvsh status.
              runbook: docs/alerts.md#kvdnoroomforfailover

  - interval: 1m
    input_series:
      - {series: 'kvd_tls_certificate_expiry_timestamp_seconds{job="kvd", instance="bad"}', values: 60x60}
      - {series: 'kvd_tls_certificate_expiry_timestamp_seconds{job="kvd", instance="good"}', values: 9000x60}
      - {series: 'kvd_tls_certificate_expiry_timestamp_seconds{job="kvd", instance="none"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdCertificateExpired
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, instance: bad, severity: critical}
            exp_annotations:
              summary: A certificate has expired, so new connections fail. Replace its files.
              runbook: docs/alerts.md#kvdcertificateexpired

  - interval: 1m
    input_series:
      - {series: 'kvd_prefix_quota_used{job="kvd", instance="m1", prefix="/near/", resource="bytes"}', values: 80x60}
      - {series: 'kvd_prefix_quota_limit{job="kvd", instance="m1", prefix="/near/", resource="bytes"}', values: 100x60}
      - {series: 'kvd_prefix_quota_used{job="kvd", instance="m2", prefix="/near/", resource="bytes"}', values: 80x60}
      - {series: 'kvd_prefix_quota_limit{job="kvd", instance="m2", prefix="/near/", resource="bytes"}', values: 100x60}
      - {series: 'kvd_prefix_quota_used{job="kvd", instance="m1", prefix="/near/", resource="keys"}', values: 900x60}
      - {series: 'kvd_prefix_quota_used{job="kvd", instance="m1", prefix="/good/", resource="keys"}', values: 79x60}
      - {series: 'kvd_prefix_quota_limit{job="kvd", instance="m1", prefix="/good/", resource="keys"}', values: 100x60}
      - {series: 'kvd_prefix_quota_used{job="kvd", instance="m1", prefix="/frozen/", resource="keys"}', values: 5x60}
      - {series: 'kvd_prefix_quota_limit{job="kvd", instance="m1", prefix="/frozen/", resource="keys"}', values: 0x60}
      - {series: 'kvd_prefix_quota_invalid_definitions{job="kvd", namespace="bad"}', values: 1x60}
      - {series: 'kvd_prefix_quota_invalid_definitions{job="kvd", namespace="good"}', values: 0x60}
    alert_rule_test:
      - alertname: KvdPrefixQuotaNearlyFull
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, prefix: /near/, resource: bytes, severity: warning}
            exp_annotations:
              summary: A prefix is near or at its quota. Delete keys there, or raise the quota.
              runbook: docs/alerts.md#kvdprefixquotanearlyfull
      - alertname: KvdPrefixQuotaInvalid
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: kvd, namespace: bad, severity: warning}
            exp_annotations:
              summary: A quota definition is invalid and ignored. Run kvsh quota list.
              runbook: docs/alerts.md#kvdprefixquotainvalid
