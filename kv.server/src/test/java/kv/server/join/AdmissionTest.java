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
import kv.server.join.IntentFile.Intent;
import kv.server.join.IntentFile.Step;
import kv.store.file.DiskFiles;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each round has a new [Admission], as after a crash.
class AdmissionTest {

    private static final Runnable CRASH = () -> {
        throw new IllegalStateException("crash");
    };

    private FakeCluster cluster = new FakeCluster(3);
    private String name = "m9";
    private String url = FakeCluster.url(9);
    @TempDir
    Path temp;

    private IntentFile file() {
        return new IntentFile(DiskFiles.INSTANCE, temp.resolve("join.intent"));
    }

    private Optional<ClusterBootstrap> round() {
        return new Admission(new MemberRow(0, List.of(url), true, name, List.of()), cluster,
                cluster.peers(), file()).round();
    }

    private ClusterBootstrap admit() {
        return Stream.generate(this::round).limit(3).flatMap(Optional::stream).findFirst()
                .orElseThrow();
    }

    private void assertRefused(String reason) {
        String actual = assertThrows(RefusedStart.class, this::round).reason();
        assertTrue(actual.contains(reason), actual);
        assertEquals(List.of(), cluster.changes);
    }

    private void assertWaits(String reason) {
        String actual = assertThrows(Obstacle.class, this::round).getMessage();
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
        name = "m1";
        assertRefused("member 1 has the name");
        url = FakeCluster.url(1);
        assertRefused("member 1 has already been bootstrapped");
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
        cluster.running.clear();
        assertWaits("no voter answers at its peer URL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ADD c1", "PROMOTE c1 x", "\0\0\0"})
    void aDamagedIntentCountsAsNone(String text) throws IOException {
        Files.writeString(file().path(), text);

        assertEquals(Optional.empty(), file().read());
    }
}
