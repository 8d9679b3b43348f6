package kv.server;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.HttpHandlerProvider;
import kv.api.spi.http.Port;
import kv.api.spi.plugin.PluginContext;

/// An HTTP handler on all ports that reports what its plugin context and its requests offer.
public final class ProbePlugin implements HttpHandlerProvider, HttpHandler {

    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

    private final AtomicInteger created = new AtomicInteger();
    private PluginContext context;

    @Override
    public String name() {
        return "probe";
    }

    @Override
    public Set<Port> ports() {
        return Set.of(Port.values());
    }

    @Override
    public HttpHandler create(PluginContext given) {
        context = given;
        context.metrics().counter("probe_handlers_total", "Handlers.", Map.of()).increment();
        created.incrementAndGet();
        return this;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of("/probe");
    }

    @Override
    public void handle(HttpExchange exchange) {
        Consumer<Object> answer = text -> exchange.respond(
                200, Map.of(), ("<" + text + ">").getBytes(StandardCharsets.UTF_8));
        switch (exchange.path()) {
            case "/probe/created" -> answer.accept(created);
            case "/probe/name" -> answer.accept(exchange.caller().commonName());
            case "/probe/loader" -> answer.accept(hasOwnLoader());
            case "/probe/task" -> context.executor().execute(
                    () -> answer.accept(thread() + " " + Thread.currentThread().isVirtual()));
            case "/probe/read" -> read(exchange.caller(), answer, () -> "read");
            default -> read(ClientCall.unlimited(), answer, this::thread);
        }
    }

    private void read(CallContext call, Consumer<Object> answer, Supplier<String> success) {
        var reply = new AwaitedReply<RangeResponse>();
        reply.future().whenComplete((response, failure) ->
                answer.accept(failure == null ? success.get() : failure.getMessage()));
        try {
            context.services().find(KvService.class).orElseThrow().range(call, READ, reply);
        } catch (KvException refusal) {
            reply.fail(refusal);
        }
    }

    private String thread() {
        return Thread.currentThread().getName() + " " + hasOwnLoader();
    }

    private boolean hasOwnLoader() {
        return Thread.currentThread().getContextClassLoader() == getClass().getClassLoader();
    }
}
