package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.RefusedStart;
import kv.server.join.JoinIntentFile.Intent;
import kv.server.join.JoinIntentFile.Step;
import kv.store.file.DiskFiles;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each round has a new [JoinAdmission], as after a crash.
class JoinAdmissionTest {

    private static final Runnable CRASH = () -> {
        throw new IllegalStateException("crash");
    };

    private FakeCluster cluster = new FakeCluster(3);
    private String name = "m9";
    private String url = FakeCluster.url(9);
    private boolean replaces;
    private int maxLearners = 1;
    private boolean replica;
    private long dataBytes = 100 << 20;
    private long quotaBytes = 1_000;
    @TempDir
    Path temp;

    private JoinIntentFile file() {
        return new JoinIntentFile(DiskFiles.INSTANCE, temp.resolve("join.intent"));
    }

    private Optional<ClusterBootstrap> round() {
        return new JoinAdmission(new MemberRow(0, List.of(url), true, name, List.of()), cluster,
                cluster.peers(), file(),
                Optional.of(new ReplacementCheck(cluster.peers(), maxLearners))
                        .filter(check -> replaces),
                limits()).runRound();
    }

    private JoinCapacityCheck limits() {
        return new JoinCapacityCheck(cluster.peers(), dataBytes, quotaBytes, replica,
                MemoryPlan.DEFAULT_WATCHER_PERCENT);
    }

    private void reportCapacity(long voter, long neededMb, long limitMb) {
        cluster.versionFieldsByUrl.put(FakeCluster.url(voter),
                ",'kvdDataNeeded':" + (neededMb << 20) + ",'kvdDataLimit':" + (limitMb << 20));
    }

    private String advice() {
        return assertThrows(RefusedStart.class, this::round).nextStep().orElseThrow();
    }

    private ClusterBootstrap admit() {
        return Stream.generate(this::round).limit(3).flatMap(Optional::stream).findFirst()
                .orElseThrow();
    }

    /// Makes the member under test m1, restarted with an empty disk and `--join-replace`.
    private void loseDisk() {
        name = "m1";
        url = FakeCluster.url(1);
        replaces = true;
        cluster.stop(1);
    }

    private void assertRefused(String reason) {
        String actual = assertThrows(RefusedStart.class, this::round).reason();
        assertTrue(actual.contains(reason), actual);
        assertEquals(List.of(), cluster.changes);
    }

