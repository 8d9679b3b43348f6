package kv.plugin.protocol.grpc.client;

import java.net.UnixDomainSocketAddress;
import java.util.List;
import java.util.Optional;
import kv.net.HostPort;
import kv.net.Url;
import kv.transport.netty.UnixTransport;

/// Where a client reaches a member.
///
/// @param url its scheme says whether TLS is used
record Endpoint(Url url) {

    /// Parses the endpoints of one channel. As with etcd's client, the first decides about TLS.
    ///
    /// @param certificates whether any certificate file is set
    /// @throws IllegalArgumentException if there is none, one is invalid, or only some are sockets
    static List<Endpoint> all(List<String> texts, boolean certificates) {
        List<Endpoint> all = texts.stream().map(text -> parse(text, certificates)).toList();
        if (all.isEmpty()) {
            throw new IllegalArgumentException("no endpoints");
        }
        if (all.stream().map(endpoint -> endpoint.socket().isPresent()).distinct().count() > 1) {
            throw new IllegalArgumentException("the endpoints must be either all Unix sockets or"
                    + " all of the form host:port: " + String.join(",", texts));
        }
        return all;
    }

    /// Parses `host:port`, an `http` or `https` URL, `unix://FILE` or `unix:FILE`, or one of the
    /// last two with `unixs`.
    ///
    /// @param certificates whether any certificate file is set; then TLS is also used without a
    ///     scheme, and with `unix`
    /// @throws IllegalArgumentException if the text has another form
    static Endpoint parse(String text, boolean certificates) {
        if (text.matches("unixs?:.*")) {
            var socket = new Endpoint(Url.parse(text.replaceFirst("^unix(s?):(//)?",
                    certificates ? "unixs://" : "unix$1://")));
            socket.socket().orElseThrow();
            return socket;
        }
        Url url = Url.parse(
                text.contains("://") ? text : (certificates ? "https://" : "http://") + text);
        if (!url.scheme().matches("https?")) {
            throw new IllegalArgumentException(
                    "only http, https, unix and unixs endpoints can be reached: " + text);
        }
        if (url.user().isPresent() || url.host().isEmpty()
                || HostPort.parse(url.authority()).isEmpty()) {
            throw new IllegalArgumentException("not an endpoint of the form host:port: " + text);
        }
        return new Endpoint(url);
    }

    /// The file of a Unix socket; empty for TCP.
    Optional<UnixDomainSocketAddress> socket() {
        return url.scheme().startsWith("unix")
                ? Optional.of(UnixTransport.address(url.toUri())) : Optional.empty();
    }

    /// The name that the server's certificate must have, with an optional port. As with etcd's
    /// client, that of a socket is the name of its file.
    String authority() {
        return socket().map(socket -> socket.getPath().getFileName().toString())
                .map(file -> file.matches("[-\\w.]+(:[0-9]+)?") ? file : "localhost")
                .orElseGet(() -> url.authority().replaceFirst("%.*]", "]"));
    }
}
