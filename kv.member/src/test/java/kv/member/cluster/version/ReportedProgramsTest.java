package kv.member.cluster.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.version.ApplyDeviation.Feature;
import kv.raft.model.InvariantError;
import org.junit.jupiter.api.Test;

class ReportedProgramsTest {

    private static final ReportedProgram KVD = kvd(ReportedProgram.LEVEL);
    private static final ApplyRules ETCD_3516 = new ApplyRules(Set.of(
            ApplyDeviation.NESTED_TXN_UNCHECKED, ApplyDeviation.TXN_PUT_KEY_ONLY,
            ApplyDeviation.NESTED_PUT_FREE, ApplyDeviation.UPDATE_UNMARKS_LEARNER));

    private static ReportedProgram kvd(int level) {
        return new ReportedProgram(EtcdRelease.of("3.7.1"), OptionalInt.of(level));
    }

    private static ReportedProgram etcd(String release) {
        return new ReportedProgram(EtcdRelease.of(release), OptionalInt.empty());
    }

    private static ReportedPrograms all(ReportedProgram... programs) {
        Map<Long, ReportedProgram> known = new HashMap<>();
        for (ReportedProgram program : programs) {
            known.put(known.size() + 1L, program);
        }
        return new ReportedPrograms(known, true);
    }

    private static ReportedPrograms some(ReportedProgram... programs) {
        return new ReportedPrograms(all(programs).byMemberId(), false);
    }

    private static ApplyRules beside(String release) {
        return all(KVD, etcd(release)).wantedRules(ApplyRules.CURRENT, "");
    }

    @Test
    void theRulesAreThoseOfTheEtcdMembers() {
        assertEquals(Set.of(ApplyDeviation.values()), beside("3.4.23").deviations());
        assertEquals(ETCD_3516, beside("3.5.16"));
        for (String release : Set.of("3.5.30", "3.6.11")) {
            assertEquals(
                    Set.of(ApplyDeviation.NESTED_PUT_FREE, ApplyDeviation.UPDATE_UNMARKS_LEARNER),
                    beside(release).deviations(), release);
        }
        for (String release : Set.of("3.5.31", "3.5.32", "3.6.12", "3.6.13", "3.7.0-rc.0")) {
            assertEquals(Set.of(ApplyDeviation.NESTED_PUT_FREE), beside(release).deviations(),
                    release);
        }
        for (String release : Set.of("3.5.33", "3.6.14", "3.7.1", "3.8.0")) {
            assertEquals(ApplyRules.CURRENT, beside(release), release);
        }
    }

    @Test
    void theOldestEtcdMemberDecides() {
        assertEquals(ETCD_3516,
                all(KVD, etcd("3.5.33"), etcd("3.5.16")).wantedRules(ApplyRules.CURRENT, "3.5.0"));
    }

    /// A member that was at level 0 when the rules were set has not stored them.
    @Test
    void kvdMembersWithDifferentRulesWantTheSame() {
        for (ApplyRules standing : Set.of(ApplyRules.CURRENT, ApplyRules.ETCD_34, ETCD_3516)) {
            assertEquals(ApplyRules.ETCD_34, all(KVD, KVD).wantedRules(standing, "3.4.0"));
            assertEquals(ApplyRules.CURRENT, all(KVD, KVD).wantedRules(standing, "3.7.0"));
        }
    }

    @Test
    void deviationsWaitUntilAllMembersHaveTheLevel() {
        ReportedProgram old = etcd("3.5.16");
        assertEquals(ApplyRules.CURRENT, all(KVD, kvd(0), old).wantedRules(ETCD_3516, "3.5.0"));
        assertEquals(ApplyRules.CURRENT,
                some(KVD, kvd(0)).wantedRules(ApplyRules.ETCD_34, "3.4.0"));
        assertEquals(ETCD_3516, some(KVD).wantedRules(ETCD_3516, "3.5.0"));
        assertEquals(ETCD_3516, all(KVD, kvd(2), old).wantedRules(ApplyRules.CURRENT, "3.5.0"));
        assertFalse(all(kvd(1), kvd(2)).allHaveLevel(2));
    }

    @Test
    void aSilentMemberDelaysTheEndOfADeviationButNotItsBeginning() {
        assertEquals(ETCD_3516, some(KVD, etcd("3.5.16")).wantedRules(ApplyRules.CURRENT, "3.5.0"));
        assertEquals(ETCD_3516, some(KVD, etcd("3.5.33")).wantedRules(ETCD_3516, "3.5.0"));
    }

    @Test
    void aRefusalNamesTheMemberAndTheReleaseToUpdateTo() {
        ReportedPrograms programs = all(KVD, etcd("3.5.16"));
        assertEquals(Optional.of("member 2: etcd 3.5.16 applies some transactions differently while"
                + " authentication is on; update it to 3.5.30 or later, or turn authentication off"
                + " until all members run kvd, or stop all members of etcd and then start them"
                + " with kvd"),
                programs.startRefusal(Set.of(Feature.USERS), ApplyRules.CURRENT));
        assertTrue(programs.startRefusal(Set.of(Feature.values()), ApplyRules.CURRENT).orElseThrow()
                .contains("update it to 3.5.33 or later"));
    }

    @Test
    void nothingIsRefusedWithoutTheFeatureOrBesideFollowedRules() {
        Set<Feature> both = Set.of(Feature.values());
        assertEquals(Optional.empty(), etcd("3.5.16").startRefusal(Set.of()));
        assertEquals(Optional.empty(), etcd("3.5.30").startRefusal(Set.of(Feature.USERS)));
        assertEquals(Optional.empty(), etcd("3.4.23").startRefusal(both));
        assertEquals(Optional.empty(), kvd(0).startRefusal(both));
        assertEquals(Optional.empty(), all(KVD, etcd("3.5.16")).startRefusal(both, ETCD_3516));
    }

    @Test
    void theCommandThatSetsRulesIsAnEmptyCheckpointForOthers() throws Exception {
        for (ApplyRules rules : Set.of(ApplyRules.CURRENT, ETCD_3516)) {
            var command = InternalRaftRequest.parseFrom(rules.command().build().toByteArray());
            assertEquals(Optional.of(rules), ApplyRules.setBy(command));
            assertTrue(command.hasLeaseCheckpoint());
            assertEquals(0, command.getLeaseCheckpoint().getCheckpointsCount());
        }
        assertEquals(Optional.empty(), ApplyRules.setBy(InternalRaftRequest.getDefaultInstance()));
    }

    @Test
    void rulesOfALaterReleaseStopTheMember() {
        assertThrows(InvariantError.class, () -> ApplyRules.decode("NESTED_PUT_FREE,LATER"));
    }
}
