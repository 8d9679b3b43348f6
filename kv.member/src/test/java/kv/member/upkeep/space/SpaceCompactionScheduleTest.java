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
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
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
class SpaceCompactionScheduleTest {

    private static final int VALUE_BYTES = 10_000;
    private static final long PERCENT_BYTES = 10_080;
    private static final long QUOTA_BYTES = 100 * PERCENT_BYTES;

    private final MvccStore store = MvccStore.open(
            new HeapEngine(HeapState.EMPTY), MvccOptions.defaults(), Headers.REVISION_ONLY);
    private final List<Long> compactions = new ArrayList<>();
    private Supplier<List<SpaceUsage>> usages = () -> List.of(quota(QUOTA_BYTES));
    private SpaceCompactionSchedule schedule = start(Duration.ZERO);
    private long nowNs;
    private long oldEnoughRevision;
    private int shrinkFactor = 6;
    /// Space that the engine has not released yet.
    private long garbageBytes;
    private boolean releases = true;
    private boolean leads = true;
    private long releasedRevision = -1;
    private final Map<Long, Long> storedBytesByIndex = new HashMap<>();

    private SpaceCompactionSchedule start(Duration retention) {
        var made = new SpaceCompactionSchedule(retention, new SpaceCompactionSchedule.Dependencies(
                store, () -> leads, () -> usages.get(), duration -> oldEnoughRevision));
        made.start(nowNs);
        return made;
    }

    private long storedBytes() {
        return storedBytesByIndex.computeIfAbsent(store.appliedIndex(), absent -> {
            long[] bytes = {0};
            store.committer().engine().scan(Table.KEY, new byte[0], null, (key, row) -> {
                int factor = KeyValueCodec.key(row)[0] == 'j' ? shrinkFactor : 1;
                bytes[0] += (row.length + 64) / factor;
                return true;
            });
            return bytes[0];
        });
    }

    private SpaceUsage quota(long limitBytes) {
        return new SpaceUsage("quota",
                new ReportedProgram.Capacity(limitBytes, storedBytes() + garbageBytes), true,
                OptionalLong.of(releasedRevision));
    }

