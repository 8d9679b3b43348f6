package kv.api.spi.storage;

import java.util.List;
import java.util.OptionalLong;

/// An ordered byte map with ten tables.
///
/// - [#commit], [#sync], [#snapshot] and [#close] are called by one thread at a time
///   (`kvd-engine`). Reads come from any thread, also during a commit. [#defragment] may be called
///   from any thread, one call at a time.
/// - A commit is atomic: after a crash, the engine contains either the complete batch or nothing of
///   it.
/// - Reads that start after [#commit] has returned see the batch. Reads during a commit may see the
///   old or the new state.
/// - Commits up to the one that [#sync] has returned survive a power failure if the engine is
///   [Capability#DURABLE].
/// - After a [StorageException] the instance is unusable: every further call throws. The exception
///   is a [#defragment] that could not write its files, for example because the disk is full; the
///   engine then remains usable.
/// - Using a closed engine throws [IllegalStateException] and never crashes the process. Closing
///   waits for running reads and invalidates open snapshots. Closing again does nothing.
/// - Damaged data is never returned. The message of a [StorageException] has the path of the
///   damaged file, or at least the directory if a write or a sync has failed. Damage is reported
///   as [DamagedStorage]; other failures keep the system's error as their cause or in their text.
public interface StorageEngine extends StorageReads, AutoCloseable {

    /// The latest commit; after opening, the last one found on disk.
    CommitPoint lastCommit();

    /// Applies the batch atomically. The result is visible but not yet durable.
    ///
    /// @param batch may be empty; a value may be empty too, or have many megabytes
    /// @throws IllegalArgumentException if its sequence is not one more than that of [#lastCommit]
    /// @throws StorageException if it fails; the instance is then unusable
    void commit(WriteBatch batch);

    /// Makes all previous commits durable.
    ///
    /// @return the latest commit that survives a power failure; [CommitPoint#NONE] for an engine
    ///         that is not durable
    CommitPoint sync();

    /// Returns the row's value if no disk access is needed, otherwise null. An engine may also
    /// return null without looking, as the default does. Safe on event loops.
    default byte[] getIfCached(Table table, byte[] key) {
        return null;
    }

    /// Returns the values of several rows in the order of their keys in `keys`, with null for a row
    /// that does not exist. Each may be from another commit. The default reads one after the other;
    /// an engine that would wait for its disk each time should read several at once.
    default List<byte[]> getAll(Table table, List<byte[]> keys) {
        return keys.stream().map(key -> get(table, key)).toList();
    }

    /// Called between the parts of a client's large list, on a thread that may wait. If the rows
    /// have come from the disk, an engine may read its files in advance. The default does nothing.
    ///
    /// @param listBytes the size of the whole list, which may be an estimate
    default void readAhead(long listBytes) {
        // an engine without files has nothing to read
    }

    /// Creates a snapshot of the last commit.
    StorageSnapshot snapshot();

    /// The sizes of the data on disk. The server's quota limits the size in use, so even an
    /// estimate must follow the rows: after a sync and a defragmentation it is between half and
    /// four times the size of values that cannot be compressed.
    Sizes sizes();

    /// Estimates how much of the size in use belongs to the rows with `from <= key < to`, which are
    /// synced. An engine that compresses should override it, because the quota exempts some rows.
    /// Called like [#commit], also on a read-only engine; it may read the rows.
    ///
    /// @return empty if the engine cannot tell, as by default. The server then takes their length
    default OptionalLong inUseBytes(Table table, byte[] from, byte[] to) {
        return OptionalLong.empty();
    }

    /// The sequence of the newest commit whose deletions have had their whole effect on the size in
    /// use; negative if there is none yet. It must reach a synced commit without further calls,
    /// once no older snapshot is open. Automatic compaction waits for it before it judges what it
    /// has freed. Any thread; must not wait for the disk.
    ///
    /// @return empty if the engine cannot tell, as by default. The server then waits for a minute
    default OptionalLong releasedSequence() {
        return OptionalLong.empty();
    }

    /// The deleted data that still takes disk space, and whether the disk has the room to free it.
    /// It may be as old as the last sync. Any thread; must not wait for the disk. The default
    /// reports none.
    default Garbage garbage() {
        return Garbage.NONE;
    }

    /// Asks the engine to keep [Sizes#totalBytes] below this size by freeing its garbage earlier,
    /// as far as that is cheap enough. It is only a hint: no commit may fail because of it. Any
    /// thread; must not wait for the disk. The default ignores it.
    ///
    /// @param totalBytes [Long#MAX_VALUE] for no target, as after opening
    default void setTargetSize(long totalBytes) {
    }

    /// The memory that the engine uses now, for metrics. Any thread; must not wait for the disk.
    /// The default reports none.
    default Memory memory() {
        return new Memory(0, 0);
    }

    /// Releases unused disk space and returns when it is done. An engine that cannot do this in
    /// parallel delays commits and syncs. [#close] interrupts it.
    ///
    /// @throws StorageException if it fails. If only the new files could not be written, the engine
    ///         remains usable and later calls succeed
    void defragment();

    /// Reads and checks all data, as far as the engine can.
    ///
    /// @throws StorageException describes the first damage found
    void verify();

    /// Like [#verify()], and reports after each step how far it is. The default takes one step.
    ///
    /// @throws StorageException describes the first damage found
    default void verify(Progress progress) {
        verify();
        progress.reached(1, 1);
    }

    @Override
    void close();

    /// Receives the progress of a verification, on the thread that verifies.
    interface Progress {

        /// The engine chooses the unit. `done` never decreases, and equals `total` in the last call
        /// of a complete verification.
        ///
        /// @param total positive, and the same in all calls
        /// @return false to end the verification early
        boolean reached(long done, long total);
    }

    /// The sizes of an engine's data on disk.
    ///
    /// @param totalBytes allocated bytes
    /// @param inUseBytes the part that contains live rows; an estimate unless the engine has
    ///         [Capability#EXACT_SIZES]
    record Sizes(long totalBytes, long inUseBytes) {
    }

    /// Deleted data on disk. The server warns while free space is missing.
    ///
    /// @param bytes the part of [Sizes#totalBytes] that waits to be freed
    /// @param missingBytes the free space that the disk lacks for freeing it as usual; 0 if none
    record Garbage(long bytes, long missingBytes) {

        /// Nothing waits, and nothing is missing.
        public static final Garbage NONE = new Garbage(0, 0);
    }

    /// The memory that an engine uses.
    ///
    /// @param cacheBytes for what it has read from its files
    /// @param writeBytes for writes that are not yet in files
    record Memory(long cacheBytes, long writeBytes) {
    }
}
