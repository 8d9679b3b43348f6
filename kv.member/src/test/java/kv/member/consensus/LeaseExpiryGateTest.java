package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.audit.AuditRecorder;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.MemberPrograms;
import kv.member.consensus.apply.Alarms;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.apply.CommandMeter;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.loop.Wakeup;
import kv.member.service.auth.token.SimpleTokens;
import kv.member.service.lease.expiry.LeaderGate;
import kv.member.service.lease.expiry.LeaderLeaseProposer;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.Payload;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import org.junit.jupiter.api.Test;

/// What the lease loop learns of real consensus through its [LeaderLeaseProposer].
class LeaseExpiryGateTest {

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ScriptedMember one = cluster.member(1);
    private final MetricRegistry metrics = MetricRegistry.none();
    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    private final ApplyLoop apply = new ApplyLoop(new ApplyLoop.Parts(store,
            new Cluster(store.view().tables(), new LearnerLimit(1)),
            new Alarms(store.view().tables()),
            new SimpleTokens(Long.MAX_VALUE, cluster, new Random(1), 0), one.registry,
            new CommandMeter(metrics, new RequestMeters(cluster, new KeyCounts(metrics),
                    new SlowRequests(metrics, Long.MAX_VALUE)))),
            event -> { }, Wakeup.NONE, Wakeup.NONE);
    private final LeaderGate gate = new LeaderLeaseProposer(one.proposer,
            () -> MemberPrograms.KVD_ALONE, new AuditRecorder("m", true, 1 << 20, cluster, metrics),
            one.loop.state(), apply, store::view);

    /// Until an entry of the leader's term is applied, lease revocations of earlier leaders may
    /// still wait to be applied.
    @Test
    void timersRunOnlyWhileTheMemberLeadsAndHasAppliedAnEntryOfThatTerm() {
        assertTrue(gate.leads());
        assertEquals(List.of(0L, 1L, 0L), termCommitAndApplied());

        applyFirstEntry(1, 1);
        assertEquals(List.of(1L, 1L, 1L), termCommitAndApplied());

        cluster.elect(cluster.member(2));
        applyFirstEntry(2, 2);
        assertFalse(gate.leads());
        assertEquals(List.of(0L, 2L, 2L), termCommitAndApplied());
    }

    @Test
    void theRevocationOfADeposedLeaderIsRefused() {
        cluster.elect(cluster.member(2));

        ScriptedWrite write = one.submit(this::revoke);

        write.assertFailedWith(ErrorCode.LEADER_CHANGED);
    }

    @Test
    void theLoopHearsOfAnAppliedRevocation() {
        var write = new ScriptedWrite();

        PendingProposal proposal = one.registry.take(revoke(write));
        proposal.succeed(LeaseRevokeResponse.getDefaultInstance());
        proposal.run();

        assertEquals(ScriptedWrite.APPLIED, write.outcome());
    }

    @Test
    void aTaskRunsOnTheApplyLoop() {
        List<String> ran = new ArrayList<>();
        gate.afterBatch(() -> ran.add("task"));
        assertEquals(List.of(), ran);

        apply.doWork(cluster.nowNs());

        assertEquals(List.of("task"), ran);
    }

    private long revoke(ScriptedWrite write) {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        command.getLeaseRevokeBuilder().setID(7);
        return gate.propose(1, Runnable::run, command, write);
    }

    private void applyFirstEntry(long term, long index) {
        apply.apply(List.of(new Entry(term, index, EntryKind.NORMAL, Payload.EMPTY)));
        apply.doWork(cluster.nowNs());
    }

    private List<Long> termCommitAndApplied() {
        return List.of(gate.leadingTerm(), gate.commitIndex(), gate.appliedIndex());
    }
}
