package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Responses on a simulated link. Sizes and times are in frames, each of which takes a millisecond.
class SendOrderTest {

    private static final long MS = 1_000_000;
    private static final int LOAD_MS = 20_000;

    /// Starts below zero, as [System#nanoTime()] may.
    private long nowNs = -LOAD_MS * MS / 2;
    private final SendOrder order = new SendOrder(nowNs);
    private final List<Response> open = new ArrayList<>();
    private final List<Response> missed = new ArrayList<>();
    private long framesInTime;

    private final class Response extends Stream {

        private final int frameCount;
        private final long deadlineNs;
        private final long giveUpNs;
        private final Runnable then;
        private long unsentBytes;

        Response(int frameCount, long timeoutMs, long patienceMs, Runnable then) {
            super(null);
            this.frameCount = frameCount;
            this.then = then;
            deadlineNs = nowNs + timeoutMs * MS;
            giveUpNs = nowNs + patienceMs * MS;
            unsentBytes = (long) frameCount * Limits.FRAME_BYTES;
            attach(1, Long.MAX_VALUE, null);
        }

        @Override
        protected long deadlineNs() {
            return deadlineNs;
        }

        @Override
        protected long unsentBytes() {
            return unsentBytes;
        }

        @Override
        protected void begin(boolean ended) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void received(ByteBuf data, boolean ended) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void closed(boolean complete) {
            open.remove(this);
            order.onEnd(this);
            if (complete) {
                framesInTime += frameCount;
            } else {
                missed.add(this);
            }
            then.run();
        }
    }

    private Response respond(int frameCount, long timeoutMs, long patienceMs, Runnable then) {
        var response = new Response(frameCount, timeoutMs, patienceMs, then);
        open.add(response);
        order.add(response, nowNs);
        return response;
    }

    private Response respond(int frameCount, long timeoutMs) {
        return respond(frameCount, timeoutMs, timeoutMs, () -> { });
    }

    private void repeat(IntSupplier frameCounts, long timeoutMs) {
        respond(frameCounts.getAsInt(), timeoutMs, timeoutMs, () -> repeat(frameCounts, timeoutMs));
    }

    private void runFor(long ms) {
        for (long i = 0; i < ms; i++) {
            if (!order.isEmpty()) {
                sendFrame((Response) order.removeNext(nowNs));
            }
            nowNs += MS;
            open.stream().filter(one -> nowNs >= one.giveUpNs).toList()
                    .forEach(one -> one.closed(false));
        }
    }

    private void sendFrame(Response response) {
        response.unsentBytes -= Limits.FRAME_BYTES;
        order.onSent(response, Limits.FRAME_BYTES);
        if (response.unsentBytes == 0) {
            response.closed(true);
        } else {
            order.add(response, nowNs);
        }
    }

    /// In the order of arrival, a response waits for the 19 before it. In turns, the largest would
    /// take half as long again.
    @ParameterizedTest
    @ValueSource(ints = {900, 1_000, 1_500, 3_000})
    void aLoadThatMeetsItsDeadlinesInTheOrderOfArrivalMeetsThem(int timeoutMs) {
        int[] turn = {0};
        IntStream.range(0, 20).forEach(worker -> repeat(() -> 20 + turn[0]++ % 5 * 10, timeoutMs));
        runFor(3_000);
        Response cancelled = respond(40, timeoutMs, 100, () -> { });
        runFor(3_000);
        Response impatient = respond(40, 30);
        runFor(LOAD_MS);

        missed.removeAll(List.of(cancelled, impatient));
        assertEquals(0, missed.size());
    }

    /// The member may be told more time than the client waits.
    @ParameterizedTest
    @CsvSource({"1000, 1.2", "1000, 1.6", "1000, 3", "1250, 3"})
    void anOverloadCostsOnlyTheExcess(long timeoutMs, double timesCapacity) {
        var random = new SplittableRandom(1);
        for (int ms = 0; ms < LOAD_MS; ms++) {
            if (random.nextDouble() < timesCapacity / 40) {
                respond(random.nextInt(20, 61), timeoutMs, 1_000, () -> { });
            }
            runFor(1);
        }

        assertTrue(framesInTime > 0.8 * LOAD_MS, framesInTime + " frames were in time");
    }

    @Test
    void aSmallResponseDoesNotWaitForOneThatCannotFinish() {
        respond(100_000, 60_000);
        runFor(5_000);
        respond(3, 60_000);
        runFor(10);

        assertEquals(3, framesInTime);
    }

    @Test
    void responsesTakeTurnsAgainAfterAnOverload() {
        IntStream.range(0, 100).forEach(unused -> respond(40, 1_000));
        runFor(1_000);
        List<Response> later = List.of(respond(40, 1_000), respond(40, 1_000));
        runFor(60);

        later.forEach(one -> assertEquals(10 * Limits.FRAME_BYTES, one.unsentBytes));
    }
}
