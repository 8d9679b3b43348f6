package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import kv.simulation.backup.MapTarget;
import kv.simulation.member.BackedUpMember.Request;
import kv.store.engine.CompactionDigest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Checks what a step of the backup costs if it keeps failing.
class BackupRetryTest {

    private static final Duration TRANSFER_TIME = Duration.ofSeconds(50);
    private static final Duration ROUND = Duration.ofMinutes(10);

    private final MapTarget stored = new MapTarget(new TreeMap<>());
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

    /// Lets the member see the end of a transfer, so that the next jump does not count as its time.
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
        return stored.objects().keySet().stream().filter(BackupRetryTest::isSnapshot).toList();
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
        deny(Request.WRITE, BackupRetryTest::isSnapshot);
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
        deny(Request.READ, BackupRetryTest::isSnapshot);
        orderSnapshot();
        runSixHours();
        assertEquals(1, uploads);
        assertFewAttempts(downloads);

        repairTarget();
        orderSnapshot();
        assertErrors("", "");
    }

    @Test
    void aFailingPeriodicReadPauses() {
        member.advanceTime(Duration.ofHours(2));
        deny(Request.READ, BackupRetryTest::isSnapshot);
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
        deny(Request.READ, BackupRetryTest::isSnapshot);
        orderSnapshot();
        member.advanceTime(ROUND);
        differ.run();
        member.advanceTime(ROUND);
        member.advanceTime(ROUND);

        assertTrue(member.writer.metrics().report().differs());
    }
}
