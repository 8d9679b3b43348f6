package kv.member.backup;

import static kv.member.backup.archive.Piece.HOUR_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.member.backup.archive.Samples;
import kv.tck.backup.MemoryTarget;
import org.junit.jupiter.api.Test;

class RetentionTest {

    private static final Origin WRITER = Samples.origin(10 * HOUR_MS);

    private final MemoryTarget target = new MemoryTarget();
    private final Archive archive = new Archive(target);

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
        new Retention(archive, WRITER, nowHour * HOUR_MS).apply(catalog, catalog.getLast());
        return archive.histories();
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
    void deletesOnlyExpiredHistoriesOfItsCluster() throws IOException {
        write("a-expired", WRITER, 0, 6);
        write("b-recent", WRITER, 5, 16);
        write("c-kept-longer", Samples.origin(20 * HOUR_MS), 0, 6);
        write("d-other-cluster", new Origin(9, 9, "test", 1, WRITER.inputs()), 0, 6);
        write("e-other-key", WRITER, 0, 6);
        target.objects().replaceAll((name, old) -> name.contains("/e-") ? new byte[99] : old);
        write("own", WRITER, 15, 24);

        assertEquals(List.of("b-recent", "c-kept-longer", "d-other-cluster", "e-other-key", "own"),
                retain(24).stream().map(History::id).toList());
    }

    @Test
    void deletesNothingBeforeItsOwnHistoryCanBeRestored() throws IOException {
        write("a-expired", WRITER, 0, 6);
        write("b-recent", WRITER, 5, 21);
        write("own", WRITER, 21, 24);
        int before = target.objects().size();

        retain(24);

        assertEquals(before, target.objects().size());
    }
}
