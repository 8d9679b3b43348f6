package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The slow requests at one member: the response to `/kvd/slow`.
///
/// @param limitNs a request that takes longer is slow
/// @param dropped the number of slow requests whose groups had to make room for newer ones
public record SlowRequestsReport(
        @SerializedName("limit_ns") long limitNs, Long dropped, List<Group> groups) {

    /// Refuses a response that does not say whether requests are missing.
    public SlowRequestsReport {
        Objects.requireNonNull(dropped);
    }

    /// The slow requests of one kind from one client.
    ///
    /// @param call such as `KV/Range`
    /// @param latest the time of the latest one
    /// @param stagesNs their total time, by the name of each stage
    public record Group(String call, String prefix, String user, String address, long count,
            @SerializedName("longest_ns") long longestNs, String latest,
            @SerializedName("stages_ns") Map<String, Long> stagesNs) {
    }
}
