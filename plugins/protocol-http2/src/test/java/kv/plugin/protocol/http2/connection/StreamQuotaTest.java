package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.spi.memory.ClientMemory;
import kv.transport.netty.ConnectionMemory;
import org.junit.jupiter.api.Test;

class StreamQuotaTest {

    private final Limits limits = new Limits(0, 0, 0, 0, ClientMemory.of(1 << 20));
    private final PortStreams ofPort = new PortStreams();
    private final ConnectionMemory memory = new ConnectionMemory();
    private final List<Channel> channels = new ArrayList<>();

    private StreamQuota connect() {
        var channel = new EmbeddedChannel();
        channels.add(channel);
        memory.add(channel, 0, channel::close);
        return new StreamQuota(limits, ofPort, ConnectionMemory.accountOf(channel));
    }

    private void leaveMemoryFor(int streams) {
        memory.resize(0, streams * 1536L);
    }

    private static int leak(StreamQuota quota) {
        int streams = 0;
        while (quota.admits("client")) {
            quota.setOpenCount(++streams);
        }
        return streams;
    }

    @Test
    void aConnectionLeavesHalfToTheOthers() {
        var first = connect();
        assertEquals(limits.portStreams() / 2, leak(first));
        assertEquals(limits.portStreams() / 4, leak(connect()));
        first.setOpenCount(0);
        assertEquals(limits.portStreams() / 4, ofPort.openCount());
        assertEquals(2, memory.streamRefusals().drain().count());
    }

    @Test
    void manyClientsThatLeakLeaveOthersMoreThanAWatchAndALease() {
        for (int i = 0; i < 50; i++) {
            leak(connect());
        }
        assertEquals(32, leak(connect()));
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
        assertEquals(2, leak(connect()));
    }

    @Test
    void thePoolAndItsReserveFitIntoTheMemory() {
        leaveMemoryFor(300);
        int streams = 0;
        for (int i = 0; i < 50; i++) {
            streams += leak(connect());
        }
        assertEquals(300 + 50 * 2, streams);
    }

    @Test
    void theConnectionWithTheMostStreamsIsClosedWhenTheMemoryShrinksClearly() {
        connect().setOpenCount(10);
        connect().setOpenCount(1000);
        connect().setOpenCount(100);
        leaveMemoryFor(1050);
        assertTrue(channels.stream().allMatch(Channel::isOpen));
        leaveMemoryFor(300);
        assertEquals(List.of(true, false, true), channels.stream().map(Channel::isOpen).toList());
    }
}
