package kv.member.backup.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import kv.store.wal.EncodedEntry;
import kv.tck.backup.MemoryTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupArchiveTest {

    private final MemoryTarget target = new MemoryTarget();
    private final BackupArchive archive = new BackupArchive(target);
    private final SamplePieces samples =
            new SamplePieces(archive, "h", SamplePieces.origin(1), "a", 1000);

    private BackupHistory history() throws IOException {
        return archive.histories().getFirst();
    }

    private List<EncodedEntry> readAfter(BackupPiece snapshot) throws IOException {
        EntryChainReader chain = archive.entriesAfter(history(), snapshot);
        List<EncodedEntry> read = new ArrayList<>();
        for (Optional<LogPiece> next = chain.next(); next.isPresent(); next = chain.next()) {
            read.addAll(next.get().entries());
        }
        return read;
    }

    private static void assertDamage(String text, Executable read) {
        String message = assertThrows(DamagedPiece.class, read).getMessage();
        assertTrue(message.contains(text), message);
    }

    @Test
    void readsSixteenPiecesInAdvance() throws IOException {
        BackupPiece snapshot = samples.writeSnapshot(1);
        for (int index = 2; index <= 30; index++) {
            samples.writeLog(index, index);
        }
        EntryChainReader chain =
                archive.entriesAfter(history(), snapshot, Optional.of(Runnable::run));
        chain.next();
        target.objects().clear();
        for (int index = 3; index <= 18; index++) {
            assertEquals(samples.entries(index, index), chain.next().orElseThrow().entries());
        }
        assertDamage("is missing", chain::next);
    }

    @Test
    void tellsWhatHasExpiredSinceAListFromWhatIsLost() throws IOException {
        BackupPiece oldest = samples.writeSnapshot(3);
        samples.writeSnapshot(9);
        BackupHistory listed = history();
        assertFalse(new BackupExpiry(archive).hasExpiredSince(listed, 5));
        archive.delete(oldest);
        assertTrue(new BackupExpiry(archive).hasExpiredSince(listed, 5));
        assertFalse(new BackupExpiry(archive).hasExpiredSince(listed, 10));
    }

    @ParameterizedTest
    @CsvSource({"h, 10000, true", "h, 100000, false", "other, 10000, false"})
    void allSnapshotsOfAHistoryExpireOnlyAfterTheRetentionOfAChild(
            String parent, long retentionMs, boolean expired) throws IOException {
        BackupPiece only = samples.writeSnapshot(3);
        BackupHistory listed = history();
        var notes = new WriterNotes(new HistoryLineage(HistoryLineage.Kind.GAP, parent, 3, 0),
                Optional.empty(), 0, 0);
        new SamplePieces(archive, "later", samples.origin().with(retentionMs, notes), "b", 1000)
                .writeSnapshot(50);
        archive.delete(only);
        assertEquals(expired, new BackupExpiry(archive).hasExpiredSince(listed, 3));
    }

    @Test
    void readsOverlappingPiecesOnceAndReplacesADamagedOne() throws IOException {
        samples.writeLog(1, 5);
        samples.writeLog(6, 9);
        final BackupPiece longest = samples.writeLog(6, 12);
        samples.writeLog(10, 15);
        samples.writeLog(16, 15);
        BackupPiece snapshot = samples.writeSnapshot(3);
        target.write("histories/h/README", new byte[1]);
        assertEquals(samples.entries(4, 15), readAfter(snapshot));

        target.write(longest.name(), new byte[99]);
        assertEquals(samples.entries(4, 15), readAfter(snapshot));
        assertEquals(
                List.of(new BackupHistory.RestorableSpan(samples.moment(3), samples.moment(15))),
                history().spans());
    }

    @Test
    void refusesPiecesOfTwoClustersWhetherTheyMeetOrOverlap() throws IOException {
        SamplePieces copy = new SamplePieces(archive, "h", samples.origin(), "b", 1000);
        samples.writeLog(1, 6);
        BackupPiece snapshot = samples.writeSnapshot(3);
        BackupPiece foreign = copy.writeLog(7, 9);
        assertDamage("differ at index 6", () -> readAfter(snapshot));
        samples.writeLog(7, 12);
        assertDamage("differ at index 9", () -> readAfter(snapshot));
        archive.delete(foreign);
        assertDamage("differ at index 9", () -> readAfter(copy.writeSnapshot(9)));
    }

    @Test
    void namesMissingEntriesAndGoesOnAtTheNextSnapshot() throws IOException {
        samples.writeLog(1, 5);
        samples.writeLog(10, 15);
        final BackupPiece early = samples.writeSnapshot(3);
        final BackupPiece late = samples.writeSnapshot(12);
        samples.writeSnapshot(20);

        assertEquals(List.of(new BackupHistory.Gap(6, 9, Optional.of(samples.moment(5))),
                new BackupHistory.Gap(16, 20, Optional.of(samples.moment(15)))), history().gaps());
        assertDamage("entries 6 to 9", () -> readAfter(early));
        assertDamage("entries 16 to 20", () -> readAfter(late));
        assertDamage("entries 6 to 9", () -> archive.momentAt(history(), 7000));
        assertEquals(Optional.of(samples.moment(5)), archive.momentAt(history(), 5000));
        assertEquals(Optional.of(samples.moment(13)), archive.momentAt(history(), 13_500));
    }

    @Test
    void aTimeGivesTheNewestMomentThatIsNotLater() throws IOException {
        samples.writeLog(1, 5);
        samples.writeLog(6, 9);
        samples.writeSnapshot(3);

        assertEquals(Optional.empty(), archive.momentAt(history(), 2999));
        for (long timeMs = 3000; timeMs < 12_000; timeMs += 500) {
            assertEquals(Optional.of(samples.moment(Math.min(9, timeMs / 1000))),
                    archive.momentAt(history(), timeMs));
        }
    }

    @Test
    void theEntriesAfterTheLastMomentOfAFullPieceAreLaterThanIt() throws IOException {
        samples.writeSnapshot(3);
        BackupMoment last = samples.moment(5);
        BackupMoment untimed = new BackupMoment(12, samples.moment(12).revision(), 12_000, 5000);
        keepMoments(samples.writeLog(1, 7), last);
        keepMoments(samples.writeLog(8, 9), last);
        assertEquals(Optional.of(last), archive.momentAt(history(), 5500));

        samples.writeLog(13, 15);
        assertDamage("entries 10 to 12", () -> archive.momentAt(history(), 5500));

        keepMoments(samples.writeLog(10, 12), last, untimed);
        assertEquals(Optional.of(last), archive.momentAt(history(), 5500));
        assertEquals(Optional.of(untimed), archive.uncertainMomentAfter(history(), last, 5500));
    }

    private void keepMoments(BackupPiece piece, BackupMoment... moments) throws IOException {
        LogPiece log = archive.readLog(piece);
        BackupMoment newest = moments[moments.length - 1];
        archive.delete(piece);
        archive.writeLog(new LogPiece(
                new BackupPiece(piece.historyId(), piece.kind(), piece.firstIndex(),
                        piece.lastIndex(), newest.revision(), newest.timeMs(), piece.fingerprint()),
                log.origin(), List.of(moments), log.previousFingerprint(), log.entries()));
    }

    @Test
    void aPieceThatADeposedLeaderHasStoredLateHidesNoMoment() throws IOException {
        samples.writeLog(1, 5);
        samples.writeLog(6, 9);
        samples.writeLog(10, 12);
        samples.writeSnapshot(3);
        new SamplePieces(archive, "h", samples.origin(), "a", 3000).writeLog(6, 6);

        for (long index = 5; index <= 12; index++) {
            assertEquals(Optional.of(samples.moment(index)),
                    archive.momentAt(history(), index * 1000));
        }
    }

    @Test
    void refusesARenamedPieceAndALaterFormat() throws IOException {
        BackupPiece one = samples.writeLog(1, 5);
        BackupPiece other = samples.writeLog(6, 9);
        target.write(other.name(), target.objects().get(one.name()));

        assertDamage("has the content of", () -> archive.readLog(other));
        assertDamage("has format 2",
                () -> PieceHeaderJson.decode(one, "{'format':2,'release':'9'}"));
    }

    /// A changed piece is refused, unless the change is in bytes without a meaning.
    @Test
    void noDamageChangesWhatIsRead() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (BackupPiece piece : List.of(samples.writeLog(1, 40), samples.writeSnapshot(3))) {
            byte[] intact = target.objects().get(piece.name());
            Object[] expected = content(piece);
            int refused = 0;
            for (int i = 0; i < 1000; i++) {
                target.write(piece.name(), damage(intact, random));
                try {
                    assertArrayEquals(expected, content(piece));
                } catch (DamagedPiece e) {
                    refused++;
                }
            }
            assertTrue(refused > 950, piece + ": " + refused);
        }
    }

    @Test
    void anyHeaderIsReadOrRefused() throws IOException {
        BackupPiece piece = samples.writeLog(1, 3);
        String intact = PieceHeaderJson.encode(piece, archive.header(piece));
        SplittableRandom random = new SplittableRandom(2);
        String alphabet = "{}[],:\"-0 e.";
        for (int i = 0; i < 1000; i++) {
            int at = random.nextInt(intact.length());
            String text = intact.substring(0, at) + alphabet.charAt(random.nextInt(12))
                    + intact.substring(Math.min(intact.length(), at + random.nextInt(9)));
            try {
                assertTrue(PieceHeaderJson.decode(piece, text).moments().getLast().index() <= 3);
            } catch (DamagedPiece e) {
                assertTrue(e.getMessage().startsWith(piece.name()));
            }
        }
    }

    private Object[] content(BackupPiece piece) throws IOException {
        if (piece.kind() != BackupPiece.Kind.SNAPSHOT) {
            return new Object[] {archive.readLog(piece)};
        }
        var file = new ByteArrayOutputStream();
        archive.readSnapshot(piece, file);
        return new Object[] {file.toByteArray()};
    }

    private static byte[] damage(byte[] intact, SplittableRandom random) {
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(intact, random.nextInt(intact.length + 20));
        }
        byte[] changed = intact.clone();
        changed[random.nextInt(changed.length)] ^= (byte) random.nextInt(1, 256);
        return changed;
    }
}
