package kv.plugin.api.v2.http;

import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.Reply;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.store.Caller;
import kv.plugin.api.v2.store.KeySpace;
import kv.plugin.api.v2.store.Result;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;

/// Handles `/v2/keys`. Any thread.
///
/// @param keys the keys of the v2 API
record KeysHandler(KeySpace keys) {

    static final String PREFIX = "/v2/keys";

    /// Handles a request whose client is allowed to use the API.
    void handle(HttpExchange exchange, Client client) {
        KeyRequest request;
        try {
            request = KeyRequest.read(exchange, PREFIX, keys.nowNs());
        } catch (V2Failure failure) {
            refuse(exchange, failure);
            return;
        }
        client.pass(exchange, KeyRequest.key(exchange, PREFIX),
                request instanceof KeyRequest.Run run && run.command().alone(),
                gate -> serve(exchange, request, client, gate),
                refusal -> refuse(exchange, client.allowed().getAsBoolean()
                        ? new V2Failure(V2Error.RAFT_INTERNAL, refusal.getMessage())
                        : new V2Failure(V2Error.UNAUTHORIZED, "Insufficient credentials")));
    }

    private void serve(HttpExchange exchange, KeyRequest request, Client client,
            Reply<RangeResponse> gate) {
        switch (request) {
            case KeyRequest.Wait wait -> {
                gate.complete(RangeResponse.getDefaultInstance());
                watch(exchange, wait);
            }
            case KeyRequest.Run run when run.local() ->
                    keys.read(run.command(), new Response(exchange, client, false, gate));
            case KeyRequest.Run run -> keys.run(run.command(), run.action(),
                    new Response(exchange, client, run.quiet(), gate));
        }
    }

    private void watch(HttpExchange exchange, KeyRequest.Wait wait) {
        withStatus(exchange, status -> {
            var watch = new KeyWatch(exchange, wait, status);
            exchange.onClose(() -> {
                watch.leave();
                keys.unwatch(watch);
            });
            keys.watch(watch, failure -> KeyResponses.refuse(exchange, status, failure));
        });
    }

    /// Responds with an error.
    void refuse(HttpExchange exchange, V2Failure failure) {
        withStatus(exchange, status -> KeyResponses.refuse(exchange, status, failure));
    }

    /// Requests the member's status, which every response contains: the cluster's id and the
    /// position in the log.
    private void withStatus(
            HttpExchange exchange, Consumer<StatusResponse> respond) {
        keys.member().status(respond, refusal -> stopped(exchange, refusal));
    }

    private static void stopped(HttpExchange exchange, KvException refusal) {
        KeyResponses.refuse(exchange, StatusResponse.getDefaultInstance(),
                new V2Failure(V2Error.RAFT_INTERNAL, refusal.getMessage()));
    }

    /// Sends the result of a command to the client.
    private final class Response implements Caller {

        private final HttpExchange exchange;
        private final Client client;
        private final boolean quiet;
        private final Reply<RangeResponse> gate;

        Response(HttpExchange exchange, Client client, boolean quiet,
                Reply<RangeResponse> gate) {
            this.exchange = exchange;
            this.client = client;
            this.quiet = quiet;
            this.gate = gate;
        }

        @Override
        public boolean allowed() {
            return client.allowed().getAsBoolean();
        }

        @Override
        public boolean gone() {
            return client.call().cancelled();
        }

        @Override
        public void done(Result result) {
            gate.complete(RangeResponse.getDefaultInstance());
            withStatus(exchange, status ->
                    KeyResponses.answer(exchange, status, result, quiet));
        }

        @Override
        public void refused(V2Failure failure) {
            gate.fail(new KvException(StatusCode.UNKNOWN, failure.error().text()));
            refuse(exchange, failure);
        }
    }
}
