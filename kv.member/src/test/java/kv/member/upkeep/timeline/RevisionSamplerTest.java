package kv.member.upkeep.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.member.consensus.LeaderContact.LastHeard;
import kv.member.loop.Clock;
import kv.store.file.DiskFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each entry of the observed member makes a revision, and time passes in seconds.
class RevisionSamplerTest implements RevisionSampler.SampledMember, Clock {

    @TempDir
    private Path directory;
    private RevisionSampler sampler;
    private long second = 100;
    private long applied = 1;
    private LastHeard heard = new LastHeard(0, 0, 0);
    private CompletableFuture<Void> read;

    @Override
    public long nowNs() {
        return TimeUnit.SECONDS.toNanos(second);
    }

    @Override
    public long unixMs() {
        return TimeUnit.SECONDS.toMillis(second);
    }

    @Override
    public long appliedIndex() {
        return applied;
    }

    @Override
    public long revision() {
        return applied;
    }

    @Override
    public LastHeard lastHeard() {
        return heard;
    }

    @Override
    public CompletableFuture<Void> linearizableRead() {
        read = new CompletableFuture<>();
        return read;
    }

    @BeforeEach
    void startAndJoin() throws IOException {
        Files.createDirectory(directory.resolve("member"));
        start(7);
        join(101, 1);
    }

    private void start(long clusterId) {
        heard = new LastHeard(0, 0, 0);
        sampler = new RevisionSampler(
                this, new RevisionTimelineFile(DiskFiles.INSTANCE, directory, clusterId), this);
        sampler.doWork(nowNs());
    }

    private void join(long at, long period) {
        hear(at, applied, period);
        read.complete(null);
        sampler.doWork(nowNs());
    }

    private void hear(long at, long commit, long period) {
        second = at;
        heard = new LastHeard(nowNs(), commit, period);
        sampler.doWork(nowNs());
    }

    private void apply(long at, long index) {
        second = at;
        applied = index;
        sampler.doWork(nowNs());
    }

    private String lastSpan() {
        return sampler.report().spans().getLast().toString().replace(" ", "");
    }

    @Test
    void knowsNoEarliestTimeOfWhatItFindsAtItsFirstStart() {
        assertEquals("[1,0,100000]", lastSpan());
    }

    @Test
    void datesAChangeAfterALongQuietClosely() {
        hear(500, 1, 1);
        assertEquals(Long.MAX_VALUE, sampler.nextDeadlineNs());
        apply(501, 2);

        assertEquals("[2,500000,501000]", lastSpan());
    }

    @Test
    void countsTheAgeOfARevisionFromItsLatestTimeAlsoAfterARestart() {
        apply(200, 5);
        apply(300, 9);
        sampler.onClose();
        second = 350;
        start(7);

        assertEquals(9, sampler.revisionBefore(Duration.ofSeconds(50)));
        assertEquals(5, sampler.revisionBefore(Duration.ofSeconds(51)));
        assertEquals(0, sampler.revisionBefore(Duration.ofSeconds(251)));
    }

    @Test
    void distrustsMessagesAfterASilenceUntilAReadConfirmsThem() {
        hear(200, 1, 1);
        hear(500, 1, 2);
        hear(501, 1, 2);
        apply(502, 9);
        assertEquals("[9,200000,502000]", lastSpan());

        read.complete(null);
        hear(600, 9, 2);
        apply(601, 10);
        assertEquals("[10,600000,601000]", lastSpan());
    }

    @Test
    void datesEntriesOfABacklogFromWhenItBegan() {
        hear(200, 1, 1);
        hear(201, 50, 1);
        hear(260, 90, 1);
        apply(261, 40);

        assertEquals("[40,200000,261000]", lastSpan());
    }

    @Test
    void keepsTheTimesOfReplayedEntriesAfterACrash() {
        hear(200, 1, 1);
        apply(201, 5);
        second = 900;
        applied = 1;
        start(7);
        apply(901, 5);
        assertEquals("[5,200000,201000]", lastSpan());

        apply(902, 8);
        assertEquals("[8,200000,902000]", lastSpan());
    }

    @Test
    void savesTheLastChangesWhenItStops() {
        apply(102, 2);
        sampler.onClose();
        second = 900;
        start(7);

        assertEquals("[2,101000,102000]", lastSpan());
    }

    @Test
    void forgetsRevisionsThatTheClusterHasLost() {
        apply(200, 50);
        applied = 1;
        start(7);
        join(300, 1);
        apply(305, 2);

        assertEquals("[2,300000,305000]", lastSpan());
    }

    @Test
    void ignoresADamagedFileAndThatOfAnotherCluster() throws IOException {
        second = 300;
        start(8);
        assertEquals("[1,0,300000]", lastSpan());

        Files.writeString(directory.resolve("member/revision.times"), "damaged");
        second = 400;
        start(8);
        assertEquals("[1,0,400000]", lastSpan());
    }
}
