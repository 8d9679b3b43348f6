package kv.member;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageException;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.LatencyBySuccess;
import kv.member.loop.Stopwatch;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.member.storage.snapshot.SnapshotInstall;
import kv.store.file.BrokenStore;
import kv.store.lease.Lessor;
import kv.store.range.InconsistentStore;
import kv.store.watch.WatchCounts;

/// The metrics of a member's state and loops, under etcd's names. Counters and gauges are read
/// when the metrics are requested.
final class MemberMetrics {

    private MemberMetrics() {
    }

    /// Registers the metrics of the loops and the store.
    static void bind(MetricRegistry registry, MemberState state, MemberLoops loops) {
        gauge(registry, "etcd_server_has_leader",
                "Whether or not a leader exists. 1 is existence, 0 is not.",
                () -> flag(loops.reportedView().hasLeader()));
        gauge(registry, "etcd_server_is_leader",
                "Whether or not this member is a leader. 1 if is, 0 otherwise.",
                () -> flag(loops.raft().view().leads()));
        gauge(registry, "etcd_server_proposals_committed_total",
                "The total number of consensus proposals committed.",
                () -> loops.raft().commitIndex());
        gauge(registry, "etcd_server_proposals_applied_total",
                "The total number of consensus proposals applied.",
                () -> state.store().view().appliedIndex());
        gauge(registry, "etcd_server_proposals_pending",
                "The current number of pending proposals to commit.",
                () -> state.proposalRegistry().size());
        counter(registry, "etcd_server_leader_changes_seen_total",
                "The number of leader changes seen.", () -> loops.raft().state().leaderChanges());
        counter(registry, "etcd_server_proposals_failed_total",
                "The total number of failed proposals seen.",
                () -> loops.raft().state().proposalsFailed());
        counter(registry, "kvd_proposals_repeated_total",
                "The total number of proposals that were lost with a leader and queued again.",
                () -> loops.raft().state().proposalsRepeated());
        for (WriteAdmission.Reason reason : WriteAdmission.Reason.values()) {
            registry.counter("kvd_proposals_refused_total",
                    "The total number of writes that were refused in an overload.",
                    Map.of("reason", reason.name().toLowerCase(Locale.ROOT)),
                    () -> state.proposalRegistry().admission().refusalCount(reason));
        }
        counter(registry, "etcd_server_slow_read_indexes_total",
                "The total number of pending read indexes not in sync with leader's or timed out "
                        + "read index requests.", () -> loops.raft().state().readsAskedAgain());
        counter(registry, "etcd_server_read_indexes_failed_total",
                "The total number of failed read indexes seen.",
                () -> loops.raft().state().readsFailed());
        counter(registry, "etcd_server_heartbeat_send_failures_total",
                "The total number of leader heartbeat send failures (likely overloaded from slow "
                        + "disk).", () -> loops.raft().state().heartbeatsLate());
        registry.gauge("etcd_server_id", "Server or member ID in hexadecimal format.",
                Map.of("server_id", Long.toHexString(state.id())), () -> 1);
        gauge(registry, "etcd_debugging_auth_revision", "The current revision of auth store.",
                () -> state.store().view().users().revision());
        alarms(registry, state);
        store(registry, state, loops);
        watch(registry, state.store().watch().counts());
    }

    private static void alarms(MetricRegistry registry, MemberState state) {
        AlarmMetrics alarms = new AlarmMetrics(
                registry, id -> state.cluster().membership().wasRemoved(id));
        state.alarms().onChange(alarms::onAlarmChange);
        state.cluster().listen(changed -> alarms.removeFormerMembers());
    }

    /// Registers the metric that tells whether the engine or the log has stopped the member.
    static void bind(MetricRegistry registry, CompletableFuture<Throwable> failure) {
        gauge(registry, "kvd_storage_failed",
                "1 if the member is stopping because its data is damaged or its disk has failed.",
                () -> flag(switch (failure.getNow(null)) {
                    case StorageException error -> true;
                    case BrokenStore store -> true;
                    case InconsistentStore inconsistentStore -> true;
                    case null, default -> false;
                }));
    }

    /// Registers the metrics of received snapshots.
    static void bind(MetricRegistry registry, SnapshotInstall install) {
        gauge(registry, "etcd_server_snapshot_apply_in_progress_total",
                "1 if the server is applying the incoming snapshot. 0 if none.",
                () -> flag(install.applying()));
    }

