package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.raft.model.ConfChange;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;

/// A member with an empty log replays entries that only etcd members have applied before.
class JoiningRulesTest {

    private final MixedCluster world = new MixedCluster(0);

    private void join(String release) {
        world.othersRelease = release;
        world.versions.agreement().join(
                List.of(new MemberRow(2, List.of("http://127.0.0.1:2"), false, "", List.of())));
    }

    @Test
    void appliesThemAsItsPeersDoAlsoAfterARestart() {
        join("3.5.16");
        assertTrue(world.cluster.standingRules().forEtcdSnapshot()
                .has(ApplyDeviation.NESTED_TXN_UNCHECKED));
        world.setVersion("3.0.0");
        world.setVersion("3.4.0");
        assertEquals(ApplyRules.ETCD_34, world.cluster.rules());

        world.setVersion("3.5.0");
        ApplyRules rules = world.cluster.rules();
        assertTrue(rules.has(ApplyDeviation.NESTED_TXN_UNCHECKED));
        assertFalse(rules.has(ApplyDeviation.EMPTY_PASSWORD_VALID));
        assertEquals(rules, new Cluster(world.store.view().tables(), new LearnerLimit(1)).rules());
    }

    @Test
    void hasNoDeviationBesideACurrentRelease() {
        join("3.5.33");
        world.setVersion("3.5.0");
        assertEquals(ApplyRules.CURRENT, world.cluster.rules());
    }

    @Test
    void writesWhatItHasAssumedToTheLog() {
        join("3.5.16");
        addBoth();
        world.setVersion("3.5.0");
        ApplyRules assumed = world.cluster.rules();
        assertEquals(world.store.appliedIndex(), world.cluster.standingRules().setAtIndex());

        world.publish();
        world.applyProposed();
        assertEquals(assumed, world.cluster.rules());
        assertEquals(world.store.appliedIndex(), world.cluster.standingRules().setAtIndex(),
                "the last entry has set them");
    }

    /// The members that have not joined beside this etcd release do not assume its rules.
    @Test
    void assumesNothingOnceItHasCaughtUp() {
        join("3.4.44");
        addBoth();
        world.setVersion("3.4.0");
        world.publish();
        world.applyProposed();
        world.apply(ApplyRules.BY_VERSION.command());
        world.setVersion("3.7.0");
        assertEquals(ApplyRules.CURRENT, world.cluster.rules());
    }

    private void addBoth() {
        world.addMember(1, ConfChange.Kind.ADD_VOTER);
        world.addMember(2, ConfChange.Kind.ADD_VOTER);
    }
}
