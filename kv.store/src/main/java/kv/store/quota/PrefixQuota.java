package kv.store.quota;

import kv.api.report.QuotaDefinition;
import kv.store.index.Hit;

/// A quota that is in force.
///
/// @param definition the prefix and its limits
/// @param usage stays the same object when only the limits change
public record PrefixQuota(QuotaDefinition definition, PrefixUsage usage) {
    /// Whether the member refuses writes above the limits.
    public boolean isEnforced() {
        return !definition.warnOnly() && usage.isCounted();
    }

    /// Whether an existing key may grow although the prefix would exceed its limit of bytes.
    public boolean admitsUpdate(byte[] key, long addedBytes) {
        return !exceedsMargin(usage.bytes() + addedBytes)
                || usage.allowance().hasRoom(key, addedBytes);
    }

    void onChange(Hit previous, Hit version) {
        usage.allowance().onChange(previous, version, isEnforced() && exceedsMargin(usage.bytes()));
        usage.onChange(previous, version);
    }

    /// Updates have a margin of a tenth above the limit.
    private boolean exceedsMargin(long usedBytes) {
        Long limit = definition.bytes();
        return limit != null && usedBytes - limit > limit / 10;
    }
}
