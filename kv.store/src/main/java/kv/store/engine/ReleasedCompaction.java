package kv.store.engine;

import java.util.OptionalLong;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.schema.MetaRows;

/// Knows the newest compaction whose space the storage engine has released. Confined to kvd-engine.
final class ReleasedCompaction {

    private final StorageEngine engine;
    private long finishedRevision;
    private long finishedSequence;
    private long releasedRevision = -1;

    /// An engine may still be releasing the space of the last compaction before its start.
    ReleasedCompaction(StorageEngine engine) {
        this.engine = engine;
        onFinished(MetaRows.revision(
                engine.get(Table.META, MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION)), -1));
    }

    /// Called when the engine's last commit has ended the compaction at this revision.
    void onFinished(long compactRevision) {
        finishedRevision = compactRevision;
        finishedSequence = engine.lastCommit().sequence();
    }

    /// Its compact revision, or -1; empty if the engine cannot tell.
    OptionalLong revision() {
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
