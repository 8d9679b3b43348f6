/// Parses URLs and resolves host names by the rules of Go, so that a name means to kvd what it
/// means to etcd.
///
/// Start with [kv.net.Url] and [kv.net.dns.Resolver]. Connections are in `kv.transport`.
module kv.net {
    requires org.dnsjava;

    // None of this is public API.
    exports kv.net to kv.admin, kv.client, kv.daemon, kv.member, kv.server, kv.shell,
            kv.transport, kv.plugin.api.v2, kv.plugin.metrics.prometheus, kv.plugin.protocol.grpc,
            kv.plugin.proxy.grpc, kv.plugin.proxy.tcp, kv.plugin.auth.oidc, kv.plugin.backup.s3;
    exports kv.net.dns to kv.admin, kv.daemon, kv.member, kv.server, kv.shell,
            kv.transport, kv.plugin.metrics.prometheus, kv.plugin.protocol.grpc,
            kv.plugin.proxy.grpc, kv.plugin.proxy.tcp;
}
