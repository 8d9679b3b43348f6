package kv.store.mvcc;

import java.util.function.BooleanSupplier;

/// What an entry with very many changes needs from the store while it is applied.
interface LongEntry {

    /// Moves the published view to the current batches, at the revision that it has.
    /// Otherwise it would keep batches in memory that are committed meanwhile.
    void renewView();

    /// Returns when kvd-engine has made a condition true.
    void awaitEngine(BooleanSupplier condition);
}
