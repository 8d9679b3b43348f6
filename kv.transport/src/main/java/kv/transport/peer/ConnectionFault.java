package kv.transport.peer;

/// New connections between this member and a peer fail, while older ones still work. The cluster
/// then depends on those, so a restart of either member would cut it off.
///
/// @param peer the id of the other member
/// @param outgoing true if this member cannot open them, false if it does not accept those of the
///     peer
/// @param reason why they fail, as the member that opens them sees it
public record ConnectionFault(long peer, boolean outgoing, String reason) {
}
