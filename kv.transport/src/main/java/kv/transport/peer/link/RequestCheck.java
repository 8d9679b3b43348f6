package kv.transport.peer.link;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.metrics.MetricRegistry;
import kv.net.RefusalLog;
import kv.net.Url;
import kv.transport.http.PlainText;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerVersion;

/// Checks that the sender of a request has a compatible version and belongs to this cluster. Counts
/// refusals.
final class RequestCheck {

    static final String OTHER_CLUSTER = "cluster ID mismatch";

    private static final System.Logger LOG = System.getLogger(RequestCheck.class.getName());

    /// The assumed version of a member whose requests contain no version.
    private static final String OLDEST = "2.0.0";

    private final NettyPeerLinks links;
    private final PeerIdentity self;
    private final MetricRegistry.Counter refusals;

    RequestCheck(NettyPeerLinks links, PeerIdentity self, MetricRegistry metrics) {
        this.links = links;
        this.self = self;
        this.refusals = metrics.counter("kvd_network_peer_requests_refused_total",
                "The total number of requests of peers that were refused for their version, cluster"
                        + " or member.", Map.of());
    }

    /// Counts a request that was refused for a reason that this class does not check.
    void count() {
        refusals.increment();
    }

    /// Checks a POST request, and remembers the URLs of an accepted sender for the replies.
    ///
    /// @param refuse responds with status 412 and a text, if there is a [#refusal]
    /// @return false if the request has been refused
    boolean acceptsPost(HttpExchange exchange, String path, Consumer<String> refuse) {
        if (!exchange.path().equals(path)) {
            PlainText.notFound(exchange);
            return false;
        }
        if (!exchange.method().equals("POST")) {
            PlainText.methodNotAllowed(exchange, "POST");
            return false;
        }
        Optional<String> refusal = refusal(exchange);
        refusal.ifPresentOrElse(refuse,
                () -> sender(exchange).ifPresent(id -> links.introduce(id, urls(exchange))));
        return refusal.isEmpty();
    }

    /// @return etcd's error text if the request must be refused with status 412; empty if it is
    ///     acceptable
    Optional<String> refusal(HttpExchange exchange) {
        Optional<PeerVersion> server = version(exchange, PeerIdentity.SERVER_VERSION);
        Optional<PeerVersion> least = version(exchange, PeerIdentity.MIN_CLUSTER_VERSION);
        if (server.isEmpty() || server.get().compareTo(PeerIdentity.MIN_CLUSTER) < 0
                || least.isEmpty() || least.get().compareTo(self.announced()) > 0) {
            return refused(exchange, "incompatible version");
        }
        String cluster = exchange.header(PeerIdentity.CLUSTER_ID).orElse("");
        return cluster.equals(self.cluster())
                ? Optional.empty() : refused(exchange, OTHER_CLUSTER);
    }

    private Optional<String> refused(HttpExchange exchange, String text) {
        refusals.increment();
        String from = "refused a peer's request from ";
        if (links.refusals().isNew(from + RefusalLog.host(exchange.peer()) + ": " + text)) {
            LOG.log(System.Logger.Level.WARNING,
                    from + exchange.peer() + " for " + exchange.path() + ": " + text);
        }
        return Optional.of(text);
    }

    private static Optional<PeerVersion> version(HttpExchange exchange, String header) {
        String text = exchange.header(header).filter(value -> !value.isEmpty()).orElse(OLDEST);
        return PeerVersion.parse(text);
    }

    /// The id that the request's header names as the sender.
    static Optional<Long> sender(HttpExchange exchange) {
        return exchange.header(PeerIdentity.SERVER_FROM).flatMap(RequestCheck::id);
    }

    /// Parses a member id in hexadecimal, from a header or a path.
    static Optional<Long> id(String hex) {
        return hex.matches("[0-9a-fA-F]{1,16}")
                ? Optional.of(Long.parseUnsignedLong(hex, 16)) : Optional.empty();
    }

    /// The peer URLs in the request's header, without malformed ones.
    static List<URI> urls(HttpExchange exchange) {
        List<URI> urls = new ArrayList<>();
        for (String text : exchange.header(PeerIdentity.PEER_URLS).orElse("").split(",")) {
            try {
                if (text.matches("https?://[^/\\s]+")) {
                    urls.add(Url.parse(text).toUri());
                }
            } catch (IllegalArgumentException notOne) {
                LOG.log(System.Logger.Level.DEBUG, "ignoring an invalid peer URL: " + text, notOne);
            }
        }
        return urls;
    }
}
