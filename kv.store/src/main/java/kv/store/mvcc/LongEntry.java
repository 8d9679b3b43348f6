package kv.store.mvcc;

import java.util.function.BooleanSupplier;

/// What an entry with very many changes needs from the store while it is applied.
interface LongEntry {

    /// Moves the published view to the current index and batches, at the revision that it has.
    /// Otherwise it would keep everything in memory that the entry replaces.
    void renewView();

    /// Returns when kvd-engine has made a condition true.
    void awaitEngine(BooleanSupplier condition);
}
