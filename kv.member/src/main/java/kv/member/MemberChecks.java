package kv.member;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.member.call.OwnCall;
import kv.member.command.PendingProposal;
import kv.member.command.Proposer;
import kv.member.log.Log;
import kv.member.service.Reads;
import kv.member.upkeep.CorruptionMonitor;
import kv.member.upkeep.InitialCheck;
import kv.member.upkeep.MemberHash;
import kv.member.upkeep.PeerHash;
import kv.member.upkeep.PeerHashes;
import kv.store.engine.KvHash;

/// Compares a member's data with that of the other members.
final class MemberChecks {

    private static final Log LOG = Log.of(MemberChecks.class);

    private final OpenedMember member;
    private final PeerHashes peers;

    MemberChecks(OpenedMember member) {
        this.member = member;
        peers = new PeerHashes(member.world().network(), member.state().cluster()::membership,
                member.id(), Long.toHexString(member.state().recoveredLog().clusterId()),
                member.config().timing().requestTimeoutMs());
    }

    /// Compares the stored data, and waits for the responses of the other members. Called on the
    /// starting thread, before the loops run.
    ///
    /// @throws kv.member.config.RefusedStart if the data of another member differs
    void compareAtStart() {
        LOG.info("starting initial corruption check",
                "local-member-id", Long.toHexString(member.id()));
        CompletableFuture<MemberHash> own = new CompletableFuture<>();
        member.state().store().orderSnapshot(snapshot -> {
            try (snapshot) {
                own.complete(new MemberHash(snapshot.hashKv(0), snapshot.position().revision()));
            }
        });
        member.state().store().committer().finishBatches(member.loops().wal()::durableIndex);
        MemberHash held = own.join();
        List<PeerHash> others = peers.ask(held.hash().revision()).join();
        InitialCheck.compare(member.id(), held, others);
    }

    /// Creates the task that compares the data periodically. Only the leader makes the comparisons.
    CorruptionMonitor monitor(MaintenanceService maintenance, Reads reads, Proposer proposer) {
        return new CorruptionMonitor(member.config().corruption(), new CorruptionMonitor.Parts(
                member.id(), () -> member.loops().raft().view().leads(),
                revision -> own(maintenance, revision), peers, () -> confirm(reads),
                () -> member.state().store().committer().hashes().newestFirst(),
                id -> raise(id, proposer)));
    }

    private static CompletableFuture<MemberHash> own(
            MaintenanceService maintenance, long revision) {
        CompletableFuture<MemberHash> own = new CompletableFuture<>();
        maintenance.hashKv(new OwnCall(),
                HashKVRequest.newBuilder().setRevision(revision).build(), new Reply<>() {
                    @Override
                    public void complete(HashKVResponse hash) {
                        own.complete(new MemberHash(new KvHash(hash.getHash(),
                                hash.getHashRevision(), hash.getCompactRevision()),
                                hash.getHeader().getRevision()));
                    }

                    @Override
                    public void fail(KvException refusal) {
                        own.completeExceptionally(refusal);
                    }
                });
        return own;
    }

    private static CompletableFuture<Void> confirm(Reads reads) {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        reads.linearizable(ClientCall.unlimited(), () -> confirmed.complete(null),
                confirmed::completeExceptionally);
        return confirmed;
    }

    private static void raise(long id, Proposer proposer) {
        LOG.error("raising alarm CORRUPT", "member-id", Long.toHexString(id));
        try {
            proposer.proposeInternal(Runnable::run, InternalRaftRequest.newBuilder()
                    .setAlarm(AlarmRequest.newBuilder().setMemberID(id)
                            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                            .setAlarm(AlarmType.CORRUPT)),
                    PendingProposal.Waiter.NONE);
        } catch (KvException busy) {
            LOG.warn("failed to raise alarm CORRUPT", "error", busy.getMessage());
        }
    }
}
