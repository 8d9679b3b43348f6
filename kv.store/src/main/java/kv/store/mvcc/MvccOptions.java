package kv.store.mvcc;

import java.util.concurrent.TimeUnit;
import kv.store.engine.CompactionTimes;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.rows.PendingBatches.SealLimits;

/// Settings of the store, which are not replicated.
///
/// @param minLeaseTtlSeconds shortest lease that is granted. It follows from the election timeout
///        and affects how entries are applied, so all members should have the same timeout.
/// @param valueCacheBytes memory for values outside the heap
/// @param maxRequestBytes request size limit, from which the size of range stream chunks follows
/// @param sealLimits age and size at which applied changes are passed to the storage engine
/// @param compactionBatchRows rows that a compaction step hashes or deletes
/// @param watchRingBytes memory for the newest events, from which watchers catch up
/// @param compactionTimes receives the duration of compaction steps
/// @param memory the memory of the member
public record MvccOptions(long minLeaseTtlSeconds, long valueCacheBytes, int maxRequestBytes,
        SealLimits sealLimits, int compactionBatchRows, long watchRingBytes,
        CompactionTimes compactionTimes, MemberMemory memory) {

    /// Creates options for a store that has the JVM to itself and does not time compactions.
    public MvccOptions(long minLeaseTtlSeconds, long valueCacheBytes, int maxRequestBytes,
            SealLimits sealLimits, int compactionBatchRows, long watchRingBytes) {
        this(minLeaseTtlSeconds, valueCacheBytes, maxRequestBytes, sealLimits, compactionBatchRows,
                watchRingBytes, CompactionTimes.NONE, MemberMemory.ofProcess());
    }

    /// Creates the default options for a store that has the JVM to itself.
    public static MvccOptions defaults() {
        return defaults(MemberMemory.ofProcess());
    }

    /// Creates the default options. Where etcd has such a default, it is the same.
    public static MvccOptions defaults(MemberMemory memory) {
        long batchBytes = batchBytes(memory.plan());
        return new MvccOptions(2, memory.plannedBytes(MemoryShare.VALUE_CACHE), 1_572_864,
                new SealLimits(TimeUnit.MILLISECONDS.toNanos(100), 10_000, batchBytes), 1000,
                Math.min(16L << 20, memory.plannedBytes(MemoryShare.EVENTS) / 4),
                CompactionTimes.NONE, memory);
    }

    /// The size of a batch: one is open, two wait for the engine, and the engine copies one.
    public static long batchBytes(MemoryPlan plan) {
        return plan.bytes(MemoryShare.BATCHES) / 4;
    }

    /// Returns these options with another size of a batch.
    public MvccOptions withBatchBytes(long sizeBytes) {
        return new MvccOptions(minLeaseTtlSeconds, valueCacheBytes, maxRequestBytes,
                new SealLimits(sealLimits.ageNs(), sealLimits.operations(), sizeBytes),
                compactionBatchRows, watchRingBytes, compactionTimes, memory);
    }

    /// Returns these options with another minimum lease duration.
    public MvccOptions withMinLeaseTtlSeconds(long seconds) {
        return new MvccOptions(
                seconds, valueCacheBytes, maxRequestBytes, sealLimits, compactionBatchRows,
                watchRingBytes, compactionTimes, memory);
    }

    /// Returns these options with another size of the value cache.
    public MvccOptions withValueCacheBytes(long sizeBytes) {
        return new MvccOptions(
                minLeaseTtlSeconds, sizeBytes, maxRequestBytes, sealLimits, compactionBatchRows,
                watchRingBytes, compactionTimes, memory);
    }

    /// Returns these options with other batch sizes for the engine.
    ///
    /// @param commitNs longest time between two commits
    /// @param operations number of changes that triggers an earlier commit
    /// @param compactionRows rows that a compaction step hashes or deletes
    public MvccOptions withBatches(long commitNs, int operations, int compactionRows) {
        return new MvccOptions(minLeaseTtlSeconds, valueCacheBytes, maxRequestBytes,
                new SealLimits(commitNs, operations, sealLimits.sizeBytes()), compactionRows,
                watchRingBytes, compactionTimes, memory);
    }

    /// Returns these options with another limit for requests.
    public MvccOptions withMaxRequestBytes(int sizeBytes) {
        return new MvccOptions(
                minLeaseTtlSeconds, valueCacheBytes, sizeBytes, sealLimits, compactionBatchRows,
                watchRingBytes, compactionTimes, memory);
    }

    /// Returns these options with another size of the event ring.
    public MvccOptions withWatchRingBytes(long sizeBytes) {
        return new MvccOptions(
                minLeaseTtlSeconds, valueCacheBytes, maxRequestBytes, sealLimits,
                compactionBatchRows, sizeBytes, compactionTimes, memory);
    }

    /// Returns these options with a receiver of compaction durations.
    public MvccOptions withCompactionTimes(CompactionTimes times) {
        return new MvccOptions(
                minLeaseTtlSeconds, valueCacheBytes, maxRequestBytes, sealLimits,
                compactionBatchRows, watchRingBytes, times, memory);
    }
}
