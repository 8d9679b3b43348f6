/// One member of a cluster: the loops around the Raft core, the replicated state, etcd's services
/// on top of them, and the membership. Read the overview of [kv.member] first.
///
/// Not here: flags, ports and plugins (`kv.server`), and the process (`kv.daemon`). Files, time,
/// the network and the storage engine are passed in, so a simulation can run the same code.
module kv.member {
    requires kv.api;
    requires kv.net;
    requires transitive kv.raft;
    requires kv.store;
    requires kv.transport;
    requires com.google.gson;
    requires com.google.protobuf;
    requires com.nimbusds.jose.jwt;
    requires java.logging;
    // Compresses the continuous backup.
    requires org.lz4.java;

    // None of this is public API. The server starts a member, and the program's tools work on the
    // files of a stopped one.
    exports kv.member to kv.server, kv.daemon;
    exports kv.member.backup.archive to kv.daemon;
    exports kv.member.call to kv.server;
    exports kv.member.call.audit to kv.server;
    exports kv.member.call.local to kv.server;
    exports kv.member.cluster to kv.server, kv.daemon;
    exports kv.member.cluster.bootstrap to kv.server;
    exports kv.member.cluster.dns to kv.server, kv.daemon;
    exports kv.member.cluster.peer to kv.server, kv.daemon;
    exports kv.member.cluster.version to kv.server, kv.daemon;
    exports kv.member.config to kv.server, kv.daemon;
    exports kv.member.consensus to kv.daemon;
    exports kv.member.consensus.command to kv.server, kv.daemon;
    exports kv.member.log to kv.server, kv.daemon;
    exports kv.member.loop to kv.server, kv.daemon;
    exports kv.member.offline to kv.daemon;
    exports kv.member.offline.takeover to kv.server, kv.daemon;
    exports kv.member.restore to kv.daemon;
    exports kv.member.service.auth.token to kv.server;
    exports kv.member.service.lease.expiry to kv.server;
    exports kv.member.storage to kv.server, kv.daemon;
}
