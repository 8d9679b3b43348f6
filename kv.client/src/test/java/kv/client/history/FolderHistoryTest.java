package kv.client.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.Event.EventType;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.client.call.Caller;
import kv.client.history.FolderHistory.Selection;
import kv.client.history.FolderHistory.Step;
import kv.client.keys.KeyRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The server is at revision 5. Like etcd 3.4, it reports its progress before it sends the events,
/// and it divides the last revision into two fragments.
@Timeout(60)
class FolderHistoryTest {

    private static final ByteString KEY = ByteString.copyFromUtf8("/a");
    private static final ResponseHeader NOW = ResponseHeader.newBuilder().setRevision(5).build();

    private static Event event(EventType type, long revision, long version) {
        return Event.newBuilder().setType(type).setKv(KeyValue.newBuilder().setKey(KEY)
                .setModRevision(revision).setVersion(version)).build();
    }

    private static RequestSink<WatchRequest> watch(ReplyStream<WatchResponse> replies) {
        return new RequestSink<>() {
            @Override
            public void next(WatchRequest request) {
                WatchResponse progress = WatchResponse.newBuilder().setHeader(NOW).build();
                replies.next(progress.toBuilder().setCreated(true).build());
                replies.next(progress);
                replies.next(progress.toBuilder().setFragment(true).addAllEvents(List.of(
                        event(EventType.PUT, 2, 1), event(EventType.DELETE, 3, 0),
                        event(EventType.PUT, 4, 1), event(EventType.PUT, 4, 2),
                        event(EventType.DELETE, 5, 0))).build());
                replies.next(progress.toBuilder().addEvents(event(EventType.DELETE, 5, 0)).build());
            }

            @Override
            public void halfClosed() {
                // the stream ends with the call
            }
        };
    }

    @SuppressWarnings("unchecked") // the history calls only range
    private static FolderHistory read(int most, boolean deletions) {
        Object kv = Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (proxy, method, arguments) -> {
                    ((Reply<RangeResponse>) arguments[2])
                            .complete(RangeResponse.newBuilder().setHeader(NOW).build());
                    return null;
                });
        Services services = Services.none().with(KvService.class, (KvService) kv)
                .with(WatchService.class, (call, replies) -> watch(replies));
        return FolderHistory.read(new Caller(services, ClientCall::unlimited),
                KeyRange.prefix(ByteString.EMPTY),
                new Selection(RevisionPeriod.ALL, most, deletions), unused -> { });
    }

    @Test
    void sumsUpTheNewestRevisions() {
        assertEquals(new FolderHistory(
                List.of(new Step(4, 1, 1, 0, KEY), new Step(5, 0, 0, 2, KEY)), 0, true),
                read(2, false));
    }

    @Test
    void findsDeletionsBehindOtherChanges() {
        assertEquals(new FolderHistory(
                List.of(new Step(3, 0, 0, 1, KEY), new Step(5, 0, 0, 2, KEY)), 0, false),
                read(2, true));
    }
}
