package kv.store.bolt;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;

/// Fills a new storage engine with the rows of a state, from an etcd database file or from another
/// member. Needs memory for one batch and one row. One thread.
///
/// The engine's consistent index is 0 until the last commit. If loading is interrupted, the
/// directory must be deleted, so the caller should rename it to its final name only afterwards.
public final class EngineLoader {

    /// The order in which tables are loaded, and sent to other members, so it must not change.
    /// Table `key` is last, because its index depends on the compaction that table `meta` names.
    public static final List<Table> ORDER = List.of(Table.ALARM, Table.AUTH, Table.AUTH_ROLES,
            Table.AUTH_USERS, Table.CLUSTER, Table.LEASE, Table.MEMBERS, Table.MEMBERS_REMOVED,
            Table.META, Table.KEY);

    private static final long MIN_BATCH_BYTES = 4L << 20;

    private final StorageEngine engine;
    private final RowSink observer;
    private final LongConsumer progress;
    private final ReusedValueBuffer values = new ReusedValueBuffer();
    private long batchBytes = MIN_BATCH_BYTES;
    private LoadBatch batch;
    private long loadedBytes;

    /// The content to load.
    ///
    /// @param left tables of the file that are not copied
    /// @param added additional rows, which replace those of the file with the same keys
    /// @param consistentIndex raft index of the loaded state
    public record Contents(Set<Table> left, List<Row> added, long consistentIndex) {

        /// Copies the collections, so that the record is immutable.
        public Contents {
            left = Set.copyOf(left);
            added = List.copyOf(added);
        }
    }

    /// A row that is added to the content of the file.
    ///
    /// @param table the table
    /// @param key the row's key
    /// @param value the row's value
    public record Row(Table table, byte[] key, byte[] value) {
    }

    /// Receives rows. A value that is only a part of its array is valid only during the call; other
    /// arrays never change.
    public interface RowSink {

        /// Called for each row; within a table in ascending order, and for table `key` last.
        void row(Table table, byte[] key, Slice value);
    }

    /// @param engine an empty engine, to which nothing else may write
    /// @param observer sees each row of the state, so that nobody has to read it back
    public EngineLoader(StorageEngine engine, RowSink observer) {
        this(engine, observer, unused -> { });
    }

    /// Creates a loader without an observer.
    public EngineLoader(StorageEngine engine) {
        this(engine, (table, key, value) -> { });
    }

    private EngineLoader(StorageEngine engine, RowSink observer, LongConsumer progress) {
        this.engine = engine;
        this.observer = observer;
        this.progress = progress;
        next(0);
    }

    /// Lets the batches take this much memory, if that is more than the usual 4 MiB. An engine
    /// writes its files between two commits, so larger batches need fewer syncs.
    public void allowBatchBytes(long bytes) {
        batchBytes = Math.max(MIN_BATCH_BYTES, bytes);
    }

    /// Loads the content and syncs the engine.
    ///
    /// @param engine an empty engine, to which nothing else may write
    /// @param progress receives the number of loaded bytes of keys and values, after each batch
    /// @throws BoltDamage if the file is damaged or is not an etcd database
    public static void load(
            BoltFile file, StorageEngine engine, Contents contents, LongConsumer progress) {
        load(file, new BoltRows(file), engine, contents, progress);
    }

    /// Like [#load(BoltFile, StorageEngine, Contents, LongConsumer)], with other rows in place of
    /// those in the file's tables.
    public static void load(BoltFile file, StorageReads rows, StorageEngine engine,
            Contents contents, LongConsumer progress) {
        new EngineLoader(engine, (table, key, value) -> { }, progress).load(file, rows, contents);
    }

    /// Loads the content of a file, and finishes.
    ///
    /// @throws BoltDamage if the file is damaged or is not an etcd database
    public void load(BoltFile file, Contents contents) {
        load(file, new BoltRows(file), contents);
    }

    private void load(BoltFile file, StorageReads rows, Contents contents) {
        Set<Table> copied = tables(file);
        copied.removeAll(contents.left());
        ORDER.stream().filter(copied::contains).forEach(table ->
                rows.scan(table, new byte[0], null, (key, value) -> {
                    row(table, key, value);
                    return true;
                }));
        finish(contents);
    }

    /// Loads a row whose arrays do not change afterwards.
    public void row(Table table, byte[] key, byte[] value) {
        row(table, key, Slice.of(value));
    }

    /// Checks and loads the next row of the state, as a [RowSink]. It takes whatever a store
    /// may hold, even an [invalid row][kv.store.schema.InvalidRow], so that members get snapshots.
    ///
    /// @throws IllegalArgumentException if a row of table `key` has an invalid key
    /// @throws java.io.UncheckedIOException if it has an invalid value
    public void row(Table table, byte[] key, Slice value) {
        if (table == Table.KEY) {
            if (!RevisionKey.valid(key) || RevisionKey.main(key) < 0) {
                throw new IllegalArgumentException("a key that is not a revision");
            }
            KeyValueCodec.readStored(value.array(), value.offset(), value.length());
        }
        observer.row(table, key, value);
        add(table, key, value);
    }

    /// Loads the additional rows, sets the consistent index and syncs the engine.
    public void finish(Contents contents) {
        contents.added().forEach(row -> add(row.table(), row.key(), Slice.of(row.value())));
        next(contents.consistentIndex());
        engine.sync();
    }

    /// Changes a filled engine as if it had been loaded with these contents, and syncs it.
    public static void amend(StorageEngine engine, Contents contents) {
        LoadBatch batch = new LoadBatch(engine.lastCommit().sequence() + 1);
        contents.left().forEach(table -> engine.scan(table, new byte[0], null, (key, value) -> {
            batch.delete(new Row(table, key, value));
            return true;
        }));
        contents.added().forEach(row -> batch.add(row.table(), row.key(), Slice.of(row.value())));
        batch.reach(contents.consistentIndex());
        engine.commit(batch);
        engine.sync();
    }

    private static Set<Table> tables(BoltFile file) {
        Set<Table> present = EnumSet.noneOf(Table.class);
        for (byte[] name : file.root().names()) {
            String bucket = new String(name, StandardCharsets.UTF_8);
            present.add(Table.ofBucket(bucket)
                    .orElseThrow(() -> file.damage(0, "a bucket unknown to etcd: " + bucket)));
        }
        if (!present.contains(Table.KEY) || !present.contains(Table.META)) {
            throw file.damage(0, "not an etcd database: bucket key or meta is missing");
        }
        return present;
    }

    private void add(Table table, byte[] key, Slice value) {
        if (batch.sizeBytes() >= batchBytes) {
            next(0);
        }
        batch.add(table, key, values.copy(value));
    }

    /// Commits the current batch and starts the next one.
    private void next(long consistentIndex) {
        if (batch != null) {
            batch.reach(consistentIndex);
            engine.commit(batch);
            values.clear();
            loadedBytes += batch.sizeBytes();
            progress.accept(loadedBytes);
        }
        batch = new LoadBatch(engine.lastCommit().sequence() + 1);
    }
}
