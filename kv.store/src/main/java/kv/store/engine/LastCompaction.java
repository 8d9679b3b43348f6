package kv.store.engine;

import java.util.OptionalLong;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.schema.MetaRows;

/// Tracks the newest finished compaction until the storage engine has released its space. Confined
/// to kvd-engine.
final class LastCompaction {

    private final StorageEngine engine;
    /// The summary of the finished compaction; null once [#takeSummary] has returned it.
    private CompactionPass.Summary summary;
    private long finishedRevision;
    private long finishedSequence;
    private long releasedRevision = -1;

    /// Starts from the last compaction that the engine has stored, because the engine may still be
    /// releasing its space after a restart.
    LastCompaction(StorageEngine engine) {
        this.engine = engine;
        finishedRevision = MetaRows.revision(
                engine.get(Table.META, MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION)), -1);
        finishedSequence = engine.lastCommit().sequence();
    }

    /// Called when the engine's last commit has ended a compaction.
    void onFinished(CompactionPass.Summary finished) {
        summary = finished;
        finishedRevision = finished.revision();
        finishedSequence = engine.lastCommit().sequence();
    }

    CompactionPass.Summary takeSummary() {
        CompactionPass.Summary taken = summary;
        summary = null;
        return taken;
    }

    /// See [EngineCommitter#releasedRevision()].
    OptionalLong releasedRevision() {
        OptionalLong sequence = engine.releasedSequence();
        if (sequence.isEmpty()) {
            return OptionalLong.empty();
        }
        if (sequence.getAsLong() >= finishedSequence) {
            releasedRevision = finishedRevision;
        }
        return OptionalLong.of(releasedRevision);
    }
}
