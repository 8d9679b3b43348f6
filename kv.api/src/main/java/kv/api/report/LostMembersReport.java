package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The members that one member cannot reach: the response to `/kvd/lost-members`.
///
/// @param lostMs for how long each has been lost, by its id in hexadecimal
/// @param connectionFaults the members with which only older connections work
public record LostMembersReport(@SerializedName("lost_ms") Map<String, Long> lostMs,
        @SerializedName("connection_faults") List<Fault> connectionFaults) {

    /// Members up to 0.5.0 report no faults of connections.
    public LostMembersReport {
        connectionFaults = Objects.requireNonNullElse(connectionFaults, List.of());
    }

    /// Why new connections with a peer fail.
    ///
    /// @param peer its id in hexadecimal
    /// @param outgoing whether they are those that the reporting member opens
    public record Fault(String peer, boolean outgoing, String reason) {
    }
}
