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
final class Inventory {

    static final int POD_BYTES = 15_000;

    private static final int NODES = 5000;
    private static final int LEASE_BYTES = 500;
    private static final int RANDOM_PART = 5;
    private static final int DIGITS = 8;
    /// Hashes an object's number into its key, so that key order differs from write order.
    private static final int SCATTER = 0x9e3779b1;
    private static final String TEXT = "{\"f:containers\":{\"f:env\":{},\"f:image\":{},"
            + "\"f:resources\":{\"f:limits\":{\"f:cpu\":{},\"f:memory\":{}}}}},";

    private final String folder;
    private final IntUnaryOperator valueBytes;
    private final ByteString text;
    private final long[] revisions;
    private final BitSet busy = new BitSet();
    /// The objects that have had a failed write, which may have been applied nevertheless.
    private final BitSet doubtful = new BitSet();
    private final SplittableRandom random = new SplittableRandom();
    private String loss;

    private Inventory(String folder, int count, IntUnaryOperator valueBytes) {
        this.folder = folder;
        this.valueBytes = valueBytes;
        int longest = IntStream.range(0, count).map(valueBytes).max().orElseThrow();
        this.text = ByteString.copyFromUtf8(TEXT.repeat(longest / TEXT.length() + 1));
        this.revisions = new long[count];
    }

    static Inventory pods(int count, PodSizes sizes) {
        if (count < Writers.COUNT) {
            throw new IllegalArgumentException("at least " + Writers.COUNT + " pods are needed");
        }
        return new Inventory("/bench/pods", count, sizes::bytes);
    }

    static Inventory leases() {
        return new Inventory("/bench/leases", NODES, _ -> LEASE_BYTES);
    }

    ByteString key(int number) {
        return ByteString.copyFromUtf8(folder + "/default/object-"
                + HexFormat.of().toHexDigits(number * SCATTER) + "-"
                + HexFormat.of().toHexDigits(number));
    }

    private static int number(Skim.Row row) {
        return HexFormat.fromHexDigits(
                row.key().substring(row.key().size() - DIGITS).toStringUtf8());
    }

    RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(folder + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(folder + "0"));
    }

    /// Returns a put of a new value for an object. A fifth of the value's bytes are random.
    synchronized RequestOp put(int number) {
        int bytes = valueBytes.applyAsInt(number);
        byte[] noise = new byte[bytes / RANDOM_PART];
        random.nextBytes(noise);
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key(number))
                .setValue(UnsafeByteOperations.unsafeWrap(noise)
                        .concat(text.substring(0, bytes - noise.length)))).build();
    }

    /// Whether a listed value has the size that its object should have. Also true for an object
    /// that is not in this inventory.
    boolean hasItsSize(Skim.Row row) {
        int number = number(row);
        return number >= revisions.length || row.valueBytes() == valueBytes.applyAsInt(number);
    }

    /// The transaction with which kube-apiserver updates an object.
    synchronized TxnRequest update(int number) {
        RequestOp put = put(number);
        ByteString key = put.getRequestPut().getKey();
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revisions[number]))
                .addSuccess(put)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key))).build();
    }

    /// Reserves a random object that has no write in flight, and returns its number.
    /// [#written(int, long)] or [#failed(int)] releases the object.
    synchronized int take() {
        int number;
        do {
            number = random.nextInt(revisions.length);
        } while (busy.get(number));
        busy.set(number);
        return number;
    }

    synchronized void written(int number, long revision) {
        revisions[number] = revision;
        busy.clear(number);
    }

    synchronized void failed(int number) {
        doubtful.set(number);
        busy.clear(number);
    }

    /// Checks and stores the revision that the cluster has reported for an object. Revision 0 means
    /// that the object does not exist.
    synchronized void found(int number, long revision) {
        long expected = revisions[number];
        if (loss == null && (doubtful.get(number) ? revision < expected : revision != expected)) {
            loss = key(number).toStringUtf8() + " has revision " + revision + ", but " + expected
                    + " was acknowledged";
        }
        revisions[number] = revision;
    }

    /// Adopts the revisions of the objects that an earlier load has left in the cluster, and
    /// returns the numbers of the missing objects.
    synchronized List<Integer> adopt(List<Skim.Row> rows) {
        System.arraycopy(revisionsOf(rows), 0, revisions, 0, revisions.length);
        return IntStream.range(0, revisions.length).filter(number -> revisions[number] == 0)
                .boxed().toList();
    }

    /// Fails unless a list has the latest acknowledged write of each object.
    synchronized void verify(List<Skim.Row> rows) {
        long[] listed = revisionsOf(rows);
        for (int number = 0; number < listed.length; number++) {
            found(number, listed[number]);
        }
        verify();
    }

    /// Fails if the cluster has ever reported a wrong revision.
    synchronized void verify() {
        if (loss != null) {
            throw new IllegalStateException(loss);
        }
    }

    private long[] revisionsOf(List<Skim.Row> rows) {
        long[] listed = new long[revisions.length];
        for (Skim.Row row : rows) {
            int number = number(row);
            if (number < listed.length) { // an earlier load may have had more objects
                listed[number] = row.revision();
            }
        }
        return listed;
    }
}
