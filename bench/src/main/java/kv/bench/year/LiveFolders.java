package kv.bench.year;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;

/// Generates data whose keys are ever new while its size stays the same, and knows what the cluster
/// must contain. The data is a fixed number of folders. A new folder replaces a random one, so
/// some keys live much longer than others.
final class LiveFolders {

    static final String PREFIX = "/kept/";
    static final int FOLDER_COUNT = 64;

    /// RocksDB stores values of this size in blob files, and the small values in its tables.
    private static final int LARGE_VALUE_BYTES = 8_000;
    private static final int SMALL_VALUE_BYTES = 200;
    private static final int SMALL_VALUE_COUNT = 16;
    private static final int LONG_KEY_RANDOM_BYTES = 100;
    private static final ByteString COMPRESSIBLE_VALUE =
            ByteString.copyFromUtf8("{\"kind\":\"condition\",\"status\":\"ready\"},".repeat(200));

    private final SplittableRandom random;
    private final List<String> folders = new ArrayList<>();
    private final NavigableMap<String, ByteString> values = new TreeMap<>();
    private long createdFolderCount;

    LiveFolders(long seed) {
        random = new SplittableRandom(seed);
    }

    /// The keys below [#PREFIX] and their values, once all generated operations are applied.
    Map<String, ByteString> expectedValues() {
        return values;
    }

    /// Returns the operations that create a folder, and that delete another if all folders exist.
    List<RequestOp> nextChange() {
        List<RequestOp> operations = new ArrayList<>();
        if (folders.size() == FOLDER_COUNT) {
            operations.add(delete(folders.remove(random.nextInt(FOLDER_COUNT))));
        }
        String folder = PREFIX + HexFormat.of().toHexDigits(createdFolderCount++) + "/";
        folders.add(folder);
        operations.add(put(folder + "json", COMPRESSIBLE_VALUE));
        operations.add(put(folder + "random", randomBytes(LARGE_VALUE_BYTES)));
        String longName =
                HexFormat.of().formatHex(randomBytes(LONG_KEY_RANDOM_BYTES).toByteArray());
        operations.add(put(folder + longName, randomBytes(1)));
        for (int number = 0; number < SMALL_VALUE_COUNT; number++) {
            operations.add(put(folder + number, randomBytes(SMALL_VALUE_BYTES)));
        }
        return operations;
    }

    /// The exclusive range end for all keys in `folder`, which must end with a slash.
    static String rangeEndOf(String folder) {
        return folder.substring(0, folder.length() - 1) + '0';
    }

    private RequestOp put(String key, ByteString value) {
        values.put(key, value);
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key)).setValue(value)).build();
    }

    private RequestOp delete(String folder) {
        values.subMap(folder, rangeEndOf(folder)).clear();
        return RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(folder))
                .setRangeEnd(ByteString.copyFromUtf8(rangeEndOf(folder)))).build();
    }

    private ByteString randomBytes(int sizeBytes) {
        byte[] bytes = new byte[sizeBytes];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
