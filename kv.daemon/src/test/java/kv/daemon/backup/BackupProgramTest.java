package kv.daemon.backup;

import static kv.daemon.backup.HistoryFixture.PLUGINS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.pb.snappb.snapshot;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import kv.daemon.ToolFixtures;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.RestoreMark;
import kv.member.backup.archive.WriterNotes;
import kv.member.config.PluginConfig;
import kv.member.loop.Clock;
import kv.member.offline.StoppedMemberState;
import kv.member.restore.RevisionBump;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.engine.KvHash;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.mvcc.StateSnapshot;
import kv.store.schema.LeaseRow;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `kvd backup` on a history with snapshots at the indexes 5 and 25, and the log up to 40.
class BackupProgramTest {

    private static final long BEGIN_MS = Instant.parse("2026-01-31T09:00:00Z").toEpochMilli();
    /// The engine `heap`, accepted for a restore, so that most tests do not wait for the disk.
    private static final String IN_MEMORY = "in-memory";

    @TempDir
    Path temp;

    private HistoryFixture history;
    private Path oldSnapshot;
    private Path newSnapshot;
    private Path middleLog;
    private Path laterLog;

    @BeforeEach
    void write() throws IOException {
        history = new HistoryFixture(Files.createDirectory(temp.resolve("backup")), "a", BEGIN_MS);
        oldSnapshot = history.writeSnapshot(5);
        history.writeLog(6, 10);
        middleLog = history.writeLog(11, 20);
        history.writeLog(21, 30);
        newSnapshot = history.writeSnapshot(25);
        laterLog = history.writeLog(31, 35);
        history.writeLog(36, 40);
    }

