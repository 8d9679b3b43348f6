package kv.member.backup;

import static kv.member.backup.archive.Piece.HOUR_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.member.backup.archive.Ancestry;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.Notes;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.member.backup.archive.Samples;
import kv.tck.backup.MemoryTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {

    private static final Origin WRITER = Samples.origin(10 * HOUR_MS);

    private final MemoryTarget target = new MemoryTarget();
    private final Archive archive = new Archive(target);
    private final Map<Piece, Boolean> read = new HashMap<>();

    /// Writes four entries an hour in two pieces, and a snapshot every five hours.
    private void write(String id, Origin origin, int fromHour, int toHour) throws IOException {
        Samples samples = new Samples(archive, id, origin, id, HOUR_MS / 4);
        for (int hour = fromHour; hour < toHour; hour++) {
            samples.log(Math.max(1, 4 * hour), 4 * hour + 1);
            samples.log(4 * hour + 2, 4 * hour + 3);
            if (hour % 5 == 0) {
                samples.snapshot(4 * hour + 2);
            }
        }
    }

    private List<History> retain(int nowHour) throws IOException {
        List<History> catalog = archive.catalog();
        Origin writer = new Ancestry(archive, catalog).writer(catalog.getLast()).orElseThrow();
        new Retention(archive, writer, nowHour * HOUR_MS, read)
                .apply(catalog, catalog.getLast());
        return archive.histories();
    }

    private List<String> kept(int nowHour) throws IOException {
        return retain(nowHour).stream().map(History::id).toList();
    }

    /// The writer of a history that begins at an hour, after another.
    private static Origin after(String parent, int hour, Origin writer) {
        return writer.with(writer.retentionMs(), new Notes(
                new Lineage(Lineage.Kind.RESTORED, parent, 1, hour * HOUR_MS), Optional.empty(), 0,
                0));
    }

    private void damage(String part) {
        target.objects().replaceAll((name, old) -> name.contains(part) ? new byte[99] : old);
    }

    private static List<Long> snapshotHours(History history) {
        return history.snapshots().stream().map(Piece::hour).toList();
    }

    @Test
    void keepsTheSnapshotOnWhichTheOldestMomentBuilds() throws IOException {
        write("own", WRITER, 0, 24);

        History own = retain(24).getFirst();

        assertEquals(List.of(10L, 15L, 20L), snapshotHours(own));
        assertEquals(List.of(), own.gaps());
        assertEquals(40, own.logs().getFirst().first());
    }

    @Test
    void clockThatJumpsAheadCostsTwoHours() throws IOException {
        write("own", WRITER, 0, 24);

        assertEquals(List.of(10L, 15L, 20L), snapshotHours(retain(10_000).getFirst()));
    }

    @Test
    void deletesOnlyExpiredHistoriesOfItsLine() throws IOException {
        write("a-expired", new Origin(9, 9, "other token", 1, WRITER.inputs()), 0, 6);
        write("b-recent", after("a-expired", 5, WRITER), 5, 16);
        write("c-same-id", WRITER, 0, 6);
        write("own", after("b-recent", 15, WRITER), 15, 24);
        assertEquals(List.of("b-recent", "c-same-id", "own"), kept(24));
    }

    @ParameterizedTest
    @CsvSource({"10, 6, none, 1", "20, 6, none, 2", "10, 6, /a/, 2", "10, 3, none, 2",
        "10, 6, .db., 2"})
    void keepsAParentThatIsKeptLongerOrUnreadOrRanBesideIt(
            int retentionHours, int beginHour, String damaged, int left) throws IOException {
        write("a", Samples.origin(retentionHours * HOUR_MS), 0, 6);
        write("own", after("a", beginHour, WRITER), beginHour, 24);
        damage(damaged);
        assertEquals(left, kept(24).size());
    }

    @Test
    void deletesNothingBeforeItsOwnHistoryCanBeRestored() throws IOException {
        write("a-expired", WRITER, 0, 6);
        write("b-recent", after("a-expired", 5, WRITER), 5, 21);
        write("own", after("b-recent", 21, WRITER), 21, 24);
        int before = target.objects().size();
        retain(24);
        assertEquals(before, target.objects().size());
    }

    @Test
    void aDamagedSnapshotReplacesNoOlderOne() throws IOException {
        write("own", WRITER, 0, 24);
        damage(archive.catalog().getFirst().snapshots().get(2).name());
        assertEquals(List.of(5L, 10L, 15L, 20L), snapshotHours(retain(24).getFirst()));
    }

    @Test
    void aWithdrawnSnapshotReplacesNoOlderOneAndGoesWithItsWithdrawal() throws IOException {
        write("own", WRITER, 0, 24);
        List<Piece> snapshots = archive.catalog().getFirst().snapshots();
        archive.withdraw(snapshots.get(0));
        archive.withdraw(snapshots.get(2));
        assertEquals(List.of(5L, 10L, 15L, 20L), snapshotHours(retain(24).getFirst()));
        assertEquals(1, target.objects().keySet().stream()
                .filter(name -> name.endsWith(".withdrawn")).count());
    }

    @Test
    void aWithdrawnSnapshotReplacesNoEarlierHistory() throws IOException {
        write("a", WRITER, 0, 6);
        write("own", after("a", 6, WRITER), 6, 24);
        for (Piece snapshot : archive.catalog().getLast().snapshots()) {
            archive.withdraw(snapshot);
        }
        assertEquals(List.of("a", "own"), kept(24));
    }

    @Test
    void aDamagedSnapshotReplacesNoLogAlthoughAListShowsNoOlderOne() throws IOException {
        write("own", WRITER, 0, 24);
        List<Piece> snapshots = archive.catalog().getFirst().snapshots();
        archive.delete(snapshots.get(0));
        archive.delete(snapshots.get(1));
        damage(snapshots.get(2).name());
        assertEquals(1, retain(24).getFirst().logs().getFirst().first());
    }

    @Test
    void anEarlierReadingDoesNotCountForALaterDeletion() throws IOException {
        write("a", WRITER, 0, 6);
        write("own", after("a", 6, WRITER), 6, 24);
        assertEquals(List.of("own"), kept(24));
        damage(archive.catalog().getFirst().snapshots().getLast().name());
        write("own", after("a", 6, WRITER), 24, 31);
        assertEquals(List.of(15L, 20L, 25L, 30L), snapshotHours(retain(31).getFirst()));
    }

    @Test
    void anotherClusterDoesNotAgeAHistory() throws IOException {
        write("neighbour", WRITER, 8, 30);
        write("own", WRITER, 0, 8);
        assertEquals(List.of(0L, 5L), snapshotHours(retain(30).getLast()));
    }
}