    private void assertWaits(String reason) {
        String actual = assertThrows(JoinObstacle.class, this::round).getMessage();
        assertTrue(actual.contains(reason), actual);
        assertEquals(List.of(), cluster.changes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashAroundTheAdditionLeavesOneLearnerAndTheIntent(boolean added) {
        cluster.beforeChange = added ? () -> { } : CRASH;
        cluster.afterChange = CRASH;
        assertThrows(IllegalStateException.class, this::round);
        assertEquals(Optional.of(new Intent(Step.ADD, FakeCluster.ID, 0)), file().read());
        cluster.beforeChange = () -> { };
        cluster.afterChange = () -> { };

        ClusterBootstrap admitted = admit();

        assertEquals(List.of("add"), cluster.changes);
        assertEquals(new ClusterBootstrap(cluster.members.getLast(), cluster.members,
                FakeCluster.ID, true), admitted);
    }

    @Test
    void theEntryOfAnOperatorIsUsedWithoutAnIntent() {
        cluster.addLearner(List.of(url));

        assertEquals(cluster.members.getLast(), admit().self());
        assertEquals(Optional.empty(), file().read());
    }

    @Test
    void anEntryUnderWhichALostLogHasRunIsNotUsedAgain() {
        cluster.members.add(new MemberRow(7, List.of(url), true, "", List.of()));
        file().write(new Intent(Step.PROMOTE, FakeCluster.ID, 7));

        assertRefused("member 7 has already been bootstrapped");
    }

    @Test
    void theNameAndTheUrlOfOtherMembersAreRefused() {
        replaces = true;
        name = "m1";
        assertRefused("member 1 has the name");
        url = FakeCluster.url(1);
        name = "m9";
        assertRefused("member 1 has the name");
    }

    @Test
    void aJoinThatHasBegunGoesToNoOtherCluster() {
        file().write(new Intent(Step.ADD, 0xc2, 0));

        assertRefused("has begun to join cluster c2, but --join leads to cluster c1");
    }

    @Test
    void nothingIsAddedToAClusterInWhichTheMemberCouldNotRun() {
        cluster.version = "3.8.0";
        assertRefused("incompatible");
        cluster.versionFieldsByUrl.clear();
        assertWaits("no voter answers at its peer URL");
        assertWaits(": connection refused");
    }

    @Test
    void aLostDiskIsRemovedOnceAlthoughEachStepCrashes() {
        loseDisk();
        cluster.afterChange = CRASH;
        assertThrows(IllegalStateException.class, this::round);
        assertEquals(Optional.of(new Intent(Step.REMOVE, FakeCluster.ID, 1)), file().read());
        assertThrows(IllegalStateException.class, this::round);

        assertEquals(0x10, admit().self().id());
        assertEquals(List.of("remove 1", "add"), cluster.changes);
    }

    @Test
    void aDiskThatIsLostDuringTheJoinGetsAnotherId() {
        cluster.members.add(new MemberRow(7, List.of(url), true, "", List.of()));
        replaces = true;

        assertEquals(0x10, admit().self().id());
        assertEquals(List.of("remove 7", "add"), cluster.changes);
    }

    @Test
    void aMemberThatStillAnswersIsNotRemoved() {
        loseDisk();
        cluster.versionFieldsByUrl.put(url, "");

        assertWaits("another process answers");
    }

    @Test
    void nothingIsRemovedUnlessTheOthersAreAQuorum() {
        cluster = new FakeCluster(5);
        loseDisk();
        cluster.stop(2);
        cluster.stop(3);
        assertWaits("do not answer: m2, m3");

        cluster.versionFieldsByUrl.put(FakeCluster.url(3), "");
        assertEquals(0x10, admit().self().id());
    }

    @Test
    void aVoterIsRemovedOnlyIfALearnersPlaceIsFreeOrAJoinerHasIt() {
        loseDisk();
        cluster.addRunningMember(4, true, "");
        assertWaits("these are learners: m4");
        maxLearners = 2;
        cluster.addRunningMember(5, true, ",'kvdJoins':true");
        cluster.stop(5);
        assertWaits("these are learners: m4, m5");

        cluster.versionFieldsByUrl.put(FakeCluster.url(5), ",'kvdJoins':true");
        round();
        assertEquals(List.of("remove 1"), cluster.changes);
    }

    @Test
    void aReplicaNeedsOnlyMemoryForThePresentData() {
        reportCapacity(1, 60, 400);
        cluster.space = new ClusterRoster.DiskUsage(5_000, 9_000);
        replica = true;
        dataBytes = 79 << 20;
        assertRefused("already needs 60 MiB; a replica stops when that memory is full");

        dataBytes = 80 << 20;
        assertEquals(0x10, admit().self().id());
    }

    @Test
    void aVoterIsAddedOnlyWithRoomForTheDataAndIsToldHowMuchThatIs() {
        reportCapacity(2, 150, 400);
        dataBytes = 199 << 20;
        assertRefused("199 MiB of memory for data, and the stored data already needs 150 MiB");

        long memoryBytes = Long.parseLong(advice().split(" ")[2]) << 20;
        dataBytes = new MemoryPlan(memoryBytes, memoryBytes / 2, 2).bytes(MemoryShare.DATA);
        assertTrue(dataBytes < 300 << 20);
        assertEquals(0x10, admit().self().id());
    }

    @Test
    void aFullClusterReplacesAMemberOnlyByOneWithTheSettingsOfTheOthers() {
        loseDisk();
        reportCapacity(2, 101, 100);
        cluster.space = new ClusterRoster.DiskUsage(1_100, 1_000);
        dataBytes = 90 << 20;
        assertRefused("already needs 101 MiB");
        dataBytes = 100 << 20;
        quotaBytes = 999;
        assertRefused("the cluster has 1000");

        quotaBytes = 1_000;
        assertEquals(0x10, admit().self().id());
    }

    @ParameterizedTest
    @CsvSource({"10, 2000, 2000", "10, -1, -1", "900, 0, 1200"})
    void aQuotaMustBeThatOfTheClusterOrElseHoldTheData(long used, long theirs, long needed) {
        cluster.space = new ClusterRoster.DiskUsage(used, theirs);
        assertRefused("its quota of 1000 bytes would limit all members");
        assertTrue(advice().contains("--quota-backend-bytes=" + needed), advice());

        quotaBytes = needed;
        assertEquals(0x10, admit().self().id());
    }

    @Test
    void theEntryOfAnOperatorIsNotUsedWithoutTheChecks() {
        cluster.members.add(new MemberRow(7, List.of(url), true, "", List.of()));
        reportCapacity(1, 150, 400);
        assertRefused("already needs 150 MiB");
        cluster.versionFieldsByUrl.clear();
        assertWaits("no voter answers");
    }

    @Test
    void besideEtcdTheMemoryIsCheckedByTheMembersOwnCount() {
        limits().checkCaughtUp(cluster.members, 75 << 20);
        assertThrows(RefusedStart.class, () -> limits().checkCaughtUp(cluster.members, 76 << 20));

        cluster.versionFieldsByUrl.clear();
        limits().checkCaughtUp(cluster.members, 76 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ADD c1", "PROMOTE c1 x", "\0\0\0"})
    void aDamagedIntentCountsAsNone(String text) throws IOException {
        Files.writeString(file().path(), text);

        assertEquals(Optional.empty(), file().read());
    }
}
