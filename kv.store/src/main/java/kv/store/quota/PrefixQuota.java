package kv.store.quota;

import kv.api.report.QuotaDefinition;

/// A quota that is in force.
///
/// @param definition the prefix and its limits
/// @param usage stays the same object when only the limits change
public record PrefixQuota(QuotaDefinition definition, PrefixUsage usage) {
    /// Whether the member refuses writes above the limits.
    public boolean isEnforced() {
        return !definition.warnOnly() && usage.isCounted();
    }
}
