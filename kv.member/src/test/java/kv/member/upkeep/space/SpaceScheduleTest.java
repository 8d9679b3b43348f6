package kv.member.upkeep.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.logging.Logger;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.Table;
import kv.member.cluster.version.Program;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import kv.store.schema.KeyValueCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Uses a store in which each put takes one percent of the quota. Its engine compresses the values
/// of keys that begin with `j`, and may release space late.
class SpaceScheduleTest {

    private static final int VALUE_BYTES = 10_000;
    private static final long PERCENT_BYTES = 10_080;
    private static final long QUOTA_BYTES = 100 * PERCENT_BYTES;

    private final MvccStore store = MvccStore.open(
            new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(), Headers.REVISION_ONLY);
    private final List<Long> compactions = new ArrayList<>();
    private Supplier<List<Fill>> fills = () -> List.of(quota(QUOTA_BYTES));
    private SpaceSchedule schedule = start(Duration.ZERO);
    private long nowNs;
    private long oldEnough;
    private int shrinkFactor = 6;
    /// Space that the engine has not released yet.
    private long garbageBytes;
    private boolean releases = true;
    private boolean leads = true;
    private long releasedRevision = -1;
    private final Map<Long, Long> storedBytesByIndex = new HashMap<>();

    private SpaceSchedule start(Duration retention) {
        var made = new SpaceSchedule(retention, new SpaceSchedule.Observed(
                store, () -> leads, () -> fills.get(), _ -> oldEnough));
        made.start(nowNs);
        return made;
    }

    private long storedBytes() {
        return storedBytesByIndex.computeIfAbsent(store.appliedIndex(), _ -> {
            long[] bytes = {0};
            store.committer().engine().scan(Table.KEY, new byte[0], null, (_, row) -> {
                int factor = KeyValueCodec.key(row)[0] == 'j' ? shrinkFactor : 1;
                bytes[0] += (row.length + 64) / factor;
                return true;
            });
            return bytes[0];
        });
    }

    private Fill quota(long limitBytes) {
        return new Fill("quota", new Program.Room(limitBytes, storedBytes() + garbageBytes), true,
                OptionalLong.of(releasedRevision));
    }

    /// A limit whose usage shows each compaction at once.
    private Fill prompt(String name, long limitBytes, long neededBytes, boolean rows) {
        return new Fill(name, new Program.Room(limitBytes, neededBytes), rows,
                OptionalLong.of(store.view().compactRevision()));
    }

    private void release() {
        garbageBytes = 0;
        releasedRevision = store.view().compactRevision();
    }

    private void apply(Consumer<WriteTxn> entry) {
        WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
        entry.accept(txn);
        txn.end();
        store.publish();
        store.finishCompactions();
        store.committer().finishBatches(() -> Long.MAX_VALUE);
    }

    private void put(String folder, int count, int keys, int valueBytes) {
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        for (int i = 0; i < count; i++) {
            ByteString key = ByteString.copyFromUtf8(folder + store.view().revision() % keys);
            apply(txn -> txn.put(PutRequest.newBuilder().setKey(key).setValue(value).build()));
        }
    }

    private void put(String folder, int percent, int keys) {
        put(folder, percent, keys, VALUE_BYTES);
    }

    /// Writes two percent a second, and returns the highest usage.
    private double write(String folder, int percent, int keys) {
        double highest = 0;
        for (int i = 0; i < percent; i++) {
            put(folder, 1, keys);
            highest = Math.max(highest, percent());
            check();
        }
        return highest;
    }

