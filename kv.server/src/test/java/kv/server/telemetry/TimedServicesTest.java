package kv.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class TimedServicesTest {

    private static final String REQUESTS = "etcd_server_request_duration_seconds";
    private static final String SENDING = "etcd_debugging_server_watch_send_loop_";

    private final Map<String, Double> seconds = new TreeMap<>();
    private long nowNs;
    private KvException refusal;
    private boolean thrown;

    private final Clock clock = new Clock() {
        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long unixMs() {
            return 0;
        }
    };

    /// A service whose calls take two seconds each.
    private <S> S slow(Class<S> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    nowNs += 2_000_000_000L;
                    if (thrown) {
                        throw refusal;
                    }
                    Reply<?> reply = (Reply<?>) arguments[2];
                    if (refusal == null) {
                        reply.complete(null);
                    } else {
                        reply.fail(refusal);
                    }
                    return null;
                }));
    }

    private <S> S timed(Class<S> type, S service) {
        return TimedServices.over(Services.none().with(type, service), new Seconds(),
                clock, Long.MAX_VALUE)
                .find(type).orElseThrow();
    }

    @Test
    void measuresEachKindOfRequest() {
        KvService kv = timed(KvService.class, slow(KvService.class));
        kv.put(ClientCall.unlimited(), PutRequest.getDefaultInstance(), new Ignored<PutResponse>());
        kv.txn(ClientCall.unlimited(), TxnRequest.getDefaultInstance(), new Ignored<TxnResponse>());
        timed(MaintenanceService.class, slow(MaintenanceService.class)).alarm(
                ClientCall.unlimited(), AlarmRequest.getDefaultInstance(),
                new Ignored<AlarmResponse>());
        timed(AuthService.class, slow(AuthService.class)).userAdd(
                ClientCall.unlimited(), AuthUserAddRequest.getDefaultInstance(),
                new Ignored<AuthUserAddResponse>());
        assertEquals(Map.of(
                REQUESTS + "{type=Put, success=true}", 2.0,
                REQUESTS + "{type=ReadonlyTxn, success=true}", 2.0,
                REQUESTS + "{type=Alarm, success=true}", 2.0,
                REQUESTS + "{type=AuthUserAdd, success=true}", 2.0), seconds);
    }

    @Test
    void countsErrorsSeparately() {
        refusal = new KvException(ErrorCode.TOO_MANY_REQUESTS);
        KvService kv = timed(KvService.class, slow(KvService.class));
        kv.put(ClientCall.unlimited(), PutRequest.getDefaultInstance(), new Ignored<PutResponse>());
        thrown = true;
        assertThrows(KvException.class, () -> kv.put(ClientCall.unlimited(),
                PutRequest.getDefaultInstance(), new Ignored<PutResponse>()));
        AuthService auth = timed(AuthService.class, slow(AuthService.class));
        assertThrows(KvException.class, () -> auth.userAdd(ClientCall.unlimited(),
                AuthUserAddRequest.getDefaultInstance(), new Ignored<AuthUserAddResponse>()));
        assertEquals(Map.of(REQUESTS + "{type=Put, success=false}", 4.0,
                REQUESTS + "{type=AuthUserAdd, success=false}", 2.0), seconds);
    }

    @Test
    void ignoresRequestsThatNeedNoLog() {
        timed(MaintenanceService.class, slow(MaintenanceService.class)).status(
                ClientCall.unlimited(), StatusRequest.getDefaultInstance(),
                new Ignored<StatusResponse>());
        assertEquals(Map.of(), seconds);
    }

    @Test
    void measuresTheTimeToSendWatchResponses() {
        timed(WatchService.class, (call, reply) -> {
            reply.next(WatchResponse.newBuilder().setCreated(true).build());
            reply.next(WatchResponse.getDefaultInstance());
            reply.next(WatchResponse.getDefaultInstance());
            return null;
        }).watch(ClientCall.unlimited(), new SlowStream());
        assertEquals(Map.of(SENDING + "control_stream_duration_seconds{}", 1.0,
                SENDING + "progress_duration_seconds{}", 2.0), seconds);
    }

    /// A reply that ignores the response.
    private static final class Ignored<M extends com.google.protobuf.MessageLite>
            implements Reply<M> {

        @Override
        public void complete(M message) {
            // the response is ignored
        }

        @Override
        public void fail(KvException reason) {
            // the error is ignored
        }
    }

    /// A reply stream that needs a second to write each response.
    private final class SlowStream implements ReplyStream<WatchResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // the stream is always ready
        }

        @Override
        public void next(WatchResponse message) {
            nowNs += 1_000_000_000L;
        }

        @Override
        public void complete() {
            // nothing to end
        }

        @Override
        public void fail(KvException reason) {
            // nothing to end
        }
    }

    /// A metric registry that sums up the observed values.
    private final class Seconds implements MetricRegistry {

        @Override
        public Counter counter(String name, String help, Map<String, String> labels) {
            return MetricRegistry.none().counter(name, help, labels);
        }

        @Override
        public Gauge gauge(String name, String help, Map<String, String> labels) {
            return MetricRegistry.none().gauge(name, help, labels);
        }

        @Override
        public void gauge(
                String name, String help, Map<String, String> labels, DoubleSupplier value) {
            // gauges are ignored
        }

        @Override
        public void counter(
                String name, String help, Map<String, String> labels, DoubleSupplier value) {
            // gauges are ignored
        }

        @Override
        public Histogram histogram(
                String name, String help, Map<String, String> labels, double... buckets) {
            return value -> seconds.merge(name + labels, value, Double::sum);
        }
    }
}
