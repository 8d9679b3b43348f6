package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import kv.api.spi.memory.ClientMemory;
import org.junit.jupiter.api.Test;

class StreamQuotaTest {

    private final Limits limits = new Limits(0, 0, 0, 0, ClientMemory.of(1 << 20));
    private final AtomicInteger ofPort = new AtomicInteger();

    private static int leak(StreamQuota quota) {
        int streams = 0;
        while (quota.admits("client")) {
            quota.count(++streams);
        }
        return streams;
    }

    @Test
    void aConnectionLeavesHalfToTheOthers() {
        var first = new StreamQuota(limits, ofPort);
        assertEquals(limits.portStreams() / 2, leak(first));
        assertEquals(limits.portStreams() / 4, leak(new StreamQuota(limits, ofPort)));
        first.count(0);
        assertEquals(limits.portStreams() / 4, ofPort.get());
    }

    @Test
    void aConnectionOfAFullPortHasTwoStreams() {
        ofPort.set(limits.portStreams());
        assertEquals(2, leak(new StreamQuota(limits, ofPort)));
    }
}
