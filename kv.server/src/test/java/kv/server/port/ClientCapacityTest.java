package kv.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.report.ShortagesReport;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.memory.Refusals;
import kv.member.call.local.LocalCall;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.transport.netty.ConnectionMemory;
import org.junit.jupiter.api.Test;

/// A member with a heap of 100 MB, of which the watchers have 12 and the data 45.
class ClientCapacityTest {

    private static final long MB = 1_000_000;

    private final MemberMemory memory = new MemberMemory(new MemoryPlan(256 * MB, 100 * MB, 1, 12));
    private final ConnectionMemory connections = new ConnectionMemory();
    private final Refusals expiredReads = new Refusals(() -> Optional.of("a list"));
    private final ClientCapacity capacity =
            new ClientCapacity(memory, connections, List.of(), Map.of("reads", expiredReads));

    private void store(long dataBytes) {
        memory.tenant().measureDataBy(() -> dataBytes);
        capacity.adjustLimits();
    }

    private long freeWatcherBytes() {
        MemoryBudget watchers = memory.budget(MemoryShare.WATCHERS);
        return watchers.limitBytes() - watchers.usedBytes();
    }

    @Test
    void connectionsAndStreamsBorrowWhatTheDataLeaves() {
        store(0);
        assertEquals(43_750_000, connections.freeConnectionBytes());
        assertEquals(5750, connections.streamPoolSize());
        for (long dataBytes : List.of(45 * MB, 60 * MB)) {
            store(dataBytes);
            assertEquals(10 * MB, connections.freeConnectionBytes());
            assertEquals(868, connections.streamPoolSize());
            assertEquals(434, capacity.streamLimit());
        }
    }

    @Test
    void watchersGetALargerShareOnlyAsTheDataLeavesIt() {
        store(60 * MB);
        assertEquals(2 * MB, freeWatcherBytes());
        store(50 * MB);
        assertEquals(7 * MB, freeWatcherBytes());
        assertEquals(7 * MB, capacity.watcherLimitBytes());
        store(0);
        assertEquals(12 * MB, freeWatcherBytes());
    }

    @Test
    void clientsBorrowWhatMustStayFreeSoThatNoneIsClosedOrRefused() {
        var channel = new EmbeddedChannel();
        connections.add(channel, 25 * MB, channel::close);
        store(25 * MB);
        assertEquals(20 * MB, memory.borrowedDataBytes());
        assertEquals(0, connections.freeConnectionBytes());

        ConnectionMemory.accountOf(channel).setStreamCount(2000);
        store(0);
        store(45 * MB - memory.borrowedDataBytes());
        assertEquals(2000, capacity.streamLimit());

        ConnectionMemory.accountOf(channel).setStreamCount(0);
        channel.close();
        store(0);
        assertEquals(0, memory.borrowedDataBytes());
    }

    @Test
    void rootSeesTheLargestHolderForTenMinutes() {
        LocalCall call = capacity.shortagesCall();
        assertEquals(LocalCall.Rights.ROOT, call.rights());
        memory.leaseHoldings().add("user a", 1);
        memory.leaseHoldings().refusals().record();
        for (int i = 0; i < Shortage.SHOWN_SECONDS; i++) {
            capacity.onSecond();
            assertEquals(new ShortagesReport(Map.of("leases", "user a")),
                    call.handler().answer(null, "root"));
        }
        capacity.onSecond();
        assertEquals(new ShortagesReport(Map.of()), call.handler().answer(null, "root"));
    }

    @Test
    void anOverloadIsReportedLikeAShortage() {
        expiredReads.record();
        capacity.onSecond();

        assertEquals(new ShortagesReport(Map.of("reads", "a list")),
                capacity.shortagesCall().handler().answer(null, "root"));
    }
}