    private static void store(
            MetricRegistry registry, MemberState state, MemberLoops loops) {
        gauge(registry, "etcd_disk_wal_write_bytes_total",
                "Total number of bytes written in WAL.", () -> loops.wal().writtenBytes());
        gauge(registry, "etcd_mvcc_db_total_size_in_bytes",
                "Total size of the underlying database physically allocated in bytes.",
                () -> loops.engine().sizes().totalBytes());
        gauge(registry, "etcd_mvcc_db_total_size_in_use_in_bytes",
                "Total size of the underlying database logically in use in bytes.",
                () -> loops.engine().sizes().inUseBytes());
        gauge(registry, "kvd_snapshot_estimated_size_bytes",
                "The estimated size of a snapshot file, and so of etcd's database with this data.",
                () -> state.store().snapshotBytes());
        gauge(registry, "etcd_mvcc_db_open_read_transactions",
                "The number of currently open read transactions", () -> state.store().openReads());
        gauge(registry, "etcd_debugging_mvcc_keys_total", "Total number of keys.",
                () -> state.store().view().keyCount());
        gauge(registry, "etcd_debugging_mvcc_current_revision",
                "The current revision of store.", () -> state.store().view().revision());
        gauge(registry, "etcd_debugging_mvcc_compact_revision",
                "The revision of the last compaction in store.",
                () -> state.store().view().compactRevision());
    }

    /// Registers the metrics of leases.
    static void bind(MetricRegistry registry, Lessor lessor, LeaseLoop leases) {
        counter(registry, "etcd_debugging_lease_granted_total",
                "The total number of granted leases.", lessor::grantedTotal);
        counter(registry, "etcd_debugging_lease_revoked_total",
                "The total number of revoked leases.", lessor::revokedTotal);
        counter(registry, "etcd_debugging_lease_renewed_total",
                "The number of renewed leases seen by the leader.", leases::renewedTotal);
        counter(registry, "etcd_debugging_server_lease_expired_total",
                "The total number of expired leases.", leases::expiredTotal);
        gauge(registry, "kvd_leases", "The number of leases.", lessor::count);
    }

    /// The histogram of granted lease times. Updated at each grant.
    static MetricRegistry.Histogram grantedSeconds(MetricRegistry registry) {
        return registry.histogram("etcd_debugging_lease_ttl_total",
                "Bucketed histogram of lease TTLs.", Map.of(),
                LatencyBySuccess.doublingBuckets(1, 24));
    }

    private static void watch(MetricRegistry registry, WatchCounts counts) {
        gauge(registry, "etcd_debugging_mvcc_watch_stream_total",
                "Total number of watch streams.", counts::streams);
        gauge(registry, "etcd_debugging_mvcc_watcher_total", "Total number of watchers.",
                counts::watchers);
        gauge(registry, "etcd_debugging_mvcc_slow_watcher_total",
                "Total number of unsynced slow watchers.", counts::slowWatchers);
        counter(registry, "etcd_debugging_mvcc_events_total",
                "Total number of events sent by this member.", counts::events);
        gauge(registry, "etcd_debugging_mvcc_pending_events_total",
                "Total number of pending events to be sent.", counts::pendingEvents);
    }

    private static void gauge(
            MetricRegistry registry, String name, String help, DoubleSupplier value) {
        registry.gauge(name, help, Map.of(), value);
    }

    private static void counter(
            MetricRegistry registry, String name, String help, DoubleSupplier value) {
        registry.counter(name, help, Map.of(), value);
    }

    private static double flag(boolean set) {
        return set ? 1 : 0;
    }

    static Stopwatch logWrites(MemberEnvironment world) {
        return stopwatch(world, "etcd_disk_wal_write_duration_seconds",
                "The latency distributions of write called by WAL.", 0.001, 14);
    }

    static Stopwatch logSyncs(MemberEnvironment world) {
        return stopwatch(world, "etcd_disk_wal_fsync_duration_seconds",
                "The latency distributions of fsync called by WAL.", 0.001, 14);
    }

    static Stopwatch commits(MemberEnvironment world) {
        return stopwatch(world, "etcd_disk_backend_commit_duration_seconds",
                "The latency distributions of commit called by backend.", 0.001, 14);
    }

    static Stopwatch defragmentations(MemberEnvironment world) {
        return stopwatch(world, "etcd_disk_backend_defrag_duration_seconds",
                "The latency distribution of backend defragmentation.", 0.1, 13);
    }

    static Stopwatch snapshots(MemberEnvironment world) {
        return stopwatch(world, "etcd_disk_backend_snapshot_duration_seconds",
                "The latency distribution of backend snapshots.", 0.01, 17);
    }

    static Stopwatch hashes(MemberEnvironment world) {
        return stopwatch(world, "etcd_mvcc_hash_duration_seconds",
                "The latency distribution of storage hash operation.", 0.01, 15);
    }

    static Stopwatch keyHashes(MemberEnvironment world) {
        return stopwatch(world, "etcd_mvcc_hash_rev_duration_seconds",
                "The latency distribution of storage hash by revision operation.", 0.01, 15);
    }

    private static Stopwatch stopwatch(
            MemberEnvironment world, String name, String help, double first, int buckets) {
        return new Stopwatch(world.clock(), world.metrics().histogram(
                name, help, Map.of(), LatencyBySuccess.doublingBuckets(first, buckets)));
    }
}
