package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import kv.plugin.protocol.http2.EmbeddedClient.Call;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Frames that are cheap to send, and would cost the server much work or memory.
class CostlyFramesTest {

    private static final byte[] NO_BODY = {};

    private final List<ReplyStream<WatchResponse>> watches = new ArrayList<>();
    private final EmbeddedClient client = new EmbeddedClient(new Http2Protocol(
            Services.none().with(WatchService.class, (call, reply) -> {
                watches.add(reply);
                return new NoRequests();
            }), ProtocolLimits.standard(), MetricRegistry.none(), ClientMemory.small()));

    private static final class NoRequests implements RequestSink<WatchRequest> {

        @Override
        public void next(WatchRequest request) {
            throw new AssertionError("a request");
        }

        @Override
        public void halfClosed() {
            throw new AssertionError("half-closed");
        }
    }

    @AfterEach
    void close() {
        client.channel.finishAndReleaseAll();
    }

    private void openWatches(int count) {
        for (int i = 0; i < count; i++) {
            client.send(Frames.call(2 * i + 1, "/etcdserverpb.Watch/Watch"));
        }
        assertEquals(count, watches.size());
    }

    private void setWindows(int... sizes) {
        ByteBuffer settings = ByteBuffer.allocate(6 * sizes.length);
        for (int size : sizes) {
            settings.putShort((short) 4).putInt(size);
        }
        client.send(Frames.frame(4, 0, 0, settings.array()));
        client.exchangeFrames();
    }

    @Test
    void resizingTheWindowsOfManyStreamsCountsAsManyFrames() {
        openWatches(4000);
        for (int i = 0; i < 40; i++) {
            setWindows(1, 2, 3, 70_000 + i);
            setWindows(1, 70_000 + i);
        }
        assertFalse(client.receivedGoAway);
        for (int i = 0; i < 20; i++) {
            setWindows(i);
        }
        assertTrue(client.receivedGoAway);
    }

    @Test
    void repeatingALargeFieldOfTheTableCountsAsManyFrames() {
        var block = new ByteArrayOutputStream();
        block.writeBytes(Frames.bytes("838684" + "400161" + "7fa11e")); // a value of 4,000 bytes
        block.writeBytes(Frames.latin("a".repeat(4000) + "\u00be".repeat(900)));
        for (int stream = 1; stream <= 5; stream += 2) {
            assertFalse(client.receivedGoAway);
            client.send(Frames.frame(1, 5, stream, block.toByteArray()));
            client.exchangeFrames();
        }
        assertTrue(client.receivedGoAway);
    }

    private Call watchWithFields(int count) {
        return client.call("Watch/Watch", NO_BODY,
                Collections.nCopies(2 * count, "a").toArray(String[]::new));
    }

    @Test
    void aRequestHasAtMostAThousandFields() {
        assertFalse(watchWithFields(996).reset);
        assertTrue(watchWithFields(997).reset);
        assertFalse(watchWithFields(0).reset);
    }

    @Test
    void aStreamWithAFullWindowEndsAtItsDeadline() {
        setWindows(0);
        Call call = client.call("Watch/Watch", NO_BODY, "grpc-timeout", "500m");
        watches.getFirst().next(WatchResponse.newBuilder()
                .setCancelReasonBytes(ByteString.copyFromUtf8("unread")).build());
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (!call.reset && System.nanoTime() < endNs) {
            client.channel.advanceTimeBy(1, TimeUnit.SECONDS);
            client.exchangeFrames();
        }
        assertTrue(call.reset);
    }
}
