package kv.member.consensus.apply;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.text.SizeText;
import kv.member.log.Log;
import kv.member.loop.Stopwatch;
import kv.store.engine.CompactionPass;
import kv.store.engine.EngineCommitter;

/// Measures commits, compactions and defragmentations of the storage engine. Allows one
/// defragmentation at a time.
public final class EngineMeter {

    private static final Log LOG = Log.of(EngineMeter.class);

    private static final long NONE = Long.MIN_VALUE;

    private final Stopwatch commits;
    private final Stopwatch defragmentations;
    private final MetricRegistry.Gauge defragmenting;
    private final EngineGarbageMonitor garbage;
    private long compactionNs = NONE;

    /// @param commits measures the turns of kvd-engine that have changed the engine
    /// @param defragmentations measures defragmentations
    public EngineMeter(MetricRegistry metrics, Stopwatch commits, Stopwatch defragmentations) {
        this.commits = commits;
        this.defragmentations = defragmentations;
        defragmenting = metrics.gauge("etcd_disk_defrag_inflight", "Whether or not defrag is active"
                + " on the member. 1 means active, 0 means not.", Map.of());
        garbage = new EngineGarbageMonitor(metrics);
    }

    EngineGarbageMonitor garbage() {
        return garbage;
    }

    long start() {
        return commits.start();
    }

    void committed(long startNs) {
        commits.stop(startNs);
    }

    /// Logs a compaction that has finished, with etcd's message. Called after each turn of
    /// kvd-engine.
    ///
    /// @param startNs start of the turn
    /// @return whether a compaction has finished
    boolean compacted(EngineCommitter committer, long startNs) {
        CompactionPass.Summary finished = committer.takeFinished();
        if (finished != null) {
            long tookNs = commits.start() - (compactionNs == NONE ? startNs : compactionNs);
            log(finished, tookNs, committer.engine().sizes());
            compactionNs = NONE;
        } else if (compactionNs == NONE && committer.compacting()) {
            compactionNs = startNs;
        }
        return finished != null;
    }

    private static void log(
            CompactionPass.Summary finished, long tookNs, StorageEngine.Sizes sizes) {
        List<Object> fields = new ArrayList<>(List.of(
                "compact-revision", finished.revision(),
                "took", Duration.ofNanos(tookNs),
                "number-of-keys-compacted", finished.deletedRows()));
        finished.hash().ifPresent(
                hash -> Collections.addAll(fields, "hash", Integer.toUnsignedLong(hash)));
        Collections.addAll(fields,
                "current-db-size-bytes", sizes.totalBytes(),
                "current-db-size", SizeText.of(sizes.totalBytes()),
                "current-db-size-in-use-bytes", sizes.inUseBytes(),
                "current-db-size-in-use", SizeText.of(sizes.inUseBytes()));
        LOG.info("finished scheduled compaction", fields.toArray());
    }

    /// Defragments the engine. Returns early if the engine is closed or replaced by a snapshot in
    /// the meantime.
    ///
    /// @throws KvException if the defragmentation failed; the engine remains usable
    synchronized void defragment(StorageEngine engine) {
        long startNs = defragmentations.start();
        defragmenting.set(1);
        try {
            engine.defragment();
            defragmentations.stop(startNs);
        } catch (IllegalStateException closed) {
            LOG.info("defragmentation ended early because the engine was closed",
                    "reason", closed.getMessage());
        } catch (StorageException failure) {
            engine.lastCommit(); // throws if the engine cannot go on
            LOG.warn("failed to defragment", "error", failure.getMessage());
            throw new KvException(StatusCode.UNKNOWN, failure.getMessage());
        } finally {
            defragmenting.set(0);
        }
    }
}
