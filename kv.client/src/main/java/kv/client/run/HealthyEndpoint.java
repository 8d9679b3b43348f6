package kv.client.run;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;

/// Chooses the member from which a snapshot is saved. Stateless.
public final class HealthyEndpoint {

    private static final RangeRequest LINEARIZABLE_READ = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("health")).setCountOnly(true).build();

    private HealthyEndpoint() {
    }

    /// Returns the first endpoint that serves a linearizable read, and so has all acknowledged
    /// writes. A single one is not asked, so that a member without a quorum can be saved.
    ///
    /// @param read sends a request to an endpoint, and waits for the response
    /// @throws KvException if none is healthy
    public static String among(List<String> endpoints, BiConsumer<String, RangeRequest> read) {
        if (endpoints.size() == 1) {
            return endpoints.getFirst();
        }
        var reasons = new StringJoiner("; ");
        for (String endpoint : endpoints) {
            try {
                read.accept(endpoint, LINEARIZABLE_READ);
                return endpoint;
            } catch (KvException failure) {
                if (failure.status() == StatusCode.CANCELED
                        || failure.status() == StatusCode.PERMISSION_DENIED) {
                    throw failure; // says nothing about the member
                }
                reasons.add(endpoint + ": " + failure.getMessage());
            }
        }
        throw new KvException(StatusCode.FAILED_PRECONDITION, "found no healthy member (" + reasons
                + "). To save what one member has, name it with --endpoints");
    }
}
