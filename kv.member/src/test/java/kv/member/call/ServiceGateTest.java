package kv.member.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.KvMethods;
import kv.api.method.WatchMethods;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.authentication.Identity;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.audit.AuditRecorder;
import kv.member.call.limit.ClientLimits;
import kv.member.call.limit.LimitCalls;
import kv.member.call.traffic.CallStage;
import kv.member.call.traffic.TrafficMeter;
import kv.member.loop.Clock;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.file.DiskFiles;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class ServiceGateTest {

    private static final String REQUESTS = "etcd_server_request_duration_seconds";
    private static final String FAILED = "kvd_server_failed_calls_total";
    private static final String SENDING = "etcd_debugging_server_watch_send_loop_";
    private static final long SECOND_NS = 1_000_000_000L;
    private static final ClientCall ANY = ClientCall.unlimited();
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

    private final Map<String, Double> sums = new TreeMap<>();
    private final List<String> audited = new ArrayList<>();
    private final List<String> traced = new ArrayList<>();
    /// The calls that wait for this member to apply their login.
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private long nowNs;
    private KvException refusal;
    private boolean serviceThrows;
    private boolean learner;
    private boolean loginKnown = true;

    private final TestClock clock = new TestClock();
    private final ServiceGate gate = newGate();

    private final class TestClock implements Clock {
        private final Queue<Map.Entry<Long, Runnable>> timers =
                new PriorityQueue<>(Map.Entry.comparingByKey());

        void runUntil(long endNs) {
            while (nowNs < endNs) {
                nowNs = timers.element().getKey();
                timers.remove().getValue().run();
            }
        }

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long unixMs() {
            return 0;
        }

        @Override
        public void after(long delayMs, Runnable task) {
            timers.add(Map.entry(nowNs + TimeUnit.MILLISECONDS.toNanos(delayMs), task));
        }
    }

    private ServiceGate newGate() {
        var metrics = new SummingRegistry();
        var audit = new AuditRecorder("m", true, 1 << 20, clock, metrics);
        audit.addSink("test", records -> records.forEach(
                one -> audited.add(one.call() + ": " + one.result())), Runnable::run);
        return new ServiceGate(clock,
                new CallAuthorizer(new FakeCallerIdentifier(), store::view,
                        (call, read, refuse) -> waiting.add(read)),
                new ClientVersionCounter(metrics),
                new AvailabilityCheck(() -> learner, () -> true, () -> false, 1),
                new ClientLimits(clock, () -> store.view().users()), audit,
                new RequestDurationMetrics(metrics), new FailedCallCounter(metrics),
                new SlowCallLog(clock, Long.MAX_VALUE),
                new WatchSendMetrics(metrics), new TrafficMeter(clock, 1, Long.MAX_VALUE),
                (call, method, streamed) -> new RecordingTrace());
    }

    /// A service whose calls take two seconds each.
    private <S> S slowService(Class<S> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    nowNs += 2 * SECOND_NS;
                    if (serviceThrows) {
                        throw refusal;
                    }
                    @SuppressWarnings("unchecked") // no reply of these tests reads its message
                    var reply = (Reply<MessageLite>) arguments[2];
                    if (refusal == null) {
                        reply.complete(PutResponse.getDefaultInstance());
                    } else {
                        reply.fail(refusal);
                    }
                    return null;
                }));
    }

    private <S> S guarded(Class<S> type, S service, CallOrigin origin) {
        return gate.guard(Services.none().with(type, service), origin).find(type).orElseThrow();
    }

    private <S> S guardedSlowService(Class<S> type) {
        return guarded(type, slowService(type), CallOrigin.CLIENT);
    }

    private void put(CallOrigin origin, CallContext call) {
        guarded(KvService.class, slowService(KvService.class), origin)
                .put(call, PUT, new AwaitedReply<>());
    }

    private void assertRefused(ErrorCode code, Executable call) {
        assertEquals(Optional.of(code), assertThrows(KvException.class, call).code());
    }

    @Test
    void servicesGetOnlyTheKnownFieldsOfEachKindOfCall() {
        List<Object> received = new ArrayList<>();
        KvService kv = guarded(KvService.class, (KvService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {KvService.class},
                (proxy, method, arguments) -> received.add(arguments[1])), CallOrigin.PROCESS);
        WatchService watch = guarded(WatchService.class, (call, reply) -> new RequestSink<>() {
            @Override
            public void next(WatchRequest request) {
                received.add(request);
            }

            @Override
            public void halfClosed() {
                // the test sends only one request
            }
        }, CallOrigin.PROCESS);
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build()).build();

        kv.put(ANY, PUT.toBuilder().setUnknownFields(unknown).build(), new AwaitedReply<>());
        kv.rangeStream(ANY, RangeRequest.newBuilder().setUnknownFields(unknown).build(), null);
        watch.watch(ANY, null).next(WatchRequest.newBuilder().setUnknownFields(unknown).build());

        assertEquals(
                List.of(PUT, RangeRequest.getDefaultInstance(), WatchRequest.getDefaultInstance()),
                received);
    }

    @Test
    void measuresEachKindOfRequest() {
        KvService kv = guardedSlowService(KvService.class);
        kv.put(ANY, PUT, new AwaitedReply<>());
        kv.txn(ANY, TxnRequest.getDefaultInstance(), new AwaitedReply<>());
        guardedSlowService(MaintenanceService.class)
                .alarm(ANY, AlarmRequest.getDefaultInstance(), new AwaitedReply<>());
        guardedSlowService(AuthService.class)
                .userAdd(ANY, AuthUserAddRequest.getDefaultInstance(), new AwaitedReply<>());
        assertEquals(Map.of(
                REQUESTS + "{type=Put, success=true}", 2.0,
                REQUESTS + "{type=ReadonlyTxn, success=true}", 2.0,
                REQUESTS + "{type=Alarm, success=true}", 2.0,
                REQUESTS + "{type=AuthUserAdd, success=true}", 2.0), sums);
    }

    @Test
    void countsErrorsSeparately() {
        refusal = new KvException(ErrorCode.PERMISSION_DENIED);
        put(CallOrigin.CLIENT, ANY);
        serviceThrows = true;
        assertThrows(KvException.class, () -> put(CallOrigin.CLIENT, ANY));
        assertThrows(KvException.class, () -> guardedSlowService(AuthService.class)
                .userAdd(ANY, AuthUserAddRequest.getDefaultInstance(), new AwaitedReply<>()));
        assertEquals(Map.of(REQUESTS + "{type=Put, success=false}", 4.0,
                REQUESTS + "{type=AuthUserAdd, success=false}", 2.0), sums);
    }

    @Test
    void countsTheFailuresThatClientsHaveNotCaused() {
        for (ErrorCode code : List.of(ErrorCode.NO_SPACE, ErrorCode.CORRUPT, ErrorCode.NO_LEADER,
                ErrorCode.TIMEOUT, ErrorCode.CANCELED, ErrorCode.TOO_MANY_REQUESTS)) {
            sums.clear();
            refusal = new KvException(code);
            put(CallOrigin.CLIENT, ANY);
            put(CallOrigin.PROCESS, ANY);
            assertEquals(1.0, sums.get(FAILED + "{type=Put}"), code.name());
        }
    }

    @Test
    void mistakesLimitsAndShortDeadlinesAreNoFaultsOfTheCluster() {
        var limit = new KvException(ErrorCode.NO_SPACE.status(), "kvd: user app is limited to 1");
        assertFalse(FailedCallCounter.isClustersFault(limit, SECOND_NS));
        for (ErrorCode code : List.of(ErrorCode.PERMISSION_DENIED, ErrorCode.AUTH_FAILED,
                ErrorCode.COMPACTED, ErrorCode.REQUEST_TOO_LARGE, ErrorCode.TIMEOUT,
                ErrorCode.CANCELED, ErrorCode.DEADLINE_EXCEEDED)) {
            assertFalse(FailedCallCounter.isClustersFault(new KvException(code), 1), code.name());
        }
    }

    @Test
    void ignoresRequestsThatNeedNoLog() {
        guardedSlowService(MaintenanceService.class)
                .status(ANY, StatusRequest.getDefaultInstance(), new AwaitedReply<>());
        assertEquals(Map.of(), sums);
    }

    @Test
    void measuresTheTimeToSendWatchResponses() {
        guarded(WatchService.class, (call, reply) -> {
            reply.next(WatchResponse.newBuilder().setCreated(true).build());
            reply.next(WatchResponse.getDefaultInstance());
            reply.next(WatchResponse.getDefaultInstance());
            return null;
        }, CallOrigin.CLIENT).watch(ANY, new SlowStream<>(SECOND_NS));
        assertEquals(Map.of(SENDING + "control_stream_duration_seconds{}", 1.0,
                SENDING + "progress_duration_seconds{}", 2.0), sums);
    }

    @Test
    void theTimeOfACallBeginsWithItsArrival() {
        loginKnown = false;
        put(CallOrigin.CLIENT, ANY);
        nowNs += 3 * SECOND_NS;
        waiting.remove().run();
        assertEquals(Map.of(REQUESTS + "{type=Put, success=true}", 5.0), sums);
    }

    @Test
    void observersHearOnceOfACallThatThrowsAfterItHasWaited() {
        loginKnown = false;
        serviceThrows = true;
        refusal = new KvException(ErrorCode.TOO_MANY_REQUESTS);
        var reply = new AwaitedReply<PutResponse>();
        guardedSlowService(KvService.class).put(ANY, PUT, reply);
        waiting.remove().run();

        assertRefused(ErrorCode.TOO_MANY_REQUESTS, reply::await);
        assertEquals(Map.of(REQUESTS + "{type=Put, success=false}", 2.0,
                FAILED + "{type=Put}", 1.0), sums);
        assertEquals(List.of("KV/Put: " + refusal.getMessage()), audited);
        assertEquals(List.of("request", "end: " + refusal.getMessage()), traced);
    }

    @Test
    void aCallThatTheGateRefusesIsAuditedAndTracedButNotTimed() {
        learner = true;
        assertRefused(ErrorCode.NOT_SUPPORTED_FOR_LEARNER, () -> put(CallOrigin.CLIENT, ANY));

        String text = ErrorCode.NOT_SUPPORTED_FOR_LEARNER.text();
        assertEquals(List.of("KV/Put: " + text), audited);
        assertEquals(List.of("end: " + text), traced);
        assertEquals(Map.of(), sums);
    }

    @Test
    void anApiVersionMustBeText() {
        put(CallOrigin.CLIENT, ANY.with(Map.of("client-api-version", "3.7")));
        learner = true; // its refusal comes second
        assertRefused(ErrorCode.INVALID_CLIENT_API_VERSION,
                () -> put(CallOrigin.CLIENT, ANY.with(Map.of("client-api-version", "3.\u00ff"))));
    }

    @Test
    void callsOfTheProcessAreCheckedAndAuditedButNeitherTimedNorTraced() {
        put(CallOrigin.PROCESS, ANY);
        assertEquals(List.of("KV/Put: ok"), audited);
        assertEquals(Map.of(), sums);
        assertEquals(List.of(), traced);
        learner = true;
        assertRefused(ErrorCode.NOT_SUPPORTED_FOR_LEARNER, () -> put(CallOrigin.PROCESS, ANY));
    }

    @Test
    void callsWithinALockHaveItsNameAndDoNotDependOnTheStateOfTheMember() {
        learner = true;
        put(CallOrigin.LOCK, ANY);
        assertEquals(List.of("Lock/Put: ok"), audited);
        assertEquals(Map.of(), sums);
    }

    @Test
    void theTraceOfAStreamEndsWhenItsClientCancels() {
        ClientCall call = ClientCall.unlimited();
        guarded(WatchService.class, (context, reply) -> {
            reply.next(WatchResponse.getDefaultInstance());
            return null;
        }, CallOrigin.CLIENT).watch(call, new SlowStream<>(SECOND_NS));
        call.cancel();
        assertEquals(List.of("response", "end: context canceled"), traced);
    }

    @Test
    void theTraceOfAStreamHasTheRefusalOfItsService() {
        refusal = new KvException(ErrorCode.TOO_MANY_REQUESTS);
        guarded(WatchService.class, (call, reply) -> {
            reply.fail(refusal);
            return null;
        }, CallOrigin.CLIENT).watch(ClientCall.unlimited(), new SlowStream<>(SECOND_NS));
        // Only the first end has an effect.
        assertEquals("end: " + refusal.getMessage(), traced.getFirst());
    }

    @Test
    void theTraceHearsOfAResponseInPartsBeforeItsClientHasThem() {
        var reply = new Reply<PutResponse>() {
            @Override
            public void complete(PutResponse message) {
                throw new AssertionError("it comes in parts");
            }

            @Override
            public Optional<ReplyStream<PutResponse>> inParts(long sizeBytes, long keyCount) {
                return Optional.of(new SlowStream<>(SECOND_NS));
            }

            @Override
            public void fail(KvException reason) {
                throw reason;
            }
        };
        new GateAdapter(gate, CallOrigin.CLIENT).serve(ANY, KvMethods.PUT.fullName(), PUT, reply,
                (context, parted) -> {
                    ReplyStream<PutResponse> parts = parted.inParts(1 << 20, 1).orElseThrow();
                    assertEquals(List.of("request", "response"), traced);
                    parts.next(PutResponse.getDefaultInstance());
                    parts.complete();
                });
        assertEquals("end: ok", traced.getLast());
        assertEquals(Map.of(REQUESTS + "{type=Put, success=true}", 0.0), sums);
    }

    private void enableUsers() {
        WriteTxn txn = store.begin(1, 1);
        List.of("root", "ann").forEach(name -> txn.userEdits()
                .addUser(AuthUserAddRequest.newBuilder().setName(name).build()));
        txn.userEdits().grantRole("root", "root");
        txn.userEdits().enable();
        txn.end();
        store.publish();
    }

    /// Sends responses until the byte limit is used up. Each response takes one second's worth of
    /// the limit.
    private static int sendAll(CallContext call, ReplyStream<WatchResponse> reply) {
        int count = 0;
        for (; TrackedCall.of(call).maySendEvents(); count++) {
            reply.next(WatchResponse.newBuilder().setCancelReason("x".repeat(998)).build());
        }
        return count;
    }

    @Test
    void streamsUnderOneLimitOfBytesTakeTurns(@TempDir Path folder) throws IOException {
        enableUsers();
        new LimitCalls(DiskFiles.INSTANCE, Files.writeString(folder.resolve("limits.json"),
                "[{user: ann, bytes_per_second: 1000}]"), gate.limits());
        List<String> sent = new ArrayList<>();
        List<Runnable> senders = new ArrayList<>();
        for (String name : List.of("first", "second")) {
            guarded(WatchService.class, (call, reply) -> {
                senders.add(() -> sent.addAll(Collections.nCopies(sendAll(call, reply), name)));
                reply.onReady(senders.getLast());
                return null;
            }, CallOrigin.CLIENT).watch(ANY.with(Map.of("token", "ann")), new SlowStream<>(0));
        }
        for (Runnable sender : senders) {
            sender.run();
            nowNs++;
        }
        clock.runUntil(60 * SECOND_NS);
        assertEquals(60, sent.size(), 1);
        assertEquals(30, Collections.frequency(sent, "second"), 15);
    }

    @Test
    void onlyRootSeesTheTextOfAnInternalError() {
        enableUsers();
        var fault = new IllegalStateException("/var/lib/kvd");
        for (String user : List.of("root", "ann")) {
            ClientCall caller = ANY.with(Map.of("token", user));
            var reply = new AwaitedReply<PutResponse>();
            var entrance = new GateAdapter(gate, CallOrigin.CLIENT);
            entrance.serve(caller, KvMethods.PUT.fullName(), PUT, reply,
                    (context, later) -> later.fail(TrackedCall.toRefusal(fault)));
            for (Executable call : List.<Executable>of(reply::await,
                    () -> entrance.serve(caller, KvMethods.PUT.fullName(), PUT, reply, (c, r) -> {
                        throw fault;
                    }))) {
                assertEquals(user.equals("root"),
                        assertThrows(KvException.class, call).getMessage().contains("/var/lib"));
            }
        }
        assertEquals(Set.of("KV/Put: internal error: /var/lib/kvd"), Set.copyOf(audited));
    }

    private final class FakeCallerIdentifier implements CallerIdentifier {

        @Override
        public Identity identify(CallContext call) {
            return CallerIdentifier.token(call).map(user -> new Identity(user, Long.MAX_VALUE))
                    .orElse(Identity.NONE);
        }

        @Override
        public boolean knowsLogin(CallContext call) {
            return loginKnown;
        }

        @Override
        public Identity memberIdentity() {
            return Identity.NONE;
        }
    }

    private final class RecordingTrace implements CallTrace {

        @Override
        public void onRequest(MessageLite request) {
            traced.add("request");
        }

        @Override
        public void onResponse() {
            traced.add("response");
        }

        @Override
        public void end(KvException reason) {
            traced.add("end: " + (reason == null ? "ok" : reason.getMessage()));
        }
    }

    /// A reply stream that needs some time to write each response.
    private final class SlowStream<M extends MessageLite> implements ReplyStream<M> {
        private final long writeNs;

        SlowStream(long writeNs) {
            this.writeNs = writeNs;
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // the stream is always ready
        }

        @Override
        public void next(M message) {
            nowNs += writeNs;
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
    private final class SummingRegistry implements MetricRegistry {

        @Override
        public Counter counter(String name, String help, Map<String, String> labels) {
            return name.equals(FAILED) ? amount -> sums.merge(name + labels, amount, Double::sum)
                    : MetricRegistry.none().counter(name, help, labels);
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
            return value -> sums.merge(name + labels, value, Double::sum);
        }
    }

    private Map<String, Long> drainOverload() {
        Map<String, Long> counts = new TreeMap<>();
        gate.failures().overload().byKind()
                .forEach((kind, refusals) -> counts.put(kind, refusals.drain().count()));
        return counts;
    }

    @Test
    void collectsTheRefusalsOfAnOverloadByKind() {
        refusal = new KvException(ErrorCode.TOO_MANY_REQUESTS);
        put(CallOrigin.CLIENT, ANY);
        guardedSlowService(KvService.class)
                .txn(ANY, TxnRequest.getDefaultInstance(), new AwaitedReply<>());
        guardedSlowService(AuthService.class)
                .authenticate(ANY, AuthenticateRequest.getDefaultInstance(), new AwaitedReply<>());
        assertEquals(Optional.of("etcdserverpb.KV/Put from "),
                gate.failures().overload().byKind().get("writes").drain().largestHolder());
        assertEquals(Map.of("reads", 1L, "writes", 0L, "logins", 1L), drainOverload());
    }

    @Test
    void aGivenUpCallShowsAnOverloadOnlyAfterAWaitInAQueue() {
        for (CallStage stage : List.of(CallStage.READ, CallStage.CONSENSUS, CallStage.WAITING)) {
            var call = new TrackedUnary<>(new GateAdapter(gate, CallOrigin.CLIENT), ANY, "Range",
                    RangeRequest.getDefaultInstance(), new AwaitedReply<>(), null);
            call.stages().enter(stage);
            nowNs += SECOND_NS;
            call.fail(new KvException(ErrorCode.CANCELED));
            assertEquals(stage == CallStage.WAITING ? 1 : 0, drainOverload().get("reads"));
        }
    }

    @Test
    void aGivenUpStreamShowsAnOverloadOnlyIfItIsARange() {
        String range = KvMethods.RANGE_STREAM.fullName();
        for (String method : List.of(WatchMethods.WATCH.fullName(), range)) {
            var call = new TrackedStream<>(
                    new GateAdapter(gate, CallOrigin.CLIENT), ANY, method, new SlowStream<>(0));
            nowNs += SECOND_NS;
            call.fail(new KvException(ErrorCode.CANCELED));
            assertEquals(method.equals(range) ? 1 : 0, drainOverload().get("reads"), method);
        }
    }
}
