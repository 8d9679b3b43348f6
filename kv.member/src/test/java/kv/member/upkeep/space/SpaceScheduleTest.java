package kv.member.upkeep.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Logger;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.member.cluster.version.Program;
import kv.member.cluster.version.Programs;
import kv.member.cluster.version.Release;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.Test;

/// A store in which each put takes one percent of the quota.
class SpaceScheduleTest {

    private static final int VALUE_BYTES = 10_000;
    private static final long QUOTA_BYTES = 100 * 10_050;

    private final MvccStore store = MvccStore.open(
            new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(), Headers.REVISION_ONLY);
    private final List<Long> compactions = new ArrayList<>();
    private Supplier<List<Fill>> fills = () -> List.of(quota(QUOTA_BYTES));
    private SpaceSchedule schedule = start(Duration.ZERO, true);
    private final SpaceSchedule follower = start(Duration.ZERO, false);
    private long nowNs;
    private long oldEnough;
    /// Space that the engine has not released yet.
    private long garbageBytes;
    private boolean releases = true;

    private SpaceSchedule start(Duration retention, boolean first) {
        var made = new SpaceSchedule(retention, new SpaceSchedule.Observed(
                store, () -> first || schedule == follower, () -> fills.get(), _ -> oldEnough));
        made.start(nowNs);
        return made;
    }

    private Fill quota(long limitBytes) {
        return new Fill("quota",
                new Program.Room(limitBytes, store.sizeBytes() + garbageBytes), true);
    }

    private void apply(Consumer<WriteTxn> entry) {
        WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
        entry.accept(txn);
        txn.end();
        store.publish();
        store.finishCompactions();
        store.committer().finishBatches(() -> Long.MAX_VALUE);
    }

    private void put(int count, int keys, int valueBytes) {
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        for (int i = 0; i < count; i++) {
            ByteString key = ByteString.copyFromUtf8("k" + store.view().revision() % keys);
            apply(txn -> txn.put(PutRequest.newBuilder().setKey(key).setValue(value).build()));
        }
    }

    private void write(int percent, int keys) {
        for (int i = 0; i < percent; i++) {
            put(1, keys, VALUE_BYTES);
            check();
        }
    }

    private void compact(long revision) {
        long beforeBytes = store.sizeBytes();
        apply(txn -> txn.compact(revision));
        garbageBytes += releases ? 0 : beforeBytes - store.sizeBytes();
    }

    private void check() {
        nowNs += schedule.intervalNs();
        long revision = store.view().revision();
        long due = schedule.dueRevision(nowNs, revision);
        if (due != 0) {
            compactions.add(due);
            compact(due);
            schedule.compacted(nowNs, due);
        }
        schedule.observe(nowNs, revision);
        follower.observe(nowNs, revision);
    }

    private void rest(int seconds) {
        long endNs = nowNs + TimeUnit.SECONDS.toNanos(seconds);
        while (nowNs < endNs) {
            check();
        }
    }

    private double percent() {
        return 100.0 * store.sizeBytes() / QUOTA_BYTES;
    }

    @Test
    void historyStaysUntilTheQuotaIsNearlyUsed() {
        write(68, 20);
        assertEquals(List.of(), compactions);
        for (int i = 0; i < 300; i++) {
            write(1, 20);
            assertTrue(percent() > 53 && percent() < 72, () -> percent() + " %");
        }
        assertEquals(20, compactions.size(), 2);
    }

    @Test
    void historyIsWeighedByItsBytes() {
        put(40, 1, VALUE_BYTES);
        put(5_000, 1, 10);
        put(10, 1, VALUE_BYTES);
        rest(1);
        assertEquals(1, compactions.size());
        assertTrue(compactions.getFirst() < 40, compactions::toString);
    }

    @Test
    void aWalkOfSeveralStepsFindsTheHistoryOfTheLastKey() {
        apply(txn -> {
            for (int i = 0; i < 40_000; i++) {
                txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a" + i)).build());
            }
        });
        put(400, 1, VALUE_BYTES);
        long limitBytes = store.sizeBytes() / 3 * 4;
        fills = () -> List.of(quota(limitBytes));
        check();
        assertEquals(List.of(), compactions);
        check();
        assertEquals(0.55, quota(limitBytes).share(), 0.03);
    }

