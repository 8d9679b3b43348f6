package kv.plugin.protocol.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.ReplyStream;
import org.junit.jupiter.api.Test;

class StreamedAnswersTest {

    private static final SnapshotResponse PIECE = SnapshotResponse.getDefaultInstance();

    private final Receiver receiver = new Receiver();
    private final StreamedAnswers<SnapshotResponse> answers = new StreamedAnswers<>(receiver);
    private int requested;

    StreamedAnswersTest() {
        answers.begin(new ForwardingClientCall<Object, SnapshotResponse>() {
            @Override
            public void request(int messages) {
                requested += messages;
            }

            @Override
            protected ClientCall<Object, SnapshotResponse> delegate() {
                throw new AssertionError("only requests are expected");
            }
        });
    }

    /// A receiver that is full after each message.
    private static final class Receiver implements ReplyStream<SnapshotResponse> {

        private Runnable whenReady = () -> { };
        private boolean full;
        private boolean drainsAfterTest;

        void drain() {
            full = false;
            whenReady.run();
        }

        @Override
        public boolean ready() {
            boolean ready = !full;
            if (full && drainsAfterTest) {
                drain();
            }
            return ready;
        }

        @Override
        public void onReady(Runnable action) {
            whenReady = action;
        }

        @Override
        public void next(SnapshotResponse message) {
            full = true;
        }

        @Override
        public void complete() {
            throw new AssertionError("ended");
        }

        @Override
        public void fail(KvException refusal) {
            throw refusal;
        }
    }

    @Test
    void goesOnIfTheReceiverBecomesReadyRightAfterTheTest() {
        receiver.drainsAfterTest = true;
        answers.onMessage(PIECE);
        assertEquals(2, requested);
    }

    @Test
    void requestsOneResponseAtATime() {
        answers.onMessage(PIECE);
        assertEquals(1, requested);
        receiver.drain();
        receiver.drain();
        assertEquals(2, requested);
    }
}
