package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.Executor;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.protocol.ProtocolLimits;
import org.junit.jupiter.api.Test;

class HeldRequestsTest {

    private static final int DATA = 0;
    private static final byte[] TWO_EMPTY_MESSAGES = new byte[10];

    @Test
    void reachTheServiceOnlyAfterItHasSentItsResponse() throws Exception {
        WatchService service = (call, reply) -> new OneAtATime(call.loop(), reply);
        try (var server = new TestServer(ProtocolLimits.standard(),
                        Services.none().with(WatchService.class, service));
                var client = RawConnection.http2(server)) {
            client.send(Frames.call(1, "/etcdserverpb.Watch/Watch"),
                    Frames.frame(DATA, 0, 1, TWO_EMPTY_MESSAGES));
            assertTrue(client.readUntil("request 2").contains("separate request 2"));
        }
    }

    /// Responds in a later task, and takes no request until then.
    private static final class OneAtATime implements RequestSink<WatchRequest> {

        private final Executor loop;
        private final ReplyStream<WatchResponse> reply;
        private int requests;
        private boolean busy;
        private boolean sending;

        OneAtATime(Executor loop, ReplyStream<WatchResponse> reply) {
            this.loop = loop;
            this.reply = reply;
        }

        @Override
        public void next(WatchRequest request) {
            String text = (sending ? "nested" : "separate") + " request " + ++requests;
            busy = true;
            loop.execute(() -> {
                busy = false;
                sending = true;
                reply.next(WatchResponse.newBuilder().setCancelReason(text).build());
                sending = false;
            });
        }

        @Override
        public boolean takesMore() {
            return !busy;
        }

        @Override
        public void halfClosed() {
            reply.complete();
        }
    }
}
