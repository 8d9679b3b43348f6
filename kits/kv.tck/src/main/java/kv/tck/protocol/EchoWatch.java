package kv.tck.protocol;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.CallContext;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;

/// A watch service that responds to each request with `created`, and ends the stream when the
/// client half-closes it.
public final class EchoWatch implements WatchService {

    private final CountDownLatch cancelled = new CountDownLatch(1);
    private volatile ReplyStream<WatchResponse> last;

    /// Waits until a stream has ended for any reason.
    ///
    /// @return false if none has ended within ten seconds
    public boolean awaitEnd() throws InterruptedException {
        return cancelled.await(10, TimeUnit.SECONDS);
    }

    /// The stream of responses for the last call.
    public ReplyStream<WatchResponse> last() {
        return last;
    }

    @Override
    public RequestSink<WatchRequest> watch(CallContext call, ReplyStream<WatchResponse> reply) {
        last = reply;
        call.onCancel(cancelled::countDown);
        return new RequestSink<>() {
            @Override
            public void next(WatchRequest request) {
                reply.next(WatchResponse.newBuilder()
                        .setCreated(true)
                        .setWatchId(request.getCreateRequest().getWatchId())
                        .build());
            }

            @Override
            public void halfClosed() {
                reply.complete();
            }
        };
    }
}
