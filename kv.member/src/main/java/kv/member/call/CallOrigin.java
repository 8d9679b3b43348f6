package kv.member.call;

import kv.member.log.RequestText;

/// Where a call comes from.
public enum CallOrigin {
    /// A client, through a protocol. Only these calls appear in etcd's request metrics, in the log
    /// of slow calls, and in traces.
    CLIENT,
    /// The server's own process: the application that has started it, a page, or the warm-up.
    PROCESS,
    /// The lock service, for a call that has passed the gate.
    LOCK,
    /// The election service, for a call that has passed the gate.
    ELECTION;

    /// The name of a method in the audit: `KV/Txn`, or `Lock/Txn` if a lock has called it.
    String shortName(String method) {
        return switch (this) {
            case CLIENT, PROCESS -> RequestText.method(method);
            case LOCK -> "Lock" + method.substring(method.indexOf('/'));
            case ELECTION -> "Election" + method.substring(method.indexOf('/'));
        };
    }
}