    private String run(int exitCode, String command, String... flags) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int code = new BackupProgram(new Engines(), out, out).run(Stream.concat(
                Stream.of(command, history.directory().toUri().toString()), Stream.of(flags))
                .toList());
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, code, output);
        return output;
    }

    private String restoreFile(int exitCode, String... flags) {
        return run(exitCode, "restore", Stream.concat(Stream.of("--storage-engine", IN_MEMORY,
                "--snapshot-file", temp.resolve("out.db").toString(), "--bump-revision", "0"),
                Stream.of(flags)).toArray(String[]::new));
    }

    private String assertRestores(HistoryFixture from, long index, String... flags)
            throws IOException {
        String output = restoreFile(0, flags);
        assertHas(output, "--history " + from.id() + " --to-index " + index + " ");
        try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, temp.resolve("out.db"))) {
            assertEquals(from.hash(index), StateSnapshot.hashKv(new BoltRows(file), 0));
        }
        return output;
    }

    private static void assertHas(String output, String... texts) {
        Stream.of(texts).forEach(text -> assertTrue(output.contains(text), text + "\n" + output));
    }

    private static void damage(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 12] ^= 1;
        Files.write(file, bytes);
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void restoresTheEndARevisionAnIndexAndATime() throws IOException {
        assertRestores(history, 40);
        assertRestores(history, 17, "--to-revision", "18");
        assertRestores(history, 25, "--to-index", "25");
        assertRestores(history, 33, "--to-time", "2026-01-31T10:00:33.9+01:00");
        assertEquals(List.of("backup", "out.db"), names(temp));
    }

    @Test
    void aTimeAfterTheEndNeedsAPieceThatShowsNoWrites() throws IOException {
        String time = "--to-time=2026-01-31 09:00:50Z";
        assertHas(restoreFile(1, time), "ends at " + history.moment(40), "leave out --to-time");
        assertEquals(List.of("backup"), names(temp));

        history.writeLog(41, 40,
                List.of(history.moment(40), new BackupMoment(40, 41, BEGIN_MS + 50_000)));
        assertRestores(history, 40, time);
    }

    @Test
    void aDirectoryGetsTheBumpAndTheRecordedSettings() throws IOException {
        history.writeLog(41, HistoryFixture.LEASE_GRANT_INDEX);
        Path data = temp.resolve("data");
        assertHas(run(0, "restore", "--data-dir", data.toString(), "--bump-revision=1000000000"),
                "restored index 100, revision 100, bumped to 1000000100", "Locks");
        assertEquals(Optional.of(new RestoreMark("a", 100)),
                RestoreMark.read(DiskFiles.INSTANCE, data));
        assertEquals(List.of("member"), names(data));
        try (StorageEngine engine = ToolFixtures.engine("rocksdb")
                .open(data.resolve("member/rocksdb"), StorageOptions.small())) {
            KvHash hash = StateSnapshot.hashKv(engine, 0);
            assertEquals(1_000_000_100, hash.revision());
            assertEquals(1_000_000_100, hash.compactRevision());
            assertEquals(HistoryFixture.MIN_TTL_SECONDS, LeaseRow.decode(engine.get(
                    Table.LEASE, LeaseRow.key(HistoryFixture.LEASE_GRANT_INDEX))).ttlSeconds());
        }
        assertHas(run(1, "restore", "--data-dir", data.toString()), "not empty");
        assertEquals(List.of("member"), names(data));
    }

    @Test
    void aDryRunReadsWhatTheRestoreNeedsAndWritesNothing() throws IOException {
        String data = "--data-dir=" + temp.resolve("data");
        damage(laterLog);
        assertHas(run(0, "restore", "--dry-run", data, "--to-revision=31"), "can be restored");
        assertHas(run(1, "restore", "--dry-run", data, "--to-revision=32"), "--to-index 30");
        assertHas(run(1, "restore", "--dry-run", data, "--to-index=4"), "does not have");
        assertHas(run(1, "restore", "--dry-run", data, "--to-index=9", "--name=other"), "other");
        assertHas(run(128, "restore", "--dry-run", data, "--once"), "give either");
        damage(oldSnapshot);
        assertHas(run(1, "restore", "--dry-run", data, "--to-index=9"), "no readable snapshot");
        assertEquals(List.of("backup"), names(temp));
    }

    @Test
    void warnsOfABumpToRevisionsThatWereUsed() {
        assertHas(run(0, "restore", "--snapshot-file", temp.resolve("out.db").toString(),
                "--to-index", "10", "--bump-revision", "30", "--storage-engine", "mapdb"),
                "warning: the backup has revisions up to 41", "bumped to 41");
    }

    @Test
    void aSnapshotFileBeginsAtTheClocksRevision() throws IOException {
        long before = RevisionBump.target(0, Clock.SYSTEM.unixMs());

        long late = revisionOfRestoredFile(40);
        long early = revisionOfRestoredFile(10);

        assertTrue(before <= late && late < early, late + ", " + early);
        assertTrue(early <= RevisionBump.target(0, Clock.SYSTEM.unixMs()));
    }

    private long revisionOfRestoredFile(long index) throws IOException {
        Path file = temp.resolve(index + ".db");
        String output = run(0, "restore", "--snapshot-file=" + file, "--to-index=" + index,
                "--storage-engine", IN_MEMORY);
        long revision = Restore.revisionOf(file);
        assertHas(output, "bumped to " + revision, "copy this one file to all members",
                "--bump-revision " + (revision - history.moment(index).revision()));
        return revision;
    }

    /// History b is that of a cluster which was restored with a huge bump.
    @Test
    void theDefaultBumpExceedsAHistoryAheadOfTheClockOrIsRefused() throws IOException {
        long used = 1_000_000_000_000_000L;
        Path piece = history.directory().resolve(BackupPiece.snapshot(
                "b", new BackupMoment(9, used, BEGIN_MS + 60_000), 1).name());
        Files.createDirectories(piece.getParent());
        Files.createFile(piece);
        String file = "--snapshot-file=" + temp.resolve("out.db");

        assertHas(run(1, "restore", "--data-dir=" + temp.resolve("data"), "--history=a"),
                "--bump-revision 1000001000000000");
        assertEquals(List.of("backup"), names(temp));
        assertHas(run(0, "restore", file, "--history=a"), "ahead of this machine's clock");
        assertTrue(Restore.revisionOf(temp.resolve("out.db")) > used + 1_000_000_000);
        assertHas(run(0, "restore", file, "--history=a", "--to-index=10",
                "--bump-revision=1000000000"), "Unless another member");
    }

    /// The leader of history b failed during its first snapshot, and the next leader continued
    /// history a.
    @Test
    void passesOverAnAbandonedHistory() throws IOException {
        new HistoryFixture(history.directory(), "b", BEGIN_MS + 10_000).writeLog(3, 8);

        assertRestores(history, 40);
        assertHas(assertRestores(history, 33, "--to-time", "2026-01-31T09:00:33.5Z"),
                history.moment(33).toString());
        assertHas(run(0, "verify"), "cannot be restored");
    }

    /// The leader that began history b had a clock that was an hour behind.
    @Test
    void warnsOfAnEarlierHistoryWithLaterRevisions() throws IOException {
        HistoryFixture next = new HistoryFixture(history.directory(), "b", BEGIN_MS - 3_600_000);
        next.writeSnapshot(41);
        next.writeLog(42, 50);

        assertHas(assertRestores(history, 40), "warning: history b", next.moment(50).toString());
    }

    @Test
    void listsAndVerifies() {
        assertEquals("""
                history a of cluster c1
                  snapshots: 2, pieces of the log: 5
                  snapshot of 2026-01-31T09:00:05Z (revision 6, index 5), written by member 1
                  snapshot of 2026-01-31T09:00:25Z (revision 26, index 25), written by member 1
                  from 2026-01-31T09:00:05Z (revision 6, index 5)
                  to   2026-01-31T09:00:40Z (revision 41, index 40)
                """, run(0, "list"));
        assertHas(run(0, "verify"), "ok from " + history.moment(5), "to   " + history.moment(40));
    }

    @Test
    void aWrongKeyIsNamedBeforeANewSnapshot() throws IOException {
        Path key = Files.writeString(temp.resolve("key"), "A".repeat(43) + "=");
        assertHas(run(1, "verify", "--backup-key-file=" + key), "Next: check --backup-key-file");
    }

    @Test
    void namesAMissingPieceAndTheMomentBeforeIt() throws IOException {
        Files.delete(middleLog);
        assertHas(run(0, "list"), "missing: entries 11 to 20");
        assertHas(run(1, "verify"), "entries 11 to 20", "to   " + history.moment(10),
                "ok from " + history.moment(25));
        for (String goal : List.of(
                "--to-index=22", "--to-revision=15", "--to-time=2026-01-31T09:00:15Z")) {
            assertHas(restoreFile(1, goal), "entries 11 to 20", history.moment(10).toString(),
                    "--history a --to-index 10.");
        }
        assertRestores(history, 40);
        Files.delete(laterLog);
        assertHas(restoreFile(1), "entries 31 to 35", "--to-index 30.");
    }

    @Test
    void namesADamagedPieceAndLeavesNoFiles() throws IOException {
        damage(laterLog);
        String name = laterLog.getFileName().toString();
        assertHas(run(1, "verify"), name, "to   " + history.moment(30));
        assertHas(run(1, "restore", "--data-dir", temp.resolve("data").toString()), name,
                "--to-index 30.");
        assertEquals(List.of(), names(temp.resolve("data")));
        Files.write(laterLog, new byte[3]);
        assertHas(restoreFile(1, "--to-time", "2026-01-31T09:00:33Z"), name, "--to-index 30.");
        assertRestores(history, 30, "--to-index", "30");
    }

    @Test
    void anOlderSnapshotReplacesADamagedOne() throws IOException {
        damage(newSnapshot);
        assertHas(run(1, "verify"), newSnapshot.getFileName().toString());
        assertHas(assertRestores(history, 40), newSnapshot.getFileName().toString());
        damage(oldSnapshot);
        assertHas(restoreFile(1), "no readable snapshot", "--history");
    }

    @Test
    void takesTheNewestHistoryUnlessTwoOverlap() throws IOException {
        HistoryFixture next = new HistoryFixture(history.directory(), "b", BEGIN_MS + 60_000);
        next.writeLog(3, 8);
        assertHas(restoreFile(1), "snapshot of history b is missing", "--history a --to-index 40");
        assertHas(run(1, "verify"), "cannot be restored");
        next.writeSnapshot(2);
        assertRestores(next, 8);
        assertRestores(history, 7, "--to-time", "2026-01-31T09:00:07Z");
        assertHas(restoreFile(1, "--to-revision", "7"), "several histories have revision 7: a, b");

        history.writeLog(41, 70);
        assertHas(restoreFile(1), "several histories", "--history");
        assertRestores(history, 70, "--history", "a");
    }

    /// Writes a history with a snapshot and the log up to index 8. It begins `minutes` after
    /// history a.
    private HistoryFixture later(String id, int minutes, HistoryLineage.Kind kind, String parent)
            throws IOException {
        long beginMs = BEGIN_MS + minutes * 60_000L;
        var next = new HistoryFixture(history.directory(), id, beginMs,
                new WriterNotes(new HistoryLineage(kind, parent, 40, beginMs),
                        Optional.of(BackupPiece.snapshot(id, new BackupMoment(2, 3, beginMs), 1)),
                        0, 0));
        next.writeSnapshot(2);
        next.writeLog(3, 8);
        return next;
    }

    @Test
    void asksAfterAnEmptyStartUntilAHistoryIsRestored() throws IOException {
        later("b", 1, HistoryLineage.Kind.FOUNDED, "");
        Files.write(later("c", 2, HistoryLineage.Kind.GAP, "b").writeLog(9, 8), new byte[3]);
        assertHas(restoreFile(1), "a, of unknown origin, ends at " + history.moment(40),
                "c, begun after a gap in history b", "--history");
        assertEquals(List.of("backup"), names(temp));
        assertRestores(later("d", 3, HistoryLineage.Kind.RESTORED, "a"), 8);
        assertHas(run(0, "list"), "founded empty", "restored from history a at index 40");
    }

    @Test
    void asksAlsoWhenTheHistoryOfTheEmptyStartHasExpired() throws IOException {
        later("c", 2, HistoryLineage.Kind.GAP, "b");
        assertHas(restoreFile(1), "a, of unknown origin", "c, begun after a gap in history b");
    }

    @Test
    void asksAlsoWhenTheHistoryOfTheEmptyStartCannotBeRead() throws IOException {
        HistoryFixture founded = later("b", 1, HistoryLineage.Kind.FOUNDED, "");
        try (Stream<Path> files = Files.list(founded.writeSnapshot(2).getParent())) {
            for (Path file : files.toList()) {
                Files.write(file, new byte[3]);
            }
        }
        Files.write(founded.writeLog(9, 8), new byte[3]);
        later("c", 2, HistoryLineage.Kind.GAP, "b");
        assertHas(restoreFile(1), "a, of unknown origin", "c, begun after a gap in history b");
    }

    @Test
    void namesTheFlagThatAvoidsAHistoryWithoutSnapshots() throws IOException {
        Files.delete(later("0", 1, HistoryLineage.Kind.FOUNDED, "").writeSnapshot(2));
        assertHas(restoreFile(1), "history 0 is missing", "choose with --history");
    }

    @Test
    void verifyFindsTheLostSnapshotOfAnEarlierHistory() throws IOException {
        Files.delete(later("b", 1, HistoryLineage.Kind.GAP, "a").writeSnapshot(2));
        later("c", 2, HistoryLineage.Kind.GAP, "b");
        assertHas(run(1, "verify"), "cannot be restored");
    }

    @Test
    void verifyTellsAnUnreachableTargetFromDamage() throws IOException {
        Files.move(history.directory(), temp.resolve("away"));
        assertHas(run(2, "verify"), "when the target works");
    }

    @Test
    void advisesNoEntryThatIsDamagedOrMayBeBeyondTheGoal() throws IOException {
        Path full = history.writeLog(41, 47, List.of(history.moment(40), history.moment(43)));
        Path later = history.writeLog(51, 55);
        String time = "--to-time=2026-01-31T09:00:44Z";
        assertHas(restoreFile(1, time), "entries 48 to 50", "--to-index 43.");
        assertHas(restoreFile(1, "--to-revision=45"), "--to-index 43.");
        assertHas(restoreFile(1), "--to-index 47.");

        Files.delete(later);
        Files.write(full, new byte[3]);
        assertHas(restoreFile(1, "--to-time=2026-01-31T09:00:43Z"), full.getFileName().toString(),
                "--to-index 40.");
    }

    /// The recorded times do not advance while the clock of a new leader is behind.
    @Test
    void advisesNoEntryBeyondAGapThoughItHasTheSameTime() throws IOException {
        long timeMs = history.moment(40).timeMs();
        history.writeLog(51,
                List.of(new BackupMoment(50, 51, timeMs), new BackupMoment(55, 56, timeMs)));
        assertHas(restoreFile(1, "--to-revision=45"), "entries 41 to 50", "--to-index 40.");
    }

    @Test
    void namesBothBoundsOfWritesWithoutATime() throws IOException {
        BackupMoment known = history.moment(40);
        BackupMoment next = new BackupMoment(50, 51, history.moment(50).timeMs(), known.timeMs());
        history.writeLog(41, List.of(known, next));
        assertHas(restoreFile(1, "--to-time=2026-01-31T09:00:45Z"), known + " and " + next);
        assertEquals(List.of("backup"), names(temp));
    }

    @ParameterizedTest
    @CsvSource({"GAP, --history b --to-index 50.", "RESTORED, the backup ends at"})
    void aTimeBetweenTwoHistoriesIsRefused(HistoryLineage.Kind kind, String text)
            throws IOException {
        var notes = new WriterNotes(new HistoryLineage(kind, "a", 40, BEGIN_MS),
                Optional.empty(), 0, 0);
        new HistoryFixture(history.directory(), "b", BEGIN_MS, notes).writeSnapshot(50);
        assertHas(restoreFile(1, "--to-time=2026-01-31T09:00:45Z"), text,
                "--history a --to-index 40");
    }

    @Test
    void refusesAReplayThatReachesAnotherRevision() throws IOException {
        history.writeLog(41,
                List.of(history.moment(40), new BackupMoment(45, 47, BEGIN_MS + 45_000)));
        assertHas(restoreFile(1), "reaches revision 46", "revision 47, index 45");
        assertRestores(history, 45, "--skip-revision-check");
    }

    @Test
    void stopsAtACopyThatHasStayedBehindTheSnapshot() throws IOException {
        BackupPiece copy = new BackupPiece("a", BackupPiece.Kind.FIRST_LOG_OF_HOUR, 11, 13, 14,
                BEGIN_MS + 50_000, 7);
        Files.createFile(history.directory().resolve(copy.name()));
        assertHas(restoreFile(1), "copies of one cluster", "--to-index 40");
    }

    @Test
    void damageBeforeTheSnapshotIsNotTakenForACopy() throws IOException {
        history.writeLog(41, List.of(new BackupMoment(40, 41, BEGIN_MS + 40_500)));
        damage(history.writeLog(36, 40));
        history.writeSnapshot(40);
        history.writeLog(41, 42);
        assertRestores(history, 42);
    }

    @Test
    void prunesAfterAPreview() throws IOException {
        String before = "--before=2026-01-31T09:00:30Z";
        assertHas(run(128, "prune", "--yes"), "--history");
        assertHas(run(0, "prune", "--history=a", before), "snapshots: 1", "add --yes");
        assertTrue(Files.exists(oldSnapshot));
        damage(newSnapshot);
        assertHas(run(1, "prune", "--history=a", before, "--yes"), "is damaged");
        damage(newSnapshot);
        run(0, "prune", "--history=a", before, "--yes");
        assertHas(run(0, "verify"), "ok from " + history.moment(25), "to   " + history.moment(40));
        assertHas(run(0, "prune", "--history=a"), "no later history can be restored");
        run(0, "prune", "--history=a", "--yes");
        assertHas(run(1, "list"), "there is no backup");
    }

    /// A leader keeps adding log pieces to the current hour until it notices that its history was
    /// pruned.
    @Test
    void prunesAnHourWhoseFirstPieceIsGone() throws IOException {
        run(0, "prune", "--history=a", "--yes");
        Path piece = history.directory().resolve(new BackupPiece(
                "a", BackupPiece.Kind.LOG, 41, 42, 43, BEGIN_MS + 42_000, 7).name());
        Files.createDirectories(piece.getParent());
        Files.createFile(piece);
        assertHas(run(0, "prune", "--history=a", "--yes"), "pieces of the log: 1");
        assertHas(run(1, "list"), "there is no backup");
    }

    /// Marks a snapshot as withdrawn, as docs/internals/backup-format.md describes, and returns the
    /// marker file.
    private static Path withdraw(Path snapshot) throws IOException {
        return Files.createFile(Path.of(snapshot + ".withdrawn"));
    }

    @Test
    void anOlderSnapshotReplacesAWithdrawnOneUnlessTheOperatorInsists() throws IOException {
        HistoryFixture wrong = history.writtenBy(HistoryFixture.CORRUPT_MEMBER_ID);
        final Path withdrawal = withdraw(wrong.writeSnapshot(25));
        String named = "withdrawn snapshot of " + history.moment(25) + ", written by member bad";

        assertHas(assertRestores(history, 40), "warning: a majority has contradicted", named,
                "starting from the snapshot of " + history.moment(5) + ", written by member 1");
        assertFalse(assertRestores(history, 24, "--to-index=24").contains("warning"));
        assertHas(run(0, "list"), named, "from " + history.moment(5));
        assertHas(run(0, "verify"), named, "ok from " + history.moment(5));
        assertHas(assertRestores(wrong, 25, "--to-index=25", "--allow-withdrawn"),
                "starting from the " + named, "--bump-revision 0 --allow-withdrawn");
        Files.delete(withdrawal);
        assertRestores(wrong, 25, "--to-index=25");
    }

    @Test
    void stopsIfOnlyAWithdrawnSnapshotLeadsToTheMoment() throws IOException {
        withdraw(newSnapshot);
        Files.delete(middleLog);
        assertHas(restoreFile(1), "No other snapshot", "--allow-withdrawn");
        history.writeLog(11, 20);
        withdraw(oldSnapshot);
        assertHas(restoreFile(1), "No other snapshot", "--allow-withdrawn");
        assertEquals(List.of("backup"), names(temp));
        assertFalse(run(0, "list").contains("from "));
        String verified = run(1, "verify");
        assertHas(verified, "its end cannot be restored without a withdrawn snapshot");
        assertFalse(verified.contains("ok from"), verified);
    }

    @Test
    void verifyPassesAgainAfterANewSnapshotButStillReadsTheLogBeforeIt() throws IOException {
        withdraw(oldSnapshot);
        assertHas(run(0, "verify"), "ok from " + history.moment(25));
        assertHas(restoreFile(1, "--to-index=24"), "--allow-withdrawn");
        damage(middleLog);
        assertHas(run(1, "verify"), middleLog.getFileName().toString());
    }

    @Test
    void verifyAcceptsAnEarlierHistoryWhoseSnapshotsAreAllWithdrawn() throws IOException {
        withdraw(oldSnapshot);
        withdraw(newSnapshot);
        later("b", 1, HistoryLineage.Kind.GAP, "a");
        assertHas(run(0, "verify"), "its end cannot be restored");
    }

    @Test
    void theRevisionsThatAContradictedMemberHasRecordedAreNotChecked() throws IOException {
        HistoryFixture wrong = history.writtenBy(HistoryFixture.CORRUPT_MEMBER_ID);
        withdraw(wrong.writeSnapshot(25));
        wrong.writeLog(41,
                List.of(history.moment(40), new BackupMoment(45, 47, BEGIN_MS + 45_000)));
        assertRestores(history, 45);
        history.writeLog(46,
                List.of(history.moment(45), new BackupMoment(50, 52, BEGIN_MS + 50_000)));
        assertHas(restoreFile(1), "reaches revision 51");
    }

    @Test
    void pruneTakesNoWithdrawnSnapshotAsItsBase() throws IOException {
        String before = "--before=2026-01-31T09:00:30Z";
        Path withdrawal = withdraw(newSnapshot);
        assertHas(run(0, "prune", "--history=a", before, "--yes"),
                "keeps the moments from " + history.moment(5));
        final Path older = withdraw(oldSnapshot);
        assertHas(run(1, "prune", "--history=a", before, "--yes"), "that is not withdrawn");
        Files.delete(withdrawal);
        run(0, "prune", "--history=a", before, "--yes");
        assertFalse(Files.exists(older), "a withdrawal goes with its snapshot");
    }

    /// An earlier release deletes a snapshot without its withdrawal.
    @Test
    void aWithdrawalWithoutItsSnapshotMeansNothing() throws IOException {
        withdraw(newSnapshot);
        Files.delete(newSnapshot);
        assertFalse(run(0, "verify").contains("withdrawn"));
        assertFalse(assertRestores(history, 40).contains("withdrawn"));
    }

    /// Writes the first piece of a history that follows entry 40 of history a, when the clock of
    /// the leader has been set back. Its id is therefore the lower one.
    private HistoryFixture afterClockStep(long stepMs, HistoryLineage.Kind kind)
            throws IOException {
        long beginMs = BEGIN_MS - stepMs;
        var next = new HistoryFixture(history.directory(), "0", beginMs,
                new WriterNotes(new HistoryLineage(kind, "a", 40, beginMs),
                        Optional.empty(), 0, 0));
        next.writeLog(41, 40);
        return next;
    }

    @ParameterizedTest
    @CsvSource({"7200000, GAP", "20000, GAP", "7200000, RESTORED", "7200000, FORCED"})
    void theRecordedSuccessionOutranksTheClocks(long stepMs, HistoryLineage.Kind kind)
            throws IOException {
        var founded = new WriterNotes(
                new HistoryLineage(HistoryLineage.Kind.FOUNDED, "", 0, BEGIN_MS),
                Optional.empty(), 0, 0);
        new HistoryFixture(history.directory(), "a", BEGIN_MS, founded).writeLog(36, 40);
        HistoryFixture next = afterClockStep(stepMs, kind);
        assertHas(restoreFile(1), "snapshot of history 0 is missing", "--history a --to-index 40");
        assertHas(run(1, "verify"), "cannot be restored");
        next.writeSnapshot(40);
        next.writeLog(41, 50);

        assertFalse(assertRestores(next, 50).contains("warning"));
        assertRestores(history, 7, "--to-time=2026-01-31T09:00:07Z");
        assertTrue(run(0, "list").startsWith("history a"));
        assertFalse(run(0, "prune", "--history=a").contains("warning"));
        assertHas(run(0, "prune", "--history=0"), "no later history can be restored");
    }

    /// The backup does not record which of the two leaders' clocks was right.
    @Test
    void aTimeThatAHistoryAndItsSuccessorBothHaveIsAmbiguous() throws IOException {
        HistoryFixture next = afterClockStep(20_000, HistoryLineage.Kind.GAP);
        next.writeSnapshot(40);
        next.writeLog(41, 70);
        assertHas(restoreFile(1, "--to-time=2026-01-31T09:00:40Z"), "several histories");
        assertRestores(next, 61, "--to-time=2026-01-31T09:00:41Z");
    }

    @ParameterizedTest
    @CsvSource({"GAP", "RESTORED"})
    void theClocksDecideIfAHistoryGoesOnBesideItsSuccessor(HistoryLineage.Kind kind)
            throws IOException {
        HistoryFixture next = afterClockStep(20_000, kind);
        next.writeSnapshot(40);
        next.writeLog(41, 50);
        history.writeLog(41, 41);
        assertHas(restoreFile(1), "several histories");
    }

    private String restoreOnce(int exitCode, String directory, String... flags) {
        return run(exitCode, "restore", Stream.concat(Stream.of(flags),
                Stream.of("--once", "--data-dir=" + temp.resolve(directory)))
                .toArray(String[]::new));
    }

    @Test
    void onceRepeatsAnInterruptedRestoreAndThenKeepsTheData() throws IOException {
        Files.createDirectories(DataDirectory.restoring(temp.resolve("data")).resolve("member"));
        assertHas(restoreOnce(0, "data", "--to-index=30"), "restored index 30");
        Files.move(history.directory(), temp.resolve("away"));
        assertHas(restoreOnce(0, "data", "--to-index=30"), "nothing is restored");
        assertHas(restoreOnce(1, "data", "--to-index=40", "--initial-cluster-token=other"),
                "has the data of cluster");
        assertEquals(Optional.of(new RestoreMark("a", 30)),
                RestoreMark.read(DiskFiles.INSTANCE, temp.resolve("data")));
    }

    @Test
    void onceFillsNoDirectoryAfterTheNewClusterHasWritten() throws IOException {
        String moment = "--to-time=2026-01-31T09:00:40Z";
        assertHas(restoreOnce(0, "first", moment), "restored index 40");
        long cluster = StoppedMemberState.ids(SalvagedLog.read(WalDirectory.of(DiskFiles.INSTANCE,
                temp.resolve("first/member/wal")))).orElseThrow().getClusterID();
        new HistoryFixture(history.directory(), "b", BEGIN_MS + 60_000, WriterNotes.NONE,
                cluster, 1).writeLog(2, 3);
        assertHas(restoreOnce(0, "late", moment), "has already written history b");
        run(0, "prune", "--history=a", "--yes");
        assertHas(restoreOnce(0, "late", moment), "has already written history b");
        assertEquals(List.of("backup", "first"), names(temp));
    }

    @Test
    void onceRefusesAMomentThatCanMove() throws IOException {
        String next = "--history a --to-index 40";
        assertHas(restoreOnce(1, "data", "--history=a"), next);
        assertHas(restoreOnce(1, "data", "--to-time=2026-01-31T09:00:41Z"), next);
        assertHas(restoreFile(128, "--once", "--to-index=40"), "either");
        assertEquals(List.of("backup"), names(temp));
    }

    @Test
    void refusesWhatItCannotDo() {
        assertHas(restoreFile(1, "--to-revision", "5"), "does not have revision 5");
        assertHas(restoreFile(1, "--to-index", "41"), "does not have index 41");
        assertHas(restoreFile(1, "--to-time", "2026-01-31T09:00:04Z"), "does not have the time");
        assertHas(restoreFile(1, "--history", "x"), "no history x");
        assertHas(restoreFile(1, "--storage-engine", "heap"), "does not store");
        assertHas(restoreFile(128, "--to-time", "2026-01-31T09:00:30"), "a zone");
        assertHas(restoreFile(128, "--to-index=7", "--to-revision=7"), "only one");
        assertHas(restoreFile(128, "--mark-compacted"), "--bump-revision");
        assertHas(restoreFile(128, "--data-dir", temp.resolve("data").toString()), "either");
    }

    static final class Engines implements Providers, StorageProvider {

        @Override
        public StorageProvider storage(String engine, PluginConfig plugins) {
            return engine.equals(IN_MEMORY) ? this : PLUGINS.engine(engine).provider();
        }

        @Override
        public String name() {
            return IN_MEMORY;
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of(Capability.DURABLE);
        }

        @Override
        public StorageEngine open(Path directory, StorageOptions options) {
            return PLUGINS.engine("heap").provider().open(directory, options);
        }

        @Override
        public BackupTarget backupTarget(URI url, Optional<Path> keyFile, PluginConfig plugins) {
            return PLUGINS.backupTarget(url, keyFile);
        }

        @Override
        public ClientProvider client() {
            throw new AssertionError("a backup is read without a member");
        }
    }
}
