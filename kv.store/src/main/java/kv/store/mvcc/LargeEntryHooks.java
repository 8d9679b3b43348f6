package kv.store.mvcc;

import java.util.function.BooleanSupplier;

/// The store's operations that a log entry with very many changes needs while it is applied.
interface LargeEntryHooks {

    /// Rebuilds the published read view on the current batches, at the same revision. The old view
    /// would keep batches in memory that have been committed meanwhile.
    void renewView();

    /// Blocks until the thread kvd-engine has made the condition true.
    void awaitEngine(BooleanSupplier condition);
}
