package kv.daemon.backup.restore;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.bolt.EngineLoader.Row;
import kv.store.schema.BumpMarker;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.store.schema.RevisionKey;

/// The rows of the [BumpMarker]s, for a bump that is written before the member starts.
public final class BumpMarkers {

    private BumpMarkers() {
    }

    /// Reads all keys of a state, and returns the rows of its markers. Their sub-revisions begin at
    /// 1, after the row that raises the revision.
    public static List<Row> rows(StorageReads state, long revision) {
        List<Row> rows = new ArrayList<>();
        previousStamps(state).forEach((marker, previous) -> {
            long created = previous.version() == 0 ? revision : previous.createRevision();
            byte[] value = KeyValueCodec.encode(marker,
                    new Stamp(created, revision, previous.version() + 1, 0), ByteString.EMPTY);
            rows.add(new Row(Table.KEY, RevisionKey.of(revision, rows.size() + 1), value));
        });
        return rows;
    }

    /// The stamp of each marker that the state needs; that of a tombstone if it does not exist yet.
    private static Map<byte[], Stamp> previousStamps(StorageReads state) {
        Map<byte[], Stamp> stamps = new TreeMap<>(Arrays::compareUnsigned);
        state.scan(Table.KEY, new byte[0], null, (revision, value) -> {
            KeyValueCodec.Fields row = KeyValueCodec.readStored(value, 0, value.length);
            BumpMarker.of(row.key()).ifPresent(marker -> {
                stamps.putIfAbsent(marker, Stamp.TOMBSTONE);
                if (Arrays.equals(row.key(), marker)) {
                    stamps.put(marker, row.stamp());
                }
            });
            return true;
        });
        return stamps;
    }
}
