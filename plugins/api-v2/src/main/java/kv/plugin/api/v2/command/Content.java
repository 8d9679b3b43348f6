package kv.plugin.api.v2.command;

import kv.plugin.api.v2.tree.Value;

/// The new content of a node.
///
/// @param value the value of a file; empty for a directory
/// @param dir whether the node is a directory
/// @param expiresNs the time at which the node expires, in nanoseconds since 1970; 0 for never
/// @param refresh whether only the expiry time changes; the value then stays the same, and watchers
///     are not notified
public record Content(Value value, boolean dir, long expiresNs, boolean refresh) {
}
