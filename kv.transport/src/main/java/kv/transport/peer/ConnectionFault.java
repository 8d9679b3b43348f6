package kv.transport.peer;

/// A fault in which new connections between this member and a peer fail, while existing ones still
/// work. The cluster then depends on the existing connections, so a restart of either member would
/// cut the link.
///
/// @param peer the id of the other member
/// @param outgoing true if this member cannot open new connections, false if it does not accept the
///     peer's
/// @param reason why the connections fail, as seen by the member that opens them
public record ConnectionFault(long peer, boolean outgoing, String reason) {
}
