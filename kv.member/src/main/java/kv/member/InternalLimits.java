package kv.member;

import kv.raft.model.RaftConfig;
import kv.store.memory.MemoryPlan;
import kv.store.memory.Share;
import kv.store.wal.WalDirectory;

/// Internal size limits that have no flag. Simulations lower them, so that full log segments, reads
/// of old log entries from disk, and full messages occur early.
///
/// @param segmentBytes size of a log segment
/// @param tailBytes size of the applied log entries that are kept in memory
/// @param valueCacheBytes size of the cache for values, outside of the heap
/// @param consensus limits of the raft core
public record InternalLimits(
        long segmentBytes, long tailBytes, long valueCacheBytes, RaftConfig.Limits consensus) {

    /// The limits of a server.
    public static InternalLimits of(MemoryPlan plan) {
        return new InternalLimits(WalDirectory.SEGMENT_BYTES,
                Math.min(4L << 20, plan.bytes(Share.LOG) / 4), plan.bytes(Share.VALUE_CACHE),
                RaftConfig.Limits.DEFAULT);
    }
}
