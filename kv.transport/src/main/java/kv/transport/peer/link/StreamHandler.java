package kv.transport.peer.link;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.transport.http.ChannelExchange;
import kv.transport.http.PlainText;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.codec.StreamKind;

/// `GET /raft/stream/…`: another member requests a stream of messages. The response has no end:
/// until the connection closes, this member writes its messages for the other member into it.
///
/// The checks are in etcd's order, because the status tells the other member what to do. Status 410
/// stops its process, so only removed members get it.
final class StreamHandler implements HttpHandler {

    private final NettyPeerLinks links;
    private final PeerIdentity self;
    private final RequestCheck check;
    private final PeerEvents events;

    StreamHandler(NettyPeerLinks links, PeerIdentity self, RequestCheck check, PeerEvents events) {
        this.links = links;
        this.self = self;
        this.check = check;
        this.events = events;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(StreamKind.PREFIX);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.method().equals("GET")) {
            PlainText.methodNotAllowed(exchange, "GET");
            return;
        }
        Optional<String> refusal = check.refusal(exchange);
        if (refusal.isPresent()) {
            refuse(exchange, 412, refusal.get());
            return;
        }
        String path = exchange.path();
        int slash = path.lastIndexOf('/');
        Optional<StreamKind> kind = StreamKind.ofFolder(path.substring(0, slash));
        Optional<Long> dialer = RequestCheck.id(path.substring(slash + 1));
        if (kind.isEmpty()) {
            refuseAndCount(exchange, 404, "invalid path");
        } else if (dialer.isEmpty()) {
            refuseAndCount(exchange, 404, "invalid from");
        } else {
            answer(exchange, kind.get(), dialer.get());
        }
    }

    private void answer(HttpExchange exchange, StreamKind kind, long dialer) {
        RemotePeer peer = links.member(dialer);
        String expected = exchange.header(PeerIdentity.RAFT_TO).orElse("");
        var log = new StreamLog(self, dialer, kind, "writer", links.refusals());
        if (events.removed(dialer)) {
            refuseAndCount(exchange, 410, "removed member");
        } else if (peer == null) {
            links.introduce(dialer, RequestCheck.urls(exchange));
            refuseAndCount(exchange, 404, "error sender not found");
        } else if (!expected.equals(Long.toHexString(self.memberId()))) {
            log.logMemberIdMismatch(expected);
            refuseAndCount(exchange, 412, "to field mismatch");
        } else {
            peer.attach(kind, ((ChannelExchange) exchange).takeOver(200, headers()),
                    exchange.header(StreamReader.TERM_PROPOSALS).isPresent());
            log.logEstablished();
        }
    }

    private void refuseAndCount(HttpExchange exchange, int status, String text) {
        check.count();
        refuse(exchange, status, text);
    }

    private void refuse(HttpExchange exchange, int status, String text) {
        PlainText.error(exchange, status, text, headers());
    }

    private Map<String, String> headers() {
        return Map.of(PeerIdentity.CLUSTER_ID, self.cluster(),
                PeerIdentity.SERVER_VERSION, self.version());
    }
}
