package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;

/// The load that clients put on one member: the response to `/kvd/clients`.
///
/// @param periodNs the length of the period in which the requests were counted
/// @param watchers the counts of the watchers that exist now
public record ClientsReport(
        @SerializedName("period_ns") long periodNs, Tables requests, Tables watchers) {

    /// The same load statistics, grouped by user, by address and by key prefix.
    public record Tables(Table users, Table addresses, Table prefixes) {
    }

    /// The users, addresses or prefixes with the most load.
    ///
    /// @param error the most by which any load may be undercounted, even that of a client or prefix
    ///     without a row
    public record Table(long error, List<Row> rows) {
    }

    /// The load statistics of one user, address or prefix.
    ///
    /// @param user the user of the latest request
    /// @param address the client address of the latest request
    /// @param prefix the key prefix; null except in the table of prefixes
    /// @param count the number of requests or watchers
    /// @param busyNs the time from request to response, of all calls together
    public record Row(String user, String address, String prefix, long count,
            @SerializedName("received_bytes") long receivedBytes,
            @SerializedName("sent_bytes") long sentBytes,
            @SerializedName("busy_ns") long busyNs, long errors) {
    }
}
