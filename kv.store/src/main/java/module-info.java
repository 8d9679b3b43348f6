/// The data of a member on disk and its state in memory: the write-ahead log, the data directory,
/// the multi-version store with its key index, leases, and users. It uses the storage contract of
/// `kv.api`.
///
/// Not here: consensus (log entries are opaque to this module), the storage engines, which are
/// plugins, and networking.
module kv.store {
    requires kv.api;
    requires com.google.protobuf;
    // Rows of members and configuration are JSON, as in etcd.
    requires com.google.gson;
    // Computes the hashes of passwords.
    requires jdk.management;
    requires org.bouncycastle.provider;

    // `kv.server` also opens files and shows metrics, and the tools of `kv.daemon` read and write
    // the files of stopped members.

    // The member uses it to send and load snapshots.
    exports kv.store.bolt to kv.member, kv.daemon;
    // The member uses it for the deadlines of leases.
    exports kv.store.column to kv.member;
    // The member uses them on the threads that own the log and the engine.
    exports kv.store.file to kv.member, kv.server, kv.daemon;
    exports kv.store.engine to kv.member, kv.daemon;
    // The server plans the memory, and the member hands it to its parts.
    exports kv.store.memory to kv.member, kv.server, kv.daemon;
    // The member uses them to check permissions and passwords.
    exports kv.store.auth to kv.member;
    exports kv.store.password to kv.member, kv.server;
    // The member uses them to apply entries and to serve reads.
    exports kv.store.lease to kv.member, kv.daemon;
    exports kv.store.mvcc to kv.member, kv.server, kv.daemon;
    exports kv.store.quota to kv.member;
    exports kv.store.range to kv.member, kv.daemon;
    exports kv.store.restore to kv.member;
    exports kv.store.rows to kv.member, kv.daemon;
    exports kv.store.schema to kv.member, kv.server, kv.daemon;
    // The member uses it to serve clients' watch streams on the event loops.
    exports kv.store.watch to kv.member;
    exports kv.store.watch.event to kv.member, kv.server;
    exports kv.store.wal to kv.member, kv.server, kv.daemon;
}
