package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.TextFormat;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member does no further work for a client that has left.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DepartedClientsTest {

    private static final int KEY_COUNT = 100;
    private static final String ALL = "key: 'k' range_end: 'l' ";

    @TempDir
    static Path directory;
    private static TestServer server;
    private static KvService kv;

    @BeforeAll
    static void start() {
        server = start("keys");
        kv = service(server, KvService.class);
        TxnRequest.Builder fill = TxnRequest.newBuilder();
        for (int key = 0; key < KEY_COUNT; key++) {
            fill.addSuccessBuilder().getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + key));
        }
        for (int revision = 2; revision <= 3; revision++) {
            DepartedClientsTest.<TxnResponse>await(
                    ClientCall.unlimited(), (call, reply) -> kv.txn(call, fill.build(), reply));
        }
    }

    private static TestServer start(String name) {
        return TestServer.start(directory.resolve(name), "--bcrypt-cost=4",
                "--heartbeat-interval=10", "--election-timeout=100");
    }

    private static <S> S service(TestServer of, Class<S> type) {
        of.kvd().ready().join();
        return of.kvd().services().find(type).orElseThrow();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static <R extends MessageLite> void await(
            CallContext call, BiConsumer<CallContext, Reply<R>> request) {
        var reply = new AwaitedReply<R>();
        request.accept(call, reply);
        reply.await();
    }

    /// Makes a call whose client leaves after the member has asked some times whether it is there.
    private static <R extends MessageLite> void assertCancelledAfter(
            int checkCount, BiConsumer<CallContext, Reply<R>> request) {
        ClientCall present = ClientCall.unlimited();
        var checks = new AtomicInteger();
        var leaving = (CallContext) Proxy.newProxyInstance(CallContext.class.getClassLoader(),
                new Class<?>[] {CallContext.class}, (proxy, method, arguments) ->
                        method.getName().equals("cancelled")
                                ? (Object) (checks.incrementAndGet() > checkCount)
                                : method.invoke(present, arguments));
        assertEquals(Optional.of(ErrorCode.CANCELED),
                assertThrows(KvException.class, () -> await(leaving, request)).code());
    }

    @Test
    void aReadEndsWhenItsReadIndexIsConfirmed() throws Exception {
        RangeRequest get = TextFormat.parse("key: 'k1'", RangeRequest.class);

        assertCancelledAfter(0, (CallContext call, Reply<RangeResponse> reply) ->
                kv.range(call, get, reply));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "sort_order: DESCEND limit: 1", "count_only: true revision: 2"})
    void aRangeStopsHalfway(String options) throws Exception {
        RangeRequest range = TextFormat.parse(ALL + options, RangeRequest.class);

        assertCancelledAfter(KEY_COUNT / 2, (CallContext call, Reply<RangeResponse> reply) ->
                kv.range(call, range, reply));
    }

    @Test
    void aStreamedRangeStopsWithinAChunk() throws Exception {
        RangeRequest range = TextFormat.parse(ALL + "limit: -1", RangeRequest.class);

        assertCancelledAfter(KEY_COUNT / 2, (CallContext call, Reply<RangeStreamResponse> reply) ->
                kv.rangeStream(call, range, new FirstChunk(reply)));
    }

    private record FirstChunk(Reply<RangeStreamResponse> reply)
            implements ReplyStream<RangeStreamResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // ignored: this stream is always ready
        }

        @Override
        public void next(RangeStreamResponse chunk) {
            reply.complete(chunk);
        }

        @Override
        public void complete() {
            // the first chunk has completed the reply
        }

        @Override
        public void fail(KvException refusal) {
            reply.fail(refusal);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"compare { " + ALL + "result: GREATER }",
        "success { request_range { " + ALL + "} }"})
    void aReadOnlyTransactionStopsHalfway(String text) throws Exception {
        TxnRequest txn = TextFormat.parse(text, TxnRequest.class);

        assertCancelledAfter(KEY_COUNT / 2, (CallContext call, Reply<TxnResponse> reply) ->
                kv.txn(call, txn, reply));
    }

    @Test
    void aHashStopsHalfway() {
        MaintenanceService maintenance = service(server, MaintenanceService.class);

        assertCancelledAfter(KEY_COUNT / 2, (CallContext call, Reply<HashKVResponse> reply) ->
                maintenance.hashKv(call, HashKVRequest.getDefaultInstance(), reply));
    }

    @Test
    void aPasswordIsNotChecked() throws Exception {
        try (TestServer secured = start("users")) {
            secured.ask("/v3/auth/user/add", "{'name':'root','password':'pw'}");
            secured.ask("/v3/auth/user/grant", "{'user':'root','role':'root'}");
            secured.ask("/v3/auth/enable", "{}");
            var wrong = AuthenticateRequest.newBuilder().setName("root").setPassword("no").build();

            assertCancelledAfter(1, (CallContext call, Reply<AuthenticateResponse> reply) ->
                    service(secured, AuthService.class).authenticate(call, wrong, reply));
        }
    }
}
