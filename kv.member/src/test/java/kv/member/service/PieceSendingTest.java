package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.service.ClientCall;
import kv.api.service.ReplyStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PieceSendingTest {

    /// A client that reads faster than the server sends, until it has the wanted pieces.
    private static final class Client implements ReplyStream<RangeStreamResponse> {

        private final List<RangeStreamResponse> received = new ArrayList<>();
        private final List<StatusCode> failures = new ArrayList<>();
        private int wanted = Integer.MAX_VALUE;
        private Runnable whenReady;

        @Override
        public boolean ready() {
            return received.size() < wanted;
        }

        @Override
        public void onReady(Runnable action) {
            whenReady = action;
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
            failures.add(refusal.status());
        }
    }

    private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
    private final ServiceContext context = new StoredKeys(100, 1).context(null, threads::add);
    private final Client client = new Client();

    @BeforeEach
    void start() {
        RangeRequest all = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("0"))
                .setRangeEnd(ByteString.copyFromUtf8("a")).build();
        new PieceSending<>(ClientCall.unlimited(), client, context.pool(), new Pieces.OfStream(
                context.view().get().rangeStream(all, 1 << 20), context.headers(),
                () -> { })).start();
    }

    @Test
    void letsOtherReadsRunBetweenTwoPieces() {
        threads.remove().run();
        assertEquals(1, client.received.size());
        threads.remove().run();
        assertEquals(2, client.received.size());
    }

    @Test
    void failsAMinuteAfterTheClientHasTakenItsLastPiece() {
        client.wanted = 1;
        assertEquals(List.of(), failuresAt(0));
        client.wanted = 2;
        client.whenReady.run();
        assertEquals(List.of(), failuresAt(50));
        assertEquals(List.of(), failuresAt(109));
        assertEquals(List.of(StatusCode.DEADLINE_EXCEEDED), failuresAt(110));
        assertEquals(1, failuresAt(200).size());
    }

    private List<StatusCode> failuresAt(int seconds) {
        threads.add(() -> context.pool().stalls().loop().doWork(TimeUnit.SECONDS.toNanos(seconds)));
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
        return client.failures;
    }

    @Test
    void aPieceGoesBeforeTheNewReadsOfItsClient() {
        assertEquals(List.of(true),
                threads.stream().map(task -> ((ReadLane.Task) task).begun()).toList());
    }
}
