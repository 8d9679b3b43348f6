package kv.server.telemetry;

import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.service.CallContext;
import kv.api.service.HealthService;
import kv.member.call.CallTrace;

/// Decides which requests are traced: those whose caller traces them, and a share of those whose
/// caller sends no trace. Any thread.
public final class Tracer implements CallTrace.Starter {

    private static final double MILLION = 1e6;
    private static final long NS_PER_SECOND = 1_000_000_000;
    /// Health checks are not traced, nor are methods that a plugin names.
    private static final Set<String> METHODS = Methods.ALL.stream()
            .filter(method -> method.service() != HealthService.class).map(Method::fullName)
            .collect(Collectors.toUnmodifiableSet());

    private final long sampledBelow;
    private final InstantSource clock;
    private final LongSupplier chance;
    private final Consumer<Span> finished;

    /// @param perMillion how many of a million requests are traced
    /// @param chance returns random numbers for ids
    /// @param finished receives the finished spans
    Tracer(int perMillion, InstantSource clock, LongSupplier chance, Consumer<Span> finished) {
        this.sampledBelow = (long) (perMillion / MILLION * Long.MAX_VALUE);
        this.clock = clock;
        this.chance = chance;
        this.finished = finished;
    }

    @Override
    public CallTrace start(CallContext call, String method, boolean streamed) {
        return !METHODS.contains(method) ? CallTrace.NONE
                : call(method, call.metadata(TraceParent.KEY))
                        .<CallTrace>map(span -> new CallSpans(span, streamed))
                        .orElse(CallTrace.NONE);
    }

    /// Begins the span of a call; empty if it is not traced.
    ///
    /// @param method such as `etcdserverpb.KV/Range`
    /// @param caller the metadata entry `traceparent`
    private Optional<Span> call(String method, Optional<String> caller) {
        Optional<TraceParent> parent = caller.flatMap(TraceParent::parse);
        if (parent.isPresent()) {
            return parent.filter(TraceParent::sampled).map(known ->
                    described(begin(Span.Scope.CALL, method, known.trace(), known.span())));
        }
        // As in etcd, this half of the id decides, so all members trace the same requests.
        long half = chance.getAsLong();
        return half >>> 1 >= sampledBelow ? Optional.empty() : Optional.of(described(begin(
                Span.Scope.CALL, method, hex(chance.getAsLong() | 1) + hex(half), "")));
    }

    private static Span described(Span span) {
        span.set("rpc.method", span.name());
        span.set("rpc.system.name", "grpc");
        return span;
    }

    Span begin(Span.Scope scope, String name, String trace, String parent) {
        return new Span(
                this, scope, name, new Span.Ids(trace, hex(chance.getAsLong() | 1), parent));
    }

    private static String hex(long number) {
        return HexFormat.of().toHexDigits(number);
    }

    long nowNs() {
        Instant now = clock.instant();
        return now.getEpochSecond() * NS_PER_SECOND + now.getNano();
    }

    void finished(Span span) {
        finished.accept(span);
    }
}
