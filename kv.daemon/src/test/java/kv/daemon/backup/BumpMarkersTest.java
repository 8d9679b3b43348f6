package kv.daemon.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.bolt.EngineLoader.Row;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.api.Test;

class BumpMarkersTest {

    private static final Stamp LIVE = new Stamp(2, 2, 1, 0);

    private final List<Row> rows = new ArrayList<>();
    private final StorageReads state = new StorageReads() {
        @Override
        public byte[] get(Table table, byte[] key) {
            return null;
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            rows.stream().filter(row -> row.table() == table)
                    .forEach(row -> visitor.row(row.key(), row.value()));
        }
    };

    @Test
    void marksEachPrefixOfAPluginOnce() {
        List.of("a", "a_kvd/b/c", "_kvd/d", "_kvd/quotas/e/").forEach(key -> add(key, LIVE));
        assertEquals(List.of(), bumpTo(100));
        List.of("_kvd/y/a/b", "_kvd/x/a", "_kvd/y/c").forEach(key -> add(key, LIVE));
        var stamp = new Stamp(200, 200, 1, 0);
        assertEquals(List.of("1 _kvd/x/bumped " + stamp, "2 _kvd/y/bumped " + stamp), bumpTo(200));
    }

    @Test
    void aLaterBumpChangesTheMarkerAsAPutWould() {
        add("_kvd/x/a", LIVE);
        bumpTo(100);
        add("_kvd/x/b", LIVE);
        assertEquals(List.of("1 _kvd/x/bumped " + new Stamp(100, 200, 2, 0)), bumpTo(200));
        add("_kvd/x/bumped", Stamp.TOMBSTONE);
        assertEquals(List.of("1 _kvd/x/bumped " + new Stamp(300, 300, 1, 0)), bumpTo(300));
    }

    private void add(String key, Stamp stamp) {
        rows.add(new Row(Table.KEY, RevisionKey.of(2, rows.size()), KeyValueCodec.encode(
                key.getBytes(StandardCharsets.UTF_8), stamp, ByteString.EMPTY)));
    }

    private List<String> bumpTo(long revision) {
        List<Row> added = RestoredRows.bumpedTo(state, revision);
        rows.addAll(added);
        return added.stream().filter(row -> row.table() == Table.KEY).skip(1)
                .map(BumpMarkersTest::describe).toList();
    }

    private static String describe(Row row) {
        KeyValueCodec.Fields fields = KeyValueCodec.read(row.value(), 0, row.value().length);
        return RevisionKey.sub(row.key()) + " " + new String(fields.key(), StandardCharsets.UTF_8)
                + " " + fields.stamp();
    }
}