    /// A limit whose usage shows each compaction at once.
    private SpaceUsage promptUsage(String name, long limitBytes, long neededBytes, boolean rows) {
        return new SpaceUsage(name, new ReportedProgram.Capacity(limitBytes, neededBytes), rows,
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
            highest = Math.max(highest, usedPercent());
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

    private void idleFor(int seconds) {
        long endNs = nowNs + TimeUnit.SECONDS.toNanos(seconds);
        while (nowNs < endNs) {
            check();
        }
    }

    /// The usage once all space is released.
    private double usedPercent() {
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
            assertTrue(usedPercent() > 53 && usedPercent() < 72, () -> usedPercent() + " %");
        }
        assertEquals(20, compactions.size(), 2);
    }

    private void lendToClients(int percent) {
        usages = () -> List.of(new SpaceUsage("memory", quota(QUOTA_BYTES).capacity(), true,
                OptionalLong.of(releasedRevision), percent * PERCENT_BYTES));
    }

    @Test
    void historyMakesRoomForWhatClientsHaveBorrowed() {
        lendToClients(35);
        assertEquals(35, write("k", 100, 1), 2);
    }

    @Test
    void clientsThatBorrowEverythingLeaveTheNewestTenthOfHistory() {
        lendToClients(100);
        write("k", 100, 1);
        assertEquals(11, keptRevisions(), 2);
    }

    @Test
    void clientsDoNotCauseTheRemovalOfAHeavyRevision() {
        lendToClients(60);
        put("f", 19, 19);
        long deletion = delete("f");
        write("k", 30, 1);
        assertTrue(store.view().compactRevision() < deletion);
    }

    @Test
    void historyIsWeighedByItsBytes() {
        put("k", 40, 1);
        put("k", 3_000, 1, 10);
        put("k", 10, 1);
        idleFor(1);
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
        usages = () -> List.of(quota(limitBytes));
        check();
        assertEquals(List.of(), compactions);
        check();
        assertEquals(0.55, quota(limitBytes).fraction(), 0.03);
    }

    @Test
    void liveDataThatCompressesDoesNotHideTheHistory() {
        put("j", 240, 240);
        assertTrue(write("k", 100, 1) < 72);
        assertTrue(usedPercent() > 53, () -> usedPercent() + " %");
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 20})
    void historyThatCompressesIsRemovedAsFastAsItIsWritten(int factor) {
        shrinkFactor = factor;
        put("k", 55, 55);
        assertTrue(write("j", 600, 1) < 72);
        assertTrue(usedPercent() > 65, () -> usedPercent() + " %");
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 40, 200})
    void stepsGoOnUntilOldHistoryThatCompressesHasMadeRoomForNewValues(int factor) {
        shrinkFactor = factor;
        put("j", 360, 1);
        assertTrue(write("k", 150, 1) < 90);
        assertTrue(usedPercent() > 53, () -> usedPercent() + " %");
    }

    @Test
    void stepsGoOnWithoutWritesHoweverLittleTheyFree() {
        shrinkFactor = 200;
        put("j", 400, 1);
        put("k", 97, 1);
        idleFor(400);
        assertEquals(62, usedPercent(), 8);
    }

    @Test
    void theNewestTenthOfTheRoomIsLeftToHistory() {
        write("k", 200, 75);
        idleFor(120);
        assertEquals(11, keptRevisions(), 1);
    }

    @Test
    void aHeavyRevisionStaysIfOlderHistoryMakesRoom() {
        put("k", 49, 39);
        put("f", 19, 19);
        long deletion = delete("f");
        write("k", 5, 39);
        idleFor(300);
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
        idleFor(300);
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
        Logger log = Logger.getLogger(SpaceCompactionSchedule.class.getName());
        log.setFilter(record -> messages.add(record.getMessage()));
        try {
            idleFor(120);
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
        idleFor(1);
        assertEquals(0, usedPercent(), 2);
    }

    @Test
    void keptTombstonesAreRemovedAfterTheNextWrite() {
        String folder = "k".repeat(VALUE_BYTES);
        put(folder, 90, 90, 0);
        delete(folder);
        idleFor(30);
        assertEquals(90, usedPercent(), 2);
        put("a", 1, 1, 1);
        idleFor(1);
        assertEquals(0, usedPercent(), 1);
    }

    @Test
    void nothingYoungerThanTheRetentionIsCompacted() {
        schedule = start(Duration.ofHours(1));
        write("k", 100, 1);
        oldEnoughRevision = 4;
        idleFor(120);
        assertEquals(List.of(), compactions);
        oldEnoughRevision = 20;
        idleFor(1);
        assertEquals(List.of(20L), compactions);
    }

    @Test
    void aRetentionReplacesTheTenth() {
        schedule = start(Duration.ofSeconds(1));
        put("k", 100, 90);
        oldEnoughRevision = store.view().revision();
        idleFor(1);
        assertEquals(List.of(oldEnoughRevision), compactions);
    }

    @Test
    void aStepWhoseProposalFailsIsRepeatedAtTheNextCheck() {
        put("k", 75, 10);
        long due = schedule.dueRevision(nowNs, store.view().revision());
        assertEquals(SpaceCompactionSchedule.CHECK_INTERVAL_NS, schedule.intervalNs());
        check();
        assertEquals(List.of(due), compactions);
    }

    @Test
    void aMemberThatReleasesNothingCausesNoFurtherSteps() {
        releases = false;
        write("k", 75, 10);
        idleFor(600);
        assertEquals(1, compactions.size());
    }

    @Test
    void theReleaseOfOneMemberSaysNothingAboutAnother() {
        releases = false;
        usages = () -> List.of(quota(QUOTA_BYTES),
                promptUsage("fuller", QUOTA_BYTES - PERCENT_BYTES, storedBytes(), true));
        put("k", 75, 10);
        idleFor(600);
        assertEquals(1, compactions.size());
    }

    @Test
    void aFallOfTheUsageIsNoRelease() {
        releases = false;
        put("k", 90, 10);
        idleFor(1);
        garbageBytes -= 10 * PERCENT_BYTES;
        idleFor(600);
        assertEquals(1, compactions.size());
    }

    @Test
    void aStepThatHasFreedTooLittleIsFollowedByAnotherAfterItsRelease() {
        releases = false;
        put("j", 60, 1);
        put("k", 70, 10);
        idleFor(600);
        assertEquals(1, compactions.size());
        release();
        idleFor(1);
        assertEquals(2, compactions.size());
    }

    /// kvd 0.5.0 and some storage plugins do not report when they have released space.
    @Test
    void aMemberThatDoesNotReportItsReleaseGetsAMinute() {
        releases = false;
        usages = () -> List.of(
                new SpaceUsage("quota", quota(QUOTA_BYTES).capacity(), true, OptionalLong.empty()));
        put("k", 75, 10);
        idleFor(55);
        assertEquals(1, compactions.size());
        idleFor(10);
        assertEquals(2, compactions.size());
    }

    @Test
    void thatMinuteBeginsWhenTheMemberHasEndedItsCompaction() {
        releases = false;
        Supplier<List<SpaceUsage>> reporting = () -> List.of(
                new SpaceUsage("quota", quota(QUOTA_BYTES).capacity(), true, OptionalLong.empty()));
        usages = reporting;
        put("k", 75, 10);
        idleFor(1);
        usages = List::of;
        idleFor(90);
        usages = reporting;
        idleFor(55);
        assertEquals(1, compactions.size());
    }

    @Test
    void aReportHasTheReleaseOfItsMemberAndCountsOnlyWithAUsage() {
        LongFunction<Optional<SpaceUsage>> report = usedBytes -> SpaceUsage.ofQuota(2,
                new ReportedProgram(null, OptionalInt.of(1), Optional.empty(),
                        Optional.of(new ReportedProgram.Capacity(9, usedBytes)),
                        OptionalLong.of(7), false, LeaderPreference.NONE, false));
        assertEquals(OptionalLong.of(7), report.apply(4).orElseThrow().releasedRevision());
        assertEquals(Optional.empty(), report.apply(0));
    }

    @Test
    void aClientsCompactionDuringAWaitIsAwaitedToo() {
        releases = false;
        put("k", 85, 10);
        idleFor(1);
        compact(compactions.getFirst() + 25);
        idleFor(1);
        releasedRevision = compactions.getFirst();
        garbageBytes = 45 * PERCENT_BYTES;
        idleFor(120);
        assertEquals(1, compactions.size());
    }

    /// The writes since a returning leader's own last step do not show how much history the other
    /// leader has left.
    @Test
    void aLeaderThatReturnsForgetsItsEstimates() {
        releases = false;
        write("k", 71, 10);
        leads = false;
        idleFor(1);
        put("k", 20, 10);
        compact(compactions.getFirst() + 20);
        idleFor(1);
        leads = true;
        idleFor(120);
        assertEquals(1, compactions.size());
    }

    @Test
    void noStepIsTakenDuringACompaction() {
        put("k", 95, 10);
        WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
        txn.compact(5);
        txn.end();
        store.publish();
        usages = () -> List.of(promptUsage("memory", QUOTA_BYTES, storedBytes(), true));
        idleFor(5);
        assertEquals(List.of(), compactions);
    }

    @Test
    void whileItWaitsItOnlyMakesUpForNewWrites() {
        releases = false;
        write("k", 93, 10);
        idleFor(600);
        assertEquals(2, compactions.size());
        assertEquals(62, usedPercent(), 2);
    }

    @Test
    void aNewLeaderWaitsForTheRelease() {
        releases = false;
        write("k", 75, 10);
        schedule = start(Duration.ZERO);
        idleFor(120);
        assertEquals(1, compactions.size());
    }

    @Test
    void theCompactionOfAClientGetsTimeToRelease() {
        releases = false;
        write("k", 68, 10);
        compact(30);
        write("k", 5, 10);
        idleFor(120);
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
            assertTrue(write("k", 2, 10) < 75, () -> usedPercent() + " %");
        }
    }

    @Test
    void theMemoryCountsVersionsAndNotTheirValues() {
        put("k", 100, 1);
        put("k", 900, 1, 10);
        usages = () -> List.of(promptUsage("memory", 24_000, 19_200, false));
        check();
        assertEquals(1_000.0 * 25 / 100, compactions.getFirst(), 5);
    }

    @Test
    void historyStaysIfSomethingElseFillsTheMemory() {
        put("k", 100, 1, 10);
        usages = () -> List.of(promptUsage("memory", 1 << 20, 900 << 10, false));
        idleFor(120);
        assertEquals(List.of(), compactions);
    }

    @Test
    void aLimitThatCannotBeHelpedDoesNotHoldUpAnother() {
        usages = () -> List.of(promptUsage("memory", 1 << 20, 1 << 20, false),
                promptUsage("no limit", -1, storedBytes(), true), quota(QUOTA_BYTES));
        assertTrue(write("k", 100, 1) < 72);
    }
}
