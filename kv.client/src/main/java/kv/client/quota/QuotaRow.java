package kv.client.quota;

import com.google.protobuf.ByteString;
import java.util.Optional;

/// One stored definition of a quota, with what the members report about it.
///
/// @param refusedCount the writes that all members have refused since their starts
/// @param state `enforced`, `partly enforced`, `not enforced`, `warn only`, `counting`, `unknown`
///     or `invalid`
/// @param problem why the definition is invalid; otherwise empty
public record QuotaRow(ByteString prefix, Resource bytes, Resource keys, boolean warnOnly,
        long refusedCount, String state, String problem) {

    /// The bytes or the keys of a prefix.
    ///
    /// @param used empty if no member has reported the usage
    /// @param limit empty if unlimited
    public record Resource(Optional<Long> used, Optional<Long> limit) {

        static Resource of(Long used, Long limit) {
            return new Resource(Optional.ofNullable(used), Optional.ofNullable(limit));
        }

        private long percent() {
            if (limit.isEmpty()) {
                return 0;
            }
            return limit.get() == 0 ? 100 : 100 * used.orElse(0L) / limit.get();
        }
    }

    static QuotaRow invalid(ByteString prefix, String problem) {
        Resource none = Resource.of(null, null);
        return new QuotaRow(prefix, none, none, false, 0, "invalid", problem);
    }

    /// The usage of the fuller resource, in percent of its limit; empty if the usage is unknown.
    public Optional<Long> percentUsed() {
        return bytes.used().map(known -> Math.max(bytes.percent(), keys.percent()));
    }
}
