package kv.bench.mixed;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Generates the soak's writes of several kinds, and tracks the keys and values that must result.
/// The live data levels off at about 30 MB in the storage engine. Used by one thread at a time.
final class MixedWrites {

    /// The folder of all keys that [#expectedHashes()] lists.
    static final String KEPT_PREFIX = "/kept/";
    /// The folder of the keys that are deleted when their leases expire.
    static final String LEASED_PREFIX = "/leased/";

    private static final int JSON_KEY_COUNT = 2_000;
    private static final int RANDOM_KEY_COUNT = 800;
    private static final int LONG_KEY_COUNT = 20_000;
    private static final int LONG_KEY_PARTS = 12;
    /// Upper bound of the value sizes. It is chosen so that RocksDB stores some values inline and
    /// others in blob files.
    private static final int MAX_VALUE_BYTES = 32_000;
    private static final int FAILED_VALUE_BYTES = 400_000;
    private static final int FOLDER_VALUE_BYTES = 500;
    private static final int WRITES_PER_FOLDER = 40;
    private static final int LARGE_PUTS_PER_TXN = 4;
    private static final int SMALL_PUTS_PER_TXN = 100;

    private final SplittableRandom random;
    private final NavigableMap<String, Integer> expectedHashes = new TreeMap<>();
    private int folderWriteCount;
    private long newKeyCount;

    MixedWrites(long seed) {
        random = new SplittableRandom(seed);
    }

    /// The hash code of the value of each key in [#KEPT_PREFIX], once all chosen writes are
    /// applied.
    NavigableMap<String, Integer> expectedHashes() {
        return expectedHashes;
    }

    /// Returns puts of JSON values, which compress well.
    List<RequestOp> jsonValues() {
        return random.ints(0, JSON_KEY_COUNT).distinct().limit(LARGE_PUTS_PER_TXN)
                .mapToObj(number -> trackedPut("json/" + number, json())).toList();
    }

    /// Returns puts of random values, which do not compress.
    List<RequestOp> randomValues() {
        return random.ints(0, RANDOM_KEY_COUNT).distinct().limit(LARGE_PUTS_PER_TXN)
                .mapToObj(number -> trackedPut(
                        "random/" + number, randomBytes(random.nextInt(MAX_VALUE_BYTES))))
                .toList();
    }

    /// Returns puts of long keys with one-byte values.
    List<RequestOp> longKeys() {
        return random.ints(0, LONG_KEY_COUNT).distinct().limit(SMALL_PUTS_PER_TXN)
                .mapToObj(number -> {
                    StringBuilder key = new StringBuilder("long");
                    new SplittableRandom(number).longs(LONG_KEY_PARTS)
                            .forEach(part -> key.append('/').append(Long.toHexString(part)));
                    return trackedPut(key.toString(), randomBytes(1));
                }).toList();
    }

    /// A large transaction whose comparison fails, so that it only fills the log.
    List<RequestOp> failedTransaction() {
        String key = KEPT_PREFIX + "never";
        return List.of(RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(ByteString.copyFromUtf8(key))
                        .setTarget(Compare.CompareTarget.VERSION).setVersion(1))
                .addSuccess(put(key, randomBytes(FAILED_VALUE_BYTES), 0))).build());
    }

    /// Returns puts of new keys in one folder, or periodically the deletion of that whole folder.
    List<RequestOp> fillOrDeleteFolder() {
        if (++folderWriteCount % WRITES_PER_FOLDER != 0) {
            return smallPutBatch(() ->
                    trackedPut("folder/" + newKeyCount++, randomBytes(FOLDER_VALUE_BYTES)));
        }
        String folder = KEPT_PREFIX + "folder/";
        expectedHashes.subMap(folder, rangeEndOf(folder)).clear();
        return List.of(RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(folder))
                .setRangeEnd(ByteString.copyFromUtf8(rangeEndOf(folder)))).build());
    }

    /// Returns puts of new keys that are attached to a lease.
    List<RequestOp> leasedKeys(long leaseId) {
        return smallPutBatch(() -> put(LEASED_PREFIX + newKeyCount++, randomBytes(1), leaseId));
    }

    /// The exclusive range end for all keys in `folder`, which must end with a slash.
    static String rangeEndOf(String folder) {
        return folder.substring(0, folder.length() - 1) + '0';
    }

    static RequestOp put(String key, ByteString value, long leaseId) {
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key)).setValue(value).setLease(leaseId)).build();
    }

    private static List<RequestOp> smallPutBatch(Supplier<RequestOp> put) {
        List<RequestOp> puts = new ArrayList<>();
        while (puts.size() < SMALL_PUTS_PER_TXN) {
            puts.add(put.get());
        }
        return puts;
    }

    private RequestOp trackedPut(String name, ByteString value) {
        expectedHashes.put(KEPT_PREFIX + name, value.hashCode());
        return put(KEPT_PREFIX + name, value, 0);
    }

    private ByteString json() {
        int sizeBytes = random.nextInt(MAX_VALUE_BYTES);
        StringBuilder text = new StringBuilder("[");
        while (text.length() < sizeBytes) {
            text.append("{\"kind\":\"condition\",\"status\":\"ready\",\"observedGeneration\":")
                    .append(random.nextInt(JSON_KEY_COUNT)).append("},");
        }
        return ByteString.copyFromUtf8(text.append("{}]").toString());
    }

    private ByteString randomBytes(int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
