package kv.simulation.cluster;

import static kv.simulation.cluster.ClusterBesideEtcd.backupOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import kv.api.report.EtcdAgreement;
import kv.api.report.IntegrityReport;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A replica compares its hash with those of voters that run etcd.
class EtcdComparisonTest {

    private static final String OFTEN = "--corrupt-check-time=2s";

    private ClusterBesideEtcd cluster;
    private Machine replica;

    private void start(String... flags) {
        cluster = new ClusterBesideEtcd(1, flags);
        replica = cluster.first;
        cluster.join(replica);
        cluster.putAndAwaitBackup();
    }

    private IntegrityReport report() {
        return replica.running().member().integrityReport();
    }

    private void awaitAgreement() {
        cluster.await("the hashes are equal", () -> report().etcdAgreement() != null
                && report().etcdAgreement().equalRevision() == cluster.revision());
    }

    private List<Long> hashedRevisions() {
        return cluster.voters.stream().flatMap(voter -> voter.hashedRevisions.stream()).toList();
    }

    private void assertNotCompared(String reason) {
        cluster.await(reason, () -> report().etcdAgreement().remark().contains(reason));
        assertFalse(report().contradicted());
        assertNotEquals(cluster.revision(), report().etcdAgreement().equalRevision());
    }

    @Test
    void asksOneFollowerRarely() {
        start();
        assertEquals(List.of(), hashedRevisions(), "a restart loop would ask at each start");

        awaitAgreement();
        cluster.runFor(80);

        assertEquals(List.of(cluster.revision()), hashedRevisions());
        assertEquals(List.of(), cluster.voters.get(cluster.leader().number()).hashedRevisions);
    }

    @Test
    void prefersTheHashThatEtcdHasKeptFromACompaction() {
        start();
        cluster.compact();
        final long compacted = cluster.revision();
        cluster.put();
        cluster.compact();

        cluster.await("equal hashes", () -> report().etcdAgreement().equalRevision() == compacted);

        assertEquals(List.of(compacted), hashedRevisions());
    }

    @Test
    void hashesTheNewestRevisionIfEtcdKeepsNoHashes() {
        start("--corrupt-check-time=20s");
        cluster.voters.forEach(voter -> voter.keepsCompactionHashes = false);

        for (int comparison = 1; comparison <= 2; comparison++) {
            cluster.compact();
            cluster.put();
            cluster.compact();
            cluster.put();
            int asked = comparison;
            cluster.await("a request", () -> hashedRevisions().size() == asked);
        }

        assertTrue(hashedRevisions().contains(cluster.revision()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuietCompactedClusterIsComparedWhateverEtcdHasKept(boolean kept) {
        start();
        cluster.voters.forEach(voter -> voter.keepsCompactionHashes = kept);
        cluster.compact();

        awaitAgreement();

        assertEquals(List.of(0L), hashedRevisions());
    }

    @Test
    void theHashOfALaterRevisionIsNoDifferenceAndIsAskedForOnlyOnceMore() {
        start();
        for (ImitatedEtcd voter : cluster.voters) {
            voter.revisionOffset = 1;
            voter.hashOffset = 1;
        }
        cluster.compact();

        assertNotCompared("another revision");
        cluster.runFor(70);

        assertEquals(List.of(0L, 0L), hashedRevisions());
    }

    @Test
    void aHashThatEtcdHasNotKeptIsSoonFollowedByTheNewest() {
        start();
        cluster.voters.forEach(voter -> voter.keepsCompactionHashes = false);
        cluster.compact();
        cluster.put();
        cluster.compact();

        assertNotCompared("has compacted that revision");
        awaitAgreement();
    }

    @Test
    void aDifferingWriterMakesWayForAnotherReplica() {
        start();
        cluster.voters.forEach(voter -> voter.hashOffset = 1);
        cluster.await("a difference", () -> backupOf(replica).differs());
        cluster.voters.forEach(voter -> voter.hashOffset = 0);

        cluster.join(cluster.second);
        cluster.putAndAwaitBackup();
        cluster.runFor(5);

        assertEquals(List.of(cluster.second), cluster.writers());
    }

    @Test
    void theEvidenceOutlastsARestartButNotASnapshot() {
        start();
        awaitAgreement();
        final EtcdAgreement before = report().etcdAgreement();
        replica.crash("loses power");
        replica.start();
        cluster.runFor(10);
        assertEquals(before, report().etcdAgreement());

        replica.crash("loses power");
        cluster.truncateLogs();
        replica.start();
        cluster.runFor(10);

        assertEquals(0, report().etcdAgreement().equalRevision());
        assertTrue(report().etcdAgreement().followsSinceMs() > before.equalMs());
    }

    @Test
    void aDifferingReplicaStoresOnlyTheLogAndRaisesNoAlarm() throws IOException {
        start(OFTEN, "--backup-snapshot-interval=4s", "--backup-retention=4s");
        cluster.voters.forEach(voter -> voter.hashOffset = 1);
        cluster.await("a difference", () -> backupOf(replica).differs());
        cluster.runFor(2);
        final Set<String> before = Set.copyOf(cluster.site.stored().objects().keySet());

        replica.crash("loses power");
        replica.start();
        cluster.put();
        cluster.runFor(30);

        BackupHistory history = new BackupArchive(cluster.site.stored()).histories().getLast();
        assertTrue(cluster.site.stored().objects().keySet().containsAll(before));
        assertTrue(history.snapshots().stream().allMatch(piece -> before.contains(piece.name())));
        assertEquals(Set.copyOf(history.snapshots()), history.withdrawnSnapshots());
        assertEquals(cluster.revision(), history.logs().getLast().revision());
        assertTrue(cluster.leader().running().member().state().alarms().active().isEmpty());
    }

    @Test
    void onlyAMajorityBeginsOrEndsADifference() {
        start(OFTEN);
        ImitatedEtcd odd = cluster.voters.get((cluster.leader().number() + 1) % 3);
        odd.hashOffset = 1;
        cluster.await("a dispute", () -> report().etcdAgreement().disputed());
        assertFalse(report().contradicted());

        cluster.voters.forEach(voter -> voter.hashOffset = 1);
        cluster.await("a difference", () -> report().contradicted());
        odd.hashOffset = 0;
        for (int second = 0; second < 15; second++) {
            cluster.put();
            cluster.runFor(1);
            assertTrue(report().contradicted());
        }

        cluster.voters.forEach(voter -> voter.hashOffset = 0);
        cluster.put();
        awaitAgreement();
        assertFalse(report().contradicted());
    }

    @Test
    void aVoterThatMayStillBeHashingEndsTheComparison() {
        start();
        cluster.voters.forEach(voter -> voter.sendsHashes = false);

        assertNotCompared("has sent no hash");
        assertEquals(1, hashedRevisions().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aHashAtAnotherCompactionIsNeitherEqualNorDifferent(int hashOffset) {
        start();
        for (ImitatedEtcd voter : cluster.voters) {
            voter.compactionOffset = 1;
            voter.hashOffset = hashOffset;
        }

        assertNotCompared("another compaction");
    }

    @Test
    void aCompactedStoreWithoutKeysIsNotCompared() {
        start();
        cluster.compact();
        cluster.deleteAllKeys();

        assertNotCompared("without keys");
        assertEquals(List.of(), hashedRevisions());
    }
}
