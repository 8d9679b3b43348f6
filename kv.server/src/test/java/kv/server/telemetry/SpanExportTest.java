package kv.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.member.config.ProcessConfig;
import org.junit.jupiter.api.Test;

class SpanExportTest {

    private static final int BATCH = 512;

    /// A collector whose first call fails because the session is closed.
    private static final class Collector implements ClientProvider, ClientSession {

        private final AtomicInteger calls = new AtomicInteger();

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
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("the session is closed");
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

    @Test
    void continuesAfterAFailedBatch() {
        var collector = new Collector();
        try (SpanExport export = SpanExport.start(
                new ProcessConfig.Tracing("127.0.0.1:4317", "etcd", "", 0), collector)) {
            Tracer tracer = export.tracer(() -> 1);
            for (int i = 0; i <= BATCH; i++) {
                tracer.begin(Span.Scope.EXECUTION, "put", "01", "").end();
            }
        }
        assertEquals(2, collector.calls.get());
    }
}
