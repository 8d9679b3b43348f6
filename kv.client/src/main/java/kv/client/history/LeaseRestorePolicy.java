package kv.client.history;

import java.util.Optional;
import java.util.function.LongPredicate;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.leases.LockKeys;

/// Decides which lease a key gets when an earlier value is restored, so that no
/// registration outlives its owner. A key that has a lease keeps it. Any other key gets its earlier
/// lease if that lease still exists.
///
/// @param leaseExists asks the cluster whether a lease exists
/// @param restoreWithoutLease whether a deleted key whose lease has ended is restored without a
///     lease
public record LeaseRestorePolicy(LongPredicate leaseExists, boolean restoreWithoutLease) {

    /// Whether a key must not be restored at all, because it belongs to a lock or an election.
    public static boolean isLock(KeyValue earlier, KeyValue now) {
        return LockKeys.matches(earlier) || LockKeys.matches(now);
    }

    /// Creates the request that restores a value.
    ///
    /// @param now the current state of the key; the default instance if it is deleted
    /// @return empty if the key stays deleted, because its lease has ended
    public Optional<PutRequest> put(KeyValue earlier, KeyValue now) {
        long lease = now.getLease();
        if (lease == 0 && earlier.getLease() != 0) {
            if (leaseExists.test(earlier.getLease())) {
                lease = earlier.getLease();
            } else if (now.getModRevision() == 0 && !restoreWithoutLease) {
                return Optional.empty();
            }
        }
        return Optional.of(PutRequest.newBuilder().setKey(earlier.getKey())
                .setValue(earlier.getValue()).setLease(lease).build());
    }
}
