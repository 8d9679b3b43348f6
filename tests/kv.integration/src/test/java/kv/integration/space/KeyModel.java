package kv.integration.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.RpcClient;

/// The keys that a store must have at each revision, from the acknowledged writes.
final class KeyModel {

    /// Upper bound on the bytes that any engine stores for a row beside its key and value.
    private static final int ROW_OVERHEAD_BYTES = 100;
    private static final int PAGE_KEYS = 500;

    private final List<Change> changes = new ArrayList<>();
    private final NavigableMap<String, Value> current = new TreeMap<>();
    private long revision = 1;
    private long liveBytes;

    record Value(ByteString bytes, long lease, long revision) {
    }

    /// @param value the key's new value; null for a deletion
    /// @param historyBytes what the change has added to the key history, without compression
    private record Change(long revision, String key, Value value, long historyBytes) {
    }

    long revision() {
        return revision;
    }

    /// The size of the current keys without compression.
    long liveBytes() {
        return liveBytes;
    }

    NavigableMap<String, Value> current() {
        return current;
    }

    /// Begins the next revision, and checks the number that the server has given it.
    void onRevision(long acknowledged) {
        assertEquals(++revision, acknowledged, "the revision of a write");
    }

    void put(String key, ByteString bytes, long lease) {
        var value = new Value(bytes, lease, revision);
        long replacedBytes = rowBytes(key, current.put(key, value));
        liveBytes += rowBytes(key, value) - replacedBytes;
        changes.add(new Change(revision, key, value, replacedBytes));
    }

    void delete(String key) {
        long deletedBytes = rowBytes(key, current.remove(key));
        liveBytes -= deletedBytes;
        changes.add(
                new Change(revision, key, null, deletedBytes + ROW_OVERHEAD_BYTES + key.length()));
    }

    private static long rowBytes(String key, Value value) {
        return value == null ? 0 : ROW_OVERHEAD_BYTES + key.length() + value.bytes().size();
    }

    /// The uncompressed size of the key history that the revisions from `first` on have added.
    long historyBytesFrom(long first) {
        return changes.stream().filter(change -> change.revision() >= first)
                .mapToLong(Change::historyBytes).sum();
    }

    /// Asserts that a server has exactly the model's keys at a revision.
    void assertMatchesServer(RpcClient server, long at) {
        NavigableMap<String, Value> expected = new TreeMap<>();
        changes.stream().filter(change -> change.revision() <= at)
                .forEach(change -> expected.compute(change.key(), (_, _) -> change.value()));
        var request = RpcClient.allKeys().setRevision(at).setLimit(PAGE_KEYS);
        RangeResponse page;
        do {
            page = server.range(request);
            for (KeyValue row : page.getKvsList()) {
                String key = row.getKey().toStringUtf8();
                var found = new Value(row.getValue(), row.getLease(), row.getModRevision());
                assertTrue(found.equals(expected.remove(key)), () -> key + " differs at " + at);
                request.setKey(row.getKey().concat(ByteString.copyFrom(new byte[1])));
            }
        } while (page.getMore());
        assertEquals(0, expected.size(), "the number of missing keys at " + at);
    }
}
