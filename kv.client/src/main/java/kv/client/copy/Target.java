package kv.client.copy;

import com.google.protobuf.ByteString;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.leases.LockKeys;

/// What a key must become. Immutable.
///
/// @param key the key to change
/// @param value its new value
/// @param lease the id of its new lease, or 0
/// @param seen the last revision that may be replaced: a later change by another client is kept
/// @param source the key that is copied or moved; the default instance for the key of a file
/// @param anyLease whether a key that has the value and another lease is already as wanted
record Target(ByteString key, ByteString value, long lease, long seen, KeyValue source,
        boolean anyLease) {

    /// Size in a transaction, approximately.
    int bytes() {
        return 2 * (key.size() + source.getKey().size()) + value.size();
    }

    /// The name under which users learn the outcome.
    ByteString reportedKey() {
        return LockKeys.matches(source) ? source.getKey() : key;
    }

    Outcome outcome(KeyValue now) {
        if (LockKeys.matches(source) || LockKeys.matches(now)
                || LockKeys.nameOf(key, lease).isPresent()) {
            return Outcome.LOCK;
        }
        if (now.getModRevision() == 0) {
            return Outcome.CREATED;
        }
        if (now.getValue().equals(value)
                && (now.getLease() == lease || anyLease && now.getLease() != 0)) {
            return Outcome.SAME;
        }
        return now.getModRevision() <= seen ? Outcome.REPLACED : Outcome.KEPT;
    }
}
