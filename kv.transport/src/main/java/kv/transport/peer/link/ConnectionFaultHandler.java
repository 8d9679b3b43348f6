package kv.transport.peer.link;

import java.net.URI;
import java.util.Map;
import java.util.Set;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.transport.http.PlainText;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.client.PeerRequest;

/// Receives a peer's report that it cannot open new connections to this member. etcd and earlier
/// releases answer it with an error, which the sender ignores. Any thread.
record ConnectionFaultHandler(NettyPeerLinks links, RequestCheck check) implements HttpHandler {

    private static final String PATH = "/raft/connection-fault";
    private static final String REASON_HEADER = "X-Kvd-Reason";
    private static final int MAX_REASON_CHARS = 1000;
    private static final long TIMEOUT_MS = 4_000;
    private static final int NO_CONTENT = 204;
    private static final int PRECONDITION_FAILED = 412;

    /// Creates the request that reports a connection fault to the peer at a URL.
    static PeerRequest reportRequest(PeerIdentity self, URI url, String reason) {
        Map<String, String> headers = self.requestHeaders();
        headers.put(REASON_HEADER, printable(reason));
        return new PeerRequest("POST", url, PATH, headers, new byte[0], TIMEOUT_MS);
    }

    /// Shortens the reason and reduces it to printable ASCII, because it is put into a header and
    /// later printed on terminals.
    private static String printable(String reason) {
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS))
                .replaceAll("[^ -~]", "?").strip();
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (check.acceptsPost(exchange, PATH,
                text -> PlainText.error(exchange, PRECONDITION_FAILED, text))) {
            RequestCheck.sender(exchange).map(links::member).ifPresent(peer -> peer.trial()
                    .onReport(printable(exchange.header(REASON_HEADER).orElse("unknown"))));
            exchange.respond(NO_CONTENT, Map.of(), new byte[0]);
        }
    }
}
