package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kv.api.spi.memory.ClientMemory;
import kv.plugin.protocol.http2.header.RequestFields;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.netty.ConnectionMemory;
import org.junit.jupiter.api.Test;

class StreamQuotaTest {

    private static final RequestHead ORDINARY = head("http", "a");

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
        for (; quota.admits(ORDINARY, "client"); streams++) {
            quota.onOpen(ORDINARY);
        }
        return streams;
    }

    private static RequestHead head(String scheme, String authority, String... more) {
        List<String> fields = new ArrayList<>(List.of(
                ":method", "POST", ":scheme", scheme, ":path", "/a", ":authority", authority));
        fields.addAll(List.of(more));
        return RequestFields.of(fields.toArray(String[]::new)).request();
    }

    private void open(int streams) {
        var quota = connect();
        IntStream.range(0, streams).forEach(stream -> quota.onOpen(ORDINARY));
    }

    /// Opens streams with equal fields that they do not share.
    private int leak(Supplier<RequestHead> heads) {
        var quota = connect();
        List<RequestHead> opened = new ArrayList<>();
        for (RequestHead head = heads.get(); quota.admits(head, "client"); head = heads.get()) {
            quota.onOpen(head);
            opened.add(head);
        }
        opened.forEach(quota::onClose);
        assertEquals(0, ofPort.openCount());
        return opened.size();
    }

    @Test
    void headerFieldsCountByTheirMemory() {
        leaveMemoryFor(3000); // 4.6 MB
        String[] tiny = Collections.nCopies(1800, "a").toArray(String[]::new);
        assertEquals(8, leak(() -> head("http", "a".repeat(100_000))));
        assertEquals(17, leak(() -> head("http", "a", tiny)));
        assertEquals(1001, leak(() -> head("h".repeat(100_000), "a")), "the scheme is not kept");
    }

    @Test
    void streamsThatShareTheirFieldsCountThemOnce() {
        leaveMemoryFor(3000);
        RequestHead withToken = head("http", "a", "token", "t".repeat(2000));
        assertEquals(1000, leak(() -> withToken));
    }

    @Test
    void aConnectionLeavesHalfToTheOthers() {
        var first = connect();
        assertEquals(limits.portStreams() / 2, leak(first));
        assertEquals(limits.portStreams() / 4, leak(connect()));
        IntStream.range(0, limits.portStreams() / 2).forEach(stream -> first.onClose(ORDINARY));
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
        open(10);
        open(1000);
        open(100);
        leaveMemoryFor(1050);
        assertTrue(channels.stream().allMatch(Channel::isOpen));
        leaveMemoryFor(300);
        assertEquals(List.of(true, false, true), channels.stream().map(Channel::isOpen).toList());
    }
}
