package kv.server.http;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.member.call.InternalCall;
import kv.transport.http.PlainText;
import kv.transport.peer.PeerIdentity;

/// `GET /members/hashkv` on the peer port, with the revision in a JSON body. Other members compare
/// the hash with their own to detect corruption. Any thread.
public final class HashKvHandler implements HttpHandler {

    private static final Gson GSON = new Gson();
    private static final String PATH = "/members/hashkv";
    private static final String ERROR_PREFIX = "etcdserver: ";
    private static final int BAD_REQUEST = 400;
    private static final int WRONG_CLUSTER = 412;
    private static final int UNAVAILABLE = 503;

    private final String clusterId;
    private final MaintenanceService maintenance;
    private final BooleanSupplier withheld;

    /// @param clusterId the cluster's id in hexadecimal
    /// @param maintenance the service that computes the hash
    /// @param withheld see [kv.member.RunningMember#withholdsHash()]
    public HashKvHandler(
            String clusterId, MaintenanceService maintenance, BooleanSupplier withheld) {
        this.clusterId = clusterId;
        this.maintenance = maintenance;
        this.withheld = withheld;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.method().equals("GET")) {
            PlainText.methodNotAllowed(exchange, "GET");
        } else if (!exchange.path().equals(PATH)) {
            PlainText.error(exchange, BAD_REQUEST, "bad path");
        } else if (!ofThisCluster(exchange)) {
            PlainText.error(exchange, WRONG_CLUSTER, "cluster ID mismatch");
        } else if (withheld.getAsBoolean()) {
            PlainText.error(exchange, UNAVAILABLE,
                    "a learner of kvd takes no part in etcd's corruption checks; this is expected");
        } else {
            hash(exchange);
        }
    }

    private boolean ofThisCluster(HttpExchange exchange) {
        String meant = exchange.header(PeerIdentity.CLUSTER_ID).orElse("");
        return meant.isEmpty() || meant.equals(clusterId);
    }

    private void hash(HttpExchange exchange) {
        HashKVRequest request;
        try {
            request = request(new String(exchange.body(), StandardCharsets.UTF_8));
        } catch (RuntimeException e) { // Gson has many kinds
            PlainText.error(exchange, BAD_REQUEST, "error unmarshalling request");
            return;
        }
        maintenance.hashKv(new InternalCall(), request, new Reply<>() {
            @Override
            public void complete(HashKVResponse hash) {
                exchange.respond(200, Map.of("Content-Type", "application/json",
                        "X-Etcd-Cluster-Id", clusterId), text(hash));
            }

            @Override
            public void fail(KvException refusal) {
                String reason = refusal.getMessage();
                PlainText.error(exchange, BAD_REQUEST, reason.startsWith(ERROR_PREFIX)
                        ? reason.substring(ERROR_PREFIX.length()) : reason);
            }
        });
    }

    private static HashKVRequest request(String body) {
        JsonObject json = GSON.fromJson(body, JsonObject.class);
        if (json == null) {
            throw new JsonParseException("no body");
        }
        return HashKVRequest.newBuilder()
                .setRevision(json.has("revision") ? json.get("revision").getAsLong() : 0).build();
    }

    /// Encodes the response in JSON. Fields that are zero are omitted, as in Go.
    private static byte[] text(HashKVResponse hash) {
        JsonObject json = new JsonObject();
        JsonObject header = new JsonObject();
        add(header, "revision", hash.getHeader().getRevision());
        json.add("header", header);
        add(json, "hash", Integer.toUnsignedLong(hash.getHash()));
        add(json, "compact_revision", hash.getCompactRevision());
        add(json, "hash_revision", hash.getHashRevision());
        return GSON.toJson(json).getBytes(StandardCharsets.UTF_8);
    }

    private static void add(JsonObject json, String name, long value) {
        if (value != 0) {
            json.addProperty(name, value);
        }
    }
}
