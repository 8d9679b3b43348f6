package kv.bench.calls;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.SplittableRandom;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;

/// Numbered keys below a prefix. A value follows from the seed and its number, so that a response
/// can be checked.
///
/// @param minBytes the values have this size, and up to a quarter more
/// @param text what the values are cut from; empty for random values
record KeySet(String prefix, int count, int minBytes, long seed, ByteString text) {

    private static final int FIRST_OF_EIGHT_DIGITS = 10_000_000;

    ByteString key(int number) {
        return ByteString.copyFromUtf8(prefix + (FIRST_OF_EIGHT_DIGITS + number));
    }

    ByteString value(int number) {
        var random = new SplittableRandom(seed + number);
        int size = minBytes + random.nextInt(minBytes / 4 + 1);
        if (text.isEmpty()) {
            byte[] bytes = new byte[size];
            random.nextBytes(bytes);
            return UnsafeByteOperations.unsafeWrap(bytes);
        }
        int from = random.nextInt(text.size() - size);
        return text.substring(from, from + size);
    }

    PutRequest.Builder put(int number) {
        return PutRequest.newBuilder().setKey(key(number)).setValue(value(number));
    }

    RangeRequest.Builder range(int first, int keys) {
        RangeRequest.Builder range = RangeRequest.newBuilder().setKey(key(first));
        return keys == 1 ? range : range.setRangeEnd(key(first + keys));
    }

    /// The least size of all values together.
    long totalBytes() {
        return (long) count * minBytes;
    }
}
