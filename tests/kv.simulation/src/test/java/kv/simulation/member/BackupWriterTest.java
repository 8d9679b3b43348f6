package kv.simulation.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.simulation.backup.BackupRestorer;
import kv.simulation.backup.MapTarget;
import kv.simulation.member.BackedUpMember.Request;
import kv.store.engine.CompactionDigest;
import kv.store.mvcc.ReadView;
import kv.store.wal.EncodedEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// One member writes a continuous backup, through restarts, outages and long times.
class BackupWriterTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final MapTarget stored = new MapTarget(new TreeMap<>());
    private final BackupArchive archive = new BackupArchive(stored);

    private BackedUpMember start(Duration clock, String... flags) throws Exception {
        BackedUpMember member = new BackedUpMember(stored, clock, flags);
        member.put(2, 10);
        member.awaitBackup();
        return member;
    }

    private BackupHistory onlyHistory() throws IOException {
        assertEquals(1, archive.histories().size());
        return archive.histories().getFirst();
    }

    private ReadView restore(BackupHistory history) throws IOException {
        return BackupRestorer.view(archive, history, history.snapshots().getFirst(),
                Long.MAX_VALUE);
    }

    @Test
    void continuesItsHistoryAfterACrash() throws Exception {
        BackedUpMember member = start(HOUR);
        member.targetUnreachable = true;
        member.put(3, 10);
        member.world.loseAndRestorePower();
        member.targetUnreachable = false;
        member.start();
        member.awaitBackup();

        assertEquals(1, onlyHistory().snapshots().size());
        assertEquals(5, restore(onlyHistory()).keyCount());
    }

    /// The second cluster has the same ids, indexes, terms and commands, as after a restore; only
    /// its start differs.
    @Test
    void anotherClusterWithTheSameIdBeginsItsOwnHistory() throws Exception {
        start(HOUR);
        final Map<String, byte[]> before = Map.copyOf(stored.objects());

        BackedUpMember other = start(HOUR.multipliedBy(2));

        assertEquals(2, archive.histories().size());
        assertEquals(1, other.writer.metrics().gapCount());
        assertTrue(stored.objects().entrySet().containsAll(before.entrySet()));
        assertEquals(before.size(), archive.histories().getFirst().pieces().count());
    }

    @Test
    void aForcedClusterBeginsItsOwnHistory() throws Exception {
        BackedUpMember member = start(HOUR, "--force-new-cluster");
        member.world.loseAndRestorePower();
        member.start();
        member.awaitBackup();

        assertEquals(2, archive.histories().size());
        assertEquals(0, member.writer.metrics().gapCount());
    }

    @Test
    void beginsAnotherHistoryIfItCannotReadTheEnd() throws Exception {
        BackedUpMember member = start(HOUR);
        stored.objects().replaceAll((_, _) -> new byte[100]);
        member.world.loseAndRestorePower();
        member.start();
        member.awaitBackup();

        assertEquals(2, restore(archive.histories().get(1)).keyCount());
    }

    @Test
    void catchesUpAfterHoursWithoutATargetAndTellsTheAge() throws Exception {
        BackedUpMember member = start(HOUR);
        member.targetUnreachable = true;
        member.put(80, 1000);
        member.advanceTime(HOUR.multipliedBy(5));
        assertEquals(5, Duration.ofMillis(member.writer.metrics().ageMs()).toHours());
        assertEquals("no route", member.writer.metrics().report().error());

        member.targetUnreachable = false;
        member.awaitBackup();
        member.advanceTime(Duration.ofMinutes(1));

        assertEquals(82, restore(onlyHistory()).keyCount());
        assertEquals(0, member.writer.metrics().ageMs());
        assertEquals("", member.writer.metrics().report().error());
    }

    private static void electAgain(BackedUpMember member) throws Exception {
        member.world.loseAndRestorePower();
        member.start();
        member.advanceTime(Duration.ZERO);
    }

    @Test
    void aNewLeaderDoesNotKnowTheAgeUntilItHasReadTheTarget() throws Exception {
        BackedUpMember member = start(HOUR);
        member.targetUnreachable = true;
        member.put(1, 10);
        member.advanceTime(HOUR.multipliedBy(5));
        electAgain(member);
        assertTrue(member.writer.metrics().report().ageUnknown());
        assertEquals(Double.POSITIVE_INFINITY, member.writer.metrics().ageSeconds());

        member.targetUnreachable = false;
        member.refusedNames = _ -> true;
        member.advanceTime(Duration.ofMinutes(1));
        assertEquals(5, (int) member.writer.metrics().ageSeconds() / HOUR.toSeconds());
    }

    @Test
    void withoutASnapshotTheAgeGoesOnThroughElections() throws Exception {
        BackedUpMember member = new BackedUpMember(stored, HOUR);
        member.refusedNames = name -> name.endsWith(".db.lz4");
        member.advanceTime(Duration.ZERO);
        member.advanceTime(HOUR.multipliedBy(5));
        electAgain(member);

        assertEquals(5, Duration.ofMillis(member.writer.metrics().ageMs()).toHours());
    }

    @Test
    void afterAGapTheAgeIsThatOfTheEarlierHistory() throws Exception {
        BackedUpMember member = start(HOUR);
        member.targetUnreachable = true;
        member.put(100, 4000);
        member.advanceTime(HOUR.multipliedBy(5));
        member.targetUnreachable = false;
        member.refusedNames = name -> name.endsWith(".db.lz4");
        for (int election = 0; election < 2; election++) {
            electAgain(member);
            assertEquals(2, archive.histories().size());
            assertEquals(5, Duration.ofMillis(member.writer.metrics().ageMs()).toHours());
        }
    }

    @Test
    void aLeaderWithDifferentDataStoresNoSnapshotAndDeletesNone() throws Exception {
        BackedUpMember member = start(HOUR, "--backup-snapshot-interval=30m",
                "--backup-retention=30m", "--max-learners=2");
        member.addLearner("http://127.0.0.1:1");
        member.addLearner("http://127.0.0.1:2");
        member.advanceTime(Duration.ZERO);
        member.advanceTime(HOUR);
        final List<BackupPiece> good = onlyHistory().snapshots();
        assertEquals(2, good.size());
        CompactionDigest own = member.compact();
        member.digestsOfOthers = List.of(
                new CompactionDigest(own.value() + 1, own.compactRevision(), own.revision()));

        member.put(1, 10);
        member.advanceTime(HOUR);
        member.advanceTime(HOUR);
        assertEquals(good, onlyHistory().snapshots());
        assertEquals(3, restore(onlyHistory()).keyCount(), "the log goes on");
        assertTrue(member.writer.metrics().report().differs());

        member.digestsOfOthers = List.of(own);
        member.advanceTime(HOUR);
        assertEquals(member.revision(), onlyHistory().snapshots().getLast().revision());
        assertFalse(member.writer.metrics().report().differs());
    }

    @Test
    void doesNotKeepTheLogForEverAndClosesTheGapWithASnapshot() throws Exception {
        BackedUpMember member = start(HOUR);
        member.targetUnreachable = true;
        member.put(100, 4000);
        member.advanceTime(Duration.ZERO);
        assertTrue(member.world.member().state().recoveredLog().wal().sizeBytes() < 250_000);

        member.targetUnreachable = false;
        member.awaitBackup();

        assertEquals(1, member.writer.metrics().gapCount());
        assertEquals(2, restore(archive.histories().get(0)).keyCount());
        assertEquals(102, restore(archive.histories().get(1)).keyCount());
    }

    @Test
    void theLogIsStoredWhileASnapshotTakesLong() throws Exception {
        BackedUpMember member = start(HOUR, "--backup-snapshot-interval=30m");
        member.put(1, 10);
        member.duringSnapshot = () -> {
            member.put(5, 10);
            member.awaitBackup();
        };
        member.advanceTime(HOUR);

        assertEquals(4, onlyHistory().snapshots().get(1).revision());
        assertEquals(9, onlyHistory().spans().getLast().to().revision());
    }

    @Test
    void anIdleClusterStoresOnePieceAnHourAndStaysCurrent() throws Exception {
        BackedUpMember member = start(HOUR, "--backup-snapshot-interval=1h");
        member.advanceTime(HOUR.multipliedBy(4));
        int before = stored.objects().size();

        for (int i = 0; i < 6; i++) {
            member.advanceTime(HOUR.dividedBy(2));
        }

        assertEquals(before + 3, stored.objects().size());
        assertEquals(0, member.writer.metrics().ageMs());
    }

    @Test
    void showsSoonAndBeforeAStopThatTheClusterWasIdle() throws Exception {
        BackedUpMember member = start(HOUR);
        long writtenMs = endMs();
        member.advanceTime(Duration.ofMinutes(1));
        member.await(() -> endMs() >= writtenMs + 48_000);

        member.advanceTime(HOUR.multipliedBy(5));
        member.advanceTime(Duration.ofSeconds(1));
        final long shownMs = endMs();
        var flush = member.writer.flush();
        member.await(flush::isDone);
        assertTrue(flush.join() && endMs() >= shownMs + 1000);
    }

    private long endMs() {
        return stored.objects().keySet().stream().flatMap(name -> BackupPiece.parse(name).stream())
                .mapToLong(BackupPiece::timeMs).max().orElseThrow();
    }

    @Test
    void startsAgainWhenTheTargetWasEmptied() throws Exception {
        BackedUpMember member = start(HOUR);
        member.advanceTime(Duration.ZERO);
        stored.objects().clear();
        member.advanceTime(Duration.ofMinutes(10));
        member.await(() -> member.writer.metrics().gapCount() == 1);
        member.awaitBackup();

        assertEquals(2, restore(archive.histories().getLast()).keyCount());
    }

    /// Pieces vanish, as when they go to the mount point of a volume that is unmounted for a while.
    @Test
    void noticesLostPiecesAndClosesTheGapWithASnapshot() throws Exception {
        BackedUpMember member = start(HOUR);
        member.advanceTime(Duration.ZERO);
        final Map<String, byte[]> before = Map.copyOf(stored.objects());
        member.put(2, 10);
        member.awaitBackup();
        stored.objects().keySet().retainAll(before.keySet());
        member.put(2, 10);
        member.awaitBackup();
        member.advanceTime(Duration.ofMinutes(10));
        member.advanceTime(Duration.ofMinutes(10));

        assertEquals(member.revision(), onlyHistory().spans().getLast().to().revision());
        assertEquals(member.revision(), member.writer.metrics().revision());
        assertEquals(1, member.writer.metrics().gapCount());
    }

    @Test
    void aFullTargetStillLosesWhatHasExpired() throws Exception {
        BackedUpMember member =
                start(HOUR, "--backup-snapshot-interval=30m", "--backup-retention=30m");
        member.put(1, 10);
        member.advanceTime(HOUR);
        assertEquals(2, onlyHistory().snapshots().size());

        member.refusedNames = _ -> true;
        member.put(1, 10);
        member.advanceTime(HOUR);

        assertEquals(1, onlyHistory().snapshots().size());
        assertEquals(3, restore(onlyHistory()).keyCount());
    }

    @Test
    void aFlushStoresAtOnceAndEndsAtAFailure() throws Exception {
        BackedUpMember member = start(HOUR, "--backup-max-lag=20m");
        member.put(2, 10);
        member.advanceTime(Duration.ZERO);
        member.put(1, 10);
        member.advanceTime(Duration.ZERO);
        assertTrue(member.writer.metrics().revision() < member.revision());
        long startNs = member.world.nowNs();

        CompletableFuture<Boolean> flushed = member.writer.flush();
        member.await(flushed::isDone);
        assertTrue(member.world.nowNs() - startNs < Duration.ofMinutes(1).toNanos());
        assertEquals(5, restore(onlyHistory()).keyCount());

        member.targetUnreachable = true;
        member.put(1, 10);
        CompletableFuture<Boolean> failed = member.writer.flush();
        member.await(failed::isDone);
        assertEquals(List.of(true, false), List.of(flushed.join(), failed.join()));
    }

    @Test
    void usersAreRestoredButTokensAreNotStored() throws Exception {
        BackedUpMember member = start(HOUR);
        member.users.add();
        String token = member.users.logIn("ann").split("\\.")[0];
        member.advanceTime(Duration.ZERO);

        for (BackupPiece piece : onlyHistory().logs()) {
            for (EncodedEntry entry : archive.readLog(piece).entries()) {
                assertFalse(new String(entry.content(), ISO_8859_1).contains(token));
            }
        }
        ReadView running = member.world.member().state().store().view();
        ReadView restored = restore(onlyHistory());
        assertEquals(running.appliedIndex(), restored.appliedIndex());
        assertEquals(running.users().revision(), restored.users().revision());
        assertEquals(running.users().account("ann").orElseThrow().roles(),
                restored.users().account("ann").orElseThrow().roles());
    }

    /// Checks what a step of the backup costs if it keeps failing.
    @Nested
    class Retries {

        private static final Duration TRANSFER_TIME = Duration.ofSeconds(50);
        private static final Duration ROUND = Duration.ofMinutes(10);

        private BackedUpMember member;
        private int downloads;
        private int uploads;

        /// Stores two snapshots. The first one expires an hour later.
        @BeforeEach
        void start() throws Exception {
            member = new BackedUpMember(stored, Duration.ofHours(1), "--backup-retention=1h",
                    "--max-learners=2");
            member.awaitBackup();
            orderSnapshot();
            member.advanceTime(ROUND);
        }

        /// Lets the member see the end of a transfer before the clock jumps again.
        private void advance(Duration time) {
            member.advanceTime(time);
            member.advanceTime(Duration.ZERO);
        }

        private void orderSnapshot() {
            member.put(1, 10);
            member.writer.requestSnapshot();
            advance(Duration.ofMinutes(1));
        }

        private static boolean isSnapshot(String name) {
            return name.endsWith(".db.lz4");
        }

        /// Fails some requests. The transfer of a snapshot takes its time, and fails at its end.
        private void deny(Request denied, Predicate<String> names) {
            member.beforeRequest = (request, name) -> {
                if (isSnapshot(name) && request != Request.DELETE) {
                    downloads += request == Request.READ ? 1 : 0;
                    uploads += request == Request.WRITE ? 1 : 0;
                    member.world.rest(TRANSFER_TIME.toNanos());
                }
                if (request == denied && names.test(name)) {
                    throw new IOException("denied");
                }
            };
        }

        private void repairTarget() {
            member.beforeRequest = (_, _) -> { };
        }

        private void runSixHours() {
            for (int round = 0; round < 36; round++) {
                advance(ROUND);
            }
        }

        private List<String> snapshots() {
            return stored.objects().keySet().stream().filter(Retries::isSnapshot).toList();
        }

        private void assertErrors(String ofBackup, String ofCleanUp) {
            assertEquals(ofBackup, member.writer.metrics().report().error());
            assertEquals(ofCleanUp, member.writer.metrics().report().cleanUpError());
        }

        /// The pause doubles seven times, and then lasts 107 minutes.
        private static void assertFewAttempts(int attempts) {
            assertTrue(attempts >= 8 && attempts <= 11, attempts + " attempts");
        }

        @Test
        void deniedDeletionsCostNoDownloadAndLeaveTheBackupCurrent() {
            deny(Request.DELETE, _ -> true);
            runSixHours();

            assertEquals(0, downloads);
            assertErrors("", "denied");
            assertEquals(0, member.writer.metrics().failureCount());
            assertEquals(0, member.writer.metrics().ageMs());

            repairTarget();
            member.advanceTime(ROUND);
            assertErrors("", "");
            assertEquals(1, snapshots().size());
        }

        @Test
        void lockedObjectsCostFewDownloadsAndAnEarlierDownloadPermitsNoDeletion() {
            deny(Request.DELETE, stored.objects()::containsKey);
            runSixHours();
            assertFewAttempts(downloads);
            assertErrors("", "denied");

            final String oldest = snapshots().getFirst();
            stored.objects().put(snapshots().getLast(), new byte[99]);
            repairTarget();
            orderSnapshot();
            assertErrors("", "");
            assertEquals(oldest, snapshots().getFirst());
        }

        @Test
        void aFailingUploadPausesUntilAnOrderWhileTheCleanUpGoesOn() {
            deny(Request.WRITE, Retries::isSnapshot);
            orderSnapshot();
            runSixHours();
            assertFewAttempts(uploads);
            assertErrors("denied", "");
            assertEquals(1, snapshots().size());

            repairTarget();
            orderSnapshot();
            assertErrors("", "");
        }

        @Test
        void aFailingReadOfANewSnapshotPausesAndRepeatsNoUpload() {
            deny(Request.READ, Retries::isSnapshot);
            orderSnapshot();
            runSixHours();
            assertEquals(1, uploads);
            assertFewAttempts(downloads);

            repairTarget();
            orderSnapshot();
            assertErrors("", "");
        }

        @Test
        void anOrderedSnapshotIsNotUploadedAgainOnceItCanBeRead() {
            deny(Request.READ, name -> isSnapshot(name) && downloads == 1);
            orderSnapshot();
            runSixHours();

            assertErrors("", "");
            assertEquals(1, uploads);
        }

        @Test
        void anOrderDuringAnUploadGetsASnapshotOfItsOwn() {
            deny(Request.DELETE, _ -> false);
            member.duringSnapshot = () -> {
                if (uploads == 0) {
                    member.writer.requestSnapshot();
                }
            };
            orderSnapshot();
            advance(ROUND);

            assertEquals(2, uploads);
        }

        @Test
        void aFailingPeriodicReadPauses() {
            member.advanceTime(Duration.ofHours(2));
            deny(Request.READ, Retries::isSnapshot);
            advance(Duration.ofHours(10));
            runSixHours();

            assertFewAttempts(downloads);
            assertErrors("denied", "");
        }

        @Test
        void aFailingListingCostsNoDownload() {
            deny(Request.LIST, _ -> true);
            member.advanceTime(Duration.ofHours(12));

            assertEquals(0, downloads);
            assertErrors("denied", "");
        }

        /// Adds two members, and returns a task that gives them other data than this member has.
        private Runnable prepareDifference() throws Exception {
            member.addLearner("http://127.0.0.1:1");
            member.addLearner("http://127.0.0.1:2");
            CompactionDigest own = member.compact();
            return () -> member.digestsOfOthers = List.of(
                    new CompactionDigest(own.value() + 1, own.compactRevision(), own.revision()));
        }

        @Test
        void aDifferenceThatAppearsDuringAnUploadPreventsTheDeletions() throws Exception {
            member.duringSnapshot = prepareDifference();
            member.advanceTime(Duration.ofDays(1));

            assertEquals(3, snapshots().size());
        }

        @Test
        void theMembersAreComparedAlthoughTheNewestSnapshotCannotBeRead() throws Exception {
            Runnable differ = prepareDifference();
            deny(Request.READ, Retries::isSnapshot);
            orderSnapshot();
            member.advanceTime(ROUND);
            differ.run();
            member.advanceTime(ROUND);
            member.advanceTime(ROUND);

            assertTrue(member.writer.metrics().report().differs());
        }
    }
}
