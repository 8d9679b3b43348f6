package kv.member;

import java.util.Map;
import kv.member.loop.Stopwatch;

/// Creates the histograms for the durations of disk operations, with etcd's names and buckets.
///
/// @param world provides the clock and the metric registry
record MemberTimes(MemberEnvironment world) {

    Stopwatch logWrites() {
        return stopwatch("etcd_disk_wal_write_duration_seconds",
                "The latency distributions of write called by WAL.", 0.001, 14);
    }

    Stopwatch logSyncs() {
        return stopwatch("etcd_disk_wal_fsync_duration_seconds",
                "The latency distributions of fsync called by WAL.", 0.001, 14);
    }

    Stopwatch commits() {
        return stopwatch("etcd_disk_backend_commit_duration_seconds",
                "The latency distributions of commit called by backend.", 0.001, 14);
    }

    Stopwatch defragmentations() {
        return stopwatch("etcd_disk_backend_defrag_duration_seconds",
                "The latency distribution of backend defragmentation.", 0.1, 13);
    }

    Stopwatch snapshots() {
        return stopwatch("etcd_disk_backend_snapshot_duration_seconds",
                "The latency distribution of backend snapshots.", 0.01, 17);
    }

    Stopwatch hashes() {
        return stopwatch("etcd_mvcc_hash_duration_seconds",
                "The latency distribution of storage hash operation.", 0.01, 15);
    }

    Stopwatch keyHashes() {
        return stopwatch("etcd_mvcc_hash_rev_duration_seconds",
                "The latency distribution of storage hash by revision operation.", 0.01, 15);
    }

    private Stopwatch stopwatch(String name, String help, double first, int buckets) {
        return new Stopwatch(world.clock(), world.metrics().histogram(
                name, help, Map.of(), MemberMetrics.exponential(first, buckets)));
    }
}