    @Test
    void theNewestTenthOfTheRoomIsLeftToHistory() {
        write(200, 75);
        rest(120);
        assertEquals(11, store.view().revision() - store.view().compactRevision(), 2);
    }

    @Test
    void nothingIsCompactedIfThatMakesNoRoomAndTheLogSaysSoOnce() {
        put(130, 90, VALUE_BYTES);
        List<String> messages = new ArrayList<>();
        Logger log = Logger.getLogger(SpaceSchedule.class.getName());
        log.setFilter(record -> messages.add(record.getMessage()));
        try {
            rest(120);
        } finally {
            log.setFilter(null);
        }
        assertEquals(1, messages.size());
        assertTrue(messages.getFirst().contains("automatic compaction cannot make enough room"));
        assertEquals(List.of(), compactions);
    }

    @Test
    void aLargeDeletionMakesRoomWithoutFurtherWrites() {
        write(100, 100);
        apply(txn -> txn.delete(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l"))
                .build()));
        rest(1);
        assertEquals(0, percent(), 2);
    }

    @Test
    void nothingYoungerThanTheRetentionIsCompacted() {
        schedule = start(Duration.ofHours(1), true);
        write(100, 1);
        oldEnough = 4;
        rest(120);
        assertEquals(List.of(), compactions);
        oldEnough = 20;
        rest(1);
        assertEquals(List.of(20L), compactions);
    }

    @Test
    void aRetentionReplacesTheTenth() {
        schedule = start(Duration.ofSeconds(1), true);
        put(100, 90, VALUE_BYTES);
        oldEnough = store.view().revision();
        rest(1);
        assertEquals(List.of(oldEnough), compactions);
    }

    @Test
    void anEngineHasAMinuteToReleaseTheSpace() {
        releases = false;
        write(75, 10);
        rest(55);
        assertEquals(1, compactions.size());
        rest(10);
        assertEquals(2, compactions.size());
    }

    @Test
    void aNewLeaderAndARestartedOneAlsoWaitForTheEngine() {
        releases = false;
        write(75, 10);
        schedule = follower;
        rest(20);
        schedule = start(Duration.ZERO, true);
        rest(20);
        assertEquals(1, compactions.size());
    }

    @Test
    void writesThatGoOnDoNotWaitForTheMinute() {
        releases = false;
        write(82, 10);
        assertEquals(2, compactions.size());
        assertTrue(percent() > 40, () -> percent() + " %");
    }

    @Test
    void smallCompactionsOfAClientDoNotHideTheGrowth() {
        write(10, 10);
        for (int i = 0; i < 50; i++) {
            compact(Math.max(store.view().compactRevision(), 0) + 1);
            write(3, 10);
            assertTrue(percent() < 75, () -> percent() + " %");
        }
    }

    @Test
    void theMemoryCountsVersionsAndNotTheirValues() {
        put(100, 1, VALUE_BYTES);
        put(900, 1, 10);
        fills = () -> List.of(new Fill("memory", new Program.Room(24_000, 19_200), false));
        check();
        assertEquals(1_000.0 * 25 / 80, compactions.getFirst(), 5);
    }

    @Test
    void historyStaysIfSomethingElseFillsTheMemory() {
        put(100, 1, 10);
        fills = () -> List.of(new Fill("memory", new Program.Room(1 << 20, 900 << 10), false));
        rest(120);
        assertEquals(List.of(), compactions);
    }

    @Test
    void theFullestQuotaThatIsReportedCounts() {
        Release release = Release.parse("3.7.1").orElseThrow();
        var members = new Programs(Map.of(2L, new Program(release, OptionalInt.empty()),
                3L, new Program(release, OptionalInt.of(1), Optional.empty(),
                        Optional.of(new Program.Room(100, 80)), false)), false);
        assertEquals(0.8, Fill.ofQuotas(new Program.Room(1_000, 500), members).share());
        assertEquals(0.8, Fill.ofQuotas(new Program.Room(-1, 500), members).share());
        assertEquals(0.9, Fill.ofQuotas(new Program.Room(1_000, 900), members).share());
    }
}
