/// `kvd grpc-proxy start`: serves etcd's client API without being a member. Watches, lease renewals
/// and reads of many clients are combined, so that the members have less to do.
///
/// Read the overview of [kv.plugin.proxy.grpc]. Not here: gRPC, which the server and the client
/// session provide.
module kv.plugin.proxy.grpc {
    requires kv.api;
    requires kv.net;
    requires com.google.common;
    requires com.google.gson;
    requires com.google.protobuf;

    // The server finds the program through ServiceLoader when the first argument is `grpc-proxy`.
    provides kv.api.spi.program.ProgramProvider
            with kv.plugin.proxy.grpc.GrpcProxyProvider;
}
