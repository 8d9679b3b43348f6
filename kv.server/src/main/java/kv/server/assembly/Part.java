package kv.server.assembly;

/// The parts of a running server, in the order of their start.
enum Part {
    /// The providers of all plugins.
    PLUGINS,
    /// The metrics registry and its listeners.
    METRICS,
    /// The threads that serve all connections.
    EVENT_LOOPS,
    /// The checks for changed certificates.
    TLS,
    /// The listening sockets for other members.
    PEER_ADDRESSES,
    /// The open connections from other members.
    PEER_LISTENERS,
    /// The listening sockets for clients. Until the member is ready, new connections wait in the
    /// kernel's queue.
    CLIENT_ADDRESSES,
    /// The open connections from clients.
    CLIENT_LISTENERS,
    /// The plugins that check tokens and passwords.
    AUTHENTICATORS,
    /// The target of the continuous backup.
    BACKUP_TARGET,
    /// The data directory with its lock.
    DATA_DIRECTORY,
    /// The storage engine.
    ENGINE,
    /// The member: its log, Raft, and the applied state.
    MEMBER,
    /// The calls with which the member joins its cluster.
    JOIN,
    /// The audit file and the audit plugins.
    AUDIT,
    /// The protocols on connections from other members.
    PEER_PROTOCOLS,
    /// The protocols on connections from clients.
    CLIENT_PROTOCOLS,
    /// The watchers of clients, which are told at the stop where to resume.
    WATCHERS,
    /// The browser console with its client session.
    CONSOLE
}
