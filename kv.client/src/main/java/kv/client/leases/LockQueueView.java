package kv.client.leases;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import kv.api.pb.mvccpb.KeyValue;

/// The queue of one lock or election at one revision. Immutable.
///
/// @param length the number of keys in the queue
/// @param first the oldest of them, in the order of their creation
public record LockQueueView(ByteString name, long length, List<KeyValue> first) {

    /// What a key does in a queue.
    public enum Role {
        /// Its owner holds the lock, or leads.
        HOLDER,
        /// Its owner waits for the older keys.
        WAITER,
        /// It is no key of this lock, but clients wait for every older key below the name.
        FOREIGN
    }

    /// The role of the key at a position, counted from 0.
    public Role role(int position) {
        KeyValue pair = first.get(position);
        if (!LockKeys.nameOf(pair.getKey(), pair.getLease()).equals(Optional.of(name))) {
            return Role.FOREIGN;
        }
        return position == 0 ? Role.HOLDER : Role.WAITER;
    }
}
