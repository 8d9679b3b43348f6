package kv.server.http.proxy;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.config.ProcessConfig;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.net.Url;
import kv.transport.forward.HttpForwarder;
import kv.transport.http.PlainText;

/// A running proxy. Any thread may close it.
public final class HttpProxy implements AutoCloseable {

    private static final Log LOG = Log.of(HttpProxy.class);
    private static final int NOT_IMPLEMENTED = 501;

    private final Endpoints endpoints;
    private final MemberSearch search;
    private final HttpHandler forwarding;
    private final boolean readOnly;

    private HttpProxy(ProcessConfig.Proxy config, Endpoints endpoints, MemberSearch search,
            HttpForwarder client, MetricRegistry metrics) {
        this.endpoints = endpoints;
        this.search = search;
        this.readOnly = config.mode() == ProcessConfig.ProxyMode.READONLY;
        this.forwarding = new ForwardingHandler(endpoints, client, Clock.SYSTEM,
                new ProxyCounts(metrics), config.responseMs());
    }

    /// Starts to search for members.
    ///
    /// @param directory the proxy's directory, which exists
    /// @param initial finds the members' peer URLs, if the directory has none yet
    /// @param cluster requests the list of members from a member
    /// @param client passes requests on to members
    /// @param metrics counts requests
    public static HttpProxy open(ServerConfig server, Path directory,
            Supplier<List<URI>> initial, RemoteCluster cluster, HttpForwarder client,
            MetricRegistry metrics) {
        ProcessConfig.Proxy config = server.process().proxy();
        var file = new ClusterFile(directory);
        Optional<List<URI>> kept = file.read();
        List<URI> peerUrls = kept.orElseGet(initial);
        LOG.info(kept.isPresent() ? "proxy using peer URLS from cluster file"
                : "proxy using peer URLS", "peer-urls", peerUrls);
        var endpoints = new Endpoints(Clock.SYSTEM, config.failureWaitMs(),
                server.listen().client().stream().anyMatch(url -> Url.of(url).secure()));
        var search = new MemberSearch(cluster, file, endpoints, peerUrls, config.refreshMs());
        search.start(Clock.SYSTEM);
        return new HttpProxy(config, endpoints, search, client, metrics);
    }

    /// The handlers for the client port.
    public List<HttpHandler> handlers() {
        return List.of(path("/", forwarding),
                path("/v2/config/local/proxy", new EndpointsPage()));
    }

    /// Creates the handler of a path. A read-only proxy responds to all other methods than GET with
    /// status 501.
    private HttpHandler path(String path, HttpHandler handler) {
        return new HttpHandler() {
            @Override
            public Set<String> prefixes() {
                return Set.of(path);
            }

            @Override
            public void handle(HttpExchange exchange) {
                if (readOnly && !exchange.method().equals("GET")) {
                    exchange.respond(NOT_IMPLEMENTED, Map.of(), new byte[0]);
                } else {
                    handler.handle(exchange);
                }
            }
        };
    }

    /// `GET /v2/config/local/proxy`: lists the URLs to which requests are forwarded, as JSON.
    private final class EndpointsPage implements HttpHandler {

        @Override
        public Set<String> prefixes() {
            return Set.of();
        }

        @Override
        public void handle(HttpExchange exchange) {
            if (!exchange.method().equals("GET")) {
                PlainText.methodNotAllowed(exchange, "GET");
                return;
            }
            var urls = new JsonArray();
            endpoints.available().forEach(url -> urls.add(url.toString()));
            var page = new JsonObject();
            page.add("endpoints", urls);
            exchange.respond(200, Map.of("Content-Type", "text/plain; charset=utf-8"),
                    (page + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /// Ends the search for members. Forwarded requests end with the event loops.
    @Override
    public void close() {
        search.close();
    }
}
