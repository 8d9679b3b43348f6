package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The members that one member cannot reach: the response to `/kvd/lost-members`.
///
/// @param lostMs how long each member has been unreachable, keyed by its id in hexadecimal
/// @param connectionFaults the peers with which existing connections work but new ones fail
public record LostMembersReport(@SerializedName("lost_ms") Map<String, Long> lostMs,
        @SerializedName("connection_faults") List<Fault> connectionFaults) {

    /// Treats missing connection faults as none, because members up to 0.5.0 do not report them.
    public LostMembersReport {
        connectionFaults = Objects.requireNonNullElse(connectionFaults, List.of());
    }

    /// Why new connections with a peer fail.
    ///
    /// @param peer the peer's id in hexadecimal
    /// @param outgoing true if the failing connections are those that the reporting member opens
    public record Fault(String peer, boolean outgoing, String reason) {
    }
}
