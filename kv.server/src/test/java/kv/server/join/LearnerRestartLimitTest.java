package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import kv.member.cluster.RemovedMember;
import kv.member.config.RefusedStart;
import kv.member.loop.Clock;
import kv.server.join.LearnerRestartLimit.Phase;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A limit that is not closed stands for a killed process.
class LearnerRestartLimitTest implements Clock {

    @TempDir
    Path directory;
    private Duration time = Duration.ofDays(1);
    private long memoryBytes = 256 << 20;
    private Runnable poll;

    @Override
    public long nowNs() {
        return time.toNanos();
    }

    @Override
    public long unixMs() {
        return time.toMillis();
    }

    @Override
    public void after(long delayMs, Runnable task) {
        poll = task;
    }

    @BeforeEach
    void failFourTimes() throws IOException {
        Files.createDirectory(directory.resolve("member"));
        for (int i = 0; i < 4; i++) {
            start(Phase.CATCHING_UP);
        }
    }

    private LearnerRestartLimit start(Phase reached) {
        var limit = new LearnerRestartLimit(DiskFiles.INSTANCE, directory, memoryBytes, this);
        try {
            limit.onRestart();
        } catch (RefusedStart refusal) {
            limit.close();
            throw refusal;
        }
        limit.watch(() -> reached);
        return limit;
    }

    private void assertRefused() {
        var refusal = assertThrows(RefusedStart.class, () -> start(Phase.UNLISTED));
        assertTrue(refusal.nextStep().orElseThrow().contains("if it was promoted"));
    }

    @ParameterizedTest
    @EnumSource(names = {"UNLISTED", "CATCHING_UP", "SERVING_AFTER_SNAPSHOT"})
    void afterFiveFailuresAStartNeedsTimeOrMoreMemory(Phase reached) {
        start(reached);
        assertRefused();
        time = time.plusMinutes(29);
        assertRefused();
        time = time.plusMinutes(1);
        start(reached);
        assertRefused();
        memoryBytes *= 2;
        start(reached);
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVING", "VOTING"})
    void killsOfAServingLearnerOrOfAVoterDoNotCount(Phase reached) {
        for (int i = 0; i < 6; i++) {
            start(reached);
        }
        assertEquals(
                reached == Phase.SERVING, Files.exists(DataDirectory.learnerStarts(directory)));
    }

    @Test
    void tenMinutesOfServiceAfterASnapshotAreASuccess() {
        start(Phase.SERVING_AFTER_SNAPSHOT);
        time = time.plusMinutes(10);
        poll.run();
        start(Phase.UNLISTED);
    }

    @Test
    void anOrderlyStopIsASuccess() {
        start(Phase.CATCHING_UP).close();
        start(Phase.UNLISTED);
    }

    @Test
    void aRemovalIsNoFailure() {
        start(Phase.CATCHING_UP).onFailure(new RemovedMember());
        start(Phase.UNLISTED);
    }

    @Test
    void aFullDiskBecomesARefusalOnlyAtALearner() throws IOException {
        var full = BrokenStore.syncing(directory, new IOException("No space left on device"));
        try (LearnerRestartLimit limit = start(Phase.CATCHING_UP)) {
            assertInstanceOf(RefusedStart.class, limit.onFailure(full));
        }
        assertRefused();

        Files.writeString(DataDirectory.learnerStarts(directory), "damaged");
        assertSame(full, start(Phase.VOTING).onFailure(full));
    }
}
