/// Network code: listeners that accept connections and detect their protocol, HTTP/1.1 with path
/// handlers, links between members, and TLS.
///
/// Read in this order: `kv.transport` (a [Listener][kv.transport.Listener] and its limits),
/// `kv.transport.netty` (the interfaces for protocol plugins), `kv.transport.http` (HTTP/1.1),
/// `kv.transport.peer` (the links between members and the peer port), `kv.transport.tls`
/// (certificates and TLS).
///
/// Only `kv.transport.netty` is public API. It is for protocol and transport plugins, and has Netty
/// types in its signatures; the server only passes its
/// [EventLoops][kv.transport.netty.EventLoops] on.
///
/// Not here: gRPC (a plugin), services, the store and consensus.
module kv.transport {
    requires transitive kv.api;
    requires kv.net;
    // Netty types are in the public signatures of kv.transport.netty.
    requires transitive io.netty.buffer;
    requires transitive io.netty.transport;
    requires com.google.protobuf;
    requires io.netty.codec;
    requires io.netty.codec.http;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport.classes.epoll;
    requires io.netty.transport.unix.common;
    requires jdk.net;
    requires org.apache.commons.io; // for kv.api's TextFileReader
    requires org.bouncycastle.provider;

    exports kv.transport.netty;

    // The HTTP/2 plugin needs kv.transport, and the memory transport a dialer, only in their tests.
    exports kv.transport to kv.daemon, kv.server, kv.plugin.protocol.http2;
    exports kv.transport.forward to kv.daemon, kv.server;
    exports kv.transport.http to kv.daemon, kv.server, kv.plugin.protocol.http2;
    exports kv.transport.peer to kv.daemon, kv.member, kv.server;
    exports kv.transport.peer.client to kv.daemon, kv.member, kv.server, kv.plugin.auth.oidc,
            kv.plugin.protocol.grpc, kv.plugin.proxy.tcp, kv.plugin.transport.memory;
    exports kv.transport.peer.link to kv.server;
    exports kv.transport.tls to kv.daemon, kv.member, kv.server, kv.plugin.auth.oidc,
            kv.plugin.protocol.grpc, kv.plugin.protocol.http2;
    exports kv.transport.tls.file to kv.daemon, kv.junit, kv.member, kv.server,
            kv.plugin.auth.oidc, kv.plugin.protocol.grpc;

    // TCP and Unix sockets: URLs with http, https, unix and unixs.
    provides kv.api.spi.transport.TransportProvider
            with kv.transport.netty.TcpTransport, kv.transport.netty.UnixTransport;
}
