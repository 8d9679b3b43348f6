/// `kvd gateway start`: forwards TCP connections to the members of a cluster, so that clients need
/// to know only one address.
///
/// The gateway copies all bytes unchanged and knows no protocol, so TLS and authentication work in
/// the same way as without it.
module kv.plugin.proxy.tcp {
    requires jdk.net;
    requires kv.api;
    requires kv.net;
    requires kv.transport;
    requires io.netty.common;
    requires io.netty.transport.classes.epoll;
    requires io.netty.transport.unix.common;

    // The server finds the program through ServiceLoader when the first argument is `gateway`.
    provides kv.api.spi.program.ProgramProvider
            with kv.plugin.proxy.tcp.GatewayProvider;
}
