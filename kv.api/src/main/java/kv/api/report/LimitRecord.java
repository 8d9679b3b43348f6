package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.OptionalLong;

/// The limit of one user or one address: in requests, in a [LimitsReport] and in a member's file.
/// The rates are any numbers, so that a member can say what is wrong with one.
///
/// @param user null for the limit of an address
/// @param address null for the limit of a user
/// @param requestsPerSecond null for any number
/// @param bytesPerSecond null for any number
/// @param refused the calls that were refused; null except in a report
public record LimitRecord(String user, String address,
        @SerializedName("requests_per_second") Number requestsPerSecond,
        @SerializedName("bytes_per_second") Number bytesPerSecond, Long refused) {

    /// Creates the limit of a user, or else of an address.
    public static LimitRecord of(
            boolean ofUser, String name, OptionalLong requests, OptionalLong bytes) {
        return new LimitRecord(ofUser ? name : null, ofUser ? null : name,
                requests.isPresent() ? requests.getAsLong() : null,
                bytes.isPresent() ? bytes.getAsLong() : null, null);
    }

    /// This limit as an entry of a report.
    public LimitRecord withRefused(long calls) {
        return new LimitRecord(user, address, requestsPerSecond, bytesPerSecond, calls);
    }
}
