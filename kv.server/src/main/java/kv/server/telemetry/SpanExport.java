package kv.server.telemetry;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.ProcessConfig;
import kv.member.log.Log;
import kv.member.loop.Clock;

/// Sends finished spans to the collector, on its own thread. As in OpenTelemetry's libraries, it
/// sends them when there are 512, or after five seconds. A batch that fails for a temporary reason
/// is repeated for about a minute. If the collector is too slow, spans are dropped and counted.
public final class SpanExport implements AutoCloseable {

    private static final Log LOG = Log.of(SpanExport.class);
    private static final String METHOD =
            "opentelemetry.proto.collector.trace.v1.TraceService/Export";
    private static final int WAITING = 2_048;
    private static final int BATCH = 512;
    private static final long BATCH_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CLOSE_MS = 3_000;
    private static final List<Long> PAUSES_MS =
            List.of(200L, 1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 30_000L);
    /// The failures after which OTLP asks for another attempt.
    private static final Set<StatusCode> TEMPORARY = Set.of(
            StatusCode.CANCELED, StatusCode.DEADLINE_EXCEEDED, StatusCode.ABORTED,
            StatusCode.OUT_OF_RANGE, StatusCode.UNAVAILABLE, StatusCode.DATA_LOSS);

    private final ClientSession collector;
    private final Map<String, Object> resource = new LinkedHashMap<>();
    /// Finished spans. An empty element wakes the thread at shutdown.
    private final BlockingQueue<Optional<Span>> spans = new ArrayBlockingQueue<>(WAITING);
    private final Thread thread = Thread.ofPlatform().daemon().name("kvd-tracing")
            .unstarted(this::run);
    private final int perMillion;
    private final LongAdder lost = new LongAdder();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    private SpanExport(ProcessConfig.Tracing config, ClientSession collector) {
        this.collector = collector;
        this.perMillion = config.perMillion();
        resource.put("service.name", config.service());
        if (!config.instance().isEmpty()) {
            resource.put("service.instance.id", config.instance());
        }
    }

    /// Starts the thread. The connection is opened with the first batch.
    public static SpanExport start(ProcessConfig.Tracing config, ClientProvider clients) {
        var export = new SpanExport(
                config, clients.connect(ClientOptions.to(List.of(config.address()))));
        export.thread.start();
        LOG.info("distributed tracing setup enabled", "address", config.address(),
                "service-name", config.service(), "service-instance-id", config.instance(),
                "sampling-rate", config.perMillion());
        return export;
    }

    /// Creates the tracer whose finished spans are sent.
    ///
    /// @param chance returns random numbers; any thread may call it
    public Tracer tracer(LongSupplier chance) {
        return new Tracer(perMillion, InstantSource.system(), chance, span -> {
            if (!spans.offer(Optional.of(span))) {
                lost.increment();
            }
        });
    }

    /// Registers the number of spans that have not reached the collector.
    public SpanExport bind(MetricRegistry metrics) {
        metrics.counter("kvd_trace_lost_spans_total",
                "Spans that were dropped because the collector has failed or is too slow.",
                Map.of(), lost::sum);
        return this;
    }

    private void run() {
        while (!closed.isDone()) {
            send(batch());
        }
        while (!spans.isEmpty()) {
            send(batch());
        }
        ended.complete(null);
    }

    private List<Span> batch() {
        List<Span> batch = new ArrayList<>();
        long end = Clock.SYSTEM.nowNs() + BATCH_NS;
        try {
            while (batch.size() < BATCH && !(closed.isDone() && spans.isEmpty())) {
                Optional<Span> next =
                        spans.poll(end - Clock.SYSTEM.nowNs(), TimeUnit.NANOSECONDS);
                if (next == null) {
                    break;
                }
                next.ifPresent(batch::add);
            }
        } catch (InterruptedException e) {
            closed.complete(null); // nobody interrupts this thread
        }
        return batch;
    }

    private void send(List<Span> batch) {
        if (batch.isEmpty()) {
            return;
        }
        try {
            deliver(OtlpMessage.export(resource, batch));
        } catch (KvException | IllegalStateException e) {
            // The second exception means that #close has given up and closed the session.
            lost.add(batch.size());
            LOG.warn("failed to send traces", "spans", batch.size(), "error", e);
        }
    }

    private void deliver(byte[] message) {
        for (long pauseMs : PAUSES_MS) {
            try {
                collector.call(METHOD, message);
                return;
            } catch (KvException e) {
                if (closed.isDone() || !TEMPORARY.contains(e.status())) {
                    throw e;
                }
            }
            closed.copy().completeOnTimeout(null, pauseMs, TimeUnit.MILLISECONDS).join();
        }
        collector.call(METHOD, message);
    }

    /// Sends the remaining spans.
    @Override
    public void close() {
        closed.complete(null);
        spans.offer(Optional.empty());
        ended.completeOnTimeout(null, CLOSE_MS, TimeUnit.MILLISECONDS).join();
        collector.close();
    }
}
