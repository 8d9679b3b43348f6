package kv.server.join;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.transport.peer.PeerIdentity;

/// Notes which members have reached this one at its advertised peer URL. Every member, also one of
/// etcd, requests its streams there. That a learner catches up proves nothing, because it gets the
/// entries over the streams that it has requested itself. Any thread.
final class IncomingStreams {

    private static final String PREFIX = "/raft/stream";
    /// Far more than a cluster has members; requests with invented ids cannot fill the heap.
    private static final int MAX_MEMBERS = 1_000;
    private static final int MAX_ID_CHARS = 16;

    private final Set<String> members = ConcurrentHashMap.newKeySet();

    /// Makes the handler of streams note the requests for those of a member. Any other handler is
    /// returned as it is, because the type of the one for snapshots decides how it gets a body.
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
                note(exchange, Long.toHexString(memberId));
                link.handle(exchange);
            }
        };
    }

    private void note(HttpExchange exchange, String self) {
        String path = exchange.path();
        String from = path.substring(path.lastIndexOf('/') + 1);
        if (from.length() <= MAX_ID_CHARS && members.size() < MAX_MEMBERS
                && exchange.header(PeerIdentity.RAFT_TO).filter(self::equals).isPresent()) {
            members.add(from);
        }
    }

    /// Whether a member has requested a stream since this one started.
    boolean requestedBy(long id) {
        return members.contains(Long.toHexString(id));
    }
}
