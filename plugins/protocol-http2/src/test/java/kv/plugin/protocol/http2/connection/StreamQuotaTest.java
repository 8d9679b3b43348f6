package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import kv.api.spi.memory.ClientMemory;
import org.junit.jupiter.api.Test;

class StreamQuotaTest {

    private final Limits limits = new Limits(0, 0, 0, 0, ClientMemory.of(1 << 20));
    private final PortStreams ofPort = new PortStreams();

    private static int leak(StreamQuota quota) {
        int streams = 0;
        while (quota.admits("client")) {
            quota.setOpenCount(++streams);
        }
        return streams;
    }

    @Test
    void aConnectionLeavesHalfToTheOthers() {
        var first = new StreamQuota(limits, ofPort);
        assertEquals(limits.portStreams() / 2, leak(first));
        assertEquals(limits.portStreams() / 4, leak(new StreamQuota(limits, ofPort)));
        first.setOpenCount(0);
        assertEquals(limits.portStreams() / 4, ofPort.openCount());
    }

    @Test
    void manyClientsThatLeakLeaveOthersMoreThanAWatchAndALease() {
        for (int i = 0; i < 50; i++) {
            leak(new StreamQuota(limits, ofPort));
        }
        assertEquals(32, leak(new StreamQuota(limits, ofPort)));
    }

    @Test
    void aPortLogsOneRefusalInAMinute() {
        long nowNs = System.nanoTime();
        assertTrue(ofPort.tryLogRefusal(nowNs));
        assertFalse(ofPort.tryLogRefusal(nowNs + TimeUnit.SECONDS.toNanos(59)));
        assertTrue(ofPort.tryLogRefusal(nowNs + TimeUnit.SECONDS.toNanos(60)));
    }

    @Test
    void aConnectionOfAFullPortHasTwoStreams() {
        ofPort.add(limits.portStreams() * 3 / 2);
        assertEquals(2, leak(new StreamQuota(limits, ofPort)));
    }
}
