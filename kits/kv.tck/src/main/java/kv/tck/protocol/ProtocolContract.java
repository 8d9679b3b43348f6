package kv.tck.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests for server protocols: the behaviour that services and clients can rely on with every
/// protocol. The test of a protocol plugin extends this class and serves the protocol on a port.
@Timeout(30)
public abstract class ProtocolContract {

    private TestServices services;
    private ServedPort server;
    private ClientSession session;
    private KvService kv;

    @BeforeEach
    void serve() throws Exception {
        services = new TestServices();
        server = serve(services.all());
        session = server.connect();
        kv = session.services().find(KvService.class).orElseThrow();
    }

    /// Serves these services with the protocol under test, on a free port and with the default
    /// limits.
    protected abstract ServedPort serve(Services offered) throws Exception;

    @AfterEach
    void stop() {
        session.close();
        server.close();
    }

    private static ClientCall call() {
        return ClientCall.within(Duration.ofSeconds(10));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private PutResponse put(String key, ByteString value) {
        var reply = new AwaitedReply<PutResponse>();
        kv.put(call(), PutRequest.newBuilder().setKey(bytes(key)).setValue(value).build(), reply);
        return reply.await();
    }

    private RangeResponse get(ClientCall call, String key) {
        return get(call, key, "");
    }

    private RangeResponse get(ClientCall call, String key, String end) {
        var reply = new AwaitedReply<RangeResponse>();
        kv.range(call, RangeRequest.newBuilder()
                .setKey(bytes(key)).setRangeEnd(bytes(end)).build(), reply);
        return reply.await();
    }

    @Test
    void transfersPutsAndGets() {
        assertEquals(2, put("a", bytes("1")).getHeader().getRevision());

        RangeResponse answer = get(call(), "a");

        assertEquals("1", answer.getKvs(0).getValue().toStringUtf8());
        assertEquals(2, answer.getHeader().getRaftTerm());
    }

    @Test
    void acceptsResponsesFromOtherThreads() {
        assertEquals(2, put("late/a", bytes("1")).getHeader().getRevision());
    }

    @Test
    void transfersValuesLargerThanAFrame() {
        ByteString large = ByteString.copyFrom(new byte[1_500_000]);

        put("large", large);

        assertEquals(large, get(call(), "large").getKvs(0).getValue());
    }

    @Test
    void joinsResponsesThatAreSentInParts() {
        ByteString large = ByteString.copyFrom(new byte[200_000]);
        put("k1", large);
        put("k2", large);

        RangeResponse answer = get(call(), "k", "l");

        assertEquals(List.of(large, large),
                answer.getKvsList().stream().map(KeyValue::getValue).toList());
        assertTrue(answer.getMore());
        assertEquals(3, answer.getHeader().getRevision());
    }

    /// The client has already received the beginning of the message.
    @Test
    void aResponseThatCannotBeCompletedFails() {
        put("broken", bytes("1"));
        assertThrows(KvException.class, () -> get(call(), "broken", "l"));
        assertEquals(1, get(call(), "broken").getKvsCount());
    }

    @Test
    void transfersErrorsWithCodeAndText() {
        var thrown = assertThrows(KvException.class, () -> get(call(), ""));
        assertEquals(ErrorCode.EMPTY_KEY, thrown.code().orElseThrow());

        var compacted = new AwaitedReply<kv.api.pb.etcdserverpb.CompactionResponse>();
        kv.compact(call(), CompactionRequest.getDefaultInstance(), compacted);
        var refused = assertThrows(KvException.class, compacted::await);
        assertEquals(StatusCode.OUT_OF_RANGE, refused.status());
        assertEquals(ErrorCode.COMPACTED.text(), refused.getMessage());
    }

    @Test
    void reportsAnExceptionInAServiceAsUnknown() {
        var reply = new AwaitedReply<kv.api.pb.etcdserverpb.DeleteRangeResponse>();
        kv.deleteRange(call(), DeleteRangeRequest.getDefaultInstance(), reply);

        assertEquals(StatusCode.UNKNOWN, assertThrows(KvException.class, reply::await).status());
    }

    @Test
    void rejectsUnknownServices() {
        LeaseService lease = session.services().find(LeaseService.class).orElseThrow();
        var reply = new AwaitedReply<kv.api.pb.etcdserverpb.LeaseGrantResponse>();
        lease.leaseGrant(call(), LeaseGrantRequest.getDefaultInstance(), reply);

        var refused = assertThrows(KvException.class, reply::await);
        assertEquals(StatusCode.UNIMPLEMENTED, refused.status());
        assertEquals("unknown service etcdserverpb.Lease", refused.getMessage());
    }

    @Test
    void rejectsMessagesAboveTheLimitLikeEtcd() {
        var reply = new AwaitedReply<PutResponse>();
        ByteString value = ByteString.copyFrom(new byte[2_097_152]);
        kv.put(call(), PutRequest.newBuilder().setKey(bytes("a")).setValue(value).build(), reply);

        var refused = assertThrows(KvException.class, reply::await);
        assertEquals(StatusCode.RESOURCE_EXHAUSTED, refused.status());
        assertEquals("grpc: received message larger than max (2097160 vs. 2097152)",
                refused.getMessage());
        assertEquals(2, put("b", bytes("1")).getHeader().getRevision());
    }

    @Test
    void passesMetadataPeerAndDeadlineToTheService() {
        ClientCall call = call().with(Map.of("token", "secret"));

        get(call, "a");

        CallContext seen = services.kv().last();
        assertEquals("secret", seen.metadata("token").orElseThrow());
        assertTrue(seen.metadata("hasleader").isEmpty());
        assertTrue(seen.peer().startsWith("127.0.0.1:"), seen.peer());
        long laterNs = seen.deadlineNs() - call.deadlineNs();
        assertTrue(Math.abs(laterNs) < TimeUnit.SECONDS.toNanos(5),
                "deadline differs by ns: " + laterNs);
    }

    @Test
    void failsAtTheDeadline() {
        var refused = assertThrows(KvException.class,
                () -> get(ClientCall.within(Duration.ofMillis(50)), "never"));

        assertEquals(StatusCode.DEADLINE_EXCEEDED, refused.status());
        assertEquals("context deadline exceeded", refused.getMessage());
    }

    @Test
    void transfersResponseStreams() throws Exception {
        put("k1", bytes("1"));
        put("k2", bytes("2"));
        put("x", bytes("3"));
        var answers = new CollectedStream<RangeStreamResponse>();

        kv.rangeStream(call(), RangeRequest.newBuilder()
                .setKey(bytes("k")).setRangeEnd(bytes("l")).build(), answers);

        List<String> values = new ArrayList<>();
        for (RangeStreamResponse answer : answers.awaitEnd()) {
            values.add(answer.getRangeResponse().getKvs(0).getValue().toStringUtf8());
        }
        assertEquals(List.of("1", "2"), values);
    }

    @Test
    void transfersBidirectionalStreams() throws Exception {
        WatchService watch = session.services().find(WatchService.class).orElseThrow();
        var answers = new CollectedStream<WatchResponse>();
        RequestSink<WatchRequest> requests = watch.watch(call(), answers);

        requests.next(create(7));
        assertEquals(7, answers.awaitNext().getWatchId());
        requests.next(create(8));
        assertEquals(8, answers.awaitNext().getWatchId());
        requests.halfClosed();

        assertEquals(2, answers.awaitEnd().size());
    }

    @Test
    void notifiesTheServiceOfCancellation() throws Exception {
        WatchService watch = session.services().find(WatchService.class).orElseThrow();
        var answers = new CollectedStream<WatchResponse>();
        ClientCall call = ClientCall.unlimited();
        watch.watch(call, answers).next(create(7));
        answers.awaitNext();

        call.cancel();

        assertTrue(services.watch().awaitEnd());
        assertEquals(StatusCode.CANCELED, answers.awaitRefusal().status());
    }

    @Test
    void rejectsCallsThatTheGateDoesNotAdmit() throws Exception {
        services.gate().close();
        WatchService watch = session.services().find(WatchService.class).orElseThrow();
        var answers = new CollectedStream<WatchResponse>();

        watch.watch(call(), answers);

        assertEquals(ErrorCode.NOT_SUPPORTED_FOR_LEARNER,
                answers.awaitRefusal().code().orElseThrow());
        assertEquals(ErrorCode.NOT_SUPPORTED_FOR_LEARNER, assertThrows(
                KvException.class, () -> put("a", bytes("1"))).code().orElseThrow());
        assertEquals(0, get(call(), "a").getKvsCount());
    }

    @Test
    void endsAStreamThatTheGateRevokes() throws Exception {
        WatchService watch = session.services().find(WatchService.class).orElseThrow();
        var answers = new CollectedStream<WatchResponse>();
        watch.watch(call(), answers).next(create(7));
        answers.awaitNext();

        services.gate().endLast();

        assertEquals(ErrorCode.NO_LEADER, answers.awaitRefusal().code().orElseThrow());
        assertTrue(services.watch().awaitEnd());
        server.closeProtocol();
        assertEquals(1, services.gate().ended());
    }

    private static WatchRequest create(long id) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setWatchId(id)).build();
    }

    @Test
    void endsOpenCallsWhenTheServerStops() throws Exception {
        WatchService watch = session.services().find(WatchService.class).orElseThrow();
        var answers = new CollectedStream<WatchResponse>();
        watch.watch(ClientCall.unlimited(), answers).next(create(7));
        answers.awaitNext();

        server.closeProtocol();

        assertEquals(StatusCode.UNAVAILABLE, answers.awaitRefusal().status());
    }
}
