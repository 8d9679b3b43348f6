package kv.member;

import kv.raft.model.RaftConfig;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccOptions;
import kv.store.wal.WalDirectory;

/// Internal size limits that have no flag. Simulations lower them, so that full log segments, reads
/// of old log entries from disk, full messages and revisions in parts occur early.
///
/// @param segmentBytes size of a log segment
/// @param tailBytes size of the applied log entries that are kept in memory
/// @param backlogBytes size of all log entries in memory, above which committed ones are removed
///     before they are applied
/// @param valueCacheBytes size of the cache for values, outside of the heap
/// @param batchBytes size of the applied changes that go to the storage engine in one commit
/// @param unsavedBytes the key index is not saved to spare a start the reading of fewer bytes
/// @param consensus limits of the raft core
public record InternalLimits(long segmentBytes, long tailBytes, long backlogBytes,
        long valueCacheBytes, long batchBytes, long unsavedBytes, RaftConfig.Limits consensus) {

    private static final long MAX_TAIL_BYTES = 4L << 20;
    private static final long UNSAVED_BYTES = 64L << 20;
    /// The proposals of this many members fit into a leader's log before they are committed.
    private static final int PROPOSING_MEMBERS = 5;

    /// The limits of a server.
    public static InternalLimits of(MemoryPlan plan) {
        long log = plan.bytes(MemoryShare.LOG);
        long proposals = plan.bytes(MemoryShare.PROPOSALS);
        RaftConfig.Limits etcd = RaftConfig.Limits.DEFAULT;
        // The entries of this member's proposals are in memory anyway.
        return new InternalLimits(WalDirectory.SEGMENT_BYTES, Math.min(MAX_TAIL_BYTES, log / 4),
                log / 2 + proposals, plan.bytes(MemoryShare.VALUE_CACHE),
                MvccOptions.batchBytes(plan), UNSAVED_BYTES,
                new RaftConfig.Limits(etcd.messageBytes(), etcd.inflightMessages(), linkBytes(plan),
                        etcd.applyingBytes(), PROPOSING_MEMBERS * proposals));
    }

    /// The size of the entries that may be on their way from or to one other member.
    public static long linkBytes(MemoryPlan plan) {
        return Math.max(2 * RaftConfig.Limits.DEFAULT.messageBytes(),
                plan.bytes(MemoryShare.LOG) / 4);
    }
}
