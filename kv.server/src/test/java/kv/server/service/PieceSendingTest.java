package kv.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.service.ClientCall;
import kv.api.service.ReplyStream;
import org.junit.jupiter.api.Test;

class PieceSendingTest {

    /// A client that reads faster than the server sends.
    private static final class FastClient implements ReplyStream<RangeStreamResponse> {

        private final List<RangeStreamResponse> received = new ArrayList<>();

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // the client is always ready
        }

        @Override
        public void next(RangeStreamResponse message) {
            received.add(message);
        }

        @Override
        public void complete() {
            throw new AssertionError("there are more keys");
        }

        @Override
        public void fail(KvException refusal) {
            throw refusal;
        }
    }

    @Test
    void letsOtherReadsRunBetweenTwoPieces() {
        ArrayDeque<Runnable> threads = new ArrayDeque<>();
        ServiceContext context = new StoredKeys(100, 1).context(null, threads::add);
        RangeRequest all = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("0"))
                .setRangeEnd(ByteString.copyFromUtf8("a")).build();
        FastClient client = new FastClient();
        new PieceSending<>(ClientCall.unlimited(), client, context.pool(), new Pieces.OfStream(
                context.view().get().rangeStream(all, 1 << 20), context.headers(),
                () -> { })).start();
        threads.remove().run();
        assertEquals(1, client.received.size());
        threads.remove().run();
        assertEquals(2, client.received.size());
    }
}
