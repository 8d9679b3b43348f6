package kv.member.cluster.peer;

import java.nio.ByteBuffer;
import java.util.Optional;

/// The format in which one kvd member asks another to renew many leases. Stateless.
///
/// The request has the ids of the leases, and the response their TTLs in the same order. Each is a
/// big-endian number of eight bytes. A TTL of 0 means that the lease does not exist.
public final class LeaseRenewalBatch {

    /// The HTTP path of batched renewals on the peer port. etcd responds with 404 there, and
    /// earlier releases of kvd with 400.
    public static final String PATH = "/leases/batch";
    /// The maximum number of lease renewals in one request.
    public static final int MAX_LEASES = 1_024;
    /// Sent in place of a TTL if a renewal has no result yet; that lease then needs a separate
    /// request.
    public static final long NO_RESULT_YET = -1;

    private LeaseRenewalBatch() {
    }

    /// Encodes ids or TTLs.
    public static byte[] encode(long... numbers) {
        ByteBuffer body = ByteBuffer.allocate(numbers.length * Long.BYTES);
        body.asLongBuffer().put(numbers);
        return body.array();
    }

    /// Decodes ids or TTLs; empty unless the body has 1 to [#MAX_LEASES] whole numbers.
    public static Optional<long[]> decode(byte[] body) {
        int count = body.length / Long.BYTES;
        if (count == 0 || count > MAX_LEASES || body.length % Long.BYTES != 0) {
            return Optional.empty();
        }
        long[] numbers = new long[count];
        ByteBuffer.wrap(body).asLongBuffer().get(numbers);
        return Optional.of(numbers);
    }
}
