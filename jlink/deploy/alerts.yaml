# Alert rules for Prometheus. They expect the members in the job "kvd", and one cluster for each
# value of the label "namespace", if there is one. Test: promtool test rules alerts.test.yaml
groups:
  - name: kvd
    rules:
      - alert: KvdMemberDown
        expr: up{job="kvd"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: A member does not respond. Its log and exit code say why.

      # Learners and replicas have no vote. One that is down is known by its last sample.
      - alert: KvdMajorityDown
        expr: |
          avg by (job, namespace) (up{job="kvd"}
            unless last_over_time(etcd_server_is_learner{job="kvd"}[1d]) == 1) <= 0.5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Half of the members or more do not respond. See docs/recovery.md.

      - alert: KvdJoinStuck
        expr: kvd_server_learner_state{job="kvd", state="stuck"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A member has caught up, but gets no vote. kvsh status and its log say why.

      - alert: KvdJoinSlow
        expr: kvd_server_learner_state{job="kvd", state="joining"} == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: A member that joins has not caught up. kvsh status and its log show its lag.

      - alert: KvdNoLeader
        expr: etcd_server_has_leader{job="kvd"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A member has no leader. Check its connections to the others.

      - alert: KvdFrequentElections
        expr: increase(etcd_server_leader_changes_seen_total{job="kvd"}[15m]) > 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The leader changes often. Check disks, network and CPU limits.

      - alert: KvdFailingProposals
        expr: rate(etcd_server_proposals_failed_total{job="kvd"}[5m]) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Writes fail. Check the leader and the load.

      - alert: KvdSlowDisk
        expr: |
          histogram_quantile(0.99,
            rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="kvd"}[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Syncs of the log are slow, and every write waits for one.

      - alert: KvdStorageFailed
        expr: max_over_time(kvd_storage_failed{job="kvd"}[30m]) == 1
        labels: {severity: critical}
        annotations:
          summary: A member has stopped because its storage failed. See docs/recovery.md.

      - alert: KvdMemberLostEntries
        expr: increase(kvd_network_peer_log_losses_total{job="kvd"}[30m]) > 0
        labels: {severity: critical}
        annotations:
          summary: This leader ignores a member that has lost entries. Its log names it.

      - alert: KvdQuotaNearlyFull
        expr: |
          etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd"}
            / (etcd_server_quota_backend_bytes > 0) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Writes will be refused. Compact, or raise --quota-backend-bytes.

      # Replaces etcdExcessiveDatabaseGrowth. The mode space lets the data grow to 70 % of the quota
      # on purpose, and the files also contain deleted data that the quota does not count.
      - alert: KvdQuotaFillsFast
        expr: |
          predict_linear(etcd_mvcc_db_total_size_in_use_in_bytes{job="kvd"}[4h], 4 * 3600)
            > (etcd_server_quota_backend_bytes > 0)
          unless (etcd_mvcc_db_total_size_in_use_in_bytes / etcd_server_quota_backend_bytes < 0.75
            and ignoring (mode) kvd_auto_compaction_mode{mode="space"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: At this rate the quota is used up within four hours. Compact, or raise it.

      - alert: KvdDataMemoryNearlyFull
        expr: kvd_data_needed_bytes{job="kvd"} / kvd_data_limit_bytes > 0.75
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Writes will be refused. Delete keys and compact, or add memory.

      - alert: KvdFewFileDescriptors
        expr: process_open_fds{job="kvd"} / process_max_fds > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Raise the limit for open files.

      - alert: KvdCertificateExpires
        expr: kvd_tls_certificate_expiry_timestamp_seconds{job="kvd"} - time() < 7 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A certificate expires within a week. Replace its files.

      - alert: KvdPeerConnectionsFail
        expr: kvd_network_peer_connection_faults{job="kvd"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: New connections between members fail. Do not restart them; kvsh status says why.

      - alert: KvdBackupBehind
        # Over all members and a minute, so that an election does not restart the five minutes.
        expr: >-
          max without (instance, pod) (max_over_time(kvd_backup_age_seconds{job="kvd"}[1m])
          - kvd_backup_max_lag_seconds) > 60
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The backup is behind. kvsh status and the leader's log tell why.

      - alert: KvdNoBackupWriter
        expr: max without (instance, pod) (kvd_backup_writing{job="kvd"}) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No member writes the backup. The leader needs kvd and --backup-url.

      - alert: KvdBackupFailing
        expr: max without (instance, pod) (increase(kvd_backup_failures_total{job="kvd"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A step of the backup keeps failing. kvsh status and the leader's log tell why.

      - alert: KvdBackupNotChecked
        # The leader reads the backup twice in each interval, and needs over an hour for a day's log.
        expr: >-
          time() - max without (instance, pod) (
          max_over_time(kvd_backup_checked_timestamp_seconds{job="kvd"}[5m]))
          > 2 * max without (instance, pod) (kvd_backup_snapshot_interval_seconds)
        for: 3h
        labels: {severity: warning}
        annotations:
          summary: The backup was not read back for two snapshot intervals. Run kvd backup verify.

      - alert: KvdBackupSnapshotOld
        # An idle cluster needs no new snapshot.
        expr: >-
          time() - max without (instance, pod) (
          max_over_time(kvd_backup_snapshot_timestamp_seconds{job="kvd"}[5m]))
          > 2 * max without (instance, pod) (kvd_backup_snapshot_interval_seconds)
          and max without (instance, pod) (changes(kvd_backup_revision[30m])) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The newest snapshot of the backup is older than two intervals. kvsh status tells why.

      - alert: KvdBackupGap
        # A member may find a gap before its first scrape.
        expr: >-
          kvd_backup_gaps_total{job="kvd"} > 0
          unless kvd_backup_gaps_total == kvd_backup_gaps_total offset 1h
        labels: {severity: warning}
        annotations:
          summary: The backup had a gap. Read the member's log, and run kvd backup verify.

      - alert: KvdMemberDataDiffers
        expr: kvd_members_with_different_data{job="kvd"} > 0
        labels: {severity: critical}
        annotations:
          summary: A member's data differs from that of the others. kvsh status names it.

      - alert: KvdDataContradicted
        # Unlike the leader's count, this outlasts a restart of the member.
        expr: kvd_data_contradicted{job="kvd"} == 1
        labels: {severity: critical}
        annotations:
          summary: A majority has other data than this member, so it sends no snapshot. Replace it.

      - alert: KvdDiskTooSmall
        expr: kvd_storage_missing_bytes{job="kvd"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The storage engine lacks room to free deleted data. Enlarge the disk.

      - alert: KvdLogDamaged
        expr: kvd_log_damaged{job="kvd"} == 1
        labels: {severity: warning}
        annotations:
          summary: The log of this member is damaged, so it may not start again. Replace it.
