package kv.store.bolt;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;

/// Reads the rows of a bbolt file that a [BoltStream] has produced, strictly sequentially. So the
/// file may come compressed or over the network, and needs no copy on disk. One thread.
///
/// It relies on the order in which the stream writes: all pages of one table and then those of the
/// next, with the table's root last. The names of the tables only follow their pages, so the file
/// is read twice. Files of etcd have another order, and need a [BoltFile].
public final class BoltStreamReader {

    private final Path name;
    private final Source source;
    /// The tables that have pages of their own, by the number of their last page.
    private final NavigableMap<Long, Table> tablesByRoot = new TreeMap<>();
    /// The small tables, whose only page is part of the root bucket.
    private final Map<Table, Page> inlineTables = new EnumMap<>(Table.class);

    /// Supplies the bytes of the database file; called once for each pass.
    @FunctionalInterface
    public interface Source {

        /// Writes the whole file to the stream.
        void copyTo(OutputStream out) throws IOException;
    }

    private BoltStreamReader(Path name, Source source) {
        this.name = name;
        this.source = source;
    }

    /// Makes the first pass over the file, which finds its tables.
    ///
    /// @param name the file's name in error messages
    /// @throws BoltDamage if the file is damaged or has an unknown table
    public static BoltStreamReader open(Path name, Source source) throws IOException {
        var reader = new BoltStreamReader(name, source);
        reader.readLeaves((leaf, unused) -> {
            for (int i = 0; i < leaf.count() && leaf.bucket(i); i++) {
                reader.addTable(leaf, i);
            }
        });
        return reader;
    }

    private void readLeaves(ObjLongConsumer<Page> leaves) throws IOException {
        var splitter = new PageSplitter(name, (page, id) -> {
            if (page.leaf() && page.count() > 0) {
                leaves.accept(page, id);
            }
        });
        source.copyTo(splitter);
        splitter.requireComplete();
    }

    private void addTable(Page leaf, int i) {
        byte[] key = leaf.key(i);
        String bucket = new String(key, StandardCharsets.UTF_8);
        Table table = Table.ofBucket(bucket)
                .orElseThrow(() -> leaf.damage(i, key, "a bucket unknown to etcd: " + bucket));
        byte[] value = leaf.value(i);
        if (value.length == PageLayout.BUCKET_HEADER) {
            tablesByRoot.put(LittleEndian.from(value, 0).getLong(0), table);
        } else if (value.length >= PageLayout.BUCKET_HEADER + PageLayout.HEADER) {
            inlineTables.put(table, new Page(name, leaf.valueOffset(i) + PageLayout.BUCKET_HEADER,
                    LittleEndian.from(value, PageLayout.BUCKET_HEADER)));
        } else {
            throw leaf.damage(i, key, "a bucket of " + value.length + " bytes");
        }
    }

    /// Makes the second pass over the file, and passes each row to the sink. The rows of each table
    /// ascend, but the tables are not in the order of [EngineLoader#ORDER].
    ///
    /// @param sink may throw [UncheckedIOException] or [IllegalArgumentException] for an invalid
    ///     row
    /// @throws BoltDamage if the file is damaged or the sink rejects a row
    public void readRows(EngineLoader.RowSink sink) throws IOException {
        Map<Table, byte[]> lastKeys = new EnumMap<>(Table.class);
        inlineTables.forEach((table, leaf) -> readLeaf(table, leaf, lastKeys, sink));
        readLeaves((leaf, id) -> {
            if (!leaf.bucket(0)) {
                Map.Entry<Long, Table> root = tablesByRoot.ceilingEntry(id);
                if (root == null) {
                    throw leaf.damage(0, leaf.key(0), "a row outside of all tables");
                }
                readLeaf(root.getValue(), leaf, lastKeys, sink);
            }
        });
    }

    private static void readLeaf(
            Table table, Page leaf, Map<Table, byte[]> lastKeys, EngineLoader.RowSink sink) {
        for (int i = 0; i < leaf.count(); i++) {
            byte[] key = leaf.key(i);
            byte[] last = lastKeys.put(table, key);
            if (last != null && Arrays.compareUnsigned(last, key) >= 0) {
                throw leaf.damage(i, key, "a key that is not greater than the previous one");
            }
            try {
                sink.row(table, key, Slice.of(leaf.value(i)));
            } catch (UncheckedIOException | IllegalArgumentException unreadable) {
                throw leaf.damage(i, key, unreadable.getMessage());
            }
        }
    }
}
