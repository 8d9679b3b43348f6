package kv.integration.access;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.method.Bidirectional;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.method.ServerStreaming;
import kv.api.method.Unary;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.plugin.PluginContext;

/// A plugin that calls the member's services through their Java interfaces, and checks no access
/// itself. An HTTP request for `/call/METHOD` and its response contain one protobuf message each.
/// The status is 204 for a stream without messages, and 400 for an error.
public final class ServiceCallPlugin implements HttpHandlerProvider {

    /// Called by the server.
    public ServiceCallPlugin() {
        // nothing to set up
    }

    @Override
    public String name() {
        return "calling";
    }

    @Override
    public HttpHandler create(PluginContext context) {
        Services services = context.services();
        return new HttpHandler() {
            @Override
            public Set<String> prefixes() {
                return Set.of("/call");
            }

            @Override
            public void handle(HttpExchange exchange) {
                Methods.ALL.stream().filter(method -> exchange.path().endsWith(method.fullName()))
                        .forEach(method -> call(services, method, exchange));
            }
        };
    }

    private static <S, Q extends MessageLite, R extends MessageLite> void call(
            Services services, Method<S, Q, R> method, HttpExchange exchange) {
        S service = services.find(method.service()).orElseThrow();
        var call = new Call<R>(exchange, ClientCall.unlimited());
        try {
            Q request = method.requests().parseFrom(exchange.body());
            switch (method) {
                case Unary<S, Q, R> unary -> unary.target().serve(service, call, request, call);
                case ServerStreaming<S, Q, R> streaming ->
                        streaming.target().serve(service, call, request, call);
                case Bidirectional<S, Q, R> both ->
                        both.target().open(service, call, call).next(request);
            }
        } catch (KvException refusal) {
            call.fail(refusal);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /// A call with the client's token, which is cancelled after its first response.
    private record Call<R extends MessageLite>(HttpExchange exchange, ClientCall cancellation)
            implements CallContext, Reply<R>, ReplyStream<R> {

        private void respond(int status, byte[] body) {
            loop().execute(() -> {
                if (!cancellation.cancelled()) {
                    cancellation.cancel();
                    exchange.respond(status, Map.of(), body);
                }
            });
        }

        @Override
        public void complete(R message) {
            respond(200, message.toByteArray());
        }

        @Override
        public void next(R message) {
            complete(message);
        }

        @Override
        public void complete() {
            respond(204, new byte[0]);
        }

        @Override
        public void fail(KvException refusal) {
            respond(400, refusal.getMessage().getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // ignored: the stream is always ready
        }

        @Override
        public Executor loop() {
            return exchange.loop();
        }

        @Override
        public long deadlineNs() {
            return Long.MAX_VALUE;
        }

        @Override
        public Optional<String> metadata(String key) {
            return exchange.header("Authorization").filter(_ -> key.equals("token"));
        }

        @Override
        public String peer() {
            return exchange.peer();
        }

        @Override
        public boolean cancelled() {
            return cancellation.cancelled();
        }

        @Override
        public void onCancel(Runnable action) {
            cancellation.onCancel(action);
        }
    }
}
