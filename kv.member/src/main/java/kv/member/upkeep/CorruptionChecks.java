package kv.member.upkeep;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.member.call.InternalCall;
import kv.member.config.CorruptionConfig;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.service.Reads;
import kv.store.engine.KvHash;
import kv.store.mvcc.MvccStore;

/// Connects one member to etcd's three checks that all members have the same data.
///
/// @param peers fetches the hashes of the other members
/// @param storedBytes returns the space in use in the storage engine
public record CorruptionChecks(long selfId, MvccStore store, PeerHashes peers,
        LongSupplier storedBytes) {

    private static final Log LOG = Log.of(CorruptionChecks.class);

    /// Compares the hash of the stored data with those of the other members, and blocks for their
    /// responses. Called on the starting thread, before the loops run.
    ///
    /// @param durableIndex returns the newest entry that is on disk
    /// @throws kv.member.config.RefusedStart if the data of another member differs
    public void compareAtStart(LongSupplier durableIndex) {
        LOG.info("starting initial corruption check", "local-member-id", Long.toHexString(selfId));
        CompletableFuture<MemberHash> own = new CompletableFuture<>();
        store.orderSnapshot(snapshot -> {
            try (snapshot) {
                own.complete(localHash(snapshot.hashKv(0), snapshot.position().revision()));
            }
        });
        store.committer().finishBatches(durableIndex);
        MemberHash held = own.join();
        // No time is added for the data: members that start together would all wait that long.
        InitialCheck.compare(selfId, held, peers.ask(held.hash().revision(), 0).join());
    }

    /// Creates the loops that compare the data periodically, while this member leads.
    public List<Loop> loops(CorruptionConfig config, BooleanSupplier leads,
            MaintenanceService maintenance, Reads reads, Proposer proposer) {
        return new CorruptionMonitor(config, new CorruptionMonitor.Parts(selfId, leads,
                revision -> localHash(maintenance, revision), peers, storedBytes, reads::catchUp,
                () -> store.committer().hashes().comparable(),
                id -> raiseCorruptAlarm(id, proposer))).loops();
    }

    private MemberHash localHash(KvHash hash, long revision) {
        return new MemberHash(hash, revision,
                hash.compactRevision() < 0 || store.view().hasKeysAt(hash.revision()));
    }

    /// Computes this member's hash up to a revision; 0 means the newest.
    public CompletableFuture<MemberHash> localHash(MaintenanceService maintenance, long revision) {
        CompletableFuture<MemberHash> own = new CompletableFuture<>();
        maintenance.hashKv(new InternalCall(),
                HashKVRequest.newBuilder().setRevision(revision).build(), new Reply<>() {
                    @Override
                    public void complete(HashKVResponse hash) {
                        own.complete(localHash(new KvHash(hash.getHash(),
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

    private static void raiseCorruptAlarm(long id, Proposer proposer) {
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
