package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;

/// The prefix quotas as one member sees them: the response to `/kvd/quotas`.
///
/// @param revision the member's revision
/// @param counting whether the member is still reading definitions or counting a prefix
/// @param quotas the quotas in force, sorted by prefix
/// @param invalid the definitions that the member ignores
public record QuotasReport(
        long revision, boolean counting, List<Usage> quotas, List<Invalid> invalid) {

    /// One quota with its usage.
    ///
    /// @param prefix the start of the keys that the quota covers
    /// @param bytes the limit of bytes; null if unlimited
    /// @param keys the limit of keys; null if unlimited
    /// @param warnOnly whether writes above the limits are admitted
    /// @param usedBytes the bytes of the live keys and values; null while the member is counting
    /// @param usedKeys the number of live keys; null while the member is counting
    /// @param refused the number of writes that this member has refused
    public record Usage(String prefix, Long bytes, Long keys,
            @SerializedName("warn_only") boolean warnOnly,
            @SerializedName("used_bytes") Long usedBytes,
            @SerializedName("used_keys") Long usedKeys, long refused) {
    }

    /// A definition that is not in force.
    ///
    /// @param prefix the definition's key without [QuotaDefinition#KEY_PREFIX], cut if too long
    /// @param reason what is wrong, in words for the user
    public record Invalid(String prefix, String reason) {
    }
}
