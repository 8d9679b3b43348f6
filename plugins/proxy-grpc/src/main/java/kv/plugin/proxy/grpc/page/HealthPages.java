package kv.plugin.proxy.grpc.page;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.WatchService;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;

/// The health checks: `/health` reads a key, `/proxy/health` also starts a watch. Any thread.
///
/// @param keys those of the members, without a namespace
/// @param watches those of the proxy
public record HealthPages(KvService keys, WatchService watches) {

    private static final Duration READ_LIMIT = Duration.ofSeconds(1);
    private static final long WATCH_LIMIT_S = 3;
    /// No limit refuses a read of this key.
    private static final ByteString KEY = ByteString.copyFromUtf8("health");
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    /// The handlers of both pages.
    public List<HttpHandler> handlers() {
        return List.of(
                new Page("/health", exchange -> read(reason -> answer(exchange, reason))),
                new Page("/proxy/health", exchange -> read(reason -> {
                    if (reason.isPresent()) {
                        answer(exchange, reason);
                    } else {
                        watch(failed -> answer(exchange, failed));
                    }
                })));
    }

    private static void answer(HttpExchange exchange, Optional<String> reason) {
        String quoted = reason.orElse("").replace("\\", "\\\\").replace("\"", "\\\"");
        String text = "{\"health\":\"" + reason.isEmpty() + "\",\"reason\":\"" + quoted + "\"}";
        if (reason.isEmpty()) {
            exchange.respond(OK, Map.of("Content-Type", "text/plain; charset=utf-8"),
                    text.getBytes(StandardCharsets.UTF_8));
        } else {
            Page.error(exchange, UNAVAILABLE, text, Map.of());
        }
    }

    /// Reads a key.
    ///
    /// @param done receives the reason if the read has failed; otherwise an empty result. A
    ///     "permission denied" error counts as success, because it shows that the cluster responds
    private void read(Consumer<Optional<String>> done) {
        keys.range(ClientCall.within(READ_LIMIT),
                RangeRequest.newBuilder().setKey(KEY).build(), new Reply<>() {
                    @Override
                    public void complete(RangeResponse message) {
                        done.accept(Optional.empty());
                    }

                    @Override
                    public void fail(KvException refusal) {
                        boolean denied = refusal.status() == StatusCode.PERMISSION_DENIED
                                || refusal.status() == StatusCode.INVALID_ARGUMENT;
                        done.accept(denied ? Optional.empty()
                                : Optional.of("GET ERROR:" + refusal.getMessage()));
                    }
                });
    }

    private void watch(Consumer<Optional<String>> done) {
        var begun = new CompletableFuture<Void>();
        ClientCall call = ClientCall.unlimited();
        watches.watch(call, new FirstResponse(begun))
                .next(WatchRequest.newBuilder().setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(KEY)).build());
        begun.orTimeout(WATCH_LIMIT_S, TimeUnit.SECONDS).whenComplete((_, failure) -> {
            call.cancel();
            done.accept(failure == null ? Optional.empty() : Optional.of("WATCH TIMEOUT"));
        });
    }

    /// Completes a future when the first response of a watch has arrived.
    private record FirstResponse(CompletableFuture<Void> begun)
            implements ReplyStream<WatchResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // ignored: this stream is always ready
        }

        @Override
        public void next(WatchResponse message) {
            begun.complete(null);
        }

        @Override
        public void complete() {
            // ignored: the time limit of the check ends the wait
        }

        @Override
        public void fail(KvException refusal) {
            if (refusal.status() == StatusCode.RESOURCE_EXHAUSTED) {
                begun.complete(null); // a limit has refused it, so the member responds
            } else {
                begun.completeExceptionally(refusal);
            }
        }
    }
}
