package kv.daemon.backup.restore;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.report.QuotaDefinition;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.bolt.EngineLoader.Row;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.store.schema.RevisionKey;

/// Tells plugins about a revision bump, so that they can raise counters that their clients
/// remember. Each prefix `_kvd/NAME/` in the data gets the key `_kvd/NAME/bumped`, which has no
/// value and is written at the new revision.
///
/// The markers depend only on the data, and not on the installed plugins. So members that restore
/// separately get the same rows, and data without such a prefix gets the same rows as from etcdutl.
public final class BumpMarkers {

    private static final Pattern PLUGIN_PREFIX = Pattern.compile("_kvd/[^/]+/");
    private static final String MARKER_NAME = "bumped";

    private BumpMarkers() {
    }

    /// Reads all keys of a state, and returns the rows of its markers. Their sub-revisions begin at
    /// 1, after the row that raises the revision.
    public static List<Row> rows(StorageReads state, long revision) {
        List<Row> rows = new ArrayList<>();
        previousStamps(state).forEach((marker, previous) -> {
            long created = previous.version() == 0 ? revision : previous.createRevision();
            byte[] value = KeyValueCodec.encode(marker.getBytes(StandardCharsets.ISO_8859_1),
                    new Stamp(created, revision, previous.version() + 1, 0), ByteString.EMPTY);
            rows.add(new Row(Table.KEY, RevisionKey.of(revision, rows.size() + 1), value));
        });
        return rows;
    }

    /// The stamp of each marker that the state needs; that of a tombstone if it does not exist yet.
    private static Map<String, Stamp> previousStamps(StorageReads state) {
        Map<String, Stamp> stamps = new TreeMap<>();
        Matcher prefix = PLUGIN_PREFIX.matcher("");
        state.scan(Table.KEY, new byte[0], null, (revision, value) -> {
            KeyValueCodec.Fields row = KeyValueCodec.readStored(value, 0, value.length);
            String key = new String(row.key(), StandardCharsets.ISO_8859_1);
            if (prefix.reset(key).lookingAt() && !key.startsWith(QuotaDefinition.KEY_PREFIX)) {
                String marker = prefix.group() + MARKER_NAME;
                stamps.putIfAbsent(marker, Stamp.TOMBSTONE);
                if (key.equals(marker)) {
                    stamps.put(marker, row.stamp());
                }
            }
            return true;
        });
        return stamps;
    }
}
