package kv.client.leases;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/// One lease at one moment. Immutable.
///
/// @param id the lease's id
/// @param grantedSeconds the time that a renewal gives it
/// @param remainingSeconds the time until it expires; negative if it has expired
/// @param keys the keys that are deleted with it
/// @param refusal the reason if the user may not read all its keys; some are then missing
public record LeaseView(long id, long grantedSeconds, long remainingSeconds,
        List<ByteString> keys, Optional<String> refusal) {

    /// Whether the lease no longer exists.
    public boolean expired() {
        return remainingSeconds < 0;
    }

    /// The lease's id as etcd's tools print it, in hexadecimal.
    public String hexId() {
        return Long.toHexString(id);
    }
}
