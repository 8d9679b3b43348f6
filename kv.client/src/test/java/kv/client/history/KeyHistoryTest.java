package kv.client.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.client.call.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class KeyHistoryTest {

    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final long COMPACTED = 5;

    private final List<Long> starts = new ArrayList<>();
    private int progressRequests;
    private long compacted = COMPACTED;

    private static ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private static Event event(long revision, String value) {
        return Event.newBuilder()
                .setType(value.isEmpty() ? Event.EventType.DELETE : Event.EventType.PUT)
                .setKv(KeyValue.newBuilder().setKey(KEY).setModRevision(revision)
                        .setValue(ByteString.copyFromUtf8(value))).build();
    }

    /// Responds like a server whose history begins at revision 5. Like etcd, it does not respond to
    /// a request for progress while the watcher is behind.
    private void respond(WatchRequest request, ReplyStream<WatchResponse> replies) {
        if (request.hasCreateRequest()) {
            starts.add(request.getCreateRequest().getStartRevision());
            replies.next(WatchResponse.newBuilder().setCreated(true).setHeader(at(9))
                    .setWatchId(request.getCreateRequest().getWatchId()).build());
            if (request.getCreateRequest().getStartRevision() < compacted) {
                replies.next(WatchResponse.newBuilder().setCanceled(true)
                        .setCompactRevision(starts.size() == 1 ? COMPACTED : compacted)
                        .setHeader(at(9)).build());
            }
        } else if (++progressRequests == 3) {
            replies.next(WatchResponse.newBuilder().setHeader(at(9))
                    .addEvents(event(6, "a")).addEvents(event(7, "")).build());
            replies.next(WatchResponse.newBuilder().setHeader(at(9))
                    .addEvents(event(9, "b")).build());
            replies.next(WatchResponse.newBuilder().setHeader(at(9)).build());
        }
    }

    private Services services() {
        Object kv = Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (proxy, method, arguments) -> {
                    range(arguments[2]);
                    return null;
                });
        return Services.none().with(KvService.class, (KvService) kv)
                .with(WatchService.class, (call, replies) -> new RequestSink<>() {
                    @Override
                    public void next(WatchRequest request) {
                        respond(request, replies);
                    }

                    @Override
                    public void halfClosed() {
                        // nothing to do: the stream ends with the call
                    }
                });
    }

    @SuppressWarnings("unchecked") // the history calls only range
    private static void range(Object reply) {
        ((Reply<RangeResponse>) reply).complete(
                RangeResponse.newBuilder().setHeader(at(9)).build());
    }

    @Test
    void beginsAtTheLastCompactionAndEndsAtTheCurrentRevision() {
        KeyHistory history = KeyHistory.readPage(
                new Caller(services(), ClientCall::unlimited), KEY, RevisionPeriod.ALL, 2);

        assertEquals(List.of(1L, COMPACTED), starts);
        assertEquals(new KeyHistory(List.of(new Change(7, true, ByteString.EMPTY, 0),
                new Change(9, false, ByteString.copyFromUtf8("b"), 0)), COMPACTED, true), history);
    }

    @Test
    void beginsLaterIfTheNextCompactionIsFaster() {
        compacted = COMPACTED + 1;
        KeyHistory history = KeyHistory.readPage(
                new Caller(services(), ClientCall::unlimited), KEY, RevisionPeriod.ALL, 9);

        assertEquals(List.of(1L, COMPACTED, compacted), starts);
        assertEquals(3, history.changes().size());
    }
}
