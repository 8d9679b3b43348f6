package kv.plugin.api.v2.tree;

import java.util.List;

/// A file or directory, as it is stored or as a response shows it. Immutable.
///
/// @param key the path without a slash at the end; empty for the root
/// @param value the value of a file; null for a directory, and if a response does not contain the
///     value
/// @param dir whether the node is a directory
/// @param expiresNs the time at which the node expires, in nanoseconds since 1970; 0 for never
/// @param ttl the remaining time in seconds, rounded up; only in responses
/// @param nodes the content of a directory; only in responses
/// @param modified the index of the last change
/// @param created the index at which the node was created
public record Node(String key, Value value, boolean dir, long expiresNs, long ttl,
        List<Node> nodes, long modified, long created) {

    private static final long SECOND_NS = 1_000_000_000L;

    /// The root directory, which always exists.
    public static final Node ROOT = new Node("", null, true, 0, 0, List.of(), 0, 0);

    /// Creates a file.
    public static Node file(String key, Value value, long expiresNs, long index) {
        return new Node(key, value, false, expiresNs, 0, List.of(), index, index);
    }

    /// Creates a directory.
    public static Node directory(String key, long expiresNs, long index) {
        return new Node(key, null, true, expiresNs, 0, List.of(), index, index);
    }

    /// Returns the node with a new value and expiry time. The index of a directory does not change.
    public Node changed(Value newValue, long newExpiresNs, long index) {
        return new Node(key, dir ? null : newValue, dir, newExpiresNs, 0, List.of(),
                dir ? modified : index, created);
    }

    /// Returns the node in the form for responses.
    ///
    /// @param content the content, if the response lists that of a directory
    public Node shown(long nowNs, List<Node> content) {
        return new Node(key, value, dir, expiresNs, ttl(expiresNs, nowNs), content, modified,
                created);
    }

    /// Returns the node in the form for the response to its own change.
    ///
    /// @param index the index of the change
    public Node shownAt(long nowNs, long index) {
        return new Node(key, value, dir, expiresNs, ttl(expiresNs, nowNs), List.of(), index,
                created);
    }

    /// Returns the node in the form in which responses show a deleted node.
    ///
    /// @param index the index of the deletion
    public Node deleted(long index) {
        return new Node(key, null, dir, 0, 0, List.of(), index, created);
    }

    /// Returns the same node with another path.
    public Node at(String path) {
        return new Node(path, value, dir, expiresNs, ttl, nodes, modified, created);
    }

    /// Whether the node is hidden: its name starts with an underscore, so listings of its directory
    /// omit it.
    public boolean hidden() {
        return key.startsWith("_", key.lastIndexOf('/') + 1);
    }

    private static long ttl(long expiresNs, long nowNs) {
        return expiresNs == 0 ? 0 : -Math.floorDiv(nowNs - expiresNs, SECOND_NS);
    }
}
