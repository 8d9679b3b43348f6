package kv.bench.pods;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// The pods or the node leases of the load: generates their keys and values, and tracks the
/// revision that each must have in the cluster. Thread-safe.
final class ObjectInventory {

    static final int POD_BYTES = 15_000;
    static final int NODE_COUNT = 5000;

    private static final int LEASE_BYTES = 500;
    private static final int RANDOM_BYTES_DIVISOR = 5;
    private static final int NUMBER_HEX_DIGITS = 8;
    /// Hashes an object's number into its key, so that key order differs from write order.
    private static final int KEY_HASH_MULTIPLIER = 0x9e3779b1;
    private static final String FILLER_TEXT = "{\"f:containers\":{\"f:env\":{},\"f:image\":{},"
            + "\"f:resources\":{\"f:limits\":{\"f:cpu\":{},\"f:memory\":{}}}}},";

    private final String folder;
    private final IntUnaryOperator valueBytes;
    private final boolean compressible;
    private final ByteString filler;
    private final long[] expectedRevisions;
    private final BitSet writesInFlight = new BitSet();
    /// The objects that have had a failed write, which may have been applied nevertheless.
    private final BitSet unknownOutcomes = new BitSet();
    private final SplittableRandom random = new SplittableRandom();
    private String firstMismatch;

    private ObjectInventory(String folder, int count, IntUnaryOperator valueBytes,
            boolean compressible) {
        this.compressible = compressible;
        this.folder = folder;
        this.valueBytes = valueBytes;
        int longest = IntStream.range(0, count).map(valueBytes).max().orElseThrow();
        this.filler =
                ByteString.copyFromUtf8(FILLER_TEXT.repeat(longest / FILLER_TEXT.length() + 1));
        this.expectedRevisions = new long[count];
    }

    static ObjectInventory pods(int count, PodSizes sizes) {
        if (count < UpdateSender.MAX_IN_FLIGHT) {
            throw new IllegalArgumentException(
                    "at least " + UpdateSender.MAX_IN_FLIGHT + " pods are needed");
        }
        return new ObjectInventory("/bench/pods", count, sizes::bytes, true);
    }

    static ObjectInventory leases(int count) {
        return new ObjectInventory("/bench/leases", count, _ -> LEASE_BYTES, true);
    }

    /// @param compressible whether only a fifth of a value is random, as for pods and leases
    static ObjectInventory uniform(int count, int valueBytes, boolean compressible) {
        return new ObjectInventory("/bench/pods", count, _ -> valueBytes, compressible);
    }

    ByteString key(int number) {
        return ByteString.copyFromUtf8(folder + "/default/object-"
                + HexFormat.of().toHexDigits(number * KEY_HASH_MULTIPLIER) + "-"
                + HexFormat.of().toHexDigits(number));
    }

    private static int number(ValueSkippingParser.Row row) {
        return HexFormat.fromHexDigits(
                row.key().substring(row.key().size() - NUMBER_HEX_DIGITS).toStringUtf8());
    }

    RangeRequest.Builder rangeOfAll() {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(folder + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(folder + "0"));
    }

    /// Returns a put of a new value for an object.
    synchronized RequestOp put(int number) {
        int bytes = valueBytes.applyAsInt(number);
        byte[] noise = new byte[compressible ? bytes / RANDOM_BYTES_DIVISOR : bytes];
        random.nextBytes(noise);
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key(number))
                .setValue(UnsafeByteOperations.unsafeWrap(noise)
                        .concat(filler.substring(0, bytes - noise.length)))).build();
    }

    /// Whether a listed value has the size that its object should have. Also true for an object
    /// that is not in this inventory.
    boolean hasExpectedSize(ValueSkippingParser.Row row) {
        int number = number(row);
        return number >= expectedRevisions.length
                || row.valueBytes() == valueBytes.applyAsInt(number);
    }

    /// The transaction with which kube-apiserver updates an object.
    synchronized TxnRequest updateTransaction(int number) {
        RequestOp put = put(number);
        ByteString key = put.getRequestPut().getKey();
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(expectedRevisions[number]))
                .addSuccess(put)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key))).build();
    }

    /// Reserves a random object that has no write in flight, and returns its number.
    /// [#onWriteAcknowledged(int, long)] or [#onWriteFailure(int)] releases the object.
    synchronized int reserveRandom() {
        int number;
        do {
            number = random.nextInt(expectedRevisions.length);
        } while (writesInFlight.get(number));
        writesInFlight.set(number);
        return number;
    }

    synchronized void onWriteAcknowledged(int number, long revision) {
        expectedRevisions[number] = revision;
        writesInFlight.clear(number);
    }

    synchronized void onWriteFailure(int number) {
        unknownOutcomes.set(number);
        writesInFlight.clear(number);
    }

    /// Checks and stores the revision that the cluster has reported for an object. Revision 0 means
    /// that the object does not exist.
    synchronized void onRevisionRead(int number, long revision) {
        long expected = expectedRevisions[number];
        if (firstMismatch == null
                && (unknownOutcomes.get(number) ? revision < expected : revision != expected)) {
            firstMismatch = key(number).toStringUtf8() + " has revision " + revision
                    + ", but " + expected + " was acknowledged";
        }
        expectedRevisions[number] = revision;
    }

    /// Adopts the revisions of the objects that an earlier load has left in the cluster, and
    /// returns the numbers of the missing objects.
    synchronized List<Integer> adopt(List<ValueSkippingParser.Row> rows) {
        System.arraycopy(revisionsOf(rows), 0, expectedRevisions, 0, expectedRevisions.length);
        return IntStream.range(0, expectedRevisions.length)
                .filter(number -> expectedRevisions[number] == 0).boxed().toList();
    }

    /// Fails unless a list has the latest acknowledged write of each object.
    synchronized void verify(List<ValueSkippingParser.Row> rows) {
        long[] listed = revisionsOf(rows);
        for (int number = 0; number < listed.length; number++) {
            onRevisionRead(number, listed[number]);
        }
        verify();
    }

    /// Fails unless a list of an earlier revision has each object, with the object's latest write
    /// unless that came after the revision. No write may be in flight.
    synchronized void verifyAt(long revision, List<ValueSkippingParser.Row> rows) {
        long[] listed = revisionsOf(rows);
        for (int number = 0; number < listed.length; number++) {
            boolean writtenLater = expectedRevisions[number] > revision;
            if (listed[number] > revision) {
                throw new IllegalStateException("a list of revision " + revision + " has "
                        + key(number).toStringUtf8() + " with revision " + listed[number]);
            }
            if (!writtenLater || listed[number] == 0) {
                onRevisionRead(number, listed[number]);
            }
        }
        verify();
    }

    /// Fails if the cluster has ever reported a wrong revision.
    synchronized void verify() {
        if (firstMismatch != null) {
            throw new IllegalStateException(firstMismatch);
        }
    }

    private long[] revisionsOf(List<ValueSkippingParser.Row> rows) {
        long[] listed = new long[expectedRevisions.length];
        for (ValueSkippingParser.Row row : rows) {
            int number = number(row);
            if (number < listed.length) { // an earlier load may have had more objects
                listed[number] = row.revision();
            }
        }
        return listed;
    }
}
