/// Network code: listeners that accept connections and detect their protocol, HTTP/1.1 with path
/// handlers, links between members, and TLS.
///
/// Read in this order: `kv.transport` (a [Listener][kv.transport.Listener] and its limits),
/// `kv.transport.netty` (the interfaces for protocol plugins), `kv.transport.http` (HTTP/1.1),
/// `kv.transport.peer` (the links between members and the peer port), `kv.transport.tls`
/// (certificates and TLS).
///
/// Only `kv.transport.netty` has Netty types in its public signatures. It is for protocol and
/// transport plugins; the server only passes its [EventLoops][kv.transport.netty.EventLoops] on.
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

    exports kv.transport;
    exports kv.transport.forward to kv.daemon, kv.server;
    exports kv.transport.http;
    exports kv.transport.netty;
    exports kv.transport.peer;
    exports kv.transport.peer.client;
    exports kv.transport.peer.link;
    exports kv.transport.tls;
    exports kv.transport.tls.file;

    // TCP and Unix sockets: URLs with http, https, unix and unixs.
    provides kv.api.spi.transport.TransportProvider
            with kv.transport.netty.TcpTransport, kv.transport.netty.UnixTransport;
}
