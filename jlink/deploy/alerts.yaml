# Alert rules for Prometheus. They expect the members in the job "kvd", or in one with "etcd" in its
# name, and one cluster for each job and value of the label "namespace", if there is one.
# "runbook" names a section of the manual. Test: promtool test rules alerts.test.yaml
groups:
  - name: kvd
    rules:
      - alert: KvdMemberDown
        expr: up{job=~"kvd|.*etcd.*"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: A member does not respond. Its log and exit code say why.
          runbook: docs/alerts.md#kvdmemberdown

      # Learners and replicas have no vote. One that is down is known by its last sample. One that
      # joins has no sample yet, but a member that knows a leader shows that there is a quorum.
      - alert: KvdMajorityDown
        expr: |
          avg by (job, namespace) (up{job=~"kvd|.*etcd.*"}
            unless last_over_time(etcd_server_is_learner{job=~"kvd|.*etcd.*"}[1d]) == 1) <= 0.5
          unless on (job, namespace) etcd_server_has_leader == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Half of the members or more do not respond. See docs/recovery.md.
          runbook: docs/alerts.md#kvdmajoritydown

      # No job at all, or one of several. A job whose members are now in another was renamed.
      - alert: KvdJobVanished
        expr: |
          absent(up{job=~"kvd|.*etcd.*"})
          or on () (
            count by (job, namespace) (
              last_over_time(up{job=~"kvd|.*etcd.*"}[1h])
              unless on (namespace, instance) up{job=~"kvd|.*etcd.*"})
            unless on (job, namespace) up)
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: Prometheus finds no member, so no other alert can fire.
          runbook: docs/alerts.md#kvdjobvanished

      - alert: KvdAlarm
        expr: |
          max by (job, namespace, alarm_type) (
            etcd_debugging_server_alarms{job=~"kvd|.*etcd.*"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: An alarm makes the cluster refuse writes. kvsh status says how to end it.
          runbook: docs/alerts.md#kvdalarm

      # By type, so that many reads do not hide failing writes. etcd and earlier releases of kvd
      # have only gRPC's codes, of which clients can cause all but two. The last part finds a
      # NOSPACE that etcd's gauge has forgotten at a restart: no put succeeds, and unlike too large
      # requests, the refused ones fail in the log or meet a full quota.
      - alert: KvdCallsFail
        expr: |
          sum without (type) (
            rate(kvd_server_failed_calls_total{job=~"kvd|.*etcd.*"}[2m]) > 0
            unless rate(kvd_server_failed_calls_total[2m]) < ignoring (success)
              0.05 * rate(etcd_server_request_duration_seconds_count{success="true"}[2m]))
          or (
            sum without (grpc_code, grpc_method, grpc_service, grpc_type) (
              rate(grpc_server_handled_total{job=~"kvd|.*etcd.*", grpc_type="unary",
                grpc_service=~"etcdserverpb.(KV|Lease|Auth)", grpc_code=~"Unavailable|DataLoss"}[2m])
              > ignoring (grpc_code) group_left ()
                0.05 * rate(grpc_server_handled_total{job=~"kvd|.*etcd.*", grpc_code="OK"}[2m]))
            unless ignoring (type) kvd_server_failed_calls_total)
          or sum without (grpc_code, grpc_method, grpc_service, grpc_type) (
            rate(grpc_server_handled_total{job=~"kvd|.*etcd.*", grpc_method=~"Put|Txn",
              grpc_code="ResourceExhausted"}[2m]) > 0
            and on (job, namespace, instance) (
              rate(etcd_server_apply_duration_seconds_count{op=~"Put|Txn", success="false"}[2m]) > 0
              or etcd_mvcc_db_total_size_in_bytes > 0.9 * (etcd_server_quota_backend_bytes > 0))
            unless on (job, namespace, instance) (
              rate(etcd_mvcc_put_total[2m]) > 0 or kvd_data_limit_bytes))
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: Calls fail at this member through no fault of their clients. Run kvsh status.
          runbook: docs/alerts.md#kvdcallsfail

      # Calls that never end are not counted as failed. A member that joins waits for a write of
      # its own for as long as its snapshot takes.
      - alert: KvdWritesStall
        expr: |
          etcd_server_proposals_pending{job=~"kvd|.*etcd.*"} > 0
            and changes(etcd_server_proposals_applied_total[2m]) == 0
            unless ignoring (state) kvd_server_learner_state{state="joining"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Writes wait at this member, and it applies none. Check its disk.
          runbook: docs/alerts.md#kvdwritesstall

      - alert: KvdPortFull
        expr: rate(kvd_network_listener_full_seconds_total{job=~"kvd|.*etcd.*"}[2m]) > 0.5
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: A port has no room for new connections. Find the client that holds them.
          runbook: docs/alerts.md#kvdportfull

      - alert: KvdClientsRefused
        expr: increase(kvd_client_capacity_refused_total{job=~"kvd|.*etcd.*"}[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Clients are refused for lack of room or time. kvsh status names one of them.
          runbook: docs/alerts.md#kvdclientsrefused

      # Adds the clients of the busiest other member to each member's own. The second comparison
      # keeps the busiest member from being added to itself. One user gets nine tenths of a limit.
      - alert: KvdNoRoomForFailover
        expr: |
          0.9 * kvd_client_capacity_limit{job=~"kvd|.*etcd.*"} - kvd_client_capacity_used
            < on (job, namespace, resource) group_left ()
              max by (job, namespace, resource) (kvd_client_capacity_used)
          and 0.9 * kvd_client_capacity_limit < on (job, namespace, resource) group_left ()
            sum by (job, namespace, resource) (
              topk by (job, namespace, resource) (2, kvd_client_capacity_used))
          and on (job, namespace, resource)
            count by (job, namespace, resource) (kvd_client_capacity_used) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: This member has no room for the clients of a member that stops. Run kvsh status.
          runbook: docs/alerts.md#kvdnoroomforfailover

      - alert: KvdJoinStuck
        expr: kvd_server_learner_state{job=~"kvd|.*etcd.*", state="stuck"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A member has caught up, but gets no vote. kvsh status and its log say why.
          runbook: docs/alerts.md#kvdjoinstuck

      - alert: KvdJoinSlow
        expr: kvd_server_learner_state{job=~"kvd|.*etcd.*", state="joining"} == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: A member that joins has not caught up. kvsh status and its log show its lag.
          runbook: docs/alerts.md#kvdjoinslow

      - alert: KvdReplicaBehind
        expr: kvd_replica_lag_seconds{job=~"kvd|.*etcd.*"} > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: A replica may lack more than 30 s of writes, which a failover to it would lose.
          runbook: docs/alerts.md#kvdreplicabehind

      - alert: KvdNoLeader
        expr: etcd_server_has_leader{job=~"kvd|.*etcd.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A member has no leader. Check its connections to the others.
          runbook: docs/alerts.md#kvdnoleader

      - alert: KvdFrequentElections
        expr: increase(etcd_server_leader_changes_seen_total{job=~"kvd|.*etcd.*"}[15m]) > 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The leader changes often. Check disks, network and CPU limits.
          runbook: docs/alerts.md#kvdfrequentelections

      - alert: KvdFailingProposals
        expr: rate(etcd_server_proposals_failed_total{job=~"kvd|.*etcd.*"}[5m]) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Writes fail. Check the leader and the load.
          runbook: docs/alerts.md#kvdfailingproposals

      - alert: KvdSlowDisk
        expr: |
          histogram_quantile(0.99,
            rate(etcd_disk_wal_fsync_duration_seconds_bucket{job=~"kvd|.*etcd.*"}[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Syncs of the log are slow, and every write waits for one.
          runbook: docs/alerts.md#kvdslowdisk

      - alert: KvdStorageFailed
        expr: max_over_time(kvd_storage_failed{job=~"kvd|.*etcd.*"}[30m]) == 1
        labels: {severity: critical}
        annotations:
          summary: A member has stopped because its storage failed. See docs/recovery.md.
          runbook: docs/alerts.md#kvdstoragefailed

      - alert: KvdMemberLostEntries
        expr: increase(kvd_network_peer_log_losses_total{job=~"kvd|.*etcd.*"}[30m]) > 0
        labels: {severity: critical}
        annotations:
          summary: This leader ignores a member that has lost entries. Its log names it.
          runbook: docs/alerts.md#kvdmemberlostentries

      - alert: KvdQuotaNearlyFull
        expr: |
          etcd_mvcc_db_total_size_in_use_in_bytes{job=~"kvd|.*etcd.*"}
            / (etcd_server_quota_backend_bytes > 0) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A full voter stops all writes. Compact, or raise --quota-backend-bytes.
          runbook: docs/alerts.md#kvdquotanearlyfull

      # Replaces etcdExcessiveDatabaseGrowth. The mode space lets the data grow to 70 % of the quota
      # on purpose, and the files also contain deleted data that the quota does not count.
      - alert: KvdQuotaFillsFast
        expr: |
          predict_linear(etcd_mvcc_db_total_size_in_use_in_bytes{job=~"kvd|.*etcd.*"}[4h], 4 * 3600)
            > (etcd_server_quota_backend_bytes > 0)
          unless (etcd_mvcc_db_total_size_in_use_in_bytes / etcd_server_quota_backend_bytes < 0.75
            and ignoring (mode) kvd_auto_compaction_mode{mode="space"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: At this rate the quota is used up within four hours. Compact, or raise it.
          runbook: docs/alerts.md#kvdquotafillsfast

      - alert: KvdDataMemoryNearlyFull
        expr: kvd_data_needed_bytes{job=~"kvd|.*etcd.*"} / kvd_data_limit_bytes > 0.75
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A voter will refuse writes, a learner will stop. Add memory, or delete keys.
          runbook: docs/alerts.md#kvddatamemorynearlyfull

      - alert: KvdFewFileDescriptors
        expr: process_open_fds{job=~"kvd|.*etcd.*"} / process_max_fds > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Raise the limit for open files.
          runbook: docs/alerts.md#kvdfewfiledescriptors

      - alert: KvdCertificateExpires
        expr: |
          (kvd_tls_certificate_expiry_timestamp_seconds{job=~"kvd|.*etcd.*"} > 0)
            - time() < 7 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A certificate expires within a week. Replace its files.
          runbook: docs/alerts.md#kvdcertificateexpires

      # A port that has an authority, but no certificate, reports 0.
      - alert: KvdCertificateExpired
        expr: kvd_tls_certificate_expiry_timestamp_seconds{job=~"kvd|.*etcd.*"} > 0 < time()
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A certificate has expired, so new connections fail. Replace its files.
          runbook: docs/alerts.md#kvdcertificateexpired

      # A port that requires no certificate reports 0. Copying the files to all members takes time.
      - alert: KvdTrustDiffers
        expr: |
          max by (job, namespace, port) (kvd_tls_trust_digest{job=~"kvd|.*etcd.*"})
            != min by (job, namespace, port) (kvd_tls_trust_digest{job=~"kvd|.*etcd.*"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Members have different CAs or revocation lists. Run kvsh status as root.
          runbook: docs/alerts.md#kvdtrustdiffers

      - alert: KvdRevocationsLost
        expr: kvd_tls_lost_revocations{job=~"kvd|.*etcd.*"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Revocations have disappeared. Install the newest revocation list.
          runbook: docs/alerts.md#kvdrevocationslost

      - alert: KvdPeerConnectionsFail
        expr: kvd_network_peer_connection_faults{job=~"kvd|.*etcd.*"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: New connections between members fail. Do not restart them; kvsh status says why.
          runbook: docs/alerts.md#kvdpeerconnectionsfail

      - alert: KvdBackupBehind
        # Over all members and a minute, so that an election does not restart the five minutes.
        expr: >-
          max without (instance, pod) (max_over_time(kvd_backup_age_seconds{job=~"kvd|.*etcd.*"}[1m])
          - kvd_backup_max_lag_seconds) > 60
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The backup is behind. kvsh status and the leader's log tell why.
          runbook: docs/alerts.md#kvdbackupbehind

      - alert: KvdNoBackupWriter
        # The only replica of an etcd cluster leaves no series when it is down.
        expr: >-
          max without (instance, pod) (kvd_backup_writing{job=~"kvd|.*etcd.*"}
          or (0 * last_over_time(kvd_backup_writing{job=~"kvd|.*etcd.*"}[1d])
          and on (job, instance) up == 0)) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No member writes the backup. Give all kvd members --backup-url.
          runbook: docs/alerts.md#kvdnobackupwriter

      - alert: KvdBackupFailing
        expr: max without (instance, pod) (increase(kvd_backup_failures_total{job=~"kvd|.*etcd.*"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A step of the backup keeps failing. kvsh status and the leader's log tell why.
          runbook: docs/alerts.md#kvdbackupfailing

      - alert: KvdBackupCleanupFailing
        expr: max without (instance, pod) (max_over_time(kvd_backup_cleanup_failing{job=~"kvd|.*etcd.*"}[5m])) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Expired pieces of the backup are not deleted. Restores are not affected.
          runbook: docs/alerts.md#kvdbackupcleanupfailing

      - alert: KvdBackupNotChecked
        # The leader reads the backup twice in each interval, and needs over an hour for a day's log.
        expr: >-
          time() - max without (instance, pod) (
          max_over_time(kvd_backup_checked_timestamp_seconds{job=~"kvd|.*etcd.*"}[5m]))
          > 2 * max without (instance, pod) (kvd_backup_snapshot_interval_seconds)
        for: 3h
        labels: {severity: warning}
        annotations:
          summary: The backup was not read back for two snapshot intervals. Run kvd backup verify.
          runbook: docs/alerts.md#kvdbackupnotchecked

      - alert: KvdBackupSnapshotOld
        # An idle cluster needs no new snapshot.
        expr: >-
          time() - max without (instance, pod) (
          max_over_time(kvd_backup_snapshot_timestamp_seconds{job=~"kvd|.*etcd.*"}[5m]))
          > 2 * max without (instance, pod) (kvd_backup_snapshot_interval_seconds)
          and max without (instance, pod) (changes(kvd_backup_revision[30m])) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The newest snapshot of the backup is older than two intervals. kvsh status tells why.
          runbook: docs/alerts.md#kvdbackupsnapshotold

      - alert: KvdBackupGap
        # A member may find a gap before its first scrape.
        expr: >-
          kvd_backup_gaps_total{job=~"kvd|.*etcd.*"} > 0
          unless kvd_backup_gaps_total == kvd_backup_gaps_total offset 1h
        labels: {severity: warning}
        annotations:
          summary: The backup had a gap. Read the member's log, and run kvd backup verify.
          runbook: docs/alerts.md#kvdbackupgap

      - alert: KvdMemberDataDiffers
        expr: kvd_members_with_different_data{job=~"kvd|.*etcd.*"} > 0
        labels: {severity: critical}
        annotations:
          summary: A member's data differs from that of the others. kvsh status names it.
          runbook: docs/alerts.md#kvdmemberdatadiffers

      - alert: KvdMemberKeysDiffer
        # Both sides report a difference, so one alert stands for the cluster.
        expr: max by (job, namespace) (kvd_peers_with_different_keys{job=~"kvd|.*etcd.*"}) > 0
        labels: {severity: critical}
        annotations:
          summary: Members have different data. Copy all data directories before you replace a member.
          runbook: docs/alerts.md#kvdmemberkeysdiffer

      - alert: KvdDataContradicted
        # Unlike the leader's count, this outlasts a restart of the member.
        expr: kvd_data_contradicted{job=~"kvd|.*etcd.*"} == 1
        labels: {severity: critical}
        annotations:
          summary: A majority has other data than this member, so it serves no data. Replace it.
          runbook: docs/alerts.md#kvddatacontradicted

      - alert: KvdDiskTooSmall
        expr: kvd_storage_missing_bytes{job=~"kvd|.*etcd.*"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The storage engine lacks room to free deleted data. Enlarge the disk.
          runbook: docs/alerts.md#kvddisktoosmall

      - alert: KvdLogDamaged
        expr: kvd_log_damaged{job=~"kvd|.*etcd.*"} == 1
        labels: {severity: warning}
        annotations:
          summary: The log of this member is damaged, so it may not start again. Replace it.
          runbook: docs/alerts.md#kvdlogdamaged

      - alert: KvdPrefixQuotaNearlyFull
        # One alert for each prefix, not for each member. A limit of 0 freezes a prefix on purpose.
        expr: |
          max by (job, namespace, prefix, resource) (
            kvd_prefix_quota_used{job=~"kvd|.*etcd.*"} / (kvd_prefix_quota_limit > 0)) >= 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A prefix is near or at its quota. Delete keys there, or raise the quota.
          runbook: docs/alerts.md#kvdprefixquotanearlyfull

      - alert: KvdPrefixQuotaInvalid
        expr: max by (job, namespace) (kvd_prefix_quota_invalid_definitions{job=~"kvd|.*etcd.*"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A quota definition is invalid and ignored. Run kvsh quota list.
          runbook: docs/alerts.md#kvdprefixquotainvalid
