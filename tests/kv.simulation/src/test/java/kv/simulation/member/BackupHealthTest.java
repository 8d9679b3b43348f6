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
import kv.member.backup.archive.Ancestry;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.simulation.backup.MapTarget;
import kv.simulation.backup.Restored;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a revision which a member reports as restorable can be restored, even if the backup
/// target or the member's flags change.
class BackupHealthTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final MapTarget stored = new MapTarget(new TreeMap<>());
    private final Archive archive = new Archive(stored);
    private BackedUpMember member;

    private void start(String... flags) throws Exception {
        member = new BackedUpMember(stored, HOUR, flags);
        member.awaitBackup();
        store();
        store();
    }

    private void store() {
        member.put(1, 10);
        member.awaitBackup();
    }

    private void electAgain() throws Exception {
        member.world.loseAndRestorePower();
        member.start();
        member.pass(Duration.ZERO);
    }

    private History newest() throws IOException {
        return archive.histories().getLast();
    }

    private Origin writer() throws IOException {
        return new Ancestry(archive, archive.histories()).writer(newest()).orElseThrow();
    }

    private Piece middleLog() throws IOException {
        return newest().logs().stream().filter(log -> log.revision() == 2).findFirst()
                .orElseThrow();
    }

    private void cut(Piece piece) {
        stored.objects().compute(piece.name(), (_, old) -> Arrays.copyOf(old, old.length - 20));
    }

    private void assertMended() throws IOException {
        assertEquals(1, member.writer.metrics().gaps());
        assertEquals(member.revision(), member.writer.metrics().revision());
        assertEquals(member.revision(), Restored.view(
                archive, newest(), newest().snapshots().getLast(), Long.MAX_VALUE).revision());
    }

    /// A new leader must not report a working backup before its snapshot is stored. Otherwise the
    /// events would report the end of a snapshot failure at each election.
    @Test
    void aNewLeaderKnowsThatItWorksOnlyAfterItsSnapshot() throws Exception {
        member = new BackedUpMember(stored, HOUR);
        List<Optional<Boolean>> meanwhile = new ArrayList<>();
        member.duringSnapshot = () -> meanwhile.add(member.writer.metrics().failing());
        member.awaitBackup();
        member.pass(Duration.ZERO);

        assertEquals(List.of(Optional.empty()), meanwhile);
        assertEquals(Optional.of(false), member.writer.metrics().failing());
    }

    @Test
    void aNewLeaderFindsWhatWasLostBeforeItsElection() throws Exception {
        start();
        stored.delete(middleLog().name());
        electAgain();
        assertMended();
    }

    @Test
    void theLossOfTheOnlySnapshotIsAGap() throws Exception {
        start();
        stored.delete(newest().snapshots().getLast().name());
        member.pass(Duration.ofMinutes(10));
        assertMended();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePassFindsACutPiece(boolean snapshot) throws Exception {
        start();
        cut(snapshot ? newest().snapshots().getLast() : middleLog());
        member.pass(HOUR.multipliedBy(13));
        assertMended();
    }

    @Test
    void thePassFindsThatTheEndOfAnIdleClusterIsLost() throws Exception {
        start();
        member.pass(Duration.ofMinutes(10));
        stored.delete(newest().logs().getLast().name());
        member.pass(HOUR.multipliedBy(13));
        assertMended();
    }

    @Test
    void aNewLeaderKnowsOfDamageThatTheEarlierOneHasFound() throws Exception {
        start();
        cut(middleLog());
        member.refused = name -> name.endsWith(".db.lz4");
        member.pass(HOUR.multipliedBy(13));
        member.put(1, 10);
        member.pass(Duration.ZERO);
        electAgain();
        assertEquals(0, member.writer.metrics().revision());
        assertEquals(0, member.writer.metrics().gaps(), "it has not found it again");
    }

    @Test
    void aWholePassIsReportedAndAnElectionDoesNotRepeatIt() throws Exception {
        start();
        long before = member.writer.metrics().report().checkedTimeMs();
        member.pass(HOUR.multipliedBy(13));
        long after = member.writer.metrics().report().checkedTimeMs();
        assertEquals(13, Duration.ofMillis(after - before).toHours());
        store();
        electAgain();
        assertEquals(after, member.writer.metrics().report().checkedTimeMs());
        assertEquals(1, newest().snapshots().size());
    }

    @Test
    void aSnapshotCanBeOrdered() throws Exception {
        start();
        member.writer.orderSnapshot();
        member.pass(Duration.ZERO);
        assertEquals(List.of(1L, 3L), newest().snapshots().stream().map(Piece::revision).toList());
    }

    @Test
    void aHistorySaysWhereItComesFrom() throws Exception {
        start();
        assertEquals("founded empty", writer().notes().lineage().toString());
        History first = newest();
        member.absent = true;
        member.put(100, 4000);
        member.pass(HOUR);
        electAgain();
        member.absent = false;
        member.awaitBackup();
        assertEquals("begun after a gap in history " + first.id() + " at index "
                + first.logs().getLast().last(), writer().notes().lineage().toString());
    }

    @Test
    void theHistoryBeforeADisasterOutlastsAnEmptyCluster() throws Exception {
        start("--backup-retention=1h");
        History lost = newest();
        member = new BackedUpMember(stored, HOUR.multipliedBy(2), "--backup-retention=1h");
        for (int hour = 0; hour < 4; hour++) {
            store();
            member.pass(HOUR);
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
        String founded = newest().id();
        member.absent = true;
        member.put(130, 4000);
        member.pass(Duration.ZERO);
        member.absent = false;
        member.awaitBackup();
        assertEquals(founded, writer().notes().lineage().parent());
    }

    @Test
    void aHistoryThatEndedBeforeTheFirstStartIsNoParent() throws Exception {
        start();
        member = new BackedUpMember(stored, HOUR.multipliedBy(2));
        member.absent = true;
        member.put(100, 4000);
        member.pass(Duration.ZERO);
        member.absent = false;
        member.awaitBackup();
        assertEquals("begun with existing data", writer().notes().lineage().toString());
    }

    @Test
    void withoutTheKeyNothingIsStored() throws Exception {
        start();
        Set<String> before = Set.copyOf(stored.objects().keySet());
        member.encrypted = true;
        stored.write(newest().snapshots().getLast().name(), new byte[0]);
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
        assertMended();
        assertEquals("", writer().notes().lineage().parent());
    }

    @Test
    void anEmptyTargetIsAGapForAClusterThatIsNotNew() throws Exception {
        start();
        assertEquals(0, member.writer.metrics().gaps());
        stored.objects().clear();
        electAgain();
        assertMended();
    }

    @Test
    void leavesAHistoryToWhichACopyWrites() throws Exception {
        start();
        Piece own = newest().logs().getLast();
        stored.write(new Piece(own.history(), own.kind(), own.first(), own.last(), own.revision(),
                own.timeMs(), own.fingerprint() + 1).name(), new byte[1]);
        store();
        member.pass(Duration.ofMinutes(10));
        assertEquals(2, archive.histories().size());
        assertMended();
    }

    @Test
    void aShorterRetentionAppliesAfterADay() throws Exception {
        start("--backup-retention=1h");
        LogPiece last = archive.readLog(newest().logs().getLast());
        long weekMs = Duration.ofDays(7).toMillis();
        archive.writeLog(new LogPiece(last.piece(),
                last.origin().with(weekMs, last.origin().notes()), last.moments(), last.previous(),
                last.entries()));
        electAgain();
        member.pass(HOUR.multipliedBy(23));
        electAgain();
        assertEquals(weekMs, writer().retentionMs());
        member.pass(HOUR.multipliedBy(2));
        assertEquals(HOUR.toMillis(), writer().retentionMs());
    }

    @Test
    void writesThatAnotherTermStoresHaveNoTime() throws Exception {
        start();
        Moment known = newest().logs().getLast().end();
        member.absent = true;
        member.put(2, 10);
        member.pass(HOUR);
        member.world.loseAndRestorePower();
        member.absent = false;
        member.start();
        member.pass(Duration.ZERO);
        long timeMs = known.timeMs() + HOUR.toMillis() / 2;
        assertEquals(known.index(), archive.momentAt(newest(), timeMs).orElseThrow().index());
        assertEquals(5, archive.untimedAfter(newest(), known, timeMs).orElseThrow().revision());

        member.pass(HOUR);
        Moment idle = newest().logs().getLast().end();
        member.pass(Duration.ofMinutes(5));
        store();
        assertEquals(Optional.empty(), archive.untimedAfter(newest(), idle, idle.timeMs() + 5000));
    }
}
