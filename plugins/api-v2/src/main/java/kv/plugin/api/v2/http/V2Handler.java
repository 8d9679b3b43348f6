package kv.plugin.api.v2.http;

import com.google.protobuf.MessageLite;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.Services;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.plugin.api.v2.store.KeySpace;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;

/// Handles all paths under `/v2`. Any thread.
public final class V2Handler implements HttpHandler, AutoCloseable {

    /// The paths of etcd's users and roles; the group is a name, or more.
    private static final Pattern AUTH =
            Pattern.compile("/v2/auth/(?:enable|(?:users|roles)(?:/(.+?))?/?)", Pattern.DOTALL);
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int TOO_MANY_REQUESTS = 429;

    private final KeySpace keySpace;
    private final ClientCheck clients;
    private final KeysHandler keys;
    private final MembersHandler members;
    private final StatsHandler stats;

    /// @param services the member's services
    /// @param clock the clock that determines when keys expire
    public V2Handler(Services services, InstantSource clock) {
        keySpace = new KeySpace(services, clock);
        clients = ClientCheck.of(services, keySpace.member());
        keys = new KeysHandler(keySpace);
        members = new MembersHandler(keySpace.member());
        stats = new StatsHandler(keySpace, clock);
    }

    @Override
    public Set<String> prefixes() {
        return Set.of("/v2");
    }

    @Override
    public boolean needsLogin(String path) {
        return true;
    }

    @Override
    public void handle(HttpExchange exchange) {
        String path = exchange.path();
        var reply = new JsonReplies(exchange);
        if (below(path, KeysHandler.PREFIX)) {
            serve(reply, client -> keys.handle(exchange, client),
                    "HEAD", "GET", "PUT", "POST", "DELETE");
        } else if (below(path, MembersHandler.MEMBERS)) {
            serve(reply, client -> members.members(reply, client.call()),
                    "GET", "POST", "DELETE", "PUT");
        } else if (path.equals(MembersHandler.MACHINES)) {
            serve(reply, _ -> members.machines(reply), "GET", "HEAD");
        } else if (StatsHandler.PATHS.contains(path)) {
            serve(reply, _ -> stats.handle(reply), "GET");
        } else {
            handleMissing(reply, path);
        }
    }

    /// Responds to a path that kvd lacks. Those of `/v2/auth` get etcd's headers and a reason.
    private void handleMissing(JsonReplies reply, String path) {
        Matcher auth = AUTH.matcher(path);
        Consumer<GatedClient> explain = _ -> keySpace.member().status(
                status -> explainAuth(reply.withClusterId(status)), _ -> explainAuth(reply));
        if (!auth.matches()) {
            reply.notFound();
        } else if (auth.group(1) != null && auth.group(1).contains("/")) {
            reply.error(BAD_REQUEST, "Invalid path");
        } else if (auth.group(1) != null || path.endsWith("/enable")) {
            serve(reply, explain, "GET", "PUT", "DELETE");
        } else {
            serve(reply, explain, "GET");
        }
    }

    private static void explainAuth(JsonReplies reply) {
        reply.error(JsonReplies.NOT_FOUND,
                "kvd has no separate v2 users; manage users and roles through the v3 API");
    }

    private static boolean below(String path, String prefix) {
        return path.equals(prefix) || path.startsWith(prefix + "/");
    }

    /// Runs the handler if the request has one of these methods, and its client may use the API.
    private void serve(JsonReplies reply, Consumer<GatedClient> handler, String... methods) {
        if (reply.allow(methods)) {
            clients.check(reply.exchange(), new ClientCheck.Result(
                    handler, (client, refusal) -> refuse(reply, client, refusal)));
        }
    }

    /// Shows the request to the gate, so that its audit has the attempt.
    private void refuse(JsonReplies reply, GatedClient client, KvException refusal) {
        HttpExchange exchange = reply.exchange();
        boolean ofKeys = below(exchange.path(), KeysHandler.PREFIX);
        Optional<MessageLite> like = ofKeys ? keys.like(exchange) : MembersHandler.like(exchange);
        like.ifPresent(
                request -> client.serveThroughGate(
                        exchange, request, gate -> gate.fail(refusal), _ -> { }));
        boolean limited = refusal.status() == StatusCode.RESOURCE_EXHAUSTED;
        V2Failure failure = limited ? new V2Failure(V2Error.RAFT_INTERNAL, refusal.getMessage())
                : KeysHandler.unauthorized();
        if (ofKeys) {
            keys.refuse(exchange, failure);
        } else {
            reply.error(limited ? TOO_MANY_REQUESTS : UNAUTHORIZED, failure.getMessage());
        }
    }

    @Override
    public void close() {
        keySpace.close();
    }
}
