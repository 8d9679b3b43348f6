package kv.store.mvcc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;
import kv.store.file.CheckedFile;
import kv.store.index.IndexRoot;
import kv.store.restore.SavedIndex;
import kv.store.restore.SavedIndexOrigin;
import kv.store.rows.RowCount;

/// A published state of the store whose key index is to be saved to a file. It keeps no read view,
/// because under writes that would hold a second copy of the index. Immutable; any thread, except
/// where a method says otherwise.
public final class IndexCheckpoint {

    private final EngineState state;
    private final SavedIndexOrigin origin;

    IndexCheckpoint(EngineState state, ReadView view, String owner) {
        this.state = state;
        origin = new SavedIndexOrigin(
                owner, view.appliedIndex(), view.term(), view.revision(), view.compactRevision());
    }

    /// Identifies the state by its owner, log position and revisions.
    public SavedIndexOrigin origin() {
        return origin;
    }

    /// The number and size of all rows committed to the engine since it was opened. Called on
    /// kvd-engine.
    public RowCount committedRows() {
        return state.keys().batches.committedRows();
    }

    /// Whether the engine is known to keep this state in a power failure.
    public boolean isSynced() {
        return state.committer().syncedIndex() >= origin.appliedIndex();
    }

    /// Syncs the engine, without releasing any of the write-ahead log. Called on kvd-engine.
    public void sync() {
        state.engine().sync();
    }

    /// Whether the engine has committed this state. The engine must still be open.
    public boolean isCommitted() {
        return state.engine().lastCommit().consistentIndex() >= origin.appliedIndex();
    }

    /// Whether a snapshot has replaced the state. Its engine may then be closed.
    public boolean isReplaced() {
        return state.keys().pins.retired();
    }

    /// Writes the [SavedIndex] of a state that is [#isCommitted]. Later compactions wait meanwhile.
    ///
    /// @param canceled polled during the write; true aborts it
    /// @return false if it was canceled, or a compaction or a snapshot has removed the state
    public boolean write(CheckedFile file, BooleanSupplier canceled) throws IOException {
        if (!state.keys().pins.pin(origin.compactRevision())) {
            return false;
        }
        try {
            SavedIndex.write(file, origin, state.engine(), () -> newestTree(canceled));
            return true;
        } catch (IOException failed) {
            if (canceled.getAsBoolean() || isReplaced()) {
                return false;
            }
            throw failed;
        } finally {
            state.keys().pins.unpin(origin.compactRevision());
        }
    }

    private IndexRoot newestTree(BooleanSupplier canceled) {
        return state.keys().index.published()
                .filter(root -> !canceled.getAsBoolean() && !isReplaced())
                .orElseThrow(() -> new UncheckedIOException(new IOException("canceled")));
    }
}
