package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.PieceOrigin;
import kv.simulation.backup.BackupRestorer;
import kv.simulation.backup.MapTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a revision which a member reports as restorable can be restored, even if the backup
/// target or the member's flags change.
class BackupHealthTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final MapTarget stored = new MapTarget(new TreeMap<>());
    private final BackupArchive archive = new BackupArchive(stored);
    private BackedUpMember member;

    private void start(String... flags) throws Exception {
        member = new BackedUpMember(stored, HOUR, flags);
        member.awaitBackup();
        putAndAwaitBackup();
        putAndAwaitBackup();
    }

    private void putAndAwaitBackup() {
        member.put(1, 10);
        member.awaitBackup();
    }

    private void electAgain() throws Exception {
        member.world.loseAndRestorePower();
        member.start();
        member.advanceTime(Duration.ZERO);
    }

    private BackupHistory newestHistory() throws IOException {
        return archive.histories().getLast();
    }

    private PieceOrigin writer() throws IOException {
        return new HistoryAncestry(archive, archive.histories()).writer(newestHistory())
                .orElseThrow();
    }

    private BackupPiece middleLog() throws IOException {
        return newestHistory().logs().stream().filter(log -> log.revision() == 2).findFirst()
                .orElseThrow();
    }

    private void truncate(BackupPiece piece) {
        stored.objects().compute(piece.name(), (_, old) -> Arrays.copyOf(old, old.length - 20));
    }

    private void assertGapRepaired() throws IOException {
        assertEquals(1, member.writer.metrics().gapCount());
        assertEquals(member.revision(), member.writer.metrics().revision());
        assertEquals(member.revision(), BackupRestorer.view(archive, newestHistory(),
                newestHistory().snapshots().getLast(), Long.MAX_VALUE).revision());
    }

    /// A new leader must not report a working backup before its snapshot is stored. Otherwise the
    /// events would report the end of a snapshot failure at each election.
    @Test
    void aNewLeaderKnowsThatItWorksOnlyAfterItsSnapshot() throws Exception {
        member = new BackedUpMember(stored, HOUR);
        List<Optional<Boolean>> meanwhile = new ArrayList<>();
        member.duringSnapshot = () -> meanwhile.add(member.writer.metrics().failing());
        member.awaitBackup();
        member.advanceTime(Duration.ZERO);

        assertEquals(List.of(Optional.empty()), meanwhile);
        assertEquals(Optional.of(false), member.writer.metrics().failing());
    }

    @Test
    void aNewLeaderFindsWhatWasLostBeforeItsElection() throws Exception {
        start();
        stored.delete(middleLog().name());
        electAgain();
        assertGapRepaired();
    }

    @Test
    void theLossOfTheOnlySnapshotIsAGap() throws Exception {
        start();
        stored.delete(newestHistory().snapshots().getLast().name());
        member.advanceTime(Duration.ofMinutes(10));
        assertGapRepaired();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePassFindsACutPiece(boolean snapshot) throws Exception {
        start();
        truncate(snapshot ? newestHistory().snapshots().getLast() : middleLog());
        member.advanceTime(HOUR.multipliedBy(13));
        assertGapRepaired();
    }

    @Test
    void thePassFindsThatTheEndOfAnIdleClusterIsLost() throws Exception {
        start();
        member.advanceTime(Duration.ofMinutes(10));
        stored.delete(newestHistory().logs().stream()
                .filter(log -> log.firstIndex() <= log.lastIndex()).toList().getLast().name());
        member.advanceTime(HOUR.multipliedBy(13));
        assertGapRepaired();
    }

    @Test
    void aNewLeaderKnowsOfDamageThatTheEarlierOneHasFound() throws Exception {
        start();
        truncate(middleLog());
        member.refusedNames = name -> name.endsWith(".db.lz4");
        member.advanceTime(HOUR.multipliedBy(13));
        member.put(1, 10);
        member.advanceTime(Duration.ZERO);
        electAgain();
        assertEquals(0, member.writer.metrics().revision());
        assertEquals(0, member.writer.metrics().gapCount(), "it has not found it again");
    }

    @Test
    void aWholePassIsReportedAndAnElectionDoesNotRepeatIt() throws Exception {
        start();
        long before = member.writer.metrics().report().checkedTimeMs();
        member.advanceTime(HOUR.multipliedBy(13));
        long after = member.writer.metrics().report().checkedTimeMs();
        assertEquals(13, Duration.ofMillis(after - before).toHours());
        putAndAwaitBackup();
        electAgain();
        assertEquals(after, member.writer.metrics().report().checkedTimeMs());
        assertEquals(1, newestHistory().snapshots().size());
    }

    @Test
    void aSnapshotCanBeOrdered() throws Exception {
        start();
        member.writer.requestSnapshot();
        member.advanceTime(Duration.ZERO);
        assertEquals(List.of(1L, 3L),
                newestHistory().snapshots().stream().map(BackupPiece::revision).toList());
    }

    @Test
    void aHistorySaysWhereItComesFrom() throws Exception {
        start();
        assertEquals("founded empty", writer().notes().lineage().toString());
        BackupHistory first = newestHistory();
        member.targetUnreachable = true;
        member.put(100, 4000);
        member.advanceTime(HOUR);
        electAgain();
        member.targetUnreachable = false;
        member.awaitBackup();
        assertEquals("begun after a gap in history " + first.id() + " at index "
                + first.logs().getLast().lastIndex(), writer().notes().lineage().toString());
    }

    @Test
    void theHistoryBeforeADisasterOutlastsAnEmptyCluster() throws Exception {
        start("--backup-retention=1h");
        BackupHistory lost = newestHistory();
        member = new BackedUpMember(stored, HOUR.multipliedBy(2), "--backup-retention=1h");
        for (int hour = 0; hour < 4; hour++) {
            putAndAwaitBackup();
            member.advanceTime(HOUR);
        }
        assertEquals(lost, archive.histories().getFirst());
    }

    @Test
    void aGapFollowsTheNewestHistoryOfTheClusterId() throws Exception {
        start();
        member.put(20, 10);
        member.awaitBackup();
        member = new BackedUpMember(stored, HOUR.multipliedBy(2));
        member.awaitBackup();
        String founded = newestHistory().id();
        member.targetUnreachable = true;
        member.put(130, 4000);
        member.advanceTime(Duration.ZERO);
        member.targetUnreachable = false;
        member.awaitBackup();
        assertEquals(founded, writer().notes().lineage().parentId());
    }

    @Test
    void aHistoryThatEndedBeforeTheFirstStartIsNoParent() throws Exception {
        start();
        member = new BackedUpMember(stored, HOUR.multipliedBy(2));
        member.targetUnreachable = true;
        member.put(100, 4000);
        member.advanceTime(Duration.ZERO);
        member.targetUnreachable = false;
        member.awaitBackup();
        assertEquals("begun with existing data", writer().notes().lineage().toString());
    }

    @Test
    void withoutTheKeyNothingIsStored() throws Exception {
        start();
        Set<String> before = Set.copyOf(stored.objects().keySet());
        member.encrypted = true;
        stored.write(newestHistory().snapshots().getLast().name(), new byte[0]);
        electAgain();
        assertEquals(before, stored.objects().keySet());
        assertEquals(Double.POSITIVE_INFINITY, member.writer.metrics().ageSeconds());
        assertTrue(member.writer.metrics().report().toString().contains("--backup-key-file"));
    }

    @Test
    void aSnapshotWithoutItsLogShowsThatAKeyIsNeeded() throws Exception {
        start();
        stored.objects().keySet().removeIf(name -> name.endsWith(".log.lz4"));
        Set<String> before = Set.copyOf(stored.objects().keySet());
        member.encrypted = true;
        electAgain();
        assertEquals(before, stored.objects().keySet());
        member.encrypted = false;
        electAgain();
        assertGapRepaired();
        assertEquals("", writer().notes().lineage().parentId());
    }

    @Test
    void anEmptyTargetIsAGapForAClusterThatIsNotNew() throws Exception {
        start();
        assertEquals(0, member.writer.metrics().gapCount());
        stored.objects().clear();
        electAgain();
        assertGapRepaired();
    }

    @Test
    void leavesAHistoryToWhichACopyWrites() throws Exception {
        start();
        BackupPiece own = newestHistory().logs().getLast();
        stored.write(new BackupPiece(own.historyId(), own.kind(), own.firstIndex(), own.lastIndex(),
                own.revision(), own.timeMs(), own.fingerprint() + 1).name(), new byte[1]);
        putAndAwaitBackup();
        member.advanceTime(Duration.ofMinutes(10));
        assertEquals(2, archive.histories().size());
        assertGapRepaired();
    }

    @Test
    void aShorterRetentionAppliesAfterADay() throws Exception {
        start("--backup-retention=1h");
        LogPiece last = archive.readLog(newestHistory().logs().getLast());
        long weekMs = Duration.ofDays(7).toMillis();
        archive.writeLog(new LogPiece(last.piece(),
                last.origin().with(weekMs, last.origin().notes()), last.moments(),
                last.previousFingerprint(), last.entries()));
        electAgain();
        member.advanceTime(HOUR.multipliedBy(23));
        electAgain();
        assertEquals(weekMs, writer().retentionMs());
        member.advanceTime(HOUR.multipliedBy(2));
        assertEquals(HOUR.toMillis(), writer().retentionMs());
    }

    @Test
    void writesThatAnotherTermStoresHaveNoTime() throws Exception {
        start();
        BackupMoment known = newestHistory().logs().getLast().endMoment();
        member.targetUnreachable = true;
        member.put(2, 10);
        member.advanceTime(HOUR);
        member.world.loseAndRestorePower();
        member.targetUnreachable = false;
        member.start();
        member.advanceTime(Duration.ZERO);
        long timeMs = known.timeMs() + HOUR.toMillis() / 2;
        assertEquals(known.index(),
                archive.momentAt(newestHistory(), timeMs).orElseThrow().index());
        assertEquals(5, archive.uncertainMomentAfter(newestHistory(), known, timeMs)
                .orElseThrow().revision());

        member.advanceTime(HOUR);
        BackupMoment idle = newestHistory().logs().getLast().endMoment();
        member.advanceTime(Duration.ofMinutes(5));
        putAndAwaitBackup();
        assertEquals(Optional.empty(),
                archive.uncertainMomentAfter(newestHistory(), idle, idle.timeMs() + 5000));
    }
}
