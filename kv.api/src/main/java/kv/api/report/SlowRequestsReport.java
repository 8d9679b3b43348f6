package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The slow requests at one member: the response to `/kvd/slow`.
///
/// @param limitNs the duration above which a request counts as slow
/// @param dropped the number of slow requests whose groups were evicted by newer groups
public record SlowRequestsReport(
        @SerializedName("limit_ns") long limitNs, Long dropped, List<Group> groups) {

    /// Requires the count of dropped requests, without which a reader cannot tell whether requests
    /// are missing.
    public SlowRequestsReport {
        Objects.requireNonNull(dropped);
    }

    /// The slow requests of one kind from one client.
    ///
    /// @param call the method, such as `KV/Range`
    /// @param latest the time of the group's latest request
    /// @param stagesNs the total time that the requests spent in each stage, keyed by the stage's
    ///     name
    public record Group(String call, String prefix, String user, String address, long count,
            @SerializedName("longest_ns") long longestNs, String latest,
            @SerializedName("stages_ns") Map<String, Long> stagesNs) {
    }
}
