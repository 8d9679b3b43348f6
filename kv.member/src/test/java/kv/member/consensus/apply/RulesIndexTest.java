package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import kv.api.spi.storage.Table;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.ApplyRules;
import kv.store.mvcc.WriteTxn;
import kv.store.schema.ClusterRows;
import org.junit.jupiter.api.Test;

/// Up to which entry a leader sends a snapshot instead of its log, also after a restart.
class RulesIndexTest {

    private final MixedCluster world = new MixedCluster(1);

    private long storedIndex() {
        return new Cluster(world.store.view().tables(), new LearnerLimit(1))
                .standingRules().setAtIndex();
    }

    @Test
    void aClusterThatKvdHasFoundedSendsItsWholeLog() {
        world.setVersion("3.0.0");
        assertEquals(0, storedIndex());
        world.setVersion("3.7.0");
        world.publish();
        world.applyProposed();
        assertEquals(0, world.cluster.standingRules().setAtIndex());
        assertEquals(0, storedIndex());
    }

    @Test
    void theEntryThatEndsOtherRulesIsTheLastOne() {
        world.setVersion("3.5.0");
        world.apply(ApplyRules.CURRENT.command());
        long ended = world.store.appliedIndex();
        world.setVersion("3.7.0");
        world.publish();
        world.applyProposed();
        assertEquals(ended, world.cluster.standingRules().setAtIndex());
        assertEquals(ended, storedIndex());
    }

    /// Each start beside an older etcd proposes the rules again. A member that is behind just then
    /// must not need a snapshot.
    @Test
    void onlyTheFirstEntryWithTheSameRulesCountsAlsoIfTheyWereAssumed() {
        var older = new ApplyRules(Set.of(ApplyDeviation.NESTED_PUT_FREE));
        world.cluster.standingRules().assume(older);
        world.setVersion("3.5.0");
        world.apply(older.command());
        long first = world.store.appliedIndex();
        assertEquals(first, storedIndex());
        world.apply(older.command());
        assertEquals(first, world.cluster.standingRules().setAtIndex());
        assertEquals(first, storedIndex());
    }

    @Test
    void rulesThatAnEarlierReleaseHasStoredGiveNewMembersASnapshot() {
        world.setVersion("3.7.0");
        WriteTxn txn = world.store.begin(world.store.appliedIndex() + 1, 1);
        txn.putRow(Table.CLUSTER, ClusterRows.key(ClusterRows.APPLY_RULES),
                ApplyRules.CURRENT.row());
        txn.end();
        world.store.publish();
        assertEquals(1, storedIndex());
    }

    /// This is the state of a data directory that an earlier release of kvd has taken over.
    @Test
    void soDoesTheVersionOfAnOlderEtcdAlsoWhenItHasEnded() {
        world.setVersion("3.5.0");
        world.cluster.reload(world.store.view().tables());
        world.setVersion("3.7.0");
        assertEquals(1, storedIndex());
    }
}
