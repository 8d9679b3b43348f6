package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;

/// Who uses one member: the response to `/kvd/clients`.
///
/// @param periodNs the time in which the requests were counted
/// @param watchers those that exist now
public record ClientsReport(
        @SerializedName("period_ns") long periodNs, Tables requests, Tables watchers) {

    /// The same numbers, grouped in three ways.
    public record Tables(Table users, Table addresses, Table prefixes) {
    }

    /// The users, addresses or prefixes with the most load.
    ///
    /// @param error the load that any of them may lack, also one without a row
    public record Table(long error, List<Row> rows) {
    }

    /// The numbers of one user, address or prefix.
    ///
    /// @param user that of the latest request
    /// @param address that of the same request
    /// @param prefix null except in the table of prefixes
    /// @param count requests or watchers
    /// @param busyNs the time from request to response, of all calls together
    public record Row(String user, String address, String prefix, long count,
            @SerializedName("received_bytes") long receivedBytes,
            @SerializedName("sent_bytes") long sentBytes,
            @SerializedName("busy_ns") long busyNs, long errors) {
    }
}
