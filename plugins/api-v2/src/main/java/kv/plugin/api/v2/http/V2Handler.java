package kv.plugin.api.v2.http;

import com.google.protobuf.MessageLite;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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

    private static final Set<String> KEY_METHODS = Set.of("HEAD", "GET", "PUT", "POST", "DELETE");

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
    public void handle(HttpExchange exchange) {
        String path = exchange.path();
        if (below(path, KeysHandler.PREFIX)) {
            if (KEY_METHODS.contains(exchange.method())) {
                checked(exchange, client -> keys.handle(exchange, client));
            } else {
                JsonReplies.wrongMethod(exchange, "HEAD,GET,PUT,POST,DELETE");
            }
        } else if (below(path, MembersHandler.MEMBERS)) {
            checked(exchange, client -> members.members(exchange, client.call()));
        } else if (path.equals(MembersHandler.MACHINES)) {
            checked(exchange, _ -> members.machines(exchange));
        } else if (below(path, StatsHandler.PREFIX)) {
            checked(exchange, _ -> stats.handle(exchange));
        } else {
            JsonReplies.notFound(exchange);
        }
    }

    private static boolean below(String path, String prefix) {
        return path.equals(prefix) || path.startsWith(prefix + "/");
    }

    private void checked(HttpExchange exchange, Consumer<GatedClient> handler) {
        clients.check(exchange, new ClientCheck.Result(
                handler, (client, refusal) -> refuse(exchange, client, refusal)));
    }

    /// Shows the request to the gate, so that its audit has the attempt.
    private void refuse(HttpExchange exchange, GatedClient client, KvException refusal) {
        Optional<MessageLite> like = below(exchange.path(), KeysHandler.PREFIX)
                ? keys.like(exchange) : MembersHandler.like(exchange);
        like.ifPresent(
                request -> client.serveThroughGate(
                        exchange, request, gate -> gate.fail(refusal), _ -> { }));
        keys.refuse(exchange, refusal.status() == StatusCode.RESOURCE_EXHAUSTED
                ? new V2Failure(V2Error.RAFT_INTERNAL, refusal.getMessage())
                : KeysHandler.unauthorized());
    }

    @Override
    public void close() {
        keySpace.close();
    }
}
