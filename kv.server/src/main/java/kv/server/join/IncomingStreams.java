package kv.server.join;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.transport.peer.PeerIdentity;

/// Records which members have reached this member at its advertised peer URL. Every member, of etcd
/// too, requests its Raft streams there. Catching up does not prove that a learner is reachable,
/// because it receives the entries over streams that it has requested itself. Any thread.
final class IncomingStreams {

    private static final String PREFIX = "/raft/stream";
    /// Limits the recorded ids, so that requests with invented ids cannot fill the heap. It is far
    /// above any cluster's size.
    private static final int MAX_MEMBERS = 1_000;
    private static final int MAX_ID_CHARS = 16;

    private final Set<String> requesterIds = ConcurrentHashMap.newKeySet();

    /// Wraps the handler of Raft streams to record the requests addressed to `memberId`. Any other
    /// handler is returned unwrapped, because the snapshot handler's type decides how it receives a
    /// body.
    HttpHandler watch(HttpHandler link, long memberId) {
        if (!link.prefixes().contains(PREFIX)) {
            return link;
        }
        return new HttpHandler() {
            @Override
            public Set<String> prefixes() {
                return link.prefixes();
            }

            @Override
            public void handle(HttpExchange exchange) {
                recordRequest(exchange, Long.toHexString(memberId));
                link.handle(exchange);
            }
        };
    }

    private void recordRequest(HttpExchange exchange, String self) {
        String path = exchange.path();
        String from = path.substring(path.lastIndexOf('/') + 1);
        if (from.length() <= MAX_ID_CHARS && requesterIds.size() < MAX_MEMBERS
                && exchange.header(PeerIdentity.RAFT_TO).filter(self::equals).isPresent()) {
            requesterIds.add(from);
        }
    }

    /// Whether a member has requested a stream since this one started.
    boolean wasRequestedBy(long id) {
        return requesterIds.contains(Long.toHexString(id));
    }
}
