package kv.store.bolt;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;

/// Copies the content of an etcd database file into a new storage engine. Needs memory for a batch
/// of about 4 MiB and one row. One thread.
///
/// The engine's consistent index is 0 until the last commit. If loading is interrupted, the
/// directory must be deleted, so the caller should rename it to its final name only afterwards.
public final class EngineLoader {

    private static final long BATCH_BYTES = 4L << 20;

    private final StorageEngine engine;
    private final Contents contents;
    private final LongConsumer progress;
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

    private EngineLoader(StorageEngine engine, Contents contents, LongConsumer progress) {
        this.engine = engine;
        this.contents = contents;
        this.progress = progress;
        next(0);
    }

    /// Loads the content and syncs the engine.
    ///
    /// @param engine an empty engine, to which nothing else may write
    /// @param progress receives the number of loaded bytes of keys and values, after each batch
    /// @throws BoltDamage if the file is damaged or is not an etcd database
    public static void load(
            BoltFile file, StorageEngine engine, Contents contents, LongConsumer progress) {
        EngineLoader loader = new EngineLoader(engine, contents, progress);
        loader.buckets(file);
        contents.added().forEach(row -> loader.add(row.table(), row.key(), row.value()));
        loader.next(contents.consistentIndex());
        engine.sync();
    }

    /// Adds rows to a loaded engine, whose consistent index stays the same.
    public static void addRows(StorageEngine engine, List<Row> rows) {
        LoadBatch batch = new LoadBatch(engine.lastCommit().sequence() + 1);
        rows.forEach(batch::add);
        batch.reach(engine.lastCommit().consistentIndex());
        engine.commit(batch);
    }

    private void buckets(BoltFile file) {
        BoltBucket root = file.root();
        Set<Table> present = EnumSet.noneOf(Table.class);
        for (byte[] name : root.names()) {
            Table table = Table.ofBucket(new String(name, StandardCharsets.UTF_8))
                    .orElseThrow(() -> file.damage(0, "a bucket unknown to etcd: "
                            + new String(name, StandardCharsets.UTF_8)));
            present.add(table);
            if (!contents.left().contains(table)) {
                root.bucket(name).orElseThrow().forEach((key, value) -> row(table, key, value));
            }
        }
        if (!present.contains(Table.KEY) || !present.contains(Table.META)) {
            throw file.damage(0, "not an etcd database: bucket key or meta is missing");
        }
    }

    private boolean row(Table table, byte[] key, byte[] value) {
        if (table == Table.KEY) {
            if (!RevisionKey.valid(key)) {
                throw new IllegalArgumentException("a key that is not a revision");
            }
            KeyValueCodec.read(value, 0, value.length);
        }
        add(table, key, value);
        return true;
    }

    private void add(Table table, byte[] key, byte[] value) {
        if (batch.sizeBytes() >= BATCH_BYTES) {
            next(0);
        }
        batch.add(new Row(table, key, value));
    }

    /// Commits the current batch and starts the next one.
    private void next(long consistentIndex) {
        if (batch != null) {
            batch.reach(consistentIndex);
            engine.commit(batch);
            loadedBytes += batch.sizeBytes();
            progress.accept(loadedBytes);
        }
        batch = new LoadBatch(engine.lastCommit().sequence() + 1);
    }
}
