package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.OptionalLong;

/// The rate limit of one user or one address, as it appears in requests, in a [LimitsReport] and in
/// a member's file. The rates have the type `Number`, so that a member can parse an invalid rate
/// and say what is wrong with it.
///
/// @param user the limited user; null for the limit of an address
/// @param address the limited address; null for the limit of a user
/// @param requestsPerSecond the maximum request rate; null if unlimited
/// @param bytesPerSecond the maximum byte rate; null if unlimited
/// @param refused the number of calls that the limit has refused; null except in a report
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

    /// Returns a copy with the number of refused calls, for use in a report.
    public LimitRecord withRefused(long calls) {
        return new LimitRecord(user, address, requestsPerSecond, bytesPerSecond, calls);
    }
}
