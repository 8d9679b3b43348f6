package kv.shell.command.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.Event.EventType;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.shell.session.Connection;
import org.junit.jupiter.api.Test;

class MirrorTest {

    private final List<MessageLite> read = new ArrayList<>();
    private final List<MessageLite> written = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private static KeyValue pair(String key, long revision) {
        return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)).setModRevision(revision)
                .setValue(ByteString.copyFromUtf8("v")).build();
    }

    private static KeyValue lock(String name, long lease, long revision) {
        return pair(name + "/" + lease, revision).toBuilder().setLease(lease).build();
    }

    private static Event event(EventType type, String key, long revision) {
        return Event.newBuilder().setType(type).setKv(pair(key, revision)).build();
    }

    /// Returns one page of keys. The response to the first request says that more pages follow.
    private MessageLite page(MessageLite request) {
        read.add(request);
        boolean first = read.size() == 1;
        return RangeResponse.newBuilder().setMore(first)
                .setHeader(ResponseHeader.newBuilder().setRevision(first ? 9 : 11))
                .addKvs(pair(first ? "a/1" : "a/2", 3))
                .addAllKvs(first ? List.of() : List.of(lock("a/job", 1, 3))).build();
    }

    /// Sends the changes of two revisions, and then a compaction error.
    private RequestSink<WatchRequest> changes(ReplyStream<WatchResponse> responses) {
        return new RequestSink<>() {
            @Override
            public void next(WatchRequest request) {
                read.add(request.getCreateRequest());
                responses.next(WatchResponse.newBuilder().setWatchId(1)
                        .addEvents(event(EventType.PUT, "a/1", 10))
                        .addEvents(event(EventType.PUT, "a/2", 10))
                        .addEvents(event(EventType.PUT, "a/3", 10))
                        .addEvents(Event.newBuilder().setKv(lock("a/job", 2, 10)))
                        .addEvents(event(EventType.DELETE, "a/1", 11)).build());
                responses.next(WatchResponse.newBuilder().setWatchId(1).setCanceled(true)
                        .setCompactRevision(12).build());
            }

            @Override
            public void halfClosed() {
                // not reached: the test ends before this
            }
        };
    }

    private void mirror(Mirror.Keys keys, long revision) {
        Services source = Services.none().with(KvService.class, kv(this::page))
                .with(WatchService.class, (call, responses) -> changes(responses));
        Services copy = Services.none().with(KvService.class, kv(request -> {
            written.add(request);
            return request instanceof PutRequest ? PutResponse.getDefaultInstance()
                    : TxnResponse.getDefaultInstance();
        }));
        new Mirror(connection(source), connection(copy), keys, 2, count -> { }, warnings::add)
                .run(revision);
    }

    @SuppressWarnings("unchecked") // the type matches the request
    private static KvService kv(Function<MessageLite, MessageLite> answers) {
        return (KvService) Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (proxy, method, arguments) -> {
                    ((Reply<MessageLite>) arguments[2]).complete(
                            answers.apply((MessageLite) arguments[1]));
                    return null;
                });
    }

    private static Connection connection(Services services) {
        Connection connection = new Connection(options -> new ClientSession() {
            @Override
            public Services services() {
                return services;
            }

            @Override
            public Services servicesOf(String endpoint) {
                return services;
            }

            @Override
            public boolean awaitConnected() {
                return true;
            }

            @Override
            public void close() {
                // nothing to close
            }
        });
        connection.target(ClientOptions.to(List.of("127.0.0.1:1")), Duration.ofSeconds(5));
        return connection;
    }

    private static String text(RequestOp operation) {
        return operation.hasRequestPut() ? operation.getRequestPut().getKey().toStringUtf8()
                : "-" + operation.getRequestDeleteRange().getKey().toStringUtf8();
    }

    private List<String> written() {
        return written.stream().map(request -> request instanceof PutRequest put
                ? put.getKey().toStringUtf8()
                : ((TxnRequest) request).getSuccessList().stream().map(MirrorTest::text).toList()
                        .toString()).toList();
    }

    @Test
    void copiesAllKeysOfARevisionAndThenTheChanges() {
        KvException end = assertThrows(KvException.class,
                () -> mirror(new Mirror.Keys("a/", "b/"), 0));

        assertEquals(Optional.of(ErrorCode.COMPACTED), end.code());
        assertEquals(List.of("b/1", "b/2", "[b/1, b/2]", "[b/3]", "[-b/1]"), written());
        assertEquals(List.of("a/job/1"), warnings.stream()
                .map(text -> text.split(" ")[0]).toList());
        RangeRequest second = (RangeRequest) read.get(1);
        assertEquals(9, second.getRevision());
        assertEquals("a/1\0", second.getKey().toStringUtf8());
        assertEquals(10, start());
    }

    private long start() {
        return ((WatchCreateRequest) read.getLast()).getStartRevision();
    }

    @Test
    void copiesOnlyTheChangesFromARevisionOn() {
        assertThrows(KvException.class, () -> mirror(new Mirror.Keys("", ""), 10));

        assertEquals(List.of("[a/1, a/2]", "[a/3]", "[-a/1]"), written());
        assertEquals(10, start());
    }
}
