package kv.admin.keys;

import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeySpace;

/// The API parameter `consistency`, which selects serializable reads that need no quorum.
/// Stateless.
final class ConsistencyParameter {

    static final String NAME = "consistency";
    static final String SUMMARY = "s reads the possibly stale keys of one member, and needs no"
            + " quorum; l if it is missing.";

    private ConsistencyParameter() {
    }

    /// Returns a key space whose reads have the consistency that the request asks for.
    static KeySpace keys(Visit visit) {
        KeySpace keys = KeySpace.of(visit.cluster());
        return switch (visit.values().has(NAME) ? visit.values().text(NAME) : "l") {
            case "l" -> keys;
            case "s" -> new SerializableKeySpace(keys);
            default -> throw Refusal.invalid("The consistency must be l or s.");
        };
    }

    private record SerializableKeySpace(KeySpace keys) implements KeySpace {

        @Override
        public RangeResponse range(RangeRequest request) {
            return keys.range(request.toBuilder().setSerializable(true).build());
        }

        @Override
        public TxnResponse txn(TxnRequest request) {
            return keys.txn(request);
        }

        @Override
        public KeySpace withMaxResponseBytes(int bytes) {
            return new SerializableKeySpace(keys.withMaxResponseBytes(bytes));
        }
    }
}
