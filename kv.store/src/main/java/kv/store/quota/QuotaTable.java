package kv.store.quota;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import kv.api.report.QuotasReport;
import kv.store.range.Interval;

/// The quotas that follow from the stored definitions. Immutable, apart from the usage of each
/// quota; any thread.
///
/// @param appliedIndex the log index at which the definitions were read
/// @param quotas sorted by the bytes of their prefixes, which do not overlap
/// @param invalid the definitions that are ignored
public record QuotaTable(
        long appliedIndex, List<PrefixQuota> quotas, List<QuotasReport.Invalid> invalid) {
    /// The table until a member has read the definitions after its start.
    public static final QuotaTable UNREAD = new QuotaTable(-1, List.of(), List.of());

    /// The quota that covers a key; null if there is none.
    PrefixQuota covering(byte[] key) {
        int low = 0;
        int high = quotas.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            Interval range = quotas.get(middle).usage().range();
            if (Arrays.compareUnsigned(key, range.from()) < 0) {
                high = middle;
            } else if (Arrays.compareUnsigned(key, range.to()) >= 0) {
                low = middle + 1;
            } else {
                return quotas.get(middle);
            }
        }
        return null;
    }

    /// The quota of exactly this prefix; null if there is none.
    public PrefixQuota find(String prefix) {
        PrefixQuota quota = covering(prefix.getBytes(StandardCharsets.UTF_8));
        return quota != null && quota.definition().prefix().equals(prefix) ? quota : null;
    }
}
