package kv.admin.keys;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.keys.KeyRange;

/// Remembers for a minute which keys each user may read. Each read of a user or a role is an entry
/// in the cluster's log, which a page that reads every second must not fill. The ranges only select
/// what is requested; the cluster still checks each request. Thread-safe.
final class RightsCache {

    private static final long LIFETIME_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Entry> byUser = new ConcurrentHashMap<>();
    private final LongSupplier clockNs;

    private record Entry(List<KeyRange> ranges, long readAtNs) {
    }

    RightsCache(LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /// Runs a read with the user's ranges, and again with new ones if the cluster denies it.
    ///
    /// @param rights asks the cluster for the ranges
    /// @throws KvException if the user may read nothing, or the cluster refuses
    <T> T read(String user, Supplier<List<KeyRange>> rights, Function<List<KeyRange>, T> read) {
        List<KeyRange> ranges = ranges(user, rights);
        try {
            return read.apply(ranges);
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            forget(user);
            return read.apply(ranges(user, rights));
        }
    }

    void forget(String user) {
        byUser.remove(user);
    }

    private List<KeyRange> ranges(String user, Supplier<List<KeyRange>> rights) {
        long nowNs = clockNs.getAsLong();
        byUser.values().removeIf(old -> nowNs - old.readAtNs() >= LIFETIME_NS);
        Entry entry = byUser.get(user);
        if (entry == null) {
            // Not computeIfAbsent, which would make other users wait for this call.
            entry = new Entry(rights.get(), nowNs);
            byUser.put(user, entry);
        }
        if (entry.ranges().isEmpty()) {
            throw new KvException(ErrorCode.PERMISSION_DENIED);
        }
        return entry.ranges();
    }
}
