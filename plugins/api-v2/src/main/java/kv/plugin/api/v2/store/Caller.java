package kv.plugin.api.v2.store;

import kv.plugin.api.v2.tree.V2Failure;

/// Receives the result of a command, once: on `kvd-v2`, or on the thread that has read a file.
public interface Caller {

    /// Whether the command may still be executed. A member that was behind may have learned since
    /// the request arrived that authentication is on, or that the client has lost its rights.
    default boolean allowed() {
        return true;
    }

    /// Whether the client has disconnected, so that the command must not be proposed. Any thread.
    default boolean gone() {
        return false;
    }

    /// Called when the changes of the command are committed.
    void done(Result result);

    /// Called when the command was refused, or with a raft error when its result is unknown.
    void refused(V2Failure failure);
}
