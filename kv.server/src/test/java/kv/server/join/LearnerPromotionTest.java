package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import kv.member.cluster.peer.RemoteCluster.Described;
import kv.member.cluster.version.MemberRoom;
import kv.member.cluster.version.ReportedProgram.Capacity;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnerPromotionTest {

    private record Self(long id, long clusterId, long appliedIndex, boolean caughtUp, boolean votes,
            MemberRoom room) implements LearnerPromotion.Learner {

        Self(long id, long clusterId, long appliedIndex, boolean caughtUp, boolean votes) {
            this(id, clusterId, appliedIndex, caughtUp, votes,
                    new MemberRoom(new Capacity(100, 90), new Capacity(-1, 500)));
        }
    }

    private static final Self READY = new Self(9, FakeCluster.ID, 100, true, false);

    private FakeCluster cluster = withLearner(3);
    private List<Long> reachedBy = List.of(1L);

    private static FakeCluster withLearner(int voters) {
        var cluster = new FakeCluster(voters);
        cluster.addRunningMember(9, true, "");
        return cluster;
    }

    private boolean round(Self self) {
        return new LearnerPromotion(self, cluster, cluster.peers(), reachedBy::contains).runRound();
    }

    private String obstacle(Self self) {
        String reason = assertThrows(JoinObstacle.class, () -> round(self)).getMessage();
        assertEquals(List.of(), cluster.changes);
        return reason;
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "3, 0", "4, 1", "5, 1"})
    void aLearnerIsPromotedOnceIfTheOthersAreTheNewQuorum(int voters, int down) {
        cluster = withLearner(voters);
        LongStream.rangeClosed(1, down).forEach(cluster::stop);

        assertFalse(round(READY));
        assertTrue(round(READY));
        assertEquals(List.of("promote 9"), cluster.changes);
    }

    @ParameterizedTest
    @CsvSource({"3, 1, m1", "5, 2, 'm1, m2'"})
    void aLearnerWaitsIfTheNewQuorumWouldDependOnIt(int voters, int down, String silent) {
        cluster = withLearner(voters);
        LongStream.rangeClosed(1, down).forEach(cluster::stop);

        assertTrue(obstacle(READY).endsWith("do not answer: " + silent));
    }

    @Test
    void aLearnerWaitsUntilTheLeaderHasReachedIt() {
        reachedBy = List.of(2L, 3L);

        assertEquals("the leader m1 has not reached this member at [http://m9:2380]",
                obstacle(READY));
    }

    @Test
    void aLearnerThatIsBehindReportsItsProgress() {
        assertEquals("catching up: entry 40 of 100 is applied",
                obstacle(new Self(9, FakeCluster.ID, 40, false, false)));
    }

    @Test
    void nothingIsPromotedInAnotherClusterOrAfterARemoval() {
        assertTrue(obstacle(new Self(9, 0xc2, 100, true, false)).contains("does not have"));
        assertTrue(obstacle(new Self(8, FakeCluster.ID, 100, true, false)).contains("does not"));
    }

    @Test
    void aMemberThatKnowsItsVoteAsksForNothing() {
        assertTrue(round(new Self(9, FakeCluster.ID, 100, true, true)));
        assertEquals(List.of(), cluster.changes);
    }

    private static MemberRow voter(long id, String... peerUrls) {
        return new MemberRow(id, List.of(peerUrls), false, "m" + id, List.of());
    }

    private void answerAt(String url, long clusterId, MemberRow... members) {
        cluster.versionFieldsByUrl.put(url, "");
        cluster.clustersByUrl.put(url, new Described(clusterId, List.of(members)));
    }

    @Test
    void aLearnerOfACopyWaitsWhileAnyPeerUrlLeadsToTheOriginal() {
        cluster = withLearner(1);
        cluster.members.set(0, voter(1, FakeCluster.url(1), "http://original"));
        answerAt("http://original", FakeCluster.ID, cluster.members.getFirst());
        assertEquals("the peer URL http://original of the voter m1 answers for a cluster that lacks"
                + " this member", obstacle(READY));

        cluster.members.set(0, voter(1, FakeCluster.url(1)));
        round(READY);
        assertEquals(List.of("promote 9"), cluster.changes);
    }

    @Test
    void aFollowerOfTheOriginalClusterIsNotTakenForOneThatLags() {
        answerAt(FakeCluster.url(3), FakeCluster.ID, voter(1, "http://original1"),
                voter(2, "http://original2"), cluster.members.get(2));
        assertTrue(obstacle(READY).contains("of the voter m3"));
    }

    @Test
    void aLearnerWaitsIfAClusterWithAnotherIdHasAVotersAddress() {
        answerAt(FakeCluster.url(3), 0xc2, cluster.members.toArray(MemberRow[]::new));
        assertTrue(obstacle(READY).contains("of the voter m3"));
    }

    @Test
    void aVoterThatLagsDoesNotDelayThePromotion() {
        answerAt(FakeCluster.url(3), FakeCluster.ID,
                cluster.list().voters().toArray(MemberRow[]::new));
        round(READY);
        assertEquals(List.of("promote 9"), cluster.changes);
    }

    @ParameterizedTest
    @CsvSource({"91, 1, --memory-limit", "1, 91, --quota-backend-bytes"})
    void aFullLearnerVotesOnlyBesideAFullVoterOfItsSize(long memory, long quota, String flag) {
        var full = new Self(9, FakeCluster.ID, 100, true, false,
                new MemberRoom(new Capacity(100, memory), new Capacity(100, quota)));
        String room = ",'kvdDataNeeded':%d,'kvdQuotaUsed':%<d,'kvdDataLimit':%d,'kvdQuota':%d";
        assertTrue(obstacle(full).contains(flag));
        cluster.versionFieldsByUrl.put(FakeCluster.url(1), room.formatted(190, 200, -1));
        cluster.versionFieldsByUrl.put(FakeCluster.url(2), room.formatted(50, 100, 100));
        assertTrue(obstacle(full).contains(flag));

        cluster.versionFieldsByUrl.put(FakeCluster.url(2), room.formatted(85, 102, 100));
        round(full);
        assertEquals(List.of("promote 9"), cluster.changes);
    }

    @Test
    void aLearnerWithTheQuotaOfAFullEtcdIsPromoted() {
        cluster.space = new ClusterRoster.DiskUsage(95, 100);
        round(new Self(9, FakeCluster.ID, 100, true, false,
                new MemberRoom(new Capacity(100, 1), new Capacity(100, 95))));
        assertEquals(List.of("promote 9"), cluster.changes);
    }
}
