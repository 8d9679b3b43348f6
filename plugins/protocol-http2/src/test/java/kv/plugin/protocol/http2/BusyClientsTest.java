package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.util.function.IntFunction;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import kv.tck.protocol.TestServices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that the limits against floods lie above what clients do.
class BusyClientsTest {

    private static final int CALLS = 51_000;

    private final EmbeddedClient client = new EmbeddedClient(new Http2Protocol(
            new TestServices().all(), ProtocolLimits.standard(), MetricRegistry.none(),
            ClientMemory.of(1L << 30)));

    @AfterEach
    void close() {
        client.channel.finishAndReleaseAll();
    }

    private static byte[] open(int id) {
        return Frames.call(id, "/etcdserverpb.KV/Range");
    }

    private static byte[] cancel(int id) {
        return Frames.frame(3, 0, id, Frames.bytes("00000008"));
    }

    private void forEachCall(IntFunction<byte[]> first, IntFunction<byte[]> second) {
        var frames = new ByteArrayOutputStream();
        for (int id = 1; id < 2 * CALLS; id += 2) {
            frames.writeBytes(first.apply(id));
            frames.writeBytes(second.apply(id));
        }
        client.send(frames.toByteArray());
        client.exchangeFrames();
    }

    @Test
    void aClientMayCancelAllItsCalls() {
        forEachCall(BusyClientsTest::open, unused -> new byte[0]);
        forEachCall(BusyClientsTest::cancel, unused -> new byte[0]);
        assertFalse(client.receivedGoAway);
    }

    @Test
    void aFloodOfCallsThatAreCancelledAtOnceEndsTheConnection() {
        forEachCall(BusyClientsTest::open, BusyClientsTest::cancel);
        assertTrue(client.receivedGoAway);
    }
}
