/// A server around a member: its flags, its ports, the plugins that serve them, and the assembly
/// that starts and stops everything. Read [kv.server.Kvd] first.
///
/// Not here: what a member does (`kv.member`), the process (`kv.daemon`), and any plugin, storage
/// engine or web framework. These are found through the interfaces under `uses`.
module kv.server {
    requires transitive kv.api;
    requires kv.member;
    requires kv.net;
    requires kv.store;
    requires kv.transport;
    requires com.google.crypto.tink;
    requires com.google.gson;
    requires com.google.protobuf;
    requires info.picocli;
    requires java.management;
    requires jdk.jfr;
    requires org.snakeyaml.engine;

    exports kv.server;

    // The program hosts a server, documents the flags, and runs its tools with the same plugins.
    exports kv.server.assembly to kv.daemon, kv.junit;
    exports kv.server.flags to kv.daemon;
    exports kv.server.flags.table to kv.daemon;
    exports kv.server.plugin to kv.daemon;
    exports kv.server.port to kv.daemon;

    // Each kind of plugin is loaded when it is first needed.
    uses kv.api.spi.audit.AuditProvider; // more receivers of audit records
    uses kv.api.spi.authentication.AuthenticatorProvider; // tokens and passwords of others
    uses kv.api.spi.backup.BackupProvider; // --backup-url
    uses kv.api.spi.client.ClientProvider; // the console's connection to the cluster
    uses kv.api.spi.console.ConsoleProvider; // --listen-admin-urls
    uses kv.api.spi.http.HttpHandlerProvider; // more paths on the client port
    uses kv.api.spi.metrics.MetricsProvider; // metrics and their HTTP page
    uses kv.api.spi.program.ProgramProvider; // kvd gateway and other programs
    uses kv.api.spi.protocol.ProtocolProvider; // gRPC on the client port
    uses kv.api.spi.storage.StorageProvider; // --storage-engine
    uses kv.api.spi.transport.TransportProvider; // URL schemes, to listen and to dial

    provides kv.transport.netty.Transports with kv.server.plugin.InstalledTransports;
}
