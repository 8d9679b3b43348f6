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
import kv.member.cluster.version.Deviation.Feature;
import kv.raft.model.InvariantError;
import org.junit.jupiter.api.Test;

class ProgramsTest {

    private static final Program KVD = kvd(Program.LEVEL);
    private static final ApplyRules ETCD_3516 = new ApplyRules(Set.of(
            Deviation.NESTED_TXN_UNCHECKED, Deviation.TXN_PUT_KEY_ONLY, Deviation.NESTED_PUT_FREE,
            Deviation.UPDATE_UNMARKS_LEARNER));

    private static Program kvd(int level) {
        return new Program(Release.of("3.7.1"), OptionalInt.of(level));
    }

    private static Program etcd(String release) {
        return new Program(Release.of(release), OptionalInt.empty());
    }

    private static Programs all(Program... programs) {
        Map<Long, Program> known = new HashMap<>();
        for (Program program : programs) {
            known.put(known.size() + 1L, program);
        }
        return new Programs(known, true);
    }

    private static Programs some(Program... programs) {
        return new Programs(all(programs).known(), false);
    }

    private static ApplyRules beside(String release) {
        return all(KVD, etcd(release)).rules(ApplyRules.CURRENT, "");
    }

    @Test
    void theRulesAreThoseOfTheEtcdMembers() {
        assertEquals(Set.of(Deviation.values()), beside("3.4.23").deviations());
        assertEquals(ETCD_3516, beside("3.5.16"));
        for (String release : Set.of("3.5.30", "3.6.11")) {
            assertEquals(Set.of(Deviation.NESTED_PUT_FREE, Deviation.UPDATE_UNMARKS_LEARNER),
                    beside(release).deviations(), release);
        }
        for (String release : Set.of("3.5.31", "3.5.32", "3.6.12", "3.6.13", "3.7.0-rc.0")) {
            assertEquals(Set.of(Deviation.NESTED_PUT_FREE), beside(release).deviations(), release);
        }
        for (String release : Set.of("3.5.33", "3.6.14", "3.7.1", "3.8.0")) {
            assertEquals(ApplyRules.CURRENT, beside(release), release);
        }
    }

    @Test
    void theOldestEtcdMemberDecides() {
        assertEquals(ETCD_3516,
                all(KVD, etcd("3.5.33"), etcd("3.5.16")).rules(ApplyRules.CURRENT, "3.5.0"));
    }

    /// A member that was at level 0 when the rules were set has not stored them.
    @Test
    void kvdMembersWithDifferentRulesWantTheSame() {
        for (ApplyRules standing : Set.of(ApplyRules.CURRENT, ApplyRules.ETCD_34, ETCD_3516)) {
            assertEquals(ApplyRules.ETCD_34, all(KVD, KVD).rules(standing, "3.4.0"));
            assertEquals(ApplyRules.CURRENT, all(KVD, KVD).rules(standing, "3.7.0"));
        }
    }

    @Test
    void deviationsWaitUntilAllMembersHaveTheLevel() {
        Program old = etcd("3.5.16");
        assertEquals(ApplyRules.CURRENT, all(KVD, kvd(0), old).rules(ETCD_3516, "3.5.0"));
        assertEquals(ApplyRules.CURRENT, some(KVD, kvd(0)).rules(ApplyRules.ETCD_34, "3.4.0"));
        assertEquals(ETCD_3516, some(KVD).rules(ETCD_3516, "3.5.0"));
        assertEquals(ETCD_3516, all(KVD, kvd(2), old).rules(ApplyRules.CURRENT, "3.5.0"));
        assertFalse(all(KVD, kvd(2)).allHave(2));
    }

    @Test
    void aSilentMemberDelaysTheEndOfADeviationButNotItsBeginning() {
        assertEquals(ETCD_3516, some(KVD, etcd("3.5.16")).rules(ApplyRules.CURRENT, "3.5.0"));
        assertEquals(ETCD_3516, some(KVD, etcd("3.5.33")).rules(ETCD_3516, "3.5.0"));
    }

    @Test
    void aRefusalNamesTheMemberAndTheReleaseToUpdateTo() {
        Programs programs = all(KVD, etcd("3.5.16"));
        assertEquals(Optional.of("member 2: etcd 3.5.16 applies some transactions differently while"
                + " authentication is on; update it to 3.5.30 or later, or turn authentication off"
                + " until all members run kvd"),
                programs.refusal(Set.of(Feature.USERS), ApplyRules.CURRENT));
        assertTrue(programs.refusal(Set.of(Feature.values()), ApplyRules.CURRENT).orElseThrow()
                .contains("update it to 3.5.33 or later"));
    }

    @Test
    void nothingIsRefusedWithoutTheFeatureOrBesideFollowedRules() {
        Set<Feature> both = Set.of(Feature.values());
        assertEquals(Optional.empty(), etcd("3.5.16").refusal(Set.of()));
        assertEquals(Optional.empty(), etcd("3.5.30").refusal(Set.of(Feature.USERS)));
        assertEquals(Optional.empty(), etcd("3.4.23").refusal(both));
        assertEquals(Optional.empty(), kvd(0).refusal(both));
        assertEquals(Optional.empty(), all(KVD, etcd("3.5.16")).refusal(both, ETCD_3516));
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
