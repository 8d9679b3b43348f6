package kv.plugin.api.v2.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Set;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.spi.http.BasicLogin;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.plugin.api.v2.command.Content;
import kv.plugin.api.v2.command.SetNode;
import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Tree;
import kv.plugin.api.v2.tree.V2Failure;
import kv.plugin.api.v2.tree.Value;

/// Parses requests of the v2 API, and runs their commands on a tree with the key `/a/b`. It stands
/// in for [V2Handler], whose own thread would make a run unrepeatable.
public final class V2Requests implements HttpHandler {

    private static final long NOW_NS = 1_700_000_000_000_000_000L;

    private final Tree tree = new Tree(1);

    public V2Requests() {
        var draft = new Draft(tree, NOW_NS);
        new SetNode("/a/b", new Content(Value.of("c"), false, 0, false)).run(draft);
        draft.changes().values().forEach(node -> tree.put(node.orElseThrow()));
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(KeysHandler.PREFIX, MembersHandler.MEMBERS);
    }

    @Override
    public void handle(HttpExchange exchange) {
        BasicLogin.of(exchange).ifPresent(login -> login.readings("root"::equals));
        if (exchange.path().startsWith(KeysHandler.PREFIX)) {
            serveKeys(exchange);
        } else {
            exchange.respond(hasPeerUrls(exchange) ? 201 : 400, Map.of(), new byte[0]);
        }
    }

    private void serveKeys(HttpExchange exchange) {
        var draft = new Draft(tree, NOW_NS);
        try {
            KeyRequest request = KeyRequest.read(exchange, KeysHandler.PREFIX, NOW_NS);
            exchange.respond(200, Map.of(), request instanceof KeyRequest.Run run
                    ? KeyResponses.line(run.command().run(draft), run.quiet()) : new byte[0]);
        } catch (V2Failure refusal) {
            KeyResponses.refuse(exchange, StatusResponse.getDefaultInstance(), refusal);
        }
    }

    private static boolean hasPeerUrls(HttpExchange exchange) {
        try {
            return !PeerUrls.read(new String(exchange.body(), UTF_8)).isEmpty();
        } catch (IllegalArgumentException refusal) {
            return false;
        }
    }
}
