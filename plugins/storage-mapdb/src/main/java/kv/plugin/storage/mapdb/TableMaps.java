package kv.plugin.storage.mapdb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import org.mapdb.BTreeMap;
import org.mapdb.Serializer;
import org.mapdb.StoreDirect;
import org.mapdb.serializer.GroupSerializer;
import org.mapdb.volume.VolumeFactory;

/// A MapDB store with the ten tables. Each table is a tree that maps a key to the record with its
/// value. Two records with fixed numbers contain the commit point and the root records of the
/// trees.
///
/// Changed only by the engine's thread. An instance over a [ReadVolume] may be read by any thread.
final class TableMaps implements StorageReads, WriteBatch.Visitor {

    static final GroupSerializer<byte[]> KEYS = Serializer.BYTE_ARRAY;
    static final GroupSerializer<Long> RECORDS = Serializer.RECID;

    private static final long POINT_RECORD = 1;
    private static final long CATALOG_RECORD = 2;
    private static final int NODE_KEYS = 32;
    private static final int MOST_DELETED_AT_ONCE = 10_000;
    private static final Serializer<byte[]> RECORD = Serializer.BYTE_ARRAY_NOSIZE;

    private final StoreDirect store;
    private final Map<Table, BTreeMap<byte[], Long>> tables = new EnumMap<>(Table.class);
    /// The keys that the current batch has deleted one by one.
    private final Map<Table, List<byte[]>> deleted = new EnumMap<>(Table.class);

    private TableMaps(StoreDirect store) {
        this.store = store;
    }

    /// Creates empty tables on an empty volume.
    static TableMaps create(PageVolume volume) {
        TableMaps maps = new TableMaps(store(volume, false));
        maps.require(maps.store.put(encode(CommitPoint.NONE), RECORD), POINT_RECORD);
        maps.require(maps.store.put(new byte[0], RECORD), CATALOG_RECORD);
        StringBuilder catalog = new StringBuilder();
        for (Table table : Table.values()) {
            long root = BTreeMap.Companion.putEmptyRoot$mapdb(maps.store, KEYS, RECORDS);
            catalog.append(table.bucket()).append(' ').append(root).append('\n');
            maps.tables.put(table, maps.tree(root));
        }
        byte[] bytes = catalog.toString().getBytes(StandardCharsets.US_ASCII);
        maps.store.update(CATALOG_RECORD, bytes, RECORD);
        return maps;
    }

    /// Opens the tables of an existing store.
    static TableMaps open(PageVolume volume) {
        TableMaps maps = new TableMaps(store(volume, true));
        byte[] catalog = maps.store.get(CATALOG_RECORD, RECORD);
        Map<String, Long> roots = new HashMap<>();
        for (String line : new String(catalog, StandardCharsets.US_ASCII).split("\n")) {
            String[] entry = line.split(" ");
            roots.put(entry[0], Long.parseLong(entry[1]));
        }
        for (Table table : Table.values()) {
            maps.tables.put(table, maps.tree(roots.get(table.bucket())));
        }
        maps.require(maps.tables.size(), roots.size());
        return maps;
    }

    private static StoreDirect store(PageVolume volume, boolean exists) {
        // MapDB's checksums and locks are turned off, because the pages have their own checksums,
        // and only one thread writes.
        return StoreDirect.Companion.make(null, VolumeFactory.wrap(volume, exists), 0,
                volume.isReadOnly(), false, 0, 1 << 20, 0, false, false, false, false, false);
    }

    private BTreeMap<byte[], Long> tree(long root) {
        return new BTreeMap<>(
                KEYS, RECORDS, root, store, true, NODE_KEYS, KEYS, false, 0, true, null);
    }

    CommitPoint point() {
        ByteBuffer point = ByteBuffer.wrap(store.get(POINT_RECORD, RECORD));
        return new CommitPoint(point.getLong(), point.getLong());
    }

    void point(CommitPoint point) {
        store.update(POINT_RECORD, encode(point), RECORD);
    }

    /// Applies the changes of a batch.
    void apply(WriteBatch batch) {
        batch.forEach(this);
        deleted.forEach(this::mergeNodes);
        deleted.clear();
    }

    private void mergeNodes(Table table, List<byte[]> deletedKeys) {
        new NodeMerger(store, tables.get(table).getRootRecidRecid()).mergeAround(deletedKeys);
    }

    /// Number of free bytes in the store.
    long freeBytes() {
        return store.getFreeSize();
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        Long value = tables.get(table).get(key);
        return value == null ? null : store.get(value, StoredValue.SERIALIZER);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        Iterator<Map.Entry<byte[], Long>> rows =
                tables.get(table).entryIterator(from, true, to, false);
        boolean more = true;
        while (more && rows.hasNext()) {
            Map.Entry<byte[], Long> row = rows.next();
            more = visitor.row(row.getKey(), store.get(row.getValue(), StoredValue.SERIALIZER));
        }
    }

    @Override
    public void put(Table table, Slice key, Slice value) {
        put(table, key.toBytes(), value.toBytes());
    }

    /// Sets a row. Does not change the arrays.
    void put(Table table, byte[] key, byte[] value) {
        drop(tables.get(table).put(key, store.put(value, StoredValue.SERIALIZER)));
    }

    @Override
    public void delete(Table table, Slice key) {
        byte[] bytes = key.toBytes();
        drop(tables.get(table).remove(bytes));
        deleted.computeIfAbsent(table, _ -> new ArrayList<>()).add(bytes);
    }

    @Override
    public void deleteRange(Table table, Slice from, Slice to) {
        BTreeMap<byte[], Long> tree = tables.get(table);
        byte[] end = to.toBytes();
        byte[][] keys = firstKeys(tree, from.toBytes(), end);
        while (keys.length > 0) {
            for (byte[] key : keys) {
                drop(tree.remove(key));
            }
            mergeNodes(table, Arrays.asList(keys));
            keys = firstKeys(tree, keys[keys.length - 1], end);
        }
    }

    private void drop(Long record) {
        if (record != null) {
            store.delete(record, StoredValue.SERIALIZER);
        }
    }

    private static byte[][] firstKeys(BTreeMap<byte[], Long> tree, byte[] from, byte[] to) {
        byte[][] keys = new byte[MOST_DELETED_AT_ONCE][];
        int found = 0;
        Iterator<byte[]> rest = tree.keyIterator(from, true, to, false);
        while (found < keys.length && rest.hasNext()) {
            keys[found++] = rest.next();
        }
        return Arrays.copyOf(keys, found);
    }

    private void require(long found, long expected) {
        if (found != expected) {
            throw new DamagedStorage("the table catalog is invalid: found " + found
                    + " instead of " + expected, null);
        }
    }

    private static byte[] encode(CommitPoint point) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(point.sequence())
                .putLong(point.consistentIndex())
                .array();
    }
}
