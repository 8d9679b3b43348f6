package kv.client.copy;

import com.google.protobuf.ByteString;
import kv.api.pb.mvccpb.KeyValue;

/// What a key must become. Immutable.
///
/// @param key the key to change
/// @param value its new value
/// @param lease the id of its new lease, or 0
/// @param seen the last revision that may be replaced: a later change by another client is kept
/// @param source the key that is moved, which must not change at the same time; the default
///     instance if nothing is moved
record Target(ByteString key, ByteString value, long lease, long seen, KeyValue source) {

    /// Size in a transaction, approximately.
    int bytes() {
        return 2 * (key.size() + source.getKey().size()) + value.size();
    }

    Outcome outcome(KeyValue now) {
        if (now.getModRevision() == 0) {
            return Outcome.CREATED;
        }
        if (now.getValue().equals(value) && now.getLease() == lease) {
            return Outcome.SAME;
        }
        return now.getModRevision() <= seen ? Outcome.REPLACED : Outcome.KEPT;
    }
}
