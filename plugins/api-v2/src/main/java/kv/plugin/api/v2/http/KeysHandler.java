package kv.plugin.api.v2.http;

import com.google.protobuf.BytesValue;
import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.Reply;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.command.GetNode;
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
    void handle(HttpExchange exchange, GatedClient client) {
        KeyRequest request;
        try {
            request = KeyRequest.read(exchange, PREFIX, keys.nowNs());
        } catch (V2Failure failure) {
            refuse(exchange, failure);
            return;
        }
        Consumer<KvException> refuse = refusal -> refuse(exchange, client.allowed().getAsBoolean()
                ? new V2Failure(V2Error.RAFT_INTERNAL, refusal.getMessage()) : unauthorized());
        switch (request) {
            case KeyRequest.Wait wait -> withStatus(exchange, status -> exchange.loop().execute(
                    () -> watch(exchange, new KeyWatch(exchange, wait, status), client, refuse)));
            case KeyRequest.Run run -> client.serveThroughGate(exchange, like(exchange, request),
                    gate -> run(run, new Response(exchange, client, run.quiet(), gate)), refuse);
        }
    }

    static V2Failure unauthorized() {
        return new V2Failure(V2Error.UNAUTHORIZED, "Insufficient credentials");
    }

    /// The v3 request that is most like this one; empty if it is invalid.
    Optional<MessageLite> like(HttpExchange exchange) {
        try {
            return Optional.of(like(exchange, KeyRequest.read(exchange, PREFIX, keys.nowNs())));
        } catch (V2Failure invalid) {
            return Optional.empty();
        }
    }

    private static MessageLite like(HttpExchange exchange, KeyRequest request) {
        return GatedClient.equivalentV3Request(exchange, KeyRequest.key(exchange, PREFIX),
                request instanceof KeyRequest.Run run && run.command().alone());
    }

    private void run(KeyRequest.Run run, Response response) {
        if (run.local() && run.command() instanceof GetNode get) {
            keys.read(get, response);
        } else {
            keys.run(run.command(), run.action(), response);
        }
    }

    /// A wait is a stream at the gate, so that it ends with its token and its events are limited.
    private void watch(
            HttpExchange exchange, KeyWatch watch, GatedClient client,
            Consumer<KvException> refuse) {
        try {
            watch.open(client,
                    GatedClient.equivalentV3Request(exchange, watch.interest().key(), false),
                    () -> keys.unwatch(watch));
        } catch (KvException refusal) {
            refuse.accept(refusal);
            return;
        }
        keys.watch(watch, watch::refuse);
    }

    /// Responds with an error.
    void refuse(HttpExchange exchange, V2Failure failure) {
        withStatus(exchange, status -> KeyResponses.refuse(exchange, status, failure));
    }

    /// Requests the member's status, which every response contains: the cluster's id and the
    /// position in the log.
    private void withStatus(
            HttpExchange exchange, Consumer<StatusResponse> respond) {
        keys.member().statusOnAnyThread(respond, refusal -> stopped(exchange, refusal));
    }

    private static void stopped(HttpExchange exchange, KvException refusal) {
        KeyResponses.refuse(exchange, StatusResponse.getDefaultInstance(),
                new V2Failure(V2Error.RAFT_INTERNAL, refusal.getMessage()));
    }

    /// Sends the result of a command to the client.
    private final class Response implements Caller {

        private final HttpExchange exchange;
        private final GatedClient client;
        private final boolean quiet;
        private final Reply<BytesValue> gate;

        Response(HttpExchange exchange, GatedClient client, boolean quiet, Reply<BytesValue> gate) {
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
            byte[] body = KeyResponses.line(result.event(), quiet);
            gate.complete(GatedClient.responseMessage(body));
            withStatus(exchange, status -> KeyResponses.answer(exchange, status, result, body));
        }

        @Override
        public void refused(V2Failure failure) {
            gate.fail(new KvException(StatusCode.UNKNOWN, failure.error().text()));
            refuse(exchange, failure);
        }
    }
}
