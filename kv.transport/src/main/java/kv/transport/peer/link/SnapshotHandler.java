package kv.transport.peer.link;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import kv.api.spi.http.HttpExchange;
import kv.transport.http.ChannelExchange;
import kv.transport.http.PlainText;
import kv.transport.http.StreamedHandler;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;

/// `POST /raft/snapshot`: receives a raft message followed by a database, in a body of any length.
/// The response is sent when the database is loaded or has been found unusable.
///
/// `POST /raft/snapshot/rows` has compressed rows in place of the database. A sender asks with
/// `GET` first. Members that do not take them, such as etcd's, respond to both with status 404, so
/// none can mistake them for a database.
///
/// Each reception needs a thread, a queue and disk space, so only a few run at the same time.
/// Further senders get status 503 and try again later.
final class SnapshotHandler implements StreamedHandler {

    static final String PATH = "/raft/snapshot";
    static final String ROWS_PATH = "/raft/snapshot/rows";

    private static final int MAX_RECEPTIONS = 4;

    private final NettyPeerLinks links;
    private final PeerIdentity self;
    private final RequestCheck check;
    private final PeerEvents events;
    private final Semaphore receptions = new Semaphore(MAX_RECEPTIONS);

    SnapshotHandler(NettyPeerLinks links, PeerIdentity self, RequestCheck check,
            PeerEvents events) {
        this.links = links;
        this.self = self;
        this.check = check;
        this.events = events;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH, ROWS_PATH);
    }

    @Override
    public void handle(HttpExchange exchange) {
        boolean rows = exchange.path().equals(ROWS_PATH) && events.takesSnapshotRows();
        if (rows && exchange.method().equals("GET")) {
            exchange.respond(204, Map.of(), new byte[0]);
            return;
        }
        String path = rows ? ROWS_PATH : PATH;
        if (!check.acceptsPost(exchange, path, text -> refuse(exchange, 412, text))) {
            return;
        }
        if (!receptions.tryAcquire()) {
            refuse(exchange, 503, "too many snapshots are being received");
            return;
        }
        long sender = RequestCheck.sender(exchange).orElse(0L);
        new SnapshotReception((ChannelExchange) exchange, self,
                rows ? events::snapshotRows : events::snapshot, links.snapshotCountsFrom(sender),
                receptions::release).begin();
    }

    private void refuse(HttpExchange exchange, int status, String text) {
        PlainText.error(exchange, status, text,
                Map.of(PeerIdentity.CLUSTER_ID, self.cluster(), "Connection", "close"));
    }
}
