package kv.member.backup;

import static kv.member.backup.archive.BackupPiece.HOUR_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.SamplePieces;
import kv.member.backup.archive.WriterNotes;
import kv.tck.backup.MemoryTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupRetentionTest {

    private static final PieceOrigin WRITER = SamplePieces.origin(10 * HOUR_MS);

    private final MemoryTarget target = new MemoryTarget();
    private final BackupArchive archive = new BackupArchive(target);
    private final Map<BackupPiece, Boolean> intactBySnapshot = new HashMap<>();

    /// Writes four entries an hour in two pieces, and a snapshot every five hours.
    private void writeHistory(String id, PieceOrigin origin, int fromHour, int toHour)
            throws IOException {
        SamplePieces samples = new SamplePieces(archive, id, origin, id, HOUR_MS / 4);
        for (int hour = fromHour; hour < toHour; hour++) {
            samples.writeLog(Math.max(1, 4 * hour), 4 * hour + 1);
            samples.writeLog(4 * hour + 2, 4 * hour + 3);
            if (hour % 5 == 0) {
                samples.writeSnapshot(4 * hour + 2);
            }
        }
    }

    private List<BackupHistory> applyRetention(int nowHour) throws IOException {
        List<BackupHistory> catalog = archive.catalog();
        PieceOrigin writer =
                new HistoryAncestry(archive, catalog).writer(catalog.getLast()).orElseThrow();
        new BackupRetention(archive, writer, nowHour * HOUR_MS, intactBySnapshot)
                .apply(catalog, catalog.getLast());
        return archive.histories();
    }

    private List<String> keptHistoryIds(int nowHour) throws IOException {
        return applyRetention(nowHour).stream().map(BackupHistory::id).toList();
    }

    /// The writer of a history that begins at an hour, after another.
    private static PieceOrigin withParent(String parent, int hour, PieceOrigin writer) {
        return writer.with(writer.retentionMs(), new WriterNotes(
                new HistoryLineage(HistoryLineage.Kind.RESTORED, parent, 1, hour * HOUR_MS),
                Optional.empty(), 0, 0));
    }

    private void damage(String part) {
        target.objects().replaceAll((name, old) -> name.contains(part) ? new byte[99] : old);
    }

    private static List<Long> snapshotHours(BackupHistory history) {
        return history.snapshots().stream().map(BackupPiece::epochHour).toList();
    }

    @Test
    void keepsTheSnapshotOnWhichTheOldestMomentBuilds() throws IOException {
        writeHistory("own", WRITER, 0, 24);

        BackupHistory own = applyRetention(24).getFirst();

        assertEquals(List.of(10L, 15L, 20L), snapshotHours(own));
        assertEquals(List.of(), own.gaps());
        assertEquals(40, own.logs().getFirst().firstIndex());
    }

    @Test
    void clockThatJumpsAheadCostsTwoHours() throws IOException {
        writeHistory("own", WRITER, 0, 24);

        assertEquals(List.of(10L, 15L, 20L), snapshotHours(applyRetention(10_000).getFirst()));
    }

    @Test
    void deletesOnlyExpiredHistoriesOfItsLine() throws IOException {
        writeHistory("a-expired",
                new PieceOrigin(9, 9, "other token", 1, WRITER.applySettings()), 0, 6);
        writeHistory("b-recent", withParent("a-expired", 5, WRITER), 5, 16);
        writeHistory("c-same-id", WRITER, 0, 6);
        writeHistory("own", withParent("b-recent", 15, WRITER), 15, 24);
        assertEquals(List.of("b-recent", "c-same-id", "own"), keptHistoryIds(24));
    }

    @ParameterizedTest
    @CsvSource({"10, 6, none, 1", "20, 6, none, 2", "10, 6, /a/, 2", "10, 3, none, 2",
        "10, 6, .db., 2"})
    void keepsAParentThatIsKeptLongerOrUnreadOrRanBesideIt(
            int retentionHours, int beginHour, String damaged, int left) throws IOException {
        writeHistory("a", SamplePieces.origin(retentionHours * HOUR_MS), 0, 6);
        writeHistory("own", withParent("a", beginHour, WRITER), beginHour, 24);
        damage(damaged);
        assertEquals(left, keptHistoryIds(24).size());
    }

    @Test
    void deletesNothingBeforeItsOwnHistoryCanBeRestored() throws IOException {
        writeHistory("a-expired", WRITER, 0, 6);
        writeHistory("b-recent", withParent("a-expired", 5, WRITER), 5, 21);
        writeHistory("own", withParent("b-recent", 21, WRITER), 21, 24);
        int before = target.objects().size();
        applyRetention(24);
        assertEquals(before, target.objects().size());
    }

    @Test
    void aDamagedSnapshotReplacesNoOlderOne() throws IOException {
        writeHistory("own", WRITER, 0, 24);
        damage(archive.catalog().getFirst().snapshots().get(2).name());
        assertEquals(List.of(5L, 10L, 15L, 20L), snapshotHours(applyRetention(24).getFirst()));
    }

    @Test
    void aWithdrawnSnapshotReplacesNoOlderOneAndGoesWithItsWithdrawal() throws IOException {
        writeHistory("own", WRITER, 0, 24);
        List<BackupPiece> snapshots = archive.catalog().getFirst().snapshots();
        archive.withdraw(snapshots.get(0));
        archive.withdraw(snapshots.get(2));
        assertEquals(List.of(5L, 10L, 15L, 20L), snapshotHours(applyRetention(24).getFirst()));
        assertEquals(1, target.objects().keySet().stream()
                .filter(name -> name.endsWith(".withdrawn")).count());
    }

    @Test
    void aWithdrawnSnapshotReplacesNoEarlierHistory() throws IOException {
        writeHistory("a", WRITER, 0, 6);
        writeHistory("own", withParent("a", 6, WRITER), 6, 24);
        for (BackupPiece snapshot : archive.catalog().getLast().snapshots()) {
            archive.withdraw(snapshot);
        }
        assertEquals(List.of("a", "own"), keptHistoryIds(24));
    }

    @Test
    void aDamagedSnapshotReplacesNoLogAlthoughAListShowsNoOlderOne() throws IOException {
        writeHistory("own", WRITER, 0, 24);
        List<BackupPiece> snapshots = archive.catalog().getFirst().snapshots();
        archive.delete(snapshots.get(0));
        archive.delete(snapshots.get(1));
        damage(snapshots.get(2).name());
        assertEquals(1, applyRetention(24).getFirst().logs().getFirst().firstIndex());
    }

    @Test
    void anEarlierReadingDoesNotCountForALaterDeletion() throws IOException {
        writeHistory("a", WRITER, 0, 6);
        writeHistory("own", withParent("a", 6, WRITER), 6, 24);
        assertEquals(List.of("own"), keptHistoryIds(24));
        damage(archive.catalog().getFirst().snapshots().getLast().name());
        writeHistory("own", withParent("a", 6, WRITER), 24, 31);
        assertEquals(List.of(15L, 20L, 25L, 30L), snapshotHours(applyRetention(31).getFirst()));
    }

    @Test
    void anotherClusterDoesNotAgeAHistory() throws IOException {
        writeHistory("neighbour", WRITER, 8, 30);
        writeHistory("own", WRITER, 0, 8);
        assertEquals(List.of(0L, 5L), snapshotHours(applyRetention(30).getLast()));
    }
}
