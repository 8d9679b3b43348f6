package kv.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.ProcessConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpanExportTest {

    private static final int BATCH = 512;

    /// A collector whose first call fails.
    private static final class Collector implements ClientProvider, ClientSession {

        private final AtomicInteger calls = new AtomicInteger();
        private final BlockingQueue<byte[]> requests = new LinkedBlockingQueue<>();
        private final RuntimeException failure;

        Collector(RuntimeException failure) {
            this.failure = failure;
        }

        @Override
        public String name() {
            return "collector";
        }

        @Override
        public ClientSession connect(ClientOptions options) {
            return this;
        }

        @Override
        public byte[] call(String method, byte[] request) {
            requests.add(request);
            if (calls.incrementAndGet() == 1) {
                throw failure;
            }
            return new byte[0];
        }

        @Override
        public Services services() {
            return Services.none();
        }

        @Override
        public Services servicesOf(String endpoint) {
            return Services.none();
        }

        @Override
        public boolean awaitConnected() {
            return true;
        }

        @Override
        public void close() {
            // There is no connection.
        }
    }

    @ParameterizedTest
    @CsvSource({"UNAVAILABLE, true", "INVALID_ARGUMENT, false"})
    @Timeout(30)
    void repeatsABatchOnlyAfterATemporaryFailure(StatusCode status, boolean repeated)
            throws InterruptedException {
        var collector = new Collector(new KvException(status, "planted"));
        try (SpanExport export = SpanExport.start(
                new ProcessConfig.Tracing("127.0.0.1:4317", "etcd", "", 0), collector)) {
            Tracer tracer = export.tracer(() -> 1);
            for (int i = 0; i < 2 * BATCH; i++) {
                tracer.begin(Span.Scope.EXECUTION, "span" + i, "01", "").end();
            }
            assertEquals(repeated,
                    Arrays.equals(collector.requests.take(), collector.requests.take()));
        }
    }

    @Test
    void continuesAfterAFailedBatch() {
        var collector = new Collector(new IllegalStateException("the session is closed"));
        var lost = new ArrayList<DoubleSupplier>();
        try (SpanExport export = SpanExport.start(
                new ProcessConfig.Tracing("127.0.0.1:4317", "etcd", "", 0), collector)) {
            Tracer tracer = export.bind(counters(lost)).tracer(() -> 1);
            for (int i = 0; i <= BATCH; i++) {
                tracer.begin(Span.Scope.EXECUTION, "put", "01", "").end();
            }
        }
        assertEquals(2, collector.calls.get());
        assertEquals(BATCH, lost.getFirst().getAsDouble());
    }

    /// A registry that collects the sources of counters.
    private static MetricRegistry counters(List<DoubleSupplier> sources) {
        return (MetricRegistry) Proxy.newProxyInstance(MetricRegistry.class.getClassLoader(),
                new Class<?>[] {MetricRegistry.class},
                (proxy, method, arguments) -> sources.add((DoubleSupplier) arguments[3]));
    }
}
