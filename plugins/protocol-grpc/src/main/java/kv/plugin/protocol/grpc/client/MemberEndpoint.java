package kv.plugin.protocol.grpc.client;

import java.net.UnixDomainSocketAddress;
import java.util.List;
import java.util.Optional;
import kv.net.HostPort;
import kv.net.Url;
import kv.transport.netty.NettyTransport;
import kv.transport.netty.Transports;
import kv.transport.netty.UnixTransport;

/// The URL and the transport with which a client reaches a member.
///
/// @param url the member's URL, whose scheme says whether TLS is used
/// @param transport the transport that dials the URL
record MemberEndpoint(Url url, NettyTransport transport) {

    /// Parses the endpoints of one channel. As with etcd's client, the first endpoint decides about
    /// TLS.
    ///
    /// @param certificates whether any certificate file is set
    /// @throws IllegalArgumentException if there is no endpoint, one is invalid, or they have
    ///     different transports
    static List<MemberEndpoint> parseAll(List<String> texts, boolean certificates,
            Transports transports) {
        List<MemberEndpoint> all =
                texts.stream().map(text -> parse(text, certificates, transports)).toList();
        if (all.isEmpty()) {
            throw new IllegalArgumentException("no endpoints");
        }
        if (all.stream().map(endpoint -> endpoint.socket().isPresent()).distinct().count() > 1) {
            throw new IllegalArgumentException("the endpoints must be either all Unix sockets or"
                    + " all of the form host:port: " + String.join(",", texts));
        }
        if (all.stream().map(MemberEndpoint::transport).distinct().count() > 1) {
            throw new IllegalArgumentException(
                    "the endpoints must all have the same transport: " + String.join(",", texts));
        }
        return all;
    }

    /// Parses `host:port`, an `http` or `https` URL, `unix://FILE` or `unix:FILE`, one of the
    /// last two with `unixs`, or a URL of a transport plugin. As in etcd's client, an empty host is
    /// this machine, and the user of a URL is ignored.
    ///
    /// @param certificates whether any certificate file is set; then TLS is also used without a
    ///     scheme, and with `unix`
    /// @throws IllegalArgumentException if the text has another form
    static MemberEndpoint parse(String text, boolean certificates, Transports transports) {
        Url url = Url.parse(text.matches("unixs?:.*")
                ? text.replaceFirst("^unix(s?):(//)?", certificates ? "unixs://" : "unix$1://")
                : text.contains("://") ? text : (certificates ? "https://" : "http://")
                        + HostPort.parse(text).map(HostPort::toString).orElse(text));
        if (url.isTcp()) {
            url = Url.parse(url.text().replaceFirst("://([^/?#]*@)?", "://")
                    .replaceFirst("://:", "://localhost:"));
        }
        var endpoint = new MemberEndpoint(url, transports.find(url.scheme()).orElseThrow(
                () -> new IllegalArgumentException("only http, https, unix and unixs endpoints can"
                        + " be reached without a transport plugin: " + text)));
        endpoint.socket(); // refuses a URL without a file
        if (url.isTcp() && HostPort.parse(url.authority()).isEmpty()) {
            throw new IllegalArgumentException("not an endpoint of the form host:port: " + text);
        }
        return endpoint;
    }

    /// The file of a Unix socket; empty for other transports.
    Optional<UnixDomainSocketAddress> socket() {
        return url.isUnix()
                ? Optional.of(UnixTransport.address(url.toUri())) : Optional.empty();
    }

    /// The name that the server's certificate must have, with an optional port. As with etcd's
    /// client, the authority of a Unix socket is the name of its file.
    String authority() {
        return socket().map(socket -> socket.getPath().getFileName().toString())
                .map(file -> file.matches("[-\\w.]+(:[0-9]+)?") ? file : "localhost")
                .orElseGet(() -> url.host().isEmpty() ? "localhost"
                        : url.authority().replaceFirst("%.*]", "]"));
    }
}
