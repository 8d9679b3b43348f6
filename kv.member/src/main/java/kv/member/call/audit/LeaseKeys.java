package kv.member.call.audit;

import java.util.List;
import kv.store.lease.Lessor;

/// The keys that the revocation of a lease deletes.
///
/// @param firstKeys the first keys, at most [#MAX_LISTED_KEYS]
/// @param count the total number of keys
public record LeaseKeys(List<byte[]> firstKeys, int count) {
    public static final int MAX_LISTED_KEYS = 16;
    public static final LeaseKeys NONE = new LeaseKeys(List.of(), 0);

    /// Looks up the keys of a lease. Exact only on kvd-apply, just before the revocation.
    public static LeaseKeys of(Lessor lessor, long lease) {
        List<byte[]> first = lessor.firstKeys(lease, MAX_LISTED_KEYS);
        return new LeaseKeys(
                first, first.size() < MAX_LISTED_KEYS ? first.size() : lessor.keyCount(lease));
    }
}