    private long delete(String folder) {
        apply(txn -> txn.delete(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(folder))
                .setRangeEnd(ByteString.copyFromUtf8(folder + "~")).build()));
        return store.view().revision();
    }

    private void compact(long revision) {
        long beforeBytes = storedBytes();
        apply(txn -> txn.compact(revision));
        garbageBytes += beforeBytes - storedBytes();
        if (releases) {
            release();
        }
    }

    private void check() {
        nowNs += schedule.intervalNs();
        long revision = store.view().revision();
        long due = leads ? schedule.dueRevision(nowNs, revision) : 0;
        if (due != 0) {
            compactions.add(due);
            compact(due);
            schedule.compacted(nowNs, due);
        }
        schedule.observe(nowNs, revision);
    }

    private void rest(int seconds) {
        long endNs = nowNs + TimeUnit.SECONDS.toNanos(seconds);
        while (nowNs < endNs) {
            check();
        }
    }

    /// The usage once all space is released.
    private double percent() {
        return 100.0 * storedBytes() / QUOTA_BYTES;
    }

    private long keptRevisions() {
        return store.view().revision() - store.view().compactRevision();
    }

    @Test
    void historyStaysUntilTheQuotaIsNearlyUsed() {
        write("k", 68, 20);
        assertEquals(List.of(), compactions);
        for (int i = 0; i < 300; i++) {
            write("k", 1, 20);
            assertTrue(percent() > 53 && percent() < 72, () -> percent() + " %");
        }
        assertEquals(20, compactions.size(), 2);
    }

    @Test
    void historyIsWeighedByItsBytes() {
        put("k", 40, 1);
        put("k", 3_000, 1, 10);
        put("k", 10, 1);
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
        put("k", 400, 1);
        long limitBytes = storedBytes() / 3 * 4;
        fills = () -> List.of(quota(limitBytes));
        check();
        assertEquals(List.of(), compactions);
        check();
        assertEquals(0.55, quota(limitBytes).share(), 0.03);
    }

    @Test
    void liveDataThatCompressesDoesNotHideTheHistory() {
        put("j", 240, 240);
        assertTrue(write("k", 100, 1) < 72);
        assertTrue(percent() > 53, () -> percent() + " %");
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 20})
    void historyThatCompressesIsRemovedAsFastAsItIsWritten(int factor) {
        shrinkFactor = factor;
        put("k", 55, 55);
        assertTrue(write("j", 600, 1) < 72);
        assertTrue(percent() > 65, () -> percent() + " %");
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 40, 200})
    void stepsGoOnUntilOldHistoryThatCompressesHasMadeRoomForNewValues(int factor) {
        shrinkFactor = factor;
        put("j", 360, 1);
        assertTrue(write("k", 150, 1) < 90);
        assertTrue(percent() > 53, () -> percent() + " %");
    }

    @Test
    void stepsGoOnWithoutWritesHoweverLittleTheyFree() {
        shrinkFactor = 200;
        put("j", 400, 1);
        put("k", 97, 1);
        rest(400);
        assertEquals(62, percent(), 8);
    }

    @Test
    void theNewestTenthOfTheRoomIsLeftToHistory() {
        write("k", 200, 75);
        rest(120);
        assertEquals(11, keptRevisions(), 1);
    }

    @Test
    void aHeavyRevisionStaysIfOlderHistoryMakesRoom() {
        put("k", 49, 39);
        put("f", 19, 19);
        long deletion = delete("f");
        write("k", 5, 39);
        rest(300);
        assertEquals(1, compactions.size());
        assertTrue(compactions.getFirst() < deletion);

        write("k", 8, 39);
        assertTrue(compactions.getLast() >= deletion);
    }

    @Test
    void aHeavyRevisionStaysWhileTheOlderHistoryIsNotReleased() {
        releases = false;
        put("k", 49, 39);
        put("f", 19, 19);
        long deletion = delete("f");
        write("k", 9, 39);
        rest(300);
        assertEquals(1, compactions.size());
        assertTrue(compactions.getFirst() < deletion);
    }

    @Test
    void aHeavyRevisionIsPassedOnAnEstimateOnlyIfWritesWouldFail() {
        releases = false;
        put("k", 49, 39);
        put("f", 19, 19);
        long deletion = delete("f");
        write("k", 3, 39);
        write("j", 20, 1);
        assertTrue(compactions.getLast() < deletion);
        write("k", 22, 39);
        assertTrue(compactions.getLast() >= deletion);
    }

    @Test
    void nothingIsCompactedIfThatMakesNoRoomAndTheLogSaysSoOnce() {
        put("k", 130, 90);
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
        write("k", 100, 100);
        delete("k");
        rest(1);
        assertEquals(0, percent(), 2);
    }

    @Test
    void keptTombstonesAreRemovedAfterTheNextWrite() {
        String folder = "k".repeat(VALUE_BYTES);
        put(folder, 90, 90, 0);
        delete(folder);
        rest(30);
        assertEquals(90, percent(), 2);
        put("a", 1, 1, 1);
        rest(1);
        assertEquals(0, percent(), 1);
    }

    @Test
    void nothingYoungerThanTheRetentionIsCompacted() {
        schedule = start(Duration.ofHours(1));
        write("k", 100, 1);
        oldEnough = 4;
        rest(120);
        assertEquals(List.of(), compactions);
        oldEnough = 20;
        rest(1);
        assertEquals(List.of(20L), compactions);
    }

    @Test
    void aRetentionReplacesTheTenth() {
        schedule = start(Duration.ofSeconds(1));
        put("k", 100, 90);
        oldEnough = store.view().revision();
        rest(1);
        assertEquals(List.of(oldEnough), compactions);
    }

    @Test
    void aStepWhoseProposalFailsIsRepeatedAtTheNextCheck() {
        put("k", 75, 10);
        long due = schedule.dueRevision(nowNs, store.view().revision());
        assertEquals(SpaceSchedule.CHECK_NS, schedule.intervalNs());
        check();
        assertEquals(List.of(due), compactions);
    }

    @Test
    void aMemberThatReleasesNothingCausesNoFurtherSteps() {
        releases = false;
        write("k", 75, 10);
        rest(600);
        assertEquals(1, compactions.size());
    }

    @Test
    void theReleaseOfOneMemberSaysNothingAboutAnother() {
        releases = false;
        fills = () -> List.of(quota(QUOTA_BYTES),
                prompt("fuller", QUOTA_BYTES - PERCENT_BYTES, storedBytes(), true));
        put("k", 75, 10);
        rest(600);
        assertEquals(1, compactions.size());
    }

    @Test
    void aFallOfTheUsageIsNoRelease() {
        releases = false;
        put("k", 90, 10);
        rest(1);
        garbageBytes -= 10 * PERCENT_BYTES;
        rest(600);
        assertEquals(1, compactions.size());
    }

    @Test
    void aStepThatHasFreedTooLittleIsFollowedByAnotherAfterItsRelease() {
        releases = false;
        put("j", 60, 1);
        put("k", 70, 10);
        rest(600);
        assertEquals(1, compactions.size());
        release();
        rest(1);
        assertEquals(2, compactions.size());
    }

    /// kvd 0.5.0 and some storage plugins do not report when they have released space.
    @Test
    void aMemberThatDoesNotReportItsReleaseGetsAMinute() {
        releases = false;
        fills = () -> List.of(
                new Fill("quota", quota(QUOTA_BYTES).room(), true, OptionalLong.empty()));
        put("k", 75, 10);
        rest(55);
        assertEquals(1, compactions.size());
        rest(10);
        assertEquals(2, compactions.size());
    }

    @Test
    void thatMinuteBeginsWhenTheMemberHasEndedItsCompaction() {
        releases = false;
        Supplier<List<Fill>> reporting = () -> List.of(
                new Fill("quota", quota(QUOTA_BYTES).room(), true, OptionalLong.empty()));
        fills = reporting;
        put("k", 75, 10);
        rest(1);
        fills = List::of;
        rest(90);
        fills = reporting;
        rest(55);
        assertEquals(1, compactions.size());
    }

    @Test
    void aReportHasTheReleaseOfItsMemberAndCountsOnlyWithAUsage() {
        LongFunction<Optional<Fill>> report = usedBytes -> Fill.ofQuota(2, new Program(null,
                OptionalInt.of(1), Optional.empty(), Optional.of(new Program.Room(9, usedBytes)),
                OptionalLong.of(7), false));
        assertEquals(OptionalLong.of(7), report.apply(4).orElseThrow().releasedRevision());
        assertEquals(Optional.empty(), report.apply(0));
    }

    @Test
    void aClientsCompactionDuringAWaitIsAwaitedToo() {
        releases = false;
        put("k", 85, 10);
        rest(1);
        compact(compactions.getFirst() + 25);
        rest(1);
        releasedRevision = compactions.getFirst();
        garbageBytes = 45 * PERCENT_BYTES;
        rest(120);
        assertEquals(1, compactions.size());
    }

    /// The writes since a returning leader's own last step do not show how much history the other
    /// leader has left.
    @Test
    void aLeaderThatReturnsForgetsItsEstimates() {
        releases = false;
        write("k", 71, 10);
        leads = false;
        rest(1);
        put("k", 20, 10);
        compact(compactions.getFirst() + 20);
        rest(1);
        leads = true;
        rest(120);
        assertEquals(1, compactions.size());
    }

    @Test
    void noStepIsTakenDuringACompaction() {
        put("k", 95, 10);
        WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
        txn.compact(5);
        txn.end();
        store.publish();
        fills = () -> List.of(prompt("memory", QUOTA_BYTES, storedBytes(), true));
        rest(5);
        assertEquals(List.of(), compactions);
    }

    @Test
    void whileItWaitsItOnlyMakesUpForNewWrites() {
        releases = false;
        write("k", 93, 10);
        rest(600);
        assertEquals(2, compactions.size());
        assertEquals(62, percent(), 2);
    }

    @Test
    void aNewLeaderWaitsForTheRelease() {
        releases = false;
        write("k", 75, 10);
        schedule = start(Duration.ZERO);
        rest(120);
        assertEquals(1, compactions.size());
    }

    @Test
    void theCompactionOfAClientGetsTimeToRelease() {
        releases = false;
        write("k", 68, 10);
        compact(30);
        write("k", 5, 10);
        rest(120);
        assertEquals(List.of(), compactions);
    }

    @Test
    void smallCompactionsOfAClientDoNotHideTheGrowth() {
        releases = false;
        write("k", 10, 10);
        for (int i = 0; i < 100; i++) {
            // Each compaction follows the release of the last one at once.
            release();
            compact(Math.max(store.view().compactRevision(), 0) + 1);
            assertTrue(write("k", 2, 10) < 75, () -> percent() + " %");
        }
    }

    @Test
    void theMemoryCountsVersionsAndNotTheirValues() {
        put("k", 100, 1);
        put("k", 900, 1, 10);
        fills = () -> List.of(prompt("memory", 24_000, 19_200, false));
        check();
        assertEquals(1_000.0 * 25 / 100, compactions.getFirst(), 5);
    }

    @Test
    void historyStaysIfSomethingElseFillsTheMemory() {
        put("k", 100, 1, 10);
        fills = () -> List.of(prompt("memory", 1 << 20, 900 << 10, false));
        rest(120);
        assertEquals(List.of(), compactions);
    }

    @Test
    void aLimitThatCannotBeHelpedDoesNotHoldUpAnother() {
        fills = () -> List.of(prompt("memory", 1 << 20, 1 << 20, false),
                prompt("no limit", -1, storedBytes(), true), quota(QUOTA_BYTES));
        assertTrue(write("k", 100, 1) < 72);
    }
}
