package kv.api.spi.storage;

/// Ordered changes that are applied atomically. The engine reads them only during
/// [StorageEngine#commit] and must not keep references to the buffers.
public interface WriteBatch {

    /// The number of this batch: one more than the engine's last one.
    long sequence();

    /// The index of the last Raft entry that the batch includes. The engine stores it with the
    /// batch.
    long consistentIndex();

    /// Total bytes of keys and values.
    long sizeBytes();

    /// Calls `visitor` for every change, in order.
    void forEach(Visitor visitor);

    /// Receives the changes. The slices are only valid during the call.
    interface Visitor {

        /// Sets a row. Keys of [Table#KEY] arrive in ascending order, each higher than all that
        /// the table contains.
        void put(Table table, Slice key, Slice value);

        /// Deletes a row. Does nothing if it does not exist.
        void delete(Table table, Slice key);

        /// Deletes every row in `[from, to)`.
        void deleteRange(Table table, Slice from, Slice to);
    }
}
