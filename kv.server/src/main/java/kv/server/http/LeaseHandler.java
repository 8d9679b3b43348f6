package kv.server.http;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.util.Map;
import java.util.Set;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.ClientCall;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.member.cluster.peer.LeaseMessages;
import kv.member.cluster.peer.LeaseRenewalBatch;
import kv.member.service.lease.expiry.LeaderLeases;
import kv.member.service.lease.expiry.Renewal;
import kv.transport.http.PlainText;

/// `/leases` and `/leases/internal` on the peer port. Followers forward their clients' lease
/// requests to the leader here. 404 means that the lease does not exist. The leader must therefore
/// always serve these paths: otherwise followers would report live leases as expired.
/// Followers that run kvd send their renewals as a [LeaseRenewalBatch].
public final class LeaseHandler implements HttpHandler {

    private static final String RENEW = "/leases";
    private static final String TIME_TO_LIVE = "/leases/internal";
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int FAILED = 500;

    private final LeaderLeases desk;

    public LeaseHandler(LeaderLeases desk) {
        this.desk = desk;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(RENEW);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.method().equals("POST")) {
            PlainText.methodNotAllowed(exchange, "");
            return;
        }
        try {
            switch (exchange.path()) {
                case RENEW -> renew(exchange, LeaseKeepAliveRequest.parseFrom(exchange.body()));
                case LeaseRenewalBatch.PATH -> renewAll(exchange);
                case TIME_TO_LIVE -> timeToLive(exchange, LeaseTimeToLiveRequest.parseFrom(
                        LeaseMessages.unwrap(exchange.body())));
                default -> PlainText.error(exchange, BAD_REQUEST,
                        "unknown request path \"" + exchange.path() + "\"");
            }
        } catch (InvalidProtocolBufferException e) {
            PlainText.error(exchange, BAD_REQUEST, "error unmarshalling request");
        }
    }

    private void renew(HttpExchange exchange, LeaseKeepAliveRequest request) {
        desk.renewHere(new Renewal(request.getID(), Runnable::run, new Renewal.Outcome() {
            @Override
            public void renewed(long ttlSeconds) {
                if (ttlSeconds == 0) {
                    PlainText.error(exchange, NOT_FOUND, "lease not found");
                } else {
                    respond(exchange, LeaseKeepAliveResponse.newBuilder()
                            .setID(request.getID()).setTTL(ttlSeconds).build().toByteArray());
                }
            }

            @Override
            public void refused(KvException reason) {
                PlainText.error(exchange, BAD_REQUEST, reason.getMessage());
            }
        }));
    }

    /// A refusal has a status of 500, because one of 400 means that batches are unknown here.
    private void renewAll(HttpExchange exchange) {
        LeaseRenewalBatch.decode(exchange.body()).ifPresentOrElse(
                ids -> desk.renewAllHere(ids,
                        ttls -> exchange.respond(200, Map.of(), LeaseRenewalBatch.encode(ttls)),
                        refusal -> PlainText.error(exchange, FAILED, refusal.getMessage())),
                () -> PlainText.error(exchange, BAD_REQUEST, "error unmarshalling request"));
    }

    private void timeToLive(HttpExchange exchange, LeaseTimeToLiveRequest request) {
        // The requests of all other members count as those of one client.
        ClientCall call = ClientCall.unlimited();
        exchange.onClose(call::cancel);
        desk.timeToLiveHere(call, request, answer -> {
            if (answer.getGrantedTTL() == 0) {
                PlainText.error(exchange, NOT_FOUND, "lease not found");
            } else {
                // An etcd follower fills the header in, and panics if there is none.
                respond(exchange, wrapped(answer.toBuilder()
                        .setHeader(ResponseHeader.getDefaultInstance()).build()));
            }
        }, refusal -> PlainText.error(exchange, FAILED, refusal.getMessage()));
    }

    private static byte[] wrapped(MessageLite message) {
        return LeaseMessages.wrap(message);
    }

    private static void respond(HttpExchange exchange, byte[] body) {
        exchange.respond(200, Map.of("Content-Type", "application/protobuf"), body);
    }
}
