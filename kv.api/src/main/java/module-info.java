/// etcd's messages and services, and the interfaces of plugins.
///
/// Read them in this order:
///
/// 1. etcd's messages, generated from the `.proto` files of `src/main/protobuf` into
///    `kv.api.pb.<etcd package>`, with etcd's package names, message names and field numbers.
/// 2. etcd's services as Java interfaces over these messages, and the table of its errors.
/// 3. The interfaces of plugins, one package each under `kv.api.spi`.
///
/// It also has the code that plugins share with the server, because a plugin may depend on nothing
/// else:
///
/// - [kv.api.method] passes each call through the member's gate, and wraps services in proxies for
///   that. It starts the module's only thread: the loop for calls that bring none.
/// - [kv.api.spi.memory] has the budgets in which the member and its plugins count memory.
/// - [kv.api.meter] counts calls, [kv.api.shedding] orders their queues, [kv.api.text] formats
///   durations and sizes, [kv.api.json] writes JSON, and [kv.api.events] names the events of a
///   cluster. Only kvd's own modules can use these five, and `kv.api.method`.
///
/// Not here: implementations of the services, sockets, and gRPC stubs, which would split this
/// module's packages and tie every module to one gRPC library.
module kv.api {
    // Not `requires transitive`, so that a plugin can bring its own version of protobuf.
    requires com.google.protobuf;
    // Only for kv.api.report, whose users require it themselves.
    requires static com.google.gson;
    // Only for TextFileReader, whose users require it themselves or through kv.transport.
    requires static org.apache.commons.io;

    exports kv.api;
    exports kv.api.pb.authpb;
    exports kv.api.pb.etcdserverpb;
    exports kv.api.pb.health;
    exports kv.api.pb.mvccpb;
    exports kv.api.pb.v3electionpb;
    exports kv.api.pb.v3lockpb;
    exports kv.api.service;
    exports kv.api.spi.audit;
    exports kv.api.spi.authentication;
    exports kv.api.spi.backup;
    exports kv.api.spi.client;
    exports kv.api.spi.console;
    exports kv.api.spi.http;
    exports kv.api.spi.memory;
    exports kv.api.spi.metrics;
    exports kv.api.spi.plugin;
    exports kv.api.spi.program;
    exports kv.api.spi.protocol;
    exports kv.api.spi.storage;
    exports kv.api.spi.transport;
    exports kv.api.events to kv.client, kv.member, kv.server;
    exports kv.api.json to kv.shell, kv.plugin.api.v2, kv.plugin.protocol.gateway;
    exports kv.api.meter to kv.plugin.protocol.gateway, kv.plugin.protocol.http2;
    exports kv.api.method to kv.member, kv.server, kv.plugin.protocol.gateway,
            kv.plugin.protocol.grpc, kv.plugin.protocol.http2;
    // The messages of the log and of peers. Protobuf calls their methods by reflection.
    exports kv.api.pb.membershippb to com.google.protobuf, kv.member;
    exports kv.api.pb.raftpb to com.google.protobuf, kv.daemon, kv.member, kv.server, kv.store,
            kv.transport;
    exports kv.api.pb.snappb to com.google.protobuf, kv.daemon, kv.member;
    exports kv.api.pb.walpb to com.google.protobuf, kv.store;
    exports kv.api.process to kv.admin, kv.client, kv.daemon, kv.member, kv.server, kv.shell,
            kv.store, kv.transport, kv.plugin.backup.file, kv.plugin.proxy.tcp,
            kv.plugin.storage.mapdb, kv.plugin.storage.rocksdb;
    exports kv.api.report to kv.store, kv.client, kv.member, kv.server, kv.shell, kv.admin,
            kv.daemon;
    exports kv.api.shedding to kv.member, kv.plugin.protocol.http2;
    exports kv.api.text to kv.admin, kv.client, kv.daemon, kv.member, kv.server, kv.shell,
            kv.transport, kv.plugin.auth.oidc, kv.plugin.protocol.http2;

    opens kv.api.report to com.google.gson;
}
