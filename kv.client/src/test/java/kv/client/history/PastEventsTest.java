package kv.client.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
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
import kv.client.keys.KeyRange;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The server is like etcd's gRPC proxy before a slow member: it reports no progress, and sends the
/// change of revision 7 only after the client has twice checked whether anything is missing.
@Timeout(60)
class PastEventsTest implements RequestSink<WatchRequest> {

    private ReplyStream<WatchResponse> replies;
    private int checkCount;

    @Override
    public void next(WatchRequest request) {
        replies.next(WatchResponse.newBuilder().setCreated(true).build());
    }

    @Override
    public void halfClosed() {
        // the stream ends with the call
    }

    private RangeResponse range(RangeRequest request, boolean deletion) {
        KeyValue changed = KeyValue.newBuilder().setModRevision(7).build();
        if (request.getMinModRevision() > 0 && ++checkCount == 2) {
            replies.next(WatchResponse.newBuilder()
                    .addEvents(Event.newBuilder().setKv(changed)).build());
        }
        return RangeResponse.newBuilder().setCount(deletion && request.getRevision() >= 7 ? 0 : 1)
                .addAllKvs(deletion ? List.of() : List.of(changed)).build();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @SuppressWarnings("unchecked") // the history calls only range
    void silenceIsNotTheEndWhileAChangeIsMissing(boolean deletion) {
        Object kv = Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (proxy, method, arguments) -> {
                    ((Reply<RangeResponse>) arguments[2])
                            .complete(range((RangeRequest) arguments[1], deletion));
                    return null;
                });
        Services services = Services.none().with(KvService.class, (KvService) kv)
                .with(WatchService.class, (call, stream) -> {
                    replies = stream;
                    return this;
                });
        List<Event> events = new ArrayList<>();
        new PastEvents(new Caller(services, ClientCall::unlimited),
                KeyRange.prefix(ByteString.EMPTY), 7).read(5, false, events::add);
        assertEquals(1, events.size());
    }
}
