package kv.member.service;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.membershippb.Attributes;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.api.pb.membershippb.ClusterVersionSetRequest;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.VersionMonitor;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Clock;

/// Announces a started member to the cluster:
///
/// 1. Proposes the member's name and client URLs.
/// 2. If this is the only member and the cluster has no version yet, proposes the cluster version.
///    In a larger cluster, the leader does that.
/// 3. Proposes the rules of apply, if the other members need different ones.
///
/// All go through consensus, as in etcd. So once they are applied, the member has a leader and has
/// replayed its log.
public final class Publication {

    private static final long RETRY_MS = 100;

    private final ServiceContext context;
    private final VersionMonitor versions;
    private final Clock clock;
    private final String name;
    private final List<String> clientUrls;
    private final CompletableFuture<Void> replayed = new CompletableFuture<>();

    /// @param clock schedules another attempt if the member is overloaded
    /// @param clientUrls the URLs at which clients reach this member
    public Publication(ServiceContext context, VersionMonitor versions, Clock clock, String name,
            List<String> clientUrls) {
        this.context = context;
        this.versions = versions;
        this.clock = clock;
        this.name = name;
        this.clientUrls = List.copyOf(clientUrls);
    }

    /// Proposes the commands, and repeats this until they are applied.
    ///
    /// @param done completes when the commands are applied, or with an error if the member stops
    ///     before that or must not run beside the others
    public void begin(CompletableFuture<Void> done) {
        ClusterMemberAttrSetRequest attributes = ClusterMemberAttrSetRequest.newBuilder()
                .setMemberID(context.headers().memberId())
                .setMemberAttributes(Attributes.newBuilder()
                        .setName(name).addAllClientUrls(clientUrls))
                .build();
        propose(InternalRaftRequest.newBuilder().setClusterMemberAttrSet(attributes), done,
                () -> agreeOnVersion(done));
    }

    /// Completes when the member has applied all that was committed before its start. That does not
    /// depend on a successful attempt, because each one times out while apply is far behind.
    public CompletableFuture<Void> replayed() {
        return replayed;
    }

    private void agreeOnVersion(CompletableFuture<Void> done) {
        replayed.complete(null);
        versions.logReplayed();
        Membership membership = context.cluster().membership();
        boolean alone = membership.members().size() == 1;
        if (!membership.version().isEmpty() || !alone) {
            agreeOnRules(done);
            return;
        }
        String version = ClusterVersions.text(versions.survey().localVersion());
        propose(InternalRaftRequest.newBuilder().setClusterVersionSet(
                ClusterVersionSetRequest.newBuilder().setVer(version)), done,
                () -> agreeOnRules(done));
    }

    private void agreeOnRules(CompletableFuture<Void> done) {
        versions.agreement().begin().whenComplete((change, refusal) -> {
            if (refusal != null) {
                done.completeExceptionally(refusal.getCause());
            } else if (change.isPresent()) {
                propose(change.get(), done, () -> done.complete(null));
            } else {
                done.complete(null);
            }
        });
    }

    /// Proposes a command, and repeats this until it is applied. Repetitions run on kvd-raft, where
    /// an exception would stop the member, so this method throws none.
    private void propose(InternalRaftRequest.Builder command, CompletableFuture<Void> done,
            Runnable next) {
        PendingProposal.Waiter waiter = new PendingProposal.Waiter() {
            @Override
            public void applied(Object result) {
                next.run();
            }

            @Override
            public void refused(KvException refusal) {
                if (refusal.code().filter(ErrorCode.STOPPED::equals).isPresent()) {
                    done.completeExceptionally(refusal);
                    return;
                }
                if (refusal.code().filter(ErrorCode.TIMEOUT::equals).isPresent()) {
                    context.reads().catchUp().thenRun(() -> replayed.complete(null));
                }
                propose(command, done, next);
            }
        };
        try {
            context.proposer().proposeInternal(Runnable::run, command, waiter);
        } catch (KvException overloaded) {
            clock.after(RETRY_MS, () -> propose(command, done, next));
        }
    }
}
