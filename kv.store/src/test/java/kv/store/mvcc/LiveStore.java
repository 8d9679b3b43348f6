package kv.store.mvcc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kv.api.KvException;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.file.CheckedFile;
import kv.store.file.DiskFiles;
import kv.store.restore.SavedIndex;

/// A store whose loops are run by the test, with a log that survives crashes. [#crash] drops
/// everything that the engine has not stored, reopens the store and replays the log.
final class LiveStore {

    private final MvccOptions options;
    private final List<Function<WriteTxn, Object>> log = new ArrayList<>();
    private HeapEngine engine = new HeapEngine(HeapState.EMPTY);
    private MvccStore store;

    LiveStore() {
        this(MvccOptions.defaults().withValueCacheBytes(1 << 20));
    }

    LiveStore(MvccOptions options) {
        this.options = options;
        store = MvccStore.open(engine, options, Headers.REVISION_ONLY);
    }

    MvccStore store() {
        return store;
    }

    ReadView view() {
        return store.view();
    }

    /// Applies one entry and publishes the result.
    ///
    /// @throws KvException the error response of the entry
    <T> T apply(Function<WriteTxn, T> entry) {
        log.add(entry::apply);
        try {
            return applyUnpublished(log.size(), entry);
        } finally {
            store.publish();
        }
    }

    private <T> T applyUnpublished(long index, Function<WriteTxn, T> entry) {
        while (store.backlogged()) {
            engineTurn();
        }
        WriteTxn txn = store.begin(index, 1);
        try {
            return entry.apply(txn);
        } finally {
            txn.end();
        }
    }

    int engineTurn() {
        return store.committer().doWork(log::size);
    }

    /// Commits all pending batches and completes all compactions.
    void settle() {
        store.seal();
        boolean busy = true;
        while (busy) {
            busy = store.compactSlice() | engineTurn() > 0;
        }
    }

    /// Takes a snapshot of the applied state.
    StateSnapshot snapshot() {
        CompletableFuture<StateSnapshot> taken = new CompletableFuture<>();
        store.orderSnapshot(taken::complete);
        while (!taken.isDone()) {
            engineTurn();
        }
        return taken.join();
    }

    /// Stops in an orderly way, even during a compaction, and starts with the saved index.
    void restart(Path directory) {
        store.seal();
        store.committer().finishBatches(log::size);
        CheckedFile file = new CheckedFile(DiskFiles.INSTANCE, directory.resolve("index"));
        try {
            store.checkpoint(engine -> "").orElseThrow().write(file, () -> false);
            crash(Optional.of(SavedIndex.read(file, engine, "", options.memory().plan())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What a crash would leave.
    HeapState engineState() {
        return engine.state();
    }

    void crash() {
        crash(Optional.empty());
    }

    void crash(Optional<SavedIndex> saved) {
        engine = new HeapEngine(engine.state());
        store = MvccStore.open(engine, saved, options, Headers.REVISION_ONLY);
        for (long index = store.appliedIndex() + 1; index <= log.size(); index++) {
            replay(index);
        }
        store.publish();
    }

    private void replay(long index) {
        try {
            applyUnpublished(index, log.get((int) index - 1));
        } catch (KvException e) {
            assert e.code().isPresent();
        }
    }
}
